import { randomUUID } from 'node:crypto'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { takesCases } from '../../../platform/db/layanan.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import { issuePin } from '../../../core/perkara/tiket.ts'
import type { KodeAlasanSanggahan } from '../../../oversight/sanggahan/alasan.ts'
import { sanggahan } from '../../../oversight/sanggahan/steps.ts'
import { submitSanggahan } from '../../../oversight/sanggahan/submit-sanggahan.ts'
import { NOWHERE } from '../form/form.ts'
import type { Reply, Talk } from './contest-sms.ts'
import { isTalk } from './read-intent.ts'
import { readNameReply, readPlaceReply } from './read-replies.ts'
import { readPin } from './read-sms.ts'
import { readDesa } from './sms.ts'

export type SanggahanDeps = ActDeps

/** The answers so far, in the order in which they are asked. */
export interface SanggahanDraft {
  untuk: 'sanggahan'
  /** Chosen at the start, so that the last message makes one case however often it comes. */
  perkara_id: string
  kode_desa?: string
  nama_lengkap?: string
  alasan?: KodeAlasanSanggahan
  cerita?: string
}

/** In the order of the question's numbers. */
const REASONS: readonly KodeAlasanSanggahan[] = [
  'meninggal',
  'pindah',
  'asn_tni_polri',
  'aset',
  'ganda',
  'belum_masuk',
  'keliru_dikeluarkan',
  'lainnya',
]
const SKIP = /^\W*(?:lewati?|skip)?\W*$/i

export function startSanggahan({ bahasa }: Talk): Reply {
  return { jawab: wordsIn(bahasa).sms.sanggah.desa, draft: { untuk: 'sanggahan', perkara_id: randomUUID() } }
}

/** Reads the answer to the last question. No reply depends on whether the person is in the register. */
export async function converseSanggahan(
  deps: SanggahanDeps,
  talk: Talk,
  draft: SanggahanDraft,
  text: string,
): Promise<Reply> {
  const { sms } = wordsIn(talk.bahasa)
  const { perkara_id, kode_desa, nama_lengkap, alasan, cerita } = draft
  if (kode_desa === undefined) return answerVillage(talk, draft, text)
  if (nama_lengkap === undefined) {
    const nama = readNameReply(text)
    if (nama === null) return { jawab: sms.jelasNama, draft }
    return { jawab: sms.sanggah.alasan, draft: { ...draft, nama_lengkap: nama } }
  }
  if (alasan === undefined) {
    const chosen = REASONS[Number(/^\D*(\d)\D*$/.exec(text)?.[1]) - 1]
    const isPlain = text.trim().split(/\s+/).length <= 3
    if (!chosen || !isPlain) return { jawab: sms.sanggah.alasan, draft }
    return { jawab: sms.sanggah.cerita, draft: { ...draft, alasan: chosen } }
  }
  if (cerita === undefined)
    return { jawab: sms.tanyaPin, draft: { ...draft, cerita: SKIP.test(text) ? '' : text.trim() } }
  const pin = readPin(text, '')
  if (pin === null) return { jawab: sms.pinGalat, draft }
  const input = {
    perkara_id,
    peristiwa_id: uuidFrom(perkara_id, 'submitSanggahan'),
    alasan_sanggahan: alasan,
    sasaran: { nama_lengkap, kode_desa },
    // written as people type it into the form, so that both count against one limit
    pembuat: { nama_lengkap: 'Pengirim SMS', telepon: talk.nomor.replace(/^62/, '0') },
    cerita,
  }
  try {
    const actor = { ...NOWHERE, kabkota: kode_desa.slice(0, 4), perkara: [perkara_id] }
    const { tiket } = await runAct(deps, actor, async (act) => {
      await submitSanggahan.take(act, [{ ...input, ke: 'diajukan', kanal: 'sms' }])
      return issuePin(act, sanggahan, await getRow(act, perkara_id), { pin })
    })
    return { jawab: fill(sms.sanggah.jadi, { tiket }), draft: null }
  } catch (error) {
    if (error instanceof Problem && error.code === 'sanggahan.terlalu_banyak')
      return { jawab: sms.sanggah.batas, draft: null }
    throw error
  }
}

function answerVillage(talk: Talk, draft: SanggahanDraft, text: string): Reply {
  const { sms } = wordsIn(talk.bahasa)
  const place = readPlaceReply(text)
  const found = readDesa(place, talk)
  if (isTalk(place) && (typeof found !== 'string' || !/\S\s+\S/.test(place)))
    return { jawab: sms.jelasDesa, draft }
  if (typeof found !== 'string') return { jawab: fill(sms[found.galat], { desa: found.desa ?? '' }), draft }
  if (!takesCases(talk, found)) return { jawab: sms.desaLuar, draft: null }
  return { jawab: sms.tanyaNama, draft: { ...draft, kode_desa: found } }
}
