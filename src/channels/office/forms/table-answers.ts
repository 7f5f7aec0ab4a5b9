import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { TABLE_PARAMETER } from '../../../core/perkara/fields.ts'
import { formatRecord, readRecord } from '../../../core/perkara/read-input.ts'
import { SKIP_WRONG } from '../../../core/table/read-table.ts'
import { ON_SHEET } from '../../../core/table/sheet-answers.ts'
import { isRangeField, takeRange } from '../../../core/table/sheet-ranges.ts'
import { UNREAD } from '../../../core/table/table-columns.ts'
import { withPlaces } from '../../../core/table/table-choose.ts'
import type { FormBody } from '../../../core/perkara/office/form-state.ts'
import {
  NEXT_VIEW,
  readView,
  type Sheet,
  type SheetCheck,
  type SheetView,
  SHOWN_VIEW,
  withPressed,
} from '../../../platform/lib/formats/table/sheet.ts'
import { DISMISSED } from '../../../core/table/checks/row-checks.ts'
import { AGREEING, SKIP } from '../../../core/table/table-sheets.ts'
import { SHAPE_CHECKS } from '../../../core/table/checks/shape-holds.ts'
import { HOLDING } from '../../../core/table/checks/ask-checks.ts'

/** A form with a table, as its sheet sent it. */
export interface TableForm {
  /** Without anything about the reading. */
  plain: FormBody
  /** With `bacaan`: the reading that the page showed; or the officer's answers, if the file must be read again. */
  body: FormBody
  /** What the officer has answered so far. */
  own: TableAnswers
  /** An answer differs from what the page showed. */
  isChanged: boolean
  wish: 'baca_lagi' | 'kembali' | null
  view: SheetView
  /** Why the range that she has filled in was not taken. */
  faults: readonly SheetCheck[]
  /** What its sender called the file; '' for a typed table. */
  name: string
}

const LONGEST_NAME = 100

/**
 * The sheet sends every column and question, so only what differs from the page is an answer. `newFile`: the name of a file that came with
 * this form, so earlier answers were about another. `query`: a programme's page names the programme and month for a file that doesn't.
 */
export function readTableForm(form: FormBody, newFile: string | undefined, query: TableAnswers): TableForm {
  const sent = withPressed(form, (name) => TABLE_PARAMETER.test(name))
  const { bacaan = '', dijawab = bacaan, tampak = '', judul_berkas = '', baca_lagi, kembali, ...rest } = sent
  const [pinned = {}, before, offered] = [bacaan, dijawab, tampak].map((text) =>
    newFile === undefined ? readRecord(String(text)) : {},
  )
  const shown = { ...pinned, ...offered }
  const fields = Object.entries(rest).filter(([name]) => name !== NEXT_VIEW && name !== SHOWN_VIEW)
  const changes = fields.flatMap(([name, value]) => {
    const answer = String(value).trim()
    const isSame = (answer || UNREAD) === (shown[name] || UNREAD)
    if (isRangeField(name)) return []
    // a wrong range is shown empty, and so taken back
    const isSaid = name in shown ? !isSame : answer !== '' || name.startsWith('rentang.')
    const isEmptied = answer === '' && !/^(semua|periksa)\./.test(name)
    return TABLE_PARAMETER.test(name) && isSaid ? [[name, isEmptied ? UNREAD : answer] as const] : []
  })
  const readsMore = changes.some(([name]) => [SKIP, AGREEING].includes(shown[name] ?? ''))
  // the page names the wrong rows before anything is stored, so it need not ask whether to skip them
  const said = {
    ...(query['program'] && { 'semua.program': query['program'] }),
    ...(query['periode'] && { 'semua.periode': query['periode'] }),
    ...withPlaces(readsMore ? withoutDismissals(before) : { ...before }),
    ...withPlaces(Object.fromEntries(changes)),
    ...HOLDING,
    ...SHAPE_CHECKS,
    keliru: SKIP_WRONG,
    saring: ON_SHEET,
  }
  const { answers: own, faults } = takeRange(sent, said)
  const plain = Object.fromEntries(fields.filter(([name]) => !TABLE_PARAMETER.test(name)))
  const wish = kembali ? 'kembali' : baca_lagi || NEXT_VIEW in sent ? 'baca_lagi' : null
  const isChanged = changes.length + faults.length > 0 || formatRecord(own) !== formatRecord(said)
  const isAsShown = !isChanged && wish === null && Object.keys(pinned).length > 0
  return {
    plain,
    body: { ...plain, bacaan: formatRecord(isAsShown ? pinned : own) },
    own,
    isChanged,
    wish,
    view: readView(sent),
    faults,
    name: (newFile ?? String(judul_berkas)).slice(0, LONGEST_NAME),
  }
}

/** A dismissal covers only the rows that took part when it was given. */
function withoutDismissals(answers: TableAnswers = {}): TableAnswers {
  return Object.fromEntries(
    Object.entries(answers).filter(([name, said]) => !name.startsWith('periksa.') || said !== DISMISSED),
  )
}

/** The hidden fields by which `readTableForm` knows what the page showed. `tampak`: the values of fields that the reading does not pin. */
export function carryTableForm(
  { plain, own, name }: TableForm,
  answers: TableAnswers,
  sheet: Sheet,
): FormBody {
  const { fields, checks, ranges } = sheet
  const offered = [...fields, ...checks.flatMap((one) => one.fields ?? []), ...(ranges?.given ?? [])]
    .map(({ parameter, jawaban, bawaan }) => [parameter, jawaban ?? bawaan ?? ''] as const)
    .filter(([parameter, value]) => value !== '' && value !== answers[parameter])
  return {
    ...plain,
    bacaan: formatRecord(answers),
    dijawab: formatRecord(own),
    tampak: formatRecord(Object.fromEntries(offered)),
    judul_berkas: name,
  }
}
