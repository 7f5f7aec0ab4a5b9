import { randomUUID } from 'node:crypto'
import { issuePin } from '../../../core/perkara/citizen/tiket.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import { senderOf } from '../../../intake/pertolongan/sender-actor.ts'
import { hasPengawas } from '../../../oversight/pengaduan/pengawas.ts'
import { pengaduan } from '../../../oversight/pengaduan/steps.ts'
import { submitPengaduan } from '../../../oversight/pengaduan/submit-pengaduan.ts'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { takesCases } from '../../../platform/db/installation/layanan.ts'
import { splitWords } from '../../../platform/lib/text/everyday.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { hidePin } from './call-back-sms.ts'
import type { Reply, Talk } from './contest-sms.ts'
import { findReport } from './read/intent-rules.ts'
import { readPin } from './read/read-sms.ts'
import { readAside } from './read/read-talk.ts'
import { readVillageReply, type VillageDoubt } from './read/read-village.ts'
import type { SmsAnswer } from './sms.ts'

/** A complaint is filed as soon as it has a village and words, so that one whose sender chooses no PIN is not lost. */
export interface PengaduanDraft {
  untuk: 'pengaduan'
  /** Chosen at the start, so that the last message makes one case however often it comes. */
  perkara_id: string
  isi?: string
  doubt?: VillageDoubt | undefined
  kode_desa?: string
  /** Set once it is filed. */
  tiket?: string
}

/** "Mau lapor" tells of nothing yet. */
const FEWEST_WORDS = 3
/** What a complaint's text may have. */
export const MOST_TOLD = 8_000

/** Begins a complaint with the messages that the sender has already written. */
export function startPengaduan(bahasa: Bahasa, written: readonly string[]): SmsAnswer {
  const { sms } = wordsIn(bahasa)
  const draft: PengaduanDraft = { untuk: 'pengaduan', perkara_id: randomUUID() }
  const told = written.filter((one) => splitWords(one).length >= FEWEST_WORDS)
  const kata = told.at(-1)
  if (kata === undefined) return { dialog: { bahasa, isian: null, contest: draft }, jawab: sms.aduan.desa }
  // her words are not read back: she may have deleted them from a telephone that others read
  const jawab = `${sms.dibaca.aduan} ${sms.aduan.desa}`
  return {
    dialog: { bahasa, isian: null, contest: { ...draft, isi: told.join('\n') } },
    jawab,
    // the topic hides her number from the office
    forOfficer: { kata, lead: jawab, topik: 'keAduan', isAnswered: true },
  }
}

/** Reads the village, and then the story if there is none yet. */
export async function conversePengaduan(
  deps: ActDeps,
  talk: Talk,
  draft: PengaduanDraft,
  text: string,
): Promise<Reply> {
  const { sms } = wordsIn(talk.bahasa)
  const { untuk, perkara_id, kode_desa, isi } = draft
  if (readAside(text) === 'wrong') return { jawab: sms.aduan.desa, draft: { untuk, perkara_id } }
  if (kode_desa !== undefined) {
    if (splitWords(text).length === 0 || readAside(text)) return { jawab: sms.aduan.cerita, draft }
    return send(deps, talk, { perkara_id, kode_desa }, hidePin(text))
  }
  const found = readVillageReply(text, talk, draft.doubt)
  if (typeof found !== 'string') {
    const { galat, desa, doubt } = found
    const isMiss = doubt === undefined || draft.doubt !== undefined
    return { jawab: fill(sms[galat], { desa }), draft: { ...draft, doubt }, isMiss }
  }
  if (!takesCases(talk, found)) return { jawab: sms.desaLuar, draft: null }
  const place = { perkara_id, kode_desa: found }
  if (!(await runAct(deps, senderOf(place), (act) => hasPengawas(act, found))))
    return { jawab: sms.aduan.tanpaPengawas, draft: null }
  return isi === undefined
    ? { jawab: sms.aduan.cerita, draft: { untuk, ...place } }
    : send(deps, talk, place, isi)
}

async function send(
  deps: ActDeps,
  { bahasa }: Talk,
  place: Record<'perkara_id' | 'kode_desa', string>,
  isi: string,
): Promise<Reply> {
  const input = {
    ...place,
    peristiwa_id: uuidFrom(place.perkara_id, 'submitPengaduan'),
    ke: 'diterima',
    kanal: 'sms',
    jenis_pengaduan: findReport(isi) === 'keAduan' ? 'potongan' : 'lainnya',
    isi: isi.slice(0, MOST_TOLD),
  } as const
  const [made] = await runAct(deps, senderOf(place), (act) => submitPengaduan.take(act, [input]))
  if (!made?.hasil) throw new Error('a complaint without a ticket')
  const { tiket } = made.hasil
  return {
    jawab: fill(wordsIn(bahasa).sms.aduan.jadi, { tiket }),
    draft: { untuk: 'pengaduan', ...place, tiket },
  }
}

/** Gives a filed complaint its PIN. Null: the message is about something else. */
export async function choosePin(
  deps: ActDeps,
  { bahasa }: Talk,
  draft: PengaduanDraft,
  text: string,
): Promise<Reply | null> {
  const { sms } = wordsIn(bahasa)
  const { perkara_id, kode_desa = '' } = draft
  const pin = readPin(text, '')
  if (pin === null && readAside(text) === 'yes') return { jawab: sms.aduan.pin, draft }
  if (pin === null) return /^(?:pin)?[\s\d]{4,}$/i.test(text) ? { jawab: sms.pinGalat, draft } : null
  const { tiket } = await runAct(deps, senderOf({ perkara_id, kode_desa }), async (act) =>
    issuePin(act, pengaduan, await getRow(act, perkara_id), { pin }),
  )
  return { jawab: fill(sms.lupaJadi, { tiket }), draft: null }
}
