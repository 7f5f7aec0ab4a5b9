import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import { csvLine } from '../../platform/lib/formats/csv/csv-write.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { barisReader } from './read/row.ts'
import { describeFinding, formatAdvice, type Galat, placeColumns } from './check/finding.ts'
import { readHeader } from '../../core/table/vocabulary/header.ts'
import type { RelationCodes } from '../../core/penduduk/cells/code-tables.ts'
import { kodeCells, readMask } from './read/values/codes.ts'
import type { Tujuan } from './check/check-types.ts'
import type { ReadRecords } from './read/open-file.ts'

export interface ResultInput {
  records: ReadRecords
  /** For a stored import: also a record without cells for each person who was erased. */
  withErased?: ReadRecords
  /** Secret rows that their sender no longer reads. They have no cells either. */
  hidden?: ReadonlySet<number>
  /** How many records were checked. */
  jumlah: number
  kamus: RelationCodes
  /** What the file is for; by default proposals. */
  tujuan?: Tujuan
  /** The date of the check, 'YYYY-MM-DD'. */
  tanggal: string
  wilayah: Pick<WilayahList, 'read'>
  /** The codes of the records from `first` to `last` as bits, by record number. */
  masksOf(first: number, last: number): Promise<ReadonlyMap<number, number>>
  /** The rows that are not stored because it is not sure whom they mean. */
  doubted?: ReadonlySet<number>
  /** For a stored import: the tickets of its records, to be given to the people. */
  tiketOf?(first: number, last: number): Promise<ReadonlyMap<number, string>>
}

export const RESULT_HEAD: readonly string[] = ['baris', 'kode', 'temuan', 'penjelasan']

const DOUBTED_ROW = 'Baris ini tidak disimpan selama belum dipastikan siapa orangnya.'
const HIDDEN_ROW = 'Baris ini rahasia, jadi isinya tidak ditampilkan lagi.'
const ERASED_ROW = 'Data orang ini sudah dihapus.'
/** Every row has as many cells as the head, so what stands behind the last column is told with the findings. */
const SURPLUS = 'Di kanan kolom terakhir tertulis:'

/**
 * The original file, record by record, with additional columns in front: `baris, kode, temuan, penjelasan`, and the
 * ticket if it was stored. Yields batches of rows; the first row is the header.
 */
export async function* resultRows(input: ResultInput): AsyncGenerator<string[][]> {
  let describe: ((mask: number, cells: readonly string[]) => Galat[]) | null = null
  let width = 0
  let columns = 0
  for await (const batch of (input.withErased ?? input.records)()) {
    const rows: string[][] = []
    const [first, last] = [batch[0]?.baris ?? 0, batch.at(-1)?.baris ?? 0]
    const masks = await input.masksOf(first, last)
    const tiket = await input.tiketOf?.(first, last)
    for (const record of batch) {
      if (describe && record.cells.length === 0) {
        const why = input.hidden?.has(record.baris) ? HIDDEN_ROW : ERASED_ROW
        rows.push([String(record.baris), '', '', why, ...Array.from({ length: width }, () => '')])
        continue
      }
      if (describe) {
        const front = resultFront(record, masks.get(record.baris) ?? 0, describe, input)
        const surplus = record.cells.slice(columns).filter((cell) => cell.trim() !== '')
        if (surplus.length > 0) front.push(`${front.pop()} ${SURPLUS} ${surplus.join('; ')}`.trim())
        const cells = Array.from({ length: columns }, (_, n) => record.cells[n] ?? '')
        rows.push([...front, ...(tiket ? [tiket.get(record.baris) ?? ''] : []), ...cells])
        continue
      }
      describe = describer(record.cells, input)
      const tiketHead = tiket ? ['tiket'] : []
      columns = record.cells.length
      width = tiketHead.length + columns
      rows.push([...RESULT_HEAD, ...tiketHead, ...record.cells])
    }
    yield rows
  }
}

/** The same as CSV text for a spreadsheet. Row number and codes are not quoted, as in KODE.md "Output". */
export async function* resultCsv(input: ResultInput): AsyncGenerator<string> {
  for await (const rows of resultRows(input))
    yield rows
      .map(([baris, kode, temuan, ...cells]) => `${baris},${kode},${temuan},${csvLine(cells)}`)
      .join('')
}

function resultFront(
  { baris, cells }: FileRecord,
  mask: number,
  describe: (mask: number, cells: readonly string[]) => Galat[],
  { tujuan = 'usulan', doubted }: ResultInput,
): string[] {
  const { kode, temuan } = kodeCells(readMask(mask, tujuan))
  const isDoubted = doubted?.has(baris)
  const found = mask === 0 ? [] : describe(mask, cells)
  const sentences = found.map((one) => `[${one.kode}] ${one.kolom}: ${formatAdvice(one, found, isDoubted)}`)
  return [String(baris), kode, temuan, (isDoubted ? [DOUBTED_ROW, ...sentences] : sentences).join(' ')]
}

function describer(head: readonly string[], { kamus, tanggal, wilayah, tujuan = 'usulan' }: ResultInput) {
  const header = readHeader(head)
  if (!header) return () => []
  const read = barisReader(header, kamus, Number(tanggal.slice(0, 4)))
  const context = { places: placeColumns(head, header), tujuan, wilayah }
  return (mask: number, cells: readonly string[]) => describeFinding(mask, read(cells), cells, context)
}
