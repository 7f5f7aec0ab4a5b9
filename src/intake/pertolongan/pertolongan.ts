import { DANGERS, type Danger, VITAL } from '../../core/bahaya/danger.ts'
import { type Need, readNeeds } from '../../core/form/need-question.ts'
import type { Bahasa } from '../../platform/lib/words/words.ts'
import type { Rekaman } from './rekaman/rekaman.ts'

/** Why a citizen waits for a call. */
export type CallReason = 'tidak_dipahami' | 'minta_petugas' | 'tanpa_tanggal' | 'tanpa_desa' | 'lain'

/** Who reads a request: the social office, or the inspectorate for what was written in a complaint. */
export type Pembaca = 'dinas' | 'pengawas'

/** The roles of a regency that read a request. The village's offices are not among them. */
export const READERS = { dinas: ['verifikator', 'kepala_opd'], pengawas: ['pengawas'] } as const

export const CALL_BACK_WORKING_DAYS = 2
export const READING_PAGE = '/petugas/pertolongan/recordBacaan'
export const REPLY_JOB = 'pertolongan.balas'
export const PERTOLONGAN_JOB = 'pertolongan.pantau'
/** Days for which a request is kept after its outcome was recorded. */
export const KEPT_DAYS = 90

/** One thing that a citizen sent. */
export interface Pesan {
  kanal: 'sms' | 'whatsapp' | 'web'
  /** Digits, starting with the country code. */
  telepon: string | null
  kata: string
  bahasa: Bahasa
  /** When it was sent, by WhatsApp's clock. It may have come days later. */
  dikirim?: string
  sebab?: CallReason
  /** With any, the request is urgent. */
  bahaya?: readonly Danger[]
  /**
   * Without it, and without a danger, the sender waits for a call. `reading`: the program has answered, and an officer only reads
   * it. `review`: an officer checks a guessed silence.
   */
  awaits?: 'reply' | 'reading' | 'review' | 'nothing'
  /** How the sender is to be reached, by her words or her record. */
  needs?: readonly Need[]
  /** What a rule has read in it. */
  topik?: string
  /** Only in stored messages: a classifier suspected the danger. */
  isSuspected?: boolean
  /** The village or regency. */
  kode_wilayah?: string | undefined
  /** The sender's. */
  nama?: string
  /** Whom a form names, if that is not its sender. */
  tentang?: string
  alamat?: string
  /** The case that the form became or belongs to. */
  perkara_id?: string
  /** A voice or video note. `kata` is its caption, or ''. */
  rekaman?: Rekaman
}

/** What is stored encrypted. Times are ISO strings. */
export interface Content {
  pesan: readonly (Pesan & { waktu: string })[]
  notes: readonly Note[]
  /** The keyed hash, in hexadecimal, of a WhatsApp sender whose number is hidden. */
  hiddenSender?: string
  /** WhatsApp's id for that sender, which answers go to. */
  user_id?: string
  replies?: readonly Reply[]
  /** The former `pengirim_bi`, in hexadecimal, of a request that opened again beside a newer one. */
  thread?: string
}

/** An officer's written answer. `ulang`: the carrier has not taken it, and it is tried again. */
export interface Reply {
  peristiwa_id: string
  petugas_id: string
  waktu: string
  kata: string
  status: 'antre' | 'ulang' | 'terkirim' | 'gagal'
  /** When the carrier reported this status. Without it, `terkirim` says only that the carrier took the answer. */
  dilaporkan?: string
  /** The case that is filed for the sender first. The answer then is its receipt. */
  filing?: Filing
}

export interface Filing {
  tindakan: string
  perkara_id: string
  kode_desa: string
  input: object
}

/** What an officer can record of an attempt to answer. `terhubung` is a call. */
export const ANSWER_OUTCOMES = [
  'terhubung',
  'dikunjungi',
  'dirujuk',
  'bukan_bahaya',
  'tidak_terhubung',
  'ditutup',
] as const

/** What an officer did about a request. */
interface Note {
  peristiwa_id: string
  waktu: string
  hasil: (typeof ANSWER_OUTCOMES)[number] | 'diteruskan' | 'diangkat' | 'boleh_dihubungi'
  catatan: string
}

export function dangersOf({ pesan }: Content): Danger[] {
  return DANGERS.filter((danger) => pesan.some(({ bahaya }) => bahaya?.includes(danger)))
}

/** The newest value that any message of a request gave. */
export function findNewest<K extends keyof Pesan>({ pesan }: Content, key: K): Pesan[K] | undefined {
  return pesan.findLast((one) => one[key])?.[key]
}

/** A life is at stake, or the sender has asked for a call in the very message that forbids texts. */
export function mayCallAnyway({ pesan }: Content): boolean {
  const ban = pesan.findLast(({ bahaya }) => bahaya?.includes('silence'))
  const isVital = pesan.some(({ bahaya = [] }) => bahaya.some((one) => VITAL.includes(one)))
  return isVital || (ban?.sebab === 'minta_petugas' && ban.kanal !== 'web')
}

/** No message tells of danger, waits for a call or needs a review. */
export function endsInWriting({ pesan }: Content): boolean {
  return pesan.every(
    ({ awaits, bahaya = [] }) => bahaya.length === 0 && awaits !== undefined && awaits !== 'review',
  )
}

/** Who reports on others is answered without being shown. */
export function isAnonymous(content: Content): boolean {
  return (
    endsInWriting(content) && content.pesan.some(({ topik }) => topik === 'keAduan' || topik === 'keSanggah')
  )
}

/** Everything that the messages have said about how to reach their sender. */
export function needsOf({ pesan }: Content): Need[] {
  return readNeeds(pesan.flatMap(({ needs = [] }) => needs))
}

/** The number or user id that the messages came from. One that was typed on the web may be a stranger's. */
export function findSender(content: Content): string | null {
  return findNewest(content, 'kanal') === 'web'
    ? null
    : (findNewest(content, 'telepon') ?? content.user_id ?? null)
}

/** Milliseconds since the sender last wrote by the newest message's channel. Messages may come out of order. */
export function findMessageAge(content: Content, now_ms: number): number {
  const kanal = findNewest(content, 'kanal')
  // older releases stored only when a message came, which a failed answer may have proved too late
  const hasFailed = content.replies?.some(({ status }) => status === 'gagal')
  const times = content.pesan
    .filter((one) => one.kanal === kanal && (one.dikirim || !hasFailed))
    .map(({ dikirim, waktu }) => Date.parse(dikirim ?? waktu))
  return now_ms - Math.max(...times)
}

/** A reply that was reported as failed, if none was written since. */
export function findUndelivered({ replies = [] }: Content): Reply | undefined {
  return replies.findLast(
    ({ status, dilaporkan }, at) =>
      status === 'gagal' && dilaporkan && replies.slice(at + 1).every(({ waktu }) => waktu < dilaporkan),
  )
}
