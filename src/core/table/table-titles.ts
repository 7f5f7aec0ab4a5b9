import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import { headingKey } from '../../platform/lib/formats/table/table-head.ts'

const COUNTER = /^(?:[a-z]|[ivx]{2,5}|\d{1,5})[.)]?$/i
const SUBTOTAL = /^\(?\d+ (?:orang|jiwa|kk|kpm)\)?$/i

export function textOf({ cells, merged }: FileRecord): string {
  const own = new Set(cells.filter((_, n) => !merged?.includes(n)))
  return [...own].join(' ').slice(0, 300).replace(/\s+/g, ' ').trim()
}

/** The only text of a row, besides a counter and a subtotal. A label may have its value behind it. */
export function findLoneText(
  { cells, merged }: FileRecord,
  names: readonly string[],
): { text: string; at: number; counter: string } | null {
  const filled = cells.map((cell, n) => (merged?.includes(n) ? '' : cell.trim()))
  const [counter = ''] = COUNTER.exec(filled.find(Boolean) ?? '') ?? []
  const texts = new Set(filled.filter((cell) => cell !== '' && cell !== counter && !SUBTOTAL.test(cell)))
  const [text = ''] = texts
  const at = filled.indexOf(text)
  const isLabel =
    !names[at] &&
    (text.endsWith(':') ||
      texts.has(':') ||
      (at === 0 && findPlaceKind(text) === 'desa' && !cells[names.indexOf('nama_lengkap')]))
  const isAlone = texts.size <= (isLabel ? 3 : 1) && /\p{L}{2}/u.test(text) && !/\d{10}/.test(filled.join())
  return isAlone ? { text, at, counter } : null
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

/** Offices keep the dead and those who moved away on a sheet beside the list. */
const GONE =
  /^(?:(?:data|daftar|warga|penduduk|kpm|yang|yg|sudah|sdh) )*(?:meninggal|wafat|mati|kematian|almh?|almarhum(?:ah)?|keluar|(?:pindah|mutasi)(?! (?:datang|masuk)))\b/
const ARCHIVED =
  /\b(?:arsip|archived?|back ?up|bak|bkp|old|usang|kada?luw?arsa|kedaluwarsa|sebelum (?:revisi|perbaikan)|sampah|jangan)\b/
const REFUSED = new RegExp(
  `\\b(?:${[
    '(?:di ?)?(?:tolak|coret|hapus)|penolakan|rejected|(?:di)?batal(?:kan)?|dikeluarkan|dihentikan|berhenti|excluded?|gugur|graduasi|tms|cadangan',
    '(?:tidak|tdk|tak|non)[ -]?(?:layak(?! huni)|lolos|lulus|valid|aktif|dipakai|terpakai|disetujui|diterima|memenuhi)',
  ].join('|')})\\b`,
  'i',
)
export const REMOVED = /penghapusan|pencoretan|daftar tunggu|(?:sudah|telah) mampu/i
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
  return [GONE, ARCHIVED, REFUSED, OLD].some((one) => one.test(words)) || /[([_-]\s*lama\b/i.test(nama)
}

export const UNPAID =
  /\b(gagal|batal|retur|ditolak|reject(ed)?|failed|pending|tertunda|(ter|di)?blokir|dormant|exclude|dikembalikan|meninggal|wafat|(tidak|tdk|belum|blm) ?(di ?|ter|meng|men)?(cair|salur|bayar|ambil|t?erima|transaksi|berhasil|sukses|hadir)(kan)?)\b/i
const DEPARTED =
  /\b(meninggal|wafat|mati|kematian|almarhum(ah)?|keluar|pindah(?! (datang|masuk))|(tidak|tdk) ditemukan)\b/i
const AGAINST = new RegExp([REFUSED, REMOVED, UNPAID, DEPARTED].map(({ source }) => source).join('|'), 'i')
/** These people receive because somebody else has died. */
const SUCCESSORS = /pengganti|waris|santunan|yatim|janda/i

/** Does a text say that its people get nothing: refused, dead, gone or not paid? */
export function speaksAgainst(text: string): boolean {
  return AGAINST.test(text) && !SUCCESSORS.test(text)
}

const PLAINLY_AGAINST = new RegExp(
  `^((kpm|sudah|telah) )*(${AGAINST.source})( dunia)?( (pada|sejak|tanggal|tgl|bulan) [^,;]*)?\\W*$`,
  'i',
)

/** The same, and nothing else. "Suami meninggal" and "pindah faskes" take nobody off a list. */
export function speaksPlainlyAgainst(text: string): boolean {
  return PLAINLY_AGAINST.test(text) && speaksAgainst(text)
}

export const DENIES = /\b(?:non|bukan|belum|tidak)\b/
const LONGEST_NAME = 8
const MOST_WORDS = 200

/** What `find` knows among the phrases of a title, which it gets in small letters without spaces. Nothing, if another word denies. */
export function listTitled<T>(title: string, find: (key: string) => readonly T[]): T[] {
  const words = title.toLowerCase().split(/[^a-z0-9]+/, MOST_WORDS)
  const found: T[] = []
  while (words.length > 0) {
    const byLength = words.slice(0, LONGEST_NAME).map((_, n) => find(words.slice(0, n + 1).join('')))
    const last = byLength.findLastIndex((named) => named.length > 0)
    if (last < 0 && DENIES.test(words[0] ?? '')) return []
    found.push(...(byLength[last] ?? []))
    words.splice(0, Math.max(1, last + 1))
  }
  return [...new Set(found)]
}

export type ListKind = 'pembayaran' | 'usulan' | 'penduduk' | 'pergi'

const PAID = /^(nominal|(jumlah|jml|tanggal|tgl|status)(di|pem|pen)?(bayar|salur|yalur|cair|transfer))/

/** What a list looks like, by its title or by headings. It only chooses a question. */
export function suggestKind(title: string, headings: readonly string[] = []): ListKind | null {
  if (/pembayaran|penyaluran|pencairan|realisasi|tanda terima/i.test(title)) return 'pembayaran'
  if (/\b(?:(?:di|peng)?usul|calon\b|pengajuan)/i.test(title)) return 'usulan'
  if (DEPARTED.test(title) && !SUCCESSORS.test(title)) return 'pergi'
  if (/buku induk|(data|daftar) penduduk(?! miskin)/i.test(title)) return 'penduduk'
  return headings.some((judul) => PAID.test(headingKey(judul))) ? 'pembayaran' : null
}

/** The parameter about the rows under a title of the sheet `n`. */
export function sectionParameter(n: number, baris: number): string {
  return n === 0 ? `bagian.${baris}` : `bagian.${baris}.${n}`
}
