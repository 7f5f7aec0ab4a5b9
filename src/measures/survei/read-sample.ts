import { type FileRecord, readCsv } from '../../platform/lib/formats/csv/csv-file.ts'
import { CsvFault } from '../../platform/lib/formats/csv/csv-splitter.ts'
import { explainFault, FormatFault } from '../../platform/lib/formats/table/table-fault.ts'
import { isBlankRecord, findHead } from '../../platform/lib/formats/table/table-head.ts'
import { type Ciri, type Question, QUESTIONS, READ_CIRI } from './ciri.ts'
import { designOf, type SampleRow } from './estimate.ts'

/** What is wrong with an analyst's file, with its row and column. */
export class SampleFault extends Error {}

/** `kelompok`: the row's value in the column that the estimates are split by. */
export type FileRow = SampleRow & { baris: number; kelompok: string }

const COLUMNS = ['strata', 'psu', 'bobot', 'miskin', 'penerima']
const EXPECTED: Readonly<Record<Question, string>> = {
  kelamin_kepala: 'harus L, P, atau kosong',
  umur_kepala: 'harus umur dalam tahun, dari 10 sampai 120, atau kosong',
  ada_disabilitas: 'harus 0, 1, atau kosong',
}
const NUMBER = /^\+?(\d+(?:[.,]\d*)?|[.,]\d+)(e[-+]?\d+)?$/i
const THOUSANDS = /^\s*[1-9]\d{0,2}[.,]\d{3}\s*$/
const SHOWN_LETTERS = 40

/** Reads the input of `setara survei hitung` (docs/reference/survey.md). Throws SampleFault at the first fault. `notes`: what may be misread. */
export async function readSample(
  path: string,
  menurut: string | null,
): Promise<{ rows: FileRow[]; notes: string[] }> {
  const all = await readRecords(path)
  const first = findHead(all, findColumn)?.baris ?? 0
  const [head, ...records] = all.filter(({ baris }) => baris >= first)
  const headings = head?.cells.map((cell) => cell.trim()) ?? []
  const names = headings.map((one) => nameOf(one, headings))
  const split = menurut === null ? null : nameOf(menurut, headings)
  const wanted = [
    ...COLUMNS,
    ...(split === null ? [] : [split]),
    ...['fpc', ...QUESTIONS].filter((name) => names.includes(name)),
  ]
  const missing = wanted.filter((name) => !names.includes(name))
  if (missing.length > 0) throw new SampleFault(`Baris judul tidak memuat kolom ${missing.join(', ')}.`)
  const twice = wanted.find((name) => names.indexOf(name) !== names.lastIndexOf(name))
  if (twice !== undefined) throw new SampleFault(`Baris judul memuat kolom ${twice} dua kali.`)
  if (records.length === 0) throw new SampleFault('Tidak ada baris data di bawah baris judul.')
  const rows = records.map((record) => readRow(record, names, split))
  checkPopulations(rows)
  return { rows, notes: [...noteLikeStrata(rows), ...noteThousands(records, names.indexOf('bobot'))] }
}

/** `Umur Kepala` is `umur_kepala`, unless another of the `headings` is exactly that. */
function nameOf(heading: string, headings: readonly string[] = []): string {
  const plain = heading
    .trim()
    .toLowerCase()
    .replace(/[\s-]+/g, '_')
  const isKnown = [...COLUMNS, ...QUESTIONS].includes(plain) && !headings.includes(plain)
  return isKnown ? plain : heading.trim()
}

/** Strata whose names differ only in case, accents or marks. They count as different, which may be a typing error. */
export function noteLikeStrata(rows: readonly { strata: string }[]): string[] {
  const plainOf = (nama: string) =>
    nama
      .normalize('NFKD')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]/gu, '')
  const alike = Map.groupBy(new Set(rows.map(({ strata }) => strata)), plainOf)
  return [...alike.values()]
    .filter((names) => names.length > 1)
    .map((names) => `Strata ${JSON.stringify(names)} dihitung terpisah. Bila sama, samakan tulisannya.`)
}

/** 1.200 beside 850 is read as a fraction, though no weight shows that its mark is a decimal one. */
function noteThousands(records: readonly FileRecord[], at: number): string[] {
  return ['.', ','].flatMap((mark) => {
    const marked = records.filter(({ cells }) => cells[at]?.includes(mark))
    const mayBeGrouped = marked.every(({ cells }) => THOUSANDS.test(cells[at] ?? ''))
    if (!marked[0] || !mayBeGrouped || marked.length === records.length) return []
    return `Di baris ${marked[0].baris}, kolom bobot: "${marked[0].cells[at]}" dibaca sebagai pecahan. Bila ribuan, hapus pemisahnya.`
  })
}

