import { setTimeout as delay } from 'node:timers/promises'
import type { Actor } from '../../../platform/db/transaction.ts'
import type { PadanDeps } from '../match-usulan.ts'
import type { DukcapilAnswer, OrangPadan } from '../pemadanan.ts'
import { checkOrang } from '../run-round.ts'

/** The civil registry for somebody who waits in front of a page. */
export interface RegistryDoor {
  /** False without a web service: then no page offers to ask. */
  isConnected(): boolean
  /** The answer about a person; `gangguan` when none comes in time. Call it outside a transaction. */
  ask(orang: OrangPadan, patience_ms?: number): Promise<DukcapilAnswer>
  /** Asks again and records the answer, which ends or replaces the person's tasks. False: it did not come soon. */
  check(individu_id: string, kode_kabkota: string, nomor: string): Promise<boolean>
}

/** Nobody waits longer than this for a page. An answer that comes later is still recorded. */
const PATIENCE_MS = 3_000

/** `findDeps` returns null while there is no registry: then nothing is asked, and every answer is an outage. */
export function openRegistryDoor(findDeps: () => PadanDeps | null, sistem: Actor): RegistryDoor {
  return {
    isConnected: () => findDeps() !== null,
    async ask(orang, patience_ms = PATIENCE_MS) {
      const { nik } = orang
      const deps = findDeps()
      if (nik === null || deps === null) return { keadaan: 'gangguan' }
      const answers = await soon(
        deps.findDukcapil([{ ...orang, nik }]),
        new Map<string, DukcapilAnswer>(),
        patience_ms,
      )
      return answers.get(nik) ?? { keadaan: 'gangguan' }
    },
    async check(individu_id, kode_kabkota, nomor) {
      const deps = findDeps()
      if (deps === null) return false
      const own = { ...sistem, kabkota: kode_kabkota }
      // the same check is in the queue too, so a failure here loses nothing
      return soon(
        checkOrang(deps, own, { individu_id, nomor }).catch(() => false),
        false,
      )
    },
  }
}

async function soon<T>(answer: Promise<T>, otherwise: T, patience_ms = PATIENCE_MS): Promise<T> {
  const timer = new AbortController()
  const late = delay(patience_ms, otherwise, { signal: timer.signal, ref: false }).catch(() => otherwise)
  try {
    return await Promise.race([answer, late])
  } finally {
    timer.abort()
  }
}
