import type { InjectOptions, LightMyRequestResponse } from 'fastify'
import { openTableFile, sourceOf } from '../../../src/platform/lib/formats/table/table-file.ts'
import { createKeystoreForTest } from '../keystore.ts'
import { readDocx } from '../files/docx-text.ts'
import { readBoldText, readPlainText } from '../files/pdf-text.ts'
import { liveAndVanish, liveHistory, TODAY } from './history.ts'
import type { Sought } from './people.ts'
import { openRegister, type Register } from './registers.ts'
import { fillDerived } from '../bnba/derived.ts'

export const PUBLIC = 'publik'

interface Lives {
  haveMoved?: boolean
  live?: (register: Register, isReal: boolean) => Promise<Sought[]>
}

/** Two registers with the same keys, ids and clock. Only the first has protected people. */
export class Twins {
  readonly real: Register
  readonly twin: Register
  readonly hidden: readonly Sought[]
  /** In the twin register they have lived too, and have moved to another regency. */
  readonly haveMoved: boolean
  /** Each role and route that a reading has found closed. */
  readonly refused = new Set<string>()
  #differences: string[] = []
  #asked = 0
  #now = Date.parse(`${TODAY}T09:00:00+07:00`)
  /** For each random id that the real register has handed out, the one that its twin handed out in its place. */
  readonly #twinIds = new Map<string, string>()
  /** Text that may differ, in answers whose label matches. */
  excepted: readonly { label: RegExp; text: RegExp }[] = []

  constructor(real: Register, twin: Register, hidden: readonly Sought[], haveMoved: boolean) {
    this.haveMoved = haveMoved
    this.real = real
    this.twin = twin
    this.hidden = hidden
  }

  static async open({
    haveMoved = false,
    live = haveMoved ? liveAndVanish : liveHistory,
  }: Lives = {}): Promise<Twins> {
    const keystore = createKeystoreForTest()
    const [real, twin] = [await openRegister(keystore), await openRegister(keystore)]
    const [hidden] = await Promise.all([live(real, true), live(twin, false)])
    await Promise.all([real, twin].map(fillDerived))
    return new Twins(real, twin, hidden, haveMoved)
  }

  both<T>(fn: (register: Register) => Promise<T>): Promise<[T, T]> {
    return Promise.all([fn(this.real), fn(this.twin)])
  }

  /** Sends one request to both, notes a difference, and returns the answer of the real register. */
  async ask(
    role: string,
    request: InjectOptions & { url: string },
    about = '',
  ): Promise<LightMyRequestResponse> {
    this.#asked += 1
    // each request from another network, so that no rate limit applies
    const remoteAddress = `10.${this.#asked >> 8}.${this.#asked & 255}.1`
    const accept = request.url.startsWith('/api/') ? 'application/json' : 'text/html'
    const answers = await this.both(({ app, tokens }) => {
      const own: InjectOptions =
        app === this.real.app ? request : JSON.parse(this.forTwin(JSON.stringify(request)))
      const token = tokens.get(role)
      const signedIn = token && { authorization: `Bearer ${token}` }
      const headers = { accept, origin: 'http://localhost:80', ...signedIn, ...request.headers }
      return app.inject({ ...own, headers, remoteAddress })
    })
    const label = `${role} ${request.method ?? 'GET'} ${request.url} ${about}`
    if (answers[0].statusCode >= 500) this.#differences.push(`${label}: ${answers[0].statusCode}`)
    this.compare(label, await readAnswer(answers[0]), await readAnswer(answers[1]))
    return answers[0]
  }

