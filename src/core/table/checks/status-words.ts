import type { SheetButton, SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import type { ChosenColumn, Word } from '../../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../../platform/lib/language.ts'
import { listStatuses } from '../sheet-actions.ts'
import { listDividing } from '../sheet-values.ts'
import { quoteWords, tellColumn } from '../table-choose.ts'
import { sayColumn } from '../table-columns.ts'
import type { Chosen, ReadColumn } from '../table-reading.ts'
import { hashWord, wordParameter, wordReader } from '../table-words.ts'
import type { ShapedSheet } from './doubt-shapes.ts'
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
  const likely = hasPaidWord(column, chosen) ? kept : offerCommonest(words, column, chosen)
  const buttons = [
    ...(words.length === column.words.length ? offerOtherColumns(column, chosen) : []),
    ...words.slice(0, MOST_ANSWERED).flatMap((word) => offerMeanings(word, column, chosen)),
    ...(likely && likely !== kept && words.length > 1 ? [likely] : []),
    kept,
  ]
  const text = say('periksa_lembar.keadaan', { kata, judul: tellColumn(column) })
  return [{ state: 'gagal', text, column: column.place, buttons, ...(likely && { likely }) }]
}

/** Where no word says "paid" yet, the one that most rows have probably does. */
function offerCommonest(words: readonly Word[], column: ReadColumn, chosen: Chosen): SheetButton | null {
  const [word] = words.toSorted((a, b) => b.rows - a.rows)
  const [paid] = chosen.wanted.status?.blank ?? []
  if (!word || !paid || word.rows * 2 < column.rows) return null
  const label = say('periksa_lembar.keadaan.hanya', { kata: quoteWords([word]), label: paid.label })
  const sets = { [wordParameter(column.sebagai, word.text)]: paid.nilai, [SHAPE_ANSWER.statuses]: DISMISSED }
  return { label, sets }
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

/** Where none of its words is understood, the statuses may stand in another column that divides the rows. */
function offerOtherColumns({ place, sebagai: name }: ReadColumn, { wanted, columns }: Chosen): SheetButton[] {
  const mayBeStatus = (one: ChosenColumn): boolean =>
    one.words.length > 1 && (wanted.verdict?.doubt(one, { named: '', names: [] }).includes(name) ?? false)
  return listDividing(columns)
    .filter(mayBeStatus)
    .map((one) => ({
      label: say('periksa_lembar.kolom.baca', { judul: tellColumn(one), kolom: sayColumn(wanted, name) }),
      sets: { [`kolom.${place}`]: '', [`kolom.${one.place}`]: name },
    }))
}
