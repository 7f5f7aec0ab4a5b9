import type { CommandInput } from '../command.ts'
import { exitOnFailure, serveUntilStopped } from '../../server/server.ts'
import { openSetara } from '../../assembly/setara.ts'
import { watchStatus } from '../../status/status-watch.ts'
import { startWorker } from '../../worker/worker.ts'
import { tellReady } from './start-messages.ts'

export async function run({ config }: CommandInput): Promise<void> {
  const setara = await openSetara(config)
  try {
    await exitOnFailure(setara, async () => {
      const worker = await startWorker(setara)
      void watchStatus(setara)
      tellReady(config, 'terminal.worker.menyala')
      await serveUntilStopped(setara, null, worker)
    })
  } finally {
    await setara.close()
  }
}
