import type { FoundLayout } from '../../../platform/lib/formats/table/named-layout.ts'
import { hasOwner, mayBeCard, roleOf } from '../../../core/table/checks/pair-columns.ts'
import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import { wordKey } from '../../../core/penduduk/cells/cell.ts'
import { OFFICE_LAYOUT } from '../../../core/table/draft-layout.ts'
import { isPersonal, namesOther } from '../../../core/table/table-relatives.ts'
import {
  ADDED_UP,
  BIRTH_PARTS,
  findMisspelt,
  isOwnName,
  JOINED,
  type Kolom,
  PART_COLUMNS,
  PLACES,
} from '../../../core/table/vocabulary/column-names.ts'
import { nameColumns } from '../../../core/table/vocabulary/header.ts'
import { ON_PARENT } from '../read/join-parents.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import { hasPlace } from '../read/layout/susunan.ts'
import { isStatusWord } from '../read/values/words.ts'
import type { Column, ColumnContext } from './column.ts'
import { findBirthParts } from './guess-birth-parts.ts'
import { judgeDifficulty } from './guess-difficulties.ts'
import { nameInGroups } from './guess-layout.ts'
import { areCounts, findVillageColumn, isCount, namesRecipients, type PlaceKind } from './guess-unnamed.ts'
import { findLikeness } from './guess-likeness.ts'

/**
 * How a column was recognised: by one of our own names, by another known name, by what stands in it, or not. `dua`: it
 * is one of several that can mean the same, and their cells differ. `layout`: a named layout says what it is, or that it is not read.
 * `mirip`: one of our names stands in its heading, among words that change nothing.
 */
export type Clue = 'nama_sendiri' | 'nama_lain' | 'isi' | 'dua' | 'mirip' | 'layout' | ''

export interface GuessContext extends ColumnContext {
  /** Is this a village of the officer's region? `isDesa` asks the whole nation. */
  isOwnDesa(kode_desa: string): boolean
  /** What the columns of this kind of file can be. */
  choices: readonly Kolom[]
  /** The named layout that the file has. */
  named?: FoundLayout | null
  placeKind?: PlaceKind
  /** For each column, whether it is about somebody else than the row's person. */
  isOthers: readonly boolean[]
  /** That other person may be no relative. Whoever holds the telephone on record reads the family's aid. */
  isStrangers: readonly boolean[]
}

export const HEAD_NAME = /^(nama)?(kepala(keluarga|rumahtangga)|krt)$|^namakk$/
const HEAD_NIK = /^nik(kepala(keluarga|rumahtangga)|krt)$/
/** Names that count only when no other column has that meaning. In a list of families, the head is the person. */
const WEAK_NAMES: readonly (readonly [RegExp, Kolom])[] = [
  [HEAD_NAME, 'nama_lengkap'],
  [/^ibu$/, 'nama_ibu_kandung'],
  [/^(kk|kartukeluarga)$/, 'no_kk'],
  [/^(l|lk|lakilaki)$/, 'laki_laki'],
  [/^(p|pr|perempuan)$/, 'perempuan'],
  [
    /^(kd|kode|status|sts|stat)?(shdk|hub(ungan)?)(dengan|dgn|dg|dlm|dalam)?(kk|krt|art|ruta|kel|(kepala|kep)?(keluarga|rumahtangga))?$/,
    'hubungan_keluarga',
  ],
]
const SEXES: readonly (Kolom | '')[] = ['laki_laki', 'perempuan']
const BIRTH: readonly (Kolom | '')[] = ['tempat_lahir', 'tanggal_lahir', 'tempat_tanggal_lahir']
/** These only add to what a file's other columns say, so an unattended import goes on and names them. */
const ADDING: readonly (Kolom | '')[] = [...PART_COLUMNS, 'status_dasar', 'id_keluarga']
/** Under a misspelt heading, these must be confirmed also in a script. */
const WHO_AND_WHERE: readonly (Kolom | '')[] = ['nik', 'no_kk', 'nama_lengkap', 'kode_desa', 'nama_desa']
/** The person's own name or NIK has clearly more different values than the head's, which a family repeats. */
const MORE_VARIED = 1.25

