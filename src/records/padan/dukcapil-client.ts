import type { Agent } from 'node:https'
import { setTimeout as delay } from 'node:timers/promises'
import { type Breaker, type BreakerOptions, createBreaker } from './breaker.ts'
import { callDukcapil } from './dukcapil-http.ts'
import { readMatches, readAnswers, writeQuestion } from './dukcapil-json.ts'
import { createPace, type Pace } from './pace.ts'
import type { DukcapilAnswer, PersonAsked } from './pemadanan.ts'

/** Asks the registry about people: NIK → answer. During an outage the answer is `gangguan`; it does not throw. */
export type FindDukcapil = (orangList: readonly PersonAsked[]) => Promise<ReadonlyMap<string, DukcapilAnswer>>

/** The terms of the contract with the registry. */
export interface DukcapilOptions {
  url: string
  /**
   * `data`: we send NIKs, and the registry sends its data. `cocok`: we send our data, and the registry only answers
   * which columns agree, so we never receive its data.
   */
  kontrak?: 'data' | 'cocok'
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
  /** Opens after several consecutive failures: then the service counts as down. */
  breaker?: Partial<BreakerOptions>
}

const OUTAGE: DukcapilAnswer = { keadaan: 'gangguan' }
const PATH = { data: '/biodata', cocok: '/cocok' } as const
const READ = { data: readAnswers, cocok: readMatches } as const

interface Line extends Required<Omit<DukcapilOptions, 'breaker' | 'agent'>> {
  agent?: Agent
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
  return async (orangList) => {
    const byNik = new Map(orangList.map((orang) => [orang.nik, orang]))
    const people = [...byNik.values()]
    const answers = new Map(people.map(({ nik }) => [nik, OUTAGE]))
    const parts = Array.from({ length: Math.ceil(people.length / line.batch) }, (_, at) =>
      people.slice(at * line.batch, (at + 1) * line.batch),
    )
    await Promise.all(
      parts.map(async (part) => {
        for (const [nik, jawaban] of await askWithRetry(line, part)) answers.set(nik, jawaban)
      }),
    )
    return answers
  }
}

type Found = ReadonlyMap<string, DukcapilAnswer>

/**
 * Repeats the question until all have an answer or no tries are left. Each try includes only those without an answer.
 */
async function askWithRetry(line: Line, part: readonly PersonAsked[]): Promise<Found> {
  const answers = new Map<string, DukcapilAnswer>()
  let left = part
  for (let attempt = 0; attempt < line.tries && left.length > 0; attempt++) {
    if (attempt > 0) await delay(fullJitter(line, attempt))
    const asked = left
    const isDown = () => line.breaker.state() === 'open'
    const found = await line.pace.run<Found | 'berhenti'>(() => ask(line, asked), isDown, 'berhenti')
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

async function ask(line: Line, part: readonly PersonAsked[]): Promise<Found | 'berhenti'> {
  const { breaker, pace, kontrak, url, timeoutMs, agent } = line
  if (!breaker.take()) return 'berhenti'
  const question = writeQuestion(kontrak, part)
  const call = await callDukcapil(new URL(PATH[kontrak], url), question, timeoutMs, agent)
  const found = call.hasil === 'jawaban' ? readAnswer(kontrak, call.teks) : NOBODY
  // a request to slow down is not a failure; we wait, but not longer than the maximum pause
  if (call.hasil === 'gagal' && call.tunda_ms !== null) {
    pace.hold(Math.min(call.tunda_ms, line.pauseMaxMs))
    breaker.succeed()
    return NOBODY
  }
  if (part.some(({ nik }) => found.has(nik))) breaker.succeed()
  else breaker.fail()
  return call.hasil === 'ditolak' ? 'berhenti' : found
}

function readAnswer(kontrak: Line['kontrak'], text: string): Found {
  try {
    // a row that was not understood is no answer: it is asked again, and counts for the breaker
    return new Map([...READ[kontrak](text)].filter(([, { keadaan }]) => keadaan !== 'gangguan'))
  } catch {
    // not a valid answer of the registry
    return NOBODY
  }
}
