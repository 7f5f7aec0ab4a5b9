import type { SheetCheck, SheetRow } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import type { SheetWindow } from '../sheet-window.ts'
import { openSheet } from '../table-gather.ts'
import type { Reading } from '../table-reading.ts'
import { RowTally } from '../table-tally.ts'
import { type SheetWalk, UNREAD_SHEET, walkTable } from '../table-walk.ts'
import { createRowChecks } from './act-checks.ts'
import { hasFinalStatus, sayColumn, listColumns } from '../table-columns.ts'
import { listShapeChecks, noteRecalled } from './list-shape-checks.ts'
import { recallLeftOut } from './remember-checks.ts'
import { listRowChecks } from './list-row-checks.ts'
import type { Hold } from './row-checks.ts'
import { checkStatuses } from './status-words.ts'

/**
 * One pass over an act's table, which fills `window` and runs the checks. `held`: the window's rows that they hold. Of a sheet that
 * is read as a stream, only the beginning counts, as far as the window.
 */
export async function checkSheet(
  reading: Reading,
  window: SheetWindow,
): Promise<{ lines: SheetCheck[]; held: Map<SheetRow, Hold> }> {
  const { survey, wanted } = reading
  const checks = createRowChecks(reading)
  const held = new Map<SheetRow, Hold>()
  const tally = new RowTally()
  tally.window = window
  const pass = walkTable(survey.sheets, tally, (one): SheetWalk<never> => {
    const sheet = survey.sheets.indexOf(one)
    const opened = openSheet(one, reading, [], checks)
    const seeUnread = opened ? null : checks?.watch(sheet)
    return {
      ...(opened ?? UNREAD_SHEET),
      take(record, fate) {
        seeUnread?.(record, fate)
        const hold = opened?.holds.get(record)
        const row = window.rows.at(-1)
        if (hold && row?.sheet === sheet && row.baris === record.baris) held.set(row, hold)
        return null
      },
      endsAt() {
        const isSampled = one.tally.isSample && (tally.sheets.at(-1)?.rows ?? 0) > (wanted.sampleRows ?? 0)
        const ends = window.isFull && (!checks || isSampled)
        tally.isSample ||= ends
        return ends
      },
    }
  })
  await Array.fromAsync(pass)
  if (!checks) return { lines: [], held }
  const checked = checks.toChecked()
  const { columns, answers, recalled } = reading
  const failure = hasFinalStatus(wanted, columns) ? wanted.status?.choices[0] : undefined
  const refusals = failure && wanted.refusals
  const sheet = { columns, answers, failure, refusals, label: (name: string) => sayColumn(wanted, name) }
  const lines = [
    ...listRowChecks(checked, { columns, answers, takesCards: listColumns(wanted).includes('no_kk') }),
    ...checkStatuses(reading),
    ...listShapeChecks(checked, sheet),
    ...noteRecalled(recallLeftOut(recalled, columns), sheet),
  ]
  if (tally.isSample)
    lines.unshift({ state: 'catatan', text: say('tabel.sebagian', { jumlah: checked.rows }) })
  return { lines, held }
}
