import assert from 'node:assert/strict'
import type { FastifyInstance, LightMyRequestResponse } from 'fastify'
import { Reader } from '../browser.ts'
import { linksOf } from './menu.ts'
import { mainOf, textOf } from './visitor.ts'

type Typed = Readonly<Record<string, string | readonly string[]>>

/** Somebody in a practice register, who uses only the links and forms of the page before them. */
export class Trainee {
  readonly nama: string
  readonly reader: Reader
  /** The main part of the current page. */
  page = ''

  constructor(app: FastifyInstance, nama: string) {
    this.nama = nama
    this.reader = new Reader(app)
  }

  async start(peran: string, kode: string): Promise<void> {
    this.#see(await this.reader.post('/latihan', { nama: this.nama, peran }))
    await this.send(`/${kode}"`)
  }

  async follow(address: RegExp): Promise<void> {
    const link = linksOf(this.page).find(({ href }) => address.test(href))
    assert.ok(link, `${this.reader.path} has no link ${address}: ${textOf(this.page, ' ')}`)
    this.#see(await this.reader.get(link.href))
  }

  /** Sends the first form that has this text or comes after it, with the values that it shows and those typed. */
  async send(near: string, typed: Typed = {}): Promise<void> {
    const from = this.page.indexOf(near)
    const [html, tag = ''] =
      [...this.page.matchAll(/(<form[^>]*method="post"[^>]*>).*?<\/form>/gs)].find(
        (form) => from >= 0 && form.index + form[0].length > from,
      ) ?? assert.fail(`${this.reader.path} has no form near ${near}: ${textOf(this.page, ' ')}`)
    for (const name of Object.keys(typed)) assert.ok(html.includes(`name="${name}"`), `no field ${name}`)
    const action = readAttribute(tag, 'action') || this.reader.path
    this.#see(await this.reader.post(action, { ...readValues(html), ...typed }))
  }

  /** Whether the bar above the pages says so. */
  async isDone(): Promise<boolean> {
    const { path } = this.reader
    const { body } = await this.reader.get('/petugas/latihan')
    this.reader.path = path
    return body.includes('Latihan berikutnya')
  }

  #see({ statusCode, body }: LightMyRequestResponse): void {
    assert.equal(statusCode, 200, `${this.reader.path}: ${textOf(mainOf(body), ' ')}`)
    if (body.includes('<main')) this.page = mainOf(body)
  }
}

function readValues(form: string): Typed {
  const inputs = [...form.matchAll(/<input[^>]*>/g)]
    .filter(([tag]) => !/type="(radio|checkbox|file)"/.test(tag) || /\schecked/.test(tag))
    .map(([tag]) => [readAttribute(tag, 'name'), readAttribute(tag, 'value')])
  const lists = [...form.matchAll(/<select.*?<\/select>/gs)].map(([list]) => {
    const [option = ''] = /<option[^>]*\sselected[^>]*>/.exec(list) ?? /<option[^>]*>/.exec(list) ?? []
    return [readAttribute(list, 'name'), readAttribute(option, 'value')]
  })
  return Object.fromEntries([...inputs, ...lists])
}

function readAttribute(tag: string, name: string): string {
  return textOf(new RegExp(`\\s${name}="([^"]*)"`).exec(tag)?.[1] ?? '')
}
