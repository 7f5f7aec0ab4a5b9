import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import type { Browser, Locator, Page } from 'playwright-core'
import { addAuthenticator } from '../support/outside/authenticator.ts'
import { click, clickFirst, fillField, find, listSeen, type Spot, type WantedElement } from './hand.ts'

/** What no reader should meet: the key of a sentence, a name from the program, a value that was not filled in. */
const RAW = /(?<![\w/@.-])(?:[a-z]{3,}\.[a-z]+[_A-Z.]\w+|[a-z]{3,}[A-Z][a-z]{3,}\w*|undefined|NaN)\b|\{\w+\}/

/** Somebody with their own browser and passkey, who gets everywhere by what the pages offer. */
export class Clerk {
  readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  static async sitDown(browser: Browser, baseURL: string): Promise<Clerk> {
    const page = await browser.newPage({ baseURL, locale: 'id-ID', viewport: { width: 1366, height: 768 } })
    await addAuthenticator(page)
    return new Clerk(page)
  }

  /** Follows links and presses buttons, one after another. Each is found by the words with which it begins. */
  async go(...way: readonly string[]): Promise<void> {
    for (const words of way) await this.#pressAt(await this.#find(words))
  }

  /** The same, within the row or card that holds the words `beside`. */
  async goBeside(beside: string, words: string): Promise<void> {
    await this.#pressAt(await this.#find(words, beside))
  }

  /** Presses what opens another page: a locator, or the first in sight of a CSS selector. Where that page asks for the passkey, it is given. */
  async press(control: Locator | string): Promise<void> {
    if (typeof control === 'string') await this.#pressAt(await this.#get({ selector: control }))
    else await this.#open(() => control.click())
  }

  /** Presses the first button of the form that shows this field. */
  async pressBy(field: string): Promise<void> {
    await this.#pressAt(await this.#get({ selector: 'main form button', field }))
  }

