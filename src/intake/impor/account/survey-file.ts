import type { RelationCodes } from '../../../core/penduduk/code-tables.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import type { ChosenColumn, LeftOut } from '../../../platform/lib/formats/table-reading.ts'
import { MOST_WORDS } from '../../../core/table/table-tally.ts'
import type { Tujuan } from '../check/check-types.ts'
import { watchPeople } from '../check/guard.ts'
import type { Layout } from '../read/lay-out.ts'
import { arrangeRecords } from '../read/open-file.ts'
import type { Susunan } from '../read/susunan.ts'
import { UnknownWords } from '../read/words.ts'
import { HARMFUL, type Kolom } from '../read/column-names.ts'
import { Tally } from '../read/tally.ts'
import { type Account, accountOf } from './account.ts'
import { type Family, previewFamilies } from './preview-families.ts'

/** What reading a file in one way gives. */
export interface Survey {
  account: Account
  families: readonly Family[]
  columns: readonly ChosenColumn<Kolom>[]
  leftOut: LeftOut
}

interface Surveying {
  susunan: Susunan
  kamus: RelationCodes
  kode_wilayah: string
  tanggal: string
  tujuan: Tujuan
  wilayah: WilayahList
}

/** So many people are read while the officer waits; the check counts the others. */
const MOST_PEOPLE = 20_000

/** Reads a file without the register and without its rules. */
export async function surveyFile(layout: Layout, input: Surveying): Promise<Survey> {
  const records = arrangeRecords(layout, input)
  const tally = new Tally()
  tally.mostWords = input.susunan.kolom.map((one) =>
    HARMFUL.some((harmful) => harmful === one) ? MOST_PEOPLE : MOST_WORDS,
  )
  let unknown: UnknownWords | null = null
  let watch: ReturnType<typeof watchPeople> = null
  let isWhole = true
  for await (const batch of records(tally)) {
    for (const record of batch) {
      unknown?.see(record.baris, record.cells)
      watch?.see(record)
      if (unknown) continue
      unknown = new UnknownWords(record.cells, input.kamus, input.tujuan)
      watch = watchPeople(record.cells, input)
    }
    isWhole = (tally.rows.isi ?? 0) < MOST_PEOPLE
    if (!isWhole) break
  }
  const account = accountOf(layout, input.susunan, {
    tally,
    words: unknown?.list() ?? [],
    doubts: watch?.end(),
    isWhole,
  })
  const columns = tally.listColumns(layout.headings, input.susunan.kolom, !isWhole)
  return { account, columns, leftOut: tally.leftOut, families: await previewFamilies({ ...input, records }) }
}
