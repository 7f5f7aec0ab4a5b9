import { findMisfit } from '../../oversight/log/check-log.ts'
import { readOpenLeaf } from '../../oversight/log/leaves.ts'
import { LOG_KEY, openCheckpoint, readVerifier, type Verifier } from '../../oversight/log/note.ts'
import { openRemoteLog } from '../../oversight/log/remote-log.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import type { CommandInput } from './command.ts'

/** Checks a site's whole log. It opens no database. Exit code 1: not valid. */
export async function run({ options, arguments: [address = ''] }: CommandInput): Promise<number> {
  const log = openRemoteLog(address)
  const key = readLogKey(options['kunci']) ?? (await log.readKey())
  const checkpoint = openCheckpoint(await log.readNote(), key)
  if (!checkpoint) return refuse('checkpoint tidak ditandatangani kunci ini.')
  const restored: number[] = []
  const misfit = await findMisfit(checkpoint, log.readTile, (entries, first) => {
    for (const [n, leaf] of entries.map(readOpenLeaf).entries())
      if (leaf?.['t'] === 'mulai' && leaf['lama']) restored.push(first + n)
  })
  if (misfit !== null) return refuse(`entri-entrinya tidak cocok dengan ${misfit}.`)
  console.log(`SAH: ${checkpoint.size} entri cocok dengan checkpoint yang ditandatangani ${key.vkey}`)
  for (const index of restored)
    console.log(`Pada entri ${index} register dipulihkan dari cadangan, dan log baru dimulai.`)
  if (options['kunci'] === undefined)
    console.log('Kunci itu diambil dari situsnya sendiri. Cocokkan dengan kunci pada seorang saksi.')
  return 0
}

function refuse(why: string): number {
  console.log(`TIDAK SAH: ${why}`)
  return 1
}

/** The option `--kunci`; null without it. */
export function readLogKey(typed: string | undefined): Verifier | null {
  if (typed === undefined) return null
  const key = readVerifier(typed)
  if (key?.kind === LOG_KEY) return key
  throw new LaunchProblem('--kunci bukan kunci sebuah log.', 'Salin seluruh baris dari /log/vkey.')
}
