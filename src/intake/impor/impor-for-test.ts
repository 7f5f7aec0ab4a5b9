import { join } from 'node:path'
import { openDatabase } from '../../platform/db/pool.ts'
import { openKeystore } from '../../platform/keys/keys.ts'
import { readChunks } from '../../platform/lib/formats/csv/csv-file.ts'
import { findActor } from '../../core/petugas/petugas-store.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { createImporFiles } from './store/impor-files.ts'
import { runImpor } from './run-impor.ts'

/** A process that imports a file and reports its progress, for the tests that kill it; with `killAt` it does so itself. */
const [dir = '', path = '', petugas_id = '', urls = '', purpose = '{}', killAt = 'Infinity'] =
  process.argv.slice(2)
const db = openDatabase(JSON.parse(urls), { petugas: 4, pekerja: 1, publik: 1 })
const keystore = openKeystore(join(dir, 'kunci'))
const deps = { db, keystore, wilayah: loadWilayah(), files: createImporFiles(db) }
await runImpor(
  deps,
  await findActor(db, petugas_id),
  { chunks: readChunks(path), nama_berkas: 'besar.csv', tanggal: '2026-11-21', ...JSON.parse(purpose) },
  (kursor) => {
    console.log(kursor)
    if (kursor >= Number(killAt)) process.kill(process.pid, 'SIGKILL')
  },
)
await db.close()
