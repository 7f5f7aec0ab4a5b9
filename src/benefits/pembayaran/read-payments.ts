import type { Act } from '../../platform/audit/act.ts'
import { isDate } from '../../platform/lib/date.ts'
import type { Account } from '../../platform/lib/formats/table-account.ts'
import { headingKey } from '../../platform/lib/formats/table-head.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import { readTable } from '../../core/perkara/read-table.ts'
import type { RowPlace } from '../../core/perkara/table-gather.ts'
import { nameOfProgram } from '../program/load-programs.ts'
import { findKeadaan, type KodeKeadaan } from './keadaan.ts'
import { isAcuan } from './receivers.ts'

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
export const WAYS = ['bank', 'pos', 'desa', 'bpjs'] as const
const MOST_RUPIAH = 100_000_000
const LONGEST_STATUS = 100

/** How banks and programmes head the same columns. */
const HEADINGS = {
  program: 'kodeprogram namaprogram bansos jenisbansos jenisbantuan programbansos',
  periode: 'bulan periodesalur periodepenyaluran periodebantuan bulanbantuan',
  keadaan: 'status statuspembayaran statusbayar statuspenyaluran statussalur statustransaksi',
  tanggal:
    'tgl tanggalbayar tglbayar tanggalpembayaran tanggalsalur tglsalur tanggalpenyaluran tanggaltransaksi tgltransaksi',
  jumlah: 'jml nominal nilai jumlahbantuan nominalbantuan nilaibantuan jumlahrp nominalrp',
  lewat: 'melalui penyalur lembagapenyalur bankpenyalur',
  jatuh_tempo:
    'tanggaljatuhtempo tgljatuhtempo batasbayar bataspembayaran bataspenyaluran batassalur duedate',
  jumlah_bulan: 'jmlbulan jmlbln banyakbulan lamabulan months',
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
  /** 16 digits, or the reference of our list. */
  nik: string
  program: string
  periode: string
  keadaan: KodeKeadaan
  /** The status as the sender wrote it, when `keadaan` is `lain`. */
  kata_pengirim: string | null
  tanggal: string
  jumlah: number | null
  lewat: (typeof WAYS)[number] | null
  /** The last day on which it is paid on time. */
  jatuh_tempo: string | null
  /** How many months it is for, from `periode` on. */
  jumlah_bulan: number | null
}

/**
 * Reads the file; with one error nothing is returned, and each has its row and column. `own`: the programmes that the sender may speak
 * about. `byNik`: may the sender name people by NIK? Problem masukan.tidak_sah.
 */
export async function readPayments(
  { now }: Pick<Act, 'now'>,
  file: Buffer,
  { own, all, byNik }: { own: readonly string[]; all: readonly string[]; byNik: boolean },
): Promise<{ rows: PaymentRow[]; account: Account }> {
  const [today, month] = [dateOf(now), periodeOf(now)]
  const findProgram = programFinder(all)
  const { rows, account } = await readTable(file, {
    field: FILE_FIELD,
    columns: ['nik', 'program', 'periode', 'keadaan', 'tanggal'],
    others: ['jumlah', 'lewat', 'jatuh_tempo', 'jumlah_bulan'],
    headings: HEADINGS,
    kinds: { nik: 'code', periode: 'month', tanggal: 'date', jumlah: 'number', jatuh_tempo: 'date' },
    missing: 'galat.kolom_pembayaran',
    check({ nik, program, periode, keadaan, tanggal, jumlah, lewat, jatuh_tempo, jumlah_bulan }, fault) {
      const kode = findKeadaan(keadaan)
      if (!/^[0-9]{16}$/.test(nik) && !isAcuan(nik)) fault('nik', 'galat.nik_acuan')
      else if (!byNik && !isAcuan(nik)) fault('nik', 'galat.tanpa_nik')
      if (findProgram(program) === '') fault('program', 'galat.kode_program')
      else if (!own.includes(findProgram(program))) fault('program', 'galat.program_lain')
      if (!/^[0-9]{4}-(0[1-9]|1[0-2])$/.test(periode)) fault('periode', 'galat.bulan')
      else if (periode > month) fault('periode', 'galat.belum_terjadi')
      if (!kode && !isStatus(keadaan)) fault('keadaan', 'galat.keadaan')
      if (!isDate(tanggal)) fault('tanggal', 'galat.hari')
      else if (tanggal > today) fault('tanggal', 'galat.belum_terjadi')
      const isAmount = /^\d+$/.test(jumlah) && Number(jumlah) <= MOST_RUPIAH
      if ((jumlah !== '' && !isAmount) || (kode === 'dibayar' && !Number(jumlah)))
        fault('jumlah', 'galat.rupiah')
      if (headingKey(lewat) !== '' && findWay(lewat) === null) fault('lewat', 'galat.lewat')
      if (headingKey(jatuh_tempo) !== '' && !isDate(jatuh_tempo)) fault('jatuh_tempo', 'galat.hari')
      if (headingKey(jumlah_bulan) !== '' && readMonths(jumlah_bulan) === null)
        fault('jumlah_bulan', 'galat.jumlah_bulan')
    },
  })
  const read = rows.map((row) => readRow(row, findProgram(row.program)))
  for (const [kata, same] of Map.groupBy(read, ({ kata_pengirim }) => kata_pengirim))
    if (kata !== null) account.words.push({ kolom: 'keadaan', kata, rows: same.length })
  if (account.words.length > 0) account.notes.push(KEPT)
  return { rows: read, account }
}

function readRow(row: RowPlace & Record<(typeof COLUMNS)[number], string>, program: string): PaymentRow {
  const { baris, lembar, nik, periode, keadaan, tanggal, jumlah, lewat, jatuh_tempo, jumlah_bulan } = row
  const kode = findKeadaan(keadaan)
  return {
    baris,
    lembar,
    nik,
    periode,
    tanggal,
    program,
    keadaan: kode ?? 'lain',
    kata_pengirim: kode ? null : keadaan.replace(/\s+/g, ' '),
    // a bank writes 0 where nothing was paid
    jumlah: Number(jumlah) || null,
    lewat: findWay(lewat),
    jatuh_tempo: isDate(jatuh_tempo) ? jatuh_tempo : null,
    jumlah_bulan: readMonths(jumlah_bulan),
  }
}

/** 1 to 12, also as `3 bulan`. */
function readMonths(text: string): number | null {
  const [, count] = /^(0?[1-9]|1[0-2])(?:[.,]0)?\s*(?:bulan|bln)?$/i.exec(text) ?? []
  return count === undefined ? null : Number(count)
}

const KEPT =
  'Keadaan yang tidak dikenal disimpan seperti tertulis, dan dibaca begitu oleh orangnya. Itu tidak dihitung sebagai dibayar, dan tidak menghentikan bantuan.'

/** A programme by its code or its name; '' for none. */
function programFinder(all: readonly string[]): (text: string) => string {
  const names = new Map(all.map((program) => [headingKey(nameOfProgram(program)), program]))
  for (const program of all) names.set(headingKey(program), program)
  return (text) => all.find((program) => program === text.toUpperCase()) ?? names.get(headingKey(text)) ?? ''
}

/** Words that can be shown as a status. A spreadsheet's error, a shifted cell or a remark with somebody's number are none. */
function isStatus(text: string): boolean {
  return text.length <= LONGEST_STATUS && /\p{L}{2}/u.test(text) && !/^#|\d{6}/.test(text)
}

function findWay(text: string): PaymentRow['lewat'] {
  const key = headingKey(text)
  return PAYERS.find(([pattern]) => pattern.test(key))?.[1] ?? null
}
