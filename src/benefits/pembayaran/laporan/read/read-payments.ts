import type { Act } from '../../../../platform/audit/act.ts'
import { isDate } from '../../../../platform/lib/date.ts'
import { readMonthCell, readCodeCell } from '../../../../platform/lib/formats/table/cell-values.ts'
import type { Account } from '../../../../platform/lib/formats/table/table-account.ts'
import { headingKey } from '../../../../platform/lib/formats/table/table-head.ts'
import type {
  TableAnswers,
  TableChoice,
  TableQuestion,
} from '../../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../../platform/lib/language.ts'
import { isMasked } from '../../../../platform/lib/fields/nik.ts'
import { dateOf, periodeOf } from '../../../../core/periode/wib.ts'
import {
  type Fault,
  type RowRules,
  SKIP_WRONG,
  visitRows,
  type TableKind,
  type TableRow,
  type WrongRow,
} from '../../../../core/table/read-table.ts'
import type { FoundRow, RowPlace } from '../../../../core/table/table-gather.ts'
import { isOnSheet, listSaid } from '../../../../core/table/sheet-answers.ts'
import type { Reading } from '../../../../core/table/table-reading.ts'
import { tellPlaces } from '../../../../core/perkara/tell-table.ts'
import { applyRemark, askAboutRemarks, type Remarked } from './apply-remarks.ts'
import { chooseProgram, namesRound, type Programs, readRound } from '../programs.ts'
import {
  knowsRemark,
  type Named,
  readNamed,
  tellNameColumns,
  remarkReader,
  saysUnpaid,
  UNPAID_REMARKS,
} from './read-remarks.ts'
import { isFillerDay } from '../filler-days.ts'
import { doubtReader } from './read-doubts.ts'
import { readAccount } from '../transfer/account-number.ts'
import { RowBatches } from './row-batches.ts'
import {
  BUT_ZERO,
  CARD_KEPT,
  CODES,
  FAILED,
  findKeadaan,
  type KodeKeadaan,
  saysPaid,
  saysRefused,
  saysTransferred,
  tellKeadaan,
  UNCOLLECTED,
} from '../../keadaan.ts'
import { findPeriodUnit, isPeriod, type Period, readPeriod } from './read-period.ts'
import { isAcuan } from '../../receivers.ts'
import { listPeriod } from '../../../../core/aturan/owed-months.ts'
import { DTKS } from '../../../../core/kepesertaan/program-bantuan.ts'

/** The form's field with the file. */
export const FILE_FIELD = 'berkas_pembayaran'
export const COLUMNS = [
  'nik',
  'program',
  'periode',
  'keadaan',
  'tanggal',
  'jumlah',
  'lewat',
  'jatuh_tempo',
  'jumlah_bulan',
] as const
/** Who was paid, who instead, and who collected it. They are read only under a whole known heading. */
const PEOPLE = ['nama_lengkap', 'nik_pengganti', 'nama_pengganti', 'nik_pengambil', 'nama_pengambil'] as const
/** `tahap`: the number of a stage, in a file without the month. `tahun`: the year of a period that names none. */
export type Column =
  | (typeof COLUMNS)[number]
  | (typeof PEOPLE)[number]
  | 'tahap'
  | 'tahun'
  | 'no_kk'
  | 'nomor_rekening'
export const WAYS = ['bank', 'pos', 'desa', 'bpjs'] as const
const MOST_RUPIAH = 100_000_000
const LONGEST_STATUS = 100
/** For a failure that has no code. It is stored as `lain`, with these words. */
const NOT_DELIVERED = 'Gagal salur'
/** The same for a row without money, of which nobody has said why. */
const NOT_PAID = 'Tidak dibayar (Rp0)'

