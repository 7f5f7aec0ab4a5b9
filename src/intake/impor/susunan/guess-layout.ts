import {
  type CodeList,
  codeReader,
  findLayout,
  type FoundColumn,
  type FoundLayout,
  type NamedLayout,
} from '../../../platform/lib/formats/table/named-layout.ts'
import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import {
  HUSBAND,
  hubunganReader,
  jenisKelaminReader,
  UNKNOWN,
  WIFE,
} from '../../../core/penduduk/cells/code-tables.ts'
import type { Tujuan } from '../check/check-types.ts'
import { findKolom, type Kolom, kolomOf } from '../../../core/table/vocabulary/column-names.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import type { Column } from './column.ts'
import { judgeDifficulty, listDifficultyCodes } from './guess-difficulties.ts'

/** A list of relations is the wrong one when so many of the people other than heads can't be what it says. */
const MANY_MISFITS = 1 / 4
/** Files have slips: the right list may have this share of the wrong one's misfits. */
const SLIPS = 1 / 5
const LEAST_MISFITS = 2

/** The layout of a file, with the code lists that its first people leave. The office's own stands above ours. */
export function guessLayout(
  columns: readonly Column[],
  tujuan: Tujuan,
  layouts: readonly NamedLayout[] = [],
): FoundLayout | null {
  const headings = columns.map(({ judul }) => judul)
  const [own, ours] = [findLayout(tujuan, headings, layouts), findLayout(tujuan, headings)]
  const found = own && ours ? mergeLayouts(own, ours, tujuan) : (own ?? ours)
  if (!found) return null
  const sexes = columns[found.columns.findIndex((one) => one?.as === 'jenis_kelamin')]?.cells ?? []
  const decide = (one: FoundColumn | null, n: number): FoundColumn | null => {
    if (!one?.codes || !one.or) return one
    const codes = chooseRelations([one.codes, one.or], columns[n]?.cells ?? [], sexes)
    return codes ? { as: one.as, codes } : { as: one.as, or: one.or }
  }
  return { ...found, columns: found.columns.map(decide) }
}

/** An office's layout that only repeats ours goes by our name, and has our lists as they are today. */
function mergeLayouts(own: FoundLayout, ours: FoundLayout, tujuan: Tujuan): FoundLayout {
  const choices: readonly string[] = kolomOf(tujuan)
  const readAs = ({ as }: FoundColumn) => (choices.includes(as) ? as : '')
  const agrees = (known: FoundColumn | null | undefined, n: number) =>
    !known || readAs(known) === readAs(own.columns[n] ?? known)
  const columns = own.columns.map((column, n) => {
    const known = ours.columns[n]
    if (!known || !agrees(known, n)) return column
    return column?.codes && !known.or ? { ...known, codes: { ...column.codes, ...known.codes } } : known
  })
  return { layout: ours.columns.every(agrees) ? ours.layout : own.layout, columns }
}

/** Null unless one list makes women husbands and men wives, or lacks their numbers, and the other doesn't. */
function chooseRelations(
  lists: readonly [CodeList, CodeList],
  cells: readonly string[],
  sexes: readonly string[],
): CodeList | null {
  const [readHubungan, readSex] = [hubunganReader('siak'), jenisKelaminReader()]
  const members = cells.flatMap((cell, n) =>
    /^\d+$/.test(cell) && Number(cell) > 1 ? [{ cell, sex: readSex(sexes[n] ?? '') }] : [],
  )
  const [first = 0, second = 0] = lists
    .map(codeReader)
    .map(
      (read) =>
        members.filter(({ cell, sex }) =>
          [UNKNOWN, [UNKNOWN, WIFE, HUSBAND][sex]].includes(readHubungan(read(cell))),
        ).length,
    )
  const [fewer, more] = [Math.min(first, second), Math.max(first, second)]
  const isClear = more >= Math.max(LEAST_MISFITS, members.length * MANY_MISFITS) && fewer <= more * SLIPS
  return isClear ? lists[first < second ? 0 : 1] : null
}

/** The code lists to store with a file whose columns are read so. A question about a difficulty has one for when it is chosen. */
export function listCodes(
  named: FoundLayout | null,
  kolom: Susunan['kolom'],
  columns: readonly Column[],
): NonNullable<Susunan['kode']> {
  const lists = columns.flatMap((column, n): [number, NonNullable<Susunan['kode']>[number]][] => {
    const found = named?.columns[n]
    const read = kolom[n] ?? ''
    const given = read && read === found?.as ? found.codes : undefined
    const own = ['', 'disabilitas'].includes(read) && judgeDifficulty(column) && listDifficultyCodes(column)
    if (own) return [[n, { kolom: 'disabilitas', daftar: { ...own, ...given } }]]
    return read && given ? [[n, { kolom: read, daftar: given }]] : []
  })
  return Object.fromEntries(lists)
}

/** The first cells of a column, in our words where its layout has codes. */
export function decodeCells(
  { kolom, kode }: Pick<Susunan, 'kolom' | 'kode'>,
  one: Kolom,
  columns: readonly Column[],
): readonly string[] {
  const at = kolom.indexOf(one)
  const [cells = [], list] = [columns[at]?.cells, kode?.[at]]
  return list?.kolom === one ? cells.map(codeReader(list.daftar)) : cells
}

const OTHER_PERSON =
  /(ayah|bapak|ibu|orangtua|ortu|wali|kepala(keluarga)?|krt|responden|petugas|enumerator|pendata)$/

/** What a form's question names without the groups before it: `keluarga/anggota/nik`. A group may be about somebody else. */
export function nameInGroups(heading: string, separator: string | undefined): Kolom | '' {
  const parts = separator === undefined ? [] : heading.split(separator)
  for (let from = 1; from < parts.length; from += 1) {
    const kolom = findKolom(parts.slice(from).join(' '))
    if (kolom !== '') return OTHER_PERSON.test(headingKey(parts[from - 1] ?? '')) ? '' : kolom
  }
  return ''
}
