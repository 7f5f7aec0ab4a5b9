import { findMonth, readDateCell } from '../../../platform/lib/formats/table/cell-values.ts'
import { joinButtons, type SheetButton, type SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { isOpenQuestion, type TableChoice } from '../../../platform/lib/formats/table/table-question.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { isVagueMonth } from '../sheet-guesses.ts'
import { quoteWords, sumRows } from '../table-choose.ts'
import { sayColumn, UNREAD } from '../table-columns.ts'
import type { Reading } from '../table-reading.ts'
import { listTitled, speaksAgainst, textOf } from '../table-titles.ts'
import { wordParameter } from '../table-words.ts'
import { offerReadingAs } from './offer-reading.ts'
import { offerOnlyPaid } from './status-words.ts'

const DAY = 'tanggal'
const MOST_DAYS = 3
const DATELINE = /^[\p{L} .]+[,:] ?(\d.*20\d\d)$/u

/**
 * A report often leaves unsaid that its people were paid, for which month, and when. One button spells out the likely answers, with
 * those of its failed `checks`. Only the sender knows, so none of them is a default.
 */
export function offerLikelyAnswers(reading: Reading, checks: readonly SheetCheck[]): SheetCheck[] {
  if (!reading.wanted.isStatusFinal) return []
  const ofChecks = checks.flatMap(({ state, likely }) => (state === 'gagal' && likely) || [])
  const days = listDays(reading, ofChecks)
  const signed = days.length === 0 && isOpen(reading, DAY) ? listSignedDays(reading) : []
  const variants =
    signed.length > 0
      ? signed.map(({ day, button }) => [button, ...offerMonth(reading, [day])])
      : [offerMonth(reading, days)]
  const buttons = variants.flatMap((dated): SheetButton | [] => {
    const parts = [...offerPaid(reading), ...ofChecks, ...offerProgram(reading), ...dated]
    const [first] = parts
    // the check has that button itself
    return !first || (parts.length === 1 && ofChecks.includes(first)) ? [] : joinButtons(parts)
  })
  return buttons.length > 0 ? [{ state: 'gagal', text: say('periksa_lembar.sekaligus'), buttons }] : []
}

function isOpen({ questions }: Reading, name: string): boolean {
  return questions.some((one) => one.parameter === `semua.${name}` && isOpenQuestion(one))
}

/** For each unread column that has the words of `name` in most rows. They may be about another round, or another aid. */
function offerColumns(reading: Reading, name: string): SheetButton[] {
  const { wanted, columns } = reading
  const isOwn = (text: string): boolean => {
    if (!/\p{L}/u.test(text) || !wanted.words?.[name]?.isKnown(text)) return false
    if (name === wanted.months?.column) return !isVagueMonth(text, '', reading)
    const find = wanted.byTitle?.[name]
    return !find || listTitled(text, find).length > 0
  }
  return columns.flatMap((column): SheetButton | [] => {
    const { sebagai, words, rows } = column
    if (sebagai !== '' || namesMonth(column.judul)) return []
    if (sumRows(words.filter(({ text }) => isOwn(text))) * 2 <= rows) return []
    const read = offerReadingAs(column, name, sayColumn(wanted, name))
    const hasUnknown = name === wanted.status?.column && !words.every(({ text }) => isOwn(text))
    const hasPaid = words.some(({ text }) => !wanted.isOut?.(name, text))
    return hasUnknown && hasPaid ? joinButtons([read, ...offerOnlyPaid(column, wanted)]) : read
  })
}

/** For an open field: the only unread column that may answer it, or the suggestion of `forAll` if no column may. */
function offerLacking(
  reading: Reading,
  name: string | undefined,
  forAll: (name: string) => SheetButton[],
): SheetButton[] {
  if (name === undefined || !isOpen(reading, name)) return []
  const columns = offerColumns(reading, name)
  if (columns.length === 0) return forAll(name)
  return columns.length === 1 ? columns : []
}

function namesMonth(text: string): boolean {
  return text.split(/\P{L}+/u).some((word) => findMonth(word) > 0)
}

function listTitles({ sheets }: Reading): string[] {
  return sheets.flatMap(({ titles, sheet, sections }) => [
    ...titles,
    sheet.nama,
    ...sections.map(({ text }) => text),
  ])
}

function offerPaid(reading: Reading): SheetButton[] {
  const { column, blank: [paid] = [] } = reading.wanted.status ?? {}
  return offerLacking(reading, column, (name) => {
    if (!paid || listTitles(reading).some(speaksAgainst)) return []
    const label = say('periksa_lembar.sekaligus.semua', { label: paid.label })
    return [{ label, sets: { [`semua.${name}`]: paid.nilai } }]
  })
}

/** For a report without programmes, and for words such as "BLT" or "PKH Tahap 4" in their column. */
function offerProgram(reading: Reading): SheetButton[] {
  const { wanted, columns, questions } = reading
  const [name, find] = Object.entries(wanted.byTitle ?? {})[0] ?? []
  if (!name || !find) return []
  const choices = wanted.forAll?.[name] ?? []
  const words = columns.find(({ sebagai }) => sebagai === name)?.words ?? []
  const meanings = words.flatMap((word): SheetButton | [] => {
    const asked = questions.find(({ parameter }) => parameter === wordParameter(name, word.text))
    const only = asked && (asked.jawaban ?? asked.bawaan) === UNREAD && findProgram(word.text, choices, find)
    return only
      ? { label: `${quoteWords([word])}: ${only.label}`, sets: { [asked.parameter]: only.nilai } }
      : []
  })
  const lacking = offerLacking(reading, name, () => {
    const only = findProgram(listTitles(reading).join('; '), choices, find)
    return only ? [{ label: only.label, sets: { [`semua.${name}`]: only.nilai } }] : []
  })
  return [...meanings, ...lacking]
}

/** The one programme that a text names, also by the first word of its code: "BLT" may be another aid of that name. */
function findProgram(
  text: string,
  choices: readonly TableChoice[],
  find: (key: string) => readonly string[],
): TableChoice | undefined {
  const begun = (key: string): string[] =>
    choices.flatMap(({ nilai }) => (nilai.startsWith(`${key.toUpperCase()}_`) ? nilai : []))
  const [only, other] = listTitled(text, (key) => [...find(key), ...begun(key)])
  return other ? undefined : choices.find(({ nilai }) => nilai === only)
}

/** By the titles, or else by the days: aid is mostly paid in the month that it is for. Exports write 1970 for no day. */
function offerMonth(reading: Reading, days: readonly string[]): SheetButton[] {
  const { months } = reading.wanted
  return offerLacking(reading, months?.column, (name) => {
    const sections = reading.sheets.flatMap((one) => one.sections.filter(({ baris }) => baris > 0))
    if (sections.some(({ text }) => namesMonth(text))) return []
    const titled =
      months?.findTitled(listTitles(reading)).filter((one) => !isVagueMonth(one, '', reading)) ?? []
    const dated = days.flatMap((day) => (day.startsWith('20') ? day.slice(0, 7) : []))
    const [only, other] = titled.length > 0 ? titled : new Set(dated)
    if (!only || other) return []
    const bulan = titled.length > 0 ? `"${only}"` : formatPeriode(bahasaShown(), only)
    return [{ label: say('periksa_lembar.sekaligus.bulan', { bulan }), sets: { [`semua.${name}`]: only } }]
  })
}

/** Those of the column that is read as the days, or that a `likely` answer reads so; or the day that was typed. */
function listDays({ columns, answers }: Reading, likely: readonly SheetButton[]): string[] {
  const column = columns.find(
    ({ sebagai, place }) => sebagai === DAY || likely.some(({ sets }) => sets[`kolom.${place}`] === DAY),
  )
  const texts = column?.words.map(({ text }) => text) ?? [answers[`semua.${DAY}`] ?? '']
  return texts.flatMap((text) => readDateCell(text, column?.orders[0] ?? 'hari') ?? [])
}

/** A list without days may have been signed on the day itself. A title's day is often a decree's. */
function listSignedDays({ sheets }: Reading): { day: string; button: SheetButton }[] {
  const lines = sheets.flatMap(({ records }) =>
    records.flatMap(({ record, fate }) => (fate === 'tanda_tangan' ? textOf(record) : [])),
  )
  const signed = [...new Set(lines)].flatMap((kata) => {
    const day = readDateCell(DATELINE.exec(kata)?.[1] ?? '', 'hari')
    const label = say('tabel.hari_tanda_tangan.pakai', { kata })
    return day ? { day, button: { label, sets: { [`semua.${DAY}`]: day } } } : []
  })
  return signed.slice(0, MOST_DAYS)
}
