import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { ANSWER_DAYS } from '../../../benefits/kelayakan/details.ts'
import { isDeclined } from '../../../benefits/pengesahan/hand-over-state.ts'
import { addPeriode, dateOf, periodeOf, startOfDate } from '../../../core/periode/wib.ts'
import { isWithin } from '../frame/queue-store.ts'
import type { Month, OpenCases, People, Taken } from './bulan.ts'
import { familyOfCaseSql } from '../../../core/perkara/bundle.ts'
import { standsSql } from '../../../core/perkara/standing.ts'

const IS_LISTED = sql`p.jenis in ('usulan', 'pbi', 'kelayakan')`

/** The person of case `p` as one of `People`. */
export function personSql(tx: Act['tx']): RawBuilder<People[number]> {
  return sql`json_build_object('family', ${familyOfCaseSql(tx)}, 'individu_id', coalesce(p.individu_id, p.perkara_id))`
}

/** This month in a regency, with its open cases of all months. */
export async function readMonth(act: Act, kode_kabkota: string): Promise<Month> {
  const { tx, now } = act
  const { rows: open } = await sql<OpenCases>`
    select jenis, jalur, status, periode, ${isAnswering(now)} as "isAnswering", count(*)::int as jumlah,
      coalesce(json_agg(${personSql(tx)}) filter (where ${IS_LISTED}), '[]') as people, min(tenggat) as tenggat
    from perkara p where kode_kabkota = ${kode_kabkota} and tenggat is not null and not ${isDeclined(act)}
    group by 1, 2, 3, 4, 5`.execute(tx)
  return { kode_kabkota, periode: periodeOf(now), open }
}

/** Of `perkara p`. Who leaves by their own wish has nothing to answer. */
function isAnswering(now: Date) {
  return sql`case when p.status in ('diusulkan_tidak_layak', 'penghapusan_diusulkan') and p.jalur <> 'keinginan_sendiri'
    then not exists (select from pbi b
        where b.perkara_id = p.perkara_id and b.kode_kabkota = p.kode_kabkota and b.keinginan_sendiri)
      and not exists (select from diberitahu d
        where d.perkara_id = p.perkara_id and d.kode_kabkota = p.kode_kabkota
          and d.hari + ${ANSWER_DAYS}::int < ${dateOf(now)}::date
          and d.urutan = (select max(e.urutan) from peristiwa e
            where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
              and e.tindakan in ('assessKelayakan', 'proposePenghapusan') and ${standsSql()}))
    else false end`
}

/** Steps have no index by time, so they are found by their cases: open ones, and those of the last months. */
const MONTHS_BACK = 6

/** On whose cases each act was taken since the month began, by `<kind> <act>`. */
export async function countTaken({ tx }: Act, { kode_kabkota, periode }: Month): Promise<Taken> {
  const { rows } = await sql<{ jenis: string; acts: string[]; person: People[number] }>`
    select p.jenis, p.acts, ${personSql(tx)} as person from (
    select p.perkara_id, p.kode_kabkota, p.jenis, p.jalur, p.individu_id, array_agg(distinct e.tindakan) as acts from perkara p
    join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and ${isWithin([kode_kabkota])} and ${IS_LISTED}
      and (p.tenggat is not null or p.periode >= ${addPeriode(periode, -MONTHS_BACK)}) and e.waktu >= ${startOfDate(`${periode}-01`)}
      and ${standsSql()}
    group by 1, 2, 3, 4, 5) p`.execute(tx)
  const steps = rows.flatMap(({ jenis, acts, person }) =>
    acts.map((tindakan) => ({ ...person, key: `${jenis} ${tindakan}` })),
  )
  return Map.groupBy(steps, ({ key }) => key)
}
