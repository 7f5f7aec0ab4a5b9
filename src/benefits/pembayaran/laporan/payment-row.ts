import type { RowPlace } from '../../../core/table/table-gather.ts'
import type { ReportStatus } from '../meaning/meaning.ts'

/** Somebody whom cells name: by a NIK, a name, or both. */
export interface Named {
  nik: string
  nama: string
}

export const WAYS = ['bank', 'pos', 'desa', 'bpjs'] as const
/** One row of a programme's file: what it says about a recipient's aid. */
export interface PaymentRow extends RowPlace, ReportStatus {
  /** 16 digits, or the reference of our list; '' where only `rekening` and `nama` say who is meant. */
  nik: string
  /** Where a transfer went, in a programme that holds accounts. */
  rekening?: string
  program: string
  periode: string
  /** The status as the sender wrote it, when `keadaan` is `lain`. */
  kata_pengirim: string | null
  /** Of a paid row: its word, such as BERHASIL, if that means paid only beside an order. */
  successWord?: string
  tanggal: string
  /**
   * `kosong`: it was paid on a day that only fills its cell. `berkas`: it has no day but its file's.
   * `dini`: cash from before its round was opened.
   */
  tanggal_ragu?: 'kosong' | 'berkas' | 'dini' | null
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
