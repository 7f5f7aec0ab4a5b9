import { takeOver } from '../../../platform/db/cluster/standby.ts'
import type { CommandInput } from '../command.ts'
import { writeCommand } from '../write-command.ts'

/** The main machine is lost: this one goes on with everything that was confirmed there. */
export async function run({ config }: CommandInput): Promise<void> {
  await takeOver(config.data)
  console.log(
    [
      'Mesin ini sudah mengambil alih.',
      'Langkah berikut:',
      '1. Pastikan mesin lama mati dan tidak menyala lagi, supaya tidak ada dua register.',
      `2. Jalankan situsnya: ${writeCommand('server --pekerja', config.data)}`,
      '3. Arahkan nama situs (DNS) ke mesin ini.',
    ].join('\n'),
  )
}
