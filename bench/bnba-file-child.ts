import { createWriteStream } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { type Act, runAct } from '../src/platform/audit/act.ts'
import { openDatabase } from '../src/platform/db/pool.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { uuidFrom } from '../src/platform/lib/uuid.ts'
import { writeExport } from '../src/core/export/take-export.ts'
import { findActor } from '../src/core/petugas/petugas-store.ts'
import { loadWilayah } from '../src/core/wilayah/wilayah.ts'
import { continueUnduhan } from '../src/measures/bnba/unduhan/collect.ts'
import { takeBnba } from '../src/measures/bnba/unduhan/take-bnba.ts'
import { listUnduhan } from '../src/measures/bnba/unduhan/unduhan-store.ts'
import { exportUnduhan } from '../src/measures/bnba/unduhan/write-unduhan.ts'
import type { FileRun } from './bnba-file.ts'

/** The file of `bench bnba`, in a process of its own, so that its memory can be measured: the act, its job, and the download. */
const [home = '', pengambil_id = '', urls = ''] = process.argv.slice(2)
const db = openDatabase(JSON.parse(urls), { petugas: 2, pekerja: 1, publik: 1 })
const deps = { db, keystore: openKeystore(join(home, 'kunci')) }
const head = await findActor(db, pengambil_id)
const run = <T>(fn: (act: Act) => Promise<T>): Promise<T> => runAct(deps, head, fn)
const unduhan_id = uuidFrom('bench', pengambil_id)
const read = async () => (await run((act) => listUnduhan(act, unduhan_id)))[0]
const wilayah = loadWilayah()

const start = performance.now()
const since = (): number => (performance.now() - start) / 1_000
const asked = { saringan_bnba: '', bentuk_bnba: 'xlsx', keperluan_bnba: 'berkas_laporan' } as const
await run((act) => takeBnba.run(act, { ...asked, peristiwa_id: unduhan_id }, null))
const job = { unduhan_id, pengambil_id, peran: head.peran }
while ((await read())?.isReady === false) await continueUnduhan(deps, head, job)
const collected = since()
const file = await run((act) => exportUnduhan.open(act, { unduhan_id }, wilayah))
const { name, body } = await writeExport(exportUnduhan, file, run)
await pipeline(body instanceof Readable ? body : [body], createWriteStream(join(home, name)))

const figures: FileRun = {
  all: since(),
  collected,
  rows: (await read())?.selesai ?? 0,
  peak_mib: process.resourceUsage().maxRSS / 1_024,
}
await db.close()
console.log(JSON.stringify(figures))
