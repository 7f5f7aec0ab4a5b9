import { LIMITS, type LimitName, LimitProblem } from '../../limits.ts'
import { formatAngka } from '../../words/format.ts'
import { CsvFault } from '../csv/csv-splitter.ts'
import { XlsxFault } from '../spreadsheet/xlsx-fault.ts'

/** The file is of a known format, and no table can be read from it. */
export class FormatFault extends Error {
  readonly fault: 'bukan_tabel' | 'bersandi' | 'rusak' | 'xls_lama' | 'huruf_rusak'
  /** The format as officers call it: 'PDF'. */
  readonly format: string
  constructor(fault: FormatFault['fault'], format: string) {
    super(`table: ${fault}`)
    this.fault = fault
    this.format = format
  }
}

/** Why a whole file is refused, for the officer who sent it. */
export interface TableRefusal {
  kode:
    | FormatFault['fault']
    | 'kutip_tidak_ditutup'
    | 'terpotong'
    | 'berlubang'
    | 'xlsx_tidak_aman'
    | 'xlsx_terlalu_besar'
    | 'melewati_batas'
  pesan: string
  langkah: string
  baris?: number
}

const SAVE_AGAIN = 'Buka berkasnya, simpan ulang sebagai .xlsx atau CSV, lalu kirim lagi.'
const MEND_QUOTE =
  'Perbaiki tanda kutip mulai dari baris yang disebut, atau simpan ulang sebagai CSV, lalu kirim lagi.'

const CSV: Readonly<Record<CsvFault['fault'], TableRefusal>> = {
  quote_open: {
    kode: 'kutip_tidak_ditutup',
    pesan: 'Ada tanda kutip (") yang dibuka tetapi tidak ditutup, sehingga sisa berkas tidak bisa dibaca.',
    langkah: MEND_QUOTE,
  },
  record_too_long: {
    kode: 'kutip_tidak_ditutup',
    pesan: `Ada tanda kutip (") yang dibuka tetapi tidak ditutup, sehingga isi satu sel melewati batas ${formatAngka('id', LIMITS.cellCharacters)} huruf.`,
    langkah: MEND_QUOTE,
  },
  cut: {
    kode: 'terpotong',
    pesan:
      'Berkas ini terpotong: barisnya yang terakhir berhenti di tengah, jadi mungkin banyak orang tidak ada di dalamnya.',
    langkah: 'Ambil lagi berkas yang utuh dari program asalnya, lalu kirim lagi.',
  },
  hole: {
    kode: 'berlubang',
    pesan: 'Sebagian isi berkas ini hilang, mulai dari baris yang disebut.',
    langkah: 'Salin atau ambil lagi berkas yang utuh dari program asalnya, lalu kirim lagi.',
  },
}

/** These limits had their codes before there was one code for all. */
const OLD_CODES: Readonly<Partial<Record<LimitName, TableRefusal['kode']>>> = {
  workbookBytes: 'xlsx_terlalu_besar',
  unpackedBytes: 'xlsx_terlalu_besar',
  workbookCharacters: 'xlsx_terlalu_besar',
  workbookParts: 'xlsx_tidak_aman',
  packRatio: 'xlsx_tidak_aman',
}

/** The refusal for an error from opening or reading a table. Null for any other error: that is a bug. */
export function explainFault(error: unknown): TableRefusal | null {
  if (error instanceof CsvFault) return { ...CSV[error.fault], baris: error.baris }
  if (error instanceof FormatFault) return explainFormat(error)
  if (error instanceof XlsxFault) {
    const pesan = 'Berkas .xlsx ini rusak, atau tidak bisa dibaca dengan aman.'
    return { kode: 'xlsx_tidak_aman', pesan, langkah: SAVE_AGAIN }
  }
  if (!(error instanceof LimitProblem)) return null
  const { limit, pesan, langkah, data } = error
  const refusal = { kode: OLD_CODES[limit] ?? 'melewati_batas', pesan, langkah }
  return typeof data.baris === 'number' ? { ...refusal, baris: data.baris } : refusal
}

function explainFormat({ fault: kode, format }: FormatFault): TableRefusal {
  switch (kode) {
    case 'bukan_tabel':
      return {
        kode,
        pesan: `Berkas ini adalah ${format}, yang tidak bisa dibaca sebagai tabel.`,
        langkah:
          'Ambil tabelnya dari berkas itu atau dari program asalnya, simpan sebagai .xlsx atau CSV, lalu kirim lagi.',
      }
    case 'bersandi':
      return {
        kode,
        pesan: `Berkas ${format} ini dikunci dengan kata sandi.`,
        langkah: 'Buka berkasnya, simpan salinannya tanpa kata sandi, lalu kirim salinan itu.',
      }
    case 'huruf_rusak':
      return {
        kode,
        pesan: `Berkas ini ditulis dalam ${format}, tetapi ada huruf yang bukan ${format}, sehingga nama bisa salah dibaca.`,
        langkah:
          'Buka berkasnya, betulkan huruf yang tampil aneh, simpan ulang sebagai .xlsx atau CSV, lalu kirim lagi.',
      }
    case 'rusak':
    case 'xls_lama':
      return {
        kode,
        pesan: `Berkas ${format} ini rusak atau terpotong, sehingga tidak bisa dibaca dengan aman.`,
        langkah: SAVE_AGAIN,
      }
  }
}
