// Payments and their reconciliation: what other folders may use.

// What a family was paid, and is still owed
export { formatStatus } from './format-status.ts'
export { findFormerRows, type FormerRow } from './former-book.ts'
export { KEADAAN } from './keadaan.ts'
export { meaningOfReport, meansFailed, meansSql, meansUncollected, meansUnknown } from './meaning/meaning.ts'
export { type BookRow, findHeld, isHeld, listBookRows } from './list/book-rows.ts'
export {
  findCarryingRounds,
  findLocalLines,
  findLocalPayments,
  findPaidHolders,
  findWrittenOff,
  groupEvidence,
  sumSameDay,
} from './local-payments.ts'
export { lookPayments } from './look-payments.ts'
export { CORRECT_OWED } from './owed/correct-owed.ts'
export { findPassbook, type LedgerRow, MONTHS_SHOWN } from './passbook.ts'
export { findAwaitingNik } from './payees/awaiting-nik.ts'
export { findPayments, type Payment } from './payment-store.ts'
export type { Balance } from './susulan/balance.ts'
export { lookUndecided } from './susulan/look-susulan.ts'
export { withoutWriteOff } from './write-off/write-off-lines.ts'
export { findOwnBalances, listStillOwed, type StillOwed } from './susulan/still-owed.ts'
export { tellDecree } from './tell-local-aid.ts'

// Reported deaths and moves that nobody has confirmed
export {
  findGoneReports,
  findGoneReportsOfRecords,
  formatGoneReport,
  type GoneReport,
} from './gone/find-gone-reports.ts'

// Pay days
export { lookJadwal } from './jadwal/look-jadwal.ts'
export { findPayDays, type PayDay } from './jadwal/pay-days.ts'
export { sayPayDayBriefly, sayPayDays } from './jadwal/say-pay-day.ts'

// Lists for payers, and who is on them
export { confirmCatatan } from './catatan/decide-catatan.ts'
export { findVillages } from './catatan/find-names.ts'
export { handoverOf } from './handover.ts'
export { describeMitraLists } from './list/describe-mitra-lists.ts'
export { findProgramOfDownload } from './list/download-store.ts'
export { findTakers } from './list/find-takers.ts'
export { lookTaken } from './list/look-penerima.ts'
export { takePenerima } from './list/take-penerima.ts'
export { findGonePayees, withoutGonePayees } from './payees/gone-payees.ts'
export { isForPupils } from './payees/pupils.ts'
export { freeOrders } from './perintah/find-sent.ts'
export {
  findFirstPrinted,
  findKeluar,
  findPrinted,
  insertKeluar,
  type Keluar,
  listPrinted,
  noteCopied,
} from './perintah/keluar-store.ts'
export { type PayeeGroup, readPayeeGroups } from './reconcile/payee-groups.ts'

// Payers’ reports
export {
  findProgramOfFile,
  findReportFiles,
  type ReportFile,
  reportsBetweenSql,
} from './laporan/find-reports.ts'
export { findCollectors, recordCash, type Tick } from './laporan/record-cash.ts'
export { recordPembayaran } from './laporan/record-pembayaran.ts'
export { isFoundShort, type StoredReport } from './laporan/stored-reports.ts'

// A programme’s periods and book
export { type Book, openBook, type Period } from './reconcile/book.ts'
export {
  findRoundNumber,
  findScheme,
  listPeriods,
  listSchemes,
  periodOf,
  type Scheme,
  schemeOf,
} from './reconcile/scheme.ts'

// Reconciled lines and their findings
export { getOwnScheme, VILLAGE_PAIR } from './reconcile/decide-findings.ts'
export { findActiveMonths } from './reconcile/find-months.ts'
export { listRegencies } from './reconcile/find-stale.ts'
export { answeredAddress, findingsAddress } from './reconcile/findings-work.ts'
export {
  type Amounts,
  awaitsAnswer,
  COMPLAINTS,
  ABOUT_ROUND,
  FINDING_KINDS,
  type FindingKind,
  isAmong,
  type Line,
  reopensPeriod,
  type Resolution,
  SHORTFALLS,
} from './reconcile/line.ts'
export { mayList } from './reconcile/list-findings.ts'
export { reconcile, type Settled, settleLines } from './reconcile/reconcile.ts'
export { isMisdirected, selectReports, settleAlone } from './reconcile/settle-place.ts'
export { formatPeriod, formatRupiah, isPaidToOther, tellStatus } from './reconcile/tell-findings.ts'
export {
  BATCH,
  levelFor,
  type Run,
  selectMovers,
  selectVisible,
  wouldRevealHealth,
} from './reconcile/walk-lines.ts'

// The account of a period, with findings as they stood earlier
export {
  findEndingDay,
  formatAnswer,
  formatAnswerers,
  formatDays,
  formatEarlier,
  formatEnding,
  formatOfficers,
  type Officers,
  readOfficers,
} from './past/format-past.ts'
export type { TracedFinding } from './past/trace-findings.ts'
export { type AccountLine, openPeriod, payeeOf, walkAccount } from './past/walk-account.ts'

// Sums
export { refreshTotals } from './reconcile/recount.ts'
export { addSums, hasReport, type PeriodSums, sumTotals } from './reconcile/sum-totals.ts'
export {
  addAmounts,
  AMOUNTS,
  createTotals,
  readTotals,
  type StoredTotals,
  type Totals,
} from './reconcile/totals.ts'

// Parts of a programme’s page
export { lookFiles, PAYMENT_COLUMNS } from './look-pembayaran.ts'
export { lookWithheld } from './look-withheld.ts'
export { linkOwedCorrection, lookOwedCorrections } from './owed/look-owed.ts'
export { lookSent } from './pages/look-sent.ts'
export { type NextSteps, readNextSteps } from './pages/next-steps.ts'
export { type PaidTile, readPaid } from './pages/read-paid.ts'
export { choosePeriod, isRecorded, readPeriods, rowsOf, type ShownPeriod } from './pages/read-periods.ts'
export {
  findReadable,
  mayBegin,
  NAME_READERS,
  reachesInto,
  readRegion,
  readsSums,
  type Region,
} from './pages/readers.ts'
export {
  findPaidShare,
  tellLocal,
  tellMoney,
  tellOutstanding,
  tellOwed,
  tellPaid,
  type Tile,
} from './pages/tell-sums.ts'
