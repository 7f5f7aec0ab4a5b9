import { sql } from 'kysely'
import { type Act, getFileStore } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import type { TableQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { refuseRows, wrongTable } from '../../../core/table/read-table.ts'
import { type Answered, openReading } from '../../../core/table/table-act.ts'
import type { RowPlace } from '../../../core/table/table-gather.ts'
import type { Reading } from '../../../core/table/table-reading.ts'
import { type Column, FILE_FIELD, paymentTable } from './read/payment-table.ts'
import type { PaymentRow } from './payment-row.ts'
import { readPayments, type ReadPayments } from './read/read-payments.ts'
import { listImplied } from './read/apply-remarks.ts'
import {
  askAmount,
  askCorrection,
  askInstalment,
  askNames,
  CORRECTION,
  INSTALMENT,
  isSamePerson,
} from './ask-rows.ts'
import type { Attributed, Sender, Outcome } from './report-types.ts'
import { attributeRows } from './person/attribute-rows.ts'
import { findSameFiles } from '../../../core/kepesertaan/laporan-batal.ts'
import { keepUnmatched } from './store/keep-unmatched.ts'
import { openPrograms } from './programs.ts'
import { createSending, type Sending, signSending } from './sending.ts'
import { placeReports } from './person/place-reports.ts'
import { decideReports } from './decide/decide-reports.ts'
import { storeReports } from './store/store-reports.ts'
import { type FileFindings, sumFindings } from './sum-findings.ts'
import { UNMASKERS, unmaskRows } from './person/unmask-rows.ts'
import { markRedirected } from './transfer/mark-redirected.ts'
import { matchTransfers } from './transfer/match-transfers.ts'
import { openTransfers } from './transfer/open-transfers.ts'
import { withdrawOmitted } from './store/withdraw-omitted.ts'
import { requireOwnOrder } from '../meaning/require-own-order.ts'
import { isByProgram } from '../../../core/table/sheet-answers.ts'
import { findEarlyWarning } from './find-early.ts'
import { findUnlisted } from './person/find-unlisted.ts'
import { isChecked } from '../../../core/table/checks/act-checks.ts'
import { requireLetter } from '../../../core/table/checks/require-letter.ts'
import { type RowTally, createRowTally, sortRowTally, type FileStoring, tallyRow } from './tally-rows.ts'

const DOOR = { field: FILE_FIELD, skips: 'onRequest' } as const

export interface SentFile extends Answered {
  berkas_id: string
  nama_berkas: string
}

export interface StoredFile
  extends Omit<ReadPayments, 'batches' | 'questions'>,
    Omit<RowTally, 'named' | 'differing'> {
  misnamed: RowPlace[]
  findings: FileFindings
  /** From `findEarlyWarning`. */
  early: string | null
  /** What only the rows and the register could ask. */
  questions: TableQuestion[]
}

/** Problem masukan.tidak_sah for a file that was never uploaded, or can't be opened. */
export async function openFile(act: Act, sent: Omit<SentFile, 'berkas_id'>): Promise<Reading<Column>> {
  const bytes = await getFileStore(act).get(sent.nama_berkas)
  if (!bytes) throw wrongTable(FILE_FIELD, [[FILE_FIELD, 'galat.required']])
  const programs = await openPrograms(act)
  const plain = await openReading(act, bytes, paymentTable(programs), sent)
  return (await openTransfers(act, { bytes, plain, programs }, sent.bacaan)) ?? plain
}

/** Reads a file, stores its news and reconciles it. `isTrial`: the caller rolls it back. Problem masukan.tidak_sah. */
export async function storeFile(act: Act, file: SentFile, isTrial = false): Promise<StoredFile> {
  const { bacaan: answers = {} } = file
  const maySee = (kolom: string): boolean => act.actor.mitra?.kolom.includes(kolom) ?? true
  const programs = await openPrograms(act)
  const reading = await openFile(act, file)
  const { batches, ...read } = await readPayments(act, reading, {
    programs,
    byNik: maySee('nik'),
    byAccount: maySee('nik') && maySee('nama_lengkap'),
    mayUnmask: UNMASKERS.includes(act.actor.peran),
    answers,
  })
  if (read.summary.count === 0) throw wrongTable(FILE_FIELD, [[FILE_FIELD, 'galat.minItems']])
  const sending = await openSending(act, file, isTrial)
  const sender: Sender = {
    personal: programs.personal,
    mitra_id: sending.mitra_id,
    seesNames: maySee('nama_lengkap'),
    isSamePerson: (row) => sending.mitra_id === null && isSamePerson(row, answers),
  }
  const tally = createRowTally()
  const { summary } = read
  const isPage = sending.mitra_id === null && isChecked(reading)
  for (const batch of batches) {
    const { rows, wrong } = await unmaskRows(act, batch)
    read.wrong.push(...wrong)
    read.summary.count -= wrong.length
    tally.unmasked += rows.filter(({ masked }) => masked).length
    const matched = await matchTransfers(act, rows, programs, !('semua.periode' in reading.answers))
    if (rows.length > 0) await storeBatch(act, matched, { sender, sending, tally, summary, programs, isPage })
  }
  refuseRows(reading, DOOR, { sound: read.summary.count, wrong: read.wrong })
  const { named, differing, ...counts } = sortRowTally(tally, reading)
  const isAsked =
    isTrial || (sending.mitra_id === null && isByProgram(answers) && answers[CORRECTION] !== 'tidak')
  const extent = { size: read.summary.count, hasSkipped: read.wrong.length > 0, isAsked }
  const omitted = await withdrawOmitted(act, sending, extent)
  if (!isTrial) {
    requireLetter(FILE_FIELD, file, tally.counted)
    await signSending(act, sending)
    await recordFile(act, file, { ...read, ...counts })
  }
  const early = await findEarlyWarning(act, sending)
  const findings = await sumFindings(act, sending, read.summary.count)
  return {
    ...read,
    ...counts,
    misnamed: named.filter(({ otherName }) => otherName !== null),
    early,
    findings,
    questions: [
      ...read.questions,
      ...askAmount(reading, findings, tally.counted.count),
      ...askCorrection(differing, omitted, answers),
      ...askInstalment(counts.instalments, answers),
      ...askNames(named, answers, reading),
    ],
  }
}

async function openSending(act: Act, file: SentFile, isTrial: boolean): Promise<Sending> {
  const { berkas_id, nama_berkas, bacaan: answers = {} } = file
  return createSending(act, {
    berkas_id,
    sameFiles: new Set([berkas_id, ...(await findSameFiles(act, { nama_berkas }))]),
    isCorrection: answers[CORRECTION] === 'ya',
    hasInstalments: answers[INSTALMENT] === 'ya',
    isTrial,
  })
}

/** The sender's own view of the register gives the answer. The rows that are left are tried again with protected people in sight. */
async function storeBatch(act: Act, rows: readonly PaymentRow[], storing: FileStoring): Promise<void> {
  const { sender, sending } = storing
  const outcomes = new Map<PaymentRow, Outcome>()
  const store = async (some: readonly PaymentRow[]): Promise<Attributed[]> => {
    const about = await attributeRows(act, some, sender)
    await markRedirected(act, about, storing.programs)
    const reports = about.flatMap(({ report }) => report ?? [])
    const readRows = new Map(reports.map((report) => [report, report.row]))
    await requireOwnOrder(act, reports)
    const decided = await decideReports(act, await placeReports(act, reports), sending)
    for (const outcome of await storeReports(act, decided, sending)) {
      const { report } = outcome.placed
      outcomes.set(readRows.get(report) ?? report.row, outcome)
    }
    return about
  }
  const implied = listImplied(rows)
  const seen = [...(await store(rows)), ...(implied.length > 0 ? await store(implied) : [])]
  const left = seen.filter(({ report }) => !report || report.doubt === 'asing').map(({ row }) => row)
  if (left.length > 0 && !seesProtected(act.actor)) {
    const known = left.filter((row) => outcomes.get(row)?.fate !== 'known')
    await withScope(act, SCOPE.protected, () => store(known))
  }
  await keepUnmatched(act, rows, outcomes, sending)
  const unlisted = await findUnlisted(act, storing.isPage ? seen : [])
  for (const one of seen) tallyRow(one, outcomes.get(one.row), storing, unlisted.get(one.row))
}

async function recordFile(
  act: Act,
  { berkas_id, nama_berkas }: SentFile,
  { summary, unknown, unknownPaid, dicatat, diralat }: Omit<StoredFile, 'misnamed' | 'findings' | 'early'>,
): Promise<void> {
  const { petugas_id, mitra, peran, kabkota } = act.actor
  const kode_kabkota = kabkota === '*' ? NASIONAL : kabkota.slice(0, 4)
  const sent = { berkas_id, jumlah: summary.count, dicatat }
  const row = {
    ...sent,
    nama_berkas,
    program: [...summary.programs],
    tanpa_orang: unknown.map(({ baris }) => baris),
    rupiah_tanpa_orang: unknownPaid,
    pengirim_id: mitra?.mitra_id ?? petugas_id,
    peran,
    kode_kabkota,
  }
  if ((await insertRows(act.tx, 'pembayaran_berkas', [row], sql`do nothing`)) === 0) return
  const isi = { ...sent, tanpa_orang: unknown.length, ...(diralat > 0 && { diralat }) }
  await recordAudit(act, { jenis: 'pembayaran.record_pembayaran', kode_kabkota, subject_id: null, isi })
}
