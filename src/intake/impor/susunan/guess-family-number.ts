import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import { hubunganReader, KEPALA_KELUARGA } from '../../../core/penduduk/cells/code-tables.ts'
import type { Kolom } from '../../../core/table/vocabulary/column-names.ts'
import type { Column } from './column.ts'

const LEAST_FAMILIES = 2
const NUMBER = /^(?=\D*\d)[\w:./-]*$/
/** Such a column gives each family of a short list its own number too. */
const OTHER_NUMBER = /\b(rt|rw|desil|daya|luas|umur|usia|tgl|tanggal|jumlah|jml|tahun|skor|persentil)\b/i

/** With sixteen digits under it, such a heading was taken for the card already. */
const NAMED = /^(no|nomor|nomer|id|kode)(urut)?(keluarga|kk|rumahtangga|ruta)$/

/** In a list without cards, finds the family number by a heading that may mean either, or by its cells. Returns the columns with it. */
export function withFamilyNumber(
  kolom: readonly (Kolom | '')[],
  columns: readonly Column[],
): readonly (Kolom | '')[] {
  if (kolom.includes('id_keluarga') || columns[kolom.indexOf('no_kk')]?.filled.length) return kolom
  const readHubungan = hubunganReader('siak')
  const relations = columns[kolom.indexOf('hubungan_keluarga')]?.cells ?? []
  const isHead = relations.map((cell) => readHubungan(cell) === KEPALA_KELUARGA)
  const find = (test: (column: Column) => boolean) =>
    columns.findIndex((one, n) => kolom[n] === '' && test(one))
  const named = find(
    ({ judul, filled }) => NAMED.test(headingKey(judul)) && new Set(filled).size < filled.length,
  )
  const at = named < 0 ? find((one) => hasOneHeadEach(one, isHead)) : named
  return at < 0 ? kolom : kolom.with(at, 'id_keluarga')
}

function hasOneHeadEach({ judul, cells }: Column, isHead: readonly boolean[]): boolean {
  const heads = cells.filter((_, row) => isHead[row])
  const numbers = new Set(heads)
  if (heads.length < LEAST_FAMILIES || heads.length === cells.length || numbers.size < heads.length)
    return false
  return (
    !OTHER_NUMBER.test(judul.replaceAll('_', ' ')) &&
    cells.every((cell) => NUMBER.test(cell) && numbers.has(cell))
  )
}
