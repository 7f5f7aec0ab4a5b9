import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { enterScope, SCOPE } from '../../../platform/db/scopes.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Receipt } from '../../../core/perkara/citizen/tiket.ts'
import { findRemedy } from '../../../oversight/keberatan/grant-keberatan.ts'
import { programsToContest, submitKeberatan } from '../../../oversight/keberatan/submit-keberatan.ts'
import { submitSanggahan } from '../../../oversight/sanggahan/submit-sanggahan.ts'
import type { ToldSanggahan } from '../../../oversight/sanggahan/typed-sanggahan.ts'
import type { ClientCase } from './client-store.ts'
import type { Pendamping } from '../pendamping.ts'
import { notePendampingDay, takeCorrectionPlace } from './limits-store.ts'
import { runForClient, sessionOf } from '../run-pendamping.ts'
import { caseOf } from '../start-case.ts'
import { readProtection, type TypedProtection } from '../../../core/form/protection-question.ts'
import { keepOffered } from '../../../benefits/program/public.ts'
import { recordMaker } from '../../../core/perkara/amend-cases.ts'

/** An appeal is about the decision of its case, or about a programme. */
export const DECISION = 'keputusan'

/**
 * A companion submits somebody's objection. It looks like the objector's own, and counts among the companion's requests of the
 * day. Problems: sanggahan.terlalu_banyak, pendamping.belum_masuk, pendamping.sehari.
 */
export async function objectFor(
  deps: ActDeps,
  pendamping: Pendamping,
  id: string,
  told: ToldSanggahan,
): Promise<Receipt> {
  const { pendamping_id, petugas_id, kode_kabkota } = pendamping
  // the same form sent twice is one case; with other words it is another
  const perkara_id = caseOf(pendamping, uuidFrom(id, JSON.stringify(told)))
  const peristiwa_id = uuidFrom(perkara_id, 'submitSanggahan')
  await notePendampingDay(deps.db, sessionOf(pendamping), pendamping_id)
  return runAct(deps, { ...sessionOf(pendamping), perkara: [perkara_id] }, async (act) => {
    const [made] = await submitSanggahan.take(act, [
      { ...told, perkara_id, peristiwa_id, ke: 'diajukan', kanal: 'web' },
    ])
    if (!made?.hasil) throw new Error('an objection without a receipt')
    enterScope(act, SCOPE.pendamping(pendamping_id))
    await takeCorrectionPlace(act, {
      perkara_id,
      pendamping_id,
      kode_desa: told.sasaran.kode_desa,
      kode_kabkota,
    })
    // a companion who is also an officer takes no other part in it
    await recordMaker(act, { petugas_id, kode_kabkota }, perkara_id, sql`do nothing`)
    return { perkara_id, ...made.hasil }
  })
}

/** What a companion can appeal for a client. */
export async function findContestable(act: Act, perkara: ClientCase): Promise<string[]> {
  // every programme is offered, because a choice would tell what the family gets; so would the answer, to an unheard companion
  const programs =
    perkara.status.startsWith('ditetapkan') && perkara.isHeard ? programsToContest(perkara.kode_kabkota) : []
  return (await findRemedy(act, perkara)) ? [DECISION] : keepOffered(act, programs, (kode) => kode)
}

/** A companion appeals for a client, as the client would. Problems: perkara.tidak_ada, and those of `submitKeberatan`. */
export async function contestFor(
  deps: ActDeps,
  pendamping: Pendamping,
  tiket: string,
  { id, tentang, isi, ...typed }: { id: string; tentang: string; isi: string } & TypedProtection,
): Promise<void> {
  const akar_id = await runForClient(deps, pendamping, tiket, async (act, client) => {
    if (!(await findContestable(act, client)).includes(tentang)) throw new Problem('perkara.langkah_salah')
    return client.perkara_id
  })
  const peristiwa_id = caseOf(pendamping, uuidFrom(id, akar_id, tentang, isi))
  const ids = { perkara_id: uuidFrom(peristiwa_id, 'keberatan'), peristiwa_id, akar_id }
  const about = tentang === DECISION ? {} : { program: tentang }
  await runAct(deps, { ...sessionOf(pendamping), desa: '', perkara: [akar_id] }, (act) =>
    submitKeberatan.take(act, [
      { ...ids, ...about, ...readProtection(typed), ke: 'diajukan', kanal: 'web', isi },
    ]),
  )
}
