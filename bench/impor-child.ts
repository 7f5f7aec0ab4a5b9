import { once } from 'node:events'
import { join } from 'node:path'
import { openDatabase } from '../src/platform/db/pool.ts'
import { createImporFiles } from '../src/intake/impor/store/impor-files.ts'
import { runImpor } from '../src/intake/impor/run-impor.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { readChunks } from '../src/platform/lib/formats/csv/csv-file.ts'
import { findActor } from '../src/core/petugas/petugas-store.ts'
import { loadWilayah } from '../src/core/wilayah/wilayah.ts'
import { AS_GENERATED } from './berkas-massal.ts'

/** One import process of `bench impor`: reports when it is ready, and starts when its input ends. */
const [dir = '', path = '', petugas_id = '', urls = ''] = process.argv.slice(2)
const db = openDatabase(JSON.parse(urls), { petugas: 4, pekerja: 1, publik: 1 })
const keystore = openKeystore(join(dir, 'kunci'))
const deps = { db, keystore, wilayah: loadWilayah(), files: createImporFiles(db) }
const actor = await findActor(db, petugas_id)
console.log('siap')
await once(process.stdin.resume(), 'end')
const file = { chunks: readChunks(path), nama_berkas: 'bench.csv', tanggal: '2026-11-21' }
const { tahap } = await runImpor(deps, actor, { ...file, ...AS_GENERATED })
if (tahap !== 'selesai') throw new Error(`the import has stopped at ${tahap}`)
await db.close()
