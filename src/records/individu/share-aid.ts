import type { Act } from '../../platform/audit/act.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { noteKepesertaan } from '../../core/kepesertaan/note-kepesertaan.ts'
import { findReceives } from '../../core/kepesertaan/receives.ts'
import { dateOf } from '../../core/periode/wib.ts'

/** The source of a fact that a new family has from the one that it left. */
export const FROM_SPLIT = 'keluarga_asal'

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
  // an unconfirmed account is not the first of two humans
  if (!act.luar.includes('kementerian') || act.actor.isUnconfirmed) return
  const aid = await findReceives(act, { kode_kabkota, keluargaIds: [asal_id] })
  const facts = aid
    .filter(({ status, periode }) => status === 'ikut' && periode === null)
    .map(({ program, status }) => ({
      kepesertaan_id: uuidFrom(FROM_SPLIT, keluarga_id, program),
      program,
      status,
      individu_id: null,
      keluarga_id,
      sumber: FROM_SPLIT,
      tanggal_sumber: dateOf(act.now),
      kode_kabkota,
    }))
  await noteKepesertaan(act, { jenis: 'petugas', bundel_id: asal_id, individu_id }, facts)
}
