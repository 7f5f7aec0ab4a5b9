import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { loadWilayah } from '../src/core/wilayah/wilayah.ts'
import { readOwnMigrations } from '../src/main/assembly/setara.ts'
import { createCadangan } from '../src/platform/cadangan/create-cadangan.ts'
import { createRecoveryKey, readRecipient } from '../src/platform/cadangan/recovery-key.ts'
import { tryCadangan } from '../src/platform/cadangan/try-cadangan.ts'
import { createTestDatabase, type TestDatabase } from '../test/support/database.ts'
import { openServer, type TestServer } from '../test/support/server.ts'
import { writeUsulanFile } from './berkas-massal.ts'
import { storeFiles } from './impor.ts'
import { measureSize } from './negeri-massal.ts'
import { type BenchRow, printCount } from './row.ts'

/** What one size of the register cost. Times are in seconds. */
interface Costs {
  backup: number
  restore: number
  databaseBytes: number
  fileBytes: number
}

/**
 * Imports proposals, backs them up and restores them as the monthly trial does: with a tenth of `jumlah` people, then
 * with all. Runs on the cluster of SETARA_CITUS_URL, when that is set.
 */
export async function bench(jumlah = 200_000): Promise<BenchRow[]> {
  const dir = await mkdtemp(join(tmpdir(), 'setara-bench-'))
  const server = await openServer()
  const testDb = await createTestDatabase()
  try {
    const grow = async (from: number, to: number) => {
      const path = join(dir, `${to}.csv`)
      await writeUsulanFile(path, to - from, loadWilayah(), from)
      await storeFiles(testDb, dir, [path])
      await testDb.owner.query('vacuum analyze')
      return measure(server, testDb, dir)
    }
    const tenth = Math.ceil(jumlah / 10)
    const [small, large] = [await grow(0, tenth), await grow(tenth, jumlah)]
    const where = `${server.isCitus ? 'Citus' : 'PostgreSQL'}, ${printCount(jumlah)} proposals`
    const added = (key: keyof Costs) => (large[key] - small[key]) / (jumlah - tenth)
    const rowOf = (nama: string, key: 'backup' | 'restore', size: string): BenchRow => ({
      nama: `${nama} on ${where}`,
      hasil: `${large[key].toFixed(0)} s; for one more person: ${printCount(added(key) * 1e6)} µs, ${size}`,
      lantai: `at a tenth: ${small[key].toFixed(0)} s`,
      ratio: large[key] / small[key],
    })
    return [
      rowOf('Backup', 'backup', `${printCount(added('fileBytes'))} B in the data file`),
      rowOf('Restore', 'restore', `${printCount(added('databaseBytes'))} B in the database`),
    ]
  } finally {
    await testDb.close()
    await server.close()
    await rm(dir, { recursive: true })
  }
}

async function measure(server: TestServer, { owner, url }: TestDatabase, dir: string): Promise<Costs> {
  const recipient = readRecipient(createRecoveryKey().publik)
  if (!recipient) throw new Error('a new recovery key was not read')
  const [adminUrl] = server.nodes
  const ownerUrl = url('setara_migrasi')
  const register = { ownerUrl, adminUrl, keyDir: join(dir, 'kunci'), program: join(dir, 'program') }
  const folders = { data: join(dir, 'cadangan'), kunci: join(dir, 'cadangan-kunci') }
  const databaseBytes = await measureSize(owner, server.isCitus)
  const start = performance.now()
  const made = await createCadangan(register, folders, recipient)
  const written = performance.now()
  await tryCadangan(made, ownerUrl, {
    adminUrl,
    database: owner.database ?? '',
    keyDir: server.keyDir,
    prefix: 'setara',
    migrations: readOwnMigrations(),
  })
  const [backup, restore] = [(written - start) / 1000, (performance.now() - written) / 1000]
  return { backup, restore, databaseBytes, fileBytes: made.ukuran }
}
