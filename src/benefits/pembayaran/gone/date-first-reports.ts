import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { addDays } from '../../../platform/lib/date.ts'
import type { People } from '../../../core/kepesertaan/payee/dead-or-young.ts'
import { type Death, findDeaths } from '../../../core/kepesertaan/payee/deaths.ts'
import { listReports } from '../../../core/penduduk/kematian/kematian.ts'
import { findSeorangBulk } from '../../../core/penduduk/merged-store.ts'
import { findFileDeaths } from '../../../intake/impor/public.ts'
import type { Scheme } from '../reconcile/scheme.ts'
import { findSeenAlive, readDeathStatements, readPayerRemarks } from './read-sources.ts'

export interface PayeeDeath extends Death {
  /** In a local programme: from this day on, some report had the payee dead. It may lie before the day that was confirmed. */
  reportedFrom?: string | undefined
}

/** A report, with its own day and the day of death that it gives. */
interface Dated {
  individu_id: string
  hari: string
  tanggal_meninggal: string | null
}

/** The confirmed deaths of these payees. */
export async function findPayeeDeaths(
  act: Act,
  { kode_kabkota, anggaran }: Pick<Scheme, 'kode_kabkota' | 'anggaran'>,
  individuIds: readonly string[],
): Promise<Map<string, PayeeDeath>> {
  const deaths: Map<string, PayeeDeath> = await findDeaths(act, { kode_kabkota, individuIds })
  if (!anggaran || deaths.size === 0) return deaths
  await withScope(act, SCOPE.goneReports, async () => {
    const recordsOf = await findSeorangBulk(act, [...deaths.keys()])
    const all = await readDatedReports(act, { kode_kabkota, individuIds: [...recordsOf.values()].flat() })
    const byRecord = Map.groupBy(all, (one) => one.individu_id)
    for (const [id, death] of deaths) {
      const own = (recordsOf.get(id) ?? []).flatMap((record) => byRecord.get(record) ?? [])
      deaths.set(id, { ...death, reportedFrom: findFirstDeadDay(own) })
    }
  })
  return deaths
}

/** Without those that an officer has contradicted since. */
async function readDatedReports(act: Act, people: People): Promise<Dated[]> {
  const statements = await readDeathStatements(act, people)
  const files = await findFileDeaths(act, people.individuIds)
  const remarks = await readPayerRemarks(act, people, statements)
  return [
    ...[...statements.values()].flatMap((said) => listReports(said)),
    ...files.filter(
      ({ individu_id, hari }) => (findSeenAlive(statements.get(individu_id))?.hari ?? '') < hari,
    ),
    ...remarks.flatMap(({ individu_id, hal, tanggal }) =>
      hal === 'meninggal' ? { individu_id, hari: tanggal, tanggal_meninggal: null } : [],
    ),
  ]
}

/** Somebody may be paid on the day of his death. A report without that day counts from its own, unless another one explains it. */
function findFirstDeadDay(reports: readonly Dated[]): string | undefined {
  const [died] = reports.flatMap(({ tanggal_meninggal }) => tanggal_meninggal ?? []).toSorted()
  const [told] = reports.map(({ hari }) => hari).toSorted()
  return died === undefined || (told !== undefined && told < died) ? told : addDays(died, 1)
}
