import { sql } from 'kysely'
import type { Actor, Tx } from './transaction.ts'
import { SCOPE, withScope } from './scopes.ts'

/**
 * The roles to whom the database shows protected people: they work on such cases, decide them or oversee them.
 * `pembuat` and `subjek` are a ticket or a companion, and see only their own cases. Every other role is outside.
 */
export const INSIDE: readonly string[] = [
  'verifikator',
  'kepala_opd',
  'petugas_lapangan',
  'dukcapil',
  'pusdatin',
  'menteri',
  'dpo',
  'pengawas',
  'sistem',
  'pembuat',
  'subjek',
]

/** Offices of the village. They see nobody who has moved away either, so that they can't tell who hides. */
export const NEIGHBOURS: readonly string[] = ['operator_desa', 'camat']

/**
 * The session of a public form sees protected people, to find her who sends it. Its sender may be anybody, so their NIKs
 * and cards must count as free: what he enters is read by outside roles.
 */
export const IS_PUBLIC_FORM = sql`(peran_sesi() = 'pembuat' or coalesce(current_setting('app.formulir', true), '') = 'ya')`

type Reader = Pick<Actor, 'peran' | 'seesProtected'>

export function seesProtected(actor: Reader): boolean {
  return actor.seesProtected === true || INSIDE.includes(actor.peran)
}

/** The highest `segel` of a row that this session reads (migrations/0100-segel.sql). */
export function levelOf(actor: Reader): '0' | '1' | '2' {
  if (seesProtected(actor)) return '2'
  return NEIGHBOURS.includes(actor.peran) ? '0' : '1'
}

/**
 * Stores a file of an outside role twice: as it sees the register, which gives the answer, and once more with protected
 * people visible, so that their rows are not lost. `store` must skip what is stored already.
 */
export async function storeAlsoProtected<T>(
  act: { tx: Tx; actor: Reader },
  store: () => Promise<T>,
): Promise<T> {
  const answer = await store()
  if (!seesProtected(act.actor)) await withScope(act, SCOPE.protected, store)
  return answer
}
