import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { ANSWER_DAYS } from '../../../benefits/kelayakan/details.ts'
import { isDeclined } from '../../../benefits/pengesahan/hand-over-state.ts'
import { addPeriode, dateOf, periodeOf, startOfDate } from '../../../core/periode/wib.ts'
import { isWithin } from '../frame/queue-store.ts'
import type { Month, OpenCases, People, Taken } from './bulan.ts'
import { countedFamilySql } from '../../../core/perkara/bundle.ts'
import { standsSql } from '../../../core/perkara/standing.ts'

const IS_LISTED = sql`p.jenis in ('usulan', 'pbi', 'kelayakan')`

/** The person of case `p` as one of `People`. */
export function personSql(act: Act): RawBuilder<People[number]> {
  return sql`json_build_object('family', ${countedFamilySql(act)}, 'individu_id', coalesce(p.individu_id, p.perkara_id))`
}

/** A step on a case that ended longer ago is not this month's work. */
const MONTHS_BACK = 6

interface Alike extends Omit<OpenCases, 'people'> {
  isOpen: boolean
  /** Taken since the month began, with spaces between them. */
  acts: string | null
  /** Each as its family's id and its own, with commas between people. */
  people: string | null
}

/** This month in a regency, with its open cases of all months, and on whose cases each act was taken since it began. */
export async function readMonth(act: Act, kode_kabkota: string): Promise<{ month: Month; taken: Taken }> {
  const periode = periodeOf(act.now)
  const groups = (await readAlike(act, kode_kabkota, periode)).map((row) => ({
    ...row,
    people: (row.people?.split(',') ?? []).map(readPerson),
  }))
  const taken = new Map<string, People>()
  for (const { jenis, acts, people } of groups)
    for (const key of new Set(acts?.split(' ').map((tindakan) => `${jenis} ${tindakan}`)))
      taken.set(key, people.concat(taken.get(key) ?? []))
  return { month: { kode_kabkota, periode, open: groups.filter(({ isOpen }) => isOpen) }, taken }
}

function readPerson(text: string): People[number] {
  const [family = '', individu_id = ''] = text.split(' ')
  return { family, individu_id }
}

/** One pass over the cases. */
async function readAlike(act: Act, kode_kabkota: string, periode: string): Promise<Alike[]> {
  const { rows } = await withPlan(act, 'onePass', () =>
    sql<Alike>`
    select p.jenis, p.jalur, p.status, p.periode, ${isAnswering(act.now)} as "isAnswering",
      p.tenggat is not null and not ${isDeclined(act)} as "isOpen", t.acts,
      count(*)::int as jumlah, min(p.tenggat) as tenggat,
      string_agg(${countedFamilySql(act)}::text || ' ' || coalesce(p.individu_id, p.perkara_id)::text, ',') filter (where ${IS_LISTED}) as people
    from perkara p
    left join (select e.perkara_id, e.kode_kabkota, string_agg(e.tindakan, ' ') as acts from peristiwa e
      where e.kode_kabkota = ${kode_kabkota} and e.waktu >= ${startOfDate(`${periode}-01`)} and ${standsSql()}
      group by 1, 2) t on t.perkara_id = p.perkara_id and t.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and ${isWithin([kode_kabkota])}
      and (p.tenggat is not null or t.acts is not null and p.periode >= ${addPeriode(periode, -MONTHS_BACK)})
    group by 1, 2, 3, 4, 5, 6, 7`.execute(act.tx),
  )
  return rows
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
