import { isWordColumn } from '../read/values/word-columns.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Asking } from './doubt.ts'
import { listDoubtedColumns } from './fill-columns.ts'
import { fillEmpty } from './fill-empty.ts'
import { guessByRegister } from './fill-registered.ts'
import type { Clue } from './guess-columns.ts'

/** The sheet marks these as guesses. */
const GUESSED: readonly Clue[] = ['isi', 'dua', 'mirip']

/**
 * The places of the columns that this file's cells or the register decided, and that the sender has left so. The next file with
 * these headings may hold something else there.
 */
export async function listUntouchedColumns(run: ImporRun, said: Asking): Promise<number[]> {
  const { guess, layout } = said
  const { kolom, kata, dipastikan = [] } = said.susunan
  // a form sends every column, so only guessing again tells a default from a choice
  const found = await guessByRegister(run, { ...said, susunan: guess.susunan })
  const emptied = fillEmpty(said)
  // the sheet had left these unread, so she has chosen what was guessed
  const blank = listDoubtedColumns(said).flatMap(({ column, filled }) => (filled ? [] : column.place))
  return kolom.flatMap((one, n) => {
    if (emptied[`kolom.${n}`] === one) return n
    const hasWords = isWordColumn(one) && Object.keys(kata?.[one] ?? {}).length > 0
    if (hasWords || dipastikan.includes(`kolom.${n}`)) return []
    if (one !== guess.susunan.kolom[n]) return found?.[`kolom.${n}`] === one ? n : []
    if (one !== '' && blank.includes(n)) return []
    const headed = guess.named?.columns[n]?.as ?? layout.names[n] ?? ''
    const isOverruled = headed !== '' && headed !== one
    return isOverruled || GUESSED.includes(guess.clues[n] ?? '') ? n : []
  })
}
