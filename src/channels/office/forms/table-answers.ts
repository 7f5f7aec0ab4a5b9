import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { TABLE_PARAMETER } from '../../../core/perkara/fields.ts'
import { formatRecord, readRecord } from '../../../core/perkara/read-input.ts'
import { SKIP_WRONG } from '../../../core/table/read-table.ts'
import { UNREAD } from '../../../core/table/table-columns.ts'
import { withPlaces } from '../../../core/table/table-choose.ts'
import type { FormBody } from '../../../core/perkara/office/form-state.ts'

/** A form with a table, as its chooser sent it. */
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
}

/**
 * The chooser sends every column and question, so only what differs from the page is an answer. `isNewFile`: earlier answers were
 * about another file. `query`: a programme's page names the programme and month for a file that doesn't.
 */
export function readTableForm(sent: FormBody, isNewFile: boolean, query: TableAnswers): TableForm {
  const { bacaan = '', dijawab = bacaan, baca_lagi, kembali, ...rest } = sent
  const [shown = {}, before] = [bacaan, dijawab].map((text) => (isNewFile ? {} : readRecord(String(text))))
  const fields = Object.entries(rest)
  const changes = fields.flatMap(([name, value]) => {
    const answer = String(value).trim()
    const isSame = (answer || UNREAD) === (shown[name] ?? UNREAD)
    const isSaid = name in shown ? !isSame : answer !== ''
    const isEmptied = answer === '' && !name.startsWith('semua.')
    return TABLE_PARAMETER.test(name) && isSaid ? [[name, isEmptied ? UNREAD : answer] as const] : []
  })
  // the page names the wrong rows before anything is stored, so it need not ask whether to skip them
  const own = {
    ...(query['program'] && { 'semua.program': query['program'] }),
    ...(query['periode'] && { 'semua.periode': query['periode'] }),
    ...withPlaces({ ...before }),
    ...withPlaces(Object.fromEntries(changes)),
    keliru: SKIP_WRONG,
    saring: 'tanya',
  }
  const plain = Object.fromEntries(fields.filter(([name]) => !TABLE_PARAMETER.test(name)))
  const wish = kembali ? 'kembali' : baca_lagi ? 'baca_lagi' : null
  const isChanged = changes.length > 0
  const isAsShown = !isChanged && wish === null && Object.keys(shown).length > 0
  return { plain, body: { ...plain, bacaan: formatRecord(isAsShown ? shown : own) }, own, isChanged, wish }
}
