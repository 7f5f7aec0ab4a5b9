import { readFullDate, withoutSigns } from '../../../platform/lib/formats/table/cell-values.ts'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { isSixteenDigits, nikBirth, readDigits } from '../../../platform/lib/fields/nik.ts'
import { isLikeNama } from '../../../platform/lib/text/name-similarity.ts'
import { readOptionalCell } from '../../penduduk/cells/cell.ts'
import { withPlaces } from '../table-choose.ts'
import type { Layout } from '../table-layout.ts'
import { ABOUT_OTHER, holdsNames } from '../table-likeness.ts'
import { dropOwner, findRelatives, isNameHeading, splitHeading } from '../table-relatives.ts'
import { isName } from '../table-replace.ts'
import { hasNik } from '../table-tally.ts'

/** `cells`: one for each row of the sample. */
export type SampledColumn = Pick<
  ChosenColumn,
  'judul' | 'place' | 'sebagai' | 'words' | 'rows' | 'filled'
> & {
  cells?: readonly string[]
}

/** The columns with the NIK and the name of one of a row's people. */
interface Pair {
  nik: number
  name: number
  /** Only standing side by side speaks for it: enough to hold a row, but not to read another column. */
  isWeak: boolean
}

interface Identifying extends SampledColumn {
  isNik: boolean
  /** What its heading says besides "NIK" or "name". */
  role: string
}

const MOST_SAMPLED = 200
const LAST_CARD_YEAR = 40
const LONGEST_NAME = 100
/** The share of one person's two names that may be quite unlike. */
const MOST_RENAMED = 0.25
const LABELS = /\b(no|nomor|nik|ktp|nama|lengkap)\b| /g
/** Numbers that only look like a NIK. */
export const OF_ACCOUNT = /\b((no)?rek(ening)?|kks|account|ref(erensi)?|transaksi)\b/

export const OF_PARENT = /\b(nik)?(ayah|bapak|ibu)\b/

/** A file's columns in its first rows that have a long number. `names`: what each is read as. */
export function sampleColumns({ headings, sheets }: Layout, names: readonly string[]): SampledColumn[] {
  const rows = sheets.flatMap(({ head, sample, places }) => {
    const own = headings.map((_, place) => places.indexOf(place))
    return sample
      .slice(0, MOST_SAMPLED)
      .filter(({ baris, cells }) => head && baris > head.last && cells.some((cell) => hasNik(cell)))
      .map(({ cells }) => ({ cells, own }))
  })
  return headings.map((judul, place) => {
    const cells = rows.map((row) => withoutSigns(readOptionalCell(row.cells[row.own[place] ?? -1])))
    const filled = cells.filter(Boolean)
    const words = [...Map.groupBy(filled, String)]
      .map(([text, same]) => ({ text, rows: same.length }))
      .toSorted((a, b) => b.rows - a.rows)
    return {
      judul,
      place,
      sebagai: names[place] ?? '',
      cells,
      words,
      rows: rows.length,
      filled: filled.length,
    }
  })
}

/** Which name goes with which NIK: by headings that are alike, then by where they stand. A doubtful column is in no pair. */
export function pairColumns(columns: readonly SampledColumn[]): Pair[] {
  const all = listIdentifying(columns)
  const headed = [...Map.groupBy(all, ({ role }) => role).values()].filter(
    ([one, other, third]) => one && other && !third && one.isNik !== other.isNik,
  )
  // a bare "NIK" and a bare "Nama" with others between them may be two people's
  const sure = headed.filter(([one, other]) => one && (one.role || all[all.indexOf(one) + 1] === other))
  const rest = all.filter((one) => !sure.flat().includes(one))
  const numbers = rest.filter(({ isNik }) => isNik)
  const sides = [-1, 1]
    .map((side) => numbers.map((one) => [one, rest[rest.indexOf(one) + side]]))
    .filter((side) => side.every(([, name]) => name?.isNik === false))
  const isTelling =
    (numbers.length > 1 &&
      numbers.every(({ judul }) => findNumberKind(judul) === 'nik' && !hasOwner(judul))) ||
    numbers.some(({ place, sebagai }) => sebagai === 'nik' && weighBirths(columns, place) < 0)
  // once the name that is read has its NIK, a bare "NIK" is left for the name beside it
  const isLeft =
    numbers.every(({ role }) => role === '') && sure.flat().some(({ sebagai }) => isName(sebagai))
  const placed = (isTelling || isLeft) && sides.length === 1 ? sides.flat() : []
  const neighbours = numbers.map((_, n) => rest.slice(2 * n, 2 * n + 2))
  const isEven = numbers.length > 1 && neighbours.every(([one, other]) => other && one?.isNik !== other.isNik)
  const weak = placed.length === 0 && isEven ? neighbours : []
  return [...sure, ...placed, ...weak].map((two, n) => ({
    isWeak: n >= sure.length + placed.length,
    nik: two.find((one) => one?.isNik)?.place ?? -1,
    name: two.find((one) => !one?.isNik)?.place ?? -1,
  }))
}

