// The only place that interprets a status in its sender's own words.
import { BUT_ZERO, flattenStatus } from '../keadaan.ts'
import { dropHarmless, FAILED_WORDS } from '../laporan/read/contradiction.ts'
import type { ReportMeaning } from './meaning.ts'

const PAID =
  /^((sudah|sdh|telah|berhasil|sukses)_(di)?(salur|cair|bayar|transaksi|ambil)(kan)?|(sudah_|telah_)?ter(salur(kan)?|bayar(kan)?)|disalurkan|dibayarkan|dicairkan|cair|lunas)$/

/** How banks and the post say that the money was paid: SUDAH SALUR, TERSALURKAN. It counts only with an amount. */
export function saysPaid(text: string): boolean {
  return PAID.test(flattenStatus(text))
}

const TRANSFERRED =
  /^((transfer|transaksi|transaction)_)?(berhasil|sukses|success(ful)?|succeeded|completed|executed_successfully)(_di(transfer|kirim|kreditkan))?$/

/** It means "paid" only beside an ordered amount: in a national list, an account may have been opened. */
export function saysTransferred(text: string): boolean {
  return TRANSFERRED.test(flattenStatus(text))
}

// These read lower-case words with one space between them.
const CARD = /\b(kks|kartu|butab|buku tabungan|atm)\b|distribusi/
const NOT_HANDED = /\b(belum|blm|tidak|tdk|gagal) (\w+ )?(di|ter)?(distribusi|serah|ambil|terima|salur|bagi)/
const BAD_ACCOUNT =
  '(rek(ening)?|norek|account) ((tujuan|penerima|sudah|telah) )*((di|ter)?(tutup|blokir)|salah|pasif|dormant?|non ?aktif|' +
  'inactive|closed|invalid|blocked|frozen|dibekukan|(tidak|tdk) (aktif|valid|sesuai|terdaftar|ditemukan)|not found)'
const RETURN =
  '(di)?retur|dikembalikan|kembali ke (kas|rkun|rkud)|setor (balik|kembali)|(ditarik|didebet|didebit) kembali|' +
  'return(ed)?|revers(al|ed)|refund(ed)?'
const REFUSAL =
  'gagal|(di|ter)?tolak|(di)?batal(kan)?|(tidak|tdk) (berhasil|sukses)|dormant?|fail(ed|ure)?|reject(ed)?|declined|' +
  'cancell?ed|unsuccessful|(closed|invalid) account'
const SUBJECT = '((transfer|transaksi|transaction|payment|pembayaran|penyaluran|dana|status|sudah|telah) )*'
const OBJECT =
  '( ((di|ter)?(transfer|salur|bayar|kirim|kredit)(kan)?|top ?up|omspan|spm|ke|oleh|by|dari|bank|pos|sistem|kas|negara|daerah|rkun|rkud))*'
/** A whole status. Among other words, a failure may be one of a withdrawal, a card or a letter, or be mended already. */
const RETURNED = new RegExp(`^${SUBJECT}(${RETURN})${OBJECT}( ${BAD_ACCOUNT})?$`)
const REFUSED = new RegExp(`^${SUBJECT}((${REFUSAL})${OBJECT}( ${BAD_ACCOUNT})?|${BAD_ACCOUNT})$`)
/** What follows is the status's reason. */
const REASON = /\s*[:;,(/]|\s+[-–]\s*|\s+(?:karena|krn)\s/i
const MAY_BE_PAID =
  /\b(ulang|retry|timeout|time out|pending|proses|diproses|berhasil|sukses|lunas|dibayar|paid)\b/
const MENTIONS_FAILURE = new RegExp(
  `(?<!\\b(tidak|tdk|bukan|tanpa) )\\b(${RETURN}|${REFUSAL}|${BAD_ACCOUNT})\\b`,
)
const UNCOLLECTED = /\b(belum|blm|tidak|tdk) (di|ber|ada )?(ambil|transaksi|tarik)\b/
const EXCLUDED = /^(exclude|(tidak|tdk) layak)\b/
const ON_ITS_WAY =
  /^((sedang|masih|dalam) )*(di ?)?(proses( (transfer|salur|penyaluran|pencairan|pembayaran|bank))?|pending( .*)?|antr[ei]|antr[ei]an|in pro(gress|cess)|on process|processing)$/
const NO_TROUBLE = /\b(tidak|tdk) (ada )?(kendala|(ber)?masalah)\b/g
const DENIAL = /\b(exclude|tidak|tdk|belum|blm|non|meninggal|wafat|pindah|ganda|salah|beda|tutup)\b/

/** `dibayar` still needs an amount. A word that only denies or delays a payment is no failure, since the payer may yet pay. */
export function readStatusWord(text: string): ReportMeaning {
  if (text.endsWith(BUT_ZERO)) return 'tertahan'
  if (saysPaid(text)) return 'dibayar'
  if (saysTransferred(text)) return 'disebut_dibayar'
  // before an account, "no" is its number and no denial
  const plain = text.replace(/\b(no|nomor)\W+(?=rek)/i, '')
  const [status = '', ...reasons] = plain.split(REASON).map(toWords)
  if (!reasons.some((reason) => MAY_BE_PAID.test(reason.replace(/\b(tidak|tdk) \w+/g, '')))) {
    if (RETURNED.test(status)) return 'dikembalikan'
    if (REFUSED.test(status)) return 'gagal'
  }
  const words = toWords(dropHarmless(plain)).replace(NO_TROUBLE, '')
  if (CARD.test(words) && NOT_HANDED.test(words)) return 'kartu'
  if (EXCLUDED.test(words)) return 'dikeluarkan'
  if (MENTIONS_FAILURE.test(words)) return 'tertahan'
  if (UNCOLLECTED.test(words)) return 'tidak_diambil'
  if (ON_ITS_WAY.test(words)) return 'diproses'
  return FAILED_WORDS.test(words) || DENIAL.test(words) ? 'tertahan' : 'tak_dikenal'
}

const BEGINS_REFUSED = new RegExp(
  `^((transfer|transaksi) )?(gagal|ditolak|tidak berhasil|failed|reject(ed)?|${BAD_ACCOUNT})\\b`,
)

/** A programme made by form orders each transfer itself, so a status that begins with a refusal is about that transfer. */
export function readTransferWord(text: string): ReportMeaning {
  const meaning = readStatusWord(text)
  return meaning === 'tertahan' && !text.endsWith(BUT_ZERO) && BEGINS_REFUSED.test(toWords(text))
    ? 'gagal'
    : meaning
}

function toWords(text: string): string {
  return flattenStatus(text).replaceAll('_', ' ')
}
