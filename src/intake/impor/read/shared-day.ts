import type { Layout } from './layout/lay-out.ts'
import type { Susunan } from './layout/susunan.ts'
import { isGone, readTitle } from './layout/titles.ts'
import { readGoneCell, saysCame } from './values/gone-remarks.ts'

/**
 * A book of changes has one column of days for all its events. When that is read as the day of death, the returned function empties it
 * for those who moved, came or were born. `meaning`: what is answered about the row. Null under a heading that speaks of death.
 */
export function sharedDayStep(
  { kolom, kolom_hari, teliti, jawaban = {} }: Susunan,
  { headings, names }: Layout,
): ((cells: string[], meaning: string) => void) | null {
  const at = kolom.indexOf('tanggal_meninggal')
  const isOfDeath = names[at] === 'tanggal_meninggal' || readTitle(headings[at] ?? '') === 'meninggal'
  if (!teliti || at < 0 || isOfDeath || kolom_hari?.includes(at)) return null
  const areDeadApart = Object.entries(jawaban).some(
    ([name, said]) => /^(bagian|saring)/.test(name) && isGone(said),
  )
  return (cells, meaning) => {
    const said = [...cells.map((cell, n) => readGoneCell(cell, headings[n])), meaning]
    const event = said.find((one) => one === 'meninggal' || one === 'pindah')
    const isOther = event ? event === 'pindah' : areDeadApart || saysCame(cells, headings)
    if (isOther && cells[at]) cells[at] = ''
  }
}
