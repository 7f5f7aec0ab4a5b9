import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { Head } from '../../platform/lib/formats/table/table-head.ts'
import { type RowKind, rowJudge } from '../../platform/lib/formats/table/table-rows.ts'
import { Outline } from './table-outline.ts'
import type { SurveyedSheet } from './table-survey.ts'
import { findPlaceKind, speaksAgainst, withoutCounter } from './table-titles.ts'
import type { Columns } from './table-columns.ts'

/** The rows under a text that stands alone within a list. `baris` is 0 for what stands above the head. */
export interface Section {
  baris: number
  text: string
  rows: number
  /** Its people get nothing, by its own title or by one that it is a part of. */
  isAgainst: boolean
}

const NONE: Section = { baris: 0, text: '', rows: 0, isAgainst: false }
const LONGEST_TEXT = 200
/** A remark about the whole list, or a reference without its other cells. */
const NO_TITLE = /^(catatan|nb|note)\b|^\S*\d\S{7,}$/i

/**
 * Returns a function that gives the kind and the section of each record of an act's sheet, in their order. An act's rows have numbers,
 * so a doubtful title begins a section too.
 */
export function sectionFollower(
  head: Head,
  { sample, label }: Pick<SurveyedSheet, 'sample' | 'label'>,
  { columns }: Pick<Columns, 'columns'>,
  names: string[] = head.names,
): (record: FileRecord) => { kind: RowKind; section: Section } {
  const judge = rowJudge({ ...head, names })
  // a list of places or of interviews moves no aid, and may have rows with one text
  if (!columns.includes('nik') && !columns.includes('no_kk'))
    return (record) => ({ kind: judge(record), section: NONE })
  const outline = new Outline(head, sample, { isTelling: speaksAgainst })
  let section: Section = { baris: 0, text: label, rows: 0, isAgainst: speaksAgainst(label) }
  return (record) => {
    const kind = judge(record)
    const title = outline.find(record, kind)
    if (!title && kind === 'isi') {
      outline.enter()
      section.rows += 1
    }
    if (!title || NO_TITLE.test(title.text)) return { kind, section }
    const { baris, text } = title
    const [place, isOut] = [findPlaceKind(text), speaksAgainst(text)]
    // the list's own title is judged by the door's `against`
    const isOfList = baris <= head.last && (isOut ? withoutCounter(text) === text : place === null)
    if (isOfList || !outline.take(title)) return { kind, section }
    const isAgainst = (outline.heading?.text ?? label).split('; ').some(speaksAgainst)
    const isIdle =
      !isOut && isAgainst === section.isAgainst && (baris <= head.last || /^r[tw]$/.test(place ?? ''))
    const isStacked = section.baris > 0 && section.rows === 0 && (isAgainst || !section.isAgainst)
    const opened = isStacked ? { baris: section.baris, text: `${section.text}; ${text}` } : title
    if (!isIdle)
      section = { baris: opened.baris, text: opened.text.slice(0, LONGEST_TEXT), rows: 0, isAgainst }
    const isNoRow = isOut || (isAgainst && title.doubt !== 'cell') || (place !== null && !title.doubt)
    return { kind: kind === 'isi' && isNoRow ? 'judul' : kind, section }
  }
}
