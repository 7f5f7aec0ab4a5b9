import type { Agent } from 'node:https'
import { setTimeout as delay } from 'node:timers/promises'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { type Breaker, type BreakerOptions, createBreaker } from './breaker.ts'
import type { DailyCalls, Urgency } from './daily-calls.ts'
import { type FlatContract, readFlatAnswer, writeFlatCall } from './dukcapil-flat.ts'
import { callDukcapil } from './dukcapil-http.ts'
import { type IsChild, readMatches, readAnswers, readRows, writeQuestion } from './dukcapil-json.ts'
import { createPace, type Pace } from './pace.ts'
import { type DukcapilAnswer, isUnderKtpAge, type PersonAsked } from '../pemadanan.ts'
import { findOfficeFault, type OfficeFault } from './read-service-remarks.ts'

/** Asks the registry about people: NIK → answer. During an outage the answer is `gangguan`; it does not throw. */
export type FindDukcapil = (
  orangList: readonly PersonAsked[],
  urgency?: Urgency,
) => Promise<ReadonlyMap<string, DukcapilAnswer>>

/** The terms of the contract with the registry. */
export interface DukcapilOptions {
  url: string
  /**
   * `data`: we send NIKs, and the registry sends its data. `cocok`: we send our data, and the registry only answers
   * which columns agree, so we never receive its data. `call_nik` and `verify` are the same two for one person a call.
   */
  kontrak?: 'data' | 'cocok' | FlatContract
  /** This machine's address as the registry knows it. */
  ip?: string
  calls?: DailyCalls | undefined
  /** The service refuses this office; it is not called for `rest_ms`. With null it answers again. */
  onFault?: (fault: OfficeFault | null, rest_ms: number) => void
  /** Called after each call that brought an answer about somebody. */
  onAnswer?: () => void
  /** Shows the certificate of this office, where the contract asks for one. */
  agent?: Agent
  /** Timeout of one call. */
  timeoutMs: number
  /** People per call; 1 when the service does not support batches. */
  batch?: number
  /** Maximum number of parallel calls, and of calls started per second. */
  atOnce?: number
  perSecond?: number
  /**
   * Number of tries per call. Before each retry there is a random pause; its maximum is `pauseMs`, doubled each time.
   */
  tries?: number
  pauseMs?: number
  pauseMaxMs?: number
  random?: () => number
  /** YYYY-MM-DD, for the age of a person. */
  today?: () => string
  /** Opens after several consecutive failures: then the service counts as down. */
  breaker?: Partial<BreakerOptions>
}

const OUTAGE: DukcapilAnswer = { keadaan: 'gangguan' }
const PATH = { data: '/biodata', cocok: '/cocok' } as const
const READ = { data: readAnswers, cocok: readMatches } as const

/** A wrong password is not tried again soon, since that may lock the account. */
const REFUSED_MS = HOUR_MS
/** So many unknown remarks in a row are about the service, and not about some people. */
const MOST_UNKNOWN = 100

interface Line
  extends Required<Omit<DukcapilOptions, 'breaker' | 'agent' | 'calls' | 'onFault' | 'onAnswer'>>,
    Pick<DukcapilOptions, 'calls' | 'onFault' | 'onAnswer'> {
  agent?: Agent
  /** Until when the service is known to refuse this office; null while it answers. */
  refusedUntil: number | null
  /** People in a row who got a remark that we don't know. */
  unknown: number
  breaker: Breaker
  pace: Pace
}

/**
 * The client for the civil registry over HTTP. Create one per contract: batch size, parallel calls, calls per second
 * and the circuit breaker are shared by all callers in the process. People who could not be asked about get
 * `gangguan`, which has no consequences for them, and are asked about again in the next run. A row about a NIK that
 * we did not ask for is ignored; the other rows are used.
 */
export function createDukcapilClient(options: DukcapilOptions): FindDukcapil {
  const { atOnce = 4, perSecond = 20 } = options
  const line: Line = {
    kontrak: 'data',
    ip: '',
    refusedUntil: 0,
    unknown: 0,
    today: () => dateOf(new Date()),
    batch: 100,
    tries: 4,
    pauseMs: 200,
    pauseMaxMs: 10_000,
    random: Math.random,
    ...options,
    atOnce,
    perSecond,
    breaker: createBreaker({ limit: 5, restMs: 30_000, restMaxMs: 600_000, ...options.breaker }),
    pace: createPace({ atOnce, perSecond }),
  }
  if (isFlat(line.kontrak)) line.batch = 1
  return async (orangList, urgency = 'now') => {
    const byNik = new Map(orangList.map((orang) => [orang.nik, orang]))
    const people = [...byNik.values()]
    const answers = new Map(people.map(({ nik }) => [nik, OUTAGE]))
    const parts = Array.from({ length: Math.ceil(people.length / line.batch) }, (_, at) =>
      people.slice(at * line.batch, (at + 1) * line.batch),
    )
    await Promise.all(
      parts.map(async (part) => {
        for (const [nik, jawaban] of await askWithRetry(line, part, urgency)) answers.set(nik, jawaban)
      }),
    )
    return answers
  }
}

type Found = ReadonlyMap<string, DukcapilAnswer>

/**
 * Repeats the question until all have an answer or no tries are left. Each try includes only those without an answer.
 */
