import type { FileRecord } from '../../../platform/lib/formats/csv-file.ts'
import { isFullTanggal, readTanggal } from '../../../platform/lib/date.ts'
import { isSixteenDigits, nikBirth, readDigits } from '../../../platform/lib/nik.ts'
import { readOptionalCell } from '../../../core/penduduk/cell.ts'
import {
  hubunganReader,
  jenisKelaminReader,
  marriageReader,
  type RelationCodes,
} from '../../../core/penduduk/code-tables.ts'
import { nameColumns } from '../read/header.ts'
import { isEmptyRecord } from '../read/row.ts'
import { findKolom, isOwnName, type Kolom, PLACES } from '../read/column-names.ts'
import { hasMonthName, readMonthFirst, readMonthName } from '../read/other-dates.ts'
import { HEAD_WITHIN, hasPlace, type Susunan } from '../read/susunan.ts'

/** How a column was recognised: by one of our own names, by another known name, by what stands in it, or not. */
export type Clue = 'nama_sendiri' | 'nama_lain' | 'isi' | ''

export interface Guess {
  susunan: Susunan
  kamus: RelationCodes
  /** For each column of the file. */
  clues: readonly Clue[]
  /** An officer should look at it before anything is read: a wrong guess would be stored for everybody. */
  isUnsure: boolean
}

export interface GuessContext {
  /** Is this a village of the officer's region? */
  isDesa(kode_desa: string): boolean
  /** What the columns of this kind of file can be. */
  choices: readonly Kolom[]
  /** The village of a village officer; else ''. */
  kode_desa: string
  thisYear: number
}

const LEAST_NAMED = 2
/** A column means something when so many of its cells do. */
const MOST_OF = 0.8
const LEAST_CELLS = 3
/** In a file with one row for each family, and no other names, this is the person. */
const HEAD_OF_FAMILY = /^\s*nama[\s_]*(kepala[\s_]*(keluarga|rumah[\s_]*tangga)|krt|kk)\s*$/i

/** Recognises the columns of a file by their names and by its first records. Null when no record can be the head. */
export function guessColumns(records: readonly FileRecord[], context: GuessContext): Guess | null {
  const filled = records.filter(({ cells }) => !isEmptyRecord(cells))
  const head = findHead(filled.slice(0, HEAD_WITHIN))
  if (!head) return null
  const rows = filled.filter(({ baris }) => baris > head.baris).map(({ cells }) => cells)
  const columns = head.cells.map((judul, n) => new Column(judul, rows, n))
  const clues = columns.map((): Clue => '')
  const kolom = columns.map((): Kolom | '' => '')
  const take = (n: number, one: Kolom | '', how: Clue) => {
    if (one === '' || kolom.includes(one) || kolom[n] !== '' || !context.choices.includes(one)) return
    kolom[n] = one
    clues[n] = how
  }
  const isPlaceNamed = head.cells.some((judul) => findKolom(judul) === 'nama_desa')
  for (const [n, own] of nameColumns(head.cells).entries())
    if (own !== 'kode_desa' || !isPlaceNamed || !columns[n]?.contradicts(own, context))
      take(n, own, 'nama_sendiri')
  for (const [n, column] of columns.entries()) {
    const named = findKolom(column.judul)
    const isIdle = PLACES.includes(named) && kolom.includes('kode_desa')
    if (!isIdle && !column.contradicts(named, context))
      take(n, named, isOwnName(column.judul) ? 'nama_sendiri' : 'nama_lain')
  }
  for (const [n, { judul }] of columns.entries())
    if (HEAD_OF_FAMILY.test(judul)) take(n, 'nama_lengkap', 'nama_lain')
  for (const [n, column] of columns.entries()) take(n, column.meaning(context, nikOf(columns, kolom)), 'isi')
  const lahir = columns[kolom.indexOf('tanggal_lahir')]
  const nik = nikOf(columns, kolom)
  const bulan_dulu = lahir !== undefined && isMonthFirst(lahir, nik, context.thisYear)
  const kamus = isDtksRelation(
    columns[kolom.indexOf('hubungan_keluarga')],
    columns[kolom.indexOf('jenis_kelamin')],
  )
  const susunan: Susunan = {
    ...{ baris_judul: head.baris, kolom, bulan_dulu },
    nama_bulan: lahir?.filled.some(hasMonthName) ?? false,
    kode_desa: hasPlace(kolom) ? '' : context.kode_desa,
  }
  const isNew = clues.some((how) => how === 'nama_lain' || how === 'isi')
  return { susunan, kamus, clues, isUnsure: !isReadable(kolom) || isNew || bulan_dulu || kamus === 'dtks' }
}

/** A record must name a person, or a family and its rank. */
export function isReadable(kolom: readonly (Kolom | '')[]): boolean {
  const isRanked = kolom.includes('no_kk') && kolom.includes('desil')
  return kolom.includes('nama_lengkap') || kolom.includes('nik') || isRanked
}

/** The first record with most names of columns; when none has two, the first one with as many cells as the others. */
function findHead(records: readonly FileRecord[]): FileRecord | undefined {
  const named = records.map(({ cells }) => cells.filter((cell) => findKolom(cell) !== '').length)
  const most = Math.max(0, ...named)
  if (most >= LEAST_NAMED) return records[named.indexOf(most)]
  return records.find(({ cells }) => cells.filter((cell) => cell.trim() !== '').length > LEAST_NAMED)
}

function nikOf(columns: readonly Column[], kolom: readonly (Kolom | '')[]): Column | undefined {
  return columns[kolom.indexOf('nik')]
}