/** How banks and programmes head the same columns. */
const HEADINGS = {
  program:
    'kodeprogram namaprogram bansos jenisbansos jenisbantuan programbansos namabansos namabantuan jenisprogram',
  periode:
    'bulan periodesalur periodepenyaluran periodebantuan bulanbantuan bulansalur bulanpenyaluran periodebayar alokasi alokasibulan bulanalokasi',
  keadaan:
    'status statuspembayaran statusbayar statuspenyaluran statussalur statustransaksi statuscair statuspencairan',
  tanggal:
    'tgl tanggalbayar tglbayar tanggalpembayaran tanggalsalur tglsalur tanggalpenyaluran tanggaltransaksi tgltransaksi tglpenyaluran tglpembayaran tanggalcair tglcair tanggalpencairan tglpencairan',
  jumlah:
    'jml nominal nilai jumlahbantuan nominalbantuan nilaibantuan jumlahrp nominalrp nominalcair nominalsalur nominalbayar nominaltransaksi jumlahcair jumlahsalur besaruang besarbantuan',
  lewat: 'melalui penyalur lembagapenyalur bankpenyalur',
  jatuh_tempo:
    'tanggaljatuhtempo tgljatuhtempo batasbayar bataspembayaran bataspenyaluran batassalur duedate',
  jumlah_bulan: 'jmlbulan jmlbln banyakbulan lamabulan months',
  tahap: 'tahapsalur tahappenyaluran tahapke',
  tahun: 'tahunanggaran tahunsalur',
  nama_lengkap:
    'nama namapenerima namapenerimamanfaat namapenerimabantuan namakpm namapm namapeserta namasiswa namanasabah namapengurus namasesuaiktp namaktp namawarga atasnama namapemilikrekening',
}

const OF_PERSON = /^(nama|(?:no|nomor)?(?:nik|ktp))?(?:lengkap)?(?:kpm|penerima|yang|yg)?(.*?)(nama|nik)?$/
const REPLACES = /^(pengganti(kpm|penerima)?|diganti(kan)?(oleh|dengan)?|dialihkan(ke|kepada)?|baru)$/
const COLLECTS =
  /^(pengambil(dana|bantuan)?|mengambil|mewakili|kuasa|perwakilan|ahliwaris|(diambil|diterima|dicairkan)oleh|(diwakilkan|diwakili|dikuasakan)(oleh|ke|kepada)?)$/

function findPersonColumn(heading: string): Column | '' {
  const key = headingKey(heading)
  const [, before, role = '', after] = OF_PERSON.exec(key) ?? []
  const part = /nik|ktp/.test(before ?? after ?? '') ? 'nik' : 'nama'
  // a new NIK or name alone may be the same person's
  if (REPLACES.test(role) && (role !== 'baru' || /kpm|penerima/.test(key))) return `${part}_pengganti`
  return COLLECTS.test(role) ? `${part}_pengambil` : ''
}

/** The banks and the post that pay aid, by the names that their own lists use. */
const PAYERS: readonly (readonly [RegExp, (typeof WAYS)[number]])[] = [
  [/^(pt)?bank|^(himbara|bri|bni|btn|bsi|mandiri)$/, 'bank'],
  [/^(pt|kantor)?pos(indonesia)?$/, 'pos'],
  [/^(kantor)?desa$/, 'desa'],
  [/^bpjs(kesehatan)?$/, 'bpjs'],
]

/** One row of a programme's file: what it says about a recipient's aid. */
export interface PaymentRow extends RowPlace {
  /** 16 digits, or the reference of our list; '' where only `rekening` and `nama` say who is meant. */
  nik: string
  /** Where a transfer went, in a programme that holds accounts. */
  rekening?: string
  program: string
  periode: string
  keadaan: KodeKeadaan
  /** The status as the sender wrote it, when `keadaan` is `lain`. */
  kata_pengirim: string | null
  tanggal: string
  /** `kosong`: it was paid on a day that only fills its cell. `dini`: cash from before its round was opened. */
  tanggal_ragu?: 'kosong' | 'dini' | null
  /** That cell. `tanggal` is then the day of the list. */
  filler?: string
  jumlah: number | null
  lewat: (typeof WAYS)[number] | null
  /** The last day on which it is paid on time. */
  jatuh_tempo: string | null
  /** How many months it is for, from `periode` on. */
  jumlah_bulan: number | null
  nama?: string
  /** Its NIK is masked: the card on which to look, and the row in error messages. */
  masked?: { no_kk: string; at: string }
  pengambil?: Named
  /** Of a paid row: its cells that contradict the payment. */
  keterangan?: string
  /** Of a row that names a replacement: whom it was meant for. `nik` and `nama` are then the replacement's, or ''. */
  asal?: string
  /** What a replacement's row says of the first recipient. It is stored only in place of a payment to them. */
  isImplied?: true
}

