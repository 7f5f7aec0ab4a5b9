import { sql } from 'kysely'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { findMitra } from '../find-mitra.ts'
import { isAllowed } from '../alamat-balik.ts'
import { mitraActor } from '../mitra.ts'
import { answerMessage } from './answer-message.ts'
import type { Found } from './find-people.ts'
import { type Action, ANSWERS, type Message } from './message.ts'
import { findWaiting, settleMessage } from './message-store.ts'
import { notifySubscription } from './notify.ts'
import { PageMemory } from './page-memory.ts'
import { postAnswer } from './post-answer.ts'
import { requireFound } from './require-found.ts'
import { findSubscriptions } from './subscription-store.ts'
import { toStandard } from './to-standard.ts'

/** Answers one message, at the address that the partner named. */
export const ANSWER_JOB = 'mitra.jawab'
/** Tells partners what they subscribed to. */
export const NOTIFY_JOB = 'mitra.kabari'
/** Forgets old messages. */
export const FORGET_JOB = 'mitra.hapus'

const KEPT_DAYS = 30

/**
 * Computes the answer and sends it. Until the partner takes it, the queue tries again, and each time the answer is as new as the
 * register.
 */
export async function runAnswer(deps: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  const { mitra_id = '', korelasi_id = '' } = isi as { mitra_id?: string; korelasi_id?: string }
  const mitra = await findMitra(deps.db, mitra_id)
  const settle = (status: 'succ' | 'rjct') =>
    runAct(deps, sistem, (act) => settleMessage(act, mitra_id, korelasi_id, status))
  if (!mitra) return settle('rjct')
  const named: Found[] = []
  const answer = await runAct(deps, mitraActor(mitra), async (act) => {
    const waiting = await findWaiting(act, mitra_id, korelasi_id)
    if (!waiting) return null
    const { alamat_balik, text } = waiting
    const sent = toStandard(JSON.parse(text)) as Message<Action>
    const answering = { act, mitra, korelasi_id, alamat_balik, named, memory: new PageMemory() }
    return { alamat_balik, text: await answerMessage(sent, answering) }
  })
  if (!answer) return
  // the permission may have changed since the message came
  if (!isAllowed(answer.alamat_balik, mitra.alamat_balik)) return settle('rjct')
  await requireFound(deps, named)
  await postAnswer(answer.alamat_balik, answer.text)
  await settle(isSubscribingRefused(answer.text) ? 'rjct' : 'succ')
}

/** A partner who asks for the status must not believe that it has subscribed. */
function isSubscribingRefused(answer: string): boolean {
  const { header } = JSON.parse(answer) as { header: { action: string; status: string } }
  return header.action === ANSWERS['subscribe'] && header.status === 'rjct'
}

/** Without a subscription: makes a job for each, so that one partner who does not answer keeps nobody waiting. */
export async function runNotify(deps: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  const { langganan_id = null } = isi as { langganan_id?: string }
  const all = await runAct(deps, sistem, (act) => findSubscriptions(act, langganan_id))
  if (langganan_id === null) {
    await runAct(deps, sistem, async ({ tx }) => {
      for (const { langganan_id: key } of all)
        await enqueue(tx, { nama: NOTIFY_JOB, isi: { langganan_id: key }, key })
    })
    return
  }
  for (const one of all) {
    const mitra = await findMitra(deps.db, one.mitra_id)
    if (mitra && isAllowed(one.alamat_balik, mitra.alamat_balik)) await notifySubscription(deps, mitra, one)
  }
}

export async function forgetMessages(deps: ActDeps, sistem: Actor): Promise<void> {
  await runAct(deps, sistem, ({ tx }) =>
    sql`delete from mitra_pesan where waktu < jam() - make_interval(days => ${KEPT_DAYS})`.execute(tx),
  )
}
