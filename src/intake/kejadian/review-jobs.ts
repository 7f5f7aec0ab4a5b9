import { type RawBuilder, sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { addDays } from '../../platform/lib/date.ts'
import { findSeorangBulk } from '../../core/penduduk/merged-store.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { reviewKejadian } from './acts.ts'

export const KEJADIAN_JOB = 'kejadian.tinjau'

/** So long before the last day of an event, its people are asked again. */
const REVIEW_DAYS = 60

/**
 * Every day: events that end in sixty days are up for review. It takes nobody off the list: the people stay until each has
 * been asked and answered.
 */
export async function reviewEvents(setara: ActDeps, sistem: Actor): Promise<void> {
  await runAct(setara, sistem, async (act) => {
    await reviewKejadian.take(
      act,
      (await findEnding(act)).map((perkara_id) => ({
        ...{
          perkara_id,
          peristiwa_id: uuidFrom(perkara_id, 'tinjau', dateOf(act.now)),
          ke: 'ditinjau' as const,
        },
      })),
    )
  })
}

async function findEnding({ tx, now }: Act): Promise<string[]> {
  const { rows } = await sql<{ perkara_id: string }>`
    select k.perkara_id from kejadian k
    join perkara p on p.perkara_id = k.perkara_id and p.kode_kabkota = k.kode_kabkota
    where p.status = 'berlaku' and k.berlaku_sampai <= ${addDays(dateOf(now), REVIEW_DAYS)}::date
      or ${isLeftOpen(now)} and k.berlaku_sampai < ${dateOf(now)}::date
    order by k.perkara_id`.execute(tx)
  return rows.map((row) => row.perkara_id)
}

function isLeftOpen(now: Date): RawBuilder<boolean> {
  return sql`(p.status = 'pendataan' and p.tenggat <= ${now})`
}

export interface Reviewed {
  perkara_id: string
  status: string
  kode_kabkota: string
}

/** The events whose people are asked again. A list that was left open takes people meanwhile, until its decree ends. */
export async function findReviewed({ tx, now }: Act): Promise<Reviewed[]> {
  const { rows } = await sql<Reviewed>`
    select p.perkara_id, p.status, p.kode_kabkota from kejadian k
    join perkara p on p.perkara_id = k.perkara_id and p.kode_kabkota = k.kode_kabkota
    where p.status = 'ditinjau' or ${isLeftOpen(now)} and k.berlaku_sampai <= ${addDays(dateOf(now), REVIEW_DAYS)}::date
    order by p.perkara_id`.execute(tx)
  return rows
}

/**
 * The living people whom the ministry has listed because of this event and for no other reason, each with all their
 * records: a name from a list in a tent is often merged with the person's older record.
 */
export async function findListedOnlyBy(
  act: Pick<Act, 'tx'>,
  kejadian_id: string,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const { rows } = await sql<{ individu_id: string }>`
    select distinct p.individu_id from kejadian_orang o
    join perkara p on p.perkara_id = o.perkara_id and p.kode_kabkota = o.kode_kabkota
    where o.kejadian_id = ${kejadian_id} and p.status = 'ditetapkan'`.execute(act.tx)
  const people = await findSeorangBulk(
    act,
    rows.map((row) => row.individu_id),
  )
  const recordsOf = new Map([...people.values()].map((records) => [records[0] ?? '', records]))
  const pairs = [...recordsOf].flatMap(([root, records]) => records.map((record) => [root, record] as const))
  const { rows: listed } = await sql<{ individu_id: string }>`
    select s.orang as individu_id
    from unnest(${pairs.map(([root]) => root)}::uuid[], ${pairs.map(([, one]) => one)}::uuid[]) s (orang, catatan)
    join individu i on i.individu_id = s.catatan
    left join perkara q on q.individu_id = i.individu_id and q.kode_kabkota = i.kode_kabkota
      and q.jenis = 'usulan' and q.status = 'ditetapkan' and q.jalur <> 'kemensos'
    group by s.orang
    having bool_or(i.terdaftar_sejak is not null) and count(q.perkara_id) = 0
      and bool_or(i.individu_id = s.orang and i.status_hidup = 'hidup')
    order by s.orang`.execute(act.tx)
  return new Map(listed.map(({ individu_id }) => [individu_id, recordsOf.get(individu_id) ?? []]))
}

/** Does somebody of this event still wait for a decision? They may be listed next month. */
export async function isAwaited(act: Pick<Act, 'tx'>, kejadian_id: string): Promise<boolean> {
  const { rows } = await sql`
    select from kejadian_orang o
    join perkara p on p.perkara_id = o.perkara_id and p.kode_kabkota = o.kode_kabkota
    where o.kejadian_id = ${kejadian_id} and p.tenggat is not null limit 1`.execute(act.tx)
  return rows.length > 0
}
