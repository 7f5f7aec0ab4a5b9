import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { readIdentityCell } from '../../platform/lib/formats/table/cell-values.ts'
import { readDigits } from '../../platform/lib/fields/nik.ts'
import { readOptionalCell, saysNone } from '../penduduk/cells/cell.ts'
import { isAddress, isPrivate } from './table-relatives.ts'

/** Where the column `from` is filled, it is read in place of `to`. With a `name` of its own it is another person's. */
export interface Replacement {
  from: number
  to: number
  name: number | undefined
}

/** The one of a row's two people who is not read. Unless `isOther`, it may be the same person under another number. */
export type Replaced = Record<'nik' | 'no_kk' | 'nama', string> & { isOther: boolean }

/** Whom a column is about in a row with two people: the answers to `ownerParameter`. */
export const [FIRST, SECOND] = ['lama', 'baru']
const OF_PERSON =
  /^(no_kk|id_keluarga|hubungan|nama_(ibu|bank|pilihan)|nomor_rek|laki_laki|perempuan|tanggal_mulai_hamil)/
export const UNCHANGED = /^(tetap|sama|sda|idem|(tidak|tdk|belum|blm)\b.*)$/i

export function ownerParameter(place: number): string {
  return `saring.${place}.milik`
}

/** Must a replacement not inherit a column with this meaning? */
export function isOfPerson(column: string): boolean {
  return isPrivate(column) || isAddress(column) || OF_PERSON.test(column)
}

export function isName(column: string): boolean {
  return /^nama(_lengkap)?$/.test(column)
}

/** From the answers `saring.<from>=ambil.<to>.<name>`. */
export function listReplacements(answers: TableAnswers = {}): Replacement[] {
  return Object.entries(answers).flatMap(([parameter, said]) => {
    const [, from, to, name] = /^saring\.(\d+)=ambil\.(\d+)(?:\.(\d+))?$/.exec(`${parameter}=${said}`) ?? []
    return from ? { from: Number(from), to: Number(to), name: name ? Number(name) : undefined } : []
  })
}

/** The column in whose place this one is read, if any. */
export function findReplaced<C extends { place: number; sebagai: string }>(
  place: number,
  columns: readonly C[],
  answers?: TableAnswers,
): C | undefined {
  const own = listReplacements(answers).find(({ from, name }) => from === place || name === place)
  return own && columns.find((one) => (own.from === place ? one.place === own.to : isName(one.sebagai)))
}

/**
 * Returns a function that gives a record new cells where it has a replacement, and says whether it is another person's now.
 * Null when none was chosen. `places`: the file's column of each cell.
 */
export function rowReplacer(
  answers: TableAnswers,
  names: readonly string[],
  places: readonly number[] = [...names.keys()],
): ((record: FileRecord) => boolean) | null {
  const at = (place = -1): number => places.indexOf(place)
  const all = listReplacements(answers)
    .map(({ from, to, name }) => ({ from: at(from), to: at(to), name: at(name) }))
    .filter(({ from, to }) => names[from] === '' && names[to])
  if (all.length === 0) return null
  const isFirsts = places.map((place, n) => {
    const said = answers[ownerParameter(place)]
    return said === FIRST || (said !== SECOND && isOfPerson(names[n] ?? ''))
  })
  const nama = names.findIndex(isName)
  return (record) => {
    const { cells, numbers } = record
    const filled = all.filter((one) => namesAnother(cells, one, nama))
    const other = filled.findLast(({ name }) => name >= 0)
    record.cells = names.map((_, n) => (other && isFirsts[n] ? '' : (cells[n] ?? '')))
    if (other && nama >= 0) record.cells[nama] = cells[other.name] ?? ''
    for (const { from, to } of filled) record.cells[to] = cells[from] ?? ''
    // a number cell may have been rounded
    const sourceOf = (n: number): number => filled.findLast(({ to }) => to === n)?.from ?? n
    if (numbers) record.numbers = [...names.keys()].filter((n) => numbers.includes(sourceOf(n)))
    return other !== undefined
  }
}

/** Like `rowReplacer`, but notes in `replaced` who is not read. A row that is set aside keeps its cells, so there it is the second. */
export function notingReplacer(
  replaced: WeakMap<FileRecord, Replaced>,
  ...[answers, names, places]: Parameters<typeof rowReplacer>
): ((record: FileRecord, isRead: boolean) => void) | null {
  const replace = rowReplacer(answers, names, places)
  if (!replace) return null
  const identity = [names.indexOf('nik'), names.indexOf('no_kk'), names.findIndex(isName)]
  return (record, isRead) => {
    const copy = { ...record }
    const isOther = replace(isRead ? record : copy)
    if (identity.every((at) => (copy.cells[at] ?? '') === (record.cells[at] ?? ''))) return
    const [nik = '', no_kk = '', nama = ''] = identity.map((at) => readOptionalCell(copy.cells[at]))
    if (nik || no_kk || nama)
      replaced.set(record, { nik: readIdentityCell(nik), no_kk: readIdentityCell(no_kk), nama, isOther })
  }
}

/** Some lists repeat the first person where nobody replaces them. A replacement may lack a NIK. */
function namesAnother(cells: readonly string[], { from, to, name }: Replacement, nama: number): boolean {
  const read = (n = -1): string => readOptionalCell(cells[n]).toLowerCase()
  if (/[1-9]/.test(read(from))) return readDigits(read(from)) !== readDigits(read(to))
  const text = read(name)
  return /\p{L}{2}/u.test(text) && text !== read(nama) && !saysNone(text) && !UNCHANGED.test(text)
}
