import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { readFileSync } from 'node:fs'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { ERASURE } from './columns.ts'
import type { Reach } from './declare.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())

/** Codes that have one meaning in every table. */
const CODES = /^(kode_(kabkota|kecamatan|desa|wilayah)(_\w+)?|periode|peran|tugas|program)$/

/** Every column, and whether it can hold anything: no list of values, closed pattern or foreign key binds it. */
async function readColumns(): Promise<Map<string, boolean>> {
  const { rows } = await testDb.owner.query<{
    tabel: string
    kolom: string
    isText: boolean
    rules: string[]
  }>(
    `select c.oid::regclass::text as tabel, a.attname as kolom,
       format_type(a.atttypid, null) ~ '^(text|char|json|bytea|xml|tsvector)' and a.attgenerated = '' as "isText",
       array(select pg_get_constraintdef(k.oid) from pg_constraint k
         where k.conrelid = c.oid and a.attnum = any (k.conkey) and k.contype in ('c', 'f')) as rules
     from pg_class c join pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
     where c.relkind in ('r', 'p') and not c.relispartition
       and (c.relnamespace::regnamespace::text in ('public', 'keys') or a.attname = 'payload')`,
  )
  return new Map(
    rows.map(({ tabel, kolom, isText, rules }) => [
      `${tabel}.${kolom}`,
      isText && !CODES.test(kolom) && !rules.some((rule) => isBinding(rule, kolom)),
    ]),
  )
}

function isBinding(rule: string, kolom: string): boolean {
  if (rule.startsWith('FOREIGN KEY')) return true
  if (rule.includes(' OR ') || rule.includes('CASE')) return false
  const pattern = new RegExp(`\\(${kolom} ~ '(.*?)'::text`).exec(rule)?.[1]
  if (pattern) return /^\^.*\$$/.test(pattern) && !/\[\^|\\S|\.[*+]/.test(pattern.replaceAll('\\.', ''))
  return new RegExp(`^CHECK \\(\\(${kolom} (= ANY \\(ARRAY|= ')|\\(${kolom} <@ ARRAY`).test(rule)
}

function columnsOf({ keyed, expires, rewritten, mentions, custom, stays, nobody }: Reach): string[] {
  const lists = [
    ...Object.values(keyed ?? {}),
    expires?.columns,
    mentions?.column,
    custom?.columns,
    stays,
    nobody,
  ]
  return [
    ...lists.flatMap((list) => list?.split(' ') ?? []),
    ...Object.keys({ ...rewritten?.to, ...mentions?.also }),
  ]
}

const DECLARED = Object.entries(ERASURE).flatMap(([table, reach]) =>
  columnsOf(reach).map((one) => `${table}.${one}`),
)

async function findUndeclared(): Promise<string[]> {
  return [...(await readColumns())].flatMap(([name, isFree]) =>
    isFree && !DECLARED.includes(name) ? [name] : [],
  )
}

test('every column that can hold text or bytes declares how erasure reaches it', async () => {
  assert.deepEqual(await findUndeclared(), [], 'declare these in src/records/individu/erasure')
})

test('a new column is noticed, unless a check leaves no room for a name in it', async () => {
  const before = await findUndeclared()
  await testDb.owner.query(`create table contoh (
    bebas text check (bebas ~ '\\S'), surel text check (surel ~ '^[^@]+@.+$'), isi jsonb, gambar bytea, daftar text[],
    kadang text check (kadang = 'a' or bebas = 'b'), pilihan text check (pilihan in ('a', 'b')),
    kode text check (kode ~ '^[0-9]{4}$'), jumlah integer)`)
  const added = (await findUndeclared()).filter((name) => !before.includes(name))
  await testDb.owner.query('drop table contoh')
  assert.deepEqual(
    added.toSorted(),
    ['bebas', 'daftar', 'gambar', 'isi', 'kadang', 'surel'].map((one) => `contoh.${one}`),
  )
})

test('each declared column exists, and each expiry names a job that runs by itself', async () => {
  const columns = await readColumns()
  assert.deepEqual(
    DECLARED.filter((name) => !columns.has(name)),
    [],
  )
  const jobs = readFileSync(new URL('../../../../docs/reference/jobs.md', import.meta.url), 'utf8')
  for (const { expires } of Object.values(ERASURE))
    if (expires) assert.match(jobs, new RegExp(`\`${expires.job}\` \\| (\\d\\d:\\d\\d daily|every)`))
})