  compare(label: string, real: string, twin: string): void {
    const own = this.excepted.filter((exception) => exception.label.test(label))
    const plain = (said: string) =>
      own.reduce((left, { text }) => left.replaceAll(text, ''), withoutChance(said))
    const [one, other] = [plain(real), plain(twin)]
    const ids = real.match(RANDOM_ID) ?? []
    if (one === other) {
      const others = twin.match(RANDOM_ID) ?? []
      for (const [n, id] of ids.entries()) if (!this.#twinIds.has(id)) this.#twinIds.set(id, others[n] ?? id)
      return
    }
    if ((ids.length > 1 || BY_AUDIT.test(label)) && inAnyOrder(one) === inAnyOrder(other)) return
    let at = 0
    while (one[at] === other[at]) at += 1
    const around = (text: string) => text.slice(Math.max(0, at - 60), at + 90).replaceAll('\n', ' ')
    this.#differences.push(`${label}\n  real: ${around(one)}\n  twin: ${around(other)}`)
  }

  /** A second passes in both, so that what follows is ordered by its time and not by a random id. */
  async tick(): Promise<void> {
    this.#now += 1000
    await this.both(({ testDb }) => testDb.setJam(new Date(this.#now).toISOString()))
  }

  forTwin(text: string): string {
    return text.replaceAll(RANDOM_ID, (id) => this.#twinIds.get(id) ?? id)
  }

  /** What differed since the last call. */
  takeDifferences(): string[] {
    return this.#differences.splice(0)
  }
}

/** Status, the headers that say something, and the text of the body. */
export async function readAnswer({
  statusCode,
  headers,
  rawPayload,
}: LightMyRequestResponse): Promise<string> {
  const said = [statusCode, headers.location, headers['content-type'], headers['content-disposition']]
  return `${said.join(' ')}\n${await readBody(rawPayload)}`
}

async function readBody(bytes: Buffer): Promise<string> {
  const start = bytes.subarray(0, 4).toString('latin1')
  // where a line ends depends on the width of a ticket's random letters
  if (start === '%PDF')
    return [...readBoldText(bytes), ...readPlainText(bytes)]
      .join(' ')
      .replaceAll(/\s+/g, ' ')
      .replaceAll(/(?<=[/-]) /g, '')
  if (start !== 'PK\x03\x04') return bytes.toString()
  if (bytes.includes('word/document.xml')) return readDocx(bytes)
  const rows = []
  for (const sheet of (await openTableFile(sourceOf(bytes), () => 0)).sheets)
    for await (const row of sheet.read()) rows.push(JSON.stringify(row))
  return rows.join('\n')
}

const RANDOM_ID = /[0-9a-f]{8}-[0-9a-f]{4}-[47][0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}/g

/** What is drawn at random or read from the machine's clock, and so differs between any two registers. */
const CHANCE: readonly (readonly [RegExp, string])[] = [
  [RANDOM_ID, '<random id>'],
  [/"beda_id":"[^"]*"/g, '<difference of an import with a random id>'],
  [/(?<=\b|%20)3201[ -]?[0-9A-Z]{4}[ -]?[0-9A-Z]{4}\b/g, '<ticket>'],
  [/name="kode" value="\w{11}"/g, '<code of a form>'],
  [/\b[0-9A-Z]{4}[‑-][0-9A-Z]{4}[‑-][0-9A-Z]{3}\b/g, '<number of a paper form>'],
  [/name="(belum_sampai|sudah_dibacakan)" value="[^"]*"/g, '<letter of a print with a random id>'],
  [/"kunci":"[^"]*"/g, '<key of a phone>'],
  [/[\d.,]+ GB\b/g, '<free space>'],
  [/"challenge":"[^"]*"/g, '<challenge>'],
  [/"(message_ts|timestamp)":"[^"]*"/g, '<time>'],
  [/"signature":"(\\.|[^"\\])*"/g, '<signature over the time>'],
]

function withoutChance(text: string): string {
  return CHANCE.reduce((plain, [pattern, name]) => plain.replaceAll(pattern, name), text)
}

/** The people whom an officer has opened lately stand in the order of audit entries, whose ids are random. */
const BY_AUDIT = / GET \/petugas\/individu[ ?]/

/** Rows of one instant are ordered by their ids. Where these are random, so is the order. */
function inAnyOrder(text: string): string {
  return text
    .split(/(?=<\/?(?:tr|option|label)\b)/)
    .toSorted()
    .join('')
}
