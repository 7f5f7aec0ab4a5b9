import type { FileRecord } from '../../platform/lib/formats/csv-file.ts'
import type { Head } from '../../platform/lib/formats/table-head.ts'
import type { RowKind } from '../../platform/lib/formats/table-rows.ts'
import {
  findLoneText,
  findPlaceKind,
  PAGE_NOTE,
  speaksAgainst,
  textOf,
  withoutCounter,
  findRunning,
  findTitleBeside,
} from './table-titles.ts'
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

/** Returns a function that gives the section of each record of a sheet, in their order. `top`: the sheet's name, if it counts. */
export function sectionFollower(
  head: Head,
  top: string,
  { columns }: Pick<Columns, 'columns'>,
): (record: FileRecord, kind: RowKind) => Section {
  const { names, last } = head
  const running = findRunning(head)
  let current: Section = { baris: 0, text: top, rows: 0, isAgainst: speaksAgainst(top) }
  // a list of places or of interviews moves no aid, and may have rows with one text
  if (!columns.includes('nik') && !columns.includes('no_kk')) return () => NONE
  // "Meninggal", and right under it "Desa A": the next village is a part of it too
  let hasPlaces = current.isAgainst
  return (record, kind) => {
    const { baris, cells } = record
    const mayBeTitle = kind !== 'jumlah' && !cells.some((cell) => cell.length === 16 && /^\d+$/.test(cell))
    const beside = mayBeTitle && kind === 'isi' && findTitleBeside(record, names, running)
    const lone = beside
      ? { at: -1, counter: '' }
      : mayBeTitle && kind !== 'tanda_tangan' && findLoneText(record, names)
    if (!lone) {
      if (kind === 'isi') current.rows += 1
      return current
    }
    const text = textOf(record)
    const [place, isAgainst] = [findPlaceKind(text), speaksAgainst(text)]
    const isLettered = withoutCounter(text) !== text
    const mayBeName =
      kind === 'isi' && (/^(nama|alamat|ket)/.test(names[lone.at] ?? '') || lone.at > 2) && place === null
    const isIdle = !isAgainst && (/^r[tw]$/.test(place ?? '') || baris <= last)
    if (isIdle || PAGE_NOTE.test(text) || NO_TITLE.test(text)) return current
    if ((kind === 'judul' && !isLettered) || (mayBeName && /\d/.test(lone.counter))) return current
    if (current.baris > 0 && current.rows === 0 && (place !== null || !isLettered)) {
      hasPlaces ||= current.isAgainst && place !== null
      current.text = `${current.text}; ${text}`.slice(0, LONGEST_TEXT)
      current.isAgainst ||= isAgainst
      return current
    }
    const isPart = place === null ? mayBeName && !isLettered : hasPlaces
    hasPlaces &&= isPart
    current = {
      baris,
      text: text.slice(0, LONGEST_TEXT),
      rows: 0,
      isAgainst: isAgainst || (isPart && current.isAgainst),
    }
    return current
  }
}
