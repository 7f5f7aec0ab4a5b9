import { createReadStream } from 'node:fs'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { setTimeout as delay } from 'node:timers/promises'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type DukcapilRow, compareBaris } from './dukcapil-compare.ts'
import { answerFlat, FLAT_PATH } from './dukcapil-flat.ts'

/**
 * How the fake registry misbehaves: `mati` answers 503, `gantung` never answers, `putus` cuts the connection, `kacau`
 * sends half a JSON, `html` sends a proxy's page with status 200, `tipe` sends the answer as plain text, `kuota`
 * answers 429 with Retry-After, `salah` gives somebody else's data, `tertukar` answers about NIKs that were not asked
 * for, `sebagian` does the same for one row in ten.
 */
const MODE = [
  'hidup',
  'mati',
  'gantung',
  'putus',
  'kacau',
  'html',
  'tipe',
  'kuota',
  'salah',
  'tertukar',
  'sebagian',
] as const
export type ModeDukcapil = (typeof MODE)[number]
const Control = Type.Object({
  mode: Type.Union(MODE.map((mode) => Type.Literal(mode))),
  lambat_ms: Type.Optional(Type.Integer({ minimum: 0, maximum: 60_000 })),
  /** Seconds in the Retry-After header of `kuota`. */
  tunda_s: Type.Optional(Type.Integer({ minimum: 0, maximum: 3_600 })),
  /** Calls about one person that are answered from now on. */
  kuota: Type.Optional(Type.Integer({ minimum: 0 })),
})
const MOST = { maxItems: 1000 }
const QuestionByNik = Type.Object({ NIK: Type.Array(Type.String(), MOST) })
const QuestionToCompare = Type.Object({
  content: Type.Array(Type.Record(Type.String(), Type.String()), MOST),
})

const OnePerson = Type.Record(Type.String(), Type.String())
const CALLS_A_DAY = 1_000_000

/** Requests per second; above this the answer is 429, as in the contracts. */
const REQUESTS_A_SECOND = 50

export interface DukcapilServer {
  url: string
  close(): Promise<void>
}

/**
 * A fake civil registry on 127.0.0.1. POST /biodata {"NIK":[...]} answers {"content":[...]} with the quirks that
 * clients of the real service know: NIK and NO_KK as JSON numbers, three date formats, remarks in RESPON. POST /cocok
 * {"content":[{NIK, NAMA_LGKP, ...}]} answers which of the fields agree, without data (dukcapil-compare.ts). POST
 * /dukcapil/get_json/AGENCY/METHOD does both for one person, as the real service is called (dukcapil-flat.ts). PUT
 * /kendali makes it slow, wrong or down; GET /kendali returns how often it was called since then. PUT /penduduk adds a person.
 */
export async function startDukcapil(file: string, port: number): Promise<DukcapilServer> {
  const people = await readPeople(file)
  const state: State = { mode: 'hidup', lambat_ms: 0, tunda_s: 1, kuota: CALLS_A_DAY, calls: 0, rows: 0 }
  const limit = createLimit()
  const server = createServer((request, response) => {
    void serve(people, state, limit, request, response).catch(() => response.destroy())
  })
  await new Promise<void>((resolve, reject) =>
    server.once('error', reject).listen(port, '127.0.0.1', resolve),
  )
  const address = server.address()
  const bound = typeof address === 'object' && address ? address.port : port
  return {
    url: `http://127.0.0.1:${bound}`,
    close: async () => {
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
    },
  }
}

async function readPeople(file: string): Promise<Map<string, DukcapilRow[]>> {
  const people = new Map<string, DukcapilRow[]>()
  for await (const line of createInterface({ input: createReadStream(file) })) {
    const baris: DukcapilRow = JSON.parse(line)
    const nik = baris.NIK ?? ''
    people.set(nik, [...(people.get(nik) ?? []), baris])
  }
  return people
}

interface State {
  mode: ModeDukcapil
  lambat_ms: number
  tunda_s: number
  kuota: number
  /** Number of answered calls, and of rows. */
  calls: number
  rows: number
}

