import type { OtherAnswer } from '../pemadanan.ts'

/** What a remark of the civil registry says about a person. `found`: the NIK exists, which is no match yet. */
export type Remark = OtherAnswer | 'sesuai' | 'tidak_sesuai' | 'found'

/** In this order, so that a phrase with `tidak` is read before the same words without it. */
const PHRASES: readonly (readonly [string, Remark])[] = [
  ['(tidak|tdk) (di ?temukan|terdaftar|terdapat)( di database( kependudukan)?)?', 'nik_tidak_ditemukan'],
  ['nik tidak (ada|sesuai format( dukcapil)?)', 'nik_tidak_ditemukan'],
  ['meninggal( dunia)?|wafat', 'meninggal'],
  ['pindah (ke )?luar negeri', 'pindah_ln'],
  ['ganda|duplikat', 'ganda'],
  ['non ?aktif|(tidak|tdk) aktif|dinonaktifkan|(di|ter)?blokir', 'nik_nonaktif'],
  ['belum (rekam|merekam|perekaman)( ktp( el)?| e ?ktp)?', 'belum_rekam'],
  ['(tidak|tdk) ?(sesuai|padan|cocok|valid)|beda|berbeda', 'tidak_sesuai'],
  ['sesuai|padan|cocok|valid', 'sesuai'],
  ['(silah?kan )?hubungi (dinas )?(dis)?dukcapil', 'found'],
  ['data|nik|status|sudah|telah|tercatat|ditemukan|aktif|hidup|sukses|berhasil|success|ok', 'found'],
]
const PATTERNS = PHRASES.map(([words, remark]) => [new RegExp(`\\b(?:${words})\\b`, 'g'), remark] as const)

/**
 * Reads a remark of the registry's service or office. Null unless every word is known and they say one thing: "User tidak
 * ditemukan" is about our account, and "Sesuai?" is no answer.
 */
export function readRemark(text: string): Remark | null {
  let left = text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s,.;:()_-]+/g, ' ')
  const said: Remark[] = []
  for (const [pattern, remark] of PATTERNS) {
    const rest = left.replace(pattern, ' ')
    if (rest !== left) said.push(remark)
    left = rest
  }
  return left.trim() === '' ? joinRemarks(said) : null
}

/** Several remarks about one person as one: the reason stands over "tidak sesuai". Null when they contradict each other. */
export function joinRemarks(said: readonly Remark[]): Remark | null {
  const [reason, another] = new Set(said.filter(isReason))
  if (reason) return another ? null : reason
  if (said.includes('tidak_sesuai')) return said.includes('sesuai') ? null : 'tidak_sesuai'
  return said.includes('sesuai') ? 'sesuai' : 'found'
}

export function isReason(remark: Remark): remark is OtherAnswer {
  return remark !== 'sesuai' && remark !== 'tidak_sesuai' && remark !== 'found'
}

/** The lowest threshold that public clients of the service send. */
const AGREEING_SCORE = 90

/**
 * `Sesuai` or `Tidak Sesuai`, perhaps with a similarity: `Tidak Sesuai (12.5)`. A low similarity stands over the word. Null
 * for anything else.
 */
export function readFlag(text: string): { sesuai: boolean; score: number | null } | null {
  const found = /^(tidak\s+)?sesuai\s*(?:\(\s*(\d{1,3}(?:[.,]\d+)?)\s*%?\s*\))?$/i.exec(text.trim())
  if (!found) return null
  const [, tidak, written] = found
  const score = written === undefined ? null : Number(written.replace(',', '.'))
  if (score !== null && score > 100) return null
  return { sesuai: tidak === undefined && (score === null || score >= AGREEING_SCORE), score }
}
