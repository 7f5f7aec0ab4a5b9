import type { FileRecord } from '../../platform/lib/formats/csv-file.ts'
import type { TableFile } from '../../platform/lib/formats/table-file.ts'
import {
  findHead,
  HEAD_WITHIN,
  type Head,
  headingKey,
  readFirstRecords,
} from '../../platform/lib/formats/table-head.ts'
import { rowJudge } from '../../platform/lib/formats/table-rows.ts'
import type { TableSheet } from '../../platform/lib/formats/table-sheet.ts'
import { openTable, readFilled } from '../../platform/lib/formats/table-walk.ts'
import { checkLimit } from '../../platform/lib/limits.ts'
import { type Columns, findLacking, namer } from './table-columns.ts'
import { ColumnTally } from './table-tally.ts'

/** What a file holds, before anybody has said how to read it. */
export interface Survey<C extends string> {
  file: TableFile
  sheets: SurveyedSheet<C>[]
  /** The headings of all sheets, each once, beginning with the sheet that fits best. `kolom.0` is the first. */
  headings: string[]
}

export interface SurveyedSheet<C extends string> {
  sheet: TableSheet
  /** Null for a sheet without a table. */
  head: Head<C> | null
  /** What stands above the head. */
  titles: string[]
  /** For each of its columns, the place in the survey's `headings`. */
  places: number[]
  tallies: ColumnTally[]
  /** Texts that stand alone on a row within the list, with the rows under each, up to `last`. */
  sections: { baris: number; text: string; rows: number; last: number }[]
  rows: number
  hidden: number
  struck: number
  isSample: boolean
}

const WITHIN_SECTION = /^(halaman|hal|page|dicetak|r[tw])\b/i
const LONG_NUMBER = /(\d\D?){10}/

/** Finds the head of every sheet and counts what its columns hold. Throws as `openTableFile`. */
export async function surveyTable<C extends string>(bytes: Buffer, wanted: Columns<C>): Promise<Survey<C>> {
  const nameOf = namer(wanted)
  const file = await openTable(bytes, nameOf)
  const sheets: SurveyedSheet<C>[] = []
  let total = 0
  for (const sheet of file.sheets) {
    const first = await readFirstRecords(sheet)
    const head = findHead(first, nameOf, Math.max(1, wanted.columns.length)) ?? guessHead(first, nameOf)
    const titles = first.filter(({ baris }) => baris < (head?.baris ?? 0)).map(({ cells }) => cells.join(' '))
    const counts = { rows: 0, hidden: 0, struck: 0, isSample: false }
    const one: SurveyedSheet<C> = { sheet, head, titles, places: [], tallies: [], sections: [], ...counts }
    const count = head && rowCounter(one, head)
    for await (const batch of readFilled(sheet)) {
      total += batch.length
      if (wanted.sampleRows === undefined) checkLimit('formRows', total)
      one.isSample = !count || one.rows >= (wanted.sampleRows ?? Infinity)
      if (count && !one.isSample) batch.forEach(count)
      else if (wanted.sampleRows !== undefined) break
    }
    sheets.push(one)
  }
  return { file, sheets, headings: placeColumns(sheets, wanted) }
}

/** Where too few headings are known: the widest row of texts above the first person, or no head at all. */
function guessHead<C extends string>(
  records: readonly FileRecord[],
  nameOf: (heading: string) => C | '',
): Head<C> | null {
  const widthOf = ({ cells }: FileRecord) => cells.filter((cell) => /\p{L}/u.test(cell)).length
  const person = records.find(({ cells }) => cells.some((cell) => /^\W{0,2}\d{16}\W?$/.test(cell)))
  const above = records.slice(0, HEAD_WITHIN).filter(({ baris }) => baris < (person?.baris ?? Infinity))
  const texts = above.filter(({ cells }) => !cells.some((cell) => LONG_NUMBER.test(cell)))
  const widest = texts.toReversed().toSorted((a, b) => widthOf(b) - widthOf(a))[0]
  const known = findHead(records, nameOf, 1)
  const width = person?.cells.filter((cell) => cell.trim() !== '').length ?? 0
  if (known && (!person || known.headings.filter(Boolean).length * 2 >= width)) return known
  const row = widest && widthOf(widest) * 2 >= Math.max(width, 1) ? widest : undefined
  const baris = row?.baris ?? (person ? person.baris - 1 : null)
  if (baris === null) return known
  const headings = (row?.cells ?? []).map((cell) => cell.replace(/\s+/g, ' ').trim())
  return known ?? { baris, last: baris, headings, names: headings.map(nameOf) }
}

