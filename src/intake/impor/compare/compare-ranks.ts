import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { SUCCESSION } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import type { Family } from '../register/store-desil.ts'
import type { Impor } from '../store/impor-store.ts'
import type { Beda } from './beda.ts'
import { saveCompared } from './beda-store.ts'
import { findRanks } from './compare-aid.ts'
import type { Summary } from './summary.ts'

/** The first row that gives a family a decile. */
export interface Ranked extends Family {
  baris: number
  desil: string
}

/** Counts the families of a file of deciles, and saves those whose decile would change, each under its head's name. */
export async function compareRanks(
  act: Act,
  impor: Impor,
  list: readonly Ranked[],
  summary: Summary,
): Promise<void> {
  const { baru, found } = await findRankChanges(act, list)
  await saveCompared(act, impor, list, found)
  summary.add('baru', baru.length)
  summary.add('sama', list.length - baru.length - found.length)
  summary.add('berubah', found.length)
}

/** The families that would get their first decile, and the differences of those that would get another. */
export async function findRankChanges(
  act: Act,
  list: readonly Ranked[],
): Promise<{ baru: Ranked[]; found: Beda[] }> {
  const ranks = await findRanks(act, list)
  const { baru = [], berubah = [] } = Object.groupBy(list, ({ keluarga_id, desil }) =>
    ranks.get(keluarga_id) ? (ranks.get(keluarga_id) === desil ? 'sama' : 'berubah') : 'baru',
  )
  const { rows } = await sql<Beda['person']>`
    select a.keluarga_id, i.individu_id, i.kode_desa from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${berubah.map((one) => one.keluarga_id)}::uuid[]) and a.sampai is null
      and i.protection_level = 'biasa' and ${inRegency(act.tx, 'a')} order by ${SUCCESSION}`.execute(act.tx)
  const members = Map.groupBy(rows, ({ keluarga_id }) => keluarga_id)
  const found = berubah.flatMap(({ baris, keluarga_id, desil }): Beda[] => {
    const [person] = members.get(keluarga_id) ?? []
    return person
      ? [
          {
            baris,
            hal: 'bantuan',
            person,
            semula: { desil: ranks.get(keluarga_id) ?? '' },
            menjadi: { desil },
          },
        ]
      : []
  })
  return { baru, found }
}
