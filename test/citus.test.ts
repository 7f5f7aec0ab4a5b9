import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from './support/database.ts'
import { readKeys, readSpread, readStatements, readTables } from './support/repository/schema.ts'
import { listFiles, readSource } from './support/repository/source.ts'

// What a Citus cluster refuses, held without one: each of these was refused by a real one (docs/manual/cluster.md).

const testDb = await createTestDatabase()
after(() => testDb.close())
const statements = readStatements()
const spread = readSpread(statements)
const tables = await readTables(testDb.owner)
const keys = await readKeys(testDb.owner)
const program = listFiles()
  .filter((path) => /^src\/.*(?<!\.test)\.tsx?$/.test(path))
  .map(readSource)

/** On the coordinator and known to Citus, so they may point to a table that each machine has. */
const OF_SIGN_IN = [
  'mitra_kunci',
  'pendamping_daftar',
  'pendamping_kunci',
  'pendamping_sesi',
  'petugas_kunci',
  'petugas_perangkat',
  'petugas_sesi',
  'petugas_token',
  'petugas_undangan',
  'tanda_kunci',
  'tantangan',
]
const OF_LOG = ['log_checkpoint', 'log_keadaan', 'log_leaf', 'log_selisih', 'log_sequencer', 'log_tile']
const OF_ALL = [
  'angka',
  'angka_berjalan',
  'berkas',
  'berkas_aturan',
  'corong_berjalan',
  'indikator',
  'indikator_batas',
  'tanggapan',
]

/** Kept on the coordinator alone, each for a reason. */
const LOCAL: Readonly<Record<string, string>> = {
  ...Object.fromEntries([...OF_SIGN_IN, ...OF_LOG].map((name) => [name, 'written while a worker is down'])),
  ...Object.fromEntries(OF_ALL.map((name) => [name, 'each regency would need each worker'])),
  jam_laptop: 'the clock of a machine that is no cluster',
  rilis: 'the releases that have served the whole database',
  cadangan: 'backups of the whole database, recorded where they are made',
  gangguan: 'about the installation, and needed while a worker is down',
  installation: 'asked when the program starts',
  isian: 'found by a hash: spread by it, each regency would need each worker',
  'keys.fingerprint': 'asked when the program starts',
  'keys.installation_key': 'asked when the program starts; only a cluster has it',
  migrasi: 'asked when the program starts',
  nik_indeks: 'found by a hash, as isian',
  nomor_penguji: 'found by a hash, as isian',
  pertolongan: 'found by a hash, as isian, and often of no known regency',
  pertolongan_rekaman: 'lies with its request',
  pesan_terkirim: 'belongs to the queue',
  pesan_dijawab: 'found by a hash, as isian',
  pesan_laporan: 'lies with its request',
  rate_count: 'rate limits: written by one function, which runs there',
  sambungan: 'how services outside answered: one row for each',
  senyap: 'found by a hash, as isian',
  sms_dialog: 'found by a hash, as isian',
  tiket_gagal: 'wrong PINs: written by one function, which runs there',
  wilayah_edisi: 'asked when the program starts',
}

function assertNone(found: readonly string[], why: string): void {
  assert.equal(found.length, 0, `${why}:\n${found.join('\n')}`)
}

/** Asks the catalogue for names of what must not be. */
async function ask(text: string): Promise<string[]> {
  const { rows } = await testDb.owner.query<{ nama: string }>(text)
  return rows.map((row) => row.nama)
}

test('each table is spread by its region or copied to each machine; the others have their reason', () => {
  const known = new Set([...spread.keys(), ...Object.keys(LOCAL)])
  assertNone(
    tables.map((table) => table.nama).filter((nama) => !known.has(nama)),
    'call sebar() after `create table`',
  )
  assert.ok([...spread.values()].filter((column) => column === 'kode_kabkota').length > 30)
})

