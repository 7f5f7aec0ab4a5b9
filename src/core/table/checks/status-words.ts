import { joinButtons, type SheetButton, type SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import type { ChosenColumn, Word } from '../../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../../platform/lib/language.ts'
import { listStatuses } from '../sheet-actions.ts'
import { listDividing } from '../sheet-values.ts'
import { quoteWords, tellColumn } from '../table-choose.ts'
import { type Columns, sayColumn } from '../table-columns.ts'
import type { Chosen, ReadColumn } from '../table-reading.ts'
import { speaksAgainst } from '../table-titles.ts'
import { hashWord, wordParameter, wordReader } from '../table-words.ts'
import type { ShapedSheet } from './doubt-shapes.ts'
import { offerReadingAs } from './offer-reading.ts'
import { isRecalled } from './remember-checks.ts'
import { DISMISSED } from './row-checks.ts'
import { isUnknownStatus, listShapeHolds, SHAPE_ANSWER, type ShapeHold, UNKNOWN } from './shape-holds.ts'

/** The next words get their buttons once these are answered. */
const MOST_ANSWERED = 3

function findStatusColumn({ wanted, columns }: Chosen): ReadColumn | undefined {
  return columns.find(({ sebagai }) => wanted.isStatusFinal && sebagai === wanted.status?.column)
}

/** The statuses of a report that have no meaning yet. One that tells of a failure is rightly kept as written. */
export function listUnknownStatuses(chosen: Chosen): Word[] {
  const { wanted, answers } = chosen
  const column = findStatusColumn(chosen)
  if (!column) return []
  const [readWord, refuses] = [wordReader(answers), wanted.refusals?.inColumn(column.judul)]
  const isKnown = (text: string): boolean =>
    wanted.words?.[column.sebagai]?.isKnown(readWord(column.sebagai, text)) ?? true
  return column.words.filter(({ text }) => !isKnown(text) && !refuses?.(text))
}

/** Such a word may mean "paid", so its rows wait. */
export function doubtStatuses({ said, recalled }: ShapedSheet, chosen: Chosen): ShapeHold[] {
  const column = findStatusColumn(chosen)
  if (!column || said[SHAPE_ANSWER.statuses] === DISMISSED) return []
  return [...new Set(listUnknownStatuses(chosen).map(({ text }) => hashWord(text)))]
    .filter((hash) => !isRecalled(recalled, column, hash))
    .map((hash) => ({ check: 'isi', place: column.place, about: [hash, UNKNOWN] }))
}

/** The line for those words, with their meanings as buttons. */
export function checkStatuses(chosen: Chosen): SheetCheck[] {
  const column = findStatusColumn(chosen)
  const held = new Set(listShapeHolds(chosen.answers).map((one) => isUnknownStatus(one) && one.about[0]))
  const words = column?.words.filter(({ text }) => held.has(hashWord(text))) ?? []
  if (!column || words.length === 0) return []
  const kata = quoteWords(words)
  const kept = {
    label: say('periksa_lembar.keadaan.biarkan', { kata }),
    sets: { [SHAPE_ANSWER.statuses]: DISMISSED },
  }
  const hasPaid = hasPaidWord(column, chosen)
  const others = hasPaid ? [] : listOtherColumns(chosen)
  const likely = hasPaid ? kept : offerLikelyPaid(column, others, chosen)
  const buttons = [
    ...others.map((other) => offerColumn(other, column, chosen)),
    ...words.slice(0, MOST_ANSWERED).flatMap((word) => offerMeanings(word, column, chosen)),
    ...(!hasPaid && words.length > 1 ? offerOnlyPaid(column, chosen.wanted) : []),
    kept,
  ]
  const text = say('periksa_lembar.keadaan', { kata, judul: tellColumn(column) })
  return [{ state: 'gagal', text, column: column.place, buttons, ...(likely && { likely }) }]
}

/** Where just one word can say "paid": in the one other column that tells who was not, or else in this one. */
function offerLikelyPaid(
  read: ReadColumn,
  others: readonly ChosenColumn[],
  chosen: Chosen,
): SheetButton | null {
  const [column = read, second] = others
  const [only, other] = offerOnlyPaid(column, chosen.wanted)
  if (second || !only || other) return null
  return column === read ? only : joinButtons([offerColumn(column, read, chosen), only])
}

/** A button for each word of a column that may be the only one to say "paid". The others are kept as written. */
export function offerOnlyPaid({ judul, words }: ChosenColumn, wanted: Columns): SheetButton[] {
  const { column: name = '', blank: [paid] = [] } = wanted.status ?? {}
  if (!paid) return []
  const isUnknown = (text: string): boolean =>
    !wanted.words?.[name]?.isKnown(text) && !speaksAgainst(text) && !wanted.refusals?.inColumn(judul)(text)
  const known = words.filter(({ text }) => !wanted.isOut?.(name, text))
  const meant = known.length > 0 ? [known] : words.flatMap((word) => (isUnknown(word.text) ? [[word]] : []))
  return meant.slice(0, MOST_ANSWERED).map((own) => ({
    label: say('periksa_lembar.keadaan.hanya', { kata: quoteWords(own), label: paid.label }),
    sets: {
      ...Object.fromEntries(
        known.length > 0 ? [] : own.map(({ text }) => [wordParameter(name, text), paid.nilai]),
      ),
      [SHAPE_ANSWER.statuses]: DISMISSED,
    },
  }))
}

function hasPaidWord({ sebagai, words }: ReadColumn, { wanted, answers }: Chosen): boolean {
  const readWord = wordReader(answers)
  return words.some(({ text }) => !wanted.isOut?.(sebagai, readWord(sebagai, text)))
}

function offerMeanings(word: Word, { sebagai }: ReadColumn, { wanted }: Chosen): SheetButton[] {
  return listStatuses(wanted)
    .filter(({ nilai }) => wanted.words?.[sebagai]?.isKnown(nilai))
    .map(({ nilai, label }) => ({
      label: `${quoteWords([word])}: ${label}`,
      sets: { [wordParameter(sebagai, word.text)]: nilai },
    }))
}

/** Where none of its words says "paid", the statuses may stand in another column that divides the rows. */
function listOtherColumns({ wanted, columns }: Chosen): ChosenColumn[] {
  const name = wanted.status?.column ?? ''
  const mayBeStatus = (one: ChosenColumn): boolean =>
    one.words.length > 1 && (wanted.verdict?.doubt(one, { named: '', names: [] }).includes(name) ?? false)
  return listDividing(columns).filter(mayBeStatus)
}

function offerColumn(
  other: ChosenColumn,
  { place, sebagai: name }: ReadColumn,
  { wanted }: Chosen,
): SheetButton {
  return offerReadingAs(other, name, sayColumn(wanted, name), { [`kolom.${place}`]: '' })
}
