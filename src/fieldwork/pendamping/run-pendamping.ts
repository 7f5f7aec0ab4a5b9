import { sql } from 'kysely'
import type { Actor } from '../../platform/db/transaction.ts'
import { runTx } from '../../platform/db/transaction.ts'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { freePlaces, type Limits, readLimits } from './client/persetujuan-store.ts'
import type { Pendamping } from './pendamping.ts'

/**
 * Runs an act for a companion: a citizen's session (`pembuat`, not an officer) within the organisation's districts,
 * limited to the cases and people with a valid consent. Row-level security hides all others.
 */
export async function runPendamping<T>(
  deps: ActDeps,
  pendamping: Pendamping,
  fn: (act: Act) => Promise<T>,
): Promise<T> {
  const actor = { ...sessionOf(pendamping), pendamping: pendamping.pendamping_id }
  const clients = await runTx(deps.db, actor, async (tx) => {
    const { rows } = await sql<{ perkara_id: string; individu_id: string }>`
      select perkara_id, individu_id from persetujuan
      where dicabut_pada is null and sampai > (jam() at time zone 'Asia/Jakarta')::date`.execute(tx)
    return rows
  })
  return runAct(
    deps,
    {
      ...actor,
      perkara: clients.map((row) => row.perkara_id),
      individu: clients.map((row) => row.individu_id),
    },
    fn,
  )
}

/** A companion's limits now, without the cases that have ended. */
export async function findLimits(deps: ActDeps, pendamping: Pendamping): Promise<Limits> {
  const { pendamping_id } = pendamping
  await freePlaces(deps.db, pendamping)
  const actor = { ...sessionOf(pendamping), pendamping: pendamping_id }
  return runAct(deps, actor, (act) => readLimits(act, pendamping_id))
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