function rowCounter<C extends string>(one: SurveyedSheet<C>, head: Head<C>): (record: FileRecord) => void {
  const judge = rowJudge(head)
  const cardAt = head.names.findIndex((name) => name === 'no_kk')
  let title: { baris: number; text: string } | null = null
  return (record) => {
    const { baris, cells } = record
    const kind = judge(record)
    if (kind === 'isi' && cells.some((cell) => cell.length >= 10 && LONG_NUMBER.test(cell))) {
      if (title) one.sections.push({ ...title, rows: 0, last: baris })
      title = null
      const section = one.sections.at(-1)
      if (section) [section.rows, section.last] = [section.rows + 1, baris]
    } else if (kind === 'isi' || kind === 'catatan') {
      const [text = '', other] = cells.filter((cell) => cell.trim().length > 3)
      const isTitle = kind === 'catatan' || (other === undefined && !/^\d+$/.test(cells[0] ?? ''))
      if (isTitle && /\p{L}{2}/u.test(text) && !WITHIN_SECTION.test(text))
        title = {
          baris: title?.baris ?? baris,
          text: [title?.text ?? [], text].flat().join('; ').slice(0, 200),
        }
    }
    if (kind !== 'isi') return
    one.rows += 1
    if (record.isHidden) one.hidden += 1
    if (isStruck(record)) one.struck += 1
    const card = cardAt < 0 ? undefined : record.cells[cardAt] || `baris ${record.baris}`
    for (const [n, cell] of record.cells.entries())
      if (cell.trim() !== '') (one.tallies[n] ??= new ColumnTally()).see(cell, card)
  }
}

/** Most of its cells, or a NIK. One struck cell beside its correction says nothing about the row. */
export function isStruck({ cells, struck }: FileRecord): boolean {
  if (!struck) return false
  const filled = cells.filter((cell) => cell.trim() !== '').length
  return struck.length * 2 >= filled || struck.some((n) => LONG_NUMBER.test(cells[n] ?? ''))
}

/** Has it a known heading or a long number? A cover and a page of instructions have neither. */
export function mayBeList({ head, tallies }: SurveyedSheet<string>): boolean {
  const hasNumber = ({ words }: ColumnTally) => [...words.keys()].some((text) => LONG_NUMBER.test(text))
  return (head?.names.some(Boolean) ?? false) || tallies.some(hasNumber)
}

/** Columns of several sheets with the same heading are one. */
function placeColumns<C extends string>(sheets: readonly SurveyedSheet<C>[], wanted: Columns<C>): string[] {
  const misfit = ({ sheet, head, rows }: SurveyedSheet<C>) =>
    findLacking(wanted, head?.names ?? []).length + (sheet.isHidden ? 100 : 0) + 1 / (rows + 2)
  const byKey = new Map<string, number>()
  const headings: string[] = []
  for (const one of sheets.toSorted((a, b) => misfit(a) - misfit(b))) {
    const seen = new Map<string, number>()
    const width = one.head ? Math.max(one.head.headings.length, one.tallies.length) : 0
    for (let n = 0; n < width; n += 1) {
      const heading = one.head?.headings[n] ?? ''
      const text = headingKey(heading) || `#${n}`
      seen.set(text, (seen.get(text) ?? 0) + 1)
      const key = `${text} ${seen.get(text)}`
      if (!byKey.has(key)) byKey.set(key, headings.push(heading) - 1)
      one.places.push(byKey.get(key) ?? 0)
    }
  }
  return headings
}
