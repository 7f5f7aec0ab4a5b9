import type { DukcapilAnswer, OtherAnswer } from '../pemadanan.ts'
import { DOUBT } from '../berkas/read-answer-row.ts'
import { isReason, joinRemarks, type Remark, readFlag, readRemark } from '../berkas/read-remark.ts'

/** One person as the registry's service sends them; every value is text. */
export type Baris = Readonly<Record<string, string | null>>

/** What the service says about this office, never about the person. */
export type OfficeFault = 'dukcapil.login' | 'dukcapil.akun' | 'dukcapil.ip' | 'dukcapil.kuota'

export const UNREAD: DukcapilAnswer = { keadaan: 'tidak_terbaca' }
export const UNKNOWN: DukcapilAnswer = { keadaan: 'gangguan', isWellFormed: true }

/** The account must be the subject: a remark about a person may end with "hubungi instansi". */
const ACCOUNT =
  '^\\W*(maaf\\W+)?(status |masa (berlaku|aktif) )?(user([ _]?(id|name))?|pengguna|akun|instansi|lembaga|(hak )?akses|password|(kata )?sandi|pks)\\b'
const CLOSED = '(tidak|tdk|belum|non)[ -]*aktif|blokir|kunci|k[ae]dalu?w?arsa|expired|berakhir|habis'

const FAULTS: readonly (readonly [RegExp, OfficeFault])[] = [
  [/\b[kq]uota\b.*\b(habis|terlampaui)\b|\bmelebihi\b.*\b[kq]uota\b/i, 'dukcapil.kuota'],
  [/\blogin\s+gagal\b/i, 'dukcapil.login'],
  [/^(alamat )?ip(_user)?\b.*\b(tidak|belum|diblokir)\b/i, 'dukcapil.ip'],
  [new RegExp(`${ACCOUNT}(?!.*\\bnik\\b).*(${CLOSED})`, 'i'), 'dukcapil.akun'],
  [new RegExp(`${ACCOUNT}(?!.*\\bnik\\b).*\\b(tidak|tdk|belum|salah|ditolak)\\b`, 'i'), 'dukcapil.login'],
]

/** The values of RESPONSE_CODE that clients of the service have seen beside a remark. */
const CODES: ReadonlyMap<number, OtherAnswer> = new Map([
  [11, 'meninggal'],
  [12, 'ganda'],
  [13, 'nik_tidak_ditemukan'],
  [14, 'nik_nonaktif'],
  [15, 'nik_tidak_ditemukan'],
])
/** Clients list 08 with the codes about a person, and don't say what it means. So only its remark can tell. */
const UNNAMED_CODE = 8
const NO_FAULT = /^(0*|200)$/
const ABOUT_PERSON = /\bnik\b|^data (tidak )?ditemukan|meninggal|wafat|kematian/i
/** Other fields in which a service may write about the person. */
const NOTE =
  /^(KET|STATUS(?!_KAWIN|_PERKAWINAN|_HUB)|PESAN|MESSAGE|MSG|CATATAN|REMARK|DESC|RESPON(SE)?_)|_STATUS$/
const NOT_RECORDED = /belum[\s_]+(me)?rekam/i

export function findOfficeFault(baris: Baris): OfficeFault | null {
  const texts = remarksOf(baris)
  return FAULTS.find(([pattern]) => texts.some((text) => pattern.test(text)))?.[1] ?? null
}

/**
 * What the remarks, the code and the verdict on the NIK say together; null when nothing speaks against reading the row's
 * data. A child has no KTP-el yet, so "belum rekam" says nothing about one.
 */
export function readServiceRemarks(baris: Baris, isChild: boolean): DukcapilAnswer | null {
  if (findOfficeFault(baris)) return { keadaan: 'gangguan' }
  const texts = remarksOf(baris)
  const remarks = texts.map(readRemark)
  const code = baris.RESPONSE_CODE ?? ''
  const coded = CODES.get(Number(code))
  const verdict = readVerdict(baris.NIK ?? '')
  const said = joinRemarks(
    [...remarks, coded, verdict].flatMap((one) => (!one || (isChild && one === 'belum_rekam') ? [] : [one])),
  )
  if (said === null) return UNREAD
  if (isReason(said)) return { keadaan: said }
  if (Number(code) === UNNAMED_CODE) return UNREAD
  // a remark that we don't know may be about our account or the service
  if (remarks.includes(null) || !NO_FAULT.test(code))
    return texts.some((text) => ABOUT_PERSON.test(text)) ? UNREAD : UNKNOWN
  if (verdict === 'tidak_sesuai') return { keadaan: 'nik_tidak_ditemukan' }
  if (verdict === null || said === 'tidak_sesuai' || hasDoubt(baris)) return UNREAD
  return !isChild && NOT_RECORDED.test(baris.EKTP_STATUS ?? '') ? { keadaan: 'belum_rekam' } : null
}

function remarksOf({ RESPON, RESPONSE }: Baris): string[] {
  return [RESPON ?? '', RESPONSE ?? ''].filter((text) => !NO_FAULT.test(text))
}

/** `NIK` holds the number, nothing, or a word about it. */
function readVerdict(text: string): Remark | null {
  const flag = readFlag(text)
  if (/^\d*$/.test(text) || flag?.sesuai) return 'found'
  const remark = flag ? 'tidak_sesuai' : readRemark(text)
  return remark === 'sesuai' ? 'found' : remark
}

function hasDoubt(baris: Baris): boolean {
  return Object.entries(baris).some(
    ([name, text]) => NOTE.test(name) && DOUBT.test((text ?? '').replace(NOT_RECORDED, '')),
  )
}
