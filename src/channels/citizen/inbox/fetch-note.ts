import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { isReachable } from '../../../core/kabar/testers.ts'
import { findReach } from '../../../intake/pertolongan/find-reach.ts'
import { RECEIVER } from '../../../intake/pertolongan/open-pertolongan.ts'
import { listPertolongan } from '../../../intake/pertolongan/pertolongan-store.ts'
import type { Loss } from '../../../intake/pertolongan/rekaman/rekaman.ts'
import type { RekamanIds } from '../../../intake/pertolongan/rekaman/rekaman-store.ts'
import { settleRekaman } from '../../../intake/pertolongan/rekaman/settle-rekaman.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { postponeRetry } from '../../../platform/db/jobs/enqueue.ts'
import { sendOnce } from '../../../platform/db/jobs/send-once.ts'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../platform/lib/duration.ts'
import { type Media, readMedia } from '../../../platform/lib/formats/media.ts'
import { LIMITS, sayBytes } from '../../../platform/lib/limits.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { isRefusedForGood } from '../sms/gateway/carrier.ts'
import type { SendDeps } from '../sms/gateway/send-sms.ts'
import { downloadMedia } from '../sms/whatsapp/download-media.ts'
import type { WhatsappOptions } from '../sms/whatsapp/whatsapp.ts'
import { findMessageAge } from '../../../intake/pertolongan/pertolongan.ts'

const Payload = Type.Object({ pertolongan_id: Type.String(), rekaman_id: Type.String() })
/** The queue gives a job up after four days, and the sender must hear of it before. */
const TRIED_MS = 3 * DAY_MS
/**
 * After five failures in an hour, 360dialog blocks all media of the number for an hour. So a note waits three times its
 * age: it is tried at once, and after about 5, 20 and 80 minutes.
 */
const WAIT = { ages: 3, least_ms: 5 * MINUTE_MS, most_ms: 3 * HOUR_MS } as const
/** The sender is told at the last try before this age. */
const TOLD_MS = 50 * MINUTE_MS

/**
 * Job `nomor`: fetches a note from WhatsApp. If that fails for good, or will not succeed within the hour, the thread says
 * so, and the sender is told once.
 */
export async function fetchNote(
  deps: SendDeps,
  whatsapp: WhatsappOptions | null,
  isi: unknown,
  nomor: string,
): Promise<void> {
  const { pertolongan_id, rekaman_id } = Value.Parse(Payload, isi)
  const ids = { pertolongan_id, rekaman_id }
  const note = await runAct(deps, RECEIVER, (act) => findNote(act, ids))
  const media_id = note?.pesan.rekaman?.media_id
  if (note && media_id !== undefined) {
    const settle = (fetched: Media | Loss) =>
      runAct(deps, RECEIVER, (act) => settleRekaman(act, ids, fetched))
    const fetched = await download(whatsapp, media_id).catch(async (error: unknown): Promise<Loss> => {
      if (isRefusedForGood(error)) return 'ditolak'
      if (note.age_ms >= TRIED_MS) return 'tidak_terambil'
      const wait_ms = Math.min(Math.max(WAIT.ages * note.age_ms, WAIT.least_ms), WAIT.most_ms)
      await postponeRetry(deps.db.pools.pekerja, nomor, wait_ms)
      if (note.age_ms + wait_ms > TOLD_MS) {
        await settle('tertunda')
        await notifyLoss(deps, ids)
      }
      throw error
    })
    await settle(fetched)
  }
  await notifyLoss(deps, ids)
}

async function findNote(act: Act, { pertolongan_id, rekaman_id }: RekamanIds) {
  const [request] = await listPertolongan(act, sql`pertolongan_id = ${pertolongan_id}`)
  const pesan = request?.content.pesan.find(({ rekaman }) => rekaman?.rekaman_id === rekaman_id)
  if (!request || !pesan) return null
  return { content: request.content, pesan, age_ms: act.now.getTime() - Date.parse(pesan.waktu) }
}

async function download(whatsapp: WhatsappOptions | null, media_id: string): Promise<Media | Loss> {
  if (!whatsapp) throw new Error('WhatsApp is not set up')
  const bytes = await downloadMedia(whatsapp, media_id)
  return bytes === null ? 'terlalu_besar' : (readMedia(bytes) ?? 'bukan_rekaman')
}

async function notifyLoss(deps: SendDeps, ids: RekamanIds): Promise<void> {
  const message = await runAct(deps, RECEIVER, async (act) => {
    const note = await findNote(act, ids)
    const loss = note?.pesan.rekaman?.loss
    if (!note || !loss || note.pesan.awaits !== 'reply') return null
    const { replyTo: nomor } = await findReach(act, note.content)
    if (nomor === null || !(await isReachable(act, deps, nomor))) return null
    const { rekaman } = wordsIn(note.pesan.bahasa).whatsapp
    const reason = loss === 'ditolak' || loss === 'tertunda' ? 'tidak_terambil' : loss
    const text = fill(rekaman.hilang[reason], { batas: sayBytes(LIMITS.rekamanBytes) })
    return { nomor, text, answers_ms: findMessageAge(note.content, act.now.getTime()) }
  })
  const open = deps.open.whatsapp
  if (!message || !open) return
  await sendOnce(deps.db.pools.pekerja, uuidFrom('rekaman hilang', ids.rekaman_id), async () => {
    const carrier = await open()
    try {
      await carrier.send(message)
    } catch (error) {
      if (!isRefusedForGood(error)) throw error
    } finally {
      await carrier.close()
    }
  })
}
