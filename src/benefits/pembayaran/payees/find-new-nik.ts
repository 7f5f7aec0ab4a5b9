import { sql } from 'kysely'
import { findFaktaPenerima, findRenamed } from '../../../core/penduduk/identitas-penerima.ts'
import { findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import { hasNik } from '../../../core/penduduk/ubahan/ubahan.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { findDownloads } from '../list/download-store.ts'
import type { Part } from '../list/split-list.ts'

/** The payees whose NIK may have been empty in a copy of the list before. A bank that takes only changes would skip them for ever. */
export async function findPayeesWithNewNik(act: Act, part: Part): Promise<string[]> {
  const { kode_kabkota, program, periode_lalu } = part
  if (part.isi_daftar !== 'perubahan' || periode_lalu === null) return []
  const downloads = await findDownloads(act, part, periode_lalu)
  const since = downloads.find(({ periode }) => periode === periode_lalu)?.waktu
  if (!since) return []
  // an officer's entry reaches the lists when a second has confirmed it
  const confirmed = await findRenamed(act, { kode_kabkota, since, until: act.now })
  const { rows } = await sql<{ individu_id: string }>`
    select distinct individu_id from hak
    where kode_kabkota = ${kode_kabkota} and program = ${program} and individu_id = any (array(
      select unnest(${confirmed}::uuid[]) union all
      select individu_id from individu_versi where kode_kabkota = ${kode_kabkota} and created_at > ${since}))`.execute(
    act.tx,
  )
  const ids = rows.map(({ individu_id }) => individu_id)
  if (ids.length === 0) return []
  const versions = await findVersionsBulk(act, ids)
  const listed = await findFaktaPenerima(act, ids)
  return ids.filter((id) => listed.get(id)?.nik && versions.get(id)?.some((one) => !hasNik(one)))
}
