import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { Head, NameOf } from '../../platform/lib/formats/table/table-head.ts'
import type { RowKind } from '../../platform/lib/formats/table/table-rows.ts'
import type { RowFate } from '../../platform/lib/formats/table/table-account.ts'
import { Outline, type Title } from './table-outline.ts'
import type { SurveyedSheet } from './table-survey.ts'
import { findLoneText, findPlaceKind, speaksAgainst, withoutCounter } from './table-titles.ts'
import { type Columns, listsPeople, namer } from './table-columns.ts'
import { type FateOf, matchHead, rowFollower } from './table-walk.ts'
import { NO_HEAD } from './table-layout.ts'

/** The rows under a text that stands alone within a list. `baris` is 0 for what stands above the head. */
export interface Section {
  baris: number
  text: string
  rows: number
  /** Its people get nothing, by its own title or by one that it is a part of. */
  isAgainst: boolean
}

const LONGEST_TEXT = 200
/** A remark about the whole list, or a reference without its other cells. */
const NO_TITLE = /^(catatan|nb|note)\b|^[^\s\d]*\d\S{7,}$/i
/** "Aktif dan nonaktif" has both kinds of people. */
const BOTH_SIDES =
  /(?<!(?:tidak|tdk|tak|non|belum)[ -])\b(?:aktif|diterima|layak|lolos|berhasil|sukses)(?: dan | ?& ?)/i

/**
 * Follows an act's sheet, whose columns are read as `names`. An act's rows have numbers, so a doubtful title begins a section too.
 * `isText`: the row has only words, where its running number would stand, or on a page its NIK.
 */
export function sectionFollower(
  one: Pick<SurveyedSheet, 'head' | 'sample' | 'label' | 'isShown'>,
  wanted: Columns,
  names: string[],
  sift: (record: FileRecord, section: Section, isText: boolean) => RowFate,
): FateOf {
  // the survey's head, so that the sections are those that were asked about
  const head = one.head ?? NO_HEAD
  // a list of places or of interviews moves no aid, and may have rows with one text
  const hasPeople = listsPeople(wanted)
  const label = hasPeople ? one.label : ''
  const outline = new Outline(head, one.sample, {
    isTelling: speaksAgainst,
    maySumUp: () => one.isShown,
  })
  let section: Section = { baris: 0, text: label, rows: 0, isAgainst: isAgainstAll(label) }
  let title: Title | null = null
  const takeTitle = (record: FileRecord, kind: RowKind): boolean => {
    title = hasPeople ? outline.find(record, kind) : null
    if (!title || NO_TITLE.test(title.text)) return false
    const { baris, text } = title
    const [place, isOut] = [findPlaceKind(text), speaksAgainst(text)]
    // the list's own title is judged by the door's `against`
    const isOfList = baris <= head.last && (isOut ? withoutCounter(text) === text : place === null)
    if (isOfList || !outline.take(title)) return false
    const isAgainst = (outline.heading?.text ?? label).split('; ').some(isAgainstAll)
    const isIdle =
      !isOut && isAgainst === section.isAgainst && (baris <= head.last || /^r[tw]$/.test(place ?? ''))
    const isStacked = section.baris > 0 && section.rows === 0 && (isAgainst || !section.isAgainst)
    const opened = isStacked ? { baris: section.baris, text: `${section.text}; ${text}` } : title
    if (!isIdle)
      section = { baris: opened.baris, text: opened.text.slice(0, LONGEST_TEXT), rows: 0, isAgainst }
    return isOut || (isAgainst && title.doubt !== 'cell') || (place !== null && !title.doubt)
  }
  const nameOf = namer(wanted)
  const chosen = { ...head, names }
  return rowFollower(chosen, {
    places: null,
    width: head.headings.length,
    findPlaces: (cells) => findReordered(head, cells, nameOf),
    takeTitle,
    sift(record) {
      if (title?.baris !== record.baris) {
        outline.enter()
        section.rows += 1
      }
      const lone = title?.baris === record.baris && findLoneText(record, names)
      const isText = lone
        ? lone.at === outline.running || (one.isShown && isInPlaceOfNumber(lone, head))
        : false
      return sift(record, section, isText)
    },
  })
}

/** In a list of nothing but numbers, "belum ada" stands for somebody, and only a counter shows a title. */
function isInPlaceOfNumber(
  { text, at, counter }: { text: string; at: number; counter: string },
  { names, headings }: Head,
): boolean {
  if (!/^(nik|no_kk)$/.test(names[at] ?? '') || /\d/.test(counter) || /\d{5}/.test(text)) return false
  return withoutCounter(text) !== text || headings.filter(Boolean).length > 2
}

function isAgainstAll(title: string): boolean {
  return speaksAgainst(title) && !BOTH_SIDES.test(title)
}

/** Only a table with the same columns goes on with the list: another column may say why its people get nothing. */
function findReordered(
  head: Head,
  cells: readonly string[],
  nameOf: NameOf<string>,
): number[] | null | undefined {
  const places = matchHead(head, cells, nameOf)
  const own = places.filter((_, n) => cells[n]?.trim())
  if (own.includes(-1) || own.length < 2 || head.headings.some((text, at) => text && !own.includes(at)))
    return undefined
  return own.every((at) => places[at] === at) ? null : places
}
