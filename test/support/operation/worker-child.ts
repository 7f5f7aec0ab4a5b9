import { openDatabase } from '../../../src/platform/db/pool.ts'
import { openKeystore } from '../../../src/platform/keys/keys.ts'
import { readConfig } from '../../../src/main/settings/config.ts'
import { createLog } from '../../../src/main/adapters/log.ts'
import { startWorker } from '../../../src/main/worker/worker.ts'

/** Runs a worker in its own process, for tests that kill it: `node worker-child.ts HOME PETUGAS_URL PEKERJA_URL`. */
const [home = '', setara_petugas = '', setara_pekerja = ''] = process.argv.slice(2)
const urls = { setara_migrasi: '', setara_petugas, setara_nasional: '', setara_pekerja, setara_publik: '' }
const config = readConfig({ SETARA_DATA: home })
await startWorker({
  config,
  urls,
  db: openDatabase(urls, { petugas: 4, pekerja: 2, publik: 1 }),
  keystore: openKeystore(home),
  log: createLog('info'),
})
