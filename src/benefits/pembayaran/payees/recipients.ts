import type { Entry } from '../../../core/kepesertaan/hak/entries.ts'
import type { Kuasa } from '../../../core/kepesertaan/payee/kuasa.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import type { HandoverCells } from '../handover.ts'
import type { Withheld } from '../withhold.ts'
import type { ArrearsList } from '../susulan/susulan-store.ts'
import type { DueLine } from '../perintah/place-orders.ts'
import type { Deferred } from '../outage/deferred.ts'

/** Which list: who gets a programme in a decided month, or by its correction, in a region. `perubahan`: only what differs from the list before. */
export interface ListAsk {
  program: string
  periode: string
  /** 0, 2, 4, 6 or 10 digits. */
  wilayah: string
  /** `dilindungi`: the places that the head pays (held-places.ts), which are on neither of the other lists. */
  isi_daftar: 'semua' | 'perubahan' | 'dilindungi' | ArrearsList
}

/** One line of a list: who receives, and what changed since the last month. */
export interface Recipient extends HandoverCells {
  acuan: string
  perubahan: 'baru' | 'tetap' | 'berubah' | 'berakhir'
  program: string
  /** The month of the aid; of what has ended, the first one without it. */
  periode: string
  kode_desa: string
  nik: string | null
  no_kk: string | null
  nama_lengkap: string
  alamat: string | null
  /** Rupiah, for the time that `per` names. */
  jumlah: number | null
  per: string
  /** Of a programme by components: rupiah to pay once for the whole quarter or year, the same on each of its lists. 0 where its order is not this row's. */
  jumlah_tahap: number | null
  /** On the head's list and for arrears, where another list had the place's month: which one, and the amount in place of `jumlah`. */
  sudah_keluar: string | null
  jumlah_sudah_keluar: number | null
  /** Only in a file that is not for payment. */
  peringatan: string | null
}

/** A line to be paid, with its holder and the amount in its list's unit. */
export interface ListedLine extends DueLine {
  id: string
  jumlah: number | null
}

/** A row that ends for a receiver who had it, with the facts that it had. */
export interface Removal extends Pick<Entry, 'keluarga_id' | 'individu_id' | 'kode_desa'> {
  fakta: IndividuVersi
  no_kk: string | null
}

type Cells = Pick<
  Recipient,
  'jumlah' | 'jumlah_tahap' | 'sudah_keluar' | 'jumlah_sudah_keluar' | 'cara_terima'
>

/** The cells that a line's earlier order changes. `isNews`: a list of changes must have the row. */
export type Overrides = Map<DueLine, Partial<Cells> & { isNews?: true }>

/** How a month is divided between the bank and the head, by the ids of places. A sealed payee's place is the head's in any case. */
export interface Split {
  held: readonly string[]
  /** The head's or withheld in the month before, and so new to a bank. */
  returned: ReadonlySet<string>
  /** Neither pays these. */
  withheld: ReadonlyMap<string, Withheld>
  /** By payee; and those whose handover has changed, or who have got a NIK. */
  kuasa: ReadonlyMap<string, Kuasa>
  rearranged: ReadonlySet<string>
}

export const BY_SEALING: Split = {
  held: [],
  returned: new Set(),
  withheld: new Map(),
  kuasa: new Map(),
  rearranged: new Set(),
}

/** A regency that has this list, and the one before. */
export interface Written {
  kode_kabkota: string
  periode_lalu: string | null
  /** The ministry decides it elsewhere: the list is what was recorded. */
  isRecorded?: true
  /** The rounds of a recorded list and of the month before, once its download has booked them. */
  urutan?: number
  urutan_lalu?: number
  /** By holder: what the receiver of changes has in place of that month's line. */
  stale?: ReadonlyMap<string, Entry | undefined>
  /** Once its download has begun. */
  deferred?: Deferred
}
