import { fold } from '../../../platform/lib/text/everyday.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import {
  type KeberatanDeps,
  type KeberatanDraft,
  converseKeberatan,
  startKeberatan,
} from './keberatan-sms.ts'
import {
  converseSanggahan,
  type SanggahanDeps,
  type SanggahanDraft,
  startSanggahan,
} from './sanggahan-sms.ts'
import { readIntent } from './read/read-intent.ts'
import { readCommand } from './read/read-sms.ts'
import { readAside } from './read/read-talk.ts'
import { MOST_CHARACTERS, type SmsContext, type SmsDialog, type SmsStep } from './sms.ts'
import { choosePin, conversePengaduan, MOST_TOLD, type PengaduanDraft } from './pengaduan-sms.ts'
import { readChoice } from './read/read-choice.ts'

/** An objection, an appeal or a complaint under way. */
export type ContestDraft = SanggahanDraft | KeberatanDraft | PengaduanDraft

/** The answer to a message, and what is known so far; null when the conversation has ended. */
export interface Reply {
  jawab: string
  draft: ContestDraft | null
  /** The message was not understood. */
  isMiss?: boolean
}

/** Who writes, and in which language they are answered. */
export interface Talk extends SmsContext {
  bahasa: Bahasa
  /** Digits, starting with the country code, or WhatsApp's user id. */
  nomor: string
  /** The keyed hash of the number. */
  asal: string
}

const ASIDE_WORDS = 3

// biome-ignore format: one wish, one line
const KEYWORDS: readonly (readonly [Exclude<ContestDraft['untuk'], 'pengaduan'>, Bahasa | null, string])[] = [
  ['sanggahan', null, 'sanggah sanggahan menyanggah nyanggah'], ['sanggahan', 'en', 'object objection'],
  ['keberatan', null, 'keberatan kaberatan banding'], ['keberatan', 'en', 'appeal'],
  ['alasan', null, 'alasan alesan'], ['alasan', 'en', 'reason'],
]

/** SANGGAH, KEBERATAN and ALASAN. Null: the message is part of none of them, and ends one that is under way. */
export async function converseContest(
  deps: KeberatanDeps & SanggahanDeps,
  dialog: SmsDialog,
  whole: string,
  sender: Omit<Talk, 'bahasa'>,
): Promise<SmsStep | null> {
  const isStory = dialog.contest?.untuk === 'pengaduan' && isTelling(dialog.contest)
  const text = whole.slice(0, isStory ? MOST_TOLD : MOST_CHARACTERS)
  // who has just chosen to complain may still choose something else
  if (dialog.menu && readChoice(text, dialog.bahasa)?.rest === '') return null
  const [, word = '', rest = ''] = /^[^\p{L}\p{N}]*(\p{L}+)[.!?,:;\s]*(.*)$/su.exec(text) ?? []
  const [untuk, own] = KEYWORDS.find(([, , words]) => words.split(' ').includes(fold(word))) ?? []
  const { contest: draft, isian } = dialog
  // "Alasan saya ..." and "Keberatan karena ..." answer the question that was asked
  const isAnswer = (draft !== undefined || isian !== null) && /^\p{L}/u.test(rest) && !/\d{6}/.test(rest)
  const isBegun = untuk !== undefined && !isAnswer && !asksForNews(text, rest)
  const bahasa = (isBegun && own) || dialog.bahasa
  const talk = { ...sender, bahasa }
  let reply: Reply | null = null
  if (isBegun)
    reply = untuk === 'sanggahan' ? startSanggahan(talk) : await startKeberatan(deps, talk, untuk, rest)
  else if (draft) reply = await goOn(deps, talk, draft, text)
  if (!reply) return null
  const next = { bahasa, isian: null, ...(reply.draft && { contest: reply.draft }) }
  return { dialog: next, jawab: reply.jawab, ...(reply.isMiss && { missed: [text] }) }
}

/** "Sanggahan saya diterima?" is about one that exists. */
function asksForNews(text: string, rest: string): boolean {
  return /^\p{L}\D+$/u.test(rest) && readIntent(text) === 'statusCara'
}

async function goOn(
  deps: KeberatanDeps & SanggahanDeps,
  talk: Talk,
  draft: ContestDraft,
  text: string,
): Promise<Reply | null> {
  const { sms } = wordsIn(talk.bahasa)
  if (draft.untuk === 'pengaduan' && draft.tiket !== undefined) return choosePin(deps, talk, draft, text)
  const command = readCommand(text, true)?.command
  // a story may say "batal" or "nanti" and mean no such thing
  const aside = isTelling(draft) && text.trim().split(/\s+/).length > ASIDE_WORDS ? null : readAside(text)
  if (command === 'stop' || aside === 'cancel') return { jawab: sms.batal, draft: null }
  if (command === 'bantuan') return { jawab: sms.bantuan, draft }
  if (command === 'rahasia' && draft.untuk === 'keberatan')
    return { jawab: sms.rahasiaLanjut, draft: { ...draft, tersegel: 'ya' } }
  if (command !== undefined && command !== 'lupa') return null
  if (aside === 'wait') return { jawab: sms.tunggu, draft }
  if (aside === 'wrong' && isEmpty(draft)) return null
  const reply = await answerQuestion(deps, talk, draft, text)
  return reply.isMiss && readIntent(text) === 'petugas' ? null : reply
}

function isEmpty(draft: ContestDraft): boolean {
  if (draft.untuk === 'pengaduan') return draft.kode_desa === undefined && draft.isi === undefined
  return draft.untuk === 'sanggahan' ? draft.kode_desa === undefined : draft.opened === undefined
}

function answerQuestion(
  deps: KeberatanDeps & SanggahanDeps,
  talk: Talk,
  draft: ContestDraft,
  text: string,
): Promise<Reply> {
  if (draft.untuk === 'pengaduan') return conversePengaduan(deps, talk, draft, text)
  return draft.untuk === 'sanggahan'
    ? converseSanggahan(deps, talk, draft, text)
    : converseKeberatan(deps, talk, draft, text)
}

/** Was the last question one for free text? */
export function isTelling(draft: ContestDraft): boolean {
  if (draft.untuk === 'pengaduan') return draft.kode_desa !== undefined && draft.tiket === undefined
  if (draft.untuk !== 'sanggahan') return draft.opened !== undefined
  return draft.alasan !== undefined && draft.cerita === undefined
}