test('a table is spread right after it was made: keys and policies come later', () => {
  const early = statements.flatMap(({ file, text }, at) => {
    const name = /^create (?:unlogged )?table ([\w.]+) \(/.exec(text)?.[1]
    if (name === undefined || !spread.has(name)) return []
    const end = statements.findIndex((later, n) => n > at && later.text.startsWith(`select sebar('${name}'`))
    const between = statements.slice(at + 1, end).map((one) => one.text)
    const isPart = (one: string) =>
      /^do |^create (unique )?index |^create table \w+ partition of |^alter table \w+ alter column \w+ set st/.test(
        one,
      )
    return between.every(isPart) ? [] : `${file}: ${name}`
  })
  assertNone(early, 'something stands between `create table` and sebar()')
})

test('a unique or primary key holds the column that its table is spread by', () => {
  const broken = keys.filter((key) => {
    const column = spread.get(key.tabel)
    return 'puxi'.includes(key.jenis) && column && !key.kolom.includes(column)
  })
  assertNone(
    broken.map((key) => `${key.tabel}.${key.nama}`),
    'no machine knows the rows of the others',
  )
})

test('a foreign key points to a row on the same machine: of the same region, or of a table that each machine has', () => {
  const broken = keys.filter(({ jenis, tabel, menuju, kolom }) => {
    if (jenis !== 'f') return false
    const [from, to] = [spread.get(tabel), spread.get(menuju)]
    if ([...OF_SIGN_IN, ...OF_ALL].includes(tabel) && to === null) return false
    if (from === undefined || to === undefined) return from !== to
    return to !== null && !(from === to && kolom.includes(to))
  })
  assertNone(
    broken.map((key) => `${key.tabel}.${key.nama} to ${key.menuju}`),
    'its row may lie elsewhere',
  )
})

test('who writes a table that each machine has may write the tables that it points to: they are locked with it', async () => {
  const { rows } = await testDb.owner.query<{ tabel: string; siapa: string }>(
    `select distinct table_name as tabel, grantee as siapa from information_schema.role_table_grants
     where privilege_type in ('INSERT', 'UPDATE', 'DELETE') and grantee <> 'setara_migrasi'`,
  )
  const mayWrite = new Set(rows.map((row) => `${row.siapa} ${row.tabel}`))
  const copied = keys.filter((key) => key.jenis === 'f' && spread.get(key.tabel) === null)
  const broken = copied.flatMap(({ tabel, menuju }) =>
    rows
      .filter((row) => row.tabel === tabel && !mayWrite.has(`${row.siapa} ${menuju}`))
      .map((row) => `${row.siapa} writes ${tabel}, which points to ${menuju}`),
  )
  assertNone(broken, 'spread the first table by a column of its own, or drop the key')
})

test('there are no triggers, and the region is neither computed nor ever changed', async () => {
  assertNone(
    await ask(`select tgrelid::regclass || '.' || tgname as nama from pg_trigger
      where not tgisinternal and tgrelid::regclass::text !~ '^pg_dist_'`),
    'triggers',
  )
  assertNone(
    await ask(`select attrelid::regclass::text as nama from pg_attribute
      where attname = 'kode_kabkota' and attgenerated <> ''`),
    'a computed region',
  )
  assertNone(
    await ask(`select distinct table_name || ' by ' || grantee as nama from information_schema.column_privileges
      where column_name = 'kode_kabkota' and privilege_type = 'UPDATE' and grantee <> 'setara_migrasi'
        and table_name not like 'fakta\\_%'`),
    'may move a row to another region',
  )
})

test('a policy reads no table, and asks of no function whether it is null', async () => {
  const { rows } = await testDb.owner.query<{ nama: string; isi: string }>(
    `select polrelid::regclass || '.' || polname as nama,
       concat_ws(' ', pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid)) as isi
     from pg_policy p join pg_class c on c.oid = p.polrelid where c.relnamespace <> 'graphile_worker'::regnamespace`,
  )
  const find = (pattern: RegExp) => rows.filter((row) => pattern.test(row.isi)).map((row) => row.nama)
  assertNone(find(/\bselect\b/i), 'a policy with a sub-select')
  assertNone(
    await ask(`select polrelid::regclass || '.' || polname as nama from pg_policy where not polpermissive`),
    'a restrictive policy: the other machines take it for a permissive one, which opens the table',
  )
  assertNone(
    find(/[)\]] IS (NOT )?(NULL|TRUE|FALSE)/),
    '`f() is null`: write a function that says it, as oleh_pendamping()',
  )
})

