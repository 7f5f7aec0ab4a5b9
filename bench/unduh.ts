import assert from 'node:assert/strict'
import { join } from 'node:path'
import { BACKUP_DOWNLOAD } from '../src/channels/office/cadangan/download-routes.ts'
import { createRecoveryKey } from '../src/platform/cadangan/recovery-key.ts'
import { writeRecipient } from '../src/platform/cadangan/run-cadangan.ts'
import { recordOwnVillage } from '../src/platform/db/installation/installation-store.ts'
import { signIn } from '../test/support/accounts.ts'
import { writeRegister } from '../test/support/files/register-file.ts'
import { createRegency, DESA } from '../test/support/regency.ts'
import { createWholeApp } from '../test/support/whole-app.ts'
import { closeSite, createSite, type Site } from './halaman-register.ts'
import { openProcessorClock } from './processor-time.ts'
import { importRegister } from './register.ts'
import { type BenchRow, printCount } from './row.ts'

const SMALL = 300
const PEOPLE_PER_FAMILY = 3.2
const ROUNDS = 3

interface Download {
  seconds: number
  bytes: number
}

/** A village downloads its backup from the page: with `jumlah` people, and with 300. */
export async function bench(jumlah = 8000): Promise<BenchRow[]> {
  const [small, large] = [await measure(SMALL), await measure(jumlah)]
  const print = ({ seconds, bytes }: Download): string =>
    `${seconds.toFixed(1)} s, ${(bytes / 1e6).toFixed(1)} MB`
  return [
    {
      nama: `Downloading a village's backup, ${printCount(jumlah)} people`,
      hasil: print(large),
      lantai: `${SMALL} people: ${print(small)}`,
      ratio: large.seconds / small.seconds,
    },
  ]
}

async function measure(people: number): Promise<Download> {
  const site = await createSite()
  try {
    const path = join(site.dir, 'register.csv')
    await writeRegister(path, Math.round(people / PEOPLE_PER_FAMILY))
    await importRegister(site.testDb, site.dir, path)
    await site.testDb.owner.query('vacuum analyze')
    return await timeDownload(site)
  } finally {
    await closeSite(site)
  }
}

async function timeDownload({ testDb, dir, whole }: Site): Promise<Download> {
  const regency = await createRegency(testDb)
  await recordOwnVillage(testDb.owner, DESA, 'Agus')
  writeRecipient(dir, createRecoveryKey().publik)
  const setara = { ...whole, kode_desa: DESA }
  await using app = createWholeApp({ testDb, setara }, 'nyata', { SETARA_DATA: dir }).app
  const { send } = await signIn(regency, app, 'agus')
  const readClock = await openProcessorClock(testDb.owner)
  const rounds: Download[] = []
  for (let round = 0; round < ROUNDS; round += 1) {
    const start = readClock()
    const { headers, rawPayload, body } = await send(BACKUP_DOWNLOAD, { isi_tanda: '', tanda: '' })
    rounds.push({ seconds: readClock() - start, bytes: rawPayload.length })
    assert.equal(headers['content-type'], 'application/octet-stream', body)
  }
  return rounds.toSorted((a, b) => a.seconds - b.seconds)[Math.floor(ROUNDS / 2)] ?? assert.fail()
}
