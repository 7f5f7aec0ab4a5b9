import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { runAct } from '../src/platform/audit/act.ts'
import { openDatabase } from '../src/platform/db/pool.ts'
import { openFileStore } from '../src/platform/keys/file-store.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { runRecount } from '../src/benefits/pembayaran/reconcile/recount.ts'
import { recordPembayaran } from '../src/benefits/pembayaran/laporan/record-pembayaran.ts'
import { takeHanded } from '../src/core/perkara/act.ts'
import { findActor } from '../src/core/petugas/petugas-store.ts'
import { actor } from '../test/support/regency.ts'
import type { ReportRun } from './pembayaran.ts'

/** One report of `bench pembayaran`, in a process of its own, so that its memory can be measured. */
const [dir = '', urls = '', petugas_id = ''] = process.argv.slice(2)
const db = openDatabase(JSON.parse(urls), { petugas: 2, pekerja: 2, publik: 1 })
const keystore = openKeystore(join(dir, 'kunci'))
const deps = { db, keystore, berkas: openFileStore(db, keystore) }
const officer = await findActor(db, petugas_id)
const recount = () => runRecount(deps, actor('sistem'), { kode_kabkota: '3201' })
// the job has counted the list when it went out
await recount()

const start = performance.now()
const since = () => (performance.now() - start) / 1_000
const berkas_pembayaran = await deps.berkas.receive(await readFile(join(dir, 'laporan.csv')), 'rewritten')
const sent = { peristiwa_id: randomUUID(), berkas_pembayaran }
const { pembayaran_dicatat: dicatat } = await runAct(deps, officer, (act) =>
  takeHanded(act, recordPembayaran, sent),
)
const answered = since()
await recount()
const run: ReportRun = { dicatat, answered, all: since(), peak_mib: process.resourceUsage().maxRSS / 1_024 }
await db.close()
console.log(JSON.stringify(run))
