import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { hashWord } from './table-words.ts'

/** A page sends `saring=lembar`: its sender sees the sheet, so guesses fill in what she has not said. */
export const ON_SHEET = 'lembar'
/** The same reading with its guesses spelled out. */
const PINNED = 'lembar_tetap'

export function isOnSheet(answers: TableAnswers): boolean {
  return answers['saring'] === ON_SHEET || answers['saring'] === PINNED
}

/** The sender's own answers. A guess that she has left as it was settles no doubt, and no layout keeps it. */
export function listSaid(answers: TableAnswers): TableAnswers {
  if (answers['saring'] !== PINNED) return answers
  return Object.fromEntries(
    Object.entries(answers).filter(([name]) => !mayBeGuessed(name) || markOf(name) in answers),
  )
}

/** What is pinned beside the answers of a sheet, so that `listSaid` can tell them from its guesses. */
export function markSaid(said: TableAnswers): TableAnswers {
  const marks = Object.keys(said)
    .filter(mayBeGuessed)
    .map((name) => [markOf(name), 'ya'])
  return { ...Object.fromEntries(marks), saring: PINNED }
}

function mayBeGuessed(parameter: string): boolean {
  return /^(kolom|saring|bagian)\./.test(parameter)
}

function markOf(parameter: string): string {
  return `semua.dijawab.${hashWord(parameter)}`
}