/** Who sends the file. `byNik`: may they name people by NIK? */
interface Speaker {
  programs: Programs
  byNik: boolean
  /** A row may name its payee by account and name. */
  byAccount?: boolean
  /** A masked NIK is looked up on the row's card. */
  mayUnmask?: boolean
  answers: TableAnswers
}

export function paymentTable({ choices: programs, find, local }: Programs): TableKind<Column> {
  const states = [...statesOf(...CODES), { nilai: CARD_KEPT, label: CARD_KEPT }]
  const ways = WAYS.map((nilai) => ({ nilai, label: nilai }))
  const isStatusKnown = (word: string): boolean =>
    findKeadaan(word) !== undefined || saysPaid(word) || word === CARD_KEPT
  return {
    field: FILE_FIELD,
    door: 'pembayaran',
    columns: ['nik', 'program', 'periode', 'keadaan', 'tanggal'],
    others: ['jumlah', 'lewat', 'jatuh_tempo', 'jumlah_bulan', 'tahap', 'tahun', 'no_kk', ...PEOPLE],
    headings: HEADINGS,
    nameOf: findPersonColumn,
    takesFirst: ['nama_lengkap', 'no_kk'],
    instead: { periode: ['tahap'] },
    forAll: { program: programs, periode: [], keadaan: states, tanggal: [], jumlah: [] },
    amounts: ['jumlah'],
    // a title names the register as the source of its list
    byTitle: { program: (key) => find(key).filter((program) => program !== DTKS) },
    words: {
      program: { choices: programs, isKnown: (word) => find(word).length > 0 },
      periode: { choices: [], isKnown: (word) => isPeriod(word) || (local.size > 0 && namesRound(word)) },
      keadaan: { choices: states, isKnown: isStatusKnown, guess: guessUncollected },
      lewat: { choices: ways, isKnown: (word) => headingKey(word) === '' || findWay(word) !== null },
    },
    verdict: {
      columns: [],
      others: PEOPLE,
      tellOut: (counted) => say('tabel.pembayaran.akibat', counted),
      doubt: (column, { names }) => (!names.includes('keadaan') && saysUnpaid(column) ? ['keadaan'] : []),
    },
    isOut: (column, cell) => column === 'keadaan' && findKeadaan(cell) !== 'dibayar' && !saysPaid(cell),
    status: {
      column: 'keadaan',
      choices: [
        ...statesOf('tidak_transaksi', 'dikembalikan'),
        { nilai: NOT_DELIVERED, label: NOT_DELIVERED },
      ],
      blank: statesOf('dibayar', 'tidak_transaksi'),
    },
    dates: ['tanggal', 'jatuh_tempo'],
    isStatusFinal: true,
    knowsRemark,
    refusals: UNPAID_REMARKS,
    mistakenFor: ['usulan', 'penduduk', 'pergi'],
    missing: 'galat.kolom_pembayaran',
  }
}

function statesOf(...codes: KodeKeadaan[]): TableChoice[] {
  return codes.map((nilai) => ({ nilai, label: tellKeadaan(nilai) }))
}

/** A cell that spells our own name of that status with its heading: "Belum" under "Diambil". */
function guessUncollected(word: string, judul: string): KodeKeadaan | null {
  return headingKey(word + judul) === headingKey(UNCOLLECTED) ? 'tidak_transaksi' : null
}

const FIRST_ROWS = 10