test('a function that takes arguments and reads tables is written in plpgsql', async () => {
  const functions = statements.flatMap(({ file, text }) => {
    const name = /^create (?:or replace )?function (\w+)\((?!\))/.exec(text)?.[1]
    const reads = /\b(from|join|into|update) (public\.|keys\.)?([a-z_]+)/g
    const names = [...text.matchAll(reads)].map(
      (match) => `${match[2] === 'keys.' ? 'keys.' : ''}${match[3]}`,
    )
    return name && / language sql /.test(text) && names.some((table) => spread.has(table))
      ? [`${file}: ${name}`]
      : []
  })
  assertNone(functions, 'language sql: its arguments do not reach the other machines')
})

test('a function reads no table when its body is `return ...`, or when a policy or a check calls it', async () => {
  const own = `p.pronamespace in ('public'::regnamespace, 'keys'::regnamespace)`
  assertNone(
    await ask(`select distinct p.proname as nama from pg_proc p
      join pg_depend d on d.classid = 'pg_proc'::regclass and d.objid = p.oid and d.refclassid = 'pg_class'::regclass
      where p.prosqlbody is not null and ${own}`),
    'write it in plpgsql: Citus looks for the text of the body',
  )
  assertNone(
    await ask(`select distinct p.proname as nama from pg_proc p
      join pg_depend d on d.refclassid = 'pg_proc'::regclass and d.refobjid = p.oid
        and d.classid in ('pg_policy'::regclass, 'pg_constraint'::regclass)
      where p.prosrc ~* '\\mfrom\\M' and ${own}`),
    'copy the value into the row, under a foreign key: the machine that holds a row asks no other table',
  )
})

