import { findMonth } from '../../../platform/lib/formats/table/cell-values.ts'
import { hashWord } from '../../../core/table/table-words.ts'
import type { Waiting } from '../account/survey-file.ts'
import { readLabels } from '../read/layout/labels.ts'

/** What spreadsheets and Setara itself call a sheet, and wards, with a number or a letter. */
const IDLE = /^((work)?sheet|lembar|lajur|usulan|hasil|rt|rw)*.?$/

/** Names of sheets, titles and notes that the last file confirmed with these columns did not have. */
export function listUnreadTitles(waiting: Waiting): string[] {
  return listTitles(waiting).filter((text) => !waiting.susunan.dipastikan?.includes(markOf(text)))
}

/** What to remember of the titles. One that made its people something else must be seen again. */
export function markTitles(waiting: Waiting): string[] {
  const isPlain = ['usulan', 'penduduk', 'desil'].includes(waiting.susunan.jawaban?.['daftar'] ?? '')
  return isPlain ? listTitles(waiting).map(markOf) : []
}

function listTitles({ layout, susunan, leftOut }: Waiting): string[] {
  const read = layout.sheets.filter((_, n) => susunan.lembar?.includes(n))
  const texts = read.flatMap(({ sheet: { nama }, head }) => {
    const rows = leftOut.rows.filter(({ lembar, fate }) => lembar === nama && /^(judul|catatan)$/.test(fate))
    const heads = rows.filter(({ baris }) => head && baris >= head.baris && baris <= head.last)
    const others = rows.map(({ text }) => text).filter((text) => heads.every((one) => one.text !== text))
    return [nama, ...others.filter((text) => !readLabels(text.split(' · ')))]
  })
  return [...new Set(texts)].filter((text) => !IDLE.test(withoutDates(text)))
}

function markOf(text: string): string {
  return `judul.${hashWord(withoutDates(text))}`
}

/** Next month's list has the same title. */
function withoutDates(text: string): string {
  const words = text.toLowerCase().split(/\P{L}+/u)
  return words.filter((word) => findMonth(word) === 0).join('')
}
