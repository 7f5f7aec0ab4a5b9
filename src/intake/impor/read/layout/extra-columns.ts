import { readOptionalCell, wordKey } from '../../../../core/penduduk/cells/cell.ts'
import { findArrangedKolom, REGISTER_COLUMNS } from '../../../../core/table/vocabulary/column-names.ts'
import { readPresence } from '../../../../core/table/vocabulary/mark-words.ts'

type ExtraColumn = (typeof REGISTER_COLUMNS)[number]

/** Where the columns stand that only a file of an existing register has. */
export type ExtraColumns = ReadonlyMap<ExtraColumn, number>

export function readExtraColumns(head: readonly string[]): ExtraColumns {
  const names = head.map(findArrangedKolom)
  return new Map(
    REGISTER_COLUMNS.flatMap((kolom) => (names.includes(kolom) ? [[kolom, names.indexOf(kolom)]] : [])),
  )
}

/** The text of one of these columns; '' when the file does not have it. */
export function readExtra(cells: readonly string[], extra: ExtraColumns, kolom: ExtraColumn): string {
  const at = extra.get(kolom)
  return at === undefined ? '' : wordKey(readOptionalCell(cells[at]))
}

/** Does the file say that this person is alive and lives here? Without such a column, yes; with an unknown word, no. */
export function isResident(cells: readonly string[], extra: ExtraColumns): boolean {
  return extra.size === 0 || readPresence(readExtra(cells, extra, 'status_dasar')) === true
}

/** What the file says has become of this person. Null for a resident, and for a word that says neither, such as "not found". */
export function readGone(cells: readonly string[], extra: ExtraColumns): 'meninggal' | 'pindah' | null {
  const status = readExtra(cells, extra, 'status_dasar')
  if (readPresence(status) !== false) return null
  if (/^0*2$|mati|wafat|meninggal|alm/.test(status)) return 'meninggal'
  return /^0*3$|pindah/.test(status) ? 'pindah' : null
}
