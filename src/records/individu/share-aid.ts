import type { Act } from '../../platform/audit/act.ts'
import { FROM_SPLIT } from '../../core/kepesertaan/passed-on.ts'
import { canNoteAid, findAidWords, noteEventAid } from '../../core/kepesertaan/note-event-aid.ts'

interface Split {
  /** Who left, and is the head of the new family. */
  individu_id: string
  asal_id: string
  keluarga_id: string
  kode_kabkota: string
}

/**
 * A monthly decision gives a place to both parts of a family that has split. Aid that is only recorded has no such decision,
 * so the head is asked whether the new family receives too. The note is in the old family's bundle: whether somebody else
 * is paid for that one is decided with it, so that nobody stands on a list twice.
 */
export async function shareAid(act: Act, split: Split): Promise<void> {
  const { individu_id, asal_id, keluarga_id, kode_kabkota } = split
  if (!canNoteAid(act)) return
  const words = await findAidWords(act, kode_kabkota, { keluarga_id: asal_id, individu_id: null })
  const holder = { keluarga_id, individu_id: null }
  const facts = [...words.values()]
    .filter(({ status }) => status === 'ikut')
    .map((word) => ({ holder, word, status: word.status, sumber: FROM_SPLIT }))
  await noteEventAid(act, { individu_id, bundel_id: asal_id, kode_kabkota }, facts)
}
