import type { FieldFaults } from '../../../platform/lib/fields/field-fault.ts'
import type { Sheet, SheetView } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import { sayFault } from '../../../core/perkara/office/form-state.ts'
import {
  listSheetFields,
  listSheetNotes,
  markLeftOut,
  offerRanges,
} from '../../../core/table/sheet-fields.ts'
import { SheetResults } from '../../../core/table/sheet-results.ts'
import { SheetWindow } from '../../../core/table/sheet-window.ts'
import { sayColumn } from '../../../core/table/table-columns.ts'
import type { Reading } from '../../../core/table/table-reading.ts'
import { checkSheet } from '../../../core/table/checks/check-sheet.ts'
import { resultOfHold } from '../../../core/table/checks/list-row-checks.ts'
import { offerLikelyAnswers } from '../../../core/table/checks/offer-likely.ts'
import { FIGURES } from '../../../core/table/checks/require-letter.ts'
import { CHECK } from '../../../core/table/checks/row-checks.ts'

/** An act's table as its sender sees it. `judge` gives the rows their results. */
export async function readSheet(
  reading: Reading,
  view: SheetView,
  judge: (results: SheetResults) => Promise<void> | void,
): Promise<Sheet> {
  const { survey, columns, choices } = reading
  const window = new SheetWindow(survey.sheets, view)
  const checked = await checkSheet(reading, window)
  const results = new SheetResults(reading, window.rows)
  results.checks.push(...checked.lines)
  await judge(results)
  for (const [row, hold] of checked.held) row.result = resultOfHold(hold)
  const fields = listSheetFields(reading)
  const page = window.toPage()
  markLeftOut(page.rows, reading)
  const checks = [
    ...offerLikelyAnswers(reading, results.checks),
    ...results.checks,
    ...listSheetNotes(reading, fields),
  ]
  return { columns, choices, fields, page, checks, ranges: offerRanges(reading) }
}

/** `<field>.<row>.<column>`, with `.@<sheet>` before the row where there are several. */
export const CELL = /^\w+(?:\.@([^.]*))?\.(\d+)\.(\w+)$/

/** Of a table that can't be stored yet, no row takes part. Those that `errors` name say why. */
export function markRefused(results: SheetResults, { wanted, answers }: Reading, errors: FieldFaults): void {
  // a typed figure must stay where it can be changed
  for (const what of FIGURES) if (answers[CHECK[what]]) results.addLetter({ [what]: null })
  const faults = Object.entries(errors).flatMap(([name, galat]) => {
    const [, lembar = '', row, column] = CELL.exec(name) ?? []
    return column ? { lembar, baris: Number(row) + 1, column, galat } : []
  })
  if (faults.length > 0 && faults.every(({ column }) => results.isAmountUnsaid(column)))
    results.addCheck(() => ({ state: 'gagal', text: say('hasil_baris.tanpa_jumlah') }))
  results.set(results.places, ({ baris, lembar }) => {
    const own = faults.filter((one) => one.baris === baris && one.lembar === lembar.replaceAll('.', ' '))
    const text = own.map(({ column, galat }) => `${sayColumn(wanted, column)}: ${sayFault(galat)}`).join('; ')
    return {
      kind: 'dilihat',
      text: text || say('hasil_baris.menunggu'),
      marks: own.map(({ column }) => column),
    }
  })
}
