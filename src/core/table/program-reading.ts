import { TableProblem } from '../../platform/lib/formats/table/table-problem.ts'
import type { TableAnswers, TableQuestion } from '../../platform/lib/formats/table/table-question.ts'
import { askChecks, HOLDING, withButtons, withUnreadSettled } from './checks/ask-checks.ts'
import { checkSheet } from './checks/check-sheet.ts'
import { SHAPE_CHECKS } from './checks/shape-holds.ts'
import { BY_PROGRAM, ON_SHEET } from './sheet-answers.ts'
import { SheetWindow } from './sheet-window.ts'
import { UNREAD } from './table-columns.ts'
import { listLacking, type Reading } from './table-reading.ts'

type Open = (bacaan: TableAnswers) => Promise<Reading | null>

/**
 * The answers with which an officer's program has an act's table read as its page would; null when no table was sent. Problem
 * masukan.tidak_sah, with the questions, while a check fails.
 */
export async function answerAsSheet(
  field: string,
  sent: TableAnswers,
  open: Open,
): Promise<TableAnswers | null> {
  const said = withButtons(sent)
  const bacaan = { saring: ON_SHEET, ...SHAPE_CHECKS, ...withUnreadSettled(said), ...HOLDING, ...BY_PROGRAM }
  const reading = await open(bacaan)
  if (!reading) return null
  // the act itself names the columns that are missing
  if (listLacking(reading).length > 0) return bacaan
  const { lines } = await checkSheet(reading, new SheetWindow(reading.survey.sheets, { from: 1 }))
  const unseen = askUnseen(reading)
  const asked = unseen.length > 0 ? unseen : askChecks(lines, said)
  if (asked.length === 0) return bacaan
  const others = reading.questions.filter((one) =>
    asked.every(({ parameter }) => parameter !== one.parameter),
  )
  throw new TableProblem({ [field]: 'galat.tabel_bertanya' }, [...asked, ...others])
}

/** Where a sheet only warns, as of an unread column that may start or stop aid, a program is asked. What the sheet has found out stands. */
function askUnseen(reading: Reading): TableQuestion[] {
  const isFound = ({ parameter }: TableQuestion): boolean =>
    /^(kolom|semua)\./.test(parameter) && (reading.answers[parameter] || UNREAD) !== UNREAD
  return reading.listUnasked('').filter((one) => !isFound(one))
}
