import { globSync } from 'node:fs'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { IS_PACKAGE } from '../../platform/lib/installation/package-install.ts'
import type { CommandInput } from './command.ts'
import { readNumber } from './option.ts'

const MOST = 140_000_000

export async function run({ options, arguments: [name] }: CommandInput): Promise<void> {
  if (IS_PACKAGE)
    throw new LaunchProblem(
      'Paket ini tidak memuat alat ukur.',
      'Di klon repositorinya, jalankan: npm run bench',
    )
  const { BENCH_NAMES, findBenches, runBenches } = await import('../../../bench/run.ts')
  if (name !== undefined && findBenches(name).length === 0) {
    throw new LaunchProblem(`Tidak ada ukuran bernama ${name}.`, `Yang ada: ${BENCH_NAMES.join(', ')}.`)
  }
  const jumlah = options['jumlah'] === undefined ? undefined : readNumber(options, 'jumlah', 1, MOST)
  const sets = options['set']
  const ending = name === 'pesan' ? 'tsv' : 'set.json'
  const guide = name === 'pesan' ? 'data/README.md' : 'docs/reference/linkage-model.md, bagian "Public sets"'
  if (sets !== undefined && globSync(`*.${ending}`, { cwd: sets }).length === 0) {
    throw new LaunchProblem(
      `Tidak ada berkas NAMA.${ending} di ${sets}.`,
      `Siapkan foldernya menurut ${guide}.`,
    )
  }
  await runBenches(name, jumlah, name === 'negeri' ? options['penduduk'] : sets, options['banding'])
}
