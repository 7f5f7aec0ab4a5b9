import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { createReadStream } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { from as copyFrom } from 'pg-copy-streams'
import { roleUrls } from '../src/platform/db/prepare-database.ts'
import { checkUsulanFile } from '../test/support/files/check-usulan-file.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { addPetugas } from '../src/core/petugas/petugas-command.ts'
import { loadWilayah } from '../src/core/wilayah/wilayah.ts'
import { createTestDatabase, type TestDatabase } from '../test/support/database.ts'
import { writeUsulanFile } from './berkas-massal.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const CHECKED = 200_000
const STORED = 20_000
const TANGGAL = '2026-11-21'
const COLUMNS = 21
/** Every table with a row for each person of a file, or for each family. */
const WRITTEN = [
  ...[
    'individu',
    'nik_indeks',
    'keys.subject_key',
    'keluarga',
    'anggota_keluarga',
    'perkara',
    'usulan',
    'peristiwa',
  ],
  ...['pelaku', 'tiket', 'audit'],
]
/** Rows per second that all importers together must store, by their number. */
const BUDGET = new Map([
  [1, 2_500],
  [2, 3_500],
])

/**
 * Checks a large file, and compares it with COPY of the same file by the same client; then stores smaller files with
 * one and with two processes, and compares it with one INSERT…SELECT a table of everything that they stored.
 */
export async function bench(): Promise<BenchRow[]> {
  const dir = await mkdtemp(join(tmpdir(), 'setara-bench-'))
  const testDb = await createTestDatabase()
  try {
    const wilayah = loadWilayah()
    const large = join(dir, 'besar.csv')
    await writeUsulanFile(large, CHECKED, wilayah)
    const check = await bestOf(3, () =>
      checkUsulanFile({ source: large, tanggal: TANGGAL, wilayah, hasil: join(dir, 'hasil.csv') }),
    )
    const copy = await bestOf(3, () => copyFile(testDb, large))
    const rows = [checkRow(check, copy)]
    const stored: { importers: number; budget: number; seconds: number }[] = []
    let files = 0
    for (const [importers, budget] of BUDGET) {
      const paths = Array.from({ length: importers }, () => join(dir, `${(files += 1)}.csv`))
      for (const [n, path] of paths.entries())
        await writeUsulanFile(path, STORED, wilayah, (files + n) * STORED)
      stored.push({ importers, budget, seconds: await storeFiles(testDb, dir, paths) })
    }
    const floor = (files * STORED) / (await copyStored(testDb))
    return [...rows, ...stored.map((one) => storeRow(one, floor))]
  } finally {
    await testDb.close()
    await rm(dir, { recursive: true })
  }
}

function checkRow(seconds: number, copySeconds: number): BenchRow {
  const rate = CHECKED / seconds
  const isMet = rate >= 50_000 && copySeconds / seconds >= 0.3
  return {
    nama: `Import: checking ${printCount(CHECKED)} rows`,
    hasil: perSecond(rate),
    lantai: `COPY of the file: ${perSecond(CHECKED / copySeconds)}`,
    ratio: copySeconds / seconds,
    allowance: printTarget('≥ 50,000 rows/s, ratio ≥ 0.3', isMet),
  }
}

function storeRow(
  { importers, budget, seconds }: { importers: number; budget: number; seconds: number },
  floor: number,
): BenchRow {
  const rate = (importers * STORED) / seconds
  const who = importers === 1 ? '1 importer' : `${importers} importers at once`
  return {
    nama: `Import: storing ${printCount(STORED)} rows, ${who}`,
    hasil: perSecond(rate),
    lantai: `INSERT…SELECT: ${perSecond(floor)}`,
    ratio: rate / floor,
    allowance: printTarget(`≥ ${printCount(budget)} rows/s`, rate >= budget),
  }
}

function perSecond(rate: number): string {
  return `${printCount(rate)} rows/s`
}

/** Seconds of the fastest run; slower runs include waiting for other processes. */
async function bestOf(times: number, work: () => Promise<unknown>): Promise<number> {
  let best = Number.POSITIVE_INFINITY
  for (let i = 0; i < times; i += 1) {
    const start = performance.now()
    await work()
    best = Math.min(best, (performance.now() - start) / 1000)
  }
  return best
}

async function copyFile({ owner }: TestDatabase, path: string): Promise<void> {
  const columns = Array.from({ length: COLUMNS }, (_, i) => `k${i} text`)
  await owner.query(`create unlogged table lantai (${columns.join()})`)
  await pipeline(createReadStream(path), owner.query(copyFrom('copy lantai from stdin (format csv, header)')))
  await owner.query('drop table lantai')
}

/** Seconds to write everything that was stored once more, into tables with the same keys. */
async function copyStored({ owner }: TestDatabase): Promise<number> {
  let seconds = 0
  for (const table of WRITTEN) {
    await owner.query(
      `create table lantai (like ${table} including defaults including constraints including indexes)`,
    )
    const start = performance.now()
    await owner.query(`insert into lantai select * from ${table}`)
    seconds += (performance.now() - start) / 1000
    await owner.query('drop table lantai')
  }
  return seconds
}

/** Seconds to store all files with one process per file, from the moment when all processes are ready. */
export async function storeFiles(
  testDb: TestDatabase,
  dir: string,
  paths: readonly string[],
): Promise<number> {
  const keystore = openKeystore(join(dir, 'kunci'))
  const tugas = { peran: 'operator_desa', wilayah: '3204', dasar: 'SK 1', mulai: '2020-01-01' }
  // a regency without a verifier takes no proposals
  await addPetugas({ db: testDb.db, keystore }, { ...tugas, nama: 'Euis', peran: 'verifikator' })
  const urls = JSON.stringify(roleUrls(testDb.url))
  const children: ChildProcess[] = []
  for (const path of paths) {
    const petugas_id = await addPetugas({ db: testDb.db, keystore }, { nama: path, ...tugas })
    const child = spawn(
      process.execPath,
      // the young generation that bin/setara.mjs gives a real import
      ['--max-semi-space-size=32', join(import.meta.dirname, 'impor-child.ts'), dir, path, petugas_id, urls],
      {
        stdio: ['pipe', 'pipe', 'inherit'],
      },
    )
    children.push(child)
    if (child.stdout) await once(child.stdout, 'data')
  }
  const start = performance.now()
  for (const child of children) child.stdin?.end()
  const ends = await Promise.all(children.map((child) => once(child, 'exit')))
  if (ends.some(([code]) => code !== 0)) throw new Error('an importer failed')
  return (performance.now() - start) / 1000
}
