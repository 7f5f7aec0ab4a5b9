import type pg from 'pg'

interface Column {
  tabel: string
  kolom: string
  tipe: string
  /** The type's name in SQL. */
  sql: string
  larik: boolean
  boleh_kosong: boolean
  punya_bawaan: boolean
  dihitung: boolean
}

/** The tables whose row types code or tests use. Plain SQL needs none; add a table here to use Kysely's builder on it. */
const TYPED = new Set([
  'anomali',
  'fakta_orang',
  'individu',
  'jendela_hari',
  'penerima_berkas',
  'penetapan_program',
  'penilaian',
  'perkara',
  'sms_dialog',
  'sms_tujuan',
  'unduhan',
  'usul_tindakan',
])

const TYPES: Record<string, string> = {
  bool: 'boolean',
  int2: 'number',
  int4: 'number',
  float4: 'number',
  float8: 'number',
  timestamptz: 'Date',
  bytea: 'Buffer',
  jsonb: 'Json',
  json: 'Json',
}

const HEAD = `// Generated from the migrated schema by \`npm run setara -- tabel\`. Do not edit.
import type { ColumnType, Generated, GeneratedAlways } from 'kysely'

export type JsonValue = string | number | boolean | null | JsonValue[] | { [key: string]: JsonValue }
/** Read as a value, written as its JSON text (pg would write an array as a PostgreSQL array). */
export type Json = ColumnType<JsonValue, string, string>
`

const COLUMNS_HEAD = `// Generated from the migrated schema by \`npm run setara -- tabel\`. Do not edit.

/** The type of each column as SQL spells it, for bulk writes. */
export const COLUMNS = {
`

/** Generates the text of src/platform/db/schema/columns.ts. */
export async function printColumns(owner: pg.Client): Promise<string> {
  const tables = Map.groupBy(await readColumns(owner), (row) => row.tabel)
  const types = new Set([...tables.values()].flatMap((columns) => columns.map((column) => column.sql)))
  const body = [...tables].map(
    ([tabel, columns]) =>
      `  ${key(tabel)}: {\n${columns.map(({ kolom, sql }) => `    ${kolom}: '${sql}',\n`).join('')}  },\n`,
  )
  const union = [...types].toSorted().map((type) => `\n  | '${type}'`)
  return `${COLUMNS_HEAD}${body.join('')}} as const\n\nexport type ColumnType =${union.join('')}\n`
}

/**
 * Generates the text of src/platform/db/schema/tables.ts: one interface per table of `TYPED`, with the column names of the
 * database. int8, numeric, dates and ranges are text.
 */
export async function printTables(owner: pg.Client): Promise<string> {
  const typed = (await readColumns(owner)).filter((row) => TYPED.has(row.tabel))
  const tables = Map.groupBy(typed, (row) => row.tabel)
  const interfaces = [...tables].map(
    ([tabel, columns]) => `export interface ${pascal(tabel)} {\n${columns.map(printColumn).join('')}}\n`,
  )
  const all = [...tables.keys()].map((tabel) => `  ${key(tabel)}: ${pascal(tabel)}\n`).join('')
  return `${[HEAD, ...interfaces, `export interface DB {\n${all}}`].join('\n')}\n`
}

async function readColumns(owner: pg.Client): Promise<Column[]> {
  const { rows } = await owner.query<Column>(`
    select case n.nspname when 'public' then '' else n.nspname || '.' end || c.relname as tabel, a.attname as kolom, coalesce(e.typname, t.typname) as tipe,
           format_type(a.atttypid, null) as sql,
           t.typelem <> 0 and t.typlen = -1 as larik, not a.attnotnull as boleh_kosong,
           a.atthasdef or a.attidentity <> '' as punya_bawaan,
           a.attgenerated <> '' or a.attidentity = 'a' as dihitung
    from pg_class c join pg_namespace n on n.oid = c.relnamespace
    join pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
    join pg_type t on t.oid = a.atttypid
    left join pg_type e on e.oid = t.typelem and t.typlen = -1
    where n.nspname in ('public', 'keys') and c.relkind in ('r', 'p') and not c.relispartition
    order by n.nspname desc, c.relname collate "C", a.attnum`)
  return rows
}

function printColumn(column: Column): string {
  const base = TYPES[column.tipe] ?? 'string'
  const list = column.larik ? `${base}[]` : base
  const nullable = column.boleh_kosong ? `${list} | null` : list
  if (column.dihitung) return `  ${column.kolom}: GeneratedAlways<${nullable}>\n`
  if (base === 'Json' && column.boleh_kosong) return `  ${column.kolom}: Json | null\n`
  if (column.punya_bawaan) return `  ${column.kolom}: Generated<${nullable}>\n`
  return `  ${column.kolom}: ${nullable}\n`
}

/** The name of a table in another schema contains a dot, so it needs quotes. */
function key(tabel: string): string {
  return tabel.includes('.') ? `'${tabel}'` : tabel
}

function pascal(snake: string): string {
  return snake.replace(/(^|_|\.)([a-z0-9])/g, (_, __, letter: string) => letter.toUpperCase())
}
