import type { SheetButton } from '../../../platform/lib/formats/table/sheet.ts'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../../platform/lib/language.ts'
import { tellColumn } from '../table-choose.ts'

/** The button that reads a column as `name`, which the page calls `kolom`. `also`: other answers that go with it. */
export function offerReadingAs(
  column: ChosenColumn,
  name: string,
  kolom: string,
  also: TableAnswers = {},
): SheetButton {
  const label = say('periksa_lembar.kolom.baca', { judul: tellColumn(column), kolom })
  return { label, sets: { ...also, [`kolom.${column.place}`]: name } }
}
