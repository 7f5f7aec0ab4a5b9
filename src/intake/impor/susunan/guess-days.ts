import { judgeDateOrder } from '../../../platform/lib/formats/table/cell-values.ts'
import { isBirthOf } from '../../../core/table/checks/pair-columns.ts'
import { SAMPLE } from '../../../core/table/table-layout.ts'
import { isDay } from '../read/check-rows.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import { titleOf } from '../read/layout/sheet-rows.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import { isGone, readTitle } from '../read/layout/titles.ts'
import { withoutPlace } from '../read/values/birth-cell.ts'
import { readGoneCell, saysCame } from '../../../core/table/vocabulary/gone-remarks.ts'
import { type Column, isMostly } from './column.ts'

const MOST_JUDGED = 50

/** Finds the unread columns that may have the days of deaths, by their cells. A single one is read. */
export function withDaysOfDeath(susunan: Susunan, layout: Layout, columns: readonly Column[]): Susunan {
  const { pintu, jenis } = susunan
  if (pintu !== 'register' || susunan.kolom.includes('tanggal_meninggal')) return susunan
  const { headings, names, sheets } = layout
  const nikList = columns[susunan.kolom.indexOf('nik')]?.cells ?? []
  const subjects = sheets.map((one) => readTitle(titleOf(one)) ?? readTitle(one.sheet.nama))
  const isOfEvents = jenis === 'pergi' || subjects.some((one) => isGone(one) && one !== 'pindah')
  const isEvent = (n: number): boolean => {
    const cells = columns.map((one) => one.cells[n] ?? '')
    return cells.some((cell, at) => readGoneCell(cell, headings[at])) || saysCame(cells, headings)
  }
  const isPlaced = columns.map(
    (column, at) =>
      !names[at] &&
      (susunan.kolom[at] === 'tempat_tanggal_lahir' ||
        (!susunan.kolom[at] && isGone(readTitle(column.judul)))) &&
      holdsPlacedEvents(column, isOfEvents ? nikList : []),
  )
  const kolom = susunan.kolom.map((one, at) => (isPlaced[at] ? '' : one))
  const urutan = columns.map(({ distinct }, at) =>
    isPlaced[at] ? judgeDateOrder(distinct.map(withoutPlace)) : (susunan.urutan?.[at] ?? null),
  )
  const dated = columns.flatMap((column, at) => {
    const cells = isPlaced[at] ? column.cells.map(withoutPlace) : column.cells
    const filled = [...cells.entries()].filter(([, cell]) => /[1-9]/.test(cell)).slice(0, MOST_JUDGED)
    // a bare number may be a spreadsheet's day, but a postal code too
    if (kolom[at] || names[at] || !isMostly(filled, ([, cell]) => cell.length > 5 && isDay(cell))) return []
    if (isMostly(filled, ([n, cell]) => isBirthOf(cell, nikList[n] ?? '') === true)) return []
    return isOfEvents || isMostly(filled, ([n]) => isEvent(n)) ? at : []
  })
  // under "Meninggal" or "Pindah" the date is the news itself, which reading it as a mere day would lose
  const newsOf = (at: number) => readGoneCell(columns[at]?.filled[0], headings[at])
  const moves = dated.filter((at) => newsOf(at) === 'pindah' && datesEveryRow(at, susunan, layout, columns))
  const kolom_hari = dated.filter(
    (at) => moves.includes(at) || !['meninggal', 'pindah'].includes(newsOf(at) ?? ''),
  )
  const deaths = dated.filter((at) => newsOf(at) === 'meninggal')
  const ofDead = kolom_hari.filter((at) => isOnlyForDead(at, columns, headings))
  const [only = -1] = [deaths, moves, kolom_hari, ofDead].find(({ length }) => length === 1) ?? []
  return { ...susunan, urutan, kolom_hari, kolom: only < 0 ? kolom : kolom.with(only, 'tanggal_meninggal') }
}

/** True for a short list of people who left, with no deaths or statuses, in which this column dates every row. */
function datesEveryRow(
  at: number,
  { jenis, kolom }: Susunan,
  layout: Layout,
  columns: readonly Column[],
): boolean {
  const isWhole = layout.sheets.every(({ sample }) => sample.length < SAMPLE)
  const namesEvents = columns.some(
    ({ distinct, judul }, n) =>
      n !== at && distinct.some((cell) => readGoneCell(cell, judul) === 'meninggal'),
  )
  return (
    jenis === 'pergi' &&
    isWhole &&
    !namesEvents &&
    !kolom.includes('status_dasar') &&
    (columns[at]?.cells.every(isDay) ?? false)
  )
}

/** A book of changes may have a column of days for each kind of event. */
function isOnlyForDead(at: number, columns: readonly Column[], headings: readonly string[]): boolean {
  const isDead = (n: number): boolean =>
    columns.some(({ cells }, other) => readGoneCell(cells[n], headings[other]) === 'meninggal')
  return columns[at]?.cells.every((cell, n) => !/[1-9]/.test(cell) || isDead(n)) ?? false
}

/** A place with a date passes for a birth, unless its heading or the NIKs deny that. Words for an event are no place. */
function holdsPlacedEvents({ judul, cells, distinct }: Column, nikList: readonly string[]): boolean {
  if (distinct.some((cell) => readGoneCell(cell))) return false
  const votes = cells.flatMap((cell, n) => isBirthOf(withoutPlace(cell), nikList[n] ?? '') ?? [])
  return isGone(readTitle(judul)) || isMostly(votes, (isBirth) => !isBirth)
}
