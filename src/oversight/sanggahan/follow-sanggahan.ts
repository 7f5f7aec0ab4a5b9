import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { defineAct } from '../../core/perkara/act.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { endAnswerTime } from './answer-sanggahan.ts'
import { ANSWER_UNTIL } from './details.ts'
import { endSanggahan, regroup } from './open-store.ts'
import { sanggahan } from './steps.ts'

/**
 * An objection that follows an earlier one waits for it and gets the same result. When the earlier one ends without
 * an examination (withdrawn, closed, changed into a complaint), this one is examined itself. Otherwise the first
 * objector could block all others.
 */
export const followSanggahan = defineAct(sanggahan, 'followSanggahan', {
  ke: { mengikuti: {}, diajukan: {}, terbukti: {}, tidak_terbukti: {}, tidak_cukup_bukti: {} },
  async write(act, cases) {
    const ended = cases.filter(({ input: { ke } }) => ke !== 'mengikuti' && ke !== 'diajukan')
    if (ended.length > 0) await endSanggahan(act, ended)
  },
})

type Result = 'terbukti' | 'tidak_terbukti' | 'tidak_cukup_bukti'
type Follower = Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'kode_kabkota' | 'urutan'> & {
  isWaiting: boolean
  /** Result of the earlier objection: `lepas` when it ended without an examination, null while it is open. */
  result: Result | 'lepas' | null
}

/** Moves the objections that follow others. Returns how many were processed; the caller repeats until it returns 0. */
export async function followAll(act: Act): Promise<number> {
  const followers = await findFollowers(act)
  const free = await regroup(
    act,
    followers.filter(({ result }) => result === 'lepas'),
  )
  const inputs = followers.flatMap((one) => {
    const ke = nextOf(one, free.has(one.perkara_id))
    if (ke === null) return []
    return [
      { perkara_id: one.perkara_id, peristiwa_id: uuidFrom(one.perkara_id, String(one.urutan), ke), ke },
    ]
  })
  await followSanggahan.take(act, inputs)
  return followers.length
}

function nextOf({ isWaiting, result }: Follower, isFree: boolean): 'mengikuti' | 'diajukan' | Result | null {
  if (isFree) return isWaiting ? 'diajukan' : null
  if (!isWaiting) return 'mengikuti'
  return result === 'lepas' ? null : result
}

const MOST_AT_ONCE = 1000

async function findFollowers(act: Act): Promise<Follower[]> {
  const { rows } = await sql<Follower>`
    select p.perkara_id, p.individu_id, p.kode_kabkota, p.urutan, p.status = 'mengikuti' as "isWaiting",
      case when i.nomor is not null then null when e.tindakan = 'concludeSanggahan' then e.ke else 'lepas' end as result
    from sanggahan s
    join perkara p on p.perkara_id = s.perkara_id and p.kode_kabkota = s.kode_kabkota
    join sanggahan i on i.perkara_id = s.induk_id and i.kode_kabkota = s.kode_kabkota
    join perkara l on l.perkara_id = i.perkara_id and l.kode_kabkota = i.kode_kabkota
    join peristiwa e on e.perkara_id = l.perkara_id and e.urutan = l.urutan and e.kode_kabkota = l.kode_kabkota
    where s.induk_id is not null and s.nomor is not null and p.status in ('diajukan', 'disaring', 'mengikuti')
      and (p.status <> 'mengikuti' or i.nomor is null)
    order by p.created_at, p.perkara_id limit ${MOST_AT_ONCE}`.execute(act.tx)
  return rows
}

/** Ends the time to answer for people who were told long enough ago and have not answered. */
export async function endAnswerTimes(act: Act): Promise<void> {
  const { rows } = await sql<{ perkara_id: string }>`
    select s.perkara_id from sanggahan s
    join perkara p on p.perkara_id = s.perkara_id and p.kode_kabkota = s.kode_kabkota
    where s.nomor is not null and s.jawab_hari is not null and p.status = 'menunggu_jawaban'
      and ${ANSWER_UNTIL} < ${dateOf(act.now)}::date`.execute(act.tx)
  const inputs = rows.map(({ perkara_id }) => {
    return {
      perkara_id,
      peristiwa_id: uuidFrom(perkara_id, 'endAnswerTime'),
      ke: 'menunggu_kunjungan' as const,
    }
  })
  await endAnswerTime.take(act, inputs)
}
