import { join } from 'node:path'
import { startEmbedded } from '../../platform/db/embedded/embedded.ts'
import { type Migration, readMigrations } from '../../platform/db/schema/migrate.ts'
import { type Database, openDatabase } from '../../platform/db/pool.ts'
import {
  prepareDatabase,
  type Purpose,
  type RoleUrls,
  withClient,
} from '../../platform/db/prepare-database.ts'
import { findOpenLogSettings } from '../../platform/db/installation/server-log.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import { type Config, keyDir } from '../settings/config.ts'
import { confineRegistry } from '../settings/confine-registry.ts'
import { holdUntilEnd } from '../adapters/end-program.ts'
import { createLog, type Log, logDestination } from '../adapters/log.ts'
import { loadReference } from './load-reference.ts'
import { openFittingKeys } from '../adapters/open-kunci.ts'
import { findOwnVillage, findPurpose } from '../../platform/db/installation/installation-store.ts'
import { isLoopbackAddress } from '../../platform/db/installation/laptop.ts'
import { useVillageWording } from '../../platform/lib/words/village-wording.ts'
import { isSmallRegister, markSmallRegister } from '../../platform/db/embedded/small-register.mjs'

/** The dependencies that every command and every request share. */
export interface Setara {
  config: Config
  log: Log
  db: Database
  keystore: Keystore
  /** What the register was made for. */
  purpose: Purpose
  /** Only of a village's own register. */
  kode_desa?: string
  /** Connection URLs by role. The owner's is only for migrations, the demo clock and tools, never for requests. */
  urls: RoleUrls
  close(): Promise<void>
}

export const root = join(import.meta.dirname, '..', '..', '..')

/**
 * Starts and migrates the database, loads the regions and opens the keys. Throws LaunchProblem with a text for the
 * operator.
 */
export async function openSetara(config: Config, purpose: Purpose = 'nyata'): Promise<Setara> {
  const log = createLog(config.log, logDestination(join(config.data, 'program.log')))
  const server = await openServer(config, () => log.warn('basis_data.dinyalakan_lagi'))
  try {
    const urls = await prepareDatabase({
      adminUrl: server.adminUrl,
      database: server.database,
      keyDir: keyDir(config),
      purpose,
      migrations: readOwnMigrations(),
      loadReference,
    })
    if (config.database_url !== '') await warnOfServerLog(urls.setara_migrasi, log)
    const sizes = {
      petugas: config.pool_petugas,
      pekerja: config.pool_pekerja,
      publik: config.pool_publik,
      isSmall: isSmallRegister(config.data),
    }
    const db = openDatabase(urls, sizes, (err) => log.error({ err }, 'basis_data.sambungan_putus'))
    const close = async () => {
      await db.close()
      await server.close()
    }
    const keystore = await openFittingKeys(db, keyDir(config)).catch(async (error: unknown) => {
      await db.close()
      throw error
    })
    const found = await findPurpose(db.publik)
    const confined = confineRegistry(config, found)
    if (confined !== config) log.warn('dukcapil.bukan_tiruan')
    const kode_desa = await findOwnVillage(db.publik)
    if (kode_desa) becomeVillage(config)
    return {
      config: confined,
      log,
      db,
      keystore,
      purpose: found,
      ...(kode_desa && { kode_desa }),
      urls,
      close,
    }
  } catch (error) {
    await server.close()
    throw error
  }
}

function becomeVillage({ data, alamat }: Config): void {
  useVillageWording({ isLaptop: isLoopbackAddress(alamat) })
  markSmallRegister(data)
}

export function readOwnMigrations(): Migration[] {
  return readMigrations(join(root, 'migrations'))
}

// An external PostgreSQL server may log personal data, so its settings are checked; our own is started with the right
// ones.
async function warnOfServerLog(url: string, log: Log): Promise<void> {
  for (const kode of await withClient(url, findOpenLogSettings))
    log.warn({ kode }, 'basis_data.catatan_terbuka')
}

export interface Server {
  adminUrl: string
  database: string
  close(): Promise<void>
}

/** Starts our own PostgreSQL server, or uses the one of DATABASE_URL. No database is opened. */
export async function openServer(config: Config, onRevived = () => {}): Promise<Server> {
  if (config.database_url !== '') {
    const database = new URL(config.database_url).pathname.slice(1) || 'setara'
    return { adminUrl: config.database_url, database, close: async () => {} }
  }
  const starting = startEmbedded({ home: config.data, port: config.pg_port, onRevived })
  const { adminUrl, close } = await holdUntilEnd(starting)
  return { adminUrl, database: 'setara', close }
}
