import { readFile } from 'node:fs/promises'
import type { Browser, Locator, Page } from 'playwright-core'

/** When an element is not reached after this many Tab presses, it counts as not reachable. */
const MOST_TABS = 150

/** A person who uses their own browser with only a keyboard, and finds everything by its visible text. */
export class Typist {
  readonly page: Page
  readonly #address: string
  /** Puts the focus on the last stop before a goal, and presses Tab only from there: each key costs a frame. */
  jumps = false

  constructor(page: Page, address: string) {
    this.page = page
    this.#address = address
    // From the first listener on, the browser reports file choosers. Begun with the key press, it may come too late.
    page.on('filechooser', () => {})
  }

  static async sitDown(browser: Browser, address: string): Promise<Typist> {
    const context = await browser.newContext({ locale: 'id-ID', viewport: { width: 1366, height: 768 } })
    return new Typist(await context.newPage(), address)
  }

  /** Opens a path directly, as at the start of work. */
  async open(path: string): Promise<void> {
    await this.page.goto(this.#address + path)
  }

  /** Follows the first link, or presses the first button, with this text. */
  async press(words: string | RegExp): Promise<void> {
    await this.#openMenu(words)
    await this.reach(this.#named(words))
    await Promise.all([this.page.waitForEvent('domcontentloaded'), this.page.keyboard.press('Enter')])
  }

  /** Opens the menu that has these words, unless they are in sight. */
  async #openMenu(words: string | RegExp): Promise<void> {
    const has = this.page.getByText(words, { exact: true })
    const menus = this.page.locator('.menu-button:not([open])', { has }).locator('> summary')
    if ((await menus.count()) === 0 || (await this.#named(words).count()) > 0) return
    await this.reach(menus.first())
    await this.page.keyboard.press('Enter')
  }

  /** Sends the form of the page with its button, whatever that says. */
  async send(): Promise<void> {
    await this.reach(this.page.locator('main form[method=post] button.send').first())
    await Promise.all([this.page.waitForEvent('domcontentloaded'), this.page.keyboard.press('Enter')])
  }

  /**
   * Types into the field with this label. In a list, the keys choose the entry that begins with them. `row`: the name
   * of the group that contains the field.
   */
  async type(label: string | RegExp, text: string, row?: string): Promise<void> {
    const place = row === undefined ? this.page : this.page.getByRole('group', { name: row, exact: true })
    const field = place.getByLabel(label).and(this.page.locator('input, select, textarea')).first()
    await this.reach(field)
    const kind = await field.evaluate((one) => one.getAttribute('type') ?? one.tagName)
    if (kind === 'date') return this.#typeDate(field, text)
    if (kind === 'SELECT') return this.page.keyboard.type(text)
    await this.page.keyboard.press('Control+A')
    // each key costs a frame, so only the last one is pressed
    await this.page.keyboard.insertText(text.slice(0, -1))
    await this.page.keyboard.type(text.slice(-1))
  }

  /** `2026-11-05`: month or day first, depending on the browser. */
  async #typeDate(field: Locator, text: string): Promise<void> {
    const [year = '', month = '', day = ''] = text.split('-')
    await this.page.keyboard.type(month + day + year)
    if ((await field.inputValue()) === text) return
    await this.page.keyboard.press('Shift+Tab')
    await this.reach(field)
    await this.page.keyboard.type(day + month + year)
  }

  /** Ticks a box, or removes the tick. */
  async mark(name: string | RegExp): Promise<void> {
    const radio = this.page.getByRole('radio', { name })
    const choice = radio.or(this.page.getByRole('checkbox', { name })).first()
    const group = await choice.getAttribute('name')
    const isOne = (await radio.count()) > 0
    await this.reach(isOne ? this.page.locator(`input[type=radio][name="${group}"]`) : choice)
    await this.page.keyboard.press('Space')
    if (!isOne) return
    for (let n = 0; n < MOST_TABS && !(await choice.isChecked()); n++)
      await this.page.keyboard.press('ArrowDown')
  }

  /** Opens the part of the page that is folded under these words. */
  async unfold(words: string): Promise<void> {
    await this.reach(this.page.locator('summary', { hasText: words }))
    await this.page.keyboard.press('Enter')
  }

  async attach(label: string | RegExp, name: string, buffer: Buffer): Promise<void> {
    await this.reach(this.page.getByLabel(label).first())
    const [chooser] = await Promise.all([
      this.page.waitForEvent('filechooser'),
      this.page.keyboard.press('Space'),
    ])
    await chooser.setFiles({ name, mimeType: '', buffer })
  }

  /** Downloads the file behind a link. */
  async download(words: string | RegExp): Promise<Buffer> {
    await this.reach(this.#named(words))
    const [file] = await Promise.all([this.page.waitForEvent('download'), this.page.keyboard.press('Enter')])
    return readFile(await file.path())
  }

  /** The text of the page. */
  read(): Promise<string> {
    return this.page.locator('main').innerText()
  }

  /** Presses Tab until one of these elements has the focus. */
  async reach(found: Locator): Promise<void> {
    const goals = await this.#findGoals(found)
    for (let n = 0; n < MOST_TABS; n++) {
      const at = await goals.evaluate(lookAround, { stops: STOPS, jumps: this.jumps })
      if (at.isGoal) return
      // the first link of each page jumps over the menu
      if (at.isSkipLink) await this.page.keyboard.press('Enter')
      // held down, as people do
      for (let stop = 0; stop < at.stops; stop++) await this.page.keyboard.down('Tab')
      await this.page.keyboard.up('Tab')
    }
    await this.#isLost(found)
  }

  /** Looked for once, because the accessible names of a whole page take long. */
  async #findGoals(found: Locator) {
    let all = await found.elementHandles()
    if (all.length === 0) {
      await found
        .first()
        .waitFor({ state: 'attached' })
        .catch(() => this.#isLost(found))
      all = await found.elementHandles()
    }
    return this.page.evaluateHandle((elements) => elements, all)
  }

  #named(name: string | RegExp): Locator {
    const exact = typeof name === 'string'
    const { page } = this
    const named = page.getByRole('link', { name, exact }).or(page.getByRole('button', { name, exact }))
    if (!exact) return named.first()
    const row = page.locator('a.item', { hasText: `${name} · ` })
    // in the menu, a count may follow the words
    const counted = new RegExp(`^${name.replace(/[^\w\s]/g, '\\$&')} \\d+\\+?$`)
    return named
      .or(row)
      .or(page.locator('nav').getByRole('link', { name: counted }))
      .first()
  }

  async #isLost(found: Locator): Promise<never> {
    throw new Error(`${found.toString()} can't be reached on ${this.page.url()}:\n${await this.read()}`)
  }
}

const STOPS = 'a[href], button, select, textarea, summary, input:not([type=radio])'

/** In the page: is one of these elements reached? Otherwise, after how many stops at the earliest? */
function lookAround(
  goals: (SVGElement | HTMLElement)[],
  { stops, jumps }: { stops: string; jumps: boolean },
) {
  const { activeElement: one } = document
  const isGoal = goals.some((goal) => goal === one)
  const isPastMenu = !!document.querySelector('main')?.contains(goals[0] ?? null)
  const isSkipLink = !jumps && isPastMenu && !!one?.matches('a[href="#isi"]')
  if (isGoal || isSkipLink || !one) return { isGoal, isSkipLink, stops: 1 }
  const isAfter = (other: Element, element: Element) =>
    (other.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0
  const next = goals.find((goal) => isAfter(one, goal))
  const between = [...document.querySelectorAll<HTMLElement>(stops)].filter(
    (element) =>
      next &&
      isAfter(one, element) &&
      isAfter(element, next) &&
      !element.matches(':disabled') &&
      element.checkVisibility(),
  )
  const last = jumps ? between.at(-1) : undefined
  last?.focus()
  return { isGoal, isSkipLink, stops: last === document.activeElement ? 1 : between.length + 1 }
}