/** What is known of a file's sound rows as a whole. */
interface Summary {
  count: number
  /** The rows that say "paid", and their rupiah. */
  paid: { jumlah: number; rupiah: number }
  /** Paid rows whose account can't be read. */
  unchecked: RowPlace[]
  /** A sample, which shows how the file names its people. */
  first: PaymentRow[]
  programs: Set<string>
  periods: Set<string>
  lastDay: string
  undated: number
  /** The rows with a day that only fills its cell. */
  fillers: RowPlace[]
  /** Paid rows without their day, or without their amount. */
  lacking: Record<'tanggal' | 'jumlah', { jumlah: number; first?: RowPlace }>
  /** How many rows have each status that is not known. */
  words: Map<string, number>
  /** The rows that say "paid" beside 0 or no amount. */
  withoutMoney: RowPlace[]
  /** The rows that have a `keterangan`. */
  doubted: RowPlace[]
}

export interface ReadPayments {
  /** The sound rows. They can be gone through once. */
  batches: Iterable<PaymentRow[]>
  summary: Summary
  wrong: WrongRow[]
  account: Account
  questions: TableQuestion[]
}

/** Reads the file. Each error has its row and column; unless wrong rows are to be skipped, it is Problem masukan.tidak_sah. */
export async function readPayments(
  { now }: Pick<Act, 'now'>,
  reading: Reading<Column>,
  speaker: Speaker,
): Promise<ReadPayments> {
  const unitOf = (name: Column): string | undefined =>
    findPeriodUnit(reading.columns.find(({ sebagai }) => sebagai === name)?.judul ?? '')
  const units = { periode: unitOf('periode') ?? '', tahap: unitOf('tahap') ?? 'Tahap' }
  const known: Known = { ...speaker, units, today: dateOf(now), month: periodeOf(now), periods: new Map() }
  const rows = new RowBatches<PaymentRow>()
  const summary = createSummary()
  const periods = new Map<string, string>()
  const remarked: Remarked = { failed: [], replaced: [] }
  const remarkOf = remarkReader(reading)
  const doubtOf = doubtReader(reading, listSaid(speaker.answers))
  const rules: RowRules<Column> = {
    kinds: KINDS,
    skips: 'onRequest',
    amend(cells, found) {
      noteFillerDays(cells, found, summary)
      amendUnpaid(cells, found)
    },
    check: (row, fault) => checkRow(row, fault, known),
  }
  const kind = paymentTable(speaker.programs)
  const { wrong, account } = await visitRows(reading, kind, rules, (cells, found) => {
    const row = readRow(cells, known)
    if (hasMasked(cells, known)) row.masked = { no_kk: readCodeCell(cells.no_kk), at: cells.at }
    if (found?.has('nomor_rekening') && isTransfer(cells, known)) addAccount(row, found, summary)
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
    notePeriod(periods, writtenPeriod(cells, known), row)
    addToSummary(summary, row)
    rows.add(row)
  })
  const hari = summary.lastDay || known.today
  noteSummary(account, summary, hari)
  account.notes.push(...periods.values(), ...tellNameColumns(reading))
  const questions = askAboutRemarks(remarked, speaker.answers, account.notes)
  return { batches: fillDays(rows.read(), hari), summary, wrong, account, questions }
}

const KINDS = {
  nik: 'code',
  nik_pengganti: 'code',
  nik_pengambil: 'code',
  tanggal: 'date',
  jumlah: 'number',
  jatuh_tempo: 'date',
} as const

function quoteFiller({ filler }: PaymentRow): string[] {
  return filler === undefined ? [] : [say('tabel.pembayaran.tanggal_tertulis', { tertulis: filler })]
}

function createSummary(): Summary {
  return {
    count: 0,
    paid: { jumlah: 0, rupiah: 0 },
    unchecked: [],
    first: [],
    programs: new Set(),
    periods: new Set(),
    lastDay: '',
    undated: 0,
    fillers: [],
    lacking: { tanggal: { jumlah: 0 }, jumlah: { jumlah: 0 } },
    words: new Map(),
    withoutMoney: [],
    doubted: [],
  }
}

/** Only a file that is read as a report of transfers has the cell. */
function isTransfer(row: TableRow<Column>, known: Known): boolean {
  return Object.hasOwn(row, 'nomor_rekening') && known.programs.byBank.has(periodOf(row, known).program)
}

function isPaidWord(row: TableRow<Column>, known: Known): boolean {
  return saysPaid(row.keadaan) || (isTransfer(row, known) && saysTransferred(row.keadaan))
}

