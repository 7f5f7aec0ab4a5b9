import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { roleUrls } from '../src/platform/db/prepare-database.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { addPetugas } from '../src/core/petugas/petugas-command.ts'
import { createTestDatabase, type TestDatabase } from '../test/support/database.ts'
import { writeRegister } from '../test/support/files/register-file.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const PEOPLE = 30_000
const PEOPLE_PER_FAMILY = 3.2
/** A million people within ten minutes. */
const BUDGET = 1_000_000 / 600

/** What the importing process measures. Times in seconds since its start, rates in records a second. */
export interface RegisterRun {
  people: number
  checked: number
  all: number
  first: number
  last: number
  peak_mib: number
}

/** Brings an existing register of a regency in, from the upload to the last person, by one process; then a later file of it. */
export async function bench(people = PEOPLE): Promise<BenchRow[]> {
  const dir = await mkdtemp(join(tmpdir(), 'setara-bench-'))
  const testDb = await createTestDatabase()
  try {
    const path = join(dir, 'register.csv')
    await writeRegister(path, Math.round(people / PEOPLE_PER_FAMILY))
    const first = await importRegister(testDb, dir, path)
    // as autovacuum leaves a register long before its next file
    await testDb.owner.query('vacuum analyze')
    await writeRegister(path, Math.round(people / PEOPLE_PER_FAMILY), true)
    return [
      rowOf(people, first),
      laterRowOf(people, first, await importRegister(testDb, dir, path, false, '2026-12-21')),
    ]
  } finally {
    await testDb.close()
    await rm(dir, { recursive: true })
  }
}

/** `isListing`: two officers of Pusdatin bring it in, so that its people are listed and its aid counts. */
export async function importRegister(
  testDb: TestDatabase,
  dir: string,
  path: string,
  isListing = false,
  tanggal = '2026-11-21',
): Promise<RegisterRun> {
  const role = isListing ? { peran: 'pusdatin', wilayah: '' } : { peran: 'admin_kabkota', wilayah: '3201' }
  const term = { ...role, dasar: 'SK 1/2026', mulai: '2020-01-01' }
  const deps = { db: testDb.db, keystore: openKeystore(join(dir, 'kunci')) }
  const petugas_id = await addPetugas(deps, { nama: 'Agus', ...term })
  const child = spawn(
    process.execPath,
    [
      join(import.meta.dirname, 'register-child.ts'),
      dir,
      path,
      petugas_id,
      JSON.stringify(roleUrls(testDb.url)),
      tanggal,
      ...(isListing ? [await addPetugas(deps, { nama: 'Joko', ...term })] : []),
    ],
    { stdio: ['pipe', 'pipe', 'inherit'] },
  )
  await once(child.stdout, 'data')
  child.stdin.end()
  return JSON.parse(await text(child.stdout))
}

function laterRowOf(
  size: number,
  first: RegisterRun,
  { checked, all, people, peak_mib }: RegisterRun,
): BenchRow {
  return {
    nama: `Existing register, ${printCount(size)} people, 2% changed`,
    hasil: `${checked.toFixed(1)} s to check and compare, ${(all - checked).toFixed(1)} s to store; ${printCount(people)} new people; ${Math.round(peak_mib)} MiB`,
    lantai: `first import ${first.all.toFixed(1)} s`,
    ratio: checked / first.all,
    allowance: printTarget('comparing ≤ half of it', checked <= first.all / 2),
  }
}

/** The last fifth against the first one shows whether storing slows down as the register grows, on any machine. */
function rowOf(people: number, { all, checked, first, last, peak_mib, ...run }: RegisterRun): BenchRow {
  const rate = run.people / all
  return {
    nama: `Existing register, ${printCount(people)} people`,
    hasil: `${all.toFixed(0)} s (${printCount(rate)} people/s), ${checked.toFixed(0)} s of it checking; ${Math.round(peak_mib)} MiB`,
    lantai: `first fifth ${printCount(first)} people/s, last fifth ${printCount(last)}`,
    ratio: last / first,
    allowance: printTarget(`≥ ${printCount(BUDGET)} people/s`, rate >= BUDGET),
  }
}
