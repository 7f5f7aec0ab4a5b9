import { createReadStream, readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { createGunzip } from 'node:zlib'
import { parquetReadObjects } from 'hyparquet'
import { type FileSource, readText } from '../../platform/lib/formats/csv/csv-file.ts'
import { CsvSplitter } from '../../platform/lib/formats/csv/csv-splitter.ts'
import { JENIS, type Jenis, type Column } from './columns/field-kinds.ts'

/** Files to link, and where the true matches are given (data/README.md, "Linkage sets"). */
export interface SetPadan {
  nama: string
  /** `duplikat`: finds duplicates in all files together. `tautan`: links the first file with the second. */
  jenis: 'duplikat' | 'tautan'
  /** Full paths. */
  berkas: string[]
  kebenaran: { kolom: string; pola: string | null } | null
  kolom: Column[]
}

/** A set or a file that can't be used. The message is for the author of the set. */
export class SetFault extends Error {}

/** Reads a NAME.set.json file. Its paths are relative to that file. Throws SetFault. */
export function readSetPadan(path: string): SetPadan {
  const raw: unknown = JSON.parse(readFileSync(path, 'utf8'))
  if (!isRecord(raw)) throw new SetFault('the set is not an object')
  const { jenis, berkas, kolom, kebenaran } = raw
  if (jenis !== 'duplikat' && jenis !== 'tautan') throw new SetFault('jenis is neither duplikat nor tautan')
  if (!Array.isArray(berkas) || !Array.isArray(kolom)) throw new SetFault('berkas and kolom are lists')
  if (berkas.length < (jenis === 'tautan' ? 2 : 1)) throw new SetFault('too few files')
  return {
    nama: typeof raw['nama'] === 'string' ? raw['nama'] : '',
    jenis,
    berkas: berkas.map((file) => resolve(dirname(path), String(file))),
    kebenaran: readTruth(kebenaran),
    kolom: kolom.map(readColumn),
  }
}

function readTruth(raw: unknown): SetPadan['kebenaran'] {
  if (!isRecord(raw)) return null
  return { kolom: String(raw['kolom']), pola: typeof raw['pola'] === 'string' ? raw['pola'] : null }
}

function readColumn(raw: unknown): Column {
  const jenis = isRecord(raw) ? JENIS.find((each) => each === raw['jenis']) : undefined
  if (!isRecord(raw) || jenis === undefined)
    throw new SetFault(`a column of no known kind: ${JSON.stringify(raw)}`)
  return { kolom: String(raw['kolom']), jenis: jenis satisfies Jenis }
}

function isRecord(raw: unknown): raw is Record<string, unknown> {
  return typeof raw === 'object' && raw !== null
}

/**
 * Reads the cells of the wanted columns, untrimmed, in batches of records; '' when a cell or a whole column is
 * missing.
 */
export async function* readBaris(path: string, wanted: readonly string[]): AsyncGenerator<string[][]> {
  if (path.endsWith('.parquet')) yield await readParquet(path, wanted)
  else yield* readTable(path, wanted)
}

async function readParquet(path: string, wanted: readonly string[]): Promise<string[][]> {
  const bytes = readFileSync(path)
  const file = bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.byteLength)
  const rows = await parquetReadObjects({ file, columns: [...wanted] })
  return rows.map((row: Record<string, unknown>) => wanted.map((name) => cellText(row[name])))
}

function cellText(cell: unknown): string {
  if (typeof cell === 'string') return cell
  if (typeof cell === 'number' || typeof cell === 'bigint' || typeof cell === 'boolean') return String(cell)
  return cell instanceof Date ? cell.toISOString().slice(0, 10) : ''
}

async function* readTable(path: string, wanted: readonly string[]): AsyncGenerator<string[][]> {
  let splitter: CsvSplitter | undefined
  let at: number[] = []
  for await (const text of closeUp(readText(unzipped(path)))) {
    splitter ??= new CsvSplitter(delimiterOf(text, wanted))
    let rows = splitter.push(text)
    const [header] = rows
    if (at.length === 0 && header) {
      at = findColumns(header, wanted, path)
      rows = rows.slice(1)
    }
    yield pick(rows, at)
  }
  if (splitter) yield pick(splitter.end(), at)
}

/** Removes the space between a comma and a quote. With it the quote would be read as a normal character. */
async function* closeUp(texts: AsyncIterable<string>): AsyncGenerator<string> {
  let rest = ''
  for await (const text of texts) {
    const whole = rest + text
    rest = /, ?$/.exec(whole)?.[0] ?? ''
    yield whole.slice(0, whole.length - rest.length).replaceAll(', "', ',"')
  }
  if (rest !== '') yield rest
}

function pick(rows: readonly string[][], at: readonly number[]): string[][] {
  return rows.filter(({ length }) => length > 1).map((cells) => at.map((i) => cells[i] ?? ''))
}

function findColumns(header: readonly string[], wanted: readonly string[], path: string): number[] {
  const names = header.map((name) => name.trim())
  return wanted.map((name) => {
    const at = names.indexOf(name)
    if (at < 0) throw new SetFault(`no column ${name} in ${path}`)
    return at
  })
}

function delimiterOf(text: string, wanted: readonly string[]): string {
  const line = text.slice(0, text.indexOf('\n') + 1)
  const score = (delimiter: string) =>
    line.split(delimiter).filter((name) => wanted.includes(name.replaceAll('"', '').trim())).length
  return [',', ';', '\t'].toSorted((a, b) => score(b) - score(a))[0] ?? ','
}

function unzipped(path: string): FileSource {
  if (!path.endsWith('.gz')) return path
  return () => createReadStream(path, { highWaterMark: 1 << 18 }).pipe(createGunzip({ chunkSize: 1 << 18 }))
}
