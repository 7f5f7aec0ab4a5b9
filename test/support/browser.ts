import type { FastifyInstance, LightMyRequestResponse } from 'fastify'

/** Simulates a browser without scripts: it keeps cookies, follows redirects and sends forms. */
export class Reader {
  readonly #app: FastifyInstance
  readonly #kuki = new Map<string, string>()
  readonly #ip: string
  readonly #headers: Readonly<Record<string, string>>
  /** The address of the current page. */
  path = '/'

  /** `headers`: what this browser says in each request. */
  constructor(app: FastifyInstance, ip = '203.0.113.9', headers: Readonly<Record<string, string>> = {}) {
    this.#app = app
    this.#ip = ip
    this.#headers = headers
  }

  get(url: string): Promise<LightMyRequestResponse> {
    return this.#follow({ method: 'GET', url })
  }

  post(url: string, fields: Readonly<Record<string, string | readonly string[]>> = {}) {
    return this.#follow({ method: 'POST', url, payload: encode(fields) })
  }

  /** Sends a form that can have files. */
  async upload(url: string, fields: Readonly<Record<string, string | File>>) {
    const form = new FormData()
    for (const [name, value] of Object.entries(fields)) form.set(name, value)
    const sent = new Response(form)
    const type = sent.headers.get('content-type') ?? ''
    return this.#follow({ method: 'POST', url, payload: Buffer.from(await sent.arrayBuffer()) }, type)
  }

  /** Gives it a cookie, as if a page had set it. */
  setCookie(name: string, value: string): this {
    this.#kuki.set(name, value)
    return this
  }

  /** Its cookies as a request header. */
  cookieHeader(): string {
    return [...this.#kuki].map(([name, value]) => `${name}=${value}`).join('; ')
  }

  async #follow(
    request: { method: 'GET' | 'POST'; url: string; payload?: string | Buffer },
    type = 'application/x-www-form-urlencoded',
  ) {
    const answer = await this.#app.inject({
      ...request,
      remoteAddress: this.#ip,
      headers: {
        ...this.#headers,
        accept: 'text/html',
        cookie: this.cookieHeader(),
        ...(request.payload !== undefined && {
          'content-type': type,
          origin: 'http://localhost:80',
        }),
      },
    })
    this.#keep(answer)
    this.path = request.url
    const { location } = answer.headers
    return answer.statusCode === 303 && typeof location === 'string' ? this.get(location) : answer
  }

  #keep(answer: LightMyRequestResponse): void {
    for (const { name, value, maxAge } of answer.cookies) {
      if (maxAge === 0) this.#kuki.delete(name)
      else this.#kuki.set(name, value)
    }
  }
}

function encode(fields: Readonly<Record<string, string | readonly string[]>>): string {
  const body = new URLSearchParams()
  for (const [name, value] of Object.entries(fields))
    for (const one of typeof value === 'string' ? [value] : value) body.append(name, one)
  return body.toString()
}

/** The answers of a form, page by page. */
export type FormAnswers = Readonly<Record<string, Readonly<Record<string, string | readonly string[]>>>>

/** Answers the questions in the order in which they come, and sends the form. Returns the last page. */
export async function fillQuestions(
  reader: Reader,
  dasar: string,
  isi: FormAnswers,
): Promise<LightMyRequestResponse> {
  await reader.post(`${dasar}/mulai`)
  await answerQuestions(reader, isi)
  return reader.post(`${dasar}/kirim`)
}

/** Answers from the page at which the reader stands, up to the list of answers. */
export async function answerQuestions(reader: Reader, isi: FormAnswers): Promise<void> {
  const answer = async (path: string) => {
    const nama = path.split('/').at(-1) ?? ''
    const fields = isi[nama] ?? (SKIPPABLE.includes(nama) ? {} : undefined)
    if (!fields) throw new Error(`no answer to ${nama}`)
    const { statusCode, body } = await reader.post(path, fields)
    if (statusCode !== 200) throw new Error(`${nama}: ${statusCode} ${body}`)
    return body
  }
  let page = ''
  for (let at = 0; !reader.path.endsWith('/periksa'); at++) {
    if (at === 30) throw new Error('the form has no end')
    page = await answer(reader.path)
  }
  for (const [, path = '', nama = ''] of page.matchAll(OPTIONAL)) if (nama in isi) await answer(path)
}

/** The links of the list of answers to the questions that are not asked on the way. */
const OPTIONAL = /href="([^"]*\/usul(?:an)?\/(bukti))"/g
const SKIPPABLE = ['akomodasi', 'kesulitan', 'kepala', 'nik_kepala']

/** Opens the page of a case with ticket and PIN, and gives access to its forms. */
export async function openCase(
  app: FastifyInstance,
  { tiket, pin }: { tiket: string; pin: string },
  path = '/kasus',
) {
  const reader = new Reader(app)
  const { body, statusCode } = await reader.post(path, { tiket, pin })
  /** Sends the form of an act with these fields and with its hidden ones. */
  const press = (tindakan: string, fields: Readonly<Record<string, string>> = {}) => {
    const typed = Object.entries(fields).map(([name, value]) => [`isi.${name}`, value])
    return reader.post(`${path}/tindakan`, { ...hiddenOf(body, tindakan), ...Object.fromEntries(typed) })
  }
  return { body, statusCode, press, reader, sesi: sesiOf(body) }
}

/** The token that keeps a case open from page to page. */
export function sesiOf(body: string): string {
  return /name="sesi" value="([^"]+)"/.exec(body)?.[1] ?? ''
}

/** The acts that a page offers, in order. */
export function actsOn(body: string): string[] {
  return [...body.matchAll(/name="tindakan" value="([^"]+)"/g)].map(([, tindakan = '']) => tindakan)
}

/** The hidden fields in the form of an act. */
export function hiddenOf(body: string, tindakan: string): Record<string, string> {
  const form = body.split('<form').find((part) => part.includes(`name="tindakan" value="${tindakan}"`)) ?? ''
  const hidden = form.matchAll(/type="hidden" name="([^"]+)" value(?:="([^"]*)")?/g)
  return Object.fromEntries([...hidden].map(([, name = '', value = '']) => [name, value]))
}

/** Reads ticket and PIN from a receipt. */
export function receiptOf(body: string): { tiket: string; pin: string } {
  const [tiket = '', pin = ''] = [...body.matchAll(/<strong class="kode">([^<]+)</g)].map(([, code]) => code)
  return { tiket: tiket.replaceAll('-', ''), pin }
}
