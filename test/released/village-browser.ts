import assert from 'node:assert/strict'
import { codeAt } from '../../src/platform/lib/codes/totp.ts'
import { readBase32 } from '../support/accounts.ts'
import { lookUp, setTime, type Site } from './site.ts'

type Fields = Readonly<Record<string, string | readonly string[]>>

const PASSWORD = 'kopi gula jendela sawah'
const STEP_MS = 30_000

/** An officer of a village, which has no API. She signs in and signs with a password and her app's code. */
export class VillageBrowser {
  readonly #site: Site
  readonly #nama_masuk: string
  readonly #cookies = new Map<string, string>()

  constructor(site: Site, nama_masuk: string) {
    this.#site = site
    this.#nama_masuk = nama_masuk
  }

  /** The secret of her app is kept among the site's tokens. */
  async useInvitation(link: string): Promise<void> {
    const [, secret = ''] = /<strong class="kode">([A-Z2-7 ]+)</.exec(await this.open(`${link}/sandi`)) ?? []
    this.#site.tokens[this.#nama_masuk] = secret
    await this.signIn(`${link}/sandi`)
  }

  /** Returns her home page. */
  async signIn(path = '/petugas/masuk/sandi'): Promise<string> {
    return this.open(path, { nama_masuk: this.#nama_masuk, sandi: PASSWORD, angka: await this.#nextCode() })
  }

  /** Sends the form at this address, with all boxes ticked and each only choice taken, and then confirms or signs it if she is asked to. */
  async send(path: string, typed: Fields = {}): Promise<string> {
    return this.#submit(path, await this.open(path), typed)
  }

  /** The same for a form of these fields, without opening it. */
  async post(path: string, fields: Fields): Promise<string> {
    const page = await this.open(path, fields)
    return /name="(dilihat|isi_tanda)"/.test(page) ? this.#submit(path, page, {}) : page
  }

  /** Opens a page, or posts these fields, and follows redirects. */
  async open(path: string, fields?: Fields): Promise<string> {
    const { address } = this.#site
    const pairs = Object.entries(fields ?? {}).flatMap(([name, all]) =>
      [all].flat().map((one) => [name, one]),
    )
    const answer = await fetch(new URL(path, address), {
      redirect: 'manual',
      headers: { accept: 'text/html', origin: address, cookie: [...this.#cookies.values()].join('; ') },
      ...(fields && { method: 'POST', body: new URLSearchParams(pairs) }),
    })
    for (const [pair = ''] of answer.headers.getSetCookie().map((line) => line.split(';')))
      this.#cookies.set(pair.replace(/=.*/, ''), pair)
    const [location, page] = [answer.headers.get('location'), await answer.text()]
    if (location !== null) return this.open(location)
    const isAskedToSign = page.includes('name="isi_tanda"') && !fields?.['tanda']
    assert.ok(answer.ok || isAskedToSign, `${path}: ${page.replace(/[^]*<main/, '')}`)
    return page
  }

  async #submit(path: string, page: string, typed: Fields): Promise<string> {
    const forms = page.replace(/[^]*<main|<\/main[^]*/g, '').match(/<form[^>]*method="post"[^]*?<\/form>/g)
    const form = forms?.findLast((one) => one.includes('"peristiwa_id"')) ?? assert.fail(`${path}: ${page}`)
    const read = (tag: string, name: string) =>
      new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1]?.replaceAll('&amp;', '&')
    const fields: Record<string, string[]> = {}
    for (const [tag] of form.matchAll(/<input[^>]*>/g)) {
      const [name = '', value = ''] = [read(tag, 'name'), read(tag, 'value')]
      const isSent = read(tag, 'type') === 'radio' ? / checked/.test(tag) : value !== ''
      if (isSent) (fields[name] ??= []).push(value)
    }
    for (const [list] of form.matchAll(/<select[^]*?<\/select>/g)) {
      const options = list.match(/<option value="[^>]*>/g) ?? []
      const chosen =
        options.find((one) => one.includes(' selected')) ?? (options.length === 1 ? options.join() : '')
      fields[read(list, 'name') ?? ''] = [read(chosen, 'value') ?? '']
    }
    const signed = 'isi_tanda' in fields && { tanda_sandi: PASSWORD, tanda: await this.#nextCode() }
    return this.post(read(form.replace(/>[^]*/, ''), 'action') ?? path, { ...fields, ...typed, ...signed })
  }

  /** A code works once, so the clock moves on first. */
  async #nextCode(): Promise<string> {
    const site = this.#site
    const [hour = ''] = await lookUp(
      site,
      `select to_char((jam() + interval '2 minutes') at time zone 'Asia/Jakarta', 'HH24:MI')`,
    )
    await setTime(site.owner, site.hari, hour)
    const step = Date.parse(`${site.hari}T${hour}+07:00`) / STEP_MS
    return codeAt(readBase32(site.tokens[this.#nama_masuk] ?? ''), step)
  }
}
