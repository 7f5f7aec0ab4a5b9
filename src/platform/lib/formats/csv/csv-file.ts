import { isAscii } from 'node:buffer'
import { createReadStream } from 'node:fs'
import { checkLimit, LIMITS, LimitProblem } from '../../limits.ts'
import { FormatFault } from '../table/table-fault.ts'
import { CsvFault, CsvSplitter } from './csv-splitter.ts'

/**
 * One record of a table file. `baris` is the row number that a spreadsheet shows (a quoted line break does not
 * count).
 */
export interface FileRecord {
  baris: number
  cells: string[]
  /** The file ends within this record: no line break follows, and cells are missing. */
  isCut?: boolean
  /** The row is hidden, by a filter or by hand. */
  isHidden?: true
  /** The columns whose cell has the type number. A date is not among them. */
  numbers?: number[]
  /** The columns whose text is struck through, wholly or in part. */
  struck?: number[]
  /** The columns whose text comes from a merged cell that begins in a row above. */
  merged?: number[]
  /** Cells that are merged across columns. The text stands in the first. */
  spans?: [first: number, last: number][]
  /** Where a reader has put each cell of the row as it was sent. */
  movedTo?: readonly number[]
  /** The person in whose place the row names another, and what a remark says has become of them. */
  replaced?: { cells: string[]; gone: string } | undefined
}

/** A file path, or a function that reads the bytes from the beginning each time it is called. */
export type FileSource = string | (() => AsyncIterable<Buffer>)

const CHUNK_BYTES = 256 * 1024
const DELIMITERS = [',', ';', '\t', '|'] as const
/** So many records show the delimiter: titles may stand above the names of the columns. */
const FIRST_RECORDS = 20
/** They usually lie within so much text. */
const FIRST_CHARACTERS = 16 * 1024
const SEPARATOR_LINE = /^sep=(.)\r?\n/i
/** A first line that ends with CR alone, as in a spreadsheet's "CSV (Macintosh)" format. */
const CR_LINE = /^[^\r\n]*\r[^\r\n]/
/** No text has this character; a disk or a network that failed leaves it. */
const HOLE = '\0'
const NOT_BLANK = /[^\s,;|]/
/** What spreadsheets and editors write here. Among all encodings, a few accents would pass for Japanese or Turkish. */
const ENCODINGS = ['utf-8', 'utf-16-le', 'utf-16-be', 'windows-1252']
/** The byte order mark, accents and punctuation of UTF-8. Windows-1252 has a letter for every byte, and would read them as "Ã©". */
const UTF8_SIGN = /\xef\xbb\xbf|[\xc2\xc3][\x80-\xbf]|\xe2\x80/

/**
 * Reads a CSV file in batches; memory use does not grow with the file. The delimiter is the comma, semicolon, tab
 * or bar for which `countKnown` returns the most on one of the first records. A first line `sep=;` is an Excel setting, not a
 * record.
 * @throws CsvFault when a quote is never closed, or a part of the file is lost; FormatFault; LimitProblem
 */
export async function* readCsv(
  source: FileSource,
  countKnown: (cells: readonly string[]) => number,
): AsyncGenerator<FileRecord[]> {
  let splitter: CsvSplitter | undefined
  let hasCrLines = false
  let [baris, width] = [0, 0]
  const number = (rows: string[][]): FileRecord[] => {
    checkLimit('rows', baris + rows.length)
    const records = rows.map((cells) => checkRecord({ baris: ++baris, cells }))
    width = rows.at(-1)?.length ?? width
    return records
  }
  for await (const decoded of readText(source)) {
    if (!splitter) hasCrLines = CR_LINE.test(decoded)
    const piece = hasCrLines ? decoded.replaceAll('\r', '\n') : decoded
    let text = piece
    if (!splitter) {
      const start = beginCsv(piece, countKnown)
      splitter = new CsvSplitter(start.delimiter)
      text = start.text
    }
    const hole = text.indexOf(HOLE)
    yield number(splitter.push(hole < 0 ? text : text.slice(0, hole)))
    if (hole >= 0) throw new CsvFault('hole', baris + 1)
  }
  const before = width
  const [last] = number(splitter?.end() ?? [])
  if (last) yield [last.cells.length < before ? { ...last, isCut: true } : last]
}

