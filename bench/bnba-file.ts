import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { roleUrls } from '../src/platform/db/prepare-database.ts'
import type { Loaded } from './bnba-register.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

/** What the exporting process measures. Times in seconds since its start. */
export interface FileRun {
  rows: number
  collected: number
  all: number
  peak_mib: number
}

/** The heap is collected lazily, so a longer run peaks higher with the same live data. */
const FLAT = 1.25
/** The same for any size: a file that grew in memory would end the run. */
const HEAP = '--max-old-space-size=256'

/** Everybody as XLSX, from the act to the last byte: against their import, and against the memory for a small register. */
export async function measureFile(dir: string, all: Loaded, few: Loaded): Promise<BenchRow[]> {
  const small = await runChild(join(dir, 'few'), few)
  const large = await runChild(join(dir, 'all'), all)
  const [rate, imported] = [large.rows / large.all, all.imported.people / all.imported.all]
  const memory = large.peak_mib / small.peak_mib
  return [
    {
      nama: 'everybody as a file',
      hasil: `${large.all.toFixed(1)} s (${printCount(rate)} people/s), ${large.collected.toFixed(1)} s of it the job`,
      lantai: `import: ${printCount(imported)} people/s`,
      ratio: rate / imported,
      allowance: printTarget('ratio ≥ 1', rate >= imported),
    },
    {
      nama: 'memory for that file',
      hasil: `${Math.round(large.peak_mib)} MiB`,
      lantai: `for ${printCount(small.rows)} people: ${Math.round(small.peak_mib)} MiB`,
      ratio: memory,
      allowance: printTarget(`ratio ≤ ${FLAT}`, memory <= FLAT),
    },
  ]
}

async function runChild(home: string, { testDb, head }: Loaded): Promise<FileRun> {
  const child = join(import.meta.dirname, 'bnba-file-child.ts')
  const urls = JSON.stringify(roleUrls(testDb.url))
  const { stdout } = await promisify(execFile)(process.execPath, [
    HEAP,
    child,
    home,
    head.petugas_id ?? '',
    urls,
  ])
  return JSON.parse(stdout)
}
