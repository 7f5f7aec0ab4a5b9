import { isDate, NOT_A_DATE, readTanggal } from '../../platform/lib/date.ts'
import { isWellFormed } from '../../platform/lib/fields/nik.ts'
import {
  type Fault,
  type ReadRow,
  readRows,
  refuseRows,
  type TableKind,
  type TableRow,
  type WrongRow,
} from '../../core/table/read-table.ts'
import { type Ciri, QUESTIONS, type Question, READ_CIRI } from './ciri.ts'
import { readCount, requireSound, type Wrong } from './read-upload.ts'
import { VISIT_RESULTS, type VisitResult } from './results.ts'
import type { Identity } from './survei-store.ts'
import type { Reading } from '../../core/table/table-reading.ts'
import type { RowPlace } from '../../core/table/table-gather.ts'
import { isSeenOnSheet } from '../../core/table/sheet-answers.ts'

export const FILE = 'berkas_wawancara'
const OF_FAMILY = ['hasil', 'miskin', 'setuju', 'no_kk'] as const
const OF_MEMBER = ['nama', 'nik', 'tanggal_lahir'] as const
export const ANSWER_COLUMNS = [...OF_FAMILY, ...OF_MEMBER, ...QUESTIONS] as const
type Column = (typeof ANSWER_COLUMNS)[number] | 'blok' | 'nomor'
export const MOST_MEMBERS = 30
export const MOST_LETTERS = 200

/** What came of the visit to one family. `placeOf`: where a field of it stands in what was sent. */
export interface Interview extends Identity {
  blok: number
  nomor: number
  hasil: VisitResult
  miskin: boolean | null
  setuju: boolean | null
  ciri: Ciri
  placeOf(field: 'nomor' | 'miskin' | 'setuju' | 'nama' | Question): string
}

export const INTERVIEW_TABLE: TableKind<Column> = {
  field: FILE,
  columns: ['blok', 'nomor', 'hasil', 'miskin', 'setuju', 'nama'],
  others: ['no_kk', 'nik', 'tanggal_lahir', ...QUESTIONS],
  headings: {
    nama: 'namaanggota namalengkap',
    // a plain "umur" or "jenis kelamin" is a member's
    kelamin_kepala:
      'jeniskelaminkepala jeniskelaminkepalakeluarga kelaminkepalakeluarga jkkepala jeniskelaminkrt jkkrt',
    umur_kepala: 'umurkepalakeluarga usiakepala usiakepalakeluarga umurkrt usiakrt',
    ada_disabilitas: 'anggotadisabilitas adaanggotadisabilitas adapenyandangdisabilitas',
  },
  missing: 'galat.kolom_wawancara',
}

const EXPECTED = {
  kelamin_kepala: 'galat.kelamin_kepala',
  umur_kepala: 'galat.umur_kepala',
  ada_disabilitas: 'galat.nol_satu',
} as const

const YES_NO: ReadonlyMap<string, boolean> = new Map([
  ['1', true],
  ['ya', true],
  ['0', false],
  ['tidak', false],
])

/**
 * Reads a table with a row for each member of a family; the family's own columns need to be filled in only one of them.
 * `blank`: the rows of families that were not visited yet. On a sheet, a fault holds only its own family. Problem masukan.tidak_sah.
 */
export async function readWawancara(
  reading: Reading<Column>,
  today: string,
  judge: (one: Interview) => Wrong[],
) {
  const sizes = new Map<string, number>()
  const read = await readRows(reading, INTERVIEW_TABLE, {
    skips: 'onSheet',
    kinds: { blok: 'number', nomor: 'number', nik: 'identity', no_kk: 'identity', tanggal_lahir: 'birth' },
    check(row, fault) {
      sizes.set(familyOf(row), (sizes.get(familyOf(row)) ?? 0) + 1)
      checkRow(row, fault, today)
    },
  })
  const { rows: table, wrong, account } = read
  const filled = table.filter((row) => ANSWER_COLUMNS.some((column) => row[column] !== ''))
  const families = Map.groupBy(filled, familyOf)
  const sound = Map.groupBy(table, familyOf)
  const joined = [...families].map(([key, rows]) => {
    const faults: Wrong[] = []
    const found = joinRows(rows, faults)
    return {
      rows,
      found,
      faults,
      judged: found.flatMap(judge),
      isWhole: sound.get(key)?.length === sizes.get(key),
    }
  })
  const { kept = [], held = [] } = Object.groupBy(joined, ({ faults, judged, isWhole }) =>
    isWhole && faults.length + judged.length === 0 ? 'kept' : 'held',
  )
  // a row whose family is in doubt may be the missing member of any other
  const isStray =
    wrong.some(({ faults }) => faults.some(({ column }) => column === 'blok' || column === 'nomor')) ||
    held.some(
      ({ found, judged, isWhole }) =>
        (isWhole && found.length === 0) || judged[0]?.[1] === 'galat.tidak_terundi',
    )
  if (isStray || kept.length === 0 || !isSeenOnSheet(reading.answers)) {
    refuseRows(reading, { field: FILE }, { sound: 0, wrong })
    for (const step of ['faults', 'judged'] as const)
      requireSound(
        FILE,
        joined,
        held.flatMap((one) => one[step]),
      )
  }
  const waiting = held.flatMap(({ rows, faults, judged, isWhole }) =>
    rows.map((row) => holdRow(row, isWhole ? [...faults, ...judged] : [])),
  )
  return {
    list: kept.flatMap(({ found }) => found),
    wrong: [...wrong, ...waiting].sort((a, b) => a.lembar.localeCompare(b.lembar) || a.baris - b.baris),
    account,
    blank: table.length - filled.length,
  }
}