/** The surest first: a column keeps the first meaning that it gets. */
const GUESSERS = [takeLayout, takeBirthParts, takeDifficulties, takeNamed, takeWeakNames, takeUnnamed]

/** Recognises the columns of a file by their names and by its first people. */
export function guessColumns(layout: Layout, columns: readonly Column[], context: GuessContext): Taken {
  const taken = new Taken(layout, columns, context)
  for (const guess of GUESSERS) guess(taken)
  return taken
}

function takeNamed(taken: Taken): void {
  const { columns, context, kolom, clues, own, named } = taken
  for (const one of context.choices) {
    if (PLACES.includes(one) && kolom.includes('kode_desa')) continue
    const alike = columns.filter((_, n) => named[n] === one && taken.isFree(n, one))
    const best = chooseColumn(one, alike, columns[own.indexOf(one)])
    if (!best) continue
    for (const column of ADDED_UP.includes(one) ? [best, ...alike] : [best]) {
      const n = columns.indexOf(column)
      taken.take(n, one, own[n] === one || isOwnName(column.judul) ? 'nama_sendiri' : 'nama_lain')
    }
    const n = columns.indexOf(best)
    const rivals =
      ADDED_UP.includes(one) || kolom[n] === '' ? [] : alike.filter((other) => differs(other, best))
    if (rivals.length > 0) for (const rival of [best, ...rivals]) clues[columns.indexOf(rival)] = 'dua'
    taken.isUnsure ||= rivals.length > 0 && own.includes(one) && own[n] !== one
  }
}

/** The columns that are recognised so far. */
class Taken {
  readonly columns: readonly Column[]
  readonly context: GuessContext
  readonly kolom: (Kolom | '')[]
  readonly clues: Clue[]
  /** What each heading names in our own spelling, and in any. */
  readonly own: readonly (Kolom | '')[]
  readonly named: readonly (Kolom | '')[]
  /** A wrong guess would be stored for everybody: also a script must confirm it. */
  isUnsure = false

  constructor(layout: Layout, columns: readonly Column[], context: GuessContext) {
    this.columns = columns
    this.context = context
    this.own = nameColumns(layout.headings)
    this.named = nameAll(layout, this)
    this.kolom = columns.map(() => '')
    this.clues = columns.map(() => '')
  }

  isFree(n: number, one: Kolom): boolean {
    if (one === 'telepon' && this.context.isStrangers[n]) return false
    return this.clues[n] === '' && !(this.context.isOthers[n] && isPersonal(one))
  }

  /** Unless the column has a meaning already, or another column has this one. `isAdding`: see ADDING. */
  take(n: number, one: Kolom | '', how: Clue, isAdding = ADDING.includes(one)): void {
    if (one === '' || this.clues[n] !== '' || !this.context.choices.includes(one)) return
    if (how !== 'layout' && !this.isFree(n, one)) return
    const isSecond = this.kolom.includes(one)
    if (isSecond && !(how === 'layout' ? JOINED : ADDED_UP).includes(one)) return
    this.kolom[n] = one
    this.clues[n] = how
    this.isUnsure ||= how !== 'nama_sendiri' && how !== 'layout' && !isAdding && !isSecond
  }
}

