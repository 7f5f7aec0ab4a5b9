import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import pg from 'pg'
import { requireDuty } from '../../src/platform/audit/act.ts'
import { nameConstraint } from '../../src/platform/db/constraint.ts'
import type { Role } from '../../src/platform/db/schema/roles.ts'
import { type Actor, NATIONAL_ROLES, sessionSettings } from '../../src/platform/db/transaction.ts'
import type { Step } from '../../src/core/perkara/steps.ts'
import { usulan } from '../../src/intake/usulan/steps.ts'
import type { TestDatabase } from '../support/database.ts'
import { act, DESA, type Regency } from '../support/regency.ts'

/** A statement and its values, sent by an application role without the program's code. */
export type Sql = readonly [text: string, ...values: unknown[]]

/**
 * Runs statements as an application role in the scope of a session, then all deferred checks, and rolls everything
 * back. Returns the row count of each statement. Rejects with the database's own error.
 */
export async function direct(
  testDb: TestDatabase,
  actor: Actor,
  statements: readonly Sql[],
  options: { role?: Role; keep?: boolean } = {},
): Promise<number[]> {
  const role = options.role ?? roleOf(actor)
  // a day of duty is written with the owner's rights, and after that a cluster takes no query of the caller's
  const isDuty = statements.every(([text]) => /^select (pendamping_)?bertugas\(/.test(text))
  const checkNow = isDuty ? [] : await findCheckNow(testDb, role)
  const client = new pg.Client({ connectionString: testDb.url(role) })
  await client.connect()
  try {
    await client.query('begin')
    // `set local` also applies on the other machines of a Citus cluster, set_config() does not
    for (const [name, value] of Object.entries({
      'citus.propagate_set_commands': 'local',
      ...sessionSettings(actor),
    }))
      await client.query(`set local ${name} = ${pg.escapeLiteral(value)}`)
    const counts: number[] = []
    for (const [text, ...values] of statements) counts.push((await client.query(text, values)).rowCount ?? 0)
    for (const text of checkNow) await client.query(text)
    await client.query(options.keep ? 'commit' : 'rollback')
    return counts
  } catch (error) {
    throw nameConstraint(error)
  } finally {
    await client.end()
  }
}

const CHECK_NOW = 'set constraints all immediate'
const checkers = new WeakMap<TestDatabase, Promise<unknown>>()

/**
 * The statements that run the checks which wait for the commit. `set constraints` stays on the coordinator of a Citus
 * cluster, so there a query on the regency's rows carries it to their machine.
 */
async function findCheckNow(testDb: TestDatabase, role: Role): Promise<string[]> {
  if (!process.env['SETARA_CITUS_URL'] || role === 'setara_publik') return [CHECK_NOW]
  const made =
    checkers.get(testDb) ??
    testDb.owner.query(`create function check_now() returns void language plpgsql as 'begin ${CHECK_NOW}; end';
      grant execute on function check_now() to public`)
  checkers.set(testDb, made)
  await made
  return [CHECK_NOW, `select check_now(), count(*) from perkara where kode_kabkota = '${DESA.slice(0, 4)}'`]
}

/** Rights that only a Citus cluster gives to roles that serve requests (docs/manual/cluster.md). */
export const CITUS_RIGHTS: readonly string[] = process.env['SETARA_CITUS_URL'] ? ['delete nik_indeks'] : []

function roleOf({ peran }: Actor): Role {
  if (peran === 'sistem') return 'setara_pekerja'
  return NATIONAL_ROLES.includes(peran) ? 'setara_nasional' : 'setara_petugas'
}

/** How to remove a protection as the owner, and how to restore it. */
export interface Removal {
  remove: readonly string[]
  restore: readonly string[]
}

/** The expected error of the database. */
export interface Refusal {
  code: string
  constraint?: string
}
/** Refused by a policy or a missing grant. */
export const DENIED: Refusal = { code: '42501' }
export const missingKey = (constraint: string): Refusal => ({ code: '23503', constraint })
export const taken = (constraint: string): Refusal => ({ code: '23505', constraint })
export const unfit = (constraint: string): Refusal => ({ code: '23514', constraint })

/**
 * Proves that this protection refuses the attempt: with it the attempt fails with this error; without it, and with
 * all others in place, the same attempt succeeds; after it is restored the attempt fails again.
 */
export async function assertGuard(
  testDb: TestDatabase,
  attempt: () => Promise<unknown>,
  refusal: Refusal,
  removal: Removal,
): Promise<void> {
  await assert.rejects(attempt, refusal, 'the guard must refuse')
  for (const text of removal.remove) await testDb.owner.query(text)
  try {
    await attempt()
  } finally {
    for (const text of removal.restore) await testDb.owner.query(text)
  }
  await assert.rejects(attempt, refusal, 'the guard must be back')
}

/** Removes one condition from a policy. `part` is a part of the expression as PostgreSQL prints it. */
export async function policyPart(
  testDb: TestDatabase,
  table: string,
  policy: string,
  part: string | RegExp,
): Promise<Removal> {
  const { rows } = await testDb.owner.query<{ expr: string; clause: string }>(
    `select regexp_replace(pg_get_expr(coalesce(polwithcheck, polqual), polrelid), '\\s+', ' ', 'g') as expr,
       case when polwithcheck is null then 'using' else 'with check' end as clause
     from pg_policy where polrelid = $1::regclass and polname = $2`,
    [table, policy],
  )
  const expr = rows[0]?.expr ?? ''
  const without = expr.replace(part, 'true')
  assert.notEqual(without, expr, `no such condition in ${table}.${policy}: ${expr}`)
  const alter = (check: string) => `alter policy ${policy} on ${table} ${rows[0]?.clause} (${check})`
  return { remove: [alter(without)], restore: [alter(expr)] }
}

/** Removes a constraint. */
export async function constraint(testDb: TestDatabase, table: string, name: string): Promise<Removal> {
  const { rows } = await testDb.owner.query<{ def: string }>(
    'select pg_get_constraintdef(oid) as def from pg_constraint where conrelid = $1::regclass and conname = $2',
    [table, name],
  )
  assert.ok(rows[0], `no such constraint: ${name}`)
  return {
    remove: [`alter table ${table} drop constraint ${name}`],
    restore: [`alter table ${table} add constraint ${name} ${rows[0].def}`],
  }
}

/** Removes a unique index. */
export async function uniqueIndex(testDb: TestDatabase, name: string): Promise<Removal> {
  const { rows } = await testDb.owner.query<{ def: string }>('select pg_get_indexdef($1::regclass) as def', [
    name,
  ])
  assert.ok(rows[0])
  return { remove: [`drop index ${name}`], restore: [rows[0].def] }
}

/**
 * Replaces a function used by a policy, so that it returns the same value for everybody. `signature` as in
 * `berwenang(uuid, text, text)`.
 */
export async function answer(testDb: TestDatabase, signature: string, value: string): Promise<Removal> {
  const { rows } = await testDb.owner.query<{ def: string; head: string }>(
    `select pg_get_functiondef($1::regprocedure) as def,
       format('create or replace function %s(%s) returns %s language sql stable', proname,
         pg_get_function_arguments(oid), pg_get_function_result(oid)) as head
     from pg_proc where oid = $1::regprocedure`,
    [signature],
  )
  assert.ok(rows[0])
  return { remove: [`${rows[0].head} return ${value}`], restore: [rows[0].def] }
}

/** Replaces a condition in a function by `by`. `part` is a part of the body as PostgreSQL prints it. */
export async function functionPart(
  testDb: TestDatabase,
  signature: string,
  part: string | RegExp,
  by: string,
): Promise<Removal> {
  const { rows } = await testDb.owner.query<{ def: string }>(
    'select pg_get_functiondef($1::regprocedure) as def',
    [signature],
  )
  const def = rows[0]?.def ?? ''
  const without = def.replace(part, by)
  assert.notEqual(without, def, `no such condition in ${signature}: ${def}`)
  return { remove: [without], restore: [def] }
}

/** Gives a role a right that it must not have. */
export function grant(privilege: string, on: string, to: Role): Removal {
  return {
    remove: [`grant ${privilege} on ${on} to ${to}`],
    restore: [`revoke ${privilege} on ${on} from ${to}`],
  }
}

export function together(...removals: readonly Removal[]): Removal {
  return {
    remove: removals.flatMap((one) => one.remove),
    restore: removals.toReversed().flatMap((one) => one.restore),
  }
}

/** The row of a case, as direct SQL reads it. */
export interface Baris {
  perkara_id: string
  akar_id: string
  jenis: string
  jalur: string
  urutan: number
  periode: string
  kode_desa: string
  kode_kabkota: string
}

export async function findBaris(testDb: TestDatabase, perkara_id: string): Promise<Baris> {
  const { rows } = await testDb.owner.query<Baris>(
    `select perkara_id, akar_id, jenis, jalur, urutan, periode, kode_desa, kode_kabkota from perkara
     where perkara_id = $1`,
    [perkara_id],
  )
  const [row] = rows
  assert.ok(row)
  return row
}

/** What a forged step can change: any column of its row, and the new status of the case. */
export type Palsu = Readonly<Record<string, unknown>> & { status?: string }

/**
 * The statements that take a step without the program's code: the officer's class, the status column, the row. Each
 * value can be forged. The text for the person is a dummy value.
 */
export function forge(baris: Baris, step: Step, actor: Actor, { status, ...forgedRow }: Palsu = {}): Sql[] {
  const { perkara_id, akar_id, periode, kode_desa, kode_kabkota } = baris
  const { petugas_id, tugas, dasar = null } = actor
  const { dengan: _notStored, ...stored } = step
  const row: Readonly<Record<string, unknown>> = {
    ...stored,
    perkara_id,
    akar_id,
    periode,
    kode_desa,
    kode_kabkota,
    petugas_id,
    dasar,
    ...{
      urutan: baris.urutan + 1,
      peristiwa_id: randomUUID(),
      jendela_wilayah: step.jendela ? '0000' : null,
    },
    tugas: petugas_id === null ? null : tugas[0],
    alasan: step.beralasan.startsWith('alasan') ? 'mampu' : null,
    kata_enc: step.beralasan.endsWith('kata') ? Buffer.from('kata') : null,
    ...forgedRow,
  }
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  return [
    ...(petugas_id ? [pelaku(baris, petugas_id, step.kelas)] : []),
    [
      'update perkara set status = $1, urutan = $2 where perkara_id = $3',
      status ?? step.ke,
      row['urutan'],
      perkara_id,
    ],
    [`insert into peristiwa (${Object.keys(row)}) values (${marks})`, ...Object.values(row)],
  ]
}

export function pelaku(
  { akar_id, kode_kabkota }: Pick<Baris, 'akar_id' | 'kode_kabkota'>,
  petugas_id: string,
  kelas: string,
): Sql {
  const text = `insert into pelaku (akar_id, petugas_id, kelas, kode_kabkota) values ($1, $2, $3, $4)
    on conflict do nothing`
  return [text, akar_id, petugas_id, kelas, kode_kabkota]
}

/** Finds one row in the step table of proposals. */
export function stepOf(ask: Partial<Step> & Pick<Step, 'tindakan'>): Step {
  const found = usulan.steps.find((step) =>
    Object.entries(ask).every(([key, value]) => step[key as keyof Step] === value),
  )
  assert.ok(found, `no such step: ${JSON.stringify(ask)}`)
  return found
}

/**
 * Tries to take a step by direct SQL, in the name of an officer who is on duty today. The forged values may depend on
 * the current row of the case.
 */
export function attemptStep(
  regency: Regency,
  perkara_id: string,
  step: Step,
  who: Actor,
  forgedRow: Palsu = {},
  options: { keep?: boolean } = {},
) {
  return async (): Promise<number[]> => {
    await act(regency, who, async (a) => requireDuty(a, DESA.slice(0, 4)))
    const rows = forge(await findBaris(regency.testDb, perkara_id), step, who, forgedRow)
    return direct(regency.testDb, who, rows, options)
  }
}
