import { headingKey } from '../../../../platform/lib/formats/table/table-head.ts'
import { say } from '../../../../platform/lib/language.ts'
import type { SeenColumn } from '../../../../platform/lib/formats/table/table-reading.ts'
import { oncePerCell } from '../../../../platform/lib/formats/table/cell-values.ts'
import type { Refusals } from '../../../../core/table/table-columns.ts'
import { holdsNames } from '../../../../core/table/table-likeness.ts'
import type { Reading } from '../../../../core/table/table-reading.ts'
import type { FoundRow } from '../../../../core/table/table-gather.ts'
import { UNPAID } from '../../../../core/table/table-titles.ts'
import { findKeadaan } from '../../keadaan.ts'
import { contradictsPaid, dropHarmless } from './contradiction.ts'
import type { Named } from '../payment-row.ts'
import { saysPaid } from '../../meaning/read-status-word.ts'

/** What the cells of a row say that no column reads. */
export interface Remark {
  /** The cell by which the money did not arrive, with its heading. */
  failure?: string
  /** Whom it went to instead, and who collected it. */
  replacement?: string
  collector?: string
  /** Whose account it went to. */
  holder?: string
}

const REPLACED =
  /\b(?:diganti(?:kan)?|dialihkan|pengganti(?:nya)?)(?: (?:oleh|ke|kepada|dengan)\b|\s*:)\s*(?!rek|kartu|kks|buku|tahap|bulan|tanggal|jadwal|kantor|cabang|(?:pt|pos|bank|bri|bni|btn|bsi|agen|tunai)\b)(\S.*)/i
/** After a reason why the recipient is gone, a name may follow at once. */
const SUCCEEDED =
  /\b(?:meninggal|wafat|pindah)(?: dunia)?\W+diganti(?:kan)? (?!rek|kartu|kks|oleh|ke\b|dengan)(\S.*)/i
const COLLECTED =
  /\b(?:diambil(?:kan)?|diwakil(?:kan|i)|dikuasakan|diterima)(?: (?:oleh|ke|kepada)\b|\s*:)\s*(\S.*)/i
/** Places and names may sound like a failure, and an earlier round may have been one. */
const NO_REMARK = /alamat|dusun|desa|kelurahan|kecamatan|kampung|^nama|sebelum|lalu$/
const ASKS_FAILED = /gagal|retur|batal|tolak|kembali|blokir/
/** Under such a heading an amount or a day says that money came back. */
const ASKS_RETURNED = /retur|kembali/
const FILLED = /^(?:rp\W*)?0*[1-9]/i
const ASKS_PAID = /cair|salur|bayar|transaksi|transfer|realisasi|berhasil|sukses/
/** Under such a heading neither a yes nor a no is about this payment's arrival. */
const ASKS_OTHER = /ulang|pernah|kendala|masalah|biaya|tunai|manual/
const YES = /^(ya|y|yes|true|v|✓)$/i
const NO = /^(tidak|tdk|belum|blm|t|n|no|false)$/i

const OF_PAYEE = /account|^acct?|rekening|rek$|tabungan|nasabah|benef|payee|recipient|customer|holder/
const OF_PAYER = /deb[ei]t|source|sender|sumber|pengirim|asal|branch|cabang|bankname|bank$|type|jenis/

/** The headings of unread columns with people's names. */
function listNameColumns({ columns }: Reading): { payees?: string[]; others?: string[] } {
  const unread = columns.filter((one) => one.sebagai === '' && holdsNames(one))
  return Object.groupBy(
    unread.map(({ judul }) => judul),
    (judul) => (OF_PAYEE.test(headingKey(judul)) && !OF_PAYER.test(headingKey(judul)) ? 'payees' : 'others'),
  )
}

/** Says which of these were compared with the register. A page asks about them, but a program only gets this. */
export function tellNameColumns(reading: Reading): string[] {
  const { payees = [], others = [] } = listNameColumns(reading)
  if (payees.length > 0) return payees.map((judul) => say('tabel.pembayaran.nama.rekening', { judul }))
  if (reading.columns.some(({ sebagai }) => sebagai === 'nama_lengkap')) return []
  return others.map((judul) => say('tabel.pembayaran.nama.tak_dibaca', { judul }))
}

