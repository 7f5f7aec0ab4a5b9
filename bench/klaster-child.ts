import type { ChildProcess } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { loadWilayah } from '../src/core/wilayah/wilayah.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { countTrips, type Trips } from '../test/support/count-work.ts'
import { createTestDatabase } from '../test/support/database.ts'
import { createHotPaths, type HotPaths } from '../test/support/hot-paths.ts'
import { createRegency, DESA } from '../test/support/regency.ts'
import { writeUsulanFile } from './berkas-massal.ts'
import { loadCheck } from './cek.ts'
import { storeFiles } from './impor.ts'
import { writeOrang } from './orang-massal.ts'
import { prepareKirim } from './publik.ts'

// One half of `bench klaster`: measures on the server that its environment names, and tells its parent.

export type Path = 'check' | 'usulan' | 'alone' | 'queue' | 'act' | 'import'

export interface Measured {
  /** Per second; of an import, its rows. */
  rates: Record<Path, number>
  /** Only of a cluster. */
  trips: Record<Path, Trips> | null
}

const WARM_UP = 30
const ASKED = 50
const ROUNDS = 7
const FORMS = 6_000
const STORED = 10_000

const dir = mkdtempSync(join(tmpdir(), 'setara-ukur-'))
const keyDir = join(dir, 'kunci')
const testDb = await createTestDatabase()
try {
  await writeOrang(testDb.owner, Number(process.argv[2]))
  // first, because it asks for any people of the register, and only these have whole names and birth dates
  const check = (await loadCheck(testDb)).perSecond
  const regency = await createRegency(testDb)
  // the keys that the server processes open too
  regency.setara.keystore = openKeystore(keyDir)
  const paths = await createHotPaths(regency, { forms: WARM_UP + ROUNDS * ASKED + 2, cases: 500 })
  await testDb.owner.query('analyze perkara, usulan, peristiwa, pelaku')
  const trips = process.env['SETARA_CITUS_URL'] ? await countAll(paths) : null
  const rates = {
    check,
    queue: await repeat(paths.openQueue),
    act: await repeat(paths.decide),
    alone: await repeat(paths.propose),
    usulan: await sendForms(),
    import: await storeFile(),
  }
  await paths.close()
  process.send?.({ rates, trips } satisfies Measured)
} finally {
  await testDb.close()
  rmSync(dir, { recursive: true })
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

/**
 * One after the other, so that the work of program and database adds up on any number of cores. The middle round
 * counts, because a vacuum or a checkpoint slows a few.
 */
async function repeat(run: () => Promise<void>): Promise<number> {
  for (let n = 0; n < WARM_UP; n += 1) await run()
  const rates: number[] = []
  for (let round = 0; round < ROUNDS; round += 1) {
    const began = performance.now()
    for (let n = 0; n < ASKED; n += 1) await run()
    rates.push((ASKED * 1000) / (performance.now() - began))
  }
  return rates.toSorted((a, b) => a - b)[Math.floor(ROUNDS / 2)] ?? Number.NaN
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
