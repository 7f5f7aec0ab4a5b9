import { readGoneText } from '../../../../core/table/vocabulary/gone-remarks.ts'

const FAILURE =
  'gagal|(?:di)?batal(?:kan)?|(?:di)?retur|ditolak|reject(?:ed)?|failed|closed|invalid|declined|(?:ditarik|didebet|didebit) kembali|' +
  'returned|reversal|pending|(?:ter|di)tunda|(?:ter|di)?blokir|dormant|dikembalikan|kembali ke (?:kas|rkun|rkud)|setor (?:balik|kembali)|' +
  'rek(?:ening|\\.)? (?:tutup|ditutup|pasif|salah|(?:tidak|tdk) (?:aktif|valid|ditemukan))|' +
  '(?:tidak|tdk|belum|blm) ?(?:dapat |bisa |jadi )?(?:di|ter|ber)?(?:cair|salur|bayar|ambil|transaksi|transfer|hasil|sukses|terima|distribusi)(?:kan)?'
/** A status in which money failed to arrive. */
export const FAILED_WORDS = new RegExp(
  `(?<!(?:tidak|tdk|bukan|tanpa|tidak ada|sempat|sebelumnya) )\\b(?:${FAILURE})\\b(?! (?:sendiri|langsung))`,
  'i',
)
const AGAINST = `\\b(?:${FAILURE}|hangus|dipotong|disetor(?:kan)? ke kas)\\b(?! (?:sendiri|langsung|tunai))`
const ANY_AGAINST = new RegExp(AGAINST, 'i')
const SUCCESS =
  '\\b(?:berhasil|sukses|success(?:ful)?|succeeded|lunas|teratasi|resolved|(?<=kedua |ulang )oke?|(?:sudah|sdh|telah|akhirnya|kini|hari ini) ' +
  '(?:di|ter)?(?:cair|salur|bayar|ambil|terima|transfer|kirim|buka|perbaiki|reset|aktif|selesai|atasi)(?:kan)?)\\b'
const FILLER =
  '(?:(?:ada|pernah|terjadi|sempat|transfer|transaksi|dana|rekening|percobaan|yang|kendala|masalah|maupun|atau|\\w+ kali|\\d+x?) )*'
const BEFORE_NOW =
  'setelah|sesudah|after|sempat|sebelumnya|semula|awalnya|tadinya|pernah|meski(?:pun)?|walau(?:pun)?|eks|ex|buka|(?:bulan|tahap|periode|tahun) lalu'
const DENIED = 'tidak|tdk|tak|bukan|tanpa|bebas|nihil|non|no|not'

/** The parts of a remark whose failure is none of this payment, in the order in which they are taken out. */
const HARMLESS: readonly RegExp[] = [
  // "berhasil setelah gagal 1x", "tidak ada retur"
  `\\b(?:${BEFORE_NOW}|${DENIED})[ -]${FILLER}(?:${AGAINST}(?: (?:atau|dan) |[ /])?)+`,
  // "retur: 0", "gagal bulan lalu"
  `${AGAINST}(?: ?[:=] ?(?:0|-|tidak|tdk|no?)(?![\\w.,])| nihil| (?:\\w+ ){0,2}(?:(?:bulan|tahap|periode|tahun) lalu|sebelumnya))`,
  // "gagal 1x, lalu berhasil", but not "retur berhasil"
  `^.*${AGAINST}(?=[,;.]| \\S.*?\\W| \\W).*?(?<!(?:belum|blm|tidak|tdk|retur|reversal|pengembalian) )${SUCCESS}`,
  // "sukses, percobaan pertama gagal"
  `(?<=^${SUCCESS}.*)(?:percobaan \\S+ ${AGAINST}|${AGAINST} \\d+ ?(?:x|kali)\\b)`,
  // the title of a list with both
  `${SUCCESS}(?: dan | atau | ?[&/] ?)${AGAINST}|${AGAINST}(?: dan | atau | ?[&/] ?)${SUCCESS}`,
].map((source) => new RegExp(source, 'gi'))
/** A longer cell is no remark, and the patterns would be slow on it. */
const LONGEST_REMARK = 300

/** A remark without the failures that it denies, or calls past or mended. */
export function dropHarmless(remark: string): string {
  const text = remark.slice(0, LONGEST_REMARK).replaceAll(/[_\s]+/g, ' ')
  return ANY_AGAINST.test(text) ? HARMLESS.reduce((rest, part) => rest.replace(part, ' '), text) : text
}

/** Does a remark say that the money did not reach its recipient, or not whole? Words that are not known contradict nothing. */
export function contradictsPaid(remark: string): boolean {
  const text = dropHarmless(remark)
  return ANY_AGAINST.test(text) || (/ninggal|wafat/i.test(text) && readGoneText(text) === 'meninggal')
}
