import { isDate } from '../../../../platform/lib/date.ts'
import { headingKey } from '../../../../platform/lib/formats/table/table-head.ts'
import type { TableAnswers } from '../../../../platform/lib/formats/table/table-question.ts'
import { isMasked } from '../../../../platform/lib/fields/nik.ts'
import { type Fault, SKIP_WRONG, type TableRow } from '../../../../core/table/read-table.ts'
import type { FoundRow, RowPlace } from '../../../../core/table/table-gather.ts'
import { isSeenOnSheet } from '../../../../core/table/sheet-answers.ts'
import { chooseProgram, namesRound, type Programs, readRound } from '../programs.ts'
import { isFillerDay } from '../filler-days.ts'
import { readAccount } from '../transfer/account-number.ts'
import { BUT_ZERO, findKeadaan, NOT_PAID } from '../../keadaan.ts'
import { isPeriod, type Period, readPeriod } from './read-period.ts'
import { isAcuan } from '../../receivers.ts'
import { listPeriod } from '../../../../core/aturan/owed-months.ts'
import { type Column, findPayerKind } from './payment-table.ts'
import type { PaymentRow } from '../payment-row.ts'
import { meansFailed, type ReportStatus } from '../../meaning/meaning.ts'
import { saysTransferred } from '../../meaning/read-status-word.ts'

const MOST_RUPIAH = 100_000_000
const LONGEST_STATUS = 100

/** Who sends the file. `byNik`: may they name people by NIK? */
export interface ReportSender {
  programs: Programs
  byNik: boolean
  /** A row may name its payee by account and name. */
  byAccount?: boolean
  /** A masked NIK is looked up on the row's card. */
  mayUnmask?: boolean
  answers: TableAnswers
}

/** Only a file that is read as a report of transfers has the cell. */
export function isTransferRow(row: TableRow<Column>, known: RowContext): boolean {
  return Object.hasOwn(row, 'nomor_rekening') && known.programs.byBank.has(periodOf(row, known).program)
}

function isPaidWord(row: TableRow<Column>, known: RowContext): boolean {
  const { statuses } = known.programs
  if (statuses.read(row.keadaan) === 'dibayar') return true
  if (!saysTransferred(row.keadaan)) return false
  if (isTransferRow(row, known)) return true
  if (statuses.isAnswered(row.keadaan) || !Number(row.jumlah)) return false
  const { program, period } = periodOf(row, known)
  return period !== null && statuses.isOrdered(program, period.periode)
}

/** Here a report gets its meaning. `requireOwnOrder` has the last word on BERHASIL. */
function readStatus(
  row: TableRow<Column>,
  known: RowContext,
): ReportStatus & Pick<PaymentRow, 'kata_pengirim' | 'successWord'> {
  const isPaid = isPaidWord(row, known)
  const kode = findKeadaan(row.keadaan) ?? (isPaid && Number(row.jumlah) ? 'dibayar' : undefined)
  const { statuses, local } = known.programs
  const needsOrder = isPaid && statuses.read(row.keadaan) !== 'dibayar' && !isTransferRow(row, known)
  if (kode && !needsOrder) return { keadaan: kode, arti: null, kata_pengirim: null }
  const written = row.keadaan.replace(/\s+/g, ' ')
  if (kode) return { keadaan: kode, arti: null, kata_pengirim: null, successWord: written }
  const words = written + (isPaid && row.jumlah !== '' ? BUT_ZERO : '')
  const arti =
    isPaid && row.jumlah === '' ? 'dibayar' : statuses.read(words, local.has(periodOf(row, known).program))
  return { keadaan: 'lain', arti: arti === 'dibayar' ? 'tanpa_jumlah' : arti, kata_pengirim: words }
}

export interface RowContext extends ReportSender {
  today: string
  month: string
  /** What a bare number in these columns counts, by their headings. */
  units: Record<'periode' | 'tahap', string>
  /** A file has few ways to write its programmes and periods. */
  periods: Map<string, { program: string; period: Period | null }>
}

