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
  '(rek(ening)?|norek|account) (\\w+ ){0,2}((di|ter)?(tutup|blokir)|salah|pasif|dormant?|non ?aktif|inactive|blocked|' +
  'frozen|dibekukan|(tidak|tdk) (aktif|valid|sesuai|terdaftar|ditemukan)|not found)'
const REFUSAL =
  'gagal|(di|ter)?tolak|(di)?batal(kan)?|(di)?retur|dikembalikan|kembali ke (kas|rkun|rkud)|setor (balik|kembali)|' +
  '(ditarik|didebet|didebit) kembali|(tidak|tdk) (berhasil|sukses)|dormant?|fail(ed|ure)?|reject(ed)?|declined|cancell?ed|' +
  'unsuccessful|return(ed)?|revers(al|ed)|refund(ed)?|closed|invalid'
const FAILURE = new RegExp(`(?<!\\b(belum|blm|tidak|tdk|bukan|tanpa) )\\b(${REFUSAL}|${BAD_ACCOUNT})\\b`)
const UNCOLLECTED = /\b(belum|blm|tidak|tdk) (di|ber|ada )?(ambil|transaksi|tarik)\b/
const EXCLUDED = /^(exclude|(tidak|tdk) layak)\b/
const ON_ITS_WAY =
  /^((sedang|masih|dalam) )*(di ?)?(proses( (transfer|salur|penyaluran|pencairan|pembayaran|bank))?|pending|antr[ei]|antr[ei]an|in pro(gress|cess)|on process|processing)$/
const NO_TROUBLE = /\b(tidak|tdk) (ada )?(kendala|(ber)?masalah)\b/g
const DENIAL = /\b(exclude|tidak|tdk|belum|blm|non|meninggal|wafat|pindah|ganda|salah|beda|tutup)\b/

/** `dibayar` still needs an amount. A word that only denies or delays a payment is no failure, since the payer may yet pay. */
export function readStatusWord(text: string): ReportMeaning {
  if (text.endsWith(BUT_ZERO)) return 'tertahan'
  if (saysPaid(text)) return 'dibayar'
  // before an account, "no" is its number and no denial
  const words = flattenStatus(dropHarmless(text.replace(/\bno\W+(?=rek)/i, '')))
    .replaceAll('_', ' ')
    .replace(NO_TROUBLE, '')
  if (CARD.test(words) && NOT_HANDED.test(words)) return 'kartu'
  if (FAILURE.test(words)) return 'gagal'
  if (UNCOLLECTED.test(words)) return 'tidak_diambil'
  if (EXCLUDED.test(words)) return 'dikeluarkan'
  if (ON_ITS_WAY.test(words)) return 'diproses'
  return FAILED_WORDS.test(words) || DENIAL.test(words) ? 'tertahan' : 'tak_dikenal'
}
