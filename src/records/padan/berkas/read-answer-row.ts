import { readIdentityCell } from '../../../platform/lib/formats/table/cell-values.ts'
import { isSixteenDigits } from '../../../platform/lib/fields/nik.ts'
import { readCell } from '../../../core/penduduk/cells/cell.ts'
import type { ColumnRole } from './answer-columns.ts'
import { type Comparison, type Flags, judgeDifference, PADAN_COLUMNS } from '../pemadanan.ts'
import { isReason, joinRemarks, type Remark, readFlag, readRemark } from './read-remark.ts'

/** A column of a sheet. `isMark`: it holds the office's words about the person, and not their data. */
export interface AnswerColumn {
  heading: string
  role: ColumnRole
  isMark: boolean
}

/** Why a row gives no answer. */
export type RowFault = 'kosong' | 'tidak_jelas' | 'tanpa_nik' | 'nik_rusak' | 'terpotong' | 'ditahan'

/** What a row says. `nik` is empty when it can't be read. */
export interface ReadRow {
  nik: string
  /** The name as the office wrote it, or ''. */
  nama: string
  answer: Comparison | RowFault
  /** Its marks, with their meaning; null: unknown. */
  words: readonly (readonly [word: string, remark: Remark | null])[]
}

/** Words that speak against a match wherever they stand. */
export const DOUBT =
  /meninggal|wafat|data ganda|^ganda$|duplikat|non ?-?aktif|blokir|pindah|belum rekam|(tidak|tdk) (sesuai|padan|cocok|valid|aktif|ditemukan)/i

/** Reads one row. A match needs a word for it, and no other mark or remark in the row that is unknown or speaks against it. */
export function readAnswerRow(columns: readonly AnswerColumn[], cells: readonly string[]): ReadRow {
  const filled = cells.flatMap((cell, n) => {
    // text to the right of the last heading is somebody's remark
    const column = columns[n] ?? { heading: '', role: 'lain' as const, isMark: true }
    const text = readCell(cell)
    // "Ganda" may be a name, but "Tidak cocok" is nobody's data
    const isAgainst = DOUBT.test(text) && (column.role === 'lain' || readRemark(text) === 'tidak_sesuai')
    return text === '' ? [] : [{ ...column, text, isMark: column.isMark || isAgainst }]
  })
  const marks = filled.filter(({ isMark }) => isMark)
  const words = marks.map(({ role, text }) => [text, meaningOf(role, text)] as const)
  const nama = filled.find(({ role, isMark }) => role === 'nama_lengkap' && !isMark)?.text ?? ''
  const typed = filled.filter(({ role, isMark }) => role === 'nik' && !isMark)
  const [nik = '', another] = new Set(typed.map(({ text }) => readIdentityCell(text)))
  if (nik === '') return { nik, nama, words, answer: 'tanpa_nik' }
  if (!isSixteenDigits(nik)) return { nik: '', nama, words, answer: 'nik_rusak' }
  return { nik, nama, words, answer: another === undefined ? judgeMarks(marks) : 'tidak_jelas' }
}

function meaningOf(role: ColumnRole, text: string): Remark | null {
  const flag = readFlag(text)
  const remark = flag ? (flag.sesuai ? 'sesuai' : 'tidak_sesuai') : readRemark(text)
  // in a column that we don't know, "Tidak aktif" may be about anything
  return role === 'lain' && remark !== 'sesuai' && remark !== 'found' ? null : remark
}

function judgeMarks(marks: readonly (AnswerColumn & { text: string })[]): Comparison | RowFault {
  if (marks.length === 0) return 'kosong'
  const read = marks.map(({ role, text }) => ({ role, text, remark: meaningOf(role, text) }))
  const flags: Flags = {}
  const overall: Remark[] = []
  for (const { role, text, remark } of read) {
    const kolom = PADAN_COLUMNS.find((one) => one === role)
    if (remark === null || role === 'lain' || (role === 'nik' && remark === 'sesuai')) continue
    if (!kolom || isReason(remark)) overall.push(remark)
    else if (remark !== 'found' && flags[kolom]?.sesuai !== false)
      flags[kolom] = { sesuai: remark === 'sesuai', score: readFlag(text)?.score ?? null }
  }
  const said = joinRemarks(overall)
  if (said === null) return 'tidak_jelas'
  if (isReason(said)) return { status: said, kolom_beda: [] }
  const kolom_beda = PADAN_COLUMNS.filter((kolom) => flags[kolom]?.sesuai === false)
  if (kolom_beda.length > 0) return judgeDifference(flags, kolom_beda)
  if (said === 'tidak_sesuai') return { status: 'tidak_padan', kolom_beda }
  const isProven = said === 'sesuai' || (flags.nama_lengkap && flags.tanggal_lahir)
  const isClear = read.every(({ remark }) => remark !== null)
  return isProven && isClear ? { status: 'padan', kolom_beda } : 'tidak_jelas'
}
