import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { canonicalJson, type JsonValue } from '../../../platform/lib/codes/jcs.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'

/** An act as it was sent, and the region under which its hash is kept. */
export interface SentAct {
  tindakan: string
  input: { peristiwa_id: string }
  kode_kabkota: string
}

/** Keeps a hash of the answers of acts. The first answers under an id stay. Returns how many ids were new. */
export function keepAnswers(act: Act, list: readonly SentAct[]): Promise<number> {
  const rows = list.map((sent) => ({
    sidik_tindakan_id: idOf(sent),
    sidik_bi: hashOf(act, sent),
    petugas_id: act.actor.petugas_id,
    kode_kabkota: sent.kode_kabkota,
  }))
  return insertRows(act.tx, 'sidik_tindakan', rows, sql`do nothing`)
}

/** Problem perkara.isi_lain when the act's id was kept with other answers. */
export async function requireSameAnswers(act: Act, sent: SentAct): Promise<void> {
  const { rows } = await sql<{ sidik_bi: Buffer }>`
    select sidik_bi from sidik_tindakan
    where sidik_tindakan_id = ${idOf(sent)} and kode_kabkota = ${sent.kode_kabkota}`.execute(act.tx)
  if (rows[0] && !rows[0].sidik_bi.equals(hashOf(act, sent))) throw new Problem('perkara.isi_lain')
}

/** Both, before an act that locks no case. When it is sent twice at once, the second waits here for the first. */
export async function claimAnswers(act: Act, sent: SentAct): Promise<void> {
  if ((await keepAnswers(act, [sent])) === 0) await requireSameAnswers(act, sent)
}

/** Waits and checks as `claimAnswers` does, but writes nothing: the act claims them at its end. */
export async function lockAnswers(act: Act, sent: SentAct): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtextextended(${idOf(sent)}, 0))`.execute(act.tx)
  await requireSameAnswers(act, sent)
}

/**
 * An act of two officers is done with what the first one sent, so later senders need only its id. Problem
 * perkara.isi_lain when they send a field with another value.
 */
export function requireAsProposed(sent: object, proposed: object): void {
  const known = new Map(Object.entries(proposed))
  const isOther = Object.entries(answersOf(sent)).some(
    ([name, value]) => canonicalJson(value) !== canonicalJson(known.get(name) ?? null),
  )
  if (isOther) throw new Problem('perkara.isi_lain')
}

function idOf({ tindakan, input }: SentAct): string {
  return uuidFrom(tindakan, input.peristiwa_id)
}

function hashOf({ keystore }: Act, { input }: SentAct): Buffer {
  return keystore.blindIndex('tindakan', canonicalJson(answersOf(input)))
}

/** `urutan` is what the sender had seen, and no answer. A page sends an empty list where a program sends nothing. */
function answersOf(input: object): Record<string, JsonValue> {
  const isEmpty = (value: unknown) => value === undefined || (Array.isArray(value) && value.length === 0)
  return Object.fromEntries(
    Object.entries(input).filter(([name, value]) => name !== 'urutan' && !isEmpty(value)),
  )
}
