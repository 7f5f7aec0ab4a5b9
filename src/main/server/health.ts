import { statfsSync } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { join } from 'node:path'
import { readMigrations } from '../../platform/db/schema/migrate.ts'
import type { Health } from '../../platform/http/health.ts'
import { isDiskFull } from '../../platform/lib/describe-error.ts'
import { root, type Setara } from '../assembly/setara.ts'
import { areApplied } from '../../platform/db/schema/applied.ts'

/** For GET /sehat: the database answers, and all migrations of this program version are applied. */
export function createHealthCheck(setara: Pick<Setara, 'db' | 'config'>): () => Promise<Health> {
  const names = readMigrations(join(root, 'migrations')).map((migration) => migration.nama)
  return async () => {
    const migrasi = await areApplied(setara.db.publik, names)
    return { basis_data: true, migrasi, ruang: await hasRoom(setara) }
  }
}

/** One file of PostgreSQL's journal. */
const JOURNAL_BYTES = 16 * 1024 * 1024

export function isDataDiskFull({ data }: Setara['config']): boolean {
  try {
    const { bavail, bsize } = statfsSync(data)
    return bavail * bsize < JOURNAL_BYTES
  } catch {
    return false // a folder that can't be read is another fault
  }
}

/** Below this, the next import could fill the disk. */
const LEAST_BYTES = 256 * 1024 * 1024

/** Is there room for our own files, and can the database write? */
async function hasRoom({ db, config }: Pick<Setara, 'db' | 'config'>): Promise<boolean> {
  const { bavail, bsize } = await statfs(config.data)
  if (bavail * bsize < LEAST_BYTES) return false
  const client = await db.publik.connect()
  try {
    await client.query("begin; set local work_mem = '64kB'")
    await client.query(WRITE)
    return true
  } catch (error) {
    if (isDiskFull(error) || Object(error).code === TEMP_FILE_LIMIT) return false
    throw error
  } finally {
    await client.query('rollback')
    client.release()
  }
}

/** The server's limit for temporary files is reached. */
const TEMP_FILE_LIMIT = '53400'
/** Sorts more than fits into work_mem, so that the database writes a temporary file to its disk. */
const WRITE = 'select (array_agg(n order by -n))[1] from generate_series(1, 20000) n'