function familyOf(row: TableRow<Column>): string {
  return `${readCount(row.blok)}/${readCount(row.nomor)}`
}

/** A row of a family with faults, with those that are its own. */
function holdRow(row: ReadRow<Column>, ofFamily: readonly Wrong[]): WrongRow {
  const { at, baris, lembar } = row
  const own = ANSWER_COLUMNS.flatMap((column) =>
    ofFamily.flatMap(([place, galat]) =>
      place === `${at}.${column}` ? { column, cell: row[column], galat } : [],
    ),
  )
  const beside = { column: 'nomor', cell: row.nomor, galat: 'galat.sekeluarga_keliru' }
  return { at, baris, lembar, faults: own.length > 0 ? own : [beside] }
}

function checkRow(row: TableRow<Column>, fault: Fault<Column>, today: string): void {
  for (const column of ['blok', 'nomor'] as const)
    if (readCount(row[column]) === null) fault(column, 'galat.bulat')
  if (row.hasil !== '' && !readResult(row.hasil)) fault('hasil', 'galat.hasil_wawancara')
  for (const column of ['miskin', 'setuju'] as const)
    if (row[column] !== '' && readYesNo(row[column]) === null) fault(column, 'galat.nol_satu')
  for (const column of QUESTIONS)
    if (READ_CIRI[column](row[column]) === undefined) fault(column, EXPECTED[column])
  for (const column of ['no_kk', 'nik'] as const)
    if (row[column] !== '' && !isWellFormed(row[column])) fault(column, 'galat.enam_belas')
  if (row.nama === '' && row.nik + row.tanggal_lahir !== '') fault('nama', 'galat.required')
  if (row.nama.length > MOST_LETTERS) fault('nama', 'galat.maxLength')
  if (readTanggal(row.tanggal_lahir, Number(today.slice(0, 4))) === NOT_A_DATE)
    fault('tanggal_lahir', 'galat.lahir_survei')
  else if (row.tanggal_lahir > today) fault('tanggal_lahir', 'galat.belum_terjadi')
}

function joinRows(
  rows: readonly ReadRow<Column>[],
  faults: Wrong[],
): (Interview & { rows: readonly RowPlace[] })[] {
  const [first] = rows
  if (!first) return []
  const agreed = <T>(column: Column, read: (cell: string) => T): T | null => {
    const [said, ...again] = rows.filter((row) => row[column] !== '' && read(row[column]) !== null)
    if (!said) return null
    const other = again.find((row) => read(row[column]) !== read(said[column]))
    if (other) faults.push([`${other.at}.${column}`, 'galat.beda_sekeluarga'])
    return read(said[column])
  }
  const hasil = agreed('hasil', readResult)
  if (!hasil) faults.push([`${first.at}.hasil`, 'galat.hasil_wawancara'])
  const named = rows.filter((row) => row.nama !== '')
  const extra = named[MOST_MEMBERS]
  if (extra) faults.push([`${extra.at}.nama`, 'galat.maxItems'])
  const family = {
    blok: readCount(first.blok) ?? 0,
    nomor: readCount(first.nomor) ?? 0,
    miskin: agreed('miskin', readYesNo),
    setuju: agreed('setuju', readYesNo),
    no_kk: agreed('no_kk', String),
    ciri: {
      kelamin_kepala: agreed('kelamin_kepala', READ_CIRI.kelamin_kepala) ?? null,
      umur_kepala: agreed('umur_kepala', READ_CIRI.umur_kepala) ?? null,
      // it may be answered for each member
      ada_disabilitas:
        rows.some((row) => READ_CIRI.ada_disabilitas(row.ada_disabilitas)) ||
        (agreed('ada_disabilitas', READ_CIRI.ada_disabilitas) ?? null),
    },
    anggota: named.map((row) => ({
      nama_lengkap: row.nama,
      nik: row.nik || null,
      // a year alone links nobody
      tanggal_lahir: isDate(row.tanggal_lahir) ? row.tanggal_lahir : null,
    })),
    placeOf: (field: Column) => `${(rows.find((row) => row[field] !== '') ?? first).at}.${field}`,
  }
  return hasil ? [{ ...family, hasil, rows }] : []
}

function readResult(cell: string): VisitResult | undefined {
  return VISIT_RESULTS.find((hasil) => hasil === cell.toLowerCase().replace(/\.$/, '').replace(/\s+/g, '_'))
}

function readYesNo(cell: string): boolean | null {
  return YES_NO.get(cell.toLowerCase().replace(/[.,]0*$/, '')) ?? null
}
