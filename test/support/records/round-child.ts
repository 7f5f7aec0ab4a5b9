import { openDatabase } from '../../../src/platform/db/pool.ts'
import { openKeystore } from '../../../src/platform/keys/keys.ts'
import { uuid7 } from '../../../src/platform/lib/uuid.ts'
import { createDukcapilClient } from '../../../src/records/padan/dukcapil/dukcapil-client.ts'
import { runPutaran } from '../../../src/records/padan/run-round.ts'
import { PADAN_VALIDITY } from '../../../src/records/padan/tasks.ts'

/** Runs a round in its own process, for tests that kill it. Arguments: HOME PEKERJA_URL DUKCAPIL_URL KABKOTA. */
const [home = '', setara_pekerja = '', url = '', kode_kabkota = ''] = process.argv.slice(2)
const none = { setara_migrasi: '', setara_petugas: '', setara_nasional: '', setara_publik: '' }
const urls = { ...none, setara_pekerja }
await runPutaran(
  {
    db: openDatabase(urls, { petugas: 2, pekerja: 2, publik: 1 }),
    keystore: openKeystore(home),
    findDukcapil: createDukcapilClient({ url, timeoutMs: 5000 }),
    masa: PADAN_VALIDITY,
  },
  { petugas_id: null, peran: 'sistem', tugas: [], kabkota: kode_kabkota, desa: '', dasar: 'SK Uji 1/2026' },
  { putaran_id: uuid7(new Date()), kode_kabkota, jenis: 'permintaan', semua: false, halaman: 40 },
)