function addAccount(row: PaymentRow, { cells, record, head }: FoundRow<Column>, summary: Summary): void {
  row.rekening = readAccount(
    cells.nomor_rekening,
    record.numbers?.includes(head.names.indexOf('nomor_rekening')),
  )
  if (row.rekening === '' && row.keadaan === 'dibayar')
    summary.unchecked.push({ baris: row.baris, lembar: row.lembar })
}

/** It says "paid", and would count as paid if it had an amount. */
export function lacksAmount({ kata_pengirim: kata }: Pick<PaymentRow, 'kata_pengirim'>): boolean {
  return kata !== null && !kata.endsWith(BUT_ZERO) && saysPaid(kata)
}

function addToSummary(summary: Summary, row: PaymentRow): void {
  const { baris, lembar, program, tanggal, kata_pengirim: kata } = row
  summary.count += 1
  if (row.keadaan === 'dibayar') {
    summary.paid.jumlah += 1
    summary.paid.rupiah += row.jumlah ?? 0
  }
  for (const what of ['tanggal', 'jumlah'] as const) {
    if (row[what] || !(row.keadaan === 'dibayar' || lacksAmount(row))) continue
    summary.lacking[what].jumlah += 1
    summary.lacking[what].first ??= { baris, lembar }
  }
  if (summary.first.length <= FIRST_ROWS) summary.first.push(row)
  summary.programs.add(program)
  summary.periods.add(row.periode)
  if (tanggal > summary.lastDay) summary.lastDay = tanggal
  if (tanggal === '' && row.keadaan !== 'dibayar') summary.undated += 1
  if (row.keterangan) summary.doubted.push({ baris, lembar })
  if (kata === null || kata === CARD_KEPT || kata === NOT_DELIVERED) return
  if (row.rekening && saysRefused(kata)) return
  if (
    kata === NOT_PAID ||
    saysPaid(kata) ||
    kata.endsWith(BUT_ZERO) ||
    (row.rekening && saysTransferred(kata))
  )
    summary.withoutMoney.push({ baris, lembar })
  else summary.words.set(kata, (summary.words.get(kata) ?? 0) + 1)
}

function noteSummary(
  account: Account,
  { undated, fillers, words, withoutMoney, doubted }: Summary,
  hari: string,
): void {
  if (fillers.length > 0)
    account.notes.push(say('tabel.pembayaran.bukan_tanggal', { baris: tellPlaces(fillers) }))
  if (undated > 0) account.notes.push(say('tabel.pembayaran.tanpa_tanggal', { jumlah: undated, hari }))
  for (const [kata, count] of words) account.words.push({ kolom: 'keadaan', kata, rows: count })
  if (account.words.length > 0) account.notes.push(KEPT)
  if (withoutMoney.length > 0)
    account.notes.push(say('tabel.pembayaran.tanpa_uang', { baris: tellPlaces(withoutMoney) }))
  if (doubted.length > 0)
    account.notes.push(say('tabel.pembayaran.diragukan', { baris: tellPlaces(doubted) }))
}

/** Gives the rows without a day the list's last one. */
function* fillDays(batches: Iterable<PaymentRow[]>, hari: string): Generator<PaymentRow[]> {
  for (const batch of batches) {
    for (const row of batch) row.tanggal ||= hari
    yield batch
  }
}

