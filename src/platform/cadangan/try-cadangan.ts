import { rmSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { addWorkers } from '../db/add-workers.ts'
import { listWorkers, urlInDatabase, urlOnNode } from '../db/cluster-nodes.ts'
import type { Migration } from '../db/migrate.ts'
import { prepareEmpty, withClient } from '../db/prepare-database.ts'
import { rolePrefix } from '../db/roles.ts'
import { recordFailure, recordOutcome } from './record-outcome.ts'
import { restoreCadangan } from './restore-cadangan.ts'
import type { Pair } from './sealed-file.ts'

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
interface Server {
  adminUrl: string
  database: string
  keyDir: string
  /** Of the roles; the default comes from the name of the database. */
  prefix?: string
  /** A cluster's tables are made by these. */
  migrations?: readonly Migration[]
}

/**
 * Restores a backup that was just made into a database of its own, checks it as a real restore does, throws it away,
 * and records the result.
 */
export async function tryCadangan(pair: Pair, ownerUrl: string, server: Server): Promise<void> {
  const { adminUrl, database, keyDir, prefix = rolePrefix(database), migrations = [] } = server
  const scratch = `${database}_coba`
  // The restored keys stay in the key folder, so that a killed program leaves them nowhere else.
  const dir = join(keyDir, 'coba')
  rmSync(dir, { recursive: true, force: true })
  const workers = await withClient(ownerUrl, listWorkers)
  const drop = async () => {
    for (const url of [adminUrl, ...workers.map((node) => urlOnNode(adminUrl, node))])
      await withClient(url, (admin) =>
        admin.query(`drop database if exists ${pg.escapeIdentifier(scratch)} with (force)`),
      )
  }
  try {
    await drop()
    const place = { adminUrl, database: scratch, keyDir, prefix }
    if (workers.length > 0) await addWorkers(place, workers)
    const urls = await prepareEmpty(place)
    await restoreCadangan(pair, {
      ownerUrl: urls.setara_migrasi,
      adminUrl: urlInDatabase(adminUrl, scratch),
      migrations,
      prefix,
      keyDir: dir,
      program: join(dir, 'program'),
    })
    await recordOutcome(ownerUrl, { jenis: 'dicoba', per: pair.data.about.per })
  } catch (error) {
    await recordFailure(ownerUrl, 'dicoba', error)
    throw error
  } finally {
    rmSync(dir, { recursive: true, force: true })
    await drop()
  }
}
