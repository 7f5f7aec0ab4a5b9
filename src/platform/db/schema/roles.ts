import { createHash } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { LaunchProblem } from '../launch-problem.ts'
import { readOrCreateSecret } from '../embedded/secret-file.ts'

/**
 * The database roles. `setara_migrasi` owns the tables and serves no requests. The others own nothing and can't
 * bypass row-level security: officers and citizens within a region, officers of the ministry, the system's own acts
 * and jobs, and the public (which may only call functions).
 */
export const ROLES = [
  'setara_migrasi',
  'setara_petugas',
  'setara_nasional',
  'setara_pekerja',
  'setara_publik',
] as const
export type Role = (typeof ROLES)[number]
export type RolePasswords = Record<Role, string>

/**
 * Replaces the role names in SQL by those of the installation with this `prefix`. Roles belong to the whole server,
 * so each database has its own roles: two installations on one server don't affect each other.
 */
export function nameRoles(text: string, prefix: string): string {
  return text.replace(/\bsetara_(migrasi|petugas|nasional|pekerja|publik)\b/g, `${prefix}_$1`)
}

/** The prefix of a database's roles: its name, or a hash of the name if that is not valid in a role name. */
export function rolePrefix(database: string): string {
  if (/^[a-z_][a-z0-9_]{0,49}$/.test(database)) return database
  return `setara_${createHash('sha256').update(database).digest('hex').slice(0, 12)}`
}

/** The roles' random passwords, stored in files that only we can read. */
export function readRolePasswords(keyDir: string): RolePasswords {
  const read = (role: Role) => readOrCreateSecret(keyDir, `pg-${role}`)
  return {
    setara_migrasi: read('setara_migrasi'),
    setara_petugas: read('setara_petugas'),
    setara_nasional: read('setara_nasional'),
    setara_pekerja: read('setara_pekerja'),
    setara_publik: read('setara_publik'),
  }
}

/** Creates missing roles and sets the passwords to ours. */
export async function ensureRoles(admin: pg.Client, keyDir: string, prefix: string): Promise<RolePasswords> {
  const passwords = readRolePasswords(keyDir)
  if (await canLogin(admin, passwords, prefix)) return passwords
  const statements = ROLES.flatMap((role) => roleStatements(nameRoles(role, prefix), passwords[role]))
  try {
    await admin.query('begin')
    for (const statement of statements) await admin.query(statement)
    await admin.query('commit')
  } catch (error) {
    await admin.query('rollback')
    const file = join(keyDir, 'siapkan-peran.sql')
    writeFileSync(file, `${statements.join(';\n')};\n`, { mode: 0o600 })
    throw new LaunchProblem(
      'Pengguna pada DATABASE_URL tidak boleh membuat peran basis data yang diperlukan.',
      `Minta pengelola server menjalankan berkas ini sebagai superuser, lalu ulangi: psql -f '${file}'`,
      error,
    )
  }
  return passwords
}

function roleStatements(role: string, password: string): string[] {
  const name = pg.escapeIdentifier(role)
  const secret = pg.escapeLiteral(password)
  return [
    `do $$ begin
  if not exists (select from pg_roles where rolname = ${pg.escapeLiteral(role)}) then create role ${name} login; end if;
end $$`,
    `alter role ${name} with login nocreatedb nocreaterole password ${secret}`,
  ]
}

// Checking by logging in needs no right to read pg_authid, and means that a second start changes nothing.
async function canLogin(admin: pg.Client, passwords: RolePasswords, prefix: string): Promise<boolean> {
  const checks = ROLES.map(async (role) => {
    const client = new pg.Client({
      host: admin.host,
      port: admin.port,
      database: admin.database ?? 'postgres',
      user: nameRoles(role, prefix),
      password: passwords[role],
      ssl: admin.ssl,
    })
    try {
      await client.connect()
      return true
    } catch {
      return false
    } finally {
      await client.end().catch(() => {})
    }
  })
  return (await Promise.all(checks)).every(Boolean)
}
