import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { openChromiumWithProfile } from '../support/chromium.ts'
import { type FieldLine, openFieldLine } from '../support/field/field-line.ts'

export const PIN = '246810'
export const SCREEN = {
  viewport: { width: 320, height: 640 },
  timezoneId: 'Asia/Jakarta',
  locale: 'id',
} as const

/** An officer's phone with the field app: its own storage, and its own line to the server. */
export class Phone {
  /** Taps since it was last set to 0. */
  taps = 0
  readonly line: FieldLine
  context: BrowserContext
  page: Page
  readonly #profile: string | null

  private constructor(line: FieldLine, context: BrowserContext, page: Page, profile: string | null) {
    this.line = line
    this.context = context
    this.page = page
    this.#profile = profile
  }

  /** `killable`: a browser of its own, with its storage on the disk. */
  static async create(port: number, browser: Browser | 'killable'): Promise<Phone> {
    const profile = browser === 'killable' ? mkdtempSync(join(tmpdir(), 'setara-ponsel-')) : null
    const context =
      browser === 'killable'
        ? await openChromiumWithProfile(profile ?? '', SCREEN)
        : await browser.newContext(SCREEN)
    return new Phone(await openFieldLine(port), context, await context.newPage(), profile)
  }

  async signIn(session: string): Promise<void> {
    await this.context.addCookies([
      { name: 'petugas', value: session, url: this.line.base, sameSite: 'Strict' },
    ])
  }

  /** The first morning: a PIN, the list, and the app kept for days without a signal. */
  async install(session: string): Promise<void> {
    await this.signIn(session)
    await this.open()
    await this.enterPin('Simpan PIN')
    await this.see('Daftar berlaku sampai')
    await this.see('Aplikasi siap dibuka tanpa sinyal.')
    await this.rest()
  }

  async open(): Promise<void> {
    await this.page.goto(`${this.line.base}/petugas/lapangan/`)
  }

  async reopen(): Promise<void> {
    await this.open()
    await this.enterPin('Buka')
    await this.see('Daftar kerja')
  }

  async enterPin(button: string, pin = PIN): Promise<void> {
    await this.see(new RegExp(`^${button}$`))
    await this.page.fill('#pin', pin)
    await this.tap(button)
  }

  /** As Android does when the camera needs the memory: no event, and no time to write. Then starts it again. */
  async kill(): Promise<void> {
    assert.ok(this.#profile !== null)
    const session = await this.context.browser()?.newBrowserCDPSession()
    const processes = (await session?.send('SystemInfo.getProcessInfo'))?.processInfo ?? []
    const own = processes.find(({ type }) => type === 'browser')
    assert.ok(own)
    const closed = this.context.waitForEvent('close')
    process.kill(own.id, 'SIGKILL')
    await closed
    this.context = await openChromiumWithProfile(this.#profile, SCREEN)
    this.page = await this.context.newPage()
  }

  setSignal(hasSignal: boolean): void {
    this.line.mischief = () => (hasSignal ? {} : { isCut: true })
  }

  button(name: string | RegExp) {
    return this.page.getByRole('button', { name, exact: true })
  }

  async tap(...names: readonly (string | RegExp)[]): Promise<void> {
    for (const name of names) {
      await this.button(name).first().click()
      this.taps++
    }
  }

  /** Chooses an option of the question at this place. */
  async choose(place: string, option: string): Promise<void> {
    await this.page.locator(`[id="${place}"]`).getByLabel(option, { exact: true }).click()
    this.taps++
  }

  async see(text: string | RegExp): Promise<void> {
    const shown = this.page.getByText(text).first().waitFor()
    await shown.catch(async () => assert.fail(`${text} is not on the screen:\n${await this.read()}`))
  }

  read(): Promise<string> {
    return this.page.locator('body').innerText()
  }

  /** Waits until the list is shown and no exchange with the server runs. */
  async rest(): Promise<void> {
    await this.page.locator('button:enabled', { hasText: 'Ambil daftar' }).waitFor()
  }

  async send(): Promise<void> {
    await this.tap(/^Kirim sekarang/)
    await this.rest()
  }

  /** Ready to send, sent, received. */
  async counts(): Promise<number[]> {
    return (await this.page.locator('.counts li').allInnerTexts()).map((text) => Number.parseInt(text))
  }

  async saveRescueFile(): Promise<Buffer> {
    const download = this.page.waitForEvent('download')
    await this.tap('Unduh berkas penyelamat')
    return readFileSync(await (await download).path())
  }

  /** Names and bytes of all that the app has stored, as somebody without the PIN could read them. */
  readStorage(): Promise<string> {
    return this.page.evaluate(`new Promise((resolve) => {
      indexedDB.open('lapangan').onsuccess = ({ target: { result: db } }) => {
        const store = db.transaction('isi').objectStore('isi')
        const [names, values] = [store.getAllKeys(), store.getAll()]
        values.onsuccess = () => resolve([...names.result, ...values.result.map((one) => new TextDecoder().decode(one))].join('\\n'))
      }
    })`)
  }

  async close(): Promise<void> {
    await this.context.close()
    await this.line.close()
    if (this.#profile !== null) rmSync(this.#profile, { recursive: true, force: true, maxRetries: 5 })
  }
}
