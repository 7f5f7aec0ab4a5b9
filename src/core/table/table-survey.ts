import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import { sourceOf } from '../../platform/lib/formats/table/table-file.ts'
import { findHead, type Head, isBlankRecord } from '../../platform/lib/formats/table/table-head.ts'
import { checkLimit, LIMITS } from '../../platform/lib/limits.ts'
import { type Columns, findLacking, isAboutAid, listsPeople, namer } from './table-columns.ts'
import { Footnotes, mayBeMarked } from './table-footnotes.ts'
import type { JudgedRecord } from './table-notes.ts'
import { findFarTexts, listNotedRecords } from './table-far-notes.ts'
import { isName } from './table-replace.ts'
import { findAside, mayHaveAside } from './table-row-notes.ts'
import { RowTally } from './table-tally.ts'
import { guessHead, type LaidSheet, type Layout, laySheets, numberColumns, isNumber } from './table-layout.ts'
import { type Section, sectionFollower } from './table-sections.ts'
import { textOf } from './table-titles.ts'
import { type FateOf, UNREAD_SHEET, walkTable } from './table-walk.ts'

/** What a file holds, before anybody has said how to read it. */
export type Survey<C extends string = string> = Layout<C, SurveyedSheet<C>>

export interface SurveyedSheet<C extends string = string> extends LaidSheet<C> {
  /** What stands above the head. */
  titles: string[]
  tally: RowTally
  sections: Section[]
  footnotes: Footnotes
  /** Its notes, and the rows that they may be about. */
  records: JudgedRecord[]
  /** Its name, if that may set its people apart from those of the other sheets. */
  label: string
  /** Its sender sees it on a page. */
  isShown: boolean
}

export const ARCHIVE =
  /(?<!\p{L})(arsip|lama|ditolak|tolak|batal|dihapus|backup|cadangan|archive|old)(?!\p{L})/iu
/** A program's note finds its people among so many rows. */
const MOST_KEPT = 20_000
const LONG_NUMBER = /(\d\D?){10}/

/** Finds the head of every sheet and counts what its columns hold. Throws as `laySheets`. */
export async function surveyTable<C extends string>(
  bytes: Buffer,
  wanted: Columns<C>,
  isShown = false,
): Promise<Survey<C>> {
  const laid = await laySheets(sourceOf(bytes), {
    nameOf: namer(wanted),
    findHead: (sample) => chooseHead(sample, wanted),
  })
  const sheets = laid.sheets.map((one): SurveyedSheet<C> => {
    const { sheet, sample, head } = one
    const titles = sample.filter(({ baris }) => baris < (head?.baris ?? 0)).map(textOf)
    // these names have a question of their own
    const isAsked = ARCHIVE.test(sheet.nama) || wanted.against?.test(sheet.nama)
    const label = laid.sheets.length > 1 && !isAsked ? sheet.nama : ''
    return {
      ...one,
      titles,
      label,
      isShown,
      tally: new RowTally(),
      sections: [],
      footnotes: new Footnotes(),
      records: [],
    }
  })
  const sampleRows = (bytes.length > LIMITS.fileBytes && wanted.sampleRows) || Infinity
  let total = 0
  const pass = walkTable(sheets, undefined, (one) => ({
    ...(one.head ? { isRead: true, fateOf: rowCounter(one, one.head, wanted) } : UNREAD_SHEET),
    endsAt(batch: readonly FileRecord[]) {
      total += batch.filter((record) => !isBlankRecord(record)).length
      if (wanted.sampleRows === undefined) checkLimit('formRows', total)
      else one.tally.isSample = !one.head || one.tally.seen >= sampleRows
      return one.tally.isSample
    },
  }))
  await Array.fromAsync(pass)
  if (isShown && listsPeople(wanted) && isAboutAid(wanted))
    for (const one of sheets) await addFarNotes(one, wanted)
  // `kolom.0` is on the sheet that fits best
  const misfit = ({ sheet, head, tally }: SurveyedSheet<C>): number =>
    findLacking(wanted, head?.names ?? []).length + (sheet.isHidden ? 100 : 0) + 1 / (tally.seen + 2)
  const ranked = sheets.toSorted((a, b) => misfit(a) - misfit(b))
  const widthOf = ({ tally }: SurveyedSheet<C>): number => tally.columns.length
  const { headings, names } = numberColumns(ranked, { widthOf, byName: false })
  return { ...laid, sheets, names, headings: headings.map((text) => text.replace(/\s+/g, ' ').trim()) }
}

/** A title such as "Penerima PKH" names a column too, and yields to a row above the people that names the needed ones. */
function chooseHead<C extends string>(sample: readonly FileRecord[], wanted: Columns<C>): Head<C> | null {
  const nameOf = namer(wanted)
  const head =
    findHead(sample, nameOf, wanted.leastNamed ?? Math.max(1, wanted.columns.length)) ??
    guessHead(sample, nameOf)
  const fits = ({ names }: Head<C>): boolean => findLacking(wanted, names).length === 0
  if (!head || fits(head) || head.headings.filter(Boolean).length > 1) return head
  const person = sample.find(({ cells }) => cells.some(isNumber))?.baris ?? 0
  const between = sample.filter(({ baris }) => baris > head.last && baris < person)
  const lower = findHead(between, nameOf, 1)
  return lower && fits(lower) ? lower : head
}

function rowCounter(one: SurveyedSheet, { names }: Head, wanted: Columns): FateOf {
  const { sections, tally, footnotes, records } = one
  const fateOf = sectionFollower(one, wanted, names, (record, section, isText) => {
    if (section.rows === 1 && section !== sections.at(-1)) sections.push(section)
    if (record.isHidden) tally.hidden += 1
    if (isStruck(record)) tally.struck += 1
    if (!isText) tally.seeCells(record.cells)
    return 'isi'
  })
  if (!listsPeople(wanted)) return fateOf
  return (record) => {
    footnotes.see(record)
    const fate = fateOf(record)
    const mayBeNoted =
      isAboutAid(wanted) && (fate !== 'isi' || records.length < MOST_KEPT || record.cells.some(mayHaveAside))
    if (fate !== 'kosong' && (mayBeNoted || record.cells.some(mayBeMarked))) records.push({ record, fate })
    return fate
  }
}

/** Adds the notes, and the rows that they are about, which the count of a long sheet has not kept or not reached. */
async function addFarNotes(one: SurveyedSheet, wanted: Columns): Promise<void> {
  const { head, records, tally } = one
  if (!head || (records.length < MOST_KEPT && !tally.isSample)) return
  const far = await findFarTexts(one)
  if (far.texts.size === 0 && !tally.isSample) return
  // a door may read only the NIK
  const at = head.names.some(isName)
    ? head.names.findIndex(isName)
    : head.headings.findIndex((judul, n) => !head.names[n] && /^nama/i.test(judul))
  const noted = await listNotedRecords(one, far, {
    names: head.names.map((name, n) => (n === at ? 'nama' : name)),
    fateOf: sectionFollower(one, wanted, head.names, () => 'isi'),
    keeps({ cells }) {
      const aside = findAside(cells[at] ?? '')
      return aside !== null && wanted.refusals?.inNote(aside, '') === true
    },
  })
  const byRow = new Map([...records, ...noted].map((judged) => [judged.record.baris, judged]))
  // a row that is kept for its mark alone is not the one that its place among these suggests
  for (const judged of records.slice(MOST_KEPT)) judged.nth = Number.NaN
  one.records = [...byRow.values()].toSorted((a, b) => a.record.baris - b.record.baris)
  one.footnotes = far.footnotes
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
