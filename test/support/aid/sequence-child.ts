import { runSequencer } from '../../../src/benefits/log/sequence.ts'
import { openDatabase } from '../../../src/platform/db/pool.ts'
import { openKeystore } from '../../../src/platform/keys/keys.ts'

/** One run of the log's sequencer in a process of its own, to be killed or measured. */
const [keyDir = '', urls = ''] = process.argv.slice(2)
const db = openDatabase(JSON.parse(urls), { petugas: 1, pekerja: 2, publik: 1 })
const sistem = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '' }
const start = performance.now()
await runSequencer({ db, keystore: openKeystore(keyDir) }, sistem, {
  alamat: 'http://localhost',
  witnesses: [],
  step: 1,
})
const seconds = (performance.now() - start) / 1000
console.log(JSON.stringify({ seconds, peak_mib: process.resourceUsage().maxRSS / 1024 }))
await db.close()
