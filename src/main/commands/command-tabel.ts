import { rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { startEmbedded } from '../../platform/db/embedded/embedded.ts'
import { readMigrations } from '../../platform/db/schema/migrate.ts'
import { openDatabase } from '../../platform/db/pool.ts'
import { prepareDatabase, withClient } from '../../platform/db/prepare-database.ts'
import { printSchema } from '../../platform/db/schema/print-schema.ts'
import { printTableMap } from '../../platform/db/schema/print-table-map.ts'
import { printColumns, printTables } from '../../platform/db/schema/print-tables.ts'
import type { CommandInput } from './command.ts'
import { openFittingKeys } from '../adapters/open-kunci.ts'
import { printJobs } from '../assembly/print-jobs.ts'
import { printSteps } from '../assembly/print-steps.ts'
import { root } from '../assembly/setara.ts'

/** Migrates an empty temporary server and writes the generated files; does not touch any data on this machine. */
export async function run({ config }: CommandInput): Promise<void> {
  const home = join(config.data, `tabel-${process.pid}`)
  const keyDir = join(home, 'kunci')
  const cluster = await startEmbedded({ home, durable: false })
  try {
    const urls = await prepareDatabase({
      adminUrl: cluster.adminUrl,
      database: 'tabel',
      keyDir,
      prefix: 'setara',
      migrations: readMigrations(join(root, 'migrations')),
    })
    await withClient(urls.setara_migrasi, async (owner) => {
      writeFileSync(join(root, 'src', 'platform', 'db', 'schema', 'tables.ts'), await printTables(owner))
      writeFileSync(join(root, 'src', 'platform', 'db', 'schema', 'columns.ts'), await printColumns(owner))
      writeFileSync(join(root, 'docs', 'reference', 'schema.sql'), await printSchema(owner))
      writeFileSync(join(root, 'docs', 'reference', 'schema.md'), await printTableMap(owner, root))
    })
    writeFileSync(join(root, 'docs', 'reference', 'steps.md'), printSteps())
    const db = openDatabase(urls, { petugas: 1, pekerja: 1, publik: 1 })
    try {
      const keystore = await openFittingKeys(db, keyDir)
      writeFileSync(join(root, 'docs', 'reference', 'jobs.md'), printJobs({ db, keystore, urls }))
    } finally {
      await db.close()
    }
  } finally {
    await cluster.close()
    for (const dir of [dirname(cluster.dataDir), home]) rmSync(dir, { recursive: true, force: true })
  }
}
