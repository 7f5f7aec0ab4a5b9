import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type pg from 'pg'
import { LaunchProblem } from '../launch-problem.ts'
import { nameRoles } from './roles.ts'
import { withStartLock } from '../session-lock.ts'
import { splitSql } from '../statements/split-sql.ts'

export interface Migration {
  /** `0001-dasar` */
  nama: string
  sql: string
  /** SHA-256 of the file, hex. */
  sidik: string
}

const FILE = /^\d{4}-[a-z0-9-]+\.sql$/
/** Releases carried these migrations with another checksum. Only their comments differ. */
const ALSO_RELEASED: Readonly<Record<string, string>> = {
  '0036-angka-keliru': '8d942fc004ef71acf38f5ed1c472a1800ac8d324633370e4f66dcd4e625cafdb',
}
const MIGRATION_LOCK = 5_374_103

/**
 * The numbered migrations of a folder, in order. Throws when a number is used twice or a file name has the wrong
 * form.
 */
export function readMigrations(dir: string): Migration[] {
  const names = readdirSync(dir)
    .filter((name) => name.endsWith('.sql'))
    .sort()
  const numbers = new Set<string>()
  return names.map((name) => {
    const number = name.slice(0, 4)
    if (!FILE.test(name) || numbers.has(number)) {
      throw new LaunchProblem(
        `Nama migrasi ${name} salah atau nomornya dipakai dua kali.`,
        'Beri nama NNNN-nama.sql dengan nomor yang belum dipakai.',
      )
    }
    numbers.add(number)
    const sql = readFileSync(join(dir, name), 'utf8')
    return { nama: name.slice(0, -4), sql, sidik: createHash('sha256').update(sql).digest('hex') }
  })
}

/**
 * Applies new migrations as the database owner. Each runs in its own transaction and waits at most 4 s for a lock,
 * because a waiting migration would block other users. Processes that start at the same time take turns. Returns the
 * names of the migrations applied now. Throws when an applied migration was changed later.
 */
export async function migrate(
  owner: pg.Client,
  migrations: readonly Migration[],
  prefix = 'setara',
): Promise<string[]> {
  return withStartLock(owner, MIGRATION_LOCK, async () => {
    await owner.query(`create table if not exists migrasi (
      nama text primary key, sidik text not null, diterapkan_at timestamptz not null default now())`)
    // Other roles may read the names, to check whether the database has all migrations that the program needs.
    await owner.query(
      nameRoles('grant select on migrasi to setara_petugas, setara_pekerja, setara_publik', prefix),
    )
    const { rows } = await owner.query<{ nama: string; sidik: string }>('select nama, sidik from migrasi')
    const applied = new Map(rows.map((row) => [row.nama, row.sidik]))
    const fresh = migrations.filter((migration) => !isApplied(migration, applied))
    for (const migration of fresh) await apply(owner, { ...migration, sql: nameRoles(migration.sql, prefix) })
    return fresh.map((migration) => migration.nama)
  })
}

/** Is this the migration that a register has applied under that checksum? */
export function isSame({ nama, sidik }: Pick<Migration, 'nama' | 'sidik'>, applied: string): boolean {
  return applied === sidik || applied === ALSO_RELEASED[nama]
}

function isApplied(migration: Migration, applied: Map<string, string>): boolean {
  const sidik = applied.get(migration.nama)
  if (sidik === undefined) return false
  if (isSame(migration, sidik)) return true
  throw new LaunchProblem(
    `Migrasi ${migration.nama} sudah diterapkan, tetapi berkasnya berubah sesudah itu.`,
    'Kembalikan berkas itu seperti semula, dan tulis perubahan sebagai migrasi baru.',
  )
}

async function apply(owner: pg.Client, migration: Migration): Promise<void> {
  await owner.query('begin')
  try {
    await owner.query("set local lock_timeout = '4s'; set local statement_timeout = '60s'")
    // Citus: allow a new table to have foreign keys to reference tables before it is distributed, and use one
    // connection per node.
    await owner.query(
      `set local citus.enable_local_reference_table_foreign_keys = off;
       set local citus.multi_shard_modify_mode = 'sequential'`,
    )
    for (const statement of splitSql(migration.sql)) await owner.query(statement)
    await owner.query('insert into migrasi (nama, sidik) values ($1, $2)', [migration.nama, migration.sidik])
    await owner.query('commit')
  } catch (error) {
    await owner.query('rollback')
    const said = error instanceof Error ? error.message : String(error)
    throw new LaunchProblem(
      `Migrasi ${migration.nama} gagal dan dibatalkan seluruhnya: ${said}`,
      'Data tetap seperti sebelumnya. Perbaiki sebabnya, lalu ulangi.',
      error,
    )
  }
}
