import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findListed } from '../../../core/penduduk/list-individu.ts'
import { say } from '../../../platform/lib/language.ts'

/** Names for a page. Each person can read that theirs was shown; a protected one's is not. */
export async function findNames(act: Act, ids: readonly string[]): Promise<(id: string | null) => string> {
  const people = [...new Set(ids)].map((individu_id) => ({ individu_id, perkara_id: null }))
  const listed = await findListed(act, people, 'penyaluran')
  return (id) => listed.get(id ?? '')?.nama_lengkap ?? say('catatan_bantuan.tanpa_nama')
}

export async function findVillages(
  { tx }: Act,
  places: readonly { kode_desa: string }[],
): Promise<Map<string, string>> {
  const { rows } = await sql<{ kode: string; nama: string }>`
    select kode, nama from wilayah where kode = any (${places.map((one) => one.kode_desa)}::text[])`.execute(
    tx,
  )
  return new Map(rows.map(({ kode, nama }) => [kode, nama]))
}
