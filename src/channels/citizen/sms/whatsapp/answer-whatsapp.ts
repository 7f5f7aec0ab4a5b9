import { sql } from 'kysely'
import { DAY_MS } from '../../../../platform/lib/duration.ts'
import { type Act, type ActDeps, runAct } from '../../../../platform/audit/act.ts'
import type { Actor } from '../../../../platform/db/transaction.ts'
import type { IncomingSms } from '../answer-sms.ts'
import { isRefusedForGood, type Message } from '../gateway/carrier.ts'
import type { Lost, WhatsappMessage } from './read-webhook.ts'
import { takeNote } from './take-note.ts'
import { findHelplines, nameHelplines } from './helplines.ts'
import { FREE_TEXT_MS } from './whatsapp.ts'
import { nameAnswer } from './lost-answer.ts'

interface Deps extends ActDeps {
  sistem: Actor
  answer(masuk: IncomingSms): Promise<string | null>
  /** As free text. */
  reply(nomor: string, text: string, name: string): Promise<unknown>
  /** As free text, or in the template when it is too late for that. */
  send(message: Message, name: string): Promise<unknown>
  onLost(lost: Lost): Promise<void>
  onRefused(error: unknown): void
}

/** WhatsApp repeats a call for up to seven days. */
const REMEMBERED_MS = 8 * DAY_MS

/**
 * Answers each message once, however often it is delivered. It counts as answered when WhatsApp has taken the answer, or
 * refused it for good; until then a repeat gets the same answer from the conversation.
 */
export function createWhatsappDesk(deps: Deps): (message: WhatsappMessage) => Promise<void> {
  const busy = new Map<string, Promise<void>>()
  return (message) => {
    const work = busy.get(message.id) ?? answerOnce(deps, message).finally(() => busy.delete(message.id))
    busy.set(message.id, work)
    return work
  }
}

async function answerOnce(deps: Deps, message: WhatsappMessage): Promise<void> {
  const { id, nomor, user_id, text, sent_ms, rekaman } = message
  const pesan_bi = deps.keystore.blindIndex('telepon', `whatsapp-pesan/${id}`)
  const { isAnswered, age_ms } = await runAct(deps, deps.sistem, async (act) => {
    const { rows } = await sql`select from pesan_dijawab where pesan_bi = ${pesan_bi}`.execute(act.tx)
    return { isAnswered: rows.length > 0, age_ms: act.now.getTime() - sent_ms }
  })
  if (isAnswered || age_ms > REMEMBERED_MS) return
  // a time in the future counts as now
  const dikirim = new Date(sent_ms + Math.min(age_ms, 0)).toISOString()
  const masuk: IncomingSms = { nomor, user_id, text, pesan_id: id, isWhatsapp: true, dikirim }
  const jawab = await (rekaman ? takeNote(deps, masuk, rekaman) : deps.answer(masuk))
  if (jawab !== null && !message.isOvertaken)
    await sendAnswer(deps, message, jawab, age_ms).catch((error: unknown) => {
      if (!isRefusedForGood(error)) throw error
      deps.onRefused(error)
    })
  await runAct(deps, deps.sistem, async ({ tx, now }) => {
    const kedaluwarsa = new Date(now.getTime() + REMEMBERED_MS)
    await sql`insert into pesan_dijawab (pesan_bi, kedaluwarsa) values (${pesan_bi}, ${kedaluwarsa})
      on conflict do nothing`.execute(tx)
  })
}

/** After 24 hours a message still counts, but only its helplines are sent: by then somebody else may hold the telephone. */
async function sendAnswer(
  deps: Deps,
  { id, nomor, sent_ms }: WhatsappMessage,
  jawab: string,
  age_ms: number,
): Promise<void> {
  const helplines = findHelplines(jawab)
  if (!helplines && age_ms >= DAY_MS) return deps.onLost({ nomor, sent_ms })
  const text = helplines && age_ms >= FREE_TEXT_MS ? helplines.text : jawab
  try {
    if (helplines) await deps.send({ nomor, text, answers_ms: age_ms }, nameHelplines(helplines))
    else await deps.reply(nomor, text, nameAnswer(sent_ms))
  } catch (error) {
    if (helplines) await deps.onLost({ ...helplines, id, nomor })
    else if (isRefusedForGood(error)) await deps.onLost({ nomor, sent_ms })
    throw error
  }
}

/** Forgets the ids that can't come again. */
export async function deleteOldAnswered({ tx, now }: Act): Promise<void> {
  await sql`delete from pesan_dijawab where kedaluwarsa <= ${now}`.execute(tx)
}
