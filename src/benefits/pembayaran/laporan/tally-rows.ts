import type { RowPlace } from '../../../core/table/table-gather.ts'
import type { Reading } from '../../../core/table/table-reading.ts'
import type { Column } from './read/payment-table.ts'
import type { PaymentRow } from './payment-row.ts'
import { type Differing, type Misnamed, SHOWN } from './ask-rows.ts'
import type { Attributed, Sender, Outcome } from './report-types.ts'
import { notePaymentUnordered, type PaymentSummary } from './read/payment-summary.ts'
import type { Programs } from './programs.ts'
import { addTouched, type Sending } from './sending.ts'
import type { Unlisted } from './person/find-unlisted.ts'
import { type PaymentFate, RowFates } from './row-fates.ts'

/** What came of a file's rows, as its sender may know it. */
export interface RowTally {
  dicatat: number
  /** Rows that replaced a stored one, and rows of this very file that had been reversed or replaced. */
  diralat: number
  dibatalkan: number
  /** Rows whose masked NIK was found on their card. */
  unmasked: number
  unknown: RowPlace[]
  /** Rupiah that the unknown rows report as paid. */
  unknownPaid: number
  /** The paid rows that count for somebody, and their rupiah. */
  counted: { count: number; total: number }
  /** Those of them whose people are no recipients. Counted only for a page. */
  unlisted: Record<Unlisted, number>
  named: Misnamed[]
  /** Only a trial fills them. */
  fates: RowFates
  /** How many rows may be corrections, and the first of them. */
  differing: { count: number; first: Differing[] }
  /** The same for rows that may be second instalments. */
  instalments: { count: number; first: Differing[] }
}

export function createRowTally(): RowTally {
  return {
    dicatat: 0,
    diralat: 0,
    dibatalkan: 0,
    unmasked: 0,
    unknown: [],
    unknownPaid: 0,
    counted: { count: 0, total: 0 },
    unlisted: { tiada: 0, menunggu: 0 },
    named: [],
    fates: new RowFates(),
    differing: { count: 0, first: [] },
    instalments: { count: 0, first: [] },
  }
}

/** Puts its rows back into the order of the file. */
export function sortRowTally(tally: RowTally, { survey }: Reading<Column>): RowTally {
  const sheets = survey.sheets.map(({ sheet }) => sheet.nama)
  const byPlace = (a: RowPlace, b: RowPlace): number =>
    sheets.indexOf(a.lembar) - sheets.indexOf(b.lembar) || a.baris - b.baris
  return { ...tally, unknown: tally.unknown.toSorted(byPlace), named: tally.named.toSorted(byPlace) }
}

export interface FileStoring {
  sender: Sender
  sending: Sending
  tally: RowTally
  summary: PaymentSummary
  programs: Programs
  isPage: boolean
}

export function tallyRow(
  { row: read, isTold, otherName }: Attributed,
  outcome: Outcome | undefined,
  storing: FileStoring,
  unlisted: Unlisted | undefined,
): void {
  const { sender, sending, tally } = storing
  const row = isTold && outcome ? outcome.placed.report.row : read
  if (row.keadaan !== read.keadaan) notePaymentUnordered(storing.summary, row)
  const { baris, lembar, nama = '' } = row
  if (outcome) addTouched(sending.touched, outcome.placed.report.one.kode_kabkota, row, isTold)
  if (row.isImplied) return isTold && outcome ? countRival(row, outcome, storing) : undefined
  if (sender.isSamePerson(row)) tally.named.push({ baris, lembar, nama, otherName: null })
  const note = (fate: PaymentFate): void =>
    sending.isTrial ? tally.fates.add(row, fate, unlisted) : undefined
  if (!isTold || !outcome) {
    note('tanpa_orang')
    if (row.keadaan === 'dibayar') tally.unknownPaid += row.jumlah ?? 0
    return void tally.unknown.push({ baris, lembar })
  }
  const { fate, placed } = outcome
  const isSettled = placed.report.doubt !== null && fate !== 'doubted'
  if (otherName !== null && !isSettled) return void tally.named.push({ baris, lembar, nama, otherName })
  note(fateOf(outcome, sending))
  if (fate === 'new' || fate === 'detail') tally.dicatat += 1
  if (fate === 'reversed') tally.dibatalkan += 1
  else if (row.keadaan === 'dibayar') {
    if (unlisted) tally.unlisted[unlisted] += 1
    tally.counted.count += 1
    tally.counted.total += row.jumlah ?? 0
  }
  countRival(row, outcome, storing)
  if (!outcome.firstInstalment) return
  tally.instalments.count += 1
  if (tally.instalments.first.length < SHOWN)
    tally.instalments.first.push({ row, old: { ...row, tanggal: outcome.firstInstalment } })
}

function fateOf({ fate, rival, isOverriding }: Outcome, { isCorrection }: Sending): PaymentFate {
  if (rival.length > 0 && (isCorrection || isOverriding)) return 'diralat'
  if (fate === 'new') return 'baru'
  if (fate === 'detail') return 'dilengkapi'
  return fate === 'reversed' ? 'dibatalkan' : 'sama'
}

function countRival(
  row: PaymentRow,
  { rival: [old], isOverriding }: Outcome,
  { sending, tally }: FileStoring,
): void {
  if (!old || isOverriding) return
  if (sending.isCorrection) tally.diralat += 1
  tally.differing.count += 1
  if (tally.differing.first.length < SHOWN) tally.differing.first.push({ row, old })
}
