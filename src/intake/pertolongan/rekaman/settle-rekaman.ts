import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Media } from '../../../platform/lib/formats/media.ts'
import { takeAsked } from '../open-pertolongan.ts'
import { listPertolongan, saveContent } from '../pertolongan-store.ts'
import { describeMedia, type Loss } from './rekaman.ts'
import { type RekamanIds, saveBytes } from './rekaman-store.ts'

/**
 * Stores what came of a note that waited to be fetched. If an officer has ended its request meanwhile, the note opens
 * another: nobody would play it otherwise.
 */
export async function settleRekaman(act: Act, ids: RekamanIds, fetched: Media | Loss): Promise<void> {
  const { pertolongan_id, rekaman_id } = ids
  const [request] = await listPertolongan(act, sql`pertolongan_id = ${pertolongan_id} for update`)
  const waiting = request?.content.pesan.find(({ rekaman }) => rekaman?.rekaman_id === rekaman_id)
  if (!request || waiting?.rekaman?.media_id === undefined) return
  const { content } = request
  const { rekaman: announced, waktu: _sent, ...said } = waiting
  if (typeof fetched !== 'string' && request.selesai !== null) {
    const sender = content.user_id === undefined ? {} : { user_id: content.user_id }
    const { isRefused } = await takeAsked(act, {
      ...said,
      ...sender,
      rekaman: { key: rekaman_id, media: fetched },
    })
    if (isRefused) throw new Error('no room for a note whose request has ended')
    return saveContent(act, pertolongan_id, {
      ...content,
      pesan: content.pesan.filter((one) => one !== waiting),
    })
  }
  if (typeof fetched !== 'string') await saveBytes(act, ids, fetched.bytes)
  const outcome = typeof fetched === 'string' ? { loss: fetched } : describeMedia(fetched)
  const kept = fetched === 'tertunda' ? announced : { rekaman_id, isVideo: announced.isVideo }
  const rekaman = { ...kept, ...outcome }
  const pesan = content.pesan.map((one) => (one === waiting ? { ...one, rekaman } : one))
  await saveContent(act, pertolongan_id, { ...content, pesan })
}