async function serve(
  people: Map<string, DukcapilRow[]>,
  state: State,
  limit: () => boolean,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (request.method === 'GET' && request.url === '/kendali') {
    return send(response, 200, JSON.stringify({ panggilan: state.calls }))
  }
  const body: unknown = JSON.parse((await text(request)) || '{}')
  if (request.method === 'PUT' && request.url === '/kendali' && Value.Check(Control, body)) {
    Object.assign(state, { lambat_ms: 0, tunda_s: 1, kuota: CALLS_A_DAY, calls: 0, ...body })
    return send(response, 204, '')
  }
  if (request.method === 'PUT' && request.url === '/penduduk' && Value.Check(OnePerson, body)) {
    const nik = body['NIK'] ?? ''
    people.set(nik, people.get(nik) ?? [body])
    return send(response, 204, '')
  }
  state.calls += 1
  const method = FLAT_PATH.exec(request.url ?? '')?.[1]
  if (method !== undefined && Value.Check(OnePerson, body)) {
    const answer = answerFlat(
      method,
      body,
      state.mode === 'kuota' ? 0 : state.kuota - state.calls + 1,
      (nik) => {
        const found = findBaris(people, state, nik)
        return { rows: found, written: format(nik, found) }
      },
    )
    if (state.lambat_ms > 0) await delay(state.lambat_ms)
    return sendInMode(state.mode, answer, request, response)
  }
  const rows = request.method === 'POST' ? answerRows(people, state, request.url ?? '', body) : null
  if (!rows) return send(response, 400, '{"RESPON":"Permintaan salah"}')
  if (state.mode === 'kuota' || !limit()) {
    response.setHeader('retry-after', String(state.tunda_s))
    return send(response, 429, '{"RESPON":"Kuota Akses Habis"}')
  }
  if (state.lambat_ms > 0) await delay(state.lambat_ms)
  sendInMode(state.mode, `{"content":[${rows.join()}]}`, request, response)
}

function sendInMode(
  mode: ModeDukcapil,
  answer: string,
  request: IncomingMessage,
  response: ServerResponse,
): void {
  if (mode === 'gantung') return
  if (mode === 'mati') return send(response, 503, '{"RESPON":"Layanan Tidak Tersedia"}')
  if (mode === 'putus') return void request.socket.destroy()
  if (mode === 'html') return send(response, 200, '<!doctype html><title>Pemeliharaan</title>', 'text/html')
  if (mode === 'tipe') return send(response, 200, answer, 'text/plain')
  send(response, 200, mode === 'kacau' ? answer.slice(0, answer.length / 2) : answer)
}

/** The rows of the answer; null for an invalid request. */
function answerRows(
  people: ReadonlyMap<string, DukcapilRow[]>,
  state: State,
  url: string,
  body: unknown,
): string[] | null {
  if (url === '/biodata' && Value.Check(QuestionByNik, body))
    return body.NIK.flatMap((nik) => format(nik, findBaris(people, state, nik)))
  if (url === '/cocok' && Value.Check(QuestionToCompare, body))
    return body.content.map((tanya) => compareBaris(tanya, findBaris(people, state, tanya['NIK'] ?? '')))
  return null
}

/** The rows of a NIK; in the modes `salah`, `tertukar` and `sebagian`, those of the next person. */
function findBaris(
  people: ReadonlyMap<string, DukcapilRow[]>,
  state: State,
  nik: string,
): readonly DukcapilRow[] | undefined {
  state.rows += 1
  const { mode } = state
  const isSwapped = mode === 'tertukar' || (mode === 'sebagian' && state.rows % 10 === 0)
  if (mode !== 'salah' && !isSwapped) return people.get(nik)
  const nikList = [...people.keys()]
  const other = people.get(nikList[(nikList.indexOf(nik) + 1) % nikList.length] ?? '')
  return isSwapped ? other : other?.map((baris) => ({ ...baris, NIK: nik }))
}

function send(response: ServerResponse, status: number, body: string, type = 'application/json'): void {
  response.writeHead(status, { 'content-type': type }).end(body)
}

function format(nik: string, found: readonly DukcapilRow[] = []): string[] {
  if (found.length === 0) return [`{"NIK":${nik},"RESPON":"Data Tidak Ditemukan"}`]
  return found.map((baris, at) => {
    const { NIK = '', NO_KK = '', TGL_LHR = '', ...rest } = baris
    const tanggal = JSON.stringify(formatTanggal(TGL_LHR, (Number(NIK.slice(-2)) + at) % 3))
    // as JSON numbers: a careless parser loses the last digits of a NIK from Papua
    return `{"NIK":${NIK},"NO_KK":${NO_KK || 'null'},"TGL_LHR":${tanggal},${JSON.stringify(rest).slice(1)}`
  })
}

const BULAN = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

function formatTanggal(iso: string, style: number): string {
  const [tahun = '', bulan = '', hari = ''] = iso.split('-')
  if (style === 1) return `${Number(hari)}-${BULAN[Number(bulan) - 1] ?? bulan}-${tahun}`
  return style === 2 ? `${hari}-${bulan}-${tahun}` : iso
}

function createLimit(): () => boolean {
  let second = 0
  let used = 0
  return () => {
    const now = Math.floor(performance.now() / 1000)
    used = now === second ? used + 1 : 1
    second = now
    return used <= REQUESTS_A_SECOND
  }
}
