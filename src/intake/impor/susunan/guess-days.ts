import { isBirthOf } from '../../../core/table/checks/pair-columns.ts'
import { isDay } from '../read/check-rows.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import { titleOf } from '../read/layout/sheet-rows.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import { isGone, readTitle } from '../read/layout/titles.ts'
import { readGoneCell, saysCame } from '../read/values/gone-remarks.ts'
import { type Column, isMostly } from './column.ts'

const MOST_JUDGED = 50

/** Finds the unread columns that may have the days of deaths, by their cells. A single one is read. */
export function withDaysOfDeath(susunan: Susunan, layout: Layout, columns: readonly Column[]): Susunan {
  const { kolom, pintu, jenis } = susunan
  if (pintu !== 'register' || kolom.includes('tanggal_meninggal')) return susunan
  const { headings, names, sheets } = layout
  const nikList = columns[kolom.indexOf('nik')]?.cells ?? []
  const subjects = sheets.map((one) => readTitle(titleOf(one)) ?? readTitle(one.sheet.nama))
  const isOfEvents = jenis === 'pergi' || subjects.some((one) => isGone(one) && one !== 'pindah')
  const isEvent = (n: number): boolean => {
    const cells = columns.map((one) => one.cells[n] ?? '')
    return cells.some((cell, at) => readGoneCell(cell, headings[at])) || saysCame(cells, headings)
  }
  const dated = columns.flatMap(({ cells }, at) => {
    const filled = [...cells.entries()].filter(([, cell]) => /[1-9]/.test(cell)).slice(0, MOST_JUDGED)
    // a bare number may be a spreadsheet's day, but a postal code too
    if (kolom[at] || names[at] || !isMostly(filled, ([, cell]) => cell.length > 5 && isDay(cell))) return []
    if (isMostly(filled, ([n, cell]) => isBirthOf(cell, nikList[n] ?? '') === true)) return []
    return isOfEvents || isMostly(filled, ([n]) => isEvent(n)) ? at : []
  })
  // under "Meninggal" or "Pindah" the date is the news itself, which reading it as a mere day would lose
  const newsOf = (at: number) => readGoneCell(columns[at]?.filled[0], headings[at])
  const kolom_hari = dated.filter((at) => !['meninggal', 'pindah'].includes(newsOf(at) ?? ''))
  const deaths = dated.filter((at) => newsOf(at) === 'meninggal')
  const [only = -1] = deaths.length === 1 ? deaths : kolom_hari.length === 1 ? kolom_hari : []
  return { ...susunan, kolom_hari, kolom: only < 0 ? kolom : kolom.with(only, 'tanggal_meninggal') }
}
