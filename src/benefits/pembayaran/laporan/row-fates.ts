import type { RowPlace } from '../../../core/table/table-gather.ts'
import type { Unlisted } from './person/find-unlisted.ts'
import type { PaymentRow } from './payment-row.ts'

/** What storing does with a row, as its sender may know it. */
export type PaymentFate = 'baru' | 'sama' | 'diralat' | 'dilengkapi' | 'dibatalkan' | 'tanpa_orang'

interface Fated
  extends Pick<
    PaymentRow,
    | 'program'
    | 'periode'
    | 'jumlah_bulan'
    | 'keadaan'
    | 'arti'
    | 'kata_pengirim'
    | 'jumlah'
    | 'tanggal'
    | 'tanggal_ragu'
  > {
  fate: PaymentFate
  unlisted: Unlisted | undefined
}

/** The fates of a file's rows. Rows that say the same share one entry, so a row costs one pointer. */
export class RowFates {
  readonly #shared = new Map<string, Fated>()
  readonly #bySheet = new Map<string, Fated[]>()

  add(row: PaymentRow, fate: PaymentFate, unlisted?: Unlisted): void {
    const {
      program,
      periode,
      jumlah_bulan,
      keadaan,
      arti,
      kata_pengirim,
      jumlah,
      tanggal,
      tanggal_ragu = null,
    } = row
    const said = {
      fate,
      unlisted,
      program,
      periode,
      jumlah_bulan,
      keadaan,
      arti,
      kata_pengirim,
      jumlah,
      tanggal,
      tanggal_ragu,
    }
    const key = Object.values(said).join('\n')
    const shared = this.#shared.get(key) ?? said
    const rows = this.#bySheet.get(row.lembar) ?? []
    rows[row.baris] = shared
    this.#shared.set(key, shared)
    this.#bySheet.set(row.lembar, rows)
  }

  find({ baris, lembar }: RowPlace): Fated | undefined {
    return this.#bySheet.get(lembar)?.[baris]
  }

  isOnOneSheet(baris: number): boolean {
    return [...this.#bySheet.values()].filter((rows) => rows[baris]).length === 1
  }
}
