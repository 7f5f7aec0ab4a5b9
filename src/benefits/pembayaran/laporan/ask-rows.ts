import {
  askQuestion,
  type TableAnswers,
  type TableQuestion,
} from '../../../platform/lib/formats/table/table-question.ts'
import type { SheetField } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { sayColumn, UNREAD } from '../../../core/table/table-columns.ts'
import type { RowPlace } from '../../../core/table/table-gather.ts'
import type { Reading } from '../../../core/table/table-reading.ts'
import { tellPlaces } from '../../../core/perkara/tell-table.ts'
import { isOnSheet } from '../../../core/table/sheet-answers.ts'
import { askMeaning, tellColumn } from '../../../core/table/table-choose.ts'
import type { FileFindings } from './sum-findings.ts'
import type { Omitted } from './store/withdraw-omitted.ts'
import { formatReportDay, formatStatus } from '../format-status.ts'
import type { PaymentRow } from './payment-row.ts'

/** The parameters about a file's rows. Each takes `ya` or `tidak`. */
export const CORRECTION = 'semua.ralat'
export const INSTALMENT = 'semua.cicilan'
export const REPLACEMENT = 'semua.pengganti'
export const CONTRADICTION = 'semua.keterangan'
/** Rows that one question shows. */
export const SHOWN = 10
const NAMES_ASKED = 20
/** Fewer differences say nothing about their column. */
const FEWEST_DIFFERING = 3
const SAME = 'sama'

type Said = Pick<PaymentRow, 'keadaan' | 'arti' | 'kata_pengirim' | 'jumlah' | 'tanggal' | 'tanggal_ragu'>

export interface Differing {
  row: Said & RowPlace
  old: Said
}

export function formatReport(report: Said): string {
  const { jumlah } = report
  const rupiah = jumlah === null ? [] : [`Rp${formatAngka('id', jumlah)}`]
  return [formatStatus(report), ...rupiah, formatReportDay(report)].join(', ')
}

export function askCorrection(
  { count, first }: { count: number; first: readonly Differing[] },
  omitted: Omitted,
  answers: TableAnswers,
): TableQuestion[] {
  const contoh = first.map(({ row, old }) =>
    say('tabel.pembayaran.ralat.baris', {
      baris: tellPlaces([row]),
      lama: formatReport(old),
      baru: formatReport(row),
    }),
  )
  for (const old of omitted.reports.slice(0, SHOWN))
    contoh.push(say('tabel.pembayaran.ralat.ditarik', { baris: String(old.baris), lama: formatReport(old) }))
  if (omitted.hasUnknown) contoh.push(say('tabel.pembayaran.ralat.tanpa_orang'))
  const known = count + omitted.reports.length
  const asked = askYesOrNo(CORRECTION, { count: known || contoh.length, contoh, bawaan: null }, answers)
  return known > 0 ? asked : asked.map((one) => ({ ...one, teks: say('tabel.pembayaran.ralat.mirip') }))
}

/** For undated payments and failures that equal a stored one while the money is still owed. */
export function askInstalment(
  { count, first }: { count: number; first: readonly Differing[] },
  answers: TableAnswers,
): TableQuestion[] {
  const contoh = first.map(({ row, old }) =>
    say('tabel.pembayaran.cicilan.baris', { baris: tellPlaces([row]), lama: formatReport(old) }),
  )
  return askYesOrNo(INSTALMENT, { count, contoh, bawaan: null }, answers)
}

/** For rows that name a replacement. Without an answer the payment is the replacement's. */
export function askReplacement(
  found: readonly (RowPlace & { text: string })[],
  answers: TableAnswers,
): TableQuestion[] {
  const contoh = found
    .slice(0, SHOWN)
    .map((row) => say('tabel.pembayaran.baris', { baris: tellPlaces([row]), isi: row.text }))
  return askYesOrNo(REPLACEMENT, { count: found.length, contoh, bawaan: 'ya' }, answers)
}

/** Where most of the `paid` rows differ from what is owed, a sheet asks about a column of amounts that its sender has not chosen. */
export function askAmount(reading: Reading, findings: FileFindings, paid: number): TableQuestion[] {
  const { wanted, columns, answers, said } = reading
  const differing = findings.filter(({ jenis }) => jenis === 'lebih' || jenis === 'kurang')
  const count = new Set(differing.flatMap(({ baris }) => baris)).size
  if (!isOnSheet(answers) || count < FEWEST_DIFFERING || count * 2 <= paid) return []
  const choices = [
    { nilai: 'jumlah', label: sayColumn(wanted, 'jumlah') },
    { nilai: UNREAD, label: say('tabel.tidak_dibaca') },
  ]
  return columns
    .filter(({ sebagai, place }) => sebagai === 'jumlah' && !(`kolom.${place}` in said))
    .map((column) => {
      const teks = say('tabel.tanya.jumlah', { judul: tellColumn(column), jumlah: count })
      return askQuestion({ ...askMeaning(column, choices), teks })
    })
}

function askYesOrNo(
  parameter: string,
  { count, contoh, bawaan }: { count: number; contoh: string[]; bawaan: string | null },
  answers: TableAnswers,
): TableQuestion[] {
  if (count === 0) return []
  const key = parameter.replace('semua', 'tabel.pembayaran')
  const pilihan = ['ya', 'tidak'].map((nilai) => ({
    nilai,
    label: say(`${key}.${nilai}`),
    akibat: say(`${key}.${nilai}.akibat`),
  }))
  const teks = say(`${key}.tanya`, { jumlah: count })
  return [askQuestion({ tentang: 'baris', parameter, teks, contoh, pilihan, bawaan }, answers)]
}

function nameParameter({ baris, lembar }: RowPlace): string {
  return `kata.nama.${baris}${lembar && `_${uuidFrom(lembar).slice(0, 8)}`}`
}

export function isSamePerson(row: RowPlace, answers: TableAnswers): boolean {
  return answers[nameParameter(row)] === SAME
}

/** A row with another name than its NIK's owner. */
export interface Misnamed extends RowPlace {
  nama: string
  /** The register's name. Null: an officer has answered that it is the same person. */
  otherName: string | null
}

/** A field at each answered row, and at the first of the others. */
export function askNames(
  rows: readonly Misnamed[],
  answers: TableAnswers,
  { survey, sheets }: Reading,
): SheetField[] {
  const open = new Set(rows.filter(({ otherName }) => otherName !== null).slice(0, NAMES_ASKED))
  const pilihan = [
    { nilai: UNREAD, label: say('tabel.pembayaran.nama.lain') },
    { nilai: SAME, label: say('tabel.pembayaran.nama.sama') },
  ]
  return rows
    .filter((row) => open.has(row) || row.otherName === null)
    .map((row) => {
      const teks = say('tabel.pembayaran.nama.tanya', { baris: tellPlaces([row]), nama: row.nama })
      const nama = row.otherName
      const contoh = nama === null ? [] : [say('tabel.pembayaran.nama.register', { nama })]
      const parameter = nameParameter(row)
      const sheet = survey.sheets.findIndex((one) =>
        row.lembar ? one.sheet.nama === row.lembar : one === sheets[0],
      )
      const asked = askQuestion(
        { tentang: 'baris', parameter, teks, contoh, pilihan, bawaan: UNREAD },
        answers,
      )
      return { ...asked, row: { sheet, baris: row.baris } }
    })
}