  #pressAt(spot: Spot): Promise<void> {
    return this.#open(() => click(this.page, spot))
  }

  async #open(press: () => Promise<void>): Promise<void> {
    await Promise.all([this.page.waitForEvent('load'), press()])
    const text = await this.read()
    assert.doesNotMatch(text, RAW, this.page.url())
    if (/^(Tanda tangani|Unduh) dengan kunci sandi/.test(text)) await this.press('button.send')
  }

  /** Fills fields by their names, without the id of the case before them. A list takes a value or its words, a box its value. */
  async enter(fields: Readonly<Record<string, string>>): Promise<void> {
    for (const [name, value] of Object.entries(fields)) {
      const selector = `main :is([name="${name}"], [name$=".${name}"])`
      if (await fillField(this.page, selector, value)) continue
      const all = this.page.locator(`${selector}:visible`)
      const [kind] = await all.evaluateAll((found) => found.map((one) => (one as HTMLInputElement).type))
      if (kind === undefined) assert.fail(`no field ${name} on ${this.page.url()}:\n${await this.read()}`)
      if (kind === 'select-one') await all.first().selectOption(value)
      else if (kind === 'radio' || kind === 'checkbox')
        await all.and(this.page.locator(`[value="${value}"]`)).check()
      else await all.first().fill(value)
    }
  }

  /** The same for lists and boxes, in one call to the browser. */
  async chooseAtOnce(fields: Readonly<Record<string, string>>): Promise<void> {
    await this.page.evaluate((entries) => {
      for (const [name, value] of entries) {
        const named = `main :is([name="${name}"], [name$=".${name}"]):is(select, [value="${value}"])`
        const field = [...document.querySelectorAll<HTMLElement>(named)].find((one) => one.checkVisibility())
        if (!field) throw new Error(`no field ${name}`)
        if (field instanceof HTMLSelectElement) field.value = value
        else field.click()
        field.dispatchEvent(new Event('change', { bubbles: true }))
      }
    }, Object.entries(fields))
  }

  /** Fills a form and sends it with its main button. It must be accepted. */
  async send(fields: Readonly<Record<string, string>> = {}): Promise<void> {
    await this.enter(fields)
    await this.press('main button.send')
    assert.deepEqual(await listSeen(this.page, 'main .problem[role=alert]'), [])
  }

  /** Looks for somebody with the search box of every page, and opens their family as a clerk at the counter does. */
  async findFamily(nama: string): Promise<void> {
    assert.ok(await fillField(this.page, '.find input[name=nama]', nama))
    await Promise.all([this.page.waitForEvent('load'), this.page.keyboard.press('Enter')])
    await this.go(nama, 'Orangnya datang')
  }

  async tick(label: string | RegExp): Promise<void> {
    await this.#clickText('main label', label)
  }

  async unfold(words: string): Promise<void> {
    await this.#clickText('main summary', words)
  }

  async #clickText(selector: string, hasText: string | RegExp): Promise<void> {
    const { source, flags } = typeof hasText === 'string' ? new RegExp(RegExp.escape(hasText), 'i') : hasText
    if (!(await clickFirst(this.page, { selector, text: [source, flags] })))
      await this.page.locator(`${selector}:visible`, { hasText }).first().click()
  }

  /** Opens the folded parts of "Bantuan saya". Its forms stay folded. */
  async unfoldParts(): Promise<void> {
    await this.page.evaluate(() => {
      const folds = 'main details:not([open]):has(> div > :is(section, .kartu, dl)) > summary'
      for (const fold of document.querySelectorAll<HTMLElement>(folds)) fold.click()
    })
  }

  async attach(field: string, name: string, content: string | Buffer): Promise<void> {
    const file = { name, mimeType: '', buffer: Buffer.from(content) }
    await this.page.locator(`main [name="${field}"]`).first().setInputFiles(file)
  }

  /** Takes the file behind a link, with the passkey where that is asked for. */
  async download(words: string): Promise<Buffer> {
    const link = await this.#find(words)
    const coming = this.page.waitForEvent('download')
    const asked = this.page.waitForEvent('load').then(() => true)
    await click(this.page, link)
    if (await Promise.race([asked, coming.then(() => false)])) await this.page.click('button.send')
    return readFile(await (await coming).path())
  }

  /** The text of the page, on one line. */
  async read(): Promise<string> {
    // a page that is loading itself again has to be waited for
    const now = await this.page
      .evaluate(() =>
        document.readyState === 'complete' ? document.querySelector('main')?.innerText : undefined,
      )
      .catch(() => undefined)
    return (now ?? (await this.page.innerText('main'))).replace(/\s+/g, ' ').trim()
  }

  /** These sentences stand on the page. */
  async sees(...sentences: readonly (string | RegExp)[]): Promise<void> {
    const text = await this.read()
    for (const one of sentences)
      assert.ok(typeof one === 'string' ? text.includes(one) : one.test(text), `${one} is not in: ${text}`)
  }

  /** The whole words, perhaps with a count, go before a beginning; the page goes before its menu, and both before a fold. */
  async #find(words: string, beside?: string): Promise<Spot> {
    const start = `^\\s*${words.replace(/[()?.]/g, '\\$&')}`
    const choices = [`${start}[\\s\\d+·]*$`, start].flatMap((source): WantedElement[] =>
      beside === undefined
        ? [
            { selector: 'main :is(a, button)', text: [source] },
            { selector: 'nav :is(a, button)', text: [source] },
            { selector: 'main details:is(.menu-button, .fold):not([open]) > summary', over: source },
          ]
        : [{ selector: 'main :is(a, button)', text: [source], beside }],
    )
    const found = await find(this.page, choices)
    if (!found) return assert.fail(`nothing says "${words}" on ${this.page.url()}:\n${await this.read()}`)
    if (choices[found.choice]?.over === undefined) return found.spot
    await click(this.page, found.spot)
    return this.#find(words)
  }

  async #get(wanted: WantedElement): Promise<Spot> {
    const found = await find(this.page, [wanted])
    return found?.spot ?? assert.fail(`no ${wanted.selector} on ${this.page.url()}:\n${await this.read()}`)
  }
}
