import { invitePetugas } from '../../../core/petugas/petugas-command.ts'
import type { CommandInput } from '../command.ts'
import { readOrigin } from '../../settings/origin.ts'
import { openSetara } from '../../assembly/setara.ts'

export async function run({ config, arguments: [nama = ''] }: CommandInput): Promise<void> {
  const setara = await openSetara(config)
  try {
    // Only the link goes to standard output, so that a script can read it; the explanation goes to standard error.
    console.log(readOrigin(config).origin + (await invitePetugas(setara, nama)))
    console.error('Berlaku 7 hari dan sekali pakai. Kirim hanya kepada petugasnya.')
  } finally {
    await setara.close()
  }
}