/** A layout's code of a village may be that of the statistics office, and its number of a family no card's. */
function takeLayout(taken: Taken): void {
  const { columns, context, own } = taken
  const found = context.named?.columns ?? []
  const hasNames = found.some((one) => one?.as === 'nama_desa')
  const judging = hasNames ? { ...context, isDesa: context.isOwnDesa } : context
  for (const [n, column] of columns.entries()) {
    const said = found[n]
    if (!said) continue
    const one = context.choices.find((choice) => choice === said.as) ?? ''
    // what an office remembers must not unread a column that is read without it
    const holds = context.named?.layout.id === OFFICE_LAYOUT && !hasNames && taken.named[n] === one
    const isWrong =
      !holds &&
      (one === 'kode_desa' || (one === 'no_kk' && own[n] !== one)) &&
      column.contradicts(one, judging)
    // nobody can tell which of the layout's lists these numbers follow
    const isOpen = said.or !== undefined && column.filled.some((cell) => /^\d+$/.test(cell))
    if (!isWrong) taken.take(n, one, isOpen ? 'nama_lain' : 'layout', true)
    else if (one === 'no_kk') taken.take(n, 'id_keluarga', 'layout')
    taken.clues[n] ||= 'layout'
  }
}

function takeBirthParts(taken: Taken): void {
  const nik = taken.columns[taken.named.indexOf('nik')]
  const places = findBirthParts(taken.columns, nik, taken.context.thisYear)
  if (places.some((at) => taken.clues[at] !== '')) return
  for (const [n, at] of places.entries()) taken.take(at, BIRTH_PARTS[n] ?? '', 'nama_lain')
}

function takeDifficulties(taken: Taken): void {
  for (const [n, column] of taken.columns.entries())
    if (judgeDifficulty(column) === 'plain') taken.take(n, 'disabilitas', 'nama_lain', true)
}

function takeWeakNames(taken: Taken): void {
  const { columns, context, kolom } = taken
  const [men, women] = SEXES.map((sex) => columns.find((column) => weakName(column) === sex))
  const isSexSaid = kolom.includes('jenis_kelamin') || areCounts(men, women)
  for (const [n, column] of columns.entries()) {
    const weak = weakName(column)
    const isIdle = SEXES.includes(weak) && isSexSaid
    // relations have a question of their own
    const isAdding = ADDING.includes(weak) || weak === 'hubungan_keluarga'
    if (!isIdle && !column.contradicts(weak, context)) taken.take(n, weak, 'nama_lain', isAdding)
  }
  // the head's NIK is the person's only where the head is the person
  if (HEAD_NAME.test(headingKey(columns[kolom.indexOf('nama_lengkap')]?.judul ?? '')))
    // without a card's own column, "NIK KK" is often the card
    for (const [n, { judul }] of columns.entries())
      if (HEAD_NIK.test(headingKey(judul)) || (headingKey(judul) === 'nikkk' && kolom.includes('no_kk')))
        taken.take(n, 'nik', 'nama_lain')
  const niks = new Set(columns[kolom.indexOf('nik')]?.filled)
  for (const [n, { judul, filled }] of columns.entries())
    if (
      niks.size > 0 &&
      headingKey(judul) === 'nikkk' &&
      filled.every((cell) => !niks.has(cell) && mayBeCard(cell))
    )
      taken.take(n, 'no_kk', 'nama_lain')
}

