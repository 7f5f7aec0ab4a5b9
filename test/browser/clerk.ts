import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import type { Browser, Locator, Page } from 'playwright-core'
import { addAuthenticator } from '../support/outside/authenticator.ts'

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
    for (const words of way) await this.press(await this.#find(words))
  }

  /** The same, within the row or card that holds the words `beside`. */
  async goBeside(beside: string, words: string): Promise<void> {
    await this.press(await this.#find(words, beside))
  }

  /** Presses what opens another page. Where that page asks for the passkey, it is given. */
  async press(control: Locator): Promise<void> {
    await Promise.all([this.page.waitForEvent('load'), control.click()])
    const text = await this.read()
    assert.doesNotMatch(text, RAW, this.page.url())
    if (/^(Tanda tangani|Unduh) dengan kunci sandi/.test(text))
      await this.press(this.page.locator('button.send'))
  }

  /** Fills fields by their names, without the id of the case before them. A list takes a value or its words, a box its value. */
  async enter(fields: Readonly<Record<string, string>>): Promise<void> {
    for (const [name, value] of Object.entries(fields)) {
      const all = this.page.locator(`main :is([name="${name}"], [name$=".${name}"]):visible`)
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
    await this.press(this.page.locator('main button.send:visible').first())
    assert.deepEqual(await this.page.locator('main .problem[role=alert]:visible').allInnerTexts(), [])
  }

  /** Looks for somebody with the search box of every page, and opens their family as a clerk at the counter does. */
  async findFamily(nama: string): Promise<void> {
    await this.page.fill('.find input[name=nama]', nama)
    await Promise.all([this.page.waitForEvent('load'), this.page.keyboard.press('Enter')])
    await this.go(nama, 'Orangnya datang')
  }

  async tick(label: string | RegExp): Promise<void> {
    await this.page.locator('main label:visible', { hasText: label }).first().click()
  }

  async unfold(words: string): Promise<void> {
    await this.page.locator('main summary', { hasText: words }).first().click()
  }

  /** Opens the folded parts of "Bantuan saya". Its forms stay folded. */
  async unfoldParts(): Promise<void> {
    const folds = this.page.locator(
      'main details:not([open]):has(> div > :is(section, .kartu, dl)) > summary',
    )
    while ((await folds.count()) > 0) await folds.first().click()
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
    await link.click()
    if (await Promise.race([asked, coming.then(() => false)])) await this.page.click('button.send')
    return readFile(await (await coming).path())
  }

  /** The text of the page, on one line. */
  async read(): Promise<string> {
    return (await this.page.innerText('main')).replace(/\s+/g, ' ').trim()
  }

  /** These sentences stand on the page. */
  async sees(...sentences: readonly (string | RegExp)[]): Promise<void> {
    const text = await this.read()
    for (const one of sentences)
      assert.ok(typeof one === 'string' ? text.includes(one) : one.test(text), `${one} is not in: ${text}`)
  }

  /** The whole words, perhaps with a count, go before a beginning; the page goes before its menu, and both before a fold. */
  async #find(words: string, beside?: string): Promise<Locator> {
    const { page } = this
    const start = `^\\s*${words.replace(/[()?.]/g, '\\$&')}`
    for (const hasText of [new RegExp(`${start}[\\s\\d+·]*$`), new RegExp(start)]) {
      const named = page.locator('a:visible, button:visible', { hasText })
      const places =
        beside === undefined
          ? [page.locator('main'), page.locator('nav')]
          : [page.locator('main :is(tr, li, .card)', { hasText: beside, has: named }).last()]
      for (const place of places)
        if ((await place.locator(named).count()) > 0) return place.locator(named).first()
      const has = page.locator('a, button', { hasText })
      const folds = page.locator('main details:is(.menu-button, .fold):not([open]):visible', { has })
      if (beside === undefined && (await folds.count()) > 0) {
        await folds.first().locator('> summary').click()
        return this.#find(words)
      }
    }
    return assert.fail(`nothing says "${words}" on ${page.url()}:\n${await this.read()}`)
  }
}
