import type pg from 'pg'
import { hasCitus, urlInDatabase } from '../../platform/db/cluster/cluster-nodes.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { withClient } from '../../platform/db/prepare-database.ts'
import { openServer, type Server } from '../assembly/setara.ts'
import type { Config } from '../settings/config.ts'

const NO_CLUSTER = 'DATABASE_URL tidak menunjuk ke koordinator sebuah klaster Citus.'
const SEE_MANUAL = 'Cara menyiapkannya: docs/operasi/klaster.md. Satu kabupaten tidak memerlukan klaster.'

/** The server of DATABASE_URL; our own one is never part of a cluster. */
export async function openCoordinator(config: Config): Promise<Pick<Server, 'adminUrl' | 'database'>> {
  if (config.database_url === '') throw new LaunchProblem(NO_CLUSTER, SEE_MANUAL)
  const { adminUrl, database } = await openServer(config)
  return { adminUrl: urlInDatabase(adminUrl, database), database }
}

/** Runs `fn` on the coordinator of a cluster that exists. Nothing is prepared first, since a worker may be down. */
export async function onCoordinator<T>(config: Config, fn: (client: pg.Client) => Promise<T>): Promise<T> {
  const { adminUrl } = await openCoordinator(config)
  return withClient(adminUrl, async (client) => {
    if (!(await hasCitus(client))) throw new LaunchProblem(NO_CLUSTER, SEE_MANUAL)
    const { rows } = await client.query<{ ya: boolean }>('select citus_is_coordinator() as ya')
    if (!rows[0]?.ya) throw new LaunchProblem(NO_CLUSTER, SEE_MANUAL)
    return fn(client)
  })
}

export async function hasRegister(coordinator: pg.Client): Promise<boolean> {
  return (await coordinator.query('select from pg_dist_partition limit 1')).rowCount !== 0
}
