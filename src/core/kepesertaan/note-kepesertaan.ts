import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { insertGuarded } from '../../platform/audit/ledger.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuid7, uuidFrom } from '../../platform/lib/uuid.ts'
import {
  getPencatat,
  insertCatatanBantuan,
  isUndecidedSql,
  type NewCatatanBantuan,
} from '../penduduk/catatan-bantuan.ts'
import type { NewKepesertaan } from './kepesertaan-store.ts'

/** Where facts come from, and with which others they are decided. */
export type Source = Pick<NewCatatanBantuan, 'jenis' | 'bundel_id' | 'individu_id'>

/**
 * Stores what one officer, file or partner says, as a note for each regency; they count for nothing until confirmed. A fact whose id
 * exists is not stored again, unless it stands unconfirmed in another bundle: a file must be whole when the one before it is refused.
 * Returns the notes that got a fact. Problem petugas.belum_diakui.
 */
export async function noteKepesertaan(
  act: Act,
  asal: Source,
  facts: readonly NewKepesertaan[],
): Promise<NewCatatanBantuan[]> {
  if (facts.length > 0 && act.actor.isUnconfirmed) throw new Problem('petugas.belum_diakui')
  const notes: NewCatatanBantuan[] = []
  for (const [kode_kabkota, own] of Map.groupBy(facts, (fact) => fact.kode_kabkota)) {
    const fresh = await withFreeIds(act, asal, kode_kabkota, own)
    if (fresh.length === 0) continue
    const note = { ...asal, catatan_id: uuid7(act.now), kode_kabkota }
    await insertCatatanBantuan(act, [note])
    const by = {
      catatan_id: note.catatan_id,
      pencatat_id: getPencatat(act),
      petugas_id: act.actor.petugas_id,
    }
    const rows = fresh.map((fact) => ({ ...fact, ...by, created_at: act.now }))
    if ((await insertGuarded(act, 'kepesertaan', rows, sql`do nothing`)) > 0) notes.push(note)
  }
  return notes
}

/** The field by which an act's answer says that its notes wait. */
export const MENUNGGU = { keadaan_catatan: Type.Optional(Type.Enum(['menunggu'])) }

/** That field for a bundle; nothing when none of its notes waits. */
export async function answerWaiting(
  { tx }: Act,
  bundel_id: string,
): Promise<{ keadaan_catatan?: 'menunggu' }> {
  const { rows } = await sql`
    select c.catatan_id from catatan_bantuan c
    where c.bundel_id = ${bundel_id} and c.jenis <> 'ubahan' and ${isUndecidedSql('c')} and ${inRegency(tx, 'c')} limit 1`.execute(
    tx,
  )
  return rows.length > 0 ? { keadaan_catatan: 'menunggu' } : {}
}

async function withFreeIds(
  { tx }: Act,
  { bundel_id }: Source,
  kode_kabkota: string,
  facts: readonly NewKepesertaan[],
): Promise<NewKepesertaan[]> {
  const { rows } = await sql<{ kepesertaan_id: string; isElsewhere: boolean }>`
    select b.kepesertaan_id, coalesce(c.bundel_id <> ${bundel_id} and p.catatan_id is null, false) as "isElsewhere"
    from kepesertaan b
    left join catatan_bantuan c on c.catatan_id = b.catatan_id and c.kode_kabkota = b.kode_kabkota
    left join catatan_putusan p on p.catatan_id = b.catatan_id and p.kode_kabkota = b.kode_kabkota and p.diterima
    where b.kode_kabkota = ${kode_kabkota}
      and b.kepesertaan_id = any (${facts.map((fact) => fact.kepesertaan_id)}::uuid[])`.execute(tx)
  const taken = new Map(rows.map((row) => [row.kepesertaan_id, row.isElsewhere]))
  return facts.flatMap((fact) => {
    const isElsewhere = taken.get(fact.kepesertaan_id)
    if (isElsewhere === undefined) return fact
    return isElsewhere ? { ...fact, kepesertaan_id: uuidFrom(fact.kepesertaan_id, bundel_id) } : []
  })
}
