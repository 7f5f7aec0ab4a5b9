import type { RescueHead, RescueLine } from '../../../fieldwork/kiriman/protocol.ts'
import { toKiriman } from './draft.ts'
import type { Store } from './store.ts'
import { type Bytes, encode, toBase64 } from './vault.ts'

/** The lines of a file with all that has no receipt, drafts too. Only the server can read it. Nothing is erased. */
export async function writeRescueFile(store: Store, now: Date): Promise<string[]> {
  const head: RescueHead = { jenis: 'setara-lapangan', ponsel_id: store.ponsel_id }
  const lines: (RescueHead | RescueLine)[] = [head]
  const add = async (jenis: RescueLine['jenis'], kiriman_id: string, bytes: Bytes | null) => {
    if (bytes) lines.push({ jenis, kiriman_id, isi: toBase64(await store.seal(bytes)) })
  }
  const { unsent, drafts } = await store.overview(now)
  for (const { kiriman_id, foto } of unsent) {
    await add('kiriman', kiriman_id, await store.readPart(kiriman_id))
    for (const sidik of foto) await add('foto', kiriman_id, await store.readPart(kiriman_id, sidik))
  }
  for (const draft of drafts) {
    const kiriman = toKiriman({ ...draft, kiriman_id: draft.rescue_id }, 0)
    await add('kiriman', draft.rescue_id, encode(JSON.stringify(kiriman)))
    for (const { sidik } of kiriman.foto)
      await add('foto', draft.rescue_id, await store.readPart(draft.kiriman_id, sidik))
  }
  return lines.map((line) => `${JSON.stringify(line)}\n`)
}
