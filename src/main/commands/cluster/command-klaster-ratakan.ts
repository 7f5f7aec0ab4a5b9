import { explainSilence } from '../../../platform/db/cluster/add-workers.ts'
import { tryWorkers } from '../../../platform/db/cluster/cluster-state.ts'
import { rebalance } from '../../../platform/db/cluster/rebalance.ts'
import { onCoordinator } from '../../install/open-coordinator.ts'
import type { CommandInput } from '../command.ts'
import { tellNodes } from './command-klaster-keadaan.ts'

/** Moves regencies between the workers, and waits for it. */
export async function run({ config }: CommandInput): Promise<void> {
  await onCoordinator(config, async (coordinator) => {
    const down = (await tryWorkers(coordinator)).find(({ isUp }) => !isUp)
    if (down) throw explainSilence(down, null)
    console.log('Meratakan; situs boleh tetap melayani. Terputus? Jalankan klaster ratakan.')
    await rebalance(coordinator, (done, all) => console.log(`  langkah selesai: ${done} dari ${all}`))
    await tellNodes(coordinator)
  })
}
