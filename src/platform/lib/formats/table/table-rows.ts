import type { FileRecord } from '../csv/csv-file.ts'
import { type Head, headingKey } from './table-head.ts'
import { isSixteenDigits } from '../../fields/nik.ts'

/** What a row of a sheet is. Only `isi` is data. `judul`: a title or a head, also a repeated one. */
export type RowKind = 'isi' | 'kosong' | 'judul' | 'nomor' | 'jumlah' | 'tanda_tangan' | 'catatan'

/** A NIK or the number of a card, however it is written; an official's NIP has 18 digits. */
const PERSONAL_NUMBER = /(?<!\d[ .-]?)(?:\d[ .-]?){14,16}\d(?![ .-]?\d)|^\d[.,]\d+E\+?\d+$/i
const COLUMN_NUMBER = /^[([-]?\s*(\d{1,3})\s*[)\].]?$/
const TOTAL = /^(j ?u ?m ?l ?a ?h|jml|t ?o ?t ?a ?l|sub[ -]?total|grand total|rekap(itulasi)?)\b/i
/** 'Laki-laki : 12 orang', below a list. */
const COUNT_BY_SEX =
  /^(?:- )?(?:(?:laki[ -]{0,3}laki|perempuan|pria|wanita)[ :=]{1,5}\d{1,6}(?: (?:orang|jiwa))?[ ,;]{0,3}){1,2}$/i
const SIGNER =
  /^(mengetahui|menyetujui|mengesahkan|(di(setujui|buat|sahkan|periksa|susun|tetapkan|keluarkan))|pada tanggal|yang (membuat|melaporkan|mengusulkan|bertanda)|hormat kami|ttd|tanda tangan|a\.n|pj|plt|kepala (desa|dinas|dusun|bidang|seksi|cabang|kantor|kelurahan)|kades|kadus|kasi|kaur|kuwu|lurah|camat|sekretaris|sekdes|ketua|bendahara|petugas|operator|pendamping|pimpinan|nip|nipd|pembina|penata)\b/i
/** 'Bandung, 21 Oktober 2026', or the same with dots to write on. */
const PLACE_AND_DAY = /^[\p{L} ._…]+,[\s._…]*(\d{1,2}[\s._…/-]+)?(\p{L}+|\d{1,2})?[\s._…/-]*20\d\d$/u
const LINE_TO_SIGN = /^\(?[\s._…]{5,}\)?$/
const NOTE =
  /^((catatan|keterangan|ket|sumber( data)?|nb|note)\s*[:.]|(catatan|keterangan)$|(dicetak|diunduh|tanggal cetak)\b|(halaman|hal\.?|page) \d|[*#]+\)?\s)/i
const SIGNERS_MAX = 4
const SHORT_TEXT = 300

/**
 * Returns a function that says what each record of a sheet is. Call it for the records in their order, and take a new one for each
 * pass. A row with a NIK under the head is always data, and so is a row that is not clearly something else.
 */
export function rowJudge(head: Head): (record: FileRecord) => RowKind {
  const keys = head.headings.map(headingKey)
  const width = keys.filter((key) => key !== '').length
  const titles = new Set<string>()
  let isNameDue = false
  return (record) => {
    if (record.baris > head.last && record.cells.some(isSixteenDigits)) {
      isNameDue = false
      return 'isi'
    }
    const filled = ownCells(record)
    if (filled.length === 0) return 'kosong'
    const texts = filled.map(({ text }) => text)
    if (record.baris <= head.last) {
      titles.add(texts.join('\n'))
      return 'judul'
    }
    const wasNameDue = isNameDue
    isNameDue = false
    // a spreadsheet sums NIKs too
    if (TOTAL.test(texts[0] ?? '') && !/\p{L}/u.test(texts.slice(1).join(''))) return 'jumlah'
    if (texts.some((text) => PERSONAL_NUMBER.test(text))) return 'isi'
    if (titles.has(texts.join('\n')) || isHeadAgain(filled, keys)) return 'judul'
    if (isNumbering(filled, head, width)) return 'nomor'
    if (isTotal(texts) || hasTotalInPlaceOfNik(record, head)) return 'jumlah'
    if (texts.length <= SIGNERS_MAX) {
      // one row of names follows the offices of those who sign
      const isSigner =
        texts.some(isSignature) && texts.every((text) => isSignature(text) || /^\(\D+\)$|^\D+,$/.test(text))
      const isSigned = isSigner || (wasNameDue && isNames(texts, width))
      const isOffice = isSigner || (isSigned && texts.some((text) => text.endsWith(',')))
      isNameDue = isOffice && !/^nip/i.test(texts[0] ?? '')
      if (isSigned) return 'tanda_tangan'
    }
    return isNote(record, texts, width) ? 'catatan' : 'isi'
  }
}

interface Filled {
  column: number
  text: string
}

function ownCells({ cells, merged }: FileRecord): Filled[] {
  const filled: Filled[] = []
  for (const [column, cell] of cells.entries()) {
    const text = cell.trim().slice(0, SHORT_TEXT)
    if (text !== '' && !merged?.includes(column)) filled.push({ column, text })
  }
  return filled
}

function isHeadAgain(filled: readonly Filled[], keys: readonly string[]): boolean {
  return filled.every(({ column, text }) => headingKey(text) !== '' && headingKey(text) === keys[column])
}

/** The numbers of the columns under their names, or a row that has only its running number. */
function isNumbering(filled: readonly Filled[], { names }: Head, width: number): boolean {
  const [first] = filled
  if (filled.length === 1 && first)
    return first.column === 0 && names[0] === '' && /^\d{1,5}\.?$/.test(first.text)
  const numbers = filled.map(({ text }) => Number(COLUMN_NUMBER.exec(text)?.[1]))
  const isRising = numbers.every((number, n) => (n === 0 ? number <= 2 : number > (numbers[n - 1] ?? 0)))
  return isRising && numbers.length * 2 > width && (numbers.at(-1) ?? 0) <= 2 * width
}

function isTotal(texts: readonly string[]): boolean {
  if (COUNT_BY_SEX.test(texts.join(' '))) return true
  return TOTAL.test(texts.find((text) => /\p{L}/u.test(text)) ?? '') && !/^\d{6}/.test(texts[0] ?? '')
}

function hasTotalInPlaceOfNik({ cells }: FileRecord, { names }: Head): boolean {
  const name = cells[names.findIndex((one) => one === 'nama' || one === 'nama_lengkap')]
  return TOTAL.test(cells[names.indexOf('nik')] ?? '') && !name?.trim()
}

function isSignature(text: string): boolean {
  return SIGNER.test(text) || PLACE_AND_DAY.test(text) || LINE_TO_SIGN.test(text)
}

/** Fewer cells than a row of data has, and none with a digit. */
function isNames(texts: readonly string[], width: number): boolean {
  return (
    texts.length < Math.max(2, Math.min(width, 3)) &&
    texts.every((text) => isSignature(text) || !/\d/.test(text))
  )
}

/** A remark, a drawn line, or one text across most of the table. */
function isNote({ spans }: FileRecord, texts: readonly string[], width: number): boolean {
  if (texts.every((text) => /^[`=~-]{3,}$/.test(text))) return true
  const isAcross = spans?.some(([from, to]) => (to - from + 1) * 2 > width) ?? false
  return (texts.length <= 2 && NOTE.test(texts[0] ?? '')) || (texts.length === 1 && isAcross)
}
