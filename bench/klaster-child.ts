import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { loadWilayah } from '../src/core/wilayah/wilayah.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { countTrips, type Trips } from '../test/support/operation/count-work.ts'
import { createTestDatabase } from '../test/support/database.ts'
import { createHotPaths, type HotPaths } from '../test/support/operation/hot-paths.ts'
import { appointElsewhere, createRegency, DESA } from '../test/support/regency.ts'
import { writeUsulanFile } from './berkas-massal.ts'
import { loadCheck } from './cek.ts'
import { storeFiles } from './impor.ts'
import { writeOrang } from './orang-massal.ts'
import { prepareKirim } from './publik.ts'

// One half of `bench klaster`: measures on the server that its environment names, and tells its parent.

export type Path = 'check' | 'usulan' | 'alone' | 'queue' | 'act' | 'import'

/** One round of one path. */
export interface Measured {
  path: Path
  /** Per second; of an import, its rows. */
  rate: number
}

/** After each message the process rests until its parent answers. Only a cluster has `trips`. */
export type Said = Measured | { trips: Record<Path, Trips> | null }

const REGENCIES = 128
const WARM_UP = 30
const ASKED = 50
const ROUNDS = 7
const FORMS = 6_000
const STORED = 10_000

const dir = mkdtempSync(join(tmpdir(), 'setara-ukur-'))
const keyDir = join(dir, 'kunci')
const testDb = await createTestDatabase()
try {
  const villages = await chooseVillages()
  const regencies = villages.map((kode) => kode.slice(0, 4))
  await writeOrang(testDb.owner, Number(process.argv[2]), regencies)
  await report({ trips: null })
  // first, because it asks for any people of the register, and only these have whole names and birth dates
  for (let round = 0; round < ROUNDS; round += 1)
    await report({ path: 'check', rate: (await loadCheck(testDb)).perSecond })
  const regency = await createRegency(testDb)
  // the keys that the server processes open too
  regency.setara.keystore = openKeystore(keyDir)
  // a regency without officers takes no proposal
  for (const kode of regencies) await appointElsewhere(regency, 'Verifikator', kode)
  const paths = await createHotPaths(regency, { forms: REGENCIES + ROUNDS * ASKED + 2, cases: 500, villages })
  await testDb.owner.query('analyze perkara, usulan, peristiwa, pelaku')
  await report({ trips: process.env['SETARA_CITUS_URL'] ? await countAll(paths) : null })
  await repeat('queue', paths.openQueue, WARM_UP)
  await repeat('act', paths.decide, WARM_UP)
  await repeat('alone', paths.propose, REGENCIES)
  await report({ path: 'usulan', rate: await sendForms() })
  await report({ path: 'import', rate: await storeFile() })
  await paths.close()
} finally {
  await testDb.close()
  rmSync(dir, { recursive: true })
}

/** One village of each regency that is filled. */
async function chooseVillages(): Promise<string[]> {
  const { rows } = await testDb.owner.query<{ kode: string }>(
    `select min(kode) as kode from wilayah where tingkat = 4
     group by left(kode, 4) order by count(*) desc, 1 limit $1`,
    [REGENCIES],
  )
  return rows.map(({ kode }) => kode)
}

async function report(said: Said): Promise<void> {
  process.send?.(said)
  await once(process, 'message')
}

async function countAll(paths: HotPaths): Promise<Record<Path, Trips>> {
  const usulan = await countTrips(paths.propose)
  return {
    check: await countTrips(() => paths.check(DESA, 'Tidak Ada', '1961-08-17', /<h1/)),
    usulan,
    alone: usulan,
    queue: await countTrips(paths.openQueue),
    act: await countTrips(paths.decide),
    import: await countTrips(() => paths.importRows(1_000)),
  }
}

/** One after the other, so that the work of program and database adds up on any number of cores. */
async function repeat(path: Path, run: () => Promise<void>, warmUp: number): Promise<void> {
  for (let n = 0; n < warmUp; n += 1) await run()
  for (let round = 0; round < ROUNDS; round += 1) {
    const began = performance.now()
    for (let n = 0; n < ASKED; n += 1) await run()
    await report({ path, rate: (ASKED * 1000) / (performance.now() - began) })
  }
}

async function sendForms(): Promise<number> {
  const servers: ChildProcess[] = []
  try {
    const send = await prepareKirim(testDb, { keyDir, forms: FORMS, seconds: 4 }, servers)
    return (await send()).perSecond
  } finally {
    for (const server of servers) server.disconnect()
  }
}

async function storeFile(): Promise<number> {
  const path = join(dir, 'usulan.csv')
  await writeUsulanFile(path, STORED, loadWilayah(), STORED)
  return STORED / (await storeFiles(testDb, dir, [path]))
}
