import { revokeMitraKeys } from '../../../benefits/mitra/revoke-keys.ts'
import type { CommandInput } from '../command.ts'
import { runByDecree } from '../run-by-decree.ts'

export async function run(input: CommandInput): Promise<void> {
  const [kode = ''] = input.arguments
  const revoked = await runByDecree(input, (act) => revokeMitraKeys(act, kode))
  console.log(
    revoked === 0
      ? `${kode} tidak punya kunci yang berlaku. Tidak ada yang berubah.`
      : `${revoked} kunci ${kode} dicabut. Di halaman Mitra data, petugas menghentikan izinnya atau memberinya kunci baru.`,
  )
}
