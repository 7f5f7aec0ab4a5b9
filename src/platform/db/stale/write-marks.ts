import { sql } from 'kysely'
import { uuid7 } from '../../lib/uuid.ts'
import { SCOPE, withScope } from '../scopes.ts'
import type { Tx } from '../transaction.ts'
import { listStale, MOST_IDS, noteStale, noteStaleRegency, noteStaleRows } from './note-stale.ts'

/** Stores what the transaction has noted: a mark for each regency. Every transaction ends with it. */
export async function writeMarks(tx: Tx, now: Date): Promise<void> {
  for (const [kode_kabkota, stale] of listStale(tx)) {
    const scope = SCOPE.staleRows(kode_kabkota)
    if (stale.hidden.size > 0)
      await withScope({ tx }, scope, () => deleteHidden(tx, kode_kabkota, [...stale.hidden]))
    if (stale.catatanIds.size > 0 && !stale.isWhole)
      await withScope({ tx }, scope, () => noteConfirmed(tx, kode_kabkota, [...stale.catatanIds]))
    if (!stale.isWhole && stale.ids.size === 0) continue
    const tentang = stale.isWhole ? null : [...stale.ids]
    await sql`insert into ringkas_basi (basi_id, tentang, waktu, kode_kabkota)
      values (${uuid7(now)}, ${tentang}::uuid[], ${now}, ${kode_kabkota})`.execute(tx)
  }
}

/**
 * Deletes the derived rows of the families of those who are sealed, as an erased person is too. Sealing must not wait for a fill, so it
 * skips a row that one is replacing: the mark hides the new row from every reader, and the job then deletes it.
 */
async function deleteHidden(tx: Tx, kode_kabkota: string, individuIds: readonly string[]): Promise<void> {
  const { rows } = await sql<{ keluarga_id: string }>`
    select r.keluarga_id from ringkas_orang r
    join individu i on i.individu_id = r.individu_id and i.kode_kabkota = r.kode_kabkota
    where r.kode_kabkota = ${kode_kabkota} and r.individu_id = any (${individuIds}::uuid[]) and i.protection_level = 'tersegel'`.execute(
    tx,
  )
  if (rows.length === 0) return
  const families = rows.map(({ keluarga_id }) => keluarga_id)
  noteStale(tx, kode_kabkota, families)
  await sql`delete from ringkas_orang where kode_kabkota = ${kode_kabkota} and individu_id = any (array(
    select individu_id from ringkas_orang
    where kode_kabkota = ${kode_kabkota} and keluarga_id = any (${families}::uuid[]) for update skip locked))`.execute(
    tx,
  )
  await sql`delete from ringkas_keluarga where kode_kabkota = ${kode_kabkota} and keluarga_id = any (array(
    select keluarga_id from ringkas_keluarga
    where kode_kabkota = ${kode_kabkota} and keluarga_id = any (${families}::uuid[]) for update skip locked))`.execute(
    tx,
  )
}

async function noteConfirmed(tx: Tx, kode_kabkota: string, catatanIds: readonly string[]): Promise<void> {
  const { rows } = await sql<object>`select individu_id, keluarga_id, kode_kabkota from kepesertaan
    where kode_kabkota = ${kode_kabkota} and catatan_id = any (${catatanIds}::uuid[]) limit ${sql.lit(MOST_IDS + 1)}`.execute(
    tx,
  )
  if (rows.length > MOST_IDS) noteStaleRegency(tx, kode_kabkota)
  else noteStaleRows(tx, 'kepesertaan', rows)
}

/** Marks these people, or else the regency, in a transaction whose only writer is a `security definer` function. */
export async function markAsOwner(tx: Tx, kode_kabkota: string, ids?: readonly string[]): Promise<void> {
  const tentang = ids && ids.length <= MOST_IDS ? ids : null
  await sql`select tandai_basi(${kode_kabkota}, ${tentang}::uuid[])`.execute(tx)
}
