import { fromIso, yearsBetween } from '../../platform/lib/date.ts'
import { strictNama } from '../../platform/lib/text/strict-name.ts'
import { isLikeNama } from '../../platform/lib/text/name-similarity.ts'

/** Results of matching with the civil registry. As a stored answer, `belum_dicek` is one that could not be read. */
export type StatusPadan =
  | 'belum_dicek'
  | 'padan'
  | 'padan_sebagian'
  | 'tidak_padan'
  | 'nik_tidak_ditemukan'
  | 'nik_nonaktif'
  | 'belum_rekam'
  | 'ganda'
  | 'meninggal'
  | 'pindah_ln'
  | 'tanpa_dokumen'
  | 'layanan_gangguan'

/** The source of the `belum_dicek` that follows when somebody's only answer is taken back. */
export const TAKEN_BACK = 'ditarik'

/** Answers that mean: this NIK can't be used for a payment. */
export const ANSWERS_WITHOUT_NIK: readonly StatusPadan[] = [
  ...(['nik_tidak_ditemukan', 'nik_nonaktif', 'belum_rekam', 'tanpa_dokumen', 'ganda', 'pindah_ln'] as const),
]

export type StatusAfterPadan = 'padan' | 'perlu_perbaikan' | 'menunggu_nik' | 'dikirim'

const NEXT: Readonly<Record<StatusPadan, StatusAfterPadan>> = {
  belum_dicek: 'perlu_perbaikan',
  padan: 'padan',
  padan_sebagian: 'perlu_perbaikan',
  tidak_padan: 'perlu_perbaikan',
  nik_tidak_ditemukan: 'perlu_perbaikan',
  nik_nonaktif: 'perlu_perbaikan',
  belum_rekam: 'perlu_perbaikan',
  ganda: 'perlu_perbaikan',
  meninggal: 'perlu_perbaikan',
  pindah_ln: 'perlu_perbaikan',
  tanpa_dokumen: 'menunggu_nik',
  layanan_gangguan: 'dikirim',
}

/**
 * The next status of a sent case after an answer: a match, a task for an officer, help with
 * documents, or no change. A death needs two sources, an outage has no consequences for the person, and no answer
 * leads to a refusal.
 */
export function nextStatus(status: StatusPadan): StatusAfterPadan {
  return NEXT[status]
}

/** The compared data: from the register on the left, from the registry on the right. Dates are YYYY-MM-DD. */
export interface DataPadan {
  no_kk: string | null
  nama_lengkap: string
  tanggal_lahir: string | null
  jenis_kelamin: 'L' | 'P' | null
  nama_ibu_kandung: string | null
}

export type PadanColumn = keyof DataPadan

/** The register's data of a person to match. `presisi_tanggal` as in `individu`. */
export interface OrangPadan extends DataPadan {
  nik: string | null
  presisi_tanggal: 'hari' | 'bulan' | 'tahun' | 'perkiraan'
}

/** A person with a NIK, so the registry can be asked. */
export type PersonAsked = OrangPadan & { nik: string }

/** Which columns agree according to the registry. `skor` is the similarity from 0 to 100, if the registry gives one. */
export type Flags = Partial<Record<PadanColumn, { sesuai: boolean; score: number | null }>>

/**
 * The registry's answer about a NIK, in our terms. `dibandingkan`: the registry compared, and sent no data.
 * `tidak_terbaca`: it answered about this person, and was not understood. `gangguan`: it could not be asked, for any reason;
 * with `isWellFormed` it answered, and one answer does not show whether about the person or about itself.
 */
export type DukcapilAnswer =
  | { keadaan: 'aktif'; data: DataPadan }
  | { keadaan: 'dibandingkan'; flags: Flags }
  | { keadaan: OtherAnswer }
  | { keadaan: 'tidak_terbaca' }
  | { keadaan: 'gangguan'; isWellFormed?: true }

export type OtherAnswer =
  'nik_tidak_ditemukan' | 'nik_nonaktif' | 'belum_rekam' | 'ganda' | 'meninggal' | 'pindah_ln'

/** `kolom_beda`: names of the columns that differ, never their values. */
export interface Comparison {
  status: StatusPadan
  kolom_beda: PadanColumn[]
}

/**
 * Compares a person with the registry's answer. `tidak_padan` only for a really different name or birth date.
 * Spelling, an old card, a placeholder date or a mother's nickname give `padan_sebagian`, which an officer checks.
 * Data that one side does not have are not a difference, but a match needs the registry's birth date if we have one.
 */
export function comparePadan(orang: OrangPadan, jawaban: DukcapilAnswer): Comparison {
  if (orang.nik === null) return { status: 'tanpa_dokumen', kolom_beda: [] }
  if (jawaban.keadaan === 'gangguan') return { status: 'layanan_gangguan', kolom_beda: [] }
  if (jawaban.keadaan === 'tidak_terbaca') return { status: 'belum_dicek', kolom_beda: [] }
  if (jawaban.keadaan === 'dibandingkan') return judgeFlags(orang, jawaban.flags)
  if (jawaban.keadaan !== 'aktif') return { status: jawaban.keadaan, kolom_beda: [] }
  const { data } = jawaban
  const kolom_beda = PADAN_COLUMNS.filter((kolom) => differs(kolom, orang, data))
  const isProven = data.tanggal_lahir !== null || orang.tanggal_lahir === null
  if (kolom_beda.length === 0) return { status: isProven ? 'padan' : 'belum_dicek', kolom_beda }
  return { status: isAnotherPerson(kolom_beda, orang, data) ? 'tidak_padan' : 'padan_sebagian', kolom_beda }
}

