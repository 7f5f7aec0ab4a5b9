import { Value } from 'typebox/value'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { eraseIndividu, formatErased } from '../../records/individu/public.ts'
import type { CommandInput } from './command.ts'
import { eraseByDecree } from './run-by-decree.ts'

/** Erases a person. It takes the id from the address of the person's page: a NIK would stay in the shell's history. */
export async function run(input: CommandInput): Promise<void> {
  const [individu_id = ''] = input.arguments
  if (!Value.Check(Uuid, individu_id))
    throw new LaunchProblem(
      'Itu bukan nomor halaman orang. NIK tidak dipakai di sini, karena akan tertinggal di riwayat perintah.',
      'Buka halaman orangnya, dan salin 36 tanda sesudah /petugas/individu/ di alamatnya. Belum ada yang dihapus.',
    )
  await eraseByDecree(input, async (act) => formatErased(await eraseIndividu(act, individu_id)))
}
