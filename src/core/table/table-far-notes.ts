import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import { explainFault } from '../../platform/lib/formats/table/table-fault.ts'
import { isSixteenDigits } from '../../platform/lib/fields/nik.ts'
import { pace } from '../../platform/lib/memory/pace.ts'
import { keepFinding } from './keep-workbook.ts'
import { Footnotes, MOST_NOTES } from './table-footnotes.ts'
import { type LaidSheet, SAMPLE } from './table-layout.ts'
import { HEADED, isRowOfData, type JudgedRecord, mentionFinder, personReader } from './table-notes.ts'
import { findPlaceKind, speaksAgainst, textOf } from './table-titles.ts'
import type { FateOf } from './table-walk.ts'

/** What a long sheet says outside its rows, down to its end. */
export interface FarTexts {
  footnotes: Footnotes
  /** Those that may be notes, by their row. */
  texts: ReadonlyMap<number, string>
}

interface NotedDoor {
  fateOf: FateOf
  /** What each cell is read as, and where `fateOf` puts the cells. */
  names: readonly string[]
  places?: readonly number[]
  /** The door wants this row, whatever the texts say. */
  keeps?(record: FileRecord): boolean
}

/** A label, a colon and the text. */
const MOST_PARTS = 3
/** So many rows are kept for one footnote, and for a first name alone. */
const MOST_ALIKE = 20_000

/** A note mostly stands under the last row, but must be known before the first. So they get a quick pass of their own. */
export async function findFarTexts(one: LaidSheet): Promise<FarTexts> {
  const { notes, texts } = await keepFinding([one.sheet], ['far texts', one.head?.last], () =>
    searchSheet(one),
  )
  const footnotes = new Footnotes()
  footnotes.notes.push(...notes)
  return { footnotes, texts }
}

async function searchSheet(one: LaidSheet): Promise<Pick<Footnotes, 'notes'> & Pick<FarTexts, 'texts'>> {
  const footnotes = new Footnotes()
  const [telling, others]: [[number, string][], [number, string][]] = [[], []]
  await visitRecords(one, (record) => {
    if (record.cells.some(isSixteenDigits)) return
    footnotes.see(record)
    const parts = record.cells.filter(Boolean)
    if (new Set(parts).size > MOST_PARTS && !HEADED.test(parts[0] ?? '')) return
    const text = textOf(record)
    const isTelling = HEADED.test(text) || speaksAgainst(text)
    if (!isTelling && (!/\p{L}/u.test(text) || record.baris <= (one.head?.last ?? 0) || findPlaceKind(text)))
      return
    const kept = isTelling ? telling : others
    if (kept.push([record.baris, structuredClone(text)]) > MOST_NOTES) kept.shift()
  })
  return { notes: footnotes.notes, texts: new Map([...telling, ...others]) }
}

/** A long sheet thinned out for `findNotes`: its beginning, its texts, and the rows that those may be about. */
export async function listNotedRecords(
  one: LaidSheet,
  { footnotes, texts }: FarTexts,
  door: NotedDoor,
): Promise<JudgedRecord[]> {
  const readPerson = personReader({ ...door, head: one.head })
  const findMention = mentionFinder([...texts.values()])
  const counts = new Map<string, number>()
  const hasRoom = (key: string | undefined): boolean => {
    if (!key) return false
    const count = counts.get(key) ?? 0
    counts.set(key, count + 1)
    return count < MOST_ALIKE
  }
  const records: JudgedRecord[] = []
  let [nth, isUnderText] = [0, false]
  await visitRecords(one, (record) => {
    const judged: JudgedRecord = { record, fate: door.fateOf(record) }
    if (judged.fate === 'kosong') return
    // the row under a text shows whether that is a title
    let isKept = records.length < SAMPLE || isUnderText || texts.has(record.baris)
    const isRow = isRowOfData(judged, door.names)
    if (isRow) {
      judged.nth = nth += 1
      const mention = findMention(readPerson(record, nth))
      isKept ||= mention === 'whole' || hasRoom(mention) || hasRoom(footnotes.find(record)?.text)
      isKept ||= door.keeps?.(record) ?? false
    }
    isUnderText = !isRow && texts.has(record.baris)
    // a cell that is not copied keeps the whole piece of the file that it was cut from
    if (isKept) records.push(structuredClone(judged))
  })
  return records
}

/** It ends where the file breaks off: the pass that reads the rows says so. */
async function visitRecords({ sheet }: LaidSheet, visit: (record: FileRecord) => void): Promise<void> {
  try {
    for await (const batch of sheet.read())
      for (const record of batch) {
        const pause = pace()
        if (pause) await pause
        visit(record)
      }
  } catch (error) {
    if (explainFault(error) === null) throw error
  }
}
