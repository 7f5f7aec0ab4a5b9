import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { restoreKeys } from '../../../platform/cadangan/restore-cadangan.ts'
import type { CommandInput } from '../command.ts'
import { readIdentity } from '../operate/command-pulihkan.ts'
import { keyDir } from '../../settings/config.ts'
import { openSetara } from '../../assembly/setara.ts'

/** Puts the lost key folder of a register back from a backup, and leaves its database alone. */
export async function run({ config, options, arguments: [file = ''] }: CommandInput): Promise<void> {
  const dir = keyDir(config)
  await restoreKeys(file, await readIdentity(options['kunci']), dir)
  const setara = await openSetara(config).catch(async (error: unknown) => {
    await rm(join(dir, 'induk'))
    throw error
  })
  await setara.close()
  console.log(
    'Folder kunci pulih, dan cocok dengan basis datanya. Tidak ada yang hilang. Jalankan lagi situsnya.',
  )
}
