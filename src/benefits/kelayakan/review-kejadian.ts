import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { closeKejadian } from '../../intake/kejadian/acts.ts'
import {
  findListedOnlyBy,
  isAwaited,
  reviewEvents,
  type Reviewed,
  findReviewed,
} from '../../intake/kejadian/review-jobs.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { referKelayakan } from './open-kelayakan.ts'

const REGISTER = 'DTKS'

/**
 * Job kejadian.tinjau, every day. Sixty days before the end of an event, everybody who is listed only because of it is
 * examined: do they need the listing for longer? The event ends when each of these cases has ended, and
 * nobody on its list waits for a decision. Until then all of them stay listed.
 */
export async function reviewKejadianPeople(setara: ActDeps, sistem: Actor): Promise<void> {
  await reviewEvents(setara, sistem)
  const events = await runAct(setara, sistem, findReviewed)
  for (const event of events)
    await runAct(setara, { ...sistem, kabkota: event.kode_kabkota }, (act) => reviewOne(act, event))
}

async function reviewOne(act: Act, { perkara_id: kejadian_id, status }: Reviewed): Promise<void> {
  const caseOf = (individu_id: string): string => uuidFrom('kelayakan', kejadian_id, individu_id)
  const people = await findListedOnlyBy(act, kejadian_id)
  const ids = [...people.values()].flat()
  const { rows } = await sql<{ individu_id: string; terbuka: boolean }>`
    select k.individu_id, bool_or(k.terbuka) as terbuka from kelayakan k
    left join peristiwa e on e.perkara_id = ${kejadian_id} and e.kode_kabkota = k.kode_kabkota and e.ke = 'ditinjau'
    join perkara p on p.perkara_id = k.perkara_id and p.kode_kabkota = k.kode_kabkota
    where k.individu_id = any (${ids}::uuid[]) and k.program = ${REGISTER}
      and (k.terbuka or p.created_at >= e.waktu or k.perkara_id = any (${ids.map(caseOf)}::uuid[]))
    group by k.individu_id`.execute(act.tx)
  const examined = new Map(rows.map((row) => [row.individu_id, row.terbuka]))
  const missing = [...people].flatMap(([individu_id, records]) =>
    records.some((one) => examined.has(one)) ? [] : [individu_id],
  )
  await referKelayakan.take(
    act,
    missing.map((individu_id) => {
      const perkara_id = caseOf(individu_id)
      return {
        ...{ perkara_id, peristiwa_id: uuidFrom(perkara_id), ke: 'diperiksa' as const, acuan: kejadian_id },
        ...{ individu_id, program: REGISTER, sumber_kelayakan: 'sementara' as const },
      }
    }),
  )
  if (missing.length > 0 || [...examined.values()].some(Boolean)) return
  if (status !== 'ditinjau' || (await isAwaited(act, kejadian_id))) return
  const peristiwa_id = uuidFrom(kejadian_id, 'selesai')
  await closeKejadian.take(act, [{ perkara_id: kejadian_id, peristiwa_id, ke: 'selesai' }])
}
