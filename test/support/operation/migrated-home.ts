import { execFileSync } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { loadReference } from '../../../src/main/assembly/load-reference.ts'
import { readOwnMigrations } from '../../../src/main/assembly/setara.ts'
import { startEmbedded } from '../../../src/platform/db/embedded/embedded.ts'
import { prepareDatabase, withClient } from '../../../src/platform/db/prepare-database.ts'
import { clusterHome, remove } from '../cluster.ts'
import { IS_FULL } from '../pairwise.ts'
import { openServer } from '../server.ts'
import { freshHome } from './launch.ts'

const MODEL_LOCK = 5_374_901

/**
 * Spares the first command in this SETARA_DATA `initdb` and the migrations, by copying a stopped server that the run makes
 * once. That command still gives the register its purpose and its keys. With `--full` it does everything itself.
 */
export async function copyMigratedServer(home: string): Promise<void> {
  if (IS_FULL || !process.env['SETARA_UJI']) return
  const model = join(clusterHome(), 'model.tar')
  const server = await openServer()
  await withClient(server.nodes[0], async (admin) => {
    await admin.query('select pg_advisory_lock($1)', [MODEL_LOCK])
    if (!existsSync(model)) await makeModel(model)
  })
  await server.close()
  mkdirSync(home, { recursive: true })
  chmodSync(home, 0o755) // the database server runs as another user
  execFileSync('tar', ['-xpf', model, '-C', home])
}

async function makeModel(model: string): Promise<void> {
  const home = freshHome()
  try {
    const { adminUrl, close } = await startEmbedded({ home, durable: false })
    const place = { adminUrl, database: 'setara', keyDir: join(home, 'kunci') }
    const urls = await prepareDatabase({ ...place, migrations: readOwnMigrations(), loadReference })
    await withClient(urls.setara_migrasi, (owner) => owner.query('delete from installation'))
    await close()
    execFileSync('tar', ['-cf', `${model}.baru`, '-C', home, 'pg', 'kunci'])
    renameSync(`${model}.baru`, model)
  } finally {
    await remove(home)
  }
}
