import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import type { Impor } from '../store/impor-store.ts'

/** What an import did about a record that was stored before, or leaves to an officer; see `tellRalat`. */
export type Hal =
  'diperbaiki' | 'tetap' | 'bantuan' | 'dikeluarkan' | 'pergi' | 'bukan_orang' | 'tak_disimpan'

export interface Ralat {
  baris: number
  hal: Hal
  /** Names of columns, with spaces between them. */
  kolom: string
  individu_id: string
  perkara_id: string | null
}

/** A note about a row and its person; none when it names no column. */
export function noteColumns(
  hal: Hal,
  { baris, individu_id }: Pick<Ralat, 'baris' | 'individu_id'>,
  kolom: readonly string[],
): Ralat[] {
  return kolom.length === 0 ? [] : [{ baris, hal, kolom: kolom.join(' '), individu_id, perkara_id: null }]
}

export async function recordRalat(act: Act, impor: Impor, list: readonly Ralat[]): Promise<void> {
  const { impor_id, kode_kabkota } = impor
  const rows = list.map((ralat) => ({ ...ralat, impor_id, kode_kabkota }))
  await insertRows(act.tx, 'impor_ralat', rows, sql`do nothing`)
}

/** The first `most` rows of each kind, each with the number of all rows of its kind. */
export async function findRalat(
  act: Act,
  impor: Impor,
  most: number,
): Promise<(Ralat & { jumlah: number })[]> {
  const { rows } = await sql<Ralat & { jumlah: number }>`
    select baris, hal, kolom, individu_id, perkara_id, jumlah from (
      select baris, hal, individu_id, perkara_id, string_agg(kolom, ' ' order by kolom) as kolom,
        count(*) over (partition by hal)::int as jumlah, row_number() over (partition by hal order by baris) as nomor
      from impor_ralat where impor_id = ${impor.impor_id} and kode_kabkota = ${impor.kode_kabkota}
      group by baris, hal, individu_id, perkara_id) r
    where nomor <= ${most} order by baris`.execute(act.tx)
  return rows
}
