import { isAscii, isUtf8 } from 'node:buffer'
import { createReadStream } from 'node:fs'
import { checkLimit, LIMITS, LimitProblem } from '../../limits.ts'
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

export type TextEncoding = 'utf-8' | 'windows-1252' | 'utf-16le' | 'utf-16be'

/** An encoding, or how to detect it once a byte is not ASCII. Detecting reads the whole file, and a page needs only its start. */
type LazyEncoding = TextEncoding | (() => Promise<TextEncoding>)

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
const HIGH_CONTROLS = /[\x80-\x9f]/g
/** The characters that Windows-1252 has where Latin-1 has control characters. */
const WINDOWS_1252 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ'

/**
 * Detects UTF-8 with or without a byte order mark, UTF-16 with one, otherwise Windows-1252 (KODE.md "Reading the
 * file").
 */
export async function detectEncoding(source: FileSource): Promise<TextEncoding> {
  let rest: Buffer = Buffer.alloc(0)
  let isFirst = true
  for await (const chunk of readChunks(source)) {
    if (isFirst && chunk[0] === 0xff && chunk[1] === 0xfe) return 'utf-16le'
    if (isFirst && chunk[0] === 0xfe && chunk[1] === 0xff) return 'utf-16be'
    isFirst = false
    const bytes = rest.length > 0 ? Buffer.concat([rest, chunk]) : chunk
    const end = completeLength(bytes)
    if (!isUtf8(bytes.subarray(0, end))) return 'windows-1252'
    rest = Buffer.from(bytes.subarray(end))
  }
  return rest.length === 0 ? 'utf-8' : 'windows-1252'
}

/**
 * Reads a CSV file in batches; memory use does not grow with the file. The delimiter is the comma, semicolon, tab
 * or bar for which `countKnown` returns the most on one of the first records. A first line `sep=;` is an Excel setting, not a
 * record.
 * @throws CsvFault when a quote is never closed, or a part of the file is lost; LimitProblem
 */
export async function* readCsv(
  source: FileSource,
  encoding: LazyEncoding,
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
  for await (const decoded of readText(source, encoding)) {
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

/** The text of a file in pieces, without the byte order mark. */
export async function* readText(source: FileSource, encoding: LazyEncoding): AsyncGenerator<string> {
  let detect = typeof encoding === 'string' ? null : encoding
  let decoder = decoderOf(typeof encoding === 'string' ? encoding : 'utf-8')
  let isFirst = true
  for await (const chunk of readChunks(source)) {
    const bytes = isFirst && hasUtf8Mark(chunk) ? chunk.subarray(3) : chunk
    isFirst = false
    if (detect && !isAscii(bytes)) {
      const detected = await detect()
      if (detected !== 'utf-8') decoder = decoderOf(detected)
      detect = null
    }
    // until another byte comes, the text is ASCII and needs no decoder
    if (detect) yield bytes.toString('latin1')
    else yield decoder ? decoder.decode(bytes, { stream: true }) : decodeWindows1252(bytes)
  }
  const last = decoder?.decode() ?? ''
  if (last !== '') yield last
}

function decoderOf(encoding: TextEncoding): InstanceType<typeof TextDecoder> | undefined {
  return encoding === 'windows-1252' ? undefined : new TextDecoder(encoding)
}

function hasUtf8Mark(bytes: Buffer): boolean {
  return bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf
}

function decodeWindows1252(bytes: Buffer): string {
  const text = bytes.toString('latin1')
  return text.replace(HIGH_CONTROLS, (char) => WINDOWS_1252[char.charCodeAt(0) - 0x80] ?? char)
}

/** The bytes of a file from the beginning. */
export function readChunks(source: FileSource): AsyncIterable<Buffer> {
  return typeof source === 'string' ? createReadStream(source, { highWaterMark: CHUNK_BYTES }) : source()
}

/** How many of these bytes form complete UTF-8 characters: a chunk may end in the middle of one. */
function completeLength(bytes: Buffer): number {
  for (let back = 1; back <= 3 && back <= bytes.length; back += 1) {
    const byte = bytes[bytes.length - back] ?? 0
    if (byte < 0x80) break
    if (byte < 0xc0) continue
    const length = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2
    return length > back ? bytes.length - back : bytes.length
  }
  return bytes.length
}