const KTP_AGE = 17

/** Is somebody born on this day too young for a KTP-el? Both are YYYY-MM-DD. */
export function isUnderKtpAge(tanggal_lahir: string | null, today: string): boolean {
  return tanggal_lahir !== null && yearsBetween(fromIso(tanggal_lahir), fromIso(today)) < KTP_AGE
}

/** From this similarity on, two names in the registry may be the same name. */
const SIMILAR_NAME_SCORE = 80

/**
 * The same decision from flags only: a name that is not similar means another person; every other difference is for
 * an officer. A match needs the registry's word on the name, and on the birth date if we sent one; with less, the
 * answer is unread.
 */
function judgeFlags(orang: OrangPadan, flags: Flags): Comparison {
  const kolom_beda = PADAN_COLUMNS.filter((kolom) => flags[kolom]?.sesuai === false)
  if (kolom_beda.length === 0) {
    const hasDate = orang.tanggal_lahir !== null && orang.presisi_tanggal === 'hari'
    const isProven = flags.nama_lengkap && (flags.tanggal_lahir || !hasDate)
    return { status: isProven ? 'padan' : 'belum_dicek', kolom_beda }
  }
  return judgeDifference(flags, kolom_beda)
}

/** The result when the flags of these columns say that they differ. */
export function judgeDifference(flags: Flags, kolom_beda: PadanColumn[]): Comparison {
  const isOther = kolom_beda.includes('nama_lengkap') && (flags.nama_lengkap?.score ?? 0) < SIMILAR_NAME_SCORE
  return { status: isOther ? 'tidak_padan' : 'padan_sebagian', kolom_beda }
}

export const PADAN_COLUMNS: readonly PadanColumn[] = [
  'nama_lengkap',
  'tanggal_lahir',
  'jenis_kelamin',
  'no_kk',
  'nama_ibu_kandung',
]

function differs(kolom: PadanColumn, orang: OrangPadan, data: DataPadan): boolean {
  const ours = orang[kolom]
  const theirs = data[kolom]
  if (!ours || !theirs) return false
  if (kolom === 'nama_lengkap') return strictNama(ours) !== strictNama(theirs)
  if (kolom === 'tanggal_lahir') return !isSameDate(orang, theirs)
  if (kolom === 'nama_ibu_kandung') {
    return isNamaIbu(ours) && isNamaIbu(theirs) && strictNama(ours) !== strictNama(theirs)
  }
  return ours !== theirs
}

/**
 * A date of which only the year or month is known agrees with each day in it; an estimated date may be two years off.
 */
function isSameDate({ tanggal_lahir, presisi_tanggal }: OrangPadan, theirs: string): boolean {
  if (tanggal_lahir === null) return true
  const years = Math.abs(Number(tanggal_lahir.slice(0, 4)) - Number(theirs.slice(0, 4)))
  if (presisi_tanggal === 'perkiraan') return years <= 2
  if (presisi_tanggal === 'tahun') return years === 0
  if (presisi_tanggal === 'bulan') return tanggal_lahir.slice(0, 7) === theirs.slice(0, 7)
  return tanggal_lahir === theirs
}

/** `IBU`, `-`, `ALM` and similar words are not a mother's name (data/usulan/KODE.md A15). */
function isNamaIbu(nama: string): boolean {
  const left = strictNama(nama).replace(/^(IBU|BU|MAMA|MAMAK|EMAK|ALM|ALMH|ALMARHUMAH)+/, '')
  return left.length >= 2 && !/^(X+|NN|NIHIL|KOSONG|T(I)?DAKTAHU|TIDAKDIKETAHUI)$/.test(left)
}

function isAnotherPerson(beda: readonly PadanColumn[], orang: OrangPadan, data: DataPadan): boolean {
  if (beda.includes('nama_lengkap') && !isLikeNama(orang.nama_lengkap, data.nama_lengkap)) return true
  return beda.includes('tanggal_lahir') && !isLikeDate(orang.tanggal_lahir ?? '', data.tanggal_lahir ?? '')
}

/**
 * Similar dates: day and month swapped, one year or one part different, or a placeholder (1 January, 31 December, 1
 * July) in about the same year.
 */
export function isLikeDate(a: string, b: string): boolean {
  const [yearA = '', monthA = '', dayA = ''] = a.split('-')
  const [yearB = '', monthB = '', dayB = ''] = b.split('-')
  const years = Math.abs(Number(yearA) - Number(yearB))
  if (years === 0 && monthA === dayB && dayA === monthB) return true
  if (years <= 1 && [a, b].some((date) => /-(01-01|12-31|07-01)$/.test(date))) return true
  const same = [years === 0, monthA === monthB, dayA === dayB].filter(Boolean).length
  return same === 2 && years <= 10
}
