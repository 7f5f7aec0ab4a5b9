import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import pg from 'pg'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { Problem } from '../../src/platform/lib/problem.ts'
import { appointPenandatangan } from '../support/aid/pengesahan.ts'
import { type Step, stepsOn } from '../../src/core/perkara/steps.ts'
import { usulan } from '../../src/intake/usulan/steps.ts'
import { createCase, holderOf, type Jalur, readCase } from '../support/cases.ts'
import type { TestDatabase } from '../support/database.ts'
import {
  actor,
  WINDOW_OPEN,
  createRegency,
  type OfficerName,
  type Regency,
  WINDOW_CLOSED,
} from '../support/regency.ts'
import { ATTACKS } from './attacker.ts'
import { checkInvariants, checkPengesahan, dump } from './invariants.ts'
import { FILES, take, type Try } from './moves.ts'

/** The officers for each role. Yanto has four roles. */
const HOLDERS: Readonly<Record<string, readonly OfficerName[]>> = {
  operator_desa: ['rina', 'yanto'],
  petugas_lapangan: ['asep', 'dewi', 'yanto'],
  verifikator: ['budi', 'sri', 'yanto'],
  kepala_opd: ['hendra', 'yanto'],
  pusdatin: ['ratna', 'joko'],
  menteri: ['lestari'],
  perguruan_tinggi: ['wayan'],
  dukcapil: ['putri'],
}
const STARTS = ['diajukan', 'terverifikasi_lapangan', 'layak', 'menunggu_pengesahan', 'dikirim', 'lolos']
const CLOCKS = [
  WINDOW_OPEN,
  '2026-11-17T16:59:59Z',
  '2026-11-17T17:00:00Z',
  WINDOW_CLOSED,
  '2026-12-05T09:00:00+07:00',
]
const ENDING = ['withdrawUsulan', 'mergeUsulan', 'requestCompletion', 'dissolveBatch']

/** One move, as plain numbers. Their meaning depends on the status of the case at that moment. */
interface Move {
  kind: 'onward' | 'wild' | 'clock' | 'together' | 'attack'
  at: number
  pick: number
  who: number
  again: boolean
}

/** A run has two cases with any status, a clock, and a list of moves. */
function runs(kinds: readonly Move['kind'][]) {
  const move = fc.record<Move>({
    kind: fc.constantFrom(...kinds),
    at: fc.nat(1),
    pick: fc.nat(1000),
    who: fc.nat(1000),
    again: fc.integer({ min: 0, max: 5 }).map((n) => n === 0),
  })
  const one = fc.record({
    start: fc.constantFrom(...STARTS),
    jalur: fc.constantFrom<Jalur[]>('desa', 'langsung', 'khusus', 'kemensos'),
  })
  return fc.record({
    cases: fc.tuple(one, one),
    clock: fc.constantFrom(...CLOCKS),
    moves: fc.array(move, { minLength: 12, maxLength: 20, size: 'max' }),
  })
}

/** A database with its officers, and what happened in it in all runs. */
export interface Arena {
  readonly regency: Regency
  /** Every step that was ever taken. */
  readonly taken: Set<string>
  tries: number
}

export async function createArena(testDb: TestDatabase): Promise<Arena> {
  const plain = await createRegency(testDb)
  const regency = { ...plain, setara: { ...plain.setara, berkas: FILES } }
  await appointPenandatangan(regency)
  return { regency, taken: new Set(), tries: 0 }
}

/** For any moves in any order, the invariants are true after each move. */
export function propertyOn(arena: Arena, kinds: readonly Move['kind'][]) {
  const { regency } = arena
  return fc.property(runs(kinds), async ({ cases, clock, moves }) => {
    // A batch belongs to the regency, so it would include cases of an earlier run.
    await regency.testDb.owner.query('truncate perkara, pengesahan cascade')
    await regency.testDb.setJam(WINDOW_OPEN)
    const ids: string[] = []
    for (const { start, jalur } of cases)
      ids.push((await createCase(regency, `Warga ${++arena.tries}`, start, jalur)).perkara_id)
    await regency.testDb.setJam(clock)
    for (const move of moves) {
      await play(arena, ids, move)
      if (move.kind === 'clock') continue
      await checkInvariants(regency, ids)
      await checkPengesahan(regency)
    }
  })
}

