import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { isReachable } from '../../../core/kabar/testers.ts'
import { findReach } from '../../../intake/pertolongan/find-reach.ts'
import { RECEIVER } from '../../../intake/pertolongan/open-pertolongan.ts'
import {
  type Content,
  findMessageAge,
  findNewest,
  type Reply,
} from '../../../intake/pertolongan/pertolongan.ts'
import { listPertolongan } from '../../../intake/pertolongan/pertolongan-store.ts'
import { runAct } from '../../../platform/audit/act.ts'
import { sendOnce } from '../../../platform/db/jobs/send-once.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import { describeProblem, Problem } from '../../../platform/lib/problem.ts'
import { fill, findText } from '../../../platform/lib/words/words.ts'
import { isRefusedForGood } from '../sms/gateway/carrier.ts'
import type { SendDeps } from '../sms/gateway/send-sms.ts'
import { fileCase } from '../../../administration/loket/file-case.ts'
import { interruptDialog } from '../sms/sms-store.ts'
import { senderOf } from '../../../intake/pertolongan/sender-actor.ts'
import { senderIndex } from '../../../core/kabar/sms-target.ts'
import { recordHandover } from './record-reply.ts'
import { saveCarrierId } from './take-report.ts'

const Payload = Type.Object({ pertolongan_id: Type.String(), peristiwa_id: Type.String() })

/** Job: sends an officer's answer. One that the carrier does not take is tried for a day, and its request stays open. */
export async function sendReply(deps: SendDeps, isi: unknown): Promise<void> {
  const { pertolongan_id, peristiwa_id } = Value.Parse(Payload, isi)
  const waiting = await runAct(deps, RECEIVER, async (act) => {
    const [request] = await listPertolongan(act, sql`pertolongan_id = ${pertolongan_id}`)
    const reply = request?.content.replies?.find((one) => one.peristiwa_id === peristiwa_id)
    if (!request || !reply || reply.status === 'terkirim' || reply.status === 'gagal') return null
    // she may have asked for silence meanwhile
    const { replyTo } = await findReach(act, request.content)
    const nomor = replyTo !== null && (await isReachable(act, deps, replyTo)) ? replyTo : null
    return { content: request.content, reply, nomor, now_ms: act.now.getTime() }
  })
  if (!waiting) return
  const { content, reply, nomor, now_ms } = waiting
  const key = { pertolongan_id, peristiwa_id }
  let { kata } = reply
  let pesan_id = ''
  const record = (status: Reply['status']): Promise<void> =>
    runAct(deps, RECEIVER, (act) => recordHandover(act, key, { kata, status }))
  try {
    const { text, shown } = await writeText(deps, content, reply)
    kata = shown
    const open = deps.open[findNewest(content, 'kanal') === 'whatsapp' ? 'whatsapp' : 'sms']
    if (!open || nomor === null) return await record('gagal')
    const answers_ms = findMessageAge(content, now_ms)
    await sendOnce(deps.db.pools.pekerja, uuidFrom('balasan', pertolongan_id, peristiwa_id), async () => {
      await runAct(deps, senderOf(null), (act) => interruptDialog(act, senderIndex(act.keystore, nomor)))
      const carrier = await open()
      try {
        pesan_id = await carrier.send({ nomor, text, reply: key, answers_ms })
      } finally {
        await carrier.close()
      }
    })
  } catch (error) {
    if (error instanceof Problem) kata = `${kata}: ${describeProblem(error).pesan}`
    const isOver =
      error instanceof Problem || isRefusedForGood(error) || now_ms - Date.parse(reply.waktu) > DAY_MS
    await record(isOver ? 'gagal' : 'ulang')
    if (isOver) return
    throw error
  }
  if (pesan_id) await runAct(deps, RECEIVER, (act) => saveCarrierId(act, key, pesan_id, nomor))
  await record('terkirim')
}

/** What the sender gets, and what officers read of it. */
async function writeText(
  deps: SendDeps,
  content: Content,
  reply: Reply,
): Promise<{ text: string; shown: string }> {
  if (!reply.filing) return { text: reply.kata, shown: reply.kata }
  const { tiket, pin } = await fileCase(deps, content, reply.filing)
  const receipt = findText(findNewest(content, 'bahasa') ?? 'id', `sms.dibuat.${reply.filing.tindakan}`) ?? ''
  return { text: fill(receipt, { tiket, pin: pin ?? '' }), shown: fill(receipt, { tiket, pin: '******' }) }
}
