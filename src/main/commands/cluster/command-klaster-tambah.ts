import { addWorkers } from '../../../platform/db/cluster/add-workers.ts'
import { nameNode, type Node, urlOnNode } from '../../../platform/db/cluster/cluster-nodes.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { withClient } from '../../../platform/db/prepare-database.ts'
import { findOpenLogSettings } from '../../../platform/db/installation/server-log.ts'
import { hasRegister, openCoordinator } from '../../install/open-coordinator.ts'
import { keyDir } from '../../settings/config.ts'
import type { CommandInput } from '../command.ts'
import { run as rebalance } from './command-klaster-ratakan.ts'
import { writeCommand } from '../write-command.ts'

/** Adds workers to a cluster: to an empty one before `pasang` or `pulihkan`, or to one that serves. */
export async function run(input: CommandInput): Promise<void> {
  const { config } = input
  const workers = input.arguments.map(readNode)
  const server = await openCoordinator(config)
  await addWorkers({ ...server, keyDir: keyDir(config) }, workers)
  for (const node of workers) {
    console.log(`Simpul ${nameNode(node)} ikut dalam klaster.`)
    const open = await withClient(urlOnNode(server.adminUrl, node), findOpenLogSettings)
    if (open.length > 0)
      console.log(`  Catatannya bisa memuat data warga. Atur ${open.join(', ')}: docs/operasi/konfigurasi.md`)
  }
  if (await withClient(server.adminUrl, hasRegister)) return rebalance(input)
  console.log(
    `Klaster masih kosong. Berikutnya: ${writeCommand('pasang', config.data)}, atau pulihkan cadangan.`,
  )
}

function readNode(typed: string): Node {
  const [, host = '', port = '5432'] = /^([a-z\d][a-z\d._-]*)(?::(\d{1,5}))?$/.exec(typed.toLowerCase()) ?? []
  if (host !== '' && Number(port) >= 1 && Number(port) <= 65_535) return { host, port: Number(port) }
  throw new LaunchProblem(`Alamat simpul "${typed}" tidak bisa dibaca.`, 'Contoh: simpul-3:5432')
}
