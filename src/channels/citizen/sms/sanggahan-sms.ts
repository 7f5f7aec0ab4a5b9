import { randomUUID } from 'node:crypto'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { takesCases } from '../../../platform/db/installation/layanan.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { splitWords } from '../../../platform/lib/text/everyday.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import { issuePin } from '../../../core/perkara/citizen/tiket.ts'
import { sanggahan } from '../../../oversight/sanggahan/steps.ts'
import { submitSanggahan } from '../../../oversight/sanggahan/submit-sanggahan.ts'
import { NOWHERE } from '../form/form.ts'
import type { Reply, Talk } from './contest-sms.ts'
import { readNameReply } from './read/read-replies.ts'
import { readPin } from './read/read-sms.ts'
import { isDenial, readAside } from './read/read-talk.ts'
import { readVillageReply, sayVillage, type VillageDoubt } from './read/read-village.ts'
import { readBack } from './say-sms.ts'
import { isUserId } from './sender.ts'

export type SanggahanDeps = ActDeps

/** The reasons that can be given by SMS. */
type Reason = keyof ReturnType<typeof wordsIn>['sms']['sanggah']['sebab']

/** The answers so far, in the order in which they are asked. */
export interface SanggahanDraft {
  untuk: 'sanggahan'
  /** Chosen at the start, so that the last message makes one case however often it comes. */
  perkara_id: string
  doubt?: VillageDoubt | undefined
  kode_desa?: string
  nama_lengkap?: string
  alasan?: Reason
  cerita?: string
}

/** In the order of the question's numbers, with the words that say the same. */
const REASONS: readonly (readonly [Reason, RegExp])[] = [
  ['meninggal', /\b(?:me?ninggal|mninggal|wafat|mati|almarhum\w*|alm|sed[ao]|pupus|maot|tilar|died|dead)\b/],
  ['pindah', /\b(?:pindh?ah|pndh|ngalih|merantau|moved)\b/],
  ['asn_tni_polri', /\b(?:asn|pns|pppk|p3k|tni|polri|polisi|tentara|pegawai negeri)\b/],
  [
    'aset',
    /(?<!(?:tidak|tdk|gak?|kurang) )\b(?:kaya|mampu|sugih|beunghar|harta|mobil\w*|sawah\w*|toko\w*|rich|wealth)\b/,
  ],
  ['ganda', /\b(?:dobel|double|ganda|(?:dua|2) kali|twice)\b/],
  ['belum_masuk', /\b(?:belum|blm) (?:masuk|msk|terdaftar|terdata|pernah)\b/],
  ['keliru_dikeluarkan', /\b(?:dikeluarkan|dicoret|dihapus|removed)\b/],
  ['lainnya', /^lain(?:nya| lain)?$|^other$|\bfiktif\b/],
]
const NUMBER_WORDS = 3
const MARK_LETTERS = 10
const SKIP = /^\W*(?:(?:lewati?|skip)\W*)?$/i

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
  const aside = readAside(text)
  if (aside === 'wrong') return { jawab: sms.sanggah.desa, draft: { untuk: 'sanggahan', perkara_id } }
  if (kode_desa === undefined) return answerVillage(talk, draft, text)
  if (nama_lengkap === undefined) {
    const nama = readNameReply(text, talk.today)
    if (nama === null) return { jawab: sms.jelasNama, draft, isMiss: true }
    return { jawab: sms.sanggah.alasan, draft: { ...draft, nama_lengkap: nama } }
  }
  if (alasan === undefined) {
    const chosen = readReason(text)
    if (!chosen) return { jawab: sms.sanggah.alasan, draft, isMiss: true }
    return { jawab: sms.sanggah.cerita, draft: { ...draft, alasan: chosen } }
  }
  if (cerita === undefined) {
    const told = SKIP.test(text) || isDenial(text) ? '' : text.trim()
    const parts = [nama_lengkap, sayVillage(kode_desa, talk), sms.sanggah.sebab[alasan], told]
    return { jawab: readBack(sms.dibaca.sanggahan, parts, sms.tanyaBenar), draft: { ...draft, cerita: told } }
  }
  const pin = readPin(text, '')
  if (pin !== null) return send(deps, talk, { ...draft, kode_desa, nama_lengkap, alasan, cerita }, pin)
  if (aside === 'yes') return { jawab: sms.tanyaPin, draft }
  return /\d/.test(text) ? { jawab: sms.pinGalat, draft } : { jawab: sms.jelasPin, draft, isMiss: true }
}

/** The reason by its number, or the only one that the words name. */
function readReason(text: string): Reason | undefined {
  const words = splitWords(text)
  const named = REASONS.filter(([, pattern]) => pattern.test(words.join(' ')))
  const isNumber =
    words.length <= NUMBER_WORDS && /^(?:\D*\b(?:no|nomor|nomer|angka|pilih|yg|yang))?\W*\d\D*$/i.test(text)
  const numbered = isNumber ? REASONS[Number(/\d/.exec(text)?.[0]) - 1] : undefined
  // "2 mobil" is no move
  const all = new Set([...named, ...(numbered ? [numbered] : [])])
  return all.size === 1 ? [...all][0]?.[0] : undefined
}

async function send(
  deps: SanggahanDeps,
  talk: Talk,
  { perkara_id, kode_desa, nama_lengkap, alasan, cerita }: Required<Omit<SanggahanDraft, 'doubt'>>,
  pin: string,
): Promise<Reply> {
  const { sms } = wordsIn(talk.bahasa)
  const input = {
    perkara_id,
    peristiwa_id: uuidFrom(perkara_id, 'submitSanggahan'),
    alasan_sanggahan: alasan,
    sasaran: { nama_lengkap, kode_desa },
    pembuat: describeSender(talk),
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

function describeSender({ nomor, asal }: Talk): { nama_lengkap: string; telepon: string | null } {
  // written as people type it into the form, so that both count against one limit
  if (!isUserId(nomor)) return { nama_lengkap: 'Pengirim SMS', telepon: nomor.replace(/^62/, '0') }
  // without a telephone the limit goes by name, so each sender needs one of their own, in letters
  const mark = asal.slice(0, MARK_LETTERS).replace(/\d/g, (digit) => 'ghkmnprstw'.charAt(Number(digit)))
  return { nama_lengkap: `Pengirim WhatsApp ${mark}`, telepon: null }
}

function answerVillage(talk: Talk, draft: SanggahanDraft, text: string): Reply {
  const { sms } = wordsIn(talk.bahasa)
  const found = readVillageReply(text, talk, draft.doubt)
  if (typeof found !== 'string') {
    const { galat, desa, doubt } = found
    const isMiss = doubt === undefined || draft.doubt !== undefined
    return { jawab: fill(sms[galat], { desa }), draft: { ...draft, doubt }, isMiss }
  }
  if (!takesCases(talk, found)) return { jawab: sms.desaLuar, draft: null }
  const jawab = readBack(sms.dibaca.sanggahan, [sayVillage(found, talk)], sms.tanyaNama)
  return { jawab, draft: { ...draft, kode_desa: found } }
}
