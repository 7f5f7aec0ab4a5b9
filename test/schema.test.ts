import assert from 'node:assert/strict'
import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { isSame, type Migration, readMigrations } from '../src/platform/db/schema/migrate.ts'
import { ROLES } from '../src/platform/db/schema/roles.ts'
import { root } from './support/cluster.ts'
import { createTestDatabase, type TestDatabase } from './support/database.ts'
import { bannedIn, readGlossary } from './support/repository/glossary.ts'
import { listMigrations, NO_HISTORY, readReleased, RELEASES } from './support/repository/release.ts'
import {
  type Key,
  readIndexedColumns,
  readKeys,
  readTables,
  type Table,
} from './support/repository/schema.ts'

const REGION = 'kode_kabkota'

// What is in the open within the program, each for a reason; nobody but their functions and jobs touches them.
const OPEN: Readonly<Record<string, string>> = {
  fakta_keluarga: 'what a month’s decision computes with, for the ministry alone; emptied after it',
  fakta_orang: 'as fakta_keluarga',
  fakta_pecah: 'as fakta_keluarga',
  fakta_program: 'as fakta_keluarga',
  fakta_butir: 'as fakta_keluarga',
  lembaga: 'which organisation is accredited is public',
  pendamping: 'who is accredited as a companion is public',
}

let testDb: TestDatabase
let tables: Table[]
let keys: Key[]
before(async () => {
  testDb = await createTestDatabase()
  tables = await readTables(testDb.owner)
  keys = await readKeys(testDb.owner)
})
after(() => testDb.close())

type Summed = Pick<Migration, 'nama' | 'sidik'>

/** Migrations that were changed since their release, or came later with a lower number. */
function findUnfit(released: readonly Summed[], now: readonly Summed[]): string[] {
  const last = released.at(-1)?.nama ?? ''
  const changed = released.filter(
    ({ nama, sidik }) => !now.some((one) => one.nama === nama && isSame(one, sidik)),
  )
  const early = now.filter(({ nama }) => nama < last && !released.some((one) => one.nama === nama))
  return [...changed, ...early].map(({ nama }) => nama)
}

test('a migration that was released is never changed, and new ones come after it', {
  skip: NO_HISTORY,
}, () => {
  const migrations = readMigrations(join(root, 'migrations'))
  const [first, second, third] = migrations
  assert.ok(first && second && third)
  assert.deepEqual(findUnfit([first, second], migrations), [])
  assert.deepEqual(findUnfit([first, { ...second, sidik: first.sidik }], migrations), [second.nama])
  assert.deepEqual(findUnfit([first, third], migrations), [second.nama])
  for (const { commit, name } of RELEASES.filter(({ format }) => format === 2)) {
    const released = listMigrations(commit).map((nama) => ({
      nama,
      sidik: hash('sha256', readReleased(commit, `migrations/${nama}.sql`)),
    }))
    assert.ok(released.length >= 35, name)
    assertNone(
      findUnfit(released, migrations),
      `changed after ${name}, or numbered before it: restore the file, and write a new migration with the next number`,
    )
  }
})

const regional = () => tables.filter((table) => table.kolom.includes(REGION) && !(table.nama in OPEN))
const isRegional = (nama: string) => regional().some((table) => table.nama === nama)

function assertNone(found: readonly string[], why: string): void {
  assert.equal(found.length, 0, `${why}:\n${found.join('\n')}`)
}

test('the region is the last column of every primary key', () => {
  const primary = keys.filter((key) => key.jenis === 'p' && isRegional(key.tabel))
  // written region by region, in this order; its index is read that way
  const lists = ['penetapan_butir', 'perintah']
  assertNone(
    primary
      .filter(
        (key) => key.kolom.includes(REGION) && key.kolom.at(-1) !== REGION && !lists.includes(key.tabel),
      )
      .map((key) => `${key.tabel}: ${key.kolom.join(', ')}`),
    'region first made look-ups 13 times slower',
  )
  const without = regional().filter((table) => !primary.some((key) => key.tabel === table.nama))
  assertNone(
    without.map((table) => table.nama),
    'no primary key',
  )
})

test('row-level security with a policy on every table with rows of people', async () => {
  assertNone(
    regional()
      .filter((table) => !table.rls || table.kebijakan === 0)
      .map((table) => table.nama),
    'without row-level security or policy',
  )
})