function listIdentifying(columns: readonly SampledColumn[]): Identifying[] {
  // behind a plain name, every relative's column gets its owner
  const [, ...owners] = findRelatives(['nama', ...columns.map(({ judul }) => judul)])
  return columns.flatMap((column, n): Identifying | [] => {
    const { judul, sebagai, words } = column
    const bare = dropOwner(judul).replace(LABELS, '')
    const role = hasOwner(judul) && bare === '' ? (owners[n] ?? '') : roleOf(judul)
    if (holdsNikList(column)) return { ...column, role, isNik: true }
    if (sebagai !== '')
      return /^nama(_lengkap|_ibu_kandung)?$/.test(sebagai) ? { ...column, role, isNik: false } : []
    const isText =
      words.filter(({ text }) => /^\D*\p{L}{3}\D*$/u.test(text.slice(0, LONGEST_NAME))).length * 2 >
      words.length
    // a heading that begins with a person, like "Kepala Keluarga", stands above names
    const isNamed = isNameHeading(judul) || hasOwner(splitHeading(judul)[0] ?? '')
    return isText && (isNamed || holdsNames({ ...column, judul: dropOwner(judul) }))
      ? { ...column, role, isNik: false }
      : []
  })
}

/**
 * The unread NIKs and names that, by where they stand, may go with the name or the NIK that is read. It asks no heading what a
 * column is, since a second person can be called anything. `as`: what each would be read as.
 */
export function listRivalHalves(columns: readonly SampledColumn[]): { place: number; as: string }[] {
  const nik = columns.find(({ sebagai }) => sebagai === 'nik')
  const name = columns.find(({ sebagai }) => isName(sebagai))
  if (!nik || !name) return []
  // "NIK KPM" and "Nama KPM" say whose they are
  if (roleOf(nik.judul) !== '' && roleOf(nik.judul) === roleOf(name.judul)) return []
  const isOtherName = (one: SampledColumn): boolean =>
    looksLikeNames(one) && !isShared(one, nik) && namesOthers(one.cells, name.cells)
  const isOtherNik = (one: SampledColumn): boolean =>
    holdsNikList(one) && !isShared(one, nik) && one.cells?.some((cell, n) => cell !== nik.cells?.[n]) === true
  const others = columns.filter((one) => one.sebagai === '' && (isOtherName(one) || isOtherNik(one)))
  const all = [nik, name, ...others].toSorted((a, b) => a.place - b.place)
  const [from = 0, to = 0] = [all.indexOf(nik), all.indexOf(name)].toSorted((a, b) => a - b)
  const isInTurn = all.every((one, n) => holdsNikList(one) === (n % 2 === all.indexOf(nik) % 2))
  const isOwnPair = to - from === 1 && from % 2 === 0 && all.length % 2 === 0 && isInTurn
  const beside = others.filter(
    (one) =>
      Math.abs(one.place - nik.place) === 1 &&
      !holdsNikList(one) &&
      !OF_PARENT.test(splitHeading(one.judul).join(' ')),
  )
  const rivals = new Set([...all.slice(from + 1, to), ...(isOwnPair ? [] : beside)])
  return [...rivals].map((one) => ({ place: one.place, as: holdsNikList(one) ? 'nik' : name.sebagai }))
}