test('a spread table is altered in one way at a time, and only in ways that reach each machine', () => {
  const ways =
    /^alter table [\w.]+ (add constraint|drop constraint|add column|drop column|alter column \w+ (set|drop) (not null|default)|enable row level security)/
  const seen = new Set<string>()
  const broken = statements.flatMap(({ file, text }) => {
    const made = /^select sebar\('([\w.]+)'/.exec(text)?.[1]
    if (made !== undefined) seen.add(made)
    const altered = /^alter table ([\w.]+) /.exec(text)?.[1]
    if (altered === undefined || !seen.has(altered)) return []
    const isOne = (text.match(/\b(add|drop) constraint\b/g) ?? []).length <= 1
    const isUnnamed = / add column .*\b(check|references|unique|primary key)\b/.test(text)
    return ways.test(text) && isOne && !isUnnamed ? [] : `${file}: ${text.slice(0, 90)}`
  })
  assertNone(broken, 'alter it before sebar(), or one constraint a statement, apart from its column')
})

/** Stretches of SQL in the program's templates that begin with `start`, up to the end of the template. */
function sqlOf(start: RegExp): { path: string; text: string }[] {
  return program.flatMap(({ path, text }) =>
    [...text.matchAll(start)].map(({ index }) => {
      const from = text.slice(index)
      return { path, text: from.slice(0, from.search(/`\s*[.,;)]/)).replace(/\s+/g, ' ') }
    }),
  )
}

test('the program, too, adds a constraint in a statement of its own', () => {
  const found = sqlOf(/`alter table /g).filter(({ text }) => /, (add|drop) constraint\b/.test(text))
  assertNone(
    found.map(({ path }) => path),
    'two statements in one transaction',
  )
})

test('rows made by a function or read from other machines are written by insertRows(): `insert ... select` becomes COPY, which policies forbid', () => {
  // policies don't hold the owner, and the tables of a month's facts have none
  const isFree = (path: string) => /\/load-[\w-]+\.ts$|^src\/platform\/db\/|\/saved-facts\.ts$/.test(path)
  const made = /\b(unnest|json\w*_(populate|to)_\w+|generate_series|gen_random_uuid|random)\(/
  const isFromElsewhere = (text: string) => {
    const [, into = '', from = ''] = /^insert into (\w+)\b.*? select .*? from (\w+)/.exec(text) ?? []
    return spread.has(into) && spread.has(from) && spread.get(into) !== spread.get(from)
  }
  const found = sqlOf(/insert into/g).filter(
    ({ path, text }) => !isFree(path) && (made.test(text) || isFromElsewhere(text)),
  )
  assertNone(
    found.map(({ path, text }) => `${path}: ${text.slice(0, 90)}`),
    'use insertRows()',
  )
})

test('a case compares in each `when`: `case x when y` reaches the other machines without its x', () => {
  const found = program.filter(
    ({ path, text }) =>
      !path.startsWith('src/platform/db/') && /\bcase (?!when\b)[\w.(){}$]+ when ['\d]/.test(text),
  )
  assertNone(
    found.map(({ path }) => path),
    'write `case when x = y`',
  )
})

test('rows are locked on one machine: `for update` names the region', () => {
  const locks = sqlOf(/\bselect\b(?:(?!`)[^])*?\bfor (no key )?update\b/g)
  const found = locks.filter(({ text }) => {
    const table = /\bfrom ([\w.]+)/.exec(text)?.[1] ?? ''
    return spread.get(table) === 'kode_kabkota' && !/kode_kabkota = /.test(text)
  })
  assert.ok(locks.length > 3, 'locks are found')
  assertNone(
    found.map(({ path, text }) => `${path}: ${text.slice(0, 110)}`),
    'add `and kode_kabkota = ...`',
  )
})

test('a left join names the region by a table: a list made by the statement does not say on which machine a row is', () => {
  const found = program.flatMap(({ path, text }) =>
    [
      ...text.matchAll(
        /\bleft join (\w+) (\w+) on ([^`]*?)(?=\b(?:left|join|where|group|order|cross)\b|\)\s*\w+ on|`)/g,
      ),
    ].flatMap(({ index, 1: table = '', 2: alias = '', 3: condition = '' }) => {
      const other = new RegExp(`\\b${alias}\\.kode_kabkota = (\\w+)\\.kode_kabkota`).exec(condition)?.[1]
      if (spread.get(table) !== 'kode_kabkota' || other === undefined) return []
      const from = [
        ...text.slice(0, index).matchAll(new RegExp(`\\b(?:from|join) (\\w+) ${other}\\b`, 'g')),
      ].at(-1)?.[1]
      return from === undefined || spread.has(from) ? [] : [`${path}: left join ${table} with ${from}`]
    }),
  )
  assertNone(found, 'compare kode_kabkota with that of a table')
})

test('a table that each machine has is not left joined with a spread one: it ends the server process', () => {
  const found = program.flatMap(({ path, text }) =>
    [...text.matchAll(/\bleft join (\w+)/g)].flatMap(({ index, 1: table = '' }) => {
      const from = /.*\bfrom (\w+)/s.exec(text.slice(0, index))?.[1] ?? ''
      return spread.get(table) === 'kode_kabkota' && spread.get(from) === null
        ? [`${path}: ${from} left join ${table}`]
        : []
    }),
  )
  assertNone(found, 'left join a query on the spread table')
})

test('a subquery that refers to a row of another regional table names the region', () => {
  const isRegional = (table: string) => spread.get(table) === 'kode_kabkota'
  // the conversion reads the old format, which was never on a cluster
  const own = program.filter(({ path }) => !path.startsWith('src/main/format1/'))
  const found = own.flatMap(({ path, text }) =>
    [...text.matchAll(/\(\s*(?=select\b)/g)].flatMap(({ index, 0: start }) => {
      const { inside, outer } = parenthesis(text.slice(index + start.length))
      const table = /(?<!distinct) from (\w+)/.exec(outer)?.[1] ?? ''
      if (!isRegional(table) || text.includes(`${table} as materialized`)) return []
      const around = text.slice(text.lastIndexOf('`', index), text.indexOf('`', index)).replace(inside, '')
      const others = [...around.matchAll(/\b(?:from|join|update) (\w+) (\w+)/g)]
        .flatMap(([, other = '', alias = '']) => (isRegional(other) ? alias : []))
        .join('|')
      const refers = others !== '' && new RegExp(`= (\\w+ \\()?(${others})\\.\\w`).test(inside)
      // a value, or a part of the statement that stands elsewhere, may name the region
      const namesRegion = new RegExp(`\\b(${others})\\.kode_kabkota|\\$[{\\d]`).test(inside)
      return refers && !namesRegion ? [`${path}: ${outer.slice(0, 90)}`] : []
    }),
  )
  assertNone(found, 'compare kode_kabkota too, or join a materialized query')
})

test('a query in `from` has a table of its own when it asks others: `lateral (select case ... (select ...) end)` is refused', () => {
  const found = program.flatMap(({ path, text }) =>
    [...text.matchAll(/\b(?:from|join|lateral) \((?=\s*select\b)/g)].flatMap(({ index, 0: start }) => {
      const { inside, outer } = parenthesis(text.slice(index + start.length))
      const asksOthers = /\(\s*select\b/.test(inside)
      return asksOthers && !/(?<!distinct) from\b/.test(outer) && !outer.endsWith('}')
        ? [`${path}: ${outer.slice(0, 90)}`]
        : []
    }),
  )
  assertNone(found, 'take the value in the select list of a query on the table')
})

/** What stands before the closing parenthesis, and the same without what is in parentheses itself. */
function parenthesis(text: string): { inside: string; outer: string } {
  let depth = 0
  let outer = ''
  for (const [at, sign] of [...text].entries()) {
    if (sign === '(') depth += 1
    else if (sign === ')' && depth === 0)
      return { inside: text.slice(0, at), outer: outer.replace(/\s+/g, ' ').trim() }
    else if (sign === ')') depth -= 1
    else if (depth === 0) outer += sign
  }
  return { inside: text, outer }
}

test('whether a conflict changes a row depends on values, not on a clock that each machine has', () => {
  const found = sqlOf(/do update set/g).filter(({ text }) => /\bwhere\b.*\b(jam|now)\(\)/.test(text))
  assertNone(
    found.map(({ path }) => path),
    'give act.now as a parameter',
  )
})

test('a write does not compute with time zones or the clock in `do update` or `returning`, and cuts no array by a slice', () => {
  const found = [
    ...sqlOf(/do update set/g).filter(({ text }) => /[-+] interval\b/.test(text)),
    ...sqlOf(/\breturning /g).filter(({ text }) => /\b(to_jsonb?|to_char|jam|now)\(/.test(text)),
    ...sqlOf(/\bupdate \w+\s+set /g).filter(({ text }) => /\)\[\d*:/.test(text)),
  ]
  assertNone(
    found.map(({ path, text }) => `${path}: ${text.slice(0, 90)}`),
    'give the value as a parameter, read it in a statement of its own, or use trim_array()',
  )
})

test('only platform/db sets session values: set_config() stays on the coordinator', () => {
  const sets = /set_config\(|'app\.\w+':|\benable_\w+:|\/db\/session\.ts'/
  const found = program.filter(({ path, text }) =>
    path.startsWith('src/platform/db/')
      ? !/\/(session-connection|pool)\.ts$/.test(path) && text.includes('set_config(')
      : sets.test(text),
  )
  assertNone(
    found.map(({ path }) => path),
    'use withScope() or withPlan()',
  )
})

test('sets are not compared by `intersect` or `except`', () => {
  const found = program.filter(({ text }) => /`[^`]*\b(intersect|except)\s+(all )?(select\b|\$\{)/.test(text))
  assertNone(
    found.map(({ path }) => path),
    'ask with `= any` or `not exists`',
  )
})

test('a subquery has a column: the result without one that Citus passes on can’t be read again', () => {
  const found = program.filter(({ text }) =>
    /(?<!exists )\(?\bselect from \(|\bselect from [^`]*\bunion all\s+select from |\bfrom \(\s*select from /.test(
      text,
    ),
  )
  assertNone(
    found.map(({ path }) => path),
    'select a column',
  )
})
