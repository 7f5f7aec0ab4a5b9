import type pg from 'pg'
import { hasCitus, urlInDatabase } from '../db/cluster/cluster-nodes.ts'
import { withClient } from '../db/prepare-database.ts'
import { holdClusterMoment } from './cluster-moment.ts'
import { countRows } from './count-rows.ts'
import { type Dump, type Moment, takeSnapshot } from './snapshot.ts'

/** Runs `fn` while the database can be read as it was at one moment. People work on meanwhile. */
export function holdMoment<T>(
  { ownerUrl, adminUrl }: { ownerUrl: string; adminUrl?: string },
  fn: (moment: Moment) => Promise<T>,
): Promise<T> {
  return withClient(ownerUrl, async (owner) => {
    if (!(await hasCitus(owner))) return fn(await holdServer(owner, ownerUrl))
    return holdClusterMoment(urlInDatabase(adminUrl || ownerUrl, owner.database ?? ''), fn)
  })
}

async function holdServer(owner: pg.Client, url: string): Promise<Moment> {
  const { snapshot, per, basis_data } = await takeSnapshot(owner)
  const dump = (...args: string[]): Dump => ({ url, folder: '', args: [`--snapshot=${snapshot}`, ...args] })
  return {
    about: { versi: 1, per, basis_data },
    count: (isi) => countRows(owner, isi === 'data' ? 'public' : 'keys'),
    dumps: (isi) => [
      isi === 'data'
        ? dump('--exclude-table-data=keys.*', '--no-unlogged-table-data')
        : dump('--data-only', '--schema=keys'),
    ],
  }
}
