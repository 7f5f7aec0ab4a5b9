import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { hashWord } from './table-words.ts'

/** An officer's table is read with `saring=lembar`: guesses fill in what she has not said. */
export const ON_SHEET = 'lembar'
/** The same reading with its guesses spelled out. */
const PINNED = 'lembar_tetap'

/** Nobody has seen the sheet of a reading with this answer, so the office does not remember it. */
export const BY_PROGRAM = { 'periksa.pengirim': 'program' } as const

export function isByProgram(answers: TableAnswers): boolean {
  return answers['periksa.pengirim'] === BY_PROGRAM['periksa.pengirim']
}

export function isOnSheet(answers: TableAnswers): boolean {
  return answers['saring'] === ON_SHEET || answers['saring'] === PINNED
}

/** Has its sender seen what became of each row? */
export function isSeenOnSheet(answers: TableAnswers): boolean {
  return isOnSheet(answers) && !isByProgram(answers)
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
