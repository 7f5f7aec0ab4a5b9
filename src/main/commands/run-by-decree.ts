import { type Act, runAct } from '../../platform/audit/act.ts'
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