async function play(arena: Arena, ids: readonly string[], move: Move): Promise<void> {
  const perkara_id = ids[move.at] ?? ''
  const { regency } = arena
  switch (move.kind) {
    case 'clock':
      return regency.testDb.setJam(CLOCKS[move.pick % CLOCKS.length] ?? WINDOW_OPEN)
    case 'wild':
      return refusedOr(take(regency, anything(arena, perkara_id, move)))
    case 'attack': {
      const jalur = await jalurOf(regency, perkara_id)
      for (const attack of ATTACKS) await refusedOr(attack(regency, { perkara_id, jalur, id: next(arena) }))
      return
    }
    case 'together': {
      const one = await something(arena, perkara_id, move)
      const other = await something(arena, perkara_id, { ...move, pick: move.pick + 1 })
      await Promise.all([one, other].map((coba) => refusedOr(coba && take(regency, coba))))
      return
    }
    case 'onward': {
      const coba = await something(arena, perkara_id, move)
      if (coba) await tryIt(arena, coba, move.again)
    }
  }
}

const next = (arena: Arena) => `coba ${++arena.tries}`

async function jalurOf({ testDb }: Regency, perkara_id: string): Promise<string> {
  const { rows } = await testDb.owner.query('select jalur from perkara where perkara_id = $1', [perkara_id])
  return rows[0].jalur
}

/** Tries a move. When it succeeded and is repeated, no table may change. */
async function tryIt({ regency, taken }: Arena, coba: Try, again: boolean): Promise<void> {
  const done = await take(regency, coba).then(() => true, refused)
  if (!done) return
  taken.add(`${coba.tindakan} ${coba.ke}`)
  if (!again) return
  const before = await dump(regency)
  await take(regency, coba)
  assert.equal(await dump(regency), before, `again: ${coba.tindakan} sent twice changed something`)
}

async function refusedOr(work: Promise<unknown> | undefined): Promise<void> {
  await work?.catch(refused)
}

/** A refusal is a Problem, or an error from a database constraint. Anything else is a bug. */
function refused(error: unknown): false {
  if (error instanceof Problem) return false
  if (error instanceof pg.DatabaseError && /^(42501|23503|23505|23514)$/.test(error.code ?? '')) return false
  throw error
}

/**
 * A valid step from the current status of the case, by an officer with the right role; if it needs two officers, the
 * first one's part is done before.
 */
async function something(arena: Arena, perkara_id: string, move: Move): Promise<Try | undefined> {
  const { status } = await readCase(arena.regency, perkara_id)
  const jalur = await jalurOf(arena.regency, perkara_id)
  const steps = stepsOn(usulan, []).filter((row) => row.dari === status && row.jalur === jalur)
  const onward = steps.filter((row) => !ENDING.includes(row.tindakan))
  const choices = move.pick % 6 === 0 || onward.length === 0 ? steps : onward
  const step = choices[Math.floor(move.pick / 6) % choices.length]
  if (!step) return undefined
  const { tindakan, ke, peran, peran_kedua } = step
  const coba = { perkara_id, tindakan, ke, who: somebody(perkara_id, peran, move.who), id: next(arena) }
  if (peran_kedua !== '') {
    const first = { ...coba, who: somebody(perkara_id, peran_kedua, move.who + 1), id: next(arena) }
    await refusedOr(take(arena.regency, first))
  }
  return coba
}

/** Any act by any officer in any role, also in a role that the officer does not have. */
function anything(arena: Arena, perkara_id: string, { pick, who }: Move): Try {
  const { steps } = usulan
  const [one, other] = [steps[(pick * 7) % steps.length], steps[(pick + who) % steps.length]] as [Step, Step]
  const names = Object.keys(arena.regency.petugas) as OfficerName[]
  const claimed = { ...actor(names[who % names.length] ?? 'rina'), peran: other.peran }
  const ke = pick % 2 ? other.ke : one.ke
  return { perkara_id, tindakan: one.tindakan, ke, who: claimed, id: next(arena) }
}

function somebody(perkara_id: string, peran: string, who: number): Actor {
  if (peran === 'pembuat') return holderOf(perkara_id)
  const holders = HOLDERS[peran]
  return holders ? actor(holders[who % holders.length] ?? 'yanto', peran as never) : actor('sistem')
}
