import { rmSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { addWorkers } from '../db/cluster/add-workers.ts'
import { explainPooler } from '../db/installation/check-pooler.ts'
import { listWorkers, type Node, urlInDatabase, urlOnNode } from '../db/cluster/cluster-nodes.ts'
import { LaunchProblem } from '../db/launch-problem.ts'
import type { Migration } from '../db/schema/migrate.ts'
import { prepareEmpty, withClient } from '../db/prepare-database.ts'
import { rolePrefix } from '../db/schema/roles.ts'
import { readFreeRoom } from './free-room.ts'
import { recordFailure, recordOutcome } from './record-outcome.ts'
import { restoreCadangan } from './restore-cadangan.ts'
import type { Pair } from './sealed-file.ts'
import { takeTurn } from './take-turn.ts'

const EVERY_DAYS = 28

/** Is it time to prove again that a backup can be restored? */
export function isTrialDue(ownerUrl: string): Promise<boolean> {
  return withClient(ownerUrl, async (owner) => {
    const { rowCount } = await owner.query(
      `select from cadangan where jenis = 'dicoba' and galat is null and waktu > jam() - make_interval(days => $1)`,
      [EVERY_DAYS],
    )
    return rowCount === 0
  })
}

/** The server on which to try: with rights to create a database. */
export interface TrialServer {
  adminUrl: string
  database: string
  keyDir: string
  /** A folder on its disk, when it runs on this machine. */
  home?: string | undefined
  /** Of the roles; the default comes from the name of the database. */
  prefix?: string
  /** A cluster's tables are made by these. */
  migrations?: readonly Migration[]
}

/**
 * Restores a backup that was just made into a database of its own, checks it as a real restore does, throws it away,
 * and records the result.
 */
export async function tryCadangan(pair: Pair, ownerUrl: string, server: TrialServer): Promise<void> {
  try {
    await takeTurn(ownerUrl, async (owner) => {
      const workers = await listWorkers(owner)
      await drop(server, workers)
      await requireRoom(owner, server)
      // dropped before anything is recorded: it may have filled the disk
      try {
        await restore(pair, server, workers)
      } finally {
        await drop(server, workers)
      }
    })
    await recordOutcome(ownerUrl, { jenis: 'dicoba', per: pair.data.about.per })
  } catch (error) {
    await recordFailure(ownerUrl, 'dicoba', error)
    throw error
  }
}

/** Deletes the copy of the register that a killed trial has left. */
export function clearTrial(ownerUrl: string, server: TrialServer): Promise<void> {
  return takeTurn(ownerUrl, async (owner) => drop(server, await listWorkers(owner)))
}

/** The restored keys stay in the key folder, so that a killed program leaves them nowhere else. */
function placeOf({ database, keyDir }: TrialServer): { scratch: string; dir: string } {
  return { scratch: `${database}_coba`, dir: join(keyDir, 'coba') }
}

async function drop(server: TrialServer, workers: readonly Node[]): Promise<void> {
  const { scratch, dir } = placeOf(server)
  rmSync(dir, { recursive: true, force: true })
  for (const url of [server.adminUrl, ...workers.map((node) => urlOnNode(server.adminUrl, node))])
    await withClient(url, (admin) =>
      admin.query(`drop database if exists ${pg.escapeIdentifier(scratch)} with (force)`),
    )
}

async function requireRoom(owner: pg.Client, { home }: TrialServer): Promise<void> {
  if (home === undefined) return
  // the copy also passes through the write-ahead log
  const { rows } = await owner.query<{ bytes: number }>(
    `select (size + least(size, pg_size_bytes(current_setting('max_wal_size'))))::float8 as bytes
     from pg_database_size(current_database()) as size`,
  )
  const missing = (rows[0]?.bytes ?? 0) - readFreeRoom(home, home)
  if (missing > 0)
    throw new LaunchProblem(
      `Ruang untuk mencoba pemulihan kurang ${Math.ceil(missing / 1e6)} MB di disk register.`,
      'Kosongkan ruang atau pindahkan cadangan ke disk lain, lalu ulangi. Cadangannya sendiri sudah jadi.',
    )
}

async function restore(pair: Pair, server: TrialServer, workers: readonly Node[]): Promise<void> {
  const { adminUrl, database, keyDir, prefix = rolePrefix(database), migrations = [] } = server
  const { scratch, dir } = placeOf(server)
  const place = { adminUrl, database: scratch, keyDir, prefix }
  if (workers.length > 0) await addWorkers(place, workers)
  const urls = await prepareEmpty(place).catch((error: unknown) => {
    if (!isPoolerRefusal(error)) throw error
    throw new LaunchProblem(
      `PgBouncer belum mengenal basis data percobaan ${scratch}; tambahkan pada bagian [databases].`,
      `Salin baris ${database} di sana, ganti nama dan dbname-nya, lalu muat ulang PgBouncer. Cadangannya sendiri sudah jadi.`,
      error,
    )
  })
  await restoreCadangan(pair, {
    ownerUrl: urls.setara_migrasi,
    adminUrl: urlInDatabase(adminUrl, scratch),
    migrations,
    prefix,
    keyDir: dir,
    program: join(dir, 'program'),
  })
}

function isPoolerRefusal(error: unknown): boolean {
  return error instanceof Error && (explainPooler(error) !== null || isPoolerRefusal(error.cause))
}
