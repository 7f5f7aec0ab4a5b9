import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { receivesSql } from '../../core/kepesertaan/receives.ts'
import { type Exclusion, type ExclusionQuery, findExclusions } from './aid/exclusions.ts'
import { findEverMembers } from './keluarga/family-changes.ts'

/** An exclusion as it bars one person or one family. */
export interface Barred extends Exclusion {
  id: string
  isPersonal: boolean
}

/** Whom the next list keeps out by an exclusion: not who has a place, or a later proposal that has passed the checks. */
export function findBarred(
  act: Pick<Act, 'tx'>,
  query: ExclusionQuery,
  isForPeople: (program: string) => boolean,
): Promise<Barred[]> {
  return withScope(act, SCOPE.reviews, async () => {
    const barred = (await findExclusions(act, query)).flatMap((one) => {
      const isPersonal = isForPeople(one.program)
      return (isPersonal ? [one.individu_id] : one.families).map((id) => ({ ...one, id, isPersonal }))
    })
    if (barred.length === 0) return []
    const words = await findLifting(act, query, barred)
    const byPerson = Map.groupBy(words, ({ individu_id }) => individu_id)
    const byFamily = Map.groupBy(words, ({ keluarga_id, individu_id }) => keluarga_id ?? individu_id)
    return barred.filter(({ id, isPersonal, program, created_at }) => {
      const own = (isPersonal ? byPerson : byFamily).get(id) ?? []
      return !own.some((word) => word.program === program && (word.waktu === null || word.waktu > created_at))
    })
  })
}

/** A proposal with its time, or a place that was decided. */
interface Lifting {
  program: string
  individu_id: string | null
  keluarga_id: string | null
  waktu: Date | null
}

async function findLifting(
  { tx }: Pick<Act, 'tx'>,
  { regencies, periode }: ExclusionQuery,
  barred: readonly Barred[],
): Promise<Lifting[]> {
  const keluargaIds = barred.flatMap(({ families }) => families)
  const individuIds = barred.map(({ individu_id }) => individu_id)
  const people = [...individuIds, ...(await findEverMembers({ tx }, regencies, keluargaIds))]
  const proposals = await sql<Lifting>`
    select u.program, p.individu_id, a.keluarga_id, p.created_at as waktu
    from perkara p join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    left join anggota_keluarga a on a.individu_id = p.individu_id and a.kode_kabkota = p.kode_kabkota and a.sampai is null
    where p.kode_kabkota = any (${regencies}::text[]) and p.individu_id = any (${people}::uuid[]) and u.jenis_usulan = 'bansos'
      and p.status in ('lolos', 'ditetapkan', 'lolos_daerah', 'ditetapkan_daerah')`.execute(tx)
  const places = await sql<Lifting>`
    select program, coalesce(individu_id, penerima_id) as individu_id, keluarga_id, null::timestamptz as waktu
    from (${receivesSql({ kode_kabkota: regencies, periode, individuIds, keluargaIds })}) r
    where status = 'ikut' and (periode is not null or pencatatan_id is not null)`.execute(tx)
  return [...proposals.rows, ...places.rows]
}
