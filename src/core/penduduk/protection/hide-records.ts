import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { releaseNikBulk } from '../nik-store.ts'
import type { IndividuRow } from '../open-individu.ts'
import { changeRows } from '../../../platform/db/stale/note-stale.ts'

/** These records stay with their history, but they are no longer found by name and hold no NIK. */
export async function hideRecords(act: Act, rows: readonly IndividuRow[]): Promise<void> {
  await changeRows(
    act.tx,
    'individu',
    sql`update individu set nama_norm = null, kunci_cari = null, lahir_nama_bi = null, nik_bi = null
    where individu_id = any (${rows.map((row) => row.individu_id)}::uuid[])`,
  )
  await releaseNikBulk(
    act,
    rows.flatMap(({ nik_bi, individu_id }) => (nik_bi ? [{ nik_bi, individu_id }] : [])),
  )
}
