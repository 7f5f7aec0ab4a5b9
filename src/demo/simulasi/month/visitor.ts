import { MonthBroken } from './client.ts'

/** What is typed on each page of a form, by the name of the page. */
export type Answers = Readonly<Record<string, Readonly<Record<string, string | readonly string[]>>>>

/** The receipt: ticket and PIN. */
export interface Receipt {
  tiket: string
  pin: string
}

/** The browser of the played citizens, by which the demo tells them from its visitors. */
export const PLAYED_AGENT = 'setara-contoh'

/** A citizen on the public pages: keeps cookies, follows links, sends forms. No script, no account. */
export class Visitor {
  readonly #address: string
  readonly #cookies = new Map<string, string>()
  #path = '/'

  constructor(address: string) {
    this.#address = address
  }

  /** Fills in a form page by page, and sends it. */
  async fill(form: '/usul' | '/sanggah' | '/aduan', answers: Answers): Promise<Receipt> {
    await this.#post(`${form}/mulai`, {})
    for (let pages = 0; pages < MOST_PAGES; pages++) {
      const page = this.#path.split('/').at(-1) ?? ''
      if (page === 'periksa') {
        // it is not asked on the way
        if (answers['bukti']) await this.#post(`${form}/bukti`, answers['bukti'])
        return receiptOf(await this.#post(`${form}/kirim`, {}))
      }
      await this.#post(this.#path, answers[page] ?? {})
    }
    throw new MonthBroken(`${form} bertanya terus: ${this.#path}`)
  }

  /** Opens a case with its ticket, and sends the form of an act on its page. */
  async act(
    { tiket, pin }: Receipt,
    tindakan: string,
    typed: Readonly<Record<string, string>>,
  ): Promise<void> {
    const page = await this.#post('/kasus', { tiket, pin })
    const form = page.split('<form').find((part) => part.includes(`value="${tindakan}"`))
    if (!form) throw new MonthBroken(`halaman kasus tanpa ${tindakan}`)
    const hidden = [...form.matchAll(/<input type="hidden" name="([^"]+)" value="([^"]*)"/g)]
    await this.#post('/kasus/tindakan', {
      ...Object.fromEntries(hidden.map(([, name = '', value = '']) => [name, value])),
      ...typed,
    })
  }

  /** Comments on a draft rule, without a name. */
  async comment(rancangan_id: string, isi: string): Promise<void> {
    await this.#post('/rancangan', { rancangan_id, nama: '', isi })
  }

  /** Asks an officer to call or write back. */
  async askForCall(typed: Answers[string]): Promise<void> {
    await this.#post('/cek/petugas', typed)
  }

  /** The status that the page of a case shows. */
  async readStatus({ tiket, pin }: Receipt, path = '/kasus'): Promise<string> {
    const page = await this.#post(path, { tiket, pin })
    return /<strong class="govuk-tag[^"]*">([^<]+)</.exec(page.split('<main')[1] ?? '')?.[1]?.trim() ?? ''
  }

  async #post(path: string, fields: Answers[string]): Promise<string> {
    const body = new URLSearchParams()
    for (const [name, value] of Object.entries(fields))
      for (const one of [value].flat()) body.append(name, one)
    return this.#follow(path, { method: 'POST', body })
  }

  async #follow(path: string, init: RequestInit = {}): Promise<string> {
    const cookie = [...this.#cookies].map((one) => one.join('=')).join('; ')
    const response = await fetch(`${this.#address}${path}`, {
      ...init,
      redirect: 'manual',
      headers: { accept: 'text/html', origin: this.#address, cookie, 'user-agent': PLAYED_AGENT },
    })
    for (const one of response.headers.getSetCookie()) {
      const [name = '', value = ''] = one.split(';')[0]?.split('=') ?? []
      this.#cookies.set(name, value)
    }
    const next = response.headers.get('location')
    this.#path = path
    if (response.status === 303 && next) return this.#follow(next)
    const html = await response.text()
    if (!response.ok) throw new MonthBroken(`${path}: ${response.status}`)
    return html
  }
}

const MOST_PAGES = 30

/** The page shows ticket and PIN in large type, in this order. */
function receiptOf(html: string): Receipt {
  const [tiket, pin] = [...html.matchAll(/<strong class="kode">([^<]+)</g)].map(([, code = '']) => code)
  if (!tiket || !pin) throw new MonthBroken('formulir tidak diterima')
  return { tiket: tiket.replaceAll('-', ''), pin }
}
