import { confirmAccount } from '../../../core/petugas/petugas-command.ts'
import type { CommandInput } from '../command.ts'
import { openSetara } from '../../assembly/setara.ts'

export async function run({ config, arguments: [nama = ''] }: CommandInput): Promise<void> {
  const setara = await openSetara(config)
  try {
    const isNew = await confirmAccount(setara, nama)
    console.log(isNew ? `Akun ${nama} diakui.` : `Akun ${nama} sudah diakui, atau tidak perlu diakui.`)
  } finally {
    await setara.close()
  }
}
