import type { Actor } from '../../platform/db/transaction.ts'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { readTiket } from '../../platform/lib/codes/crockford.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { type ClientCase, listClientCases, nameClients, type TypedClient } from './client/client-store.ts'
import { freePlaces, type Limits, readLimits } from './client/limits-store.ts'
import { endSealedConsents } from './client/persetujuan-store.ts'
import type { Pendamping } from './pendamping.ts'

export type NamedClient = ClientCase & TypedClient

/**
 * Runs an act for a companion: a citizen's session (`pembuat`, not an officer) within the organisation's districts. It reads
 * her consents that are in force, and no case or person.
 */
export async function runPendamping<T>(
  deps: ActDeps,
  pendamping: Pendamping,
  fn: (act: Act) => Promise<T>,
): Promise<T> {
  await runAsRegency(deps, pendamping, (act) => endSealedConsents(act, pendamping.kode_kabkota))
  return runAct(deps, ownSessionOf(pendamping), fn)
}

/**
 * One client by her ticket. Problem perkara.tidak_ada when the ticket does not exist, belongs to somebody else, or the
 * consent has ended; the caller can't tell which.
 */
export function getClient(deps: ActDeps, pendamping: Pendamping, typed: string): Promise<NamedClient> {
  return runPendamping(deps, pendamping, async (act) => {
    const [client] = await nameClients(act, await listClientCases(act, pendamping, readTiket(typed) ?? ''))
    if (!client) throw new Problem('perkara.tidak_ada')
    return client
  })
}

/**
 * Acts for a client who allows more than to propose, in a session that has her case and her record. Problem
 * perkara.tidak_ada for anybody else.
 */
export async function runForClient<T>(
  deps: ActDeps,
  pendamping: Pendamping,
  typed: string,
  fn: (act: Act, client: NamedClient) => Promise<T>,
): Promise<T> {
  const client = await getClient(deps, pendamping, typed)
  if (!client.mayComplete) throw new Problem('perkara.tidak_ada')
  const actor = { ...ownSessionOf(pendamping), perkara: [client.perkara_id], individu: [client.individu_id] }
  return runAct(deps, actor, (act) => fn(act, client))
}

/** A companion's limits now, without the cases that have ended. */
export async function findLimits(deps: ActDeps, pendamping: Pendamping): Promise<Limits> {
  await runAsRegency(deps, pendamping, (act) => endSealedConsents(act, pendamping.kode_kabkota))
  await freePlaces(deps.db, pendamping)
  return runAct(deps, ownSessionOf(pendamping), (act) => readLimits(act, pendamping.pendamping_id))
}

/** For what only the system may write about a regency's consents. */
export function runAsRegency<T>(
  deps: ActDeps,
  { kode_kabkota }: Pick<Pendamping, 'kode_kabkota'>,
  fn: (act: Act) => Promise<T>,
): Promise<T> {
  return runAct(deps, { petugas_id: null, peran: 'sistem', tugas: [], kabkota: kode_kabkota, desa: '' }, fn)
}

/** The session that row-level security knows as hers. */
function ownSessionOf(pendamping: Pendamping): Actor {
  const { pendamping_id, lembaga_id, koordinator } = pendamping
  return { ...sessionOf(pendamping), pendamping: pendamping_id, ...(koordinator && { lembaga: lembaga_id }) }
}

/** The session of a companion: like a citizen's, limited to the organisation's districts. */
export function sessionOf({
  kode_kabkota,
  kecamatan,
}: Pick<Pendamping, 'kode_kabkota' | 'kecamatan'>): Actor {
  const ranges = kecamatan.toSorted().map((kode) => `[${kode}0000,${kode}9999]`)
  return {
    petugas_id: null,
    peran: 'pembuat',
    tugas: [],
    kabkota: kode_kabkota,
    desa: `{${ranges.join()}}`,
    isPendamping: true,
  }
}
