import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { TableFile } from '../../platform/lib/formats/table/table-file.ts'
import {
  findHead,
  type Head,
  headingKey,
  readFirstRecords,
} from '../../platform/lib/formats/table/table-head.ts'
import { openTable, readFilled } from '../../platform/lib/formats/table/table-walk.ts'
import { checkLimit, LIMITS } from '../../platform/lib/limits.ts'
import { type Columns, findLacking, namer } from './table-columns.ts'
import { RowTally } from './table-tally.ts'
import { type FileColumn, guessHead, type LaidSheet, placeColumns, SAMPLE } from './table-layout.ts'
import { type Section, sectionFollower } from './table-sections.ts'
import { textOf } from './table-titles.ts'

/** What a file holds, before anybody has said how to read it. */
export interface Survey<C extends string = string> {
  file: TableFile
  sheets: SurveyedSheet<C>[]
  /** The headings of all sheets, each once, beginning with the sheet that fits best. `kolom.0` is the first. */
  headings: string[]
}

export interface SurveyedSheet<C extends string = string> extends LaidSheet<C> {
  /** What stands above the head. */
  titles: string[]
  tally: RowTally
  sections: Section[]
  /** Its name, if that may set its people apart from those of the other sheets. */
  label: string
  rows: number
  isSample: boolean
}

export const ARCHIVE =
  /(?<!\p{L})(arsip|lama|ditolak|tolak|batal|dihapus|backup|cadangan|archive|old)(?!\p{L})/iu
const LONG_NUMBER = /(\d\D?){10}/

/** Finds the head of every sheet and counts what its columns hold. Throws as `openTableFile`. */
export async function surveyTable<C extends string>(bytes: Buffer, wanted: Columns<C>): Promise<Survey<C>> {
  const nameOf = namer(wanted)
  const file = await openTable(bytes, nameOf)
  const sheets: SurveyedSheet<C>[] = []
  const sampleRows = (bytes.length > LIMITS.fileBytes && wanted.sampleRows) || Infinity
  let total = 0
  for (const sheet of file.sheets) {
    const sample = await readFirstRecords(sheet, SAMPLE)
    const head = findHead(sample, nameOf, Math.max(1, wanted.columns.length)) ?? guessHead(sample, nameOf)
    const titles = sample.filter(({ baris }) => baris < (head?.baris ?? 0)).map(textOf)
    // these names have a question of their own
    const isAsked = ARCHIVE.test(sheet.nama) || wanted.against?.test(sheet.nama)
    const label = file.sheets.length > 1 && !isAsked ? sheet.nama : ''
    const counts = { tally: new RowTally(), sections: [], rows: 0, isSample: false }
    const one: SurveyedSheet<C> = { sheet, sample, head, titles, label, places: [], ...counts }
    const count = head && rowCounter(one, head, wanted)
    for await (const batch of readFilled(sheet)) {
      total += batch.length
      if (wanted.sampleRows === undefined) checkLimit('formRows', total)
      one.isSample = !count || one.rows >= sampleRows
      if (count && !one.isSample) batch.forEach(count)
      else if (wanted.sampleRows !== undefined) break
    }
    sheets.push(one)
  }
  return { file, sheets, headings: joinSheets(sheets, wanted) }
}

function rowCounter(one: SurveyedSheet, head: Head, wanted: Columns): (record: FileRecord) => void {
  const follow = sectionFollower(head, one, wanted)
  return (record) => {
    const { kind, section } = follow(record)
    if (section.rows === 1 && section !== one.sections.at(-1)) one.sections.push(section)
    if (kind !== 'isi') return
    one.rows += 1
    if (record.isHidden) one.tally.hidden += 1
    if (isStruck(record)) one.tally.struck += 1
    one.tally.seeCells(record.cells)
  }
}

/** Most of its cells, or a NIK. One struck cell beside its correction says nothing about the row. */
export function isStruck({ cells, struck }: FileRecord): boolean {
  if (!struck) return false
  const filled = cells.filter((cell) => cell.trim() !== '').length
  return struck.length * 2 >= filled || struck.some((n) => LONG_NUMBER.test(cells[n] ?? ''))
}

/** Has it a known heading or a long number? A cover and a page of instructions have neither. */
export function mayBeList({ head, tally }: SurveyedSheet): boolean {
  const hasNumber = tally.columns.some(({ words }) =>
    [...words.keys()].some((text) => LONG_NUMBER.test(text)),
  )
  return hasNumber || (head?.names.some(Boolean) ?? false)
}

/** Columns of several sheets with the same heading are one. */
function joinSheets<C extends string>(sheets: readonly SurveyedSheet<C>[], wanted: Columns<C>): string[] {
  const misfit = ({ sheet, head, rows }: SurveyedSheet<C>) =>
    findLacking(wanted, head?.names ?? []).length + (sheet.isHidden ? 100 : 0) + 1 / (rows + 2)
  const columns: FileColumn[] = []
  for (const one of sheets.toSorted((a, b) => misfit(a) - misfit(b))) {
    const length = one.head ? Math.max(one.head.headings.length, one.tally.columns.length) : 0
    const headings = Array.from({ length }, (_, n) => one.head?.headings[n] ?? '')
    const own = headings.map((heading, n) => ({ heading, key: headingKey(heading) || `#${n}`, name: '' }))
    one.places = placeColumns(own, columns)
  }
  return columns.map(({ heading }) => heading.replace(/\s+/g, ' ').trim())
}
