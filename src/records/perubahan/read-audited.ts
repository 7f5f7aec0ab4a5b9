// Acts that leave no version of a fact are found by their audit entries. The village, or a stranger who wrote in her name,
// may read these lines, so they name no value.
import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { textOf } from '../../platform/lib/words/words.ts'
import { unconfirmedNotesSql } from '../../core/penduduk/catatan-bantuan.ts'
import type { Person } from '../individu/public.ts'

type People = Pick<Person, 'records' | 'kode_kabkota'>

export const MERGE_ENTRIES: readonly string[] = ['individu.merge', 'individu.unmerge']

/** The line for what has no value that may be shown. */
export function formatUpdated(): string {
  return textOf('id', 'kantor.lihat_perubahan.diperbarui')
}

/** What a citizen's own form has stored answers nothing, and a note about aid counts for nothing until a second officer has confirmed it. */
export async function hasAuditEntry(
  { tx }: Act,
  { records, kode_kabkota }: People,
  kinds: readonly string[],
  since: Date,
): Promise<boolean> {
  if (records.length === 0) return false
  const { rows } = await sql<{ jenis: string }>`
    select jenis from audit
    where subject_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and jenis = any (${kinds}::text[]) and waktu >= ${since} and peran <> 'pembuat'`.execute(tx)
  if (rows.some(({ jenis }) => jenis !== 'individu.record_kepesertaan')) return true
  if (rows.length === 0) return false
  const { rows: waiting } = await sql`
    select 1 from (${unconfirmedNotesSql(kode_kabkota, ['petugas'])}) n
    where n.individu_id = any (${records}::uuid[]) and n.waktu >= ${since}`.execute(tx)
  return waiting.length < rows.length
}
