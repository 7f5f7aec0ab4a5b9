import type { FileRecord } from '../../../platform/lib/formats/csv/csv-file.ts'
import type { RowFate } from '../../../platform/lib/formats/table/table-account.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { RowTally, seeColumn } from '../../../core/table/table-tally.ts'
import type { Section } from './layout/sections.ts'

const EXAMPLES = 12
const MOST_PLACES = 100

/** Counts what a pass over a file meets, for its account. */
export class Tally extends RowTally {
  /** The first rows of each kind. */
  readonly examples: Partial<Record<RowFate, number[]>> = {}
  /** For each sheet: its rows, and the number after which they are counted. A parent sheet also has its rows without members. */
  readonly sheets: { rows: number; after: number; childless?: number[] }[] = []
  /** For each column, how many different cells are counted. */
  mostWords: readonly number[] = []
  /** Names of villages that were not found, with the number of their rows. */
  readonly places = new Map<string, number>()
  /** The people by the text of their village's code. */
  readonly villages = new Map<string, number>()
  readonly sections: Section[] = []
  /** People who got their card number from a row above. */
  carried = 0

  /** `baris`: the record's number in the whole file. */
  count(
    fate: RowFate,
    baris: number,
    record: FileRecord,
    lembar: string,
    names: readonly string[] = [],
  ): void {
    this.see(fate, record, lembar, names)
    if ((this.rows[fate] ?? 0) <= EXAMPLES) (this.examples[fate] ??= []).push(baris)
    const sheet = this.sheets.at(-1)
    if (sheet) sheet.rows += 1
  }

  /** The columns under these headings, read as `kolom`. */
  listColumns<C extends string>(
    headings: readonly string[],
    kolom: readonly (C | '')[],
    isSample = false,
  ): ChosenColumn<C>[] {
    const rows = (this.rows.isi ?? 0) + (this.rows.disaring ?? 0)
    return headings.map((judul, place) => ({
      ...seeColumn([this.columns[place]], { judul, rows, isSample }),
      place,
      sebagai: kolom[place] ?? '',
    }))
  }

  seeDesa(kode_desa: string): void {
    const count = this.villages.get(kode_desa) ?? 0
    if (count > 0 || this.villages.size < MOST_PLACES) this.villages.set(kode_desa, count + 1)
  }

  missPlace(key: string): void {
    const count = this.places.get(key) ?? 0
    if (count > 0 || this.places.size < MOST_PLACES) this.places.set(key, count + 1)
  }
}
