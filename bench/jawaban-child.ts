import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { runAct } from '../src/platform/audit/act.ts'
import { openDatabase } from '../src/platform/db/pool.ts'
import { checkJawaban } from '../src/benefits/jawaban/check-jawaban.ts'
import { countStops } from '../src/benefits/jawaban/jawaban.ts'
import { continueJawaban } from '../src/benefits/jawaban/jawaban-jobs.ts'
import { getJawaban } from '../src/benefits/jawaban/jawaban-store.ts'
import { recordJawaban } from '../src/benefits/jawaban/record-jawaban.ts'
import { openFileStore } from '../src/platform/keys/file-store.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { dateOf } from '../src/core/periode/wib.ts'
import { findActor } from '../src/core/petugas/petugas-store.ts'
import { actor } from '../test/support/regency.ts'
import type { JawabanRun } from './jawaban.ts'

/** One answer of `bench jawaban` from its file to its last letter, in a process of its own, so that its memory can be measured. */
const [dir = '', path = '', urls = '', verifikator_id = '', kepala_id = ''] = process.argv.slice(2)
const db = openDatabase(JSON.parse(urls), { petugas: 2, pekerja: 2, publik: 1 })
const keystore = openKeystore(join(dir, 'kunci'))
const deps = { db, keystore, berkas: openFileStore(db, keystore) }
const [verifikator, kepala] = [await findActor(db, verifikator_id), await findActor(db, kepala_id)]
const work = () => continueJawaban(deps, actor('sistem'), { kode_kabkota: '3201' })
const today = await runAct(deps, verifikator, async ({ now }) => dateOf(now))

const start = performance.now()
const since = () => (performance.now() - start) / 1_000
const jawaban_id = randomUUID()
const sent = {
  peristiwa_id: jawaban_id,
  cakupan: 'lengkap',
  program_jawaban: 'DTKS',
  wilayah: '3201',
  tanggal_jawaban: today,
  berkas_jawaban: await deps.berkas.receive(await readFile(path), 'expires'),
}
await runAct(deps, verifikator, (act) => checkJawaban.call(act, sent))
await work()
const jawaban = await runAct(deps, verifikator, (act) => getJawaban(act, jawaban_id))
const compared = since()
const berhenti = countStops(jawaban)
const record = {
  peristiwa_id: randomUUID(),
  jawaban_id,
  jumlah_berhenti: berhenti,
  penegasan_jawaban: 'Dipastikan ke kementerian.',
  nomor_dokumen: '12/HUK/2026',
  tanggal_dokumen: today,
}
for (const officer of [verifikator, kepala])
  await runAct(deps, officer, (act) => recordJawaban.call(act, record))
await work()
const run: JawabanRun = {
  rows: jawaban.ringkasan?.baris ?? 0,
  masuk: jawaban.ringkasan?.jumlah.masuk ?? 0,
  berhenti,
  compared,
  all: since(),
  peak_mib: process.resourceUsage().maxRSS / 1_024,
}
await db.close()
console.log(JSON.stringify(run))
