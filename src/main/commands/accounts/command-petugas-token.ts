import { revokeTokens, tokenPetugas } from '../../../core/petugas/petugas-command.ts'
import type { CommandInput } from '../command.ts'
import { readNumber } from '../option.ts'
import { openSetara } from '../../assembly/setara.ts'

const LONGEST_DAYS = 366

export async function run(input: CommandInput): Promise<void> {
  const [nama = ''] = input.arguments
  const hari = readNumber(input.options, 'hari', 1, LONGEST_DAYS)
  const setara = await openSetara(input.config)
  try {
    if (input.switches.has('cabut')) {
      console.log(
        `${await revokeTokens(setara, nama)} token dicabut. Permintaan berikutnya dengannya ditolak.`,
      )
      return
    }
    // Only the token goes to standard output, so that a script can read it; the explanation goes to standard error.
    console.log(await tokenPetugas(setara, nama, hari))
    console.error(`Berlaku ${hari} hari. Simpan sekarang: token ini tidak bisa ditampilkan lagi.`)
  } finally {
    await setara.close()
  }
}
