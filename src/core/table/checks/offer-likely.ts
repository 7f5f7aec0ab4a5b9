import { readDateCell } from '../../../platform/lib/formats/table/cell-values.ts'
import type { SheetButton, SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { isOpenQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { quoteWords } from '../table-choose.ts'
import { UNREAD } from '../table-columns.ts'
import type { Reading } from '../table-reading.ts'
import { listTitled, speaksAgainst, textOf } from '../table-titles.ts'
import { wordParameter } from '../table-words.ts'

const DAY = 'tanggal'
const MOST_DAYS = 3
const DATELINE = /^[\p{L} .]+[,:] ?(\d.*20\d\d)$/u

/**
 * A report often leaves unsaid that its people were paid, for which month, and when. One button spells out the likely answers, with
 * those of its failed `checks`. Only the sender knows, so none of them is a default.
 */
export function offerLikelyAnswers(reading: Reading, checks: readonly SheetCheck[]): SheetCheck[] {
  const ofChecks = checks.flatMap(({ state, likely }) => (state === 'gagal' && likely) || [])
  const days = listDays(reading, ofChecks)
  const signed = days.length === 0 && isOpen(reading, DAY) ? listSignedDays(reading) : []
  const variants =
    signed.length > 0
      ? signed.map(({ day, button }) => [button, ...offerMonth(reading, [day])])
      : [offerMonth(reading, days)]
  const buttons = variants.flatMap((dated): SheetButton | [] => {
    const own = [...offerPrograms(reading), ...dated]
    const parts = [...offerPaid(reading), ...ofChecks, ...own]
    // a single answer has its own button or list
    if (own.length === 0 && parts.length < 2) return []
    const sets = Object.fromEntries(parts.flatMap((one) => Object.entries(one.sets)))
    return { label: parts.map(({ label }) => label).join('. '), sets }
  })
  return buttons.length > 0 ? [{ state: 'gagal', text: say('periksa_lembar.sekaligus'), buttons }] : []
}

function isOpen({ questions }: Reading, column: string | undefined): boolean {
  return questions.some((one) => one.parameter === `semua.${column}` && isOpenQuestion(one))
}

function offerPaid(reading: Reading): SheetButton[] {
  const { isStatusFinal, status } = reading.wanted
  const [paid] = status?.blank ?? []
  if (!isStatusFinal || !status || !paid || !isOpen(reading, status.column)) return []
  if (reading.sheets.some(({ titles, sheet }) => [...titles, sheet.nama].some(speaksAgainst))) return []
  const label = say('periksa_lembar.sekaligus.semua', { label: paid.label })
  return [{ label, sets: { [`semua.${status.column}`]: paid.nilai } }]
}

/** For a word such as "BLT" or "PKH Tahap 4", the one programme whose name it begins or holds. It may be another with such a name. */
function offerPrograms({ wanted, columns, questions }: Reading): SheetButton[] {
  return columns.flatMap(({ sebagai, words }) => {
    const find = wanted.byTitle?.[sebagai]
    if (!find) return []
    return words.flatMap((word): SheetButton | [] => {
      const asked = questions.find(({ parameter }) => parameter === wordParameter(sebagai, word.text))
      if (!asked || (asked.jawaban ?? asked.bawaan) !== UNREAD) return []
      const named = listTitled(word.text, find)
      const [only, other] = asked.pilihan.filter(
        ({ nilai }) => named.includes(nilai) || nilai.startsWith(`${word.text.toUpperCase()}_`),
      )
      if (!only || other) return []
      return { label: `${quoteWords([word])}: ${only.label}`, sets: { [asked.parameter]: only.nilai } }
    })
  })
}

/** Aid is mostly paid in the month that it is for. */
function offerMonth(reading: Reading, days: readonly string[]): SheetButton[] {
  const column = reading.wanted.months?.column
  const [month, other] = new Set(days.map((day) => day.slice(0, 7)))
  if (!month || other || !isOpen(reading, column)) return []
  const label = say('periksa_lembar.sekaligus.bulan', { bulan: formatPeriode(bahasaShown(), month) })
  return [{ label, sets: { [`semua.${column}`]: month } }]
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
