import type { Act } from '../../platform/audit/act.ts'
import { isDate } from '../../platform/lib/date.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import { readTable } from '../../core/perkara/read-table.ts'
import { findKeadaan, type KodeKeadaan } from './keadaan.ts'
import { isAcuan } from './receivers.ts'

/** The form's field with the file. */
export const FILE_FIELD = 'berkas_pembayaran'
export const COLUMNS = ['nik', 'program', 'periode', 'keadaan', 'tanggal', 'jumlah', 'lewat'] as const
export const WAYS = ['bank', 'pos', 'desa', 'bpjs'] as const
const MOST_RUPIAH = 100_000_000

/** One row of a programme's file: what it says about a recipient's aid. */
export interface PaymentRow {
  /** The row's number in the file, as a spreadsheet shows it. */
  baris: number
  /** 16 digits, or the reference of our list. */
  nik: string
  program: string
  periode: string
  keadaan: KodeKeadaan
  tanggal: string
  jumlah: number | null
  lewat: (typeof WAYS)[number] | null
}

/**
 * Reads the file; with one error nothing is returned, and each has its row and column. `own`: the programmes that the sender may speak
 * about. `byNik`: may the sender name people by NIK? Problem masukan.tidak_sah.
 */
export async function readPayments(
  { now }: Pick<Act, 'now'>,
  file: Buffer,
  { own, all, byNik }: { own: readonly string[]; all: readonly string[]; byNik: boolean },
): Promise<PaymentRow[]> {
  const [today, month] = [dateOf(now), periodeOf(now)]
  const rows = await readTable(file, {
    field: FILE_FIELD,
    columns: COLUMNS,
    missing: 'galat.kolom_pembayaran',
    check({ nik, program, periode, keadaan, tanggal, jumlah, lewat }, fault) {
      const kode = findKeadaan(keadaan)
      if (!/^[0-9]{16}$/.test(nik) && !isAcuan(nik)) fault('nik', 'galat.nik_acuan')
      else if (!byNik && !isAcuan(nik)) fault('nik', 'galat.tanpa_nik')
      if (!all.includes(program.toUpperCase())) fault('program', 'galat.kode_program')
      else if (!own.includes(program.toUpperCase())) fault('program', 'galat.program_lain')
      if (!/^[0-9]{4}-(0[1-9]|1[0-2])$/.test(periode)) fault('periode', 'galat.bulan')
      else if (periode > month) fault('periode', 'galat.belum_terjadi')
      if (!kode) fault('keadaan', 'galat.keadaan')
      if (!isDate(tanggal)) fault('tanggal', 'galat.hari')
      else if (tanggal > today) fault('tanggal', 'galat.belum_terjadi')
      if (
        jumlah === ''
          ? kode === 'dibayar'
          : !(Number(digits(jumlah)) > 0 && Number(digits(jumlah)) <= MOST_RUPIAH)
      )
        fault('jumlah', 'galat.rupiah')
      if (lewat !== '' && !WAYS.some((way) => way === lewat.toLowerCase())) fault('lewat', 'galat.lewat')
    },
  })
  return rows.map(({ at, nik, program, periode, keadaan, tanggal, jumlah, lewat }) => ({
    ...{ baris: Number(at.split('.')[1]) + 1, nik, periode, tanggal, program: program.toUpperCase() },
    keadaan: findKeadaan(keadaan) ?? 'terdaftar',
    jumlah: jumlah === '' ? null : Number(digits(jumlah)),
    lewat: WAYS.find((way) => way === lewat.toLowerCase()) ?? null,
  }))
}

/** `600000`, `600.000` or `Rp600.000`. */
function digits(jumlah: string): string {
  return /^(rp\.? ?)?(\d+|\d{1,3}(\.\d{3})+)$/i.test(jumlah) ? jumlah.replace(/\D/g, '') : ''
}
