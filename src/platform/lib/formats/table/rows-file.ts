import { Type } from 'typebox'
import { Compile } from 'typebox/compile'
import { checkLimit, LIMITS } from '../../limits.ts'
import { type FileRecord, type FileSource, readChunks } from '../csv/csv-file.ts'
import { FormatFault } from './table-fault.ts'
import type { TableFile } from './table-file.ts'

/**
 * A table as the records that were read from it, whatever its format was: what erasure stores in place of a file. After these
 * first bytes, which no text has, come lines of JSON: the sheets, then one line for each record, behind the number of its sheet.
 */
export const ROWS_START = '\xffSetara rows 1\n'

const Column = Type.Integer({ minimum: 0, maximum: LIMITS.columns * 2 })
const Columns = Type.Array(Column, { maxItems: LIMITS.columns * 2 })
const Cells = Type.Array(Type.String(), { maxItems: LIMITS.columns * 2 })
const Head = Compile(
  Type.Object({
    format: Type.Enum(['csv', 'xlsx', 'ods', 'xls', 'html']),
    sheets: Type.Array(
      Type.Object({ nama: Type.String(), isHidden: Type.Boolean(), hiddenColumns: Columns }),
      {
        maxItems: LIMITS.sheets,
      },
    ),
  }),
)
const Row = Compile(
  Type.Object({
    baris: Type.Integer({ minimum: 0, maximum: LIMITS.rows }),
    cells: Cells,
    replaced: Type.Optional(Type.Object({ cells: Cells, gone: Type.String() })),
    isCut: Type.Optional(Type.Boolean()),
    isHidden: Type.Optional(Type.Literal(true)),
    numbers: Type.Optional(Type.Array(Type.Integer())),
    struck: Type.Optional(Type.Array(Type.Integer())),
    merged: Type.Optional(Columns),
    spans: Type.Optional(Type.Array(Type.Tuple([Type.Integer(), Type.Integer()]))),
  }),
)

/** Writes the table piece by piece; memory use does not grow with its rows. */
export async function* writeRowsFile({ format, sheets }: TableFile): AsyncGenerator<Buffer> {
  const about = sheets.map(({ nama, isHidden, hiddenColumns }) => ({ nama, isHidden, hiddenColumns }))
  yield Buffer.from(ROWS_START, 'latin1')
  yield Buffer.from(`${JSON.stringify({ format, sheets: about })}\n`)
  for (const [n, sheet] of sheets.entries())
    for await (const batch of sheet.read())
      yield Buffer.from(batch.map((record) => `${n} ${JSON.stringify(withinLimits(record))}\n`).join(''))
}

/** What is written must pass the checks of reading, also a cell that was joined from several. */
function withinLimits(record: FileRecord): FileRecord {
  const { cells, replaced } = record
  return {
    ...record,
    cells: cutCells(cells),
    replaced: replaced && { ...replaced, cells: cutCells(replaced.cells) },
  }
}

function cutCells(cells: readonly string[]): string[] {
  return Array.from(cells, (cell: string | undefined) =>
    (cell ?? '').replaceAll('\0', '').slice(0, LIMITS.cellCharacters),
  )
}

/** Anybody can upload such bytes, so each line is checked. Throws FormatFault and LimitProblem, also while a sheet is read. */
export async function openRowsFile(source: FileSource): Promise<TableFile> {
  const head = parseLine(await readHeadLine(source))
  if (!Head.Check(head)) throw damaged()
  const sheets = head.sheets.map((sheet, n) => ({ ...sheet, read: () => readSheet(source, `${n} `) }))
  return { format: head.format, sheets }
}

async function readHeadLine(source: FileSource): Promise<string> {
  const first: string[] = []
  for await (const lines of readLines(source)) if (first.push(...lines.slice(0, 2)) >= 2) break
  return first[1] ?? ''
}

async function* readSheet(source: FileSource, start: string): AsyncGenerator<FileRecord[]> {
  let last = -1
  for await (const lines of readLines(source)) {
    const batch: FileRecord[] = []
    for (const line of lines) {
      if (!line.startsWith(start)) continue
      const record = parseLine(line.slice(start.length))
      if (!Row.Check(record) || record.baris <= last) throw damaged()
      for (const cell of record.cells) checkLimit('cellCharacters', cell.length, { baris: record.baris })
      last = record.baris
      batch.push(record)
    }
    if (batch.length > 0) yield batch
  }
}

async function* readLines(source: FileSource): AsyncGenerator<string[]> {
  const decoder = new TextDecoder()
  let rest = ''
  for await (const chunk of readChunks(source)) {
    const lines = (rest + decoder.decode(chunk, { stream: true })).split('\n')
    rest = lines.pop() ?? ''
    checkLimit('jsonBytes', rest.length)
    yield lines
  }
  if (rest !== '') throw damaged()
}

function parseLine(line: string): unknown {
  // no cell holds this character, and the database refuses it
  if (/(?<!\\)(\\\\)*\\u0000/.test(line)) throw damaged()
  try {
    return JSON.parse(line)
  } catch {
    throw damaged()
  }
}

function damaged(): FormatFault {
  return new FormatFault('rusak', 'tabel')
}
