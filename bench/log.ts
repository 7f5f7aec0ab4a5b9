import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { loadWilayah } from '../src/core/wilayah/wilayah.ts'
import { roleUrls } from '../src/platform/db/prepare-database.ts'
import { root } from '../test/support/cluster.ts'
import { createTestDatabase } from '../test/support/database.ts'
import { writeUsulanFile } from './berkas-massal.ts'
import { storeFiles } from './impor.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const PEOPLE = 200_000
const LEAST_RATIO = 3
const MOST_GROWTH = 1.5

interface Run {
  entries: number
  importing: number
  seconds: number
  peak_mib: number
}

/** Imports proposals, which make entries for each person, and takes them into the log: at a tenth of the size and at the whole. */
export async function bench(people = PEOPLE): Promise<BenchRow[]> {
  const [small, large] = [await measure(people / 10), await measure(people)]
  const ratio = large.importing / large.seconds
  const isMet = ratio >= LEAST_RATIO && large.peak_mib <= small.peak_mib * MOST_GROWTH
  const rate = (seconds: number): string => `${printCount(Math.round(large.entries / seconds))} entries/s`
  const memory = `${Math.round(large.peak_mib)} MiB, ${Math.round(small.peak_mib)} MiB at a tenth`
  return [
    {
      nama: `Public log, import of ${printCount(people)} proposals`,
      hasil: `${rate(large.seconds)}; ${memory}`,
      lantai: `the import makes ${rate(large.importing)}`,
      ratio,
      allowance: printTarget(`ratio ≥ ${LEAST_RATIO}, memory ≤ ${MOST_GROWTH} times`, isMet),
    },
  ]
}

async function measure(people: number): Promise<Run> {
  const dir = await mkdtemp(join(tmpdir(), 'setara-bench-'))
  const testDb = await createTestDatabase()
  try {
    const path = join(dir, 'berkas.csv')
    await writeUsulanFile(path, people, loadWilayah())
    const importing = await storeFiles(testDb, dir, [path])
    const script = join(root, 'test', 'support', 'aid', 'sequence-child.ts')
    const args = [script, join(dir, 'kunci'), JSON.stringify(roleUrls(testDb.url))]
    const { stdout } = await promisify(execFile)(process.execPath, args)
    const { rows } = await testDb.owner.query<{ entries: number }>(
      'select ukuran::int as entries from log_checkpoint',
    )
    return { ...JSON.parse(stdout), entries: rows[0]?.entries ?? 0, importing }
  } finally {
    await testDb.close()
    await rm(dir, { recursive: true })
  }
}
