import { once } from 'node:events'
import { join } from 'node:path'
import { runAct } from '../src/platform/audit/act.ts'
import { openDatabase } from '../src/platform/db/pool.ts'
import { createImporFiles } from '../src/intake/impor/store/impor-files.ts'
import { approveImpor } from '../src/intake/impor/register/approve-impor.ts'
import { resumeImpor, runImpor } from '../src/intake/impor/run-impor.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { readChunks } from '../src/platform/lib/formats/csv/csv-file.ts'
import { uuidFrom } from '../src/platform/lib/uuid.ts'
import { findActor } from '../src/core/petugas/petugas-store.ts'
import { loadWilayah } from '../src/core/wilayah/wilayah.ts'
import type { RegisterRun } from './register.ts'

/**
 * The import of `bench register`, in a process of its own, so that its memory can be measured: reports when it is ready,
 * starts when its input ends, and prints its figures.
 */
const [dir = '', path = '', petugas_id = '', urls = '', tanggal = '', second_id] = process.argv.slice(2)
const db = openDatabase(JSON.parse(urls), { petugas: 4, pekerja: 1, publik: 1 })
const keystore = openKeystore(join(dir, 'kunci'))
const deps = { db, keystore, wilayah: loadWilayah(), files: createImporFiles(db) }
const actor = await findActor(db, petugas_id)
const approver = second_id ? await findActor(db, second_id) : actor
console.log('siap')
await once(process.stdin.resume(), 'end')

const start = performance.now()
const since = () => (performance.now() - start) / 1_000
const purpose = { tujuan: 'register', asal: 'SIKS-NG', tanggal } as const
const impor = await runImpor(deps, actor, {
  chunks: readChunks(path),
  nama_berkas: 'register.csv',
  ...purpose,
  // in a large synthetic register a few NIKs equal their card's number by chance, and the file would wait for this answer
  said: { jawaban: { 'periksa.sama': 'nik' } },
  ...(second_id && { terdaftar_sejak: '2026-01' }),
})
const checked = since()
const { impor_id } = impor
await runAct(deps, approver, (act) =>
  approveImpor.run(act, { peristiwa_id: uuidFrom(impor_id), impor_id }, null),
)
const steps: [number, number][] = []
const done = await resumeImpor(deps, actor, { ...impor, tahap: 'disimpan' }, (kursor) =>
  steps.push([kursor, since()]),
)
const all = since()
await db.close()

/** Records a second between two places of the file, given as shares of it. */
function rateBetween(from: number, to: number): number {
  const at = (share: number) => steps.find(([kursor]) => kursor >= share * done.kursor) ?? [0, checked]
  const [[first, begin], [last, end]] = [at(from), at(to)]
  return (last - first) / (end - begin)
}

const run: RegisterRun = {
  people: done.jumlah_tersimpan,
  ...{ checked, all, first: rateBetween(0.02, 0.2), last: rateBetween(0.8, 1) },
  peak_mib: process.resourceUsage().maxRSS / 1_024,
}
console.log(JSON.stringify(run))
