import { type Act, runAct } from '../../platform/audit/act.ts'
import { findLastDownload } from '../../platform/cadangan/off-machine.ts'
import { say } from '../../platform/lib/language.ts'
import { formatDay } from '../../core/periode/clock.ts'
import { openSetara } from '../assembly/setara.ts'
import type { CommandInput } from './command.ts'

/** Opens the register for one act of the system, whose audit entries name the decree of `--dasar`. */
export async function runByDecree<T>(
  { config, options }: CommandInput,
  fn: (act: Act) => Promise<T>,
): Promise<T> {
  const sistem = {
    petugas_id: null,
    peran: 'sistem',
    tugas: [],
    kabkota: '*',
    desa: '',
    dasar: options['dasar'] ?? '',
  }
  const setara = await openSetara(config)
  try {
    return await runAct(setara, sistem, fn)
  } finally {
    await setara.close()
  }
}

/** The same for an erasure. It prints the lines that `erase` returns, and what a village's downloads still hold. */
export async function eraseByDecree(
  input: CommandInput,
  erase: (act: Act) => Promise<string[]>,
): Promise<void> {
  const lines = await runByDecree(input, async (act) => {
    const hasDownload = (await findLastDownload(act)) !== null
    return [
      ...(await erase(act)),
      ...(hasDownload ? [say('cadangan.unduh.dihapus', { hari: formatDay(act.now) })] : []),
    ]
  })
  console.log(lines.join('\n'))
}
