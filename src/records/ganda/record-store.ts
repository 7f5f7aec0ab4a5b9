import type { Act } from '../../platform/audit/act.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'
import { findNoKkBulk } from '../../core/penduduk/keluarga/keluarga-store.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'

/** The cells that the model compares, by column name. */
export type RecordCells = Readonly<Record<string, string | null>>

/**
 * The newest facts of people and their family card numbers, for the model only. Nobody reads them: only the names of
 * the agreement levels are stored. People who are outside the session's scope or were erased are left out.
 */
export async function loadRecords(
  act: Act,
  individuIds: readonly string[],
): Promise<ReadonlyMap<string, RecordCells>> {
  const noKkOf = await findNoKkBulk(act, individuIds)
  const found = await findFaktaBulk(act, individuIds)
  return new Map([...found].map(([id, fakta]) => [id, cellsOf({ ...fakta, no_kk: noKkOf.get(id) ?? null })]))
}

/** Converts the facts about a person to the cells of the model. */
export function cellsOf(row: IndividuFakta & { no_kk: string | null }): RecordCells {
  const { nik, no_kk, nama_lengkap, nama_ibu_kandung, tanggal_lahir, jenis_kelamin } = row
  const { tempat_lahir, kode_desa, alamat } = row
  return {
    ...{ nik, no_kk, nama_lengkap, nama_ibu_kandung, tanggal_lahir, jenis_kelamin },
    ...{ tempat_lahir, kode_desa, alamat },
  }
}
