import { runAct } from '../../platform/audit/act.ts'
import { eraseIndividu } from '../../records/individu/erase-individu.ts'
import { formatErased } from '../../records/individu/erasure/format-erased.ts'
import type { CommandInput } from './command.ts'
import { openSetara } from '../assembly/setara.ts'

/** Erases a person. It takes the id from the address of the person's page: a NIK would stay in the shell's history. */
export async function run({ config, options, arguments: [individu_id = ''] }: CommandInput): Promise<void> {
  const setara = await openSetara(config)
  try {
    const dasar = options['dasar'] ?? ''
    const sistem = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '', dasar }
    const erased = await runAct(setara, sistem, (act) => eraseIndividu(act, individu_id))
    console.log(formatErased(erased).join('\n'))
  } finally {
    await setara.close()
  }
}