/** Returns a function that gives the remark of a row. A list without a status is asked about such a column instead. */
export function remarkReader(reading: Reading): (row: FoundRow<string>) => Remark {
  const hasText = reading.columns.some(
    ({ sebagai, judul, words }) =>
      sebagai === '' &&
      !NO_REMARK.test(headingKey(judul)) &&
      (ASKS_RETURNED.test(headingKey(judul)) || words.some(({ text }) => /\D/.test(text))),
  )
  const payees = new Set(listNameColumns(reading).payees?.map(headingKey))
  if (!hasText && payees.size === 0) return () => ({})
  const keyOf = oncePerCell(headingKey)
  return ({ record, head }) => {
    let remark: Remark = {}
    for (const [n, cell] of record.cells.entries()) {
      const key = keyOf(head.headings[n])
      if (cell === '' || (!payees.has(key) && (head.names[n] || NO_REMARK.test(key)))) continue
      const text = cell.trim()
      const said = payees.has(key) ? (readCell(text, '') ?? { holder: text }) : readCell(text, key)
      if (!said || (said.failure && !head.names.includes('keadaan'))) continue
      if (said.failure) said.failure = `${head.headings[n]}: ${text}`
      remark = { ...said, ...remark }
    }
    return remark
  }
}

/** Under such a heading a bare no says that somebody was not paid. */
const ABOUT_PAYING = /status|^sts|^ket|flag|hasil|realisasi|cair|salur|bayar|ambil|transaksi/

/** Does a column say who was not paid? Then "paid" for all rows would be untrue. */
export function saysUnpaid({ judul, words }: Pick<SeenColumn, 'judul' | 'words'>): boolean {
  const isUnpaid = (word: string): boolean =>
    UNPAID.test(dropHarmless(word)) || (NO.test(word) && ABOUT_PAYING.test(headingKey(judul)))
  return words.some(({ text }) => findKeadaan(text) !== 'dibayar' && isUnpaid(text))
}

function readCell(cell: string, heading: string): Remark | null {
  const text = cell.replaceAll(/[_\s]+/g, ' ')
  const [, replacement] = REPLACED.exec(text) ?? SUCCEEDED.exec(text) ?? []
  if (replacement) return { replacement }
  const isFlagged = ASKS_FAILED.test(heading) ? YES.test(text) : ASKS_PAID.test(heading) && NO.test(text)
  const isReturned = ASKS_RETURNED.test(heading) && FILLED.test(text)
  if (((isFlagged || isReturned) && !ASKS_OTHER.test(heading)) || contradictsPaid(text))
    return { failure: cell }
  const [, collector] = COLLECTED.exec(text) ?? []
  return collector ? { collector } : null
}

/** Whether a remark is acted on, or only says that all went well. */
export function knowsRemark(cell: string, heading: string): boolean {
  return readCell(cell, headingKey(heading)) !== null || findKeadaan(cell) === 'dibayar' || saysPaid(cell)
}

/** In a report without statuses, "paid" for all rows does not hold for these. */
export const UNPAID_REMARKS: Refusals = {
  inColumn(judul) {
    const key = headingKey(judul)
    return (cell) =>
      !NO_REMARK.test(key) &&
      (readCell(cell, key)?.failure !== undefined || saysUnpaid({ judul, words: [{ text: cell, rows: 1 }] }))
  },
  inNote: ({ text }) => contradictsPaid(text),
}

const NOBODY =
  /^(?:tidak|tidakada|tdk|tdkada|nihil|kosong|na|null|none|no|ya|tetap|sama|(?:diri|diambil|sendiri|secara|langsung|tunai|utuh|ybs|yangbersangkutan|penerima|manfaat|kpm|nasabah|pemilikrekening|bank|sistem)*)$/

/** Null where the cells are empty, or say that there is no such person. */
export function readNamed(...cells: readonly (string | undefined)[]): Named | null {
  if (!cells.some(Boolean)) return null
  const text = cells.join(' ')
  const [nik = ''] = /(?<!\d)(?!0{16})\d{16}(?!\d)/.exec(text) ?? []
  const words = text
    .replaceAll(/\(.{0,200}?\)|\bnik\b|[^\p{L}\s.,']/giu, ' ')
    .replaceAll(/\s+/g, ' ')
    .trim()
  const nama = NOBODY.test(headingKey(words)) ? '' : words
  // a number that is no NIK, such as a masked one, still says that there is somebody
  return nik || nama || /[1-9]\d{5}/.test(text) ? { nik, nama } : null
}