async function askWithRetry(line: Line, part: readonly PersonAsked[], urgency: Urgency): Promise<Found> {
  const answers = new Map<string, DukcapilAnswer>()
  let left = part
  for (let attempt = 0; attempt < line.tries && left.length > 0; attempt++) {
    if (attempt > 0) await delay(fullJitter(line, attempt))
    const asked = left
    const isDown = () => line.breaker.state() === 'open' || performance.now() < (line.refusedUntil ?? 0)
    const found = await line.pace.run<Found | 'berhenti'>(() => ask(line, asked, urgency), isDown, 'berhenti')
    if (found === 'berhenti') break
    for (const { nik } of asked) {
      const jawaban = found.get(nik)
      if (jawaban) answers.set(nik, jawaban)
    }
    left = asked.filter(({ nik }) => !answers.has(nik))
  }
  return answers
}

/** A random pause between zero and the maximum, so that many clients don't retry at the same time. */
function fullJitter({ pauseMs, pauseMaxMs, random }: Line, attempt: number): number {
  return random() * Math.min(pauseMaxMs, pauseMs * 2 ** (attempt - 1))
}

const NOBODY: Found = new Map()

/** Does this contract ask about one person a call? */
export function isFlat(kontrak: Line['kontrak']): kontrak is FlatContract {
  return kontrak === 'call_nik' || kontrak === 'verify'
}

async function ask(line: Line, part: readonly PersonAsked[], urgency: Urgency): Promise<Found | 'berhenti'> {
  const { breaker, pace, timeoutMs, agent } = line
  if ((await line.calls?.take(urgency)) === false || !breaker.take()) return 'berhenti'
  const { address, body, read } = writeCall(line, part)
  const call = await callDukcapil(address, body, timeoutMs, agent)
  const unanswered = call.hasil === 'ditolak' && call.isLogin ? refuse(line, 'dukcapil.login') : NOBODY
  const found = call.hasil === 'jawaban' ? await read(call.teks) : unanswered
  if (found === 'berhenti') {
    breaker.succeed()
    return found
  }
  // a request to slow down is not a failure; we wait, but not longer than the maximum pause
  if (call.hasil === 'gagal' && call.tunda_ms !== null) {
    pace.hold(Math.min(call.tunda_ms, line.pauseMaxMs))
    breaker.succeed()
    return NOBODY
  }
  const own = part.flatMap(({ nik }) => found.get(nik) ?? [])
  line.unknown = own.some(({ keadaan }) => keadaan !== 'gangguan') ? 0 : line.unknown + own.length
  if (own.length > 0 && line.unknown <= MOST_UNKNOWN) breaker.succeed()
  else breaker.fail()
  if (own.length > 0 && line.unknown === 0) line.onAnswer?.()
  return call.hasil === 'ditolak' ? 'berhenti' : found
}

interface Call {
  address: URL
  body: unknown
  read(text: string): Promise<Found | 'berhenti'>
}

function writeCall(line: Line, part: readonly PersonAsked[]): Call {
  const { kontrak } = line
  const births = new Map(part.map((orang) => [orang.nik, orang.tanggal_lahir]))
  const today = line.today()
  const isChild: IsChild = (nik, theirs) => isUnderKtpAge(theirs ?? births.get(nik) ?? null, today)
  if (!isFlat(kontrak)) {
    const body = writeQuestion(kontrak, part)
    return {
      address: new URL(PATH[kontrak], line.url),
      body,
      read: async (text) => {
        const found = readAnswer(kontrak, text, isChild)
        const fault = found.size === 0 && tryRead(() => findOfficeFault(readRows(text).rows[0] ?? {}))
        // these contracts count no daily calls, so a spent quota is left to the breaker
        return fault && fault !== 'dukcapil.kuota' ? refuse(line, fault) : found
      },
    }
  }
  const [orang] = part
  if (!orang) throw new Error('a call about nobody')
  const { address, body } = writeFlatCall(kontrak, line, orang)
  const read = async (text: string): Promise<Found | 'berhenti'> => {
    const said = tryRead(() => readFlatAnswer(kontrak, text, { body, nik: orang.nik, isChild }))
    if (!said) return NOBODY
    const left = said.fault === 'dukcapil.kuota' ? 0 : said.left
    if (left !== null) await line.calls?.learn(left)
    if (said.fault) return refuse(line, said.fault)
    if (line.refusedUntil !== null) line.onFault?.(null, 0)
    line.refusedUntil = null
    return isAnswer(said.answer) ? new Map([[orang.nik, said.answer]]) : NOBODY
  }
  return { address, body, read }
}

/** A spent quota is kept by `calls`, until the next day. */
function refuse(line: Line, fault: OfficeFault): 'berhenti' {
  const rest_ms = fault === 'dukcapil.kuota' ? 0 : REFUSED_MS
  line.refusedUntil = performance.now() + rest_ms
  line.onFault?.(fault, rest_ms)
  return 'berhenti'
}

function tryRead<T>(read: () => T): T | null {
  try {
    return read()
  } catch {
    // not a valid answer of the registry
    return null
  }
}

function readAnswer(kontrak: keyof typeof READ, text: string, isChild: IsChild): Found {
  const rows = tryRead(() => [...READ[kontrak](text, isChild)]) ?? []
  return new Map(rows.filter(([, answer]) => isAnswer(answer)))
}

/** A well-formed answer is not asked for again at once: it would be the same, and cost a call. */
function isAnswer(answer: DukcapilAnswer): boolean {
  return answer.keadaan !== 'gangguan' || answer.isWellFormed === true
}

/** The number of nobody, for calls that only try the service. */
export const NO_NIK = '0000000000000000'

/** Does the host answer the contract `data`? */
export async function answersBatch({ url, timeoutMs, agent }: DukcapilOptions): Promise<boolean> {
  const call = await callDukcapil(new URL(PATH.data, url), { NIK: [NO_NIK] }, timeoutMs, agent)
  return call.hasil === 'jawaban' && tryRead(() => readAnswers(call.teks)) !== null
}
