import { once } from 'node:events'
import { openRemoteLog } from '../../benefits/log/witness/remote-log.ts'
import { LogWitness } from '../../benefits/log/witness/witness.ts'
import { openWitnessFolder } from '../../benefits/log/witness/witness-folder.ts'
import { createWitnessServer } from '../../benefits/log/witness/witness-server.ts'

const EVERY_MS = 20_000

/** A witness in the demo's own process: it shows the mechanism, and is independent of nothing. `setting`: as SETARA_SAKSI. */
export async function startDemoWitness(
  address: string,
  folder: string,
): Promise<{ setting: string; stop(): void }> {
  const witness = new LogWitness('saksi.contoh', openWitnessFolder(folder), openRemoteLog(address), null)
  const server = createWitnessServer(witness).listen(0, '127.0.0.1').unref()
  await once(server, 'listening')
  // Until the worker has begun the log, there is nothing to read.
  const timer = setInterval(() => void witness.follow().catch(() => {}), EVERY_MS).unref()
  return {
    setting: `${witness.signer.vkey}@http://127.0.0.1:${Object(server.address()).port}`,
    stop() {
      clearInterval(timer)
      server.close().closeAllConnections()
    },
  }
}
