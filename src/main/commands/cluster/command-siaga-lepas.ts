import { releaseServer } from '../../../platform/db/cluster/standby.ts'
import type { CommandInput } from '../command.ts'
import { openServer } from '../../assembly/setara.ts'

/** The standby is lost: the site stops waiting for it. */
export async function run({ config }: CommandInput): Promise<void> {
  const server = await openServer(config)
  try {
    await releaseServer(server.adminUrl)
  } finally {
    await server.close()
  }
  console.log('Situs tidak lagi menunggu mesin siaga. Pasang mesin siaga yang baru secepatnya.')
}
