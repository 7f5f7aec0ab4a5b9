import { createHash } from 'node:crypto'
import { promisify } from 'node:util'
import { constants, zstdCompress, zstdDecompress } from 'node:zlib'
import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { COLUMNS } from '../../../platform/db/schema/columns.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { withNumbers } from '../../../core/aturan/numbers.ts'
import type { ProgramFile } from '../../../core/aturan/file/program-file.ts'
import { FACT_TABLES, replaceTable } from './facts.ts'
import type { Scope } from '../scope.ts'
import type { Listed, MonthRules } from '../programs.ts'
import { inRegency } from '../../../platform/db/citus.ts'

/** Version of the rules in this folder; those of the programmes are in their files. Increase it when the same facts may give different lines. */
export const RULES = 6

/** The versions whose lists can be computed again. */
export const REPEATABLE_RULES: readonly number[] = [5, RULES]

export type Which = Pick<Scope, 'kode_kabkota' | 'periode' | 'daerah'>

/** What penetapan_fakta and penetapan_ulang call a list: a regency's own has its programme after the month. */
export function nameOfList({ periode, daerah }: Which): string {
  return daerah ? `${periode} ${daerah}` : periode
}

/** What a list was computed from, besides its facts. */
export interface Saved extends Pick<Scope, 'benih' | 'lalu'> {
  aturan: number
  dtks: ProgramFile
  program: (Omit<Listed, 'rule'> & { file: ProgramFile })[]
}

const [compress, decompress] = [promisify(zstdCompress), promisify(zstdDecompress)]
/** Most of it are random ids, which no effort makes smaller. */
const QUICK = { params: { [constants.ZSTD_c_compressionLevel]: 1 } }
/** Bytes that are sealed as one piece, at least. */
const PIECE = 4_000_000

/**
 * Keeps everything that a regency's list is computed from, so that it can be computed again when the register has changed
 * (repeat-list.ts). Returns the SHA-256 of it. Sealed, because it says who is pregnant or has a disability.
 */
export async function saveFacts(act: Act, scope: Scope, { dtks, programs }: MonthRules): Promise<string> {
  const { benih, lalu, kode_kabkota } = scope
  const periode = nameOfList(scope)
  const program = programs.map(({ rule, ...listed }) => ({ ...listed, file: rule.file }))
  const saved: Saved = { aturan: RULES, benih, lalu, dtks: dtks.file, program }
  const hash = createHash('sha256')
  let next = 0
  const save = async (pieces: readonly Buffer[]) => {
    for (const piece of pieces) hash.update(piece)
    const rows = pieces.map(async (piece, n) => {
      const urutan = next + n
      const isi_enc = sealer(act, scope, urutan).seal(await compress(piece, QUICK))
      return { periode, urutan, isi_enc, kode_kabkota }
    })
    next += pieces.length
    await insertRows(act.tx, 'penetapan_fakta', await Promise.all(rows))
  }
  await save([Buffer.from(JSON.stringify(saved))])
  for (const table of FACT_TABLES)
    for await (const lines of readLines(act, scope, table))
      await save([...split(lines)].map((piece) => Buffer.concat([Buffer.from(`${table}\n`), piece])))
  return hash.digest('hex')
}

type FactTable = (typeof FACT_TABLES)[number]

const ORDER: Readonly<Record<FactTable, readonly [string, ...string[]]>> = {
  fakta_orang: ['keluarga_id', 'individu_id'],
  fakta_keluarga: ['keluarga_id'],
  fakta_pecah: ['keluarga_id', 'asal_id'],
  fakta_program: ['id', 'program', 'hal', 'asal_id', 'dari'],
}
/** Rows that are read at once, about. A large regency has millions. */
const AT_ONCE = 500_000

/** The rows of a table as PostgreSQL copies them, one a line, always in the same order. */
async function* readLines({ tx }: Act, { kode_kabkota }: Scope, table: FactTable): AsyncGenerator<Buffer> {
  const columns = ORDER[table].map((name) => sql.ref(name))
  const [id] = columns
  const { rows: count } = await sql<{ n: number }>`
    select count(*)::int as n from ${sql.table(table)} where kode_kabkota = ${kode_kabkota}`.execute(tx)
  for (const { from, to } of partsOf(count[0]?.n ?? 0)) {
    const { rows } = await sql<{ isi: Buffer }>`copy (
      select * from ${sql.table(table)}
      where kode_kabkota = ${sql.lit(kode_kabkota)} and ${id} >= ${sql.lit(from)}
        ${to === null ? sql`` : sql`and ${id} < ${sql.lit(to)}`}
      order by ${sql.join(columns)}) to stdout`.execute(tx)
    for (const { isi } of rows) yield isi
  }
}

