import { rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { startEmbedded } from '../../platform/db/embedded.ts'
import { readMigrations } from '../../platform/db/migrate.ts'
import { prepareDatabase, withClient } from '../../platform/db/prepare-database.ts'
import { printSchema } from '../../platform/db/print-schema.ts'
import { printColumns, printTables } from '../../platform/db/print-tables.ts'
import type { CommandInput } from './command.ts'
import { root } from '../assembly/setara.ts'

/** Migrates an empty temporary server and writes its table types; does not touch any data on this machine. */
export async function run({ config }: CommandInput): Promise<void> {
  const home = join(config.data, `tabel-${process.pid}`)
  const cluster = await startEmbedded({ home, durable: false })
  try {
    const urls = await prepareDatabase({
      adminUrl: cluster.adminUrl,
      database: 'tabel',
      keyDir: join(home, 'kunci'),
      prefix: 'setara',
      migrations: readMigrations(join(root, 'migrations')),
    })
    await withClient(urls.setara_migrasi, async (owner) => {
      writeFileSync(join(root, 'src', 'platform', 'db', 'tables.ts'), await printTables(owner))
      writeFileSync(join(root, 'src', 'platform', 'db', 'columns.ts'), await printColumns(owner))
      writeFileSync(join(root, 'docs', 'reference', 'schema.sql'), await printSchema(owner))
    })
  } finally {
    await cluster.close()
    for (const dir of [dirname(cluster.dataDir), home]) rmSync(dir, { recursive: true, force: true })
  }
}