function checkRecord(record: FileRecord): FileRecord {
  const { baris, cells } = record
  if (cells.length > LIMITS.columns) {
    // a spreadsheet writes a delimiter for each column that was ever coloured
    cells.length = Math.max(LIMITS.columns, cells.findLastIndex((cell) => cell !== '') + 1)
    checkLimit('columns', cells.length, { baris })
  }
  for (const cell of cells) {
    if (cell.length <= LIMITS.cellCharacters) continue
    if (cell.includes('\n')) throw new CsvFault('record_too_long', baris)
    throw new LimitProblem('cellCharacters', { baris, kolom: cells.indexOf(cell) + 1 })
  }
  return record
}

function beginCsv(piece: string, countKnown: (cells: readonly string[]) => number) {
  const separator = SEPARATOR_LINE.exec(piece)
  if (separator?.[1]) return { delimiter: separator[1], text: piece.slice(separator[0].length) }
  let best: { delimiter: string; score: number } = { delimiter: ',', score: -1 }
  for (const delimiter of DELIMITERS) {
    const records = firstRecords(piece, delimiter)
    const known = Math.max(0, ...records.map((cells) => countKnown(cells.slice(0, LIMITS.columns))))
    const score = known * 1_000 + Math.min(usualWidth(records), 999)
    if (score > best.score) best = { delimiter, score }
  }
  return { delimiter: best.delimiter, text: piece }
}

/** The first records that are not blank. */
function firstRecords(piece: string, delimiter: string): string[][] {
  const split = (text: string): string[][] =>
    new CsvSplitter(delimiter)
      .push(text)
      .filter((cells) => cells.some((cell) => NOT_BLANK.test(cell)))
      .slice(0, FIRST_RECORDS)
  const records = split(piece.slice(0, FIRST_CHARACTERS))
  return records.length === FIRST_RECORDS ? records : split(`${piece.slice(0, CHUNK_BYTES)}\n`)
}

/** The number of cells that most of these records have. Titles may outnumber the rows of a short table. */
function usualWidth(records: readonly string[][]): number {
  const groups = [...Map.groupBy(records, (cells) => cells.length)]
  const hasTable = groups.some(([width, same]) => width > 2 && same.length * 3 > records.length)
  const rows = groups.filter(([width]) => width > 1 || !hasTable)
  return rows.toSorted(([, one], [, other]) => other.length - one.length)[0]?.[0] ?? 0
}

/**
 * The text of a file in pieces, without the byte order mark. The first piece that is not ASCII shows its encoding.
 * @throws FormatFault for a file that mixes encodings
 */
export async function* readText(source: FileSource): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined
  for await (const bytes of joinCut(readChunks(source))) {
    if (!decoder && !isAscii(bytes)) {
      const { chardet } = await import('jschardet')
      const { encoding } = chardet.detect(bytes, { includeEncodings: ENCODINGS, maxBytes: bytes.length })
      // it names no encoding for bytes with control characters, which the caller judges
      decoder = new TextDecoder(encoding?.replace('16-', '16') ?? 'windows-1252', { fatal: true })
    }
    yield decoder ? decodePiece(decoder, bytes) : bytes.toString('latin1')
  }
  if (decoder) decodePiece(decoder)
}

/** Without bytes it ends the text. */
function decodePiece(decoder: InstanceType<typeof TextDecoder>, bytes?: Buffer): string {
  if (decoder.encoding === 'windows-1252' && UTF8_SIGN.test(bytes?.toString('latin1') ?? ''))
    throw new FormatFault('huruf_rusak', 'UTF-8')
  try {
    return decoder.decode(bytes, { stream: bytes !== undefined })
  } catch {
    throw new FormatFault('huruf_rusak', decoder.encoding.toUpperCase())
  }
}

/** Joins a chunk that may end within a character to the next one. */
async function* joinCut(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let held: Buffer | null = null
  for await (const chunk of chunks) {
    const bytes: Buffer = held ? Buffer.concat([held, chunk]) : chunk
    held = held || isAscii(chunk.subarray(-1)) ? null : chunk
    if (!held) yield bytes
  }
  if (held) yield held
}

/** The bytes of a file from the beginning. */
export function readChunks(source: FileSource): AsyncIterable<Buffer> {
  return typeof source === 'string' ? createReadStream(source, { highWaterMark: CHUNK_BYTES }) : source()
}
