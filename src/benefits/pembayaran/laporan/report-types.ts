// What the stages of a report hand to each other. `store-file.ts` runs them in order.
import type { PaymentRow } from './payment-row.ts'
import type { StoredReport } from './stored-reports.ts'
import type { Recipient, Whose } from '../payees/find-recipients.ts'
import type { HiddenPayee } from '../payees/find-hidden-payees.ts'

export type Said = Omit<PaymentRow, 'nik' | 'baris' | 'lembar' | 'nama' | 'pengambil' | 'asal' | 'isImplied'>

export interface Stored
  extends Said,
    Pick<StoredReport, 'pemilik_id' | 'disebut_id' | 'berkas_id' | 'baris' | 'ditandai'> {
  pembayaran_id: string
  kiriman_id: string | null
  mitra_id: string | null
  ulangan: number
  berlaku: boolean
  isDecided: boolean
  /** Of a failure: when two officers decided it. */
  decidedAt?: Date | null
  /** When two officers last denied a month of it, and whether they have denied all. */
  deniedAt?: Date | null
  isDenied?: boolean
  kata_pengirim_enc?: Buffer | null
}

/** A row, and whom it is about. */
export interface Report {
  row: PaymentRow
  one: Recipient
  whose: Whose
  /** Whose aid it would be if no protected record had the NIK. */
  apparent: Whose | null
  /** It has another name, or its sender does not serve the person. It is not stored, but may repeat what is. */
  doubt: 'nama' | 'asing' | null
  ditandai: StoredReport['ditandai']
  /** A member of the family; of cash also a name. */
  collector?: { individu_id: string } | { nama: string } | undefined
  /** Of cash: the stored payment is wrong, even if it has this day and amount. */
  isReplacing?: boolean | undefined
  /** Of cash. A file's row always does. */
  needsOrder?: boolean
  /** Of cash: the hand-out of unplanned aid. */
  nama_id?: string | null | undefined
}

/** A report, with the person or family under whom it is stored. */
export interface Placed {
  report: Report
  holder_id: string
  /** Its id, unless another row has that. */
  plainId: string
  /** The person or family whom that id is made of. */
  apparentId: string
  /** It is stored under a sealed person, and not under her family. */
  isApart: boolean
  payee: HiddenPayee | undefined
}

/** What was decided about a report. */
export interface Outcome {
  placed: Placed
  /** `detail`: known news with further columns. `mark`: the same with a mark, of which the sender is not told. */
  fate: 'new' | 'detail' | 'mark' | 'known' | 'reversed' | 'doubted'
  pembayaran_id: string
  ulangan: number
  /** The rows of the stored report that it may be a correction of. */
  rival: readonly Stored[]
  /** It gives the rival its day, or shows that it went to another account, and replaces it without being asked. */
  isOverriding?: true
  /** The day that the row had before it was taken for a stored report of another. */
  ownDay?: string
  /** That report's day, if as much is still owed, so that the row may be a second instalment. */
  firstInstalment?: string
}

/** What the sender may know, and has answered. */
export interface Sender {
  personal: ReadonlySet<string>
  mitra_id: string | null
  /** Without it, nothing that they are told depends on a name. */
  seesNames: boolean
  /** An officer has said that the row's name is that of the NIK's owner. */
  isSamePerson(row: PaymentRow): boolean
}

export interface Attributed {
  row: PaymentRow
  /** Null: it is about nobody whom the session sees. */
  report: Report | null
  /** The sender learns that the row is about somebody known. */
  isTold: boolean
  /** The register's name for the row's NIK, where the sender is told that they differ. */
  otherName: string | null
  /** Whom the sender takes the row to be about: no protected person behind the same NIK, except for the head. */
  shown?: Recipient | undefined
}
