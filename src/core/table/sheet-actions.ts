import { readDateCell, readNumberCell } from '../../platform/lib/formats/table/cell-values.ts'
import type { SheetField } from '../../platform/lib/formats/table/sheet.ts'
import type { TableChoice } from '../../platform/lib/formats/table/table-question.ts'
import { say } from '../../platform/lib/language.ts'
import { isOnSheet } from './sheet-answers.ts'
import { mayAgree, valueGuesser } from './sheet-guesses.ts'
import { listRangeFields, offerLeavingOut, type RangeGift } from './sheet-ranges.ts'
import { listValueFields } from './sheet-values.ts'
import { type Columns, sayColumn } from './table-columns.ts'
import { SAMPLE } from './table-layout.ts'
import type { Chosen } from './table-reading.ts'
import { AGREEING } from './table-sheets.ts'

/** The values of an act's unread columns, on its sheet. */
export function listValueActions(chosen: Chosen): SheetField[] {
  const { wanted, columns, answers } = chosen
  if (!isOnSheet(answers)) return []
  const guess = valueGuesser(chosen)
  const agreeing = guess && mayAgree(chosen) ? [{ nilai: AGREEING, label: say('tabel.nilai.sesuai') }] : []
  return listValueFields(columns, { guess, meanings: [...agreeing, ...listStatuses(wanted)] }, answers)
}

/** The statuses that a value can give its rows. */
export function listStatuses({ status }: Columns): TableChoice[] {
  return joinChoices(status?.blank, status?.choices)
}

/** The ranges that the sender of an act's table has given something, at any door. */
export function listGivenRanges({ wanted, survey, sheets, answers }: Chosen): SheetField[] {
  const all = survey.sheets.map((one) => ({
    nama: one.sheet.nama,
    isRead: sheets.includes(one),
    last: one.sample.length < SAMPLE ? one.sample.at(-1)?.baris : undefined,
  }))
  return listRangeFields(answers, listGifts(wanted), all)
}

/** A range can get whatever all rows can. */
export function listGifts(wanted: Columns): RangeGift[] {
  const gifts = Object.entries(wanted.forAll ?? {}).map(([name, choices]): RangeGift => {
    const pilihan = joinChoices(choices, name === wanted.status?.column ? wanted.status.choices : [])
    const isValid = (value: string): boolean => {
      if (wanted.dates?.includes(name)) return readDateCell(value, 'hari') !== null
      if (wanted.amounts?.includes(name)) return readNumberCell(value, false) !== null
      return wanted.words?.[name]?.isKnown(value) ?? true
    }
    return { name, label: sayColumn(wanted, name), pilihan, ...(pilihan.length === 0 && { isValid }) }
  })
  return [...gifts, offerLeavingOut()]
}

function joinChoices(first: readonly TableChoice[] = [], second: readonly TableChoice[] = []): TableChoice[] {
  return [...new Map([...first, ...second].map((one) => [one.nilai, one])).values()]
}