/** Words that hardly repeat. */
function looksLikeNames({ judul, words, filled }: SampledColumn): boolean {
  const names = words.filter(({ text }) => /^\p{L}[\p{L} .,'’()-]{2,}$/u.test(text))
  return (
    filled > 1 && names.length >= filled * (1 - MOST_RENAMED) && !ABOUT_OTHER.test(judul.replaceAll('_', ' '))
  )
}

export function hasOwner(heading: string): boolean {
  return dropOwner(heading) !== splitHeading(heading).join(' ')
}

export function roleOf(heading: string): string {
  return splitHeading(heading).join(' ').replace(LABELS, '')
}

export function findNumberKind(heading: string): 'nik' | 'no_kk' | null {
  const text = splitHeading(heading).join(' ')
  return /nik|ktp/.test(text) ? 'nik' : /kk\b|kartu keluarga/.test(text) ? 'no_kk' : null
}

export function holdsNikList({ judul, sebagai, words }: SampledColumn): boolean {
  if (sebagai !== '') return sebagai === 'nik'
  if (findNumberKind(judul) === 'no_kk' || OF_ACCOUNT.test(splitHeading(judul).join(' '))) return false
  return words.filter(({ text }) => hasNik(text)).length * 2 > words.length
}

/** A card carries the day of its issue, which has no woman's mark and lies in this century. */
export function isNoCard(number: string): boolean {
  const birth = isSixteenDigits(number) && nikBirth(number)
  return Boolean(birth && (Number(number.slice(6, 8)) > 40 || birth.tahun_dua_angka > LAST_CARD_YEAR))
}

export function mayBeCard(cell: string): boolean {
  const number = readDigits(cell)
  return isSixteenDigits(number) && !isNoCard(number)
}

/** How many more birth dates agree with the NIKs of this column than differ from them. */
function weighBirths(columns: readonly SampledColumn[], place: number): number {
  const births = columns.find(({ sebagai }) => sebagai === 'tanggal_lahir')?.cells ?? []
  const votes = births.map((birth, n) => isBirthOf(birth, columns[place]?.cells?.[n] ?? ''))
  return votes.filter(Boolean).length - votes.filter((vote) => vote === false).length
}

/** By its heading, or because most of its days are those that the NIKs carry. */
export function holdsBirths(columns: readonly SampledColumn[], place: number): boolean {
  const { judul = '', cells = [] } = columns[place] ?? {}
  const nikList = columns.find(({ sebagai }) => sebagai === 'nik')?.cells ?? []
  const carried = cells.filter((cell, n) => isBirthOf(cell, nikList[n] ?? ''))
  return /lahir/i.test(judul) || carried.length * 2 > cells.length
}

/** Null unless both can be read. */
export function isBirthOf(date: string, nik: string): boolean | null {
  const birth = isSixteenDigits(nik) && nikBirth(nik)
  if (!birth) return null
  const parts = [birth.tahun_dua_angka, birth.bulan, birth.hari]
  const carried = parts.map((part) => String(part).padStart(2, '0')).join('-')
  const days = [readFullDate(date, 'hari'), readFullDate(date, 'bulan')]
  return days.some(Boolean) ? days.some((day) => day?.endsWith(carried)) : null
}

/** The pairs of which only one half is read, while the other half is read from elsewhere. */
export function listSplitPairs(columns: readonly SampledColumn[]): Pair[] {
  const nik = columns.find(({ sebagai }) => sebagai === 'nik')
  const name = columns.find(({ sebagai }) => isName(sebagai))
  if (!nik || !name) return []
  const split = pairColumns(columns).filter((pair) => (pair.nik === nik.place) !== (pair.name === name.place))
  if (split.length > 1) return split
  // a lone second column may be the same person's: a corrected NIK, or the name in full
  return split.filter((pair) =>
    pair.nik === nik.place
      ? !isShared(columns[pair.name], nik) && namesOthers(columns[pair.name]?.cells, name.cells)
      : roleOf(nik.judul) === '' || hasOwner(nik.judul),
  )
}

/** A name that stands beside several NIKs is their head's. */
function isShared(name: SampledColumn | undefined, nik: SampledColumn): boolean {
  const rows =
    name?.cells?.flatMap((nama, n) => (nama && nik.cells?.[n] ? { nama, nik: nik.cells[n] } : [])) ?? []
  const repeats = rows.filter((one, n) => one.nama === rows[n - 1]?.nama && one.nik !== rows[n - 1]?.nik)
  const names = new Set(rows.map(({ nama }) => nama))
  return (
    repeats.length > rows.length * MOST_RENAMED || names.size * 2 <= new Set(rows.map((one) => one.nik)).size
  )
}

function namesOthers(cells: readonly string[] = [], own: readonly string[] = []): boolean {
  const votes = cells.flatMap((cell, n) => (cell && own[n] ? isOneName(cell, own[n]) : []))
  return votes.filter((isOne) => !isOne).length > votes.length * MOST_RENAMED
}

export function isOneName(one: string, other: string): boolean {
  return one === other || isLikeNama(one.slice(0, LONGEST_NAME), other.slice(0, LONGEST_NAME))
}

/** Where a guess or a layout reads one person's name with another's NIK, moves one of the two. What the sender said stays. */
export function keepPeopleWhole<C extends string>(
  layout: Layout,
  names: readonly (C | '')[],
  sent: TableAnswers,
): (C | '')[] {
  const answers = withPlaces(sent)
  const columns = sampleColumns(layout, names)
  const [nik, name] = [names.findIndex((one) => one === 'nik'), names.findIndex(isName)]
  const isFree = (at: number): boolean =>
    !(`kolom.${at}` in answers) && !answers[`saring.${at}`]?.startsWith('ambil')
  const filledOf = (at: number): number => columns[at]?.filled ?? 0
  const [move] = listSplitPairs(columns)
    .filter(({ isWeak }) => !isWeak)
    .map((pair) => ({
      from: pair.nik === nik ? name : nik,
      to: pair.nik === nik ? pair.name : pair.nik,
      weight: 2 * weighBirths(columns, pair.nik) + Number(pair.name === name),
    }))
    .filter(({ from, to }) => isFree(from) && isFree(to) && !names[to] && filledOf(to) * 2 > filledOf(from))
    .filter(({ from, to }) => weighBirths(columns, from === nik ? to : nik) >= 0)
    .toSorted((a, b) => b.weight - a.weight)
  return move ? names.with(move.from, '').with(move.to, names[move.from] ?? '') : [...names]
}