/** Splits so many random ids into parts: each begins with `from` and ends before `to`. */
export function partsOf(count: number): { from: string; to: string | null }[] {
  const parts = Math.ceil(count / AT_ONCE)
  const start = (part: number) => {
    const digits = Math.floor((part / parts) * 0x10000).toString(16)
    return `${digits.padStart(4, '0')}0000-0000-0000-0000-000000000000`
  }
  return Array.from({ length: parts }, (_, part) => ({
    from: start(part),
    to: part + 1 < parts ? start(part + 1) : null,
  }))
}

/** Pieces of whole lines, without the last line break. */
function* split(lines: Buffer): Generator<Buffer> {
  for (let from = 0; from < lines.length;) {
    const end = lines.indexOf('\n', Math.min(from + PIECE, lines.length - 1))
    yield lines.subarray(from, end)
    from = end + 1
  }
}

/** Fills the tables of facts with what was kept. Returns null when nothing was, or another version of the program kept it. */
export function loadFacts(act: Act, where: Which): Promise<Loaded | null> {
  return fillFacts(
    act,
    where,
    readPieces((read) => read(act), where),
  )
}

export interface Loaded {
  scope: Scope
  rules: MonthRules
}

/** What saveFacts kept, in its order. `run` gives the transaction for each piece. */
export async function* readPieces(
  run: (read: (act: Act) => Promise<Buffer | null>) => Promise<Buffer | null>,
  where: Which,
): AsyncGenerator<Buffer> {
  for (let urutan = 0; ; urutan += 1) {
    const piece = await run((act) => readPiece(act, where, urutan))
    if (piece === null) return
    yield piece
  }
}

/** As loadFacts, from pieces that may come from elsewhere. */
export async function fillFacts(
  act: Pick<Act, 'tx'>,
  where: Which,
  pieces: AsyncGenerator<Buffer>,
): Promise<Loaded | null> {
  const first = await pieces.next()
  if (first.done) return null
  const { aturan, benih, lalu, dtks, program } = JSON.parse(first.value.toString()) as Saved
  if (!REPEATABLE_RULES.includes(aturan)) return null
  for (const table of FACT_TABLES) await replaceTable(act, table)
  for await (const piece of pieces) {
    const [table = '', ...lines] = piece.toString().split('\n')
    await insertLines(act, table, lines)
  }
  const programs = program.map(({ file, ...listed }) => ({ ...listed, rule: withNumbers({ file }, {}) }))
  return {
    scope: { ...where, benih, lalu, keluar: [], aturan },
    rules: { dtks: withNumbers({ file: dtks }, {}), programs },
  }
}

/** Inserts rows as they were copied out, one a line. */
export async function insertLines(
  { tx }: Pick<Act, 'tx'>,
  table: string,
  lines: readonly string[],
): Promise<void> {
  const known = FACT_TABLES.find((name) => name === table)
  const width = known ? Object.keys(COLUMNS[known]).length : 0
  const rows = lines.map((line) => widen(line, width))
  await sql`
    insert into ${sql.table(table)}
    select (t.baris).* from (
      select baris::${sql.table(table)} as baris from unnest(${rows}::text[]) baris offset 0) t`.execute(tx)
}

/** A copied line as the text of a record. Version 0.9.1 kept records. */
function recordOf(line: string): string {
  const cells = line.split('\t').map((cell) => (cell === '\\N' ? '' : `"${cell.replaceAll('"', '""')}"`))
  return `(${cells.join()})`
}

/** A line as a record of this width. Facts that an earlier version kept lack the columns that were added since. */
function widen(line: string, width: number): string {
  const isRecord = line.startsWith('(')
  const missing = Math.max(0, width - line.split(isRecord ? ',' : '\t').length)
  return `${(isRecord ? line : recordOf(line)).slice(0, -1)}${','.repeat(missing)})`
}

async function readPiece(act: Act, where: Which, urutan: number): Promise<Buffer | null> {
  const { rows } = await sql<{ isi_enc: Buffer }>`
    select isi_enc from penetapan_fakta
    where kode_kabkota = ${where.kode_kabkota} and periode = ${nameOfList(where)} and urutan = ${urutan}`.execute(
    act.tx,
  )
  const [row] = rows
  return row ? decompress(sealer(act, where, urutan).open(row.isi_enc)) : null
}

function sealer({ keystore }: Act, where: Which, urutan: number) {
  const id = `${where.kode_kabkota} ${nameOfList(where)} ${urutan}`
  const key = keystore.sharedKey('penetapan_fakta', id)
  const cell = { table: 'penetapan_fakta', column: 'isi_enc', id }
  return {
    seal: (bytes: Buffer) => keystore.encryptField(key, cell, bytes),
    open: (sealed: Buffer) => keystore.decryptBytes(key, cell, sealed),
  }
}

/** Regency and list, joined by a space, of all facts that are still kept. */
export async function listSavedFacts({ tx }: Pick<Act, 'tx'>): Promise<string[]> {
  const { rows } = await sql<{ key: string }>`
    select kode_kabkota || ' ' || periode as key from penetapan_fakta where urutan = 0 and ${inRegency(tx)}`.execute(
    tx,
  )
  return rows.map((row) => row.key)
}
