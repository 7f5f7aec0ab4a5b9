import type pg from 'pg'
import { nameNode } from '../../../platform/db/cluster/cluster-nodes.ts'
import { findRegenciesOn, tryWorkers } from '../../../platform/db/cluster/cluster-state.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { onCoordinator } from '../../install/open-coordinator.ts'
import type { CommandInput } from '../command.ts'

/** Ends with code 1 when a worker does not answer. */
export async function run({ config }: CommandInput): Promise<number> {
  return (await onCoordinator(config, tellNodes)) ? 0 : 1
}

/** Prints each worker, and the regencies of those that are down. Returns whether all answer. */
export async function tellNodes(coordinator: pg.Client): Promise<boolean> {
  const wilayah = loadWilayah()
  const regencies = wilayah
    .children(null)
    .flatMap(({ kode }) => wilayah.children(kode).map((one) => one.kode))
  const workers = await tryWorkers(coordinator)
  if (workers.length === 0) console.log('Belum ada simpul: semua wilayah tersimpan di koordinator.')
  for (const node of workers) {
    const held = await findRegenciesOn(coordinator, node, regencies)
    const state = node.isUp ? 'menjawab' : 'TIDAK MENJAWAB'
    console.log(`${nameNode(node)}: ${state}; menyimpan ${held.length} kabupaten dan kota`)
    if (!node.isUp) for (const kode of held) console.log(`  terganggu: ${kode} ${wilayah.nama(kode)}`)
  }
  return workers.every(({ isUp }) => isUp)
}
