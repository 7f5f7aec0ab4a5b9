import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { startEmbedded } from '../src/platform/db/embedded/embedded.ts'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { remove, root } from '../test/support/cluster.ts'
import { compareRows, findCommit, runAt } from './beside.ts'
import { describeMachine, findStanding, printReport, printRows } from './report.ts'
import type { BenchRow } from './row.ts'

/** `jumlah` is the size, where a benchmark takes one; `sets` is public data: linkage sets, or a table of population. */
type Bench = (jumlah?: number, sets?: string, commit?: string | null) => Promise<BenchRow[]>

/** All benchmarks, in the order in which they run. */
const BENCHES: Readonly<Record<string, () => Promise<{ bench: Bench }>>> = {
  generate: () => import('./generate.ts'),
  impor: () => import('./impor.ts'),
  register: () => import('./register.ts'),
  jawaban: () => import('./jawaban.ts'),
  pembayaran: () => import('./pembayaran.ts'),
  perintah: () => import('./perintah.ts'),
  log: () => import('./log.ts'),
  penetapan: () => import('./penetapan.ts'),
  bnba: () => import('./bnba.ts'),
  daftar: () => import('./daftar.ts'),
  negeri: () => import('./negeri.ts'),
  cadangan: () => import('./cadangan.ts'),
  unduh: () => import('./unduh.ts'),
  publik: () => import('./publik.ts'),
  'cek-waktu': () => import('./cek-waktu.ts'),
  kantor: () => import('./kantor.ts'),
  halaman: () => import('./halaman.ts'),
  anggaran: () => import('./anggaran.ts'),
  pendamping: () => import('./pendamping.ts'),
  'tugas-mandiri': () => loadYear(false),
  'tugas-kementerian': () => loadYear(true),
  'tugas-impor': async () => ({ bench: (await import('./tugas.ts')).measureImports }),
  keluarga: () => import('./keluarga.ts'),
  klaster: () => import('./klaster.ts'),
  cari: () => import('./cari.ts'),
  pemadanan: () => import('./pemadanan.ts'),
  ganda: () => import('./ganda.ts'),
  pesan: () => import('./pesan.ts'),
  memori: () => import('./memori.ts'),
  // `kacau` runs all of these
  'kacau-mesin': async () => ({ bench: (await import('./kacau.ts')).breakOneMachine }),
  'kacau-jaringan': async () => ({ bench: (await import('./kacau.ts')).breakSeveralMachines }),
  'kacau-siaga': async () => ({ bench: (await import('./mesin-hilang.ts')).loseMachine }),
  'kacau-pembaruan': async () => ({ bench: (await import('./pembaruan.ts')).upgrade }),
}

async function loadYear(hasMinistry: boolean): Promise<{ bench: Bench }> {
  const { measureYear } = await import('./tugas.ts')
  return { bench: (jumlah) => measureYear(hasMinistry, jumlah) }
}

/** These measure the other commit themselves, so it need not have them. */
const SELF_COMPARING = new Set(['daftar', 'keluarga', 'memori', 'perintah'])

export const BENCH_NAMES = Object.keys(BENCHES)

/** The benchmarks with this name, or whose name begins with it. */
export function findBenches(name: string): string[] {
  return BENCH_NAMES.filter((one) => one === name || one.startsWith(`${name}-`))
}

/**
 * Runs one benchmark, with `jumlah` people where it takes a number, or all of them; prints the results and replaces
 * their rows in docs/reference/benchmarks.md. Uses its own PostgreSQL server, which is deleted at the end.
 * `beside`: a commit whose own bench runs just before each, for the ratios of their rates.
 */
export async function runBenches(
  only?: string,
  jumlah?: number,
  sets?: string,
  beside?: string,
): Promise<void> {
  const commit = beside === undefined ? null : findCommit(beside)
  const home = join(root, '.setara', `uji-${process.pid}`)
  process.env['SETARA_UJI'] = home
  process.env['SETARA_UJI_TAHAN'] = 'ya'
  const cluster = await startEmbedded({ home })
  try {
    for (const [name, load] of Object.entries(BENCHES)) {
      if (only !== undefined && !findBenches(only).includes(name)) continue
      const printed = commit === null || SELF_COMPARING.has(name) ? '' : await runAt(commit, name, jumlah)
      console.log(printed === '' ? `${name} ...` : `At ${commit}: ${printed}\nHere: ${name} ...`)
      const { bench } = await load()
      const measured = await bench(jumlah, sets, commit)
      if (commit !== null) measured.push(...compareRows(measured, printed, commit))
      console.log(printRows(measured))
      // the page compares with no commit, and these rows have one as their floor
      if (commit === null || !SELF_COMPARING.has(name)) await writeReport(cluster.adminUrl, measured)
    }
  } finally {
    await cluster.close()
    await remove(home)
  }
}

async function writeReport(url: string, rows: readonly BenchRow[]): Promise<void> {
  const [coordinator, ...workers] = (process.env['SETARA_CITUS_URL'] ?? '').split(/\s+/).filter(Boolean)
  const postgres = await withClient(coordinator ?? url, async (client) => {
    const { rows: shown } = await client.query<{ versi: string; citus: string | null; fsync: string }>(
      `select split_part(current_setting('server_version'), ' ', 1) as versi,
         current_setting('citus.version', true) as citus, current_setting('fsync') as fsync`,
    )
    const { versi = '?', citus = null, fsync = '?' } = shown[0] ?? {}
    const cluster = citus === null ? '' : ` with Citus ${citus}, a coordinator and ${workers.length} workers`
    return `${versi}${cluster}, fsync ${fsync}`
  })
  const path = join(root, 'docs', 'reference', 'benchmarks.md')
  const page = readFileSync(path, 'utf8')
  const standing = findStanding(page, rows)
  writeFileSync(path, printReport(page, standing, describeMachine(postgres), new Date()))
  console.log(`${standing.length} of ${rows.length} results replaced a row of docs/reference/benchmarks.md.`)
}