function findColumn(heading: string): string {
  return COLUMNS.find((one) => one === nameOf(heading)) ?? ''
}

function countKnown(cells: readonly string[]): number {
  return cells.filter(findColumn).length
}

/** The records that are not blank. */
async function readRecords(path: string): Promise<FileRecord[]> {
  try {
    const batches = await Array.fromAsync(readCsv(path, countKnown))
    return batches.flat().filter((record) => !isBlankRecord(record))
  } catch (error) {
    if (error instanceof FormatFault) throw new SampleFault(explainFault(error)?.pesan)
    if (!(error instanceof CsvFault)) throw error
    throw new SampleFault(`Berkas terpotong, atau tanda kutip tidak ditutup, di baris ${error.baris}.`)
  }
}

function readRow({ baris, cells }: FileRecord, names: readonly string[], menurut: string | null): FileRow {
  const cellOf = (name: string) => cells[names.indexOf(name)]?.trim() ?? ''
  const wrong = (name: string, expected: string) => faultAt(baris, name, cellOf(name), expected)
  const text = (name: string) => {
    if (cellOf(name) === '') throw wrong(name, 'harus diisi')
    return cellOf(name)
  }
  const answer = (name: string) => {
    if (!['', '0', '1'].includes(cellOf(name))) throw wrong(name, 'harus 0, 1, atau kosong')
    return cellOf(name) === '' ? null : cellOf(name) === '1'
  }
  const said = <Q extends Question>(name: Q): Ciri[Q] => {
    const value = READ_CIRI[name](cellOf(name))
    if (value === undefined) throw wrong(name, EXPECTED[name])
    return value
  }
  const bobot = readPositive(cellOf('bobot'))
  if (bobot === null) throw wrong('bobot', 'harus angka di atas nol, tanpa pemisah ribuan')
  const row = {
    baris,
    strata: text('strata'),
    psu: text('psu'),
    bobot,
    miskin: answer('miskin'),
    penerima: answer('penerima'),
    ciri: {
      kelamin_kepala: said('kelamin_kepala'),
      umur_kepala: said('umur_kepala'),
      ada_disabilitas: said('ada_disabilitas'),
    },
    kelompok: menurut === null ? '' : cellOf(menurut),
  }
  // a decimal comma without quotes moves every later cell to the wrong column
  const extra = cells.findIndex((cell, at) => at >= names.length && cell.trim() !== '')
  if (extra >= 0) throw faultAt(baris, `ke-${extra + 1}`, cells[extra] ?? '', 'tidak punya judul')
  if (!names.includes('fpc')) return row
  const fpc = readPositive(cellOf('fpc'))
  if (fpc === null || !Number.isInteger(fpc)) throw wrong('fpc', 'harus bilangan bulat di atas nol')
  return { ...row, fpc }
}

function readPositive(cell: string): number | null {
  const value = NUMBER.test(cell) ? Number(cell.replace(',', '.')) : 0
  return value > 0 && Number.isFinite(value) ? value : null
}

function checkPopulations(rows: readonly FileRow[]): void {
  const design = designOf(rows)
  const firstOf = new Map(rows.toReversed().map((row) => [row.strata, row]))
  const other = rows.find(({ strata, fpc }) => fpc !== firstOf.get(strata)?.fpc)
  if (other) {
    const expected = `harus sama dengan baris ${firstOf.get(other.strata)?.baris} dari strata yang sama`
    throw faultAt(other.baris, 'fpc', String(other.fpc), expected)
  }
  for (const { baris, strata, fpc = Infinity } of rows) {
    const sampled = design.get(strata)?.psu.size ?? 0
    if (fpc < sampled)
      throw faultAt(baris, 'fpc', String(fpc), `harus paling sedikit ${sampled}, jumlah PSU strata ini`)
  }
}

function faultAt(baris: number, column: string, cell: string, expected: string): SampleFault {
  const shown = JSON.stringify(cell.slice(0, SHOWN_LETTERS))
  return new SampleFault(`Di baris ${baris}, kolom ${column}: ${shown} ${expected}.`)
}