/** Columns whose headings name nothing: by a heading that is nearly a name, then by their cells. */
function takeUnnamed(taken: Taken): void {
  const { columns, context, kolom, clues, named } = taken
  const unnamed = () => [...columns.entries()].filter(([n]) => clues[n] === '' && named[n] === '')
  for (const [n, column] of unnamed()) {
    const near = findMisspelt(column.judul)
    const one = near !== '' && BIRTH.includes(near) ? column.birthKind(near, context.thisYear) : near
    const isIdle = PLACES.includes(one) && kolom.includes('kode_desa')
    if (!isIdle && !column.contradicts(one, context))
      taken.take(n, one, 'nama_lain', !WHO_AND_WHERE.includes(one))
  }
  for (const [n, column] of unnamed()) {
    const one = findLikeness({ judul: column.judul, filled: column.distinct }, context.choices).find(
      ({ isPlain }) => isPlain,
    )?.kolom
    if (one && !column.contradicts(one, context)) taken.take(n, one, 'mirip', true)
  }
  const byCells = { ...context, isDesa: context.isOwnDesa }
  for (const [n, column] of unnamed()) {
    const meaning = column.meaning(byCells, columns[kolom.indexOf('nik')])
    // the head's NIK is repeated like a card's number, and a parent sheet says nothing about one member
    if (column.judul.endsWith(ON_PARENT) || (meaning === 'no_kk' && /\bnik|ktp/i.test(column.judul))) continue
    if (meaning === 'nik' && isAnotherPersonsNik(column, taken)) continue
    if (meaning !== 'tempat_tanggal_lahir' || !kolom.includes('tanggal_lahir')) taken.take(n, meaning, 'isi')
  }
  if (hasPlace(kolom) || !context.placeKind || !context.choices.includes('nama_desa')) return
  const villages = findVillageColumn(
    unnamed().map(([, column]) => column),
    context.placeKind,
  )
  if (villages) taken.take(columns.indexOf(villages), 'nama_desa', 'isi')
}

/** Such as "NIK Pengusul", the proposer's, beside the name of the proposed person. */
function isAnotherPersonsNik({ judul }: Column, { columns, kolom }: Taken): boolean {
  const names = columns[kolom.indexOf('nama_lengkap')]
  return names !== undefined && namesOther(judul) && !hasOwner(judul) && roleOf(judul) !== roleOf(names.judul)
}

/** What each heading says, unless its cells say otherwise. Our own names hold, except for long numbers in a text. */
function nameAll({ names }: Layout, { columns, context, own }: Taken): (Kolom | '')[] {
  // beside names of villages, a code outside the region is one of the statistics office
  const isPlaceNamed = names.includes('nama_desa')
  const judging = isPlaceNamed ? { ...context, isDesa: context.isOwnDesa } : context
  return columns.map((column, n) => {
    const said = own[n] || names[n] || nameInGroups(column.judul, context.named?.layout.paths)
    if (isCount(said, column, columns)) return ''
    if (!own[n] && !names.includes('nama_lengkap') && namesRecipients(said, column)) return ''
    const named = said !== '' && BIRTH.includes(said) ? column.birthKind(said, context.thisYear) : said
    const holds = own[n] === named && (named !== 'kode_desa' || !isPlaceNamed)
    if (column.isMisshapen(named)) return ''
    return holds || !column.contradicts(named, judging) ? named : ''
  })
}

/** Of columns that can mean the same: the one with our own name, or the first, unless another is clearly better. */
function chooseColumn(kolom: Kolom, alike: readonly Column[], own: Column | undefined): Column | undefined {
  const weigh = ({ filled }: Column) =>
    kolom === 'nama_lengkap' || kolom === 'nik' ? new Set(filled).size : Math.min(filled.length, 1)
  let best = own && alike.includes(own) ? own : alike[0]
  for (const other of alike) if (best && weigh(other) > weigh(best) * MORE_VARIED) best = other
  return best
}

function differs(other: Column, best: Column): boolean {
  return other.cells.some((cell, n) => cell !== '' && wordKey(cell) !== wordKey(best.cells[n] ?? ''))
}

function weakName(column: Column): Kolom | '' {
  const key = headingKey(column.judul)
  if (/^(status|ket)/.test(key) && isStatusOfLife(column, key)) return 'status_dasar'
  return WEAK_NAMES.find(([pattern]) => pattern.test(key))?.[1] ?? ''
}

/** "Status" alone may be that of a marriage, too. */
function isStatusOfLife(column: Column, key: string): boolean {
  const alive = column.filled.filter((cell) => /\D/.test(cell) && isStatusWord(cell))
  const isAboutLife =
    column.speaksOfLife() || /^(status|keterangan|ket|(ke)?penduduk(an)?|warga|kpm|art)+$/.test(key)
  return isAboutLife && alive.length > 0 && alive.length * 2 >= column.filled.length
}