function isBlank(cell: string): boolean {
  return /^[-–\s]*$/.test(cell)
}

export function hasMaskedNik({ nik, no_kk }: TableRow<Column>, { mayUnmask = false }: ReportSender): boolean {
  return mayUnmask && no_kk !== '' && isMasked(nik)
}

/** A programme made by form may pay a round ahead, and a list of arrears the rest of a running quarter or year. */
function mayPayAhead(program: string, periode: string, { programs, month }: RowContext): boolean {
  return programs.local.has(program) || listPeriod(program, month).includes(periode)
}

function lacksDay(cell: string): boolean {
  return isBlank(cell) || isFillerDay(cell)
}

/** Does the file have it, or has only its sender said it for many rows? */
export function isCellWritten({ record, head }: FoundRow<Column>, column: Column): boolean {
  return !isBlank(record.cells[head.names.indexOf(column)] ?? '')
}

/** "Paid" for many rows at once does not hold for one that shows no money: an amount of 0, or neither an amount nor a day. */
export function amendUnpaidCells(cells: Record<Column, string>, found: FoundRow<Column>): void {
  if (cells.keadaan !== 'dibayar') return
  const { record, head } = found
  const isEmpty =
    cells.jumlah === '' &&
    head.names.includes('jumlah') &&
    head.names.includes('tanggal') &&
    !isCellWritten(found, 'tanggal')
  const isNil =
    cells.jumlah === '0' ||
    (cells.jumlah === '' && record.cells[head.names.indexOf('jumlah')]?.trim() === '-')
  if (!isCellWritten(found, 'keadaan') && (isNil || isEmpty)) cells.keadaan = NOT_PAID
}

export function checkPaymentRow(row: TableRow<Column>, fault: Fault<Column>, known: RowContext): void {
  const { nik, keadaan, tanggal, jumlah, lewat, jatuh_tempo, jumlah_bulan } = row
  const kode = findKeadaan(keadaan)
  const { program, period } = periodOf(row, known)
  if (nik === '' && known.byAccount && isTransferRow(row, known)) {
    if (readAccount(row.nomor_rekening) === '') fault('nomor_rekening', 'galat.rekening_laporan')
  } else if (!/^[0-9]{16}$/.test(nik) && !isAcuan(nik) && !hasMaskedNik(row, known))
    fault('nik', 'galat.nik_acuan')
  else if (!known.byNik && !isAcuan(nik)) fault('nik', 'galat.tanpa_nik')
  if (program === '') fault('program', 'galat.kode_program')
  else if (!known.programs.own.includes(program)) fault('program', 'galat.program_lain')
  if (!period) {
    // only its programme tells which months a stage has
    const text = writtenPeriodOf(row, known)
    if (program !== '' || !(isPeriod(text) || namesRound(text))) fault('periode', 'galat.bulan')
  } else if (period.periode > known.month && !mayPayAhead(program, period.periode, known))
    fault('periode', 'galat.belum_terjadi')
  if (!kode && !isStatus(keadaan)) fault('keadaan', 'galat.keadaan')
  // who has not been paid has no day of payment
  const isUnpaid = kode !== 'dibayar' && (jumlah === '0' || !isPaidWord(row, known))
  // a program that has wrong rows skipped is told of this one among them, and sends it again
  const keepsFiller = known.answers['keliru'] !== SKIP_WRONG || isSeenOnSheet(known.answers)
  if (lacksDay(tanggal)) {
    if (!isUnpaid && !(keepsFiller && isFillerDay(tanggal))) fault('tanggal', 'galat.hari')
  } else if (!isDate(tanggal)) fault('tanggal', 'galat.hari')
  else if (tanggal > known.today) fault('tanggal', 'galat.belum_terjadi')
  const isAmount = /^\d+$/.test(jumlah) && Number(jumlah) <= MOST_RUPIAH
  if ((jumlah !== '' && !isAmount) || (kode === 'dibayar' && !Number(jumlah))) fault('jumlah', 'galat.rupiah')
  if (headingKey(lewat) !== '' && findPayerKind(lewat) === null) fault('lewat', 'galat.lewat')
  if (headingKey(jatuh_tempo) !== '' && !isDate(jatuh_tempo)) fault('jatuh_tempo', 'galat.hari')
  const months = readMonths(jumlah_bulan)
  if (headingKey(jumlah_bulan) !== '' && months === null) fault('jumlah_bulan', 'galat.jumlah_bulan')
  else if (months !== null && (period?.months ?? months) !== months)
    fault('jumlah_bulan', 'galat.jumlah_bulan_lain')
}

