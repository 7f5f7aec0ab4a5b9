import type { ChosenColumn, LeftOut } from '../../../platform/lib/formats/table/table-reading.ts'
import { keepFinding } from '../../../core/table/keep-workbook.ts'
import { MOST_WORDS } from '../../../core/table/table-tally.ts'
import { watchPeople } from '../check/guard.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import { arrangeRecords } from '../read/open-file.ts'
import { UnknownWords } from '../read/values/words.ts'
import { HARMFUL, type Kolom } from '../../../core/table/vocabulary/column-names.ts'
import { MOST_PEOPLE, Tally } from '../read/tally.ts'
import type { Confirmed } from '../susunan/susunan-store.ts'
import type { Guess, Sender } from '../susunan/guess-susunan.ts'
import { type Account, accountOf } from './account.ts'
import { type Family, previewFamilies } from './preview-families.ts'

interface Arranged extends Confirmed {
  layout: Layout
  guess: Guess
  /** How it is stored, before the answers of this request. */
  proposed?: Confirmed
}

type Surveying = Confirmed & Pick<Sender, 'kode_wilayah' | 'tanggal' | 'tujuan' | 'wilayah'>

interface Survey {
  account: Account
  columns: readonly ChosenColumn<Kolom>[]
  leftOut: LeftOut
}

/** A file read in one way, and what that gives. */
export interface Waiting extends Arranged, Survey {
  families: readonly Family[]
}

/** Reads a file without the register and without its rules. */
export async function surveyFile(arranged: Arranged, sent: Sender): Promise<Waiting> {
  const { layout, kamus } = arranged
  const { kode_wilayah, tanggal, tujuan, wilayah } = sent
  // these say where the import stands, and change no row
  const { tanya: _asks, ragu: _unsure, draf_enc: _draft, ...susunan } = arranged.susunan
  const input = { kode_wilayah, tanggal, tujuan, wilayah, susunan, kamus }
  const sheets = layout.sheets.map(({ sheet }) => sheet)
  const survey = await keepFinding(sheets, describeSurvey(layout, input), () => countRecords(layout, input))
  const families = await previewFamilies({ ...input, records: arrangeRecords(layout, input) })
  return { ...arranged, ...survey, families }
}

/** All that a survey depends on, besides the file and the list of regions. */
function describeSurvey(layout: Layout, { wilayah: _regions, susunan, ...sender }: Surveying): unknown {
  const laid = layout.sheets.map(({ sheet: _rows, sample: _first, ...one }) => one)
  // the database gives the fields back in an order of its own
  const fields = Object.entries(susunan).toSorted(([a], [b]) => (a < b ? -1 : 1))
  return ['survey', laid, layout.headings, layout.names, sender, fields]
}

async function countRecords(layout: Layout, input: Surveying): Promise<Survey> {
  const { susunan, kamus } = input
  const records = arrangeRecords(layout, input)
  const tally = new Tally()
  const harmful: readonly string[] = HARMFUL
  tally.mostWords = susunan.kolom.map((one) => (harmful.includes(one) ? MOST_PEOPLE : MOST_WORDS))
  let unknown: UnknownWords | null = null
  let watch: ReturnType<typeof watchPeople> = null
  for await (const batch of records(tally)) {
    for (const record of batch) {
      unknown?.see(record.baris, record.cells)
      watch?.see(record)
      if (unknown) continue
      unknown = new UnknownWords(record.cells, kamus, input.tujuan)
      watch = watchPeople(record.cells, input)
    }
    tally.isSample = (tally.rows.isi ?? 0) >= MOST_PEOPLE
    if (tally.isSample) break
  }
  const words = unknown?.list() ?? []
  const account = accountOf(layout, susunan, { tally, words, doubts: watch?.end() })
  const columns = tally.listColumns(layout, susunan.kolom)
  return { account, columns, leftOut: tally.leftOut }
}

/** Adds what the check found further down. The columns stay samples, so that the answers about the beginning remain choices. */
export function withUnread(survey: Waiting, { unread = [], doubts, refusals }: Account): Waiting {
  const columns = survey.columns.map((column) => {
    const whole = unread.find(({ place, sebagai }) => place === column.place && sebagai === column.sebagai)
    return whole ? { ...whole, isSample: column.isSample } : column
  })
  const seen = survey.account.doubts
  const known = seen?.footnotes ?? []
  const later = doubts?.footnotes?.filter((one) =>
    known.every(({ parameter }) => parameter !== one.parameter),
  )
  const footnotes = [...known, ...(later ?? [])]
  return {
    ...survey,
    columns,
    account: { ...survey.account, refusals, doubts: seen && { ...seen, footnotes } },
  }
}
