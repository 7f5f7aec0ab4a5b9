import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { kunciOf } from './search-keys.ts'

/** Somebody as they wrote about themselves. */
interface Named {
  kode_desa: string
  nama_lengkap: string
  tanggal_lahir: string | null
}

const MOST_CHOICES = 8

/**
 * People of the village who may be the one that somebody named, as options for an officer: with this name or birth date, or a name that
 * sounds alike. Without protected people and merged records.
 */
export async function findAlike(
  { tx }: Pick<Act, 'tx'>,
  { kode_desa, nama_lengkap, tanggal_lahir }: Named,
): Promise<{ value: string; text: string }[]> {
  const nama_norm = normalizeNama(nama_lengkap).norm
  const keys = kunciOf({ nama_norm, tanggal_lahir, kode_desa })
  const { rows } = await sql<{ individu_id: string; nama_lengkap: string; tanggal_lahir: string | null }>`
    select individu_id, nama_lengkap, tanggal_lahir from individu
    where kode_desa = ${kode_desa} and protection_level = 'biasa' and digabung_ke is null and status_hidup = 'hidup'
      and (nama_norm collate "C" = ${nama_norm} or tanggal_lahir = ${tanggal_lahir}::date or kunci_cari && ${keys}::integer[])
    order by nama_norm collate "C" = ${nama_norm} desc, tanggal_lahir is not distinct from ${tanggal_lahir}::date desc,
      (select count(*) from unnest(kunci_cari) k where k = any (${keys}::integer[])) desc, nama_lengkap, individu_id
    limit ${MOST_CHOICES}`.execute(tx)
  return rows.map((row) => ({
    value: row.individu_id,
    text: `${row.nama_lengkap}, lahir ${row.tanggal_lahir ?? 'tidak diketahui'}`,
  }))
}
