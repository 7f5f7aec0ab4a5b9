import { join } from 'node:path'
import type pg from 'pg'
import { readMigrations } from '../../../src/platform/db/schema/migrate.ts'
import { splitSql } from '../../../src/platform/db/statements/split-sql.ts'
import { root } from '../cluster.ts'

export interface Statement {
  /** `0007-penduduk` */
  file: string
  /** The statement without comments, on one line. */
  text: string
}

/** Every statement of the migrations, in order. */
export function readStatements(): Statement[] {
  return readMigrations(join(root, 'migrations')).flatMap(({ nama, sql }) =>
    splitSql(sql.replace(/--[^\n]*/g, '')).map((text) => ({
      file: nama,
      text: text.replace(/\s+/g, ' ').trim(),
    })),
  )
}

/**
 * Tables that `sebar()` distributes over a Citus cluster → the column that selects the machine; null when each
 * machine has a copy.
 */
export function readSpread(statements: readonly Statement[]): ReadonlyMap<string, string | null> {
  const calls = statements.flatMap(
    ({ text }) => /^select sebar\('([\w.]+)'(?:, '(\w+)')?\)$/.exec(text) ?? [],
  )
  const found = new Map<string, string | null>()
  for (let at = 0; at < calls.length; at += 3) found.set(calls[at + 1] ?? '', calls[at + 2] ?? null)
  for (const { text } of statements)
    for (const [, table = ''] of text.matchAll(/undistribute_table\('(\w+)'\)/g)) found.delete(table)
  for (const { text } of statements.filter((one) => one.text.includes('undistribute_table(')))
    for (const table of /moved text\[\] := array\[(.*?)\]/.exec(text)?.[1]?.match(/\w+/g) ?? [])
      found.delete(table)
  return found
}

/** A table of the schema. Partitions are represented by their parent table. */
export interface Table {
  nama: string
  rls: boolean
  kebijakan: number
  pemilik: string
  kolom: string[]
}

export interface Key {
  tabel: string
  nama: string
  /** `p` primary key, `u` unique, `f` foreign key, `x` exclusion, `i` unique index */
  jenis: string
  kolom: string[]
  /** The table that a foreign key refers to, otherwise ''. */
  menuju: string
}

const OURS = `n.nspname in ('public', 'keys')`

export async function readTables(owner: pg.Client): Promise<Table[]> {
  const { rows } = await owner.query<Table>(`
    select case n.nspname when 'public' then '' else n.nspname || '.' end || c.relname as nama,
           c.relrowsecurity as rls, pg_get_userbyid(c.relowner) as pemilik,
           (select count(*)::int from pg_policy p where p.polrelid = c.oid) as kebijakan,
           (select array_agg(a.attname::text order by a.attnum) from pg_attribute a
            where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped) as kolom
    from pg_class c join pg_namespace n on n.oid = c.relnamespace
    where ${OURS} and c.relkind in ('r', 'p') and not c.relispartition order by 1`)
  return rows
}

export async function readKeys(owner: pg.Client): Promise<Key[]> {
  const { rows } = await owner.query<Key>(`
    select c.conrelid::regclass::text as tabel, c.conname as nama, c.contype::text as jenis,
           case when c.confrelid <> 0 then c.confrelid::regclass::text else '' end as menuju,
           array(select a.attname::text from unnest(c.conkey) with ordinality k (nomor, urut)
                 join pg_attribute a on a.attrelid = c.conrelid and a.attnum = k.nomor order by k.urut) as kolom
    from pg_constraint c join pg_class t on t.oid = c.conrelid join pg_namespace n on n.oid = t.relnamespace
    where ${OURS} and c.contype in ('p', 'u', 'f', 'x') and not t.relispartition
    union all
    select t.relname, i.relname, 'i', '',
           array(select coalesce(a.attname::text, '(hitung)') from unnest(x.indkey) with ordinality k (nomor, urut)
                 left join pg_attribute a on a.attrelid = t.oid and a.attnum = k.nomor order by k.urut)
    from pg_index x join pg_class i on i.oid = x.indexrelid join pg_class t on t.oid = x.indrelid
    join pg_namespace n on n.oid = t.relnamespace
    where ${OURS} and x.indisunique and not t.relispartition
      and not exists (select from pg_constraint c where c.conindid = x.indexrelid)
    order by 1, 2`)
  return rows
}

/** Columns that an index of the table uses, in its key, expressions, condition or included columns. */
export async function readIndexedColumns(owner: pg.Client): Promise<Set<string>> {
  const { rows } = await owner.query<{ kolom: string }>(`
    select distinct t.relname || '.' || a.attname as kolom
    from pg_index x join pg_class t on t.oid = x.indrelid join pg_namespace n on n.oid = t.relnamespace
    join pg_depend d on d.objid = x.indexrelid and d.classid = 'pg_class'::regclass
      and d.refobjid = t.oid and d.refobjsubid > 0
    join pg_attribute a on a.attrelid = t.oid and a.attnum = d.refobjsubid
    where ${OURS} and not t.relispartition
    union
    select distinct t.relname || '.' || a.attname
    from pg_index x join pg_class t on t.oid = x.indrelid join pg_namespace n on n.oid = t.relnamespace
    join pg_attribute a on a.attrelid = t.oid and a.attnum = any (x.indkey)
    where ${OURS} and not t.relispartition`)
  return new Set(rows.map((row) => row.kolom))
}
