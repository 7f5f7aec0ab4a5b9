import type { NamedPlace } from '../../../core/wilayah/village-by-name.ts'
import { findKolom } from './column-names.ts'
import { readGoneText } from './gone-remarks.ts'
import { AID_COLUMNS, type AidColumn, namesAid } from './mark-words.ts'

/** What a title suggests that its people are. `pergi`: dead or moved; `lewati`: not of today's list. It only chooses the question. */
export type Subject =
  | AidColumn
  | 'meninggal'
  | 'pindah'
  | 'pergi'
  | 'lewati'
  | 'usulan'
  | 'penduduk'
  | 'pembayaran'
  | 'desil'

export function isGone(subject: string | null | undefined): subject is 'meninggal' | 'pindah' | 'pergi' {
  return subject === 'meninggal' || subject === 'pindah' || subject === 'pergi'
}

export function readTitle(title: string): Subject | null {
  const text = withoutCounter(title).toLowerCase()
  const gone = readGoneText(text.replace(/(?<!santunan )kematian|^(?:almarhum|mati)\b/, 'meninggal'))
  if (gone) return gone
  if (isSetAside(text) || /penghapusan|pencoretan|daftar tunggu|(?:sudah|telah) mampu/.test(text))
    return 'lewati'
  if (/pembayaran|penyaluran|pencairan|realisasi|tanda terima/.test(text)) return 'pembayaran'
  if (/\b(?:(?:di|peng)?usul|calon\b|pengajuan)/.test(text)) return 'usulan'
  if (/\b(?:non|bukan|belum|tidak)\b/.test(text)) return null
  const words = text.split(/[^a-z]+/)
  const phrases = words.flatMap((_, n) => [1, 2, 3, 4].map((count) => words.slice(n, n + count).join('')))
  return (
    AID_COLUMNS.find((aid) => phrases.some((one) => namesAid(aid, one) || findKolom(one) === aid)) ?? null
  )
}

/** Without the "B." or "II" before it. */
export function withoutCounter(title: string): string {
  return title.replace(/^(?:(?:[a-z]|[ivx]{2,5}|\d{1,3})(?:[.)] ?| ))(?=\p{L}{2})/iu, '')
}

const PLACE =
  /^(?:(desa|kelurahan|ds|kel)|(kecamatan|kec)|(dusun|kampung|lingkungan|dukuh))[ .:/]+\S|^(r[tw])[ .:]*\d/i

/** `desa`, `kecamatan`, `dusun`, `rt` or the like for a title that begins with a place; else null. */
export function findPlaceKind(title: string): string | null {
  const [, desa, kecamatan, hamlet, ward] = PLACE.exec(withoutCounter(title)) ?? []
  return desa ? 'desa' : kecamatan ? 'kecamatan' : ((hamlet ?? ward)?.toLowerCase() ?? null)
}

const NAME = String.raw`\b[ .:]*(?=(\p{L}.{0,60}?)(?:$|[,;(]| [-–/] | (?:desa|kel|kelurahan|kec|kecamatan|kab|kabupaten|tahun|bulan|periode|dusun|r[tw]|\d{4})\b))`
const VILLAGES = new RegExp(`\\b(?:desa|kelurahan|ds|kel)${NAME}`, 'giu')
const DISTRICT = new RegExp(`\\b(?:kecamatan|kec)${NAME}`, 'iu')

/** What may be a village's name in a title; "Dana Desa Tahap 1" is one too, until it is looked up. */
export function listNamedPlaces(title: string): NamedPlace[] {
  const [, kecamatan = ''] = DISTRICT.exec(title) ?? []
  const names = [...title.matchAll(VILLAGES)].map(([, desa = '']) => desa)
  return (names.length > 0 || !kecamatan ? names : ['']).map((desa) => ({ desa, kecamatan, kabkota: '' }))
}

/** Offices keep the dead and those who moved away on a sheet beside the list. */
const GONE =
  /^(?:(?:data|daftar|warga|penduduk|kpm|yang|yg|sudah|sdh) )*(?:meninggal|wafat|mati|kematian|almh?|almarhum(?:ah)?|keluar|(?:pindah|mutasi)(?! (?:datang|masuk)))\b/
const SET_ASIDE = new RegExp(
  `\\b(?:${[
    'arsip|archived?|back ?up|bak|bkp|cadangan|old|usang|kada?luw?arsa|kedaluwarsa|sebelum (?:revisi|perbaikan)|sampah',
    '(?:di ?)?(?:tolak|coret|hapus)|penolakan|rejected|(?:di)?batal(?:kan)?|dikeluarkan|dihentikan|berhenti|excluded?|gugur|graduasi|tms',
    '(?:tidak|tdk|tak|non) ?(?:layak|lolos|lulus|valid|aktif|dipakai|terpakai|disetujui|diterima|memenuhi)|jangan',
  ].join('|')})\\b`,
)
/** "Lama" ends the names of many villages too, so it counts only beside words for a list. */
const OLD =
  /^(?:(?:data|daftar|list|versi|format|file|sheet|lembar|usulan|penerima|peserta|warga|penduduk|keluarga|kk|kpm|dtks|dtsen|bnba|pkh|bpnt|blt|dd|pbi|rt|rw|yang|yg|tahun|th|\d+) )*lama\b/

/** Does a sheet's name say that its people are not those of today's list: an archive, the refused, the dead? */
export function isSetAside(nama: string): boolean {
  const words = nama
    .replace(/([a-z])(?=[A-Z])|([a-zA-Z])(?=\d)/g, '$1$2 ')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, ' ')
    .trim()
  return GONE.test(words) || SET_ASIDE.test(words) || OLD.test(words) || /[([_-]\s*lama\b/i.test(nama)
}