/** A column of the first records: its name and its cells. */
class Column {
  readonly judul: string
  readonly cells: readonly string[]
  readonly filled: readonly string[]

  constructor(judul: string, rows: readonly (readonly string[])[], n: number) {
    this.judul = judul
    this.cells = rows.map((cells) => readOptionalCell(cells[n]))
    this.filled = this.cells.filter((cell) => cell !== '')
  }

  /** Do most of the filled cells pass this test? */
  isMostly(test: (cell: string) => boolean): boolean {
    return (
      this.filled.length >= LEAST_CELLS && this.filled.filter(test).length >= MOST_OF * this.filled.length
    )
  }

  /** Do its cells hold something else than its name says? (`No KK` with 1, 2, 3; a village's code of the statistics office.) */
  contradicts(kolom: Kolom | '', { isDesa, thisYear }: GuessContext): boolean {
    if (kolom === 'nik' || kolom === 'no_kk')
      return this.isMostly((cell) => readDigits(cell).replace(/\D/g, '').length < 10)
    if (kolom === 'kode_desa') return this.isMostly((cell) => !isDesa(readDigits(cell)))
    if (kolom === 'tanggal_lahir') return this.isMostly((cell) => !isDate(cell, thisYear))
    if (kolom === 'nama_lengkap' || kolom === 'nama_ibu_kandung')
      return this.isMostly((cell) => /^\d+$/.test(cell))
    return false
  }

  /** What the cells alone say. Names of people say nothing: they may be those of the father. */
  meaning({ isDesa, thisYear }: GuessContext, nik: Column | undefined): Kolom | '' {
    if (this.isMostly((cell) => isSixteenDigits(readDigits(cell)))) return this.#numberKind()
    if (this.isMostly((cell) => isDesa(readDigits(cell)))) return 'kode_desa'
    if (nik && this.#isBirthOf(nik, thisYear)) return 'tanggal_lahir'
    const reads = (read: (cell: string) => number) =>
      this.isMostly((cell) => /\D/.test(cell) && read(cell) > 0)
    if (reads(jenisKelaminReader())) return 'jenis_kelamin'
    if (reads(hubunganReader('siak'))) return 'hubungan_keluarga'
    if (reads(marriageReader())) return 'status_kawin'
    return this.isMostly((cell) => /^(\+?62|0)8\d{7,11}$/.test(cell.replace(/[\s-]/g, ''))) ? 'telepon' : ''
  }

  /** The numbers of women show a NIK (their day is 41 and more); numbers that stand on several rows, a family card. */
  #numberKind(): Kolom | '' {
    const numbers = this.filled.map(readDigits)
    const isWoman = (one: string) => Number(one.slice(6, 8)) > 40 && nikBirth(one) !== null
    if (numbers.filter(isWoman).length > numbers.length / 10) return 'nik'
    return new Set(numbers).size < MOST_OF * numbers.length ? 'no_kk' : ''
  }

  #isBirthOf(nik: Column, thisYear: number): boolean {
    const dated = this.cells.flatMap((cell, n) => {
      const birth = birthIn(nik.cells[n])
      return birth && isDate(cell, thisYear) ? [{ cell, birth }] : []
    })
    const same = dated.filter(({ cell, birth }) => dayIn(cell, thisYear) === birth)
    return dated.length >= LEAST_CELLS && same.length >= MOST_OF * dated.length
  }
}

/** Day and month in a NIK, as 'month*100 + day'. */
function birthIn(nik: string | undefined): number | null {
  const number = readDigits(nik ?? '')
  const birth = isSixteenDigits(number) ? nikBirth(number) : null
  return birth && birth.bulan * 100 + birth.hari
}

function dayIn(cell: string, thisYear: number): number {
  return readTanggal(readMonthName(cell), thisYear) % 10_000
}

function isDate(cell: string, thisYear: number): boolean {
  return [cell, readMonthFirst(cell)].some((text) =>
    isFullTanggal(readTanggal(readMonthName(text), thisYear)),
  )
}

/** Are dates written month first? Days above 12 say so, and the dates in the NIKs: 07/01/1973 beside ..010773.... */
function isMonthFirst(lahir: Column, nik: Column | undefined, thisYear: number): boolean {
  let [monthFirst, dayFirst] = [0, 0]
  for (const [n, cell] of lahir.cells.entries()) {
    const turned = readMonthFirst(cell)
    if (turned === cell) continue
    const birth = birthIn(nik?.cells[n])
    const [asRead, asTurned] = [readTanggal(cell, thisYear), readTanggal(turned, thisYear)]
    if (!isFullTanggal(asRead) || asTurned % 10_000 === birth) monthFirst += Number(isFullTanggal(asTurned))
    if (!isFullTanggal(asTurned) || asRead % 10_000 === birth) dayFirst += Number(isFullTanggal(asRead))
  }
  return monthFirst > dayFirst
}

/** Code 3 is the wife on a family card and a child in the DTKS list: men with code 3 decide. */
function isDtksRelation(hubungan: Column | undefined, jenis_kelamin: Column | undefined): RelationCodes {
  const read = jenisKelaminReader()
  const third = hubungan?.cells.flatMap((cell, n) =>
    /^0*3$/.test(cell) ? [read(jenis_kelamin?.cells[n] ?? '')] : [],
  )
  const men = third?.filter((sex) => sex === 1).length ?? 0
  return men >= LEAST_CELLS && men > (third?.length ?? 0) / 5 ? 'dtks' : 'siak'
}
