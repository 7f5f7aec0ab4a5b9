import { readDateCell } from '../../../platform/lib/formats/table/cell-values.ts'
import { findLayout } from '../../../platform/lib/formats/table/named-layout.ts'
import type { SheetField } from '../../../platform/lib/formats/table/sheet.ts'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { isMeasure, statesFact } from '../fact-columns.ts'
import { mayBeAmount, OF_PAYER } from '../sheet-guesses.ts'
import { listDividing } from '../sheet-values.ts'
import { findLacking, hasFinalStatus, isAboutAid, isVerdict, listsPeople } from '../table-columns.ts'
import { isRupiah, OF_BALANCE } from '../table-likeness.ts'
import type { Chosen, ReadColumn } from '../table-reading.ts'
import {
  doubtLacking,
  doubtPairs,
  doubtValues,
  type LackingColumn,
  type ShapedSheet,
} from './doubt-shapes.ts'
import { holdsBirths, sampleColumns } from './pair-columns.ts'
import type { Recalled } from './remember-checks.ts'
import type { ShapeHold } from './shape-holds.ts'
import { doubtStatuses } from './status-words.ts'

/** What the shape of an act's table says against its reading. `fields`: those of its unread values. */
export function doubtActShapes(
  chosen: Chosen,
  fields: readonly SheetField[],
  { said, recalled }: { said: TableAnswers; recalled: Recalled },
): ShapeHold[] {
  const { wanted, survey, columns } = chosen
  if (!listsPeople(wanted)) return []
  const named = wanted.door && findLayout(wanted.door, survey.headings)
  const explained = columns.flatMap(({ place }) => (named?.columns[place] ? place : []))
  const sheet: ShapedSheet = { layout: survey, columns, said, recalled, explained }
  // a column that is asked about already, or that she has left unread herself, needs no check
  const free = columns.filter(
    (one) => !(`kolom.${one.place}` in said) && !mayBeAmount(one, chosen) && !OF_BALANCE.test(one.judul),
  )
  return [
    ...doubtPairs(sheet),
    ...doubtStatuses(sheet, chosen),
    ...doubtLacking({ ...sheet, columns: free }, listLackingShapes(chosen)).filter(
      (one) => !isBirth(one, chosen),
    ),
    ...(isAboutAid(wanted) ? doubtActValues(sheet, chosen, fields) : []),
  ]
}

/** Nobody is paid on the day of their birth. */
function isBirth({ place }: ShapeHold, { survey, columns }: Chosen): boolean {
  const names = survey.headings.map((_, n) => columns.find((one) => one.place === n)?.sebagai ?? '')
  return holdsBirths(sampleColumns(survey, names), place)
}

function listLackingShapes({ wanted, columns }: Chosen): LackingColumn[] {
  const names = columns.map(({ sebagai }) => sebagai)
  const days = findLacking(wanted, names).filter((one) => wanted.dates?.includes(one))
  const amounts = (wanted.amounts ?? []).filter((one) => !names.includes(one))
  const isDay = (text: string): boolean =>
    (readDateCell(text, 'hari') ?? readDateCell(text, 'bulan')) !== null
  return [
    ...days.map((one) => ({ names: [one], fits: isDay })),
    ...amounts.map((one) => ({ names: [one], fits: isRupiah })),
  ]
}

function doubtActValues(sheet: ShapedSheet, chosen: Chosen, fields: readonly SheetField[]): ShapeHold[] {
  const { wanted, columns } = chosen
  const mayBeStatus = ({ doubts }: ReadColumn): boolean =>
    doubts.some((name) => name === wanted.status?.column || isVerdict(wanted, name))
  const isAgainst = (column: ChosenColumn, text: string): boolean =>
    hasFinalStatus(wanted, columns) && (wanted.refusals?.inColumn(column.judul)(text) ?? false)
  // "0 kali" may say that nothing was collected
  const mayDecide = (one: ChosenColumn): boolean => isMeasure(one) || !statesFact(one)
  const dividing = [...listDividing(columns).filter(mayDecide), ...columns.filter(mayBeStatus)]
  return doubtValues(sheet, {
    dividing: dividing.filter(({ judul }) => !OF_PAYER.test(judul)),
    fields,
    isAgainst,
    isUnderstood: ({ judul }, text) => wanted.knowsRemark?.(text, judul) ?? false,
  })
}
