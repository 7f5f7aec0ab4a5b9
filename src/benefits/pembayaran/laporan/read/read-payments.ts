import type { Act } from '../../../../platform/audit/act.ts'
import {
  readCodeCell,
  readMonthCell,
  readIdentityCell,
} from '../../../../platform/lib/formats/table/cell-values.ts'
import type { Account } from '../../../../platform/lib/formats/table/table-account.ts'
import type { TableQuestion } from '../../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../../platform/lib/language.ts'
import { dateOf, periodeOf } from '../../../../core/periode/wib.ts'
import { type RowRules, visitRows, type WrongRow } from '../../../../core/table/read-table.ts'
import type { FoundRow, RowPlace } from '../../../../core/table/table-gather.ts'
import { listSaid } from '../../../../core/table/sheet-answers.ts'
import type { Reading } from '../../../../core/table/table-reading.ts'
import { applyRemark, askAboutRemarks, type Remarked } from './apply-remarks.ts'
import { readNamed, tellNameColumns, remarkReader } from './read-remarks.ts'
import { isFillerDay } from '../filler-days.ts'
import { doubtReader } from './read-doubts.ts'
import { readAccount } from '../transfer/account-number.ts'
import { RowBatches } from './row-batches.ts'
import { findPeriodUnit } from './read-period.ts'
import { type Column, paymentTable } from './payment-table.ts'
import type { PaymentRow } from '../payment-row.ts'
import {
  type ReportSender,
  isCellWritten,
  isTransferRow,
  type RowContext,
  hasMaskedNik,
  amendUnpaidCells,
  checkPaymentRow,
  writtenPeriodOf,
  readPaymentRow,
} from './read-row.ts'
import {
  type PaymentSummary,
  createPaymentSummary,
  addToPaymentSummary,
  notePaymentSummary,
} from './payment-summary.ts'

export interface ReadPayments {
  /** The sound rows. They can be gone through once. */
  batches: Iterable<PaymentRow[]>
  summary: PaymentSummary
  wrong: WrongRow[]
  account: Account
  questions: TableQuestion[]
}

/** Reads the file. Each error has its row and column; unless wrong rows are to be skipped, it is Problem masukan.tidak_sah. */
export async function readPayments(
  { now }: Pick<Act, 'now'>,
  reading: Reading<Column>,
  speaker: ReportSender,
): Promise<ReadPayments> {
  const known: RowContext = {
    ...speaker,
    units: findUnits(reading),
    today: dateOf(now),
    month: periodeOf(now),
    periods: new Map(),
  }
  const rows = new RowBatches<PaymentRow>()
  const summary = createPaymentSummary()
  const periods = new Map<string, string>()
  const remarked: Remarked = { failed: [], replaced: [] }
  const remarkOf = remarkReader(reading)
  const doubtOf = doubtReader(reading, listSaid(speaker.answers))
  const rules: RowRules<Column> = {
    kinds: KINDS,
    skips: 'onRequest',
    amend(cells, found) {
      noteFillerDays(cells, found, summary)
      amendUnpaidCells(cells, found)
      // a temporary NIK finds nobody, so its row is named among the unknown, and the others are stored
      const written = readCodeCell(found.cells.nik)
      if (cells.nik === '' && written.length > 1 && !hasAccount(cells, known)) cells.nik = written
    },
    check: (row, fault) => checkPaymentRow(row, fault, known),
  }
  const kind = paymentTable(speaker.programs)
  const { wrong, account } = await visitRows(reading, kind, rules, (cells, found) => {
    const row = readPaymentRow(cells, known)
    if (row.tanggal === '' || (found && !isCellWritten(found, 'tanggal'))) row.tanggal_ragu ??= 'berkas'
    if (hasMaskedNik(cells, known)) row.masked = { no_kk: readIdentityCell(cells.no_kk), at: cells.at }
    if (found?.has('nomor_rekening') && isTransferRow(cells, known)) addRowAccount(row, found, summary)
    const remark = found ? remarkOf(found) : {}
    // beside the recipient's own name, the account's holder is who got the money
    const holder = row.nama && !remark.holder?.includes('*') ? remark.holder : undefined
    row.nama ||= remark.holder ?? ''
    const said = {
      remark,
      replaced: found?.replaced,
      replacement: readNamed(cells.nik_pengganti, cells.nama_pengganti),
      collector:
        readNamed(cells.nik_pengambil, cells.nama_pengambil) ?? readNamed(remark.collector ?? holder),
      doubts: found && row.keadaan === 'dibayar' ? [...quoteFiller(row), ...doubtOf(found, row.jumlah)] : [],
    }
    applyRemark(row, said, speaker, remarked)
    notePeriod(periods, writtenPeriodOf(cells, known), row)
    addToPaymentSummary(summary, row)
    rows.add(row)
  })
  const hari = summary.lastDay || known.today
  notePaymentSummary(account, summary, hari)
  account.notes.push(...periods.values(), ...tellNameColumns(reading))
  const questions = askAboutRemarks(remarked, speaker.answers, account.notes)
  return { batches: fillDays(rows.read(), hari), summary, wrong, account, questions }
}

const KINDS = {
  nik: 'identity',
  nik_pengganti: 'identity',
  nik_pengambil: 'identity',
  tanggal: 'date',
  jumlah: 'number',
  jatuh_tempo: 'date',
} as const

function findUnits({ columns }: Reading<Column>): RowContext['units'] {
  const unitOf = (name: Column): string | undefined =>
    findPeriodUnit(columns.find(({ sebagai }) => sebagai === name)?.judul ?? '')
  return { periode: unitOf('periode') ?? '', tahap: unitOf('tahap') ?? 'Tahap' }
}

function hasAccount(cells: Record<Column, string>, known: RowContext): boolean {
  return Boolean(known.byAccount) && isTransferRow(cells, known) && readAccount(cells.nomor_rekening) !== ''
}

function quoteFiller({ filler }: PaymentRow): string[] {
  return filler === undefined ? [] : [say('tabel.pembayaran.tanggal_tertulis', { tertulis: filler })]
}

function addRowAccount(
  row: PaymentRow,
  { cells, record, head }: FoundRow<Column>,
  summary: PaymentSummary,
): void {
  row.rekening = readAccount(
    cells.nomor_rekening,
    record.numbers?.includes(head.names.indexOf('nomor_rekening')),
  )
  if (row.rekening === '' && row.keadaan === 'dibayar')
    summary.unchecked.push({ baris: row.baris, lembar: row.lembar })
}

/** Gives the rows without a day the list's last one. */
function* fillDays(batches: Iterable<PaymentRow[]>, hari: string): Generator<PaymentRow[]> {
  for (const batch of batches) {
    for (const row of batch) row.tanggal ||= hari
    yield batch
  }
}

function noteFillerDays(
  cells: Record<Column, string>,
  { baris, lembar }: RowPlace,
  summary: PaymentSummary,
): void {
  if (isFillerDay(cells.tanggal) || isFillerDay(cells.jatuh_tempo)) summary.fillers.push({ baris, lembar })
  if (isFillerDay(cells.jatuh_tempo)) cells.jatuh_tempo = ''
}

const PERIODS_TOLD = 5

/** Notes how a stage, a range or a month without a year was read. */
function notePeriod(told: Map<string, string>, kata: string, { periode, jumlah_bulan }: PaymentRow): void {
  const key = `${kata} ${periode}`
  if (told.has(key) || told.size === PERIODS_TOLD || readMonthCell(kata)) return
  told.set(key, say('tabel.pembayaran.dibaca', { kata, mulai: periode, jumlah: jumlah_bulan ?? 1 }))
}
