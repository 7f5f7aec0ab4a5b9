import { isFullTanggal } from '../../../platform/lib/date.ts'
import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import { joinBirth, readBirth } from '../read/values/birth-cell.ts'
import { birthIn, type Column, isMostly } from './column.ts'

/** Where day, month and year stand among three neighbours. */
const ORDERS = [
  [0, 1, 2],
  [2, 1, 0],
  [1, 0, 2],
]
/** A merged heading leaves the second and the third without one. */
const HEADINGS = [/tgl|tg$|tanggal|hari|hr$|dd$|lahir$/, /bl|bulan|mm$|^$/, /th|tahun|yy$|^$/]
const OF_BIRTH = /lahir|lhr/
const OF_OTHER = /ayah|ibu|suami|iste?ri|pasangan|anak|wali|kepala|krt|kk/

/**
 * The places of day, month and year of birth, where each has its own column; else none. "Tgl", "Bln" and "Thn" may be any
 * date, so a heading must speak of the birth, or the NIKs must have the same days.
 */
export function findBirthParts(
  columns: readonly Column[],
  nik: Column | undefined,
  thisYear: number,
): number[] {
  const candidates = columns.flatMap((_, first) => ORDERS.map((order) => order.map((n) => first + n)))
  const isBirth = (places: readonly number[]) => {
    const parts = places.flatMap((at) => columns[at] ?? [])
    const keys = parts.map(({ judul }) => headingKey(judul))
    if (!HEADINGS.every((heading, n) => heading.test(keys[n] ?? '?'))) return false
    const dates = (parts[0]?.cells ?? []).flatMap((day, row) => {
      if (/^0*$/.test(day)) return []
      const date = readBirth(joinBirth(parts.map(({ cells }) => cells[row] ?? '')), { thisYear })
      return [{ date, inNik: birthIn(nik?.cells[row]) }]
    })
    if (!isMostly(dates, ({ date }) => isFullTanggal(date))) return false
    if (OF_BIRTH.test(keys.join()) && !OF_OTHER.test(keys.join())) return true
    const withNik = dates.filter(({ inNik }) => inNik !== null)
    return isMostly(withNik, ({ date, inNik }) => date % 10_000 === inNik)
  }
  return candidates.find(isBirth) ?? []
}