// The place that these name is not where the officer works.
const ELSEWHERE: Readonly<Record<string, string>> = {
  kantor: 'the address of an office; the officer answers for its regency',
  pindah: 'the village in the other regency',
}

test('whoever signs a row holds that duty, in that village, and the second signature is another human’s', async () => {
  const { rows } = await testDb.owner.query<{ tabel: string; aturan: string }>(
    `select conrelid::regclass::text as tabel, string_agg(pg_get_constraintdef(oid), ' ') as aturan
     from pg_constraint where contype = 'c' group by conrelid`,
  )
  const checksOf = new Map(rows.map(({ tabel, aturan }) => [tabel, aturan]))
  const missing = tables.flatMap(({ nama, kolom }) => {
    const checks = checksOf.get(nama) ?? ''
    const duties = ['tugas', 'tugas_kedua'].filter((one) => kolom.includes(one))
    const unheld = duties.filter(
      (one) =>
        !keys.some(
          (key) => key.tabel === nama && key.menuju.startsWith('penugasan') && key.kolom.includes(one),
        ),
    )
    const inVillage = !kolom.includes('tugas') || !kolom.includes('kode_desa') || nama in ELSEWHERE
    const isOther =
      !kolom.includes('petugas_kedua_id') || /petugas_(kedua_)?id <> petugas_(kedua_)?id/.test(checks)
    return [
      ...unheld.map((one) => `${nama}: ${one} is no duty that somebody holds`),
      ...(inVillage || checks.includes('starts_with(kode_desa, tugas)') ? [] : [`${nama}: any village`]),
      ...(isOther ? [] : [`${nama}: one human can sign twice`]),
    ]
  })
  assert.deepEqual(missing, [])
  assert.ok(tables.filter(({ kolom }) => kolom.includes('tugas')).length > 20)
})

test('the roles that serve own nothing, bypass nothing and belong to nobody', async () => {
  const serving = ROLES.filter((role) => role !== 'setara_migrasi')
  const { rows: strong } = await testDb.owner.query<{ rolname: string }>(
    `select rolname from pg_roles where rolname = any ($1)
     and (rolsuper or rolbypassrls or rolcreaterole or rolcreatedb or rolreplication)`,
    [ROLES],
  )
  assertNone(
    strong.map((row) => row.rolname),
    'strong roles',
  )
  const { rows: owned } = await testDb.owner.query<{ nama: string }>(
    `select classid::regclass || ' ' || objid as nama from pg_shdepend
     where deptype = 'o' and refobjid in (select oid from pg_roles where rolname = any ($1))
       and dbid = (select oid from pg_database where datname = current_database())`,
    [serving],
  )
  assertNone(
    owned.map((row) => row.nama),
    'owned by a serving role',
  )
  const { rows: members } = await testDb.owner.query<{ nama: string }>(
    `select roleid::regrole || ' to ' || member::regrole as nama from pg_auth_members
     where member in (select oid from pg_roles where rolname = any ($1))`,
    [serving],
  )
  assertNone(
    members.map((row) => row.nama),
    'memberships',
  )
  assertNone(
    tables.filter((table) => table.pemilik !== 'setara_migrasi').map((table) => table.nama),
    'not owned by setara_migrasi',
  )
})

test('no role that serves may truncate, add triggers or references, and the public reads no table of people', async () => {
  const { rows } = await testDb.owner.query<{ hak: string; tabel: string; siapa: string }>(
    `select privilege_type as hak, table_name as tabel, grantee as siapa
     from information_schema.role_table_grants where grantee = any ($1) or grantee = 'PUBLIC'`,
    [ROLES.filter((role) => role !== 'setara_migrasi')],
  )
  const strange = rows.filter((row) => ['TRIGGER', 'REFERENCES'].includes(row.hak))
  assertNone(
    strange.map((row) => `${row.siapa} ${row.hak} ${row.tabel}`),
    'strange grants',
  )
  const emptied = rows.filter((row) => row.hak === 'TRUNCATE')
  assertNone(
    emptied.map((row) => `${row.siapa} ${row.tabel}`),
    'truncate',
  )
  const read = rows.filter((row) => row.siapa === 'setara_publik' || row.siapa === 'PUBLIC')
  assertNone(
    read.filter((row) => isRegional(row.tabel)).map((row) => `${row.siapa} ${row.hak} ${row.tabel}`),
    'the public calls functions, it reads no rows',
  )
})