/** The period as the row writes it, with the stage and the year of their own columns. */
export function writtenPeriodOf({ periode, tahap, tahun }: TableRow<Column>, { units }: RowContext): string {
  const [cell, unit] = periode ? [periode, units.periode] : [tahap, units.tahap]
  const text = unit && /^(\d\d?|[ivx]+)\b(\W+\d{4})?$/i.test(cell) ? `${unit} ${cell}` : cell
  return /\d{4}|\p{L}[^\w\p{L}]*[2-9]\d$/u.test(text) ? text : `${text} ${tahun}`.trim()
}

function periodOf(row: TableRow<Column>, known: RowContext): { program: string; period: Period | null } {
  const { programs, periods, today } = known
  const hasMonths = readMonths(row.jumlah_bulan) !== null
  const key = [row.program, row.periode, row.tahap, row.tahun, row.tanggal, hasMonths].join('\n')
  const found = periods.get(key)
  if (found) return found
  const text = writtenPeriodOf(row, known)
  const tanggal = lacksDay(row.tanggal) ? today : isDate(row.tanggal) ? row.tanggal : ''
  const program = chooseProgram(programs, row.program, /20\d\d/.exec(text)?.[0] ?? tanggal.slice(0, 4))
  const anggaran = programs.local.get(program)
  const period = anggaran
    ? readRound(anggaran, text, { tanggal, hasMonths })
    : readPeriod(text, { program, tanggal })
  periods.set(key, { program, period })
  return { program, period }
}

export function readPaymentRow(row: RowPlace & TableRow<Column>, known: RowContext): PaymentRow {
  const { baris, lembar, nik, tanggal, jumlah, lewat, jatuh_tempo, jumlah_bulan } = row
  const status = readStatus(row, known)
  const isPaid = status.keadaan === 'dibayar'
  const { program, period } = periodOf(row, known)
  const isUndated = lacksDay(tanggal)
  // beside no day, the amount is what was due
  const hasAmount = !isUndated || isPaid || meansFailed(status)
  return {
    baris,
    lembar,
    nik,
    periode: period?.periode ?? '',
    nama: row.nama_lengkap,
    tanggal: isUndated ? '' : tanggal,
    ...(isUndated && isPaid && { tanggal_ragu: 'kosong', filler: tanggal }),
    program,
    ...status,
    // a bank writes 0 where nothing was paid
    jumlah: (hasAmount && Number(jumlah)) || null,
    lewat: findPayerKind(lewat),
    jatuh_tempo: isDate(jatuh_tempo) ? jatuh_tempo : null,
    jumlah_bulan: readMonths(jumlah_bulan) ?? period?.months ?? null,
  }
}

/** 1 to 12, also as `3 bulan`. */
function readMonths(text: string): number | null {
  const [, count] = /^(0?[1-9]|1[0-2])(?:[.,]0)?\s*(?:bulan|bln)?$/i.exec(text) ?? []
  return count === undefined ? null : Number(count)
}

/** Words that can be shown as a status. A spreadsheet's error, a shifted cell or a remark with somebody's number are none. */
function isStatus(text: string): boolean {
  return text.length <= LONGEST_STATUS && /\p{L}{2}/u.test(text) && !/^#|\d{6}/.test(text)
}
