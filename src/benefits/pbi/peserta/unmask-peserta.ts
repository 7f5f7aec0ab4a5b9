import type { Act } from '../../../platform/audit/act.ts'
import { isMasked } from '../../../platform/lib/fields/nik.ts'
import { findUnmasked } from '../../../records/linkage/unmask-nik.ts'
import type { readPeserta } from './read-peserta.ts'

type List = Awaited<ReturnType<typeof readPeserta>>
type Row = List['rows'][number]

export interface UnmaskedList extends List {
  /** The whole NIK of each row that has a masked one. */
  unmasked: ReadonlyMap<Row, string>
}

/** A masked NIK that fits no single person, or somebody who has another row, makes its row wrong. */
export async function unmaskPeserta(act: Act, list: List): Promise<UnmaskedList> {
  const all = [...list.rows, ...list.inactive]
  const unmasked = await findUnmasked(act, all)
  const rowsOf = Map.groupBy(unmasked.size > 0 ? all : [], (row) => unmasked.get(row) ?? row.nik)
  const isClear = (row: Row): boolean =>
    !isMasked(row.nik) || rowsOf.get(unmasked.get(row) ?? '')?.length === 1
  const unclear = all
    .filter((row) => !isClear(row))
    .map(({ at, baris, lembar, nik }): List['wrong'][number] => ({
      at,
      baris,
      lembar,
      faults: [{ column: 'nik', cell: nik, galat: 'galat.enam_belas' }],
    }))
  return {
    ...list,
    rows: list.rows.filter(isClear),
    inactive: list.inactive.filter(isClear),
    wrong: [...list.wrong, ...unclear],
    unmasked,
  }
}