test('a function that lends its owner’s rights fixes its search path', async () => {
  const { rows } = await testDb.owner.query<{ nama: string }>(
    `select p.oid::regprocedure::text as nama from pg_proc p join pg_namespace n on n.oid = p.pronamespace
     where p.prosecdef and n.nspname in ('public', 'keys')
       and not exists (select from unnest(p.proconfig) as c where c like 'search\\_path=%')`,
  )
  assertNone(
    rows.map((row) => row.nama),
    'search_path is the caller’s',
  )
})

test('what identifies a person is stored encrypted or as a keyed index, never as text', async () => {
  const plain =
    /^(nik|no_kk|nama_ibu_kandung|telepon|alamat|tempat_lahir|nomor_hp|rekening|kata|bukti|catatan)$/
  const found = regional().flatMap((table) =>
    table.kolom.filter((kolom) => plain.test(kolom)).map((kolom) => `${table.nama}.${kolom}`),
  )
  assertNone(found, 'plain columns')
  const { rows } = await testDb.owner.query<{ nama: string }>(
    `select table_name || '.' || column_name as nama from information_schema.columns
     where table_schema in ('public', 'keys') and column_name ~ '_(enc|bi)$' and udt_name not in ('bytea', '_bytea')`,
  )
  assertNone(
    rows.map((row) => row.nama),
    '_enc and _bi are bytes',
  )
})

test('what changes every month is in no index', async () => {
  const indexed = await readIndexedColumns(testDb.owner)
  assert.ok(indexed.has('individu.kode_desa'), 'indexed columns are found')
  const monthly = [
    'perkara.urutan',
    'individu.status_padan',
    'padan_individu.diperiksa_pada',
    'padan_individu.kedaluwarsa',
    'individu.terdaftar_sejak',
    'desil.desil',
  ]
  assertNone(
    monthly.filter((column) => indexed.has(column)),
    'the monthly merge would not be a HOT update',
  )
  const known = new Set(tables.flatMap((table) => table.kolom.map((kolom) => `${table.nama}.${kolom}`)))
  assertNone(
    monthly.filter((column) => !known.has(column)),
    'no such column',
  )
})

/** Tables of the program itself, in English. */
const MECHANICS = /^(keys\.\w+|audit|installation|migrasi|rate_count|wilayah_edisi)$/

test('each table stands in the glossary, and columns are not named by its synonyms', () => {
  const { bannedAnywhere, bannedInData, terms } = readGlossary()
  const legal = tables.filter((table) => !MECHANICS.test(table.nama))
  assertNone(
    legal.map((table) => table.nama).filter((nama) => !terms.includes(nama)),
    'not in docs/reference/glossary.md',
  )
  const banned = [...bannedAnywhere, ...bannedInData].filter((word) => word !== 'kk')
  const found = legal.flatMap(({ nama, kolom }) =>
    [nama, ...kolom].flatMap((name) => {
      const word = bannedIn(name, banned)
      return word === undefined ? [] : `${nama}: ${name} (${word})`
    }),
  )
  assertNone(found, 'see docs/reference/glossary.md')
  const bare = tables.flatMap((table) =>
    table.kolom.filter((kolom) => /(^|_)kk($|_)/.test(kolom) && !kolom.startsWith('no_kk')),
  )
  assertNone(bare, 'KK means both the card and the head')
})

test('migrations: no SQL that opens the scope or waits for ever', () => {
  const found = readMigrations(join(root, 'migrations')).flatMap(({ nama, sql }) => {
    const code = sql.replace(/--.*$/gm, '')
    return [/bypassrls/i, /disable row level security/i, /grant all/i, /\bto public\b/i, /lock_timeout/i]
      .filter((pattern) => pattern.test(code))
      .map((pattern) => `${nama}: ${pattern.source}`)
  })
  assertNone(found, 'migrations')
  assert.ok(
    readFileSync(join(root, 'src', 'platform', 'db', 'schema', 'migrate.ts'), 'utf8').includes(
      `lock_timeout = '4s'`,
    ),
  )
})