interface Known extends Speaker {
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

function hasMasked({ nik, no_kk }: TableRow<Column>, { mayUnmask = false }: Speaker): boolean {
  return mayUnmask && no_kk !== '' && isMasked(nik)
}

/** A programme made by form may pay a round ahead, and a list of arrears the rest of a running quarter or year. */
function mayPayAhead(program: string, periode: string, { programs, month }: Known): boolean {
  return programs.local.has(program) || listPeriod(program, month).includes(periode)
}

function lacksDay(cell: string): boolean {
  return isBlank(cell) || isFillerDay(cell)
}

function noteFillerDays(cells: Record<Column, string>, { baris, lembar }: RowPlace, summary: Summary): void {
  if (isFillerDay(cells.tanggal) || isFillerDay(cells.jatuh_tempo)) summary.fillers.push({ baris, lembar })
  if (isFillerDay(cells.jatuh_tempo)) cells.jatuh_tempo = ''
}

/** "Paid" for many rows at once does not hold for one that shows no money: an amount of 0, or neither an amount nor a day. */
function amendUnpaid(cells: Record<Column, string>, { record, head }: FoundRow<Column>): void {
  if (cells.keadaan !== 'dibayar') return
  const isWritten = (column: Column): boolean => !isBlank(record.cells[head.names.indexOf(column)] ?? '')
  const isEmpty =
    cells.jumlah === '' &&
    head.names.includes('jumlah') &&
    head.names.includes('tanggal') &&
    !isWritten('tanggal')
  const isNil =
    cells.jumlah === '0' ||
    (cells.jumlah === '' && record.cells[head.names.indexOf('jumlah')]?.trim() === '-')
  if (!isWritten('keadaan') && (isNil || isEmpty)) cells.keadaan = NOT_PAID
}

function checkRow(row: TableRow<Column>, fault: Fault<Column>, known: Known): void {
  const { nik, keadaan, tanggal, jumlah, lewat, jatuh_tempo, jumlah_bulan } = row
  const kode = findKeadaan(keadaan)
  const { program, period } = periodOf(row, known)
  if (nik === '' && known.byAccount && isTransfer(row, known)) {
    if (readAccount(row.nomor_rekening) === '') fault('nomor_rekening', 'galat.rekening_laporan')
  } else if (!/^[0-9]{16}$/.test(nik) && !isAcuan(nik) && !hasMasked(row, known))
    fault('nik', 'galat.nik_acuan')
  else if (!known.byNik && !isAcuan(nik)) fault('nik', 'galat.tanpa_nik')
  if (program === '') fault('program', 'galat.kode_program')
  else if (!known.programs.own.includes(program)) fault('program', 'galat.program_lain')
  if (!period) {
    // only its programme tells which months a stage has
    const text = writtenPeriod(row, known)
    if (program !== '' || !(isPeriod(text) || namesRound(text))) fault('periode', 'galat.bulan')
  } else if (period.periode > known.month && !mayPayAhead(program, period.periode, known))
    fault('periode', 'galat.belum_terjadi')
  if (!kode && !isStatus(keadaan)) fault('keadaan', 'galat.keadaan')
  // who has not been paid has no day of payment
  const isUnpaid = kode !== 'dibayar' && (jumlah === '0' || !isPaidWord(row, known))
  // a program that has wrong rows skipped is told of this one among them, and sends it again
  const keepsFiller = known.answers['keliru'] !== SKIP_WRONG || isOnSheet(known.answers)
  if (lacksDay(tanggal)) {
    if (!isUnpaid && !(keepsFiller && isFillerDay(tanggal))) fault('tanggal', 'galat.hari')
  } else if (!isDate(tanggal)) fault('tanggal', 'galat.hari')
  else if (tanggal > known.today) fault('tanggal', 'galat.belum_terjadi')
  const isAmount = /^\d+$/.test(jumlah) && Number(jumlah) <= MOST_RUPIAH
  if ((jumlah !== '' && !isAmount) || (kode === 'dibayar' && !Number(jumlah))) fault('jumlah', 'galat.rupiah')
  if (headingKey(lewat) !== '' && findWay(lewat) === null) fault('lewat', 'galat.lewat')
  if (headingKey(jatuh_tempo) !== '' && !isDate(jatuh_tempo)) fault('jatuh_tempo', 'galat.hari')
  const months = readMonths(jumlah_bulan)
  if (headingKey(jumlah_bulan) !== '' && months === null) fault('jumlah_bulan', 'galat.jumlah_bulan')
  else if (months !== null && (period?.months ?? months) !== months)
    fault('jumlah_bulan', 'galat.jumlah_bulan_lain')
}

/** The period as the row writes it, with the stage and the year of their own columns. */
function writtenPeriod({ periode, tahap, tahun }: TableRow<Column>, { units }: Known): string {
  const [cell, unit] = periode ? [periode, units.periode] : [tahap, units.tahap]
  const text = unit && /^(\d\d?|[ivx]+)\b(\W+\d{4})?$/i.test(cell) ? `${unit} ${cell}` : cell
  return /\d{4}|\p{L}[^\w\p{L}]*[2-9]\d$/u.test(text) ? text : `${text} ${tahun}`.trim()
}

function periodOf(row: TableRow<Column>, known: Known): { program: string; period: Period | null } {
  const { programs, periods, today } = known
  const hasMonths = readMonths(row.jumlah_bulan) !== null
  const key = [row.program, row.periode, row.tahap, row.tahun, row.tanggal, hasMonths].join('\n')
  const found = periods.get(key)
  if (found) return found
  const text = writtenPeriod(row, known)
  const tanggal = lacksDay(row.tanggal) ? today : isDate(row.tanggal) ? row.tanggal : ''
  const program = chooseProgram(programs, row.program, /20\d\d/.exec(text)?.[0] ?? tanggal.slice(0, 4))
  const anggaran = programs.local.get(program)
  const period = anggaran
    ? readRound(anggaran, text, { tanggal, hasMonths })
    : readPeriod(text, { program, tanggal })
  periods.set(key, { program, period })
  return { program, period }
}

const PERIODS_TOLD = 5

/** Notes how a stage, a range or a month without a year was read. */
function notePeriod(told: Map<string, string>, kata: string, { periode, jumlah_bulan }: PaymentRow): void {
  const key = `${kata} ${periode}`
  if (told.has(key) || told.size === PERIODS_TOLD || readMonthCell(kata)) return
  told.set(key, say('tabel.pembayaran.dibaca', { kata, mulai: periode, jumlah: jumlah_bulan ?? 1 }))
}

function readRow(row: RowPlace & TableRow<Column>, known: Known): PaymentRow {
  const { baris, lembar, nik, keadaan, tanggal, jumlah, lewat, jatuh_tempo, jumlah_bulan } = row
  const kode = findKeadaan(keadaan) ?? (isPaidWord(row, known) && Number(jumlah) ? 'dibayar' : undefined)
  const { program, period } = periodOf(row, known)
  const isUndated = lacksDay(tanggal)
  // beside no day, the amount is what was due
  const hasAmount = !isUndated || kode === 'dibayar' || (kode !== undefined && FAILED.includes(kode))
  return {
    baris,
    lembar,
    nik,
    periode: period?.periode ?? '',
    nama: row.nama_lengkap,
    tanggal: isUndated ? '' : tanggal,
    ...(isUndated && kode === 'dibayar' && { tanggal_ragu: 'kosong', filler: tanggal }),
    program,
    keadaan: kode ?? 'lain',
    kata_pengirim: kode
      ? null
      : keadaan.replace(/\s+/g, ' ') + (jumlah !== '' && isPaidWord(row, known) ? BUT_ZERO : ''),
    // a bank writes 0 where nothing was paid
    jumlah: (hasAmount && Number(jumlah)) || null,
    lewat: findWay(lewat),
    jatuh_tempo: isDate(jatuh_tempo) ? jatuh_tempo : null,
    jumlah_bulan: readMonths(jumlah_bulan) ?? period?.months ?? null,
  }
}

/** 1 to 12, also as `3 bulan`. */
function readMonths(text: string): number | null {
  const [, count] = /^(0?[1-9]|1[0-2])(?:[.,]0)?\s*(?:bulan|bln)?$/i.exec(text) ?? []
  return count === undefined ? null : Number(count)
}

const KEPT =
  'Keadaan yang tidak dikenal disimpan seperti tertulis, dan dibaca begitu oleh orangnya. Itu tidak dihitung sebagai dibayar, dan tidak menghentikan bantuan.'

/** Words that can be shown as a status. A spreadsheet's error, a shifted cell or a remark with somebody's number are none. */
function isStatus(text: string): boolean {
  return text.length <= LONGEST_STATUS && /\p{L}{2}/u.test(text) && !/^#|\d{6}/.test(text)
}

function findWay(text: string): PaymentRow['lewat'] {
  const key = headingKey(text)
  return PAYERS.find(([pattern]) => pattern.test(key))?.[1] ?? null
}
