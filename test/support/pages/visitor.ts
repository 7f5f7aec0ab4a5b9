import assert from 'node:assert/strict'
import { gunzipSync } from 'node:zlib'
import type { FastifyInstance, LightMyRequestResponse } from 'fastify'
import { Reader } from '../browser.ts'

/** How somebody uses pages: everything is found by the words that are seen or heard. */
export interface Hands {
  /** Opens a path directly. */
  open(path: string): Promise<void>
  /** Follows the first link, or presses the first button, with these words. */
  press(words: string): Promise<void>
  /** Types into the field with this label. */
  type(label: string, text: string): Promise<void>
  /** Chooses the answer with these words. */
  mark(words: string): Promise<void>
  /** Opens the part of the page that is folded under these words. */
  unfold(words: string): Promise<void>
  /** The text of the page. */
  read(): Promise<string>
}

interface SeenField {
  id: string
  name: string
  /** `text`, `radio` or `checkbox`; hidden fields are not for people. */
  type: string
  value: string
  isChosen: boolean
  /** Its accessible name; '' when it has none. */
  label: string
}

export interface SeenPage {
  status: number
  headers: LightMyRequestResponse['headers']
  html: string
  /** Compressed, with its style sheet if that is new to this visitor. */
  bytes: number
}

const FORM = /<form\b([^>]*)>[\s\S]*?<\/form>/g
const PRESSED = /<(a|button)\b([^>]*)>([\s\S]*?)<\/\1>/g
const FIELD = /<input\b([^>]*)>|<textarea\b([^>]*)>([\s\S]*?)<\/textarea>/g
const LABEL = /<label\b([^>]*)>([\s\S]*?)<\/label>/g
const SUMMARY = /<summary\b[^>]*>([\s\S]*?)<\/summary>/g
const STYLE = /<link rel="stylesheet" href="([^"]+)"/g

/** A person without scripts, who follows links and forms as they stand in the HTML. */
export class Visitor implements Hands {
  readonly reader: Reader
  readonly #app: FastifyInstance
  readonly #look: (page: SeenPage) => void
  readonly #styles = new Set<string>()
  /** What was typed or chosen on this page, by the name of the field. */
  readonly #given = new Map<string, string>()
  #html = ''

  /** `look` sees every page. */
  constructor(app: FastifyInstance, look: (page: SeenPage) => void) {
    this.reader = new Reader(app, undefined, { 'accept-encoding': 'gzip' })
    this.#app = app
    this.#look = look
  }

  async open(path: string): Promise<void> {
    await this.#see(await this.reader.get(path))
  }

  async press(words: string): Promise<void> {
    const found = [...this.#html.matchAll(PRESSED)].find(([, , , inner = '']) => textOf(inner) === words)
    if (!found) return this.#miss(words)
    if (found[1] === 'a') return this.open(attribute(found[2], 'href'))
    const form = [...this.#html.matchAll(FORM)].find(
      ({ index, 0: { length } }) => index < found.index && found.index < index + length,
    )
    if (!form) return this.#miss(`a form around ${words}`)
    const action = attribute(form[1], 'action')
    const sent = this.#fill(form[0])
    if (attribute(form[1], 'method') === 'post') return this.#see(await this.reader.post(action, sent))
    const query = Object.entries(sent).flatMap(([name, values]) => values.map((value) => [name, value]))
    return this.open(`${action}?${new URLSearchParams(query)}`)
  }

  async type(label: string, text: string): Promise<void> {
    const field = fieldsOf(this.#html).find((one) => one.type === 'text' && one.label === label)
    if (!field) return this.#miss(label)
    this.#given.set(field.name, text)
  }

  async mark(words: string): Promise<void> {
    const field = fieldsOf(this.#html).find((one) => one.type === 'radio' && one.label.startsWith(words))
    if (!field) return this.#miss(words)
    this.#given.set(field.name, field.value)
  }

  async unfold(words: string): Promise<void> {
    if (![...this.#html.matchAll(SUMMARY)].some(([, inner = '']) => textOf(inner) === words))
      this.#miss(words)
  }

  async read(): Promise<string> {
    return textOf(mainOf(this.#html), ' ')
  }

  /** What the browser would send of a form. */
  #fill(form: string): Record<string, string[]> {
    const sent: Record<string, string[]> = {}
    for (const { name, type, value, isChosen } of fieldsOf(form)) {
      const given = this.#given.get(name)
      const isText = type === 'text' || type === 'hidden'
      if (isText || (given === undefined ? isChosen : given === value))
        (sent[name] ??= []).push(isText ? (given ?? value) : value)
    }
    return sent
  }

  async #see(answer: LightMyRequestResponse): Promise<void> {
    const { headers, rawPayload, statusCode: status } = answer
    this.#html = (headers['content-encoding'] === 'gzip' ? gunzipSync(rawPayload) : rawPayload).toString()
    this.#given.clear()
    const styles = [...this.#html.matchAll(STYLE)].flatMap(([, path = '']) => path)
    let bytes = rawPayload.length
    for (const url of styles.filter((path) => !this.#styles.has(path))) {
      this.#styles.add(url)
      bytes += (await this.#app.inject({ url, headers: { 'accept-encoding': 'gzip' } })).rawPayload.length
    }
    this.#look({ status, headers, html: this.#html, bytes })
  }

  #miss(words: string): never {
    assert.fail(`${this.reader.path} has no ${words}:\n${textOf(mainOf(this.#html), ' ')}`)
  }
}

/** The fields of a page or form, in order. */
export function fieldsOf(html: string): SeenField[] {
  const labels = new Map(
    [...html.matchAll(LABEL)].map(([, own, inner = '']) => [attribute(own, 'for'), textOf(inner)]),
  )
  return [...html.matchAll(FIELD)].map(([, input, textarea, typed = '']) => {
    const own = input ?? textarea
    const id = attribute(own, 'id')
    return {
      ...{ id, name: attribute(own, 'name'), type: attribute(own, 'type') || 'text' },
      value: input === undefined ? decode(typed) : attribute(own, 'value'),
      isChosen: /\schecked\b/.test(own ?? ''),
      label: labels.get(id) ?? '',
    }
  })
}

export function mainOf(html: string): string {
  return html.slice(html.indexOf('<main'), html.indexOf('</main>'))
}

/** The text of a piece of HTML. `gap` stands where a tag was. */
export function textOf(html: string, gap = ''): string {
  return decode(html.replace(/<[^>]*>/g, gap))
    .replace(/\s+/g, ' ')
    .trim()
}

function attribute(attributes = '', name: string): string {
  const found = attributes.match(new RegExp(`(?:^|\\s)${name}="([^"]*)"`))
  return decode(found?.[1] ?? '')
}

function decode(text: string): string {
  return text.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&amp;', '&')
}
