import { findMonth, readMonthCell } from '../../../../platform/lib/formats/table/cell-values.ts'

/** The months that a payment is for. */
export interface Period {
  /** The first, YYYY-MM. */
  periode: string
  /** How many; null where the text names one month, which says nothing about the payment's length. */
  months: number | null
}

/** A period as it is written. Months count from 1. */
interface Written {
  first: number
  months: number | null
  /** The years that it may begin in, the later one first; none when it names no year. */
  years: number[]
  /** "Tahap 4": how long a stage is depends on the programme. */
  isStage?: true
}

/** These are paid in four stages of three months. */
const BY_QUARTER: readonly string[] = ['PKH', 'BPNT']
const ROMAN = ['i', 'ii', 'iii', 'iv']
const PART =
  /^(?:(20\d\d) ?)?(tahap|thp|triwulan|tw|kuartal|q|semester|smt) ?(?:ke ?)?(0?[1-4]|iv|i{1,3})(?: (20\d\d))?$/
const FILLER =
  /\b(bulan|bln|periode|alokasi|tahun|thn|th|ta|s\.? ?[/.]? ?d|sampai|dengan|hingga|dan|to)\b\.?/g
const LONGEST = 100
/** Aid may be paid so many months ahead, so without a year such a period may be last year's or the coming one. */
const AHEAD = 2

/** Is this a period at all, whatever its year and programme? */
export function isPeriod(text: string): boolean {
  return readWritten(text) !== null
}

/**
 * Oktober 2026, OKT-DES 2026, Des 2025 s.d. Feb 2026, Triwulan IV, Tahap 4. Without a year it is the last such period that had begun
 * by the day of the news. Null for what can't be known.
 */
export function readPeriod(
  text: string,
  { program, tanggal }: { program: string; tanggal: string },
): Period | null {
  const written = readWritten(text)
  if (!written || (written.isStage && !BY_QUARTER.includes(program))) return null
  const { first, months, years } = written
  const startOf = (year: number) => `${year}-${String(first).padStart(2, '0')}`
  if (years.length === 1) return { periode: startOf(years[0] ?? 0), months }
  const [year = 0, month = 0] = tanggal.split('-').map(Number)
  const ahead = (first - month + 12) % 12
  if (!year || (ahead > 0 && ahead <= AHEAD)) return null
  const candidates = years.length > 0 ? years : [year, year - 1]
  const periode = candidates.map(startOf).find((start) => start <= tanggal)
  return periode === undefined ? null : { periode, months }
}

/** A year alone, or the stage of a programme that is not paid by quarters. */
export function namesNoMonth(cell: string, judul: string, program: string): boolean {
  const isStage = /^(tahap|thp)\W*(ke\W*)?(\d\d?|[ivx]+)(\W+20\d\d)?$/i
  const isStaged = isStage.test(cell) || isStage.test(`${findPeriodUnit(judul)} ${cell}`)
  return /^(tahun |ta )?20\d\d$/i.test(cell) || (isStaged && program !== '' && !BY_QUARTER.includes(program))
}

const ANNOUNCES = /^(bulan|bln|periode|alokasi|tahap|triwulan)$/i
const LONGEST_PHRASE = 12

/** The periods that titles announce as such, in their words. Another month may be that of a print, a source or a decree. */
export function findTitledPeriods(titles: readonly string[]): string[] {
  const found = titles.flatMap((title) => {
    const words = title.split(/[\s:()]+/).filter(Boolean)
    const at = words.findIndex((word, n) => ANNOUNCES.test(word) && measurePeriod(words.slice(n)) > 0)
    if (at < 0) return []
    const end = at + measurePeriod(words.slice(at))
    const phrase = words.slice(at, end).join(' ')
    // "Juli dan September" is no one period
    if (words.slice(end, end + 2).some((word) => findMonth(word) > 0)) return []
    const year = /20\d\d/.test(phrase) ? undefined : words.find((word) => /^20\d\d$/.test(word))
    return year ? `${phrase} ${year}` : phrase
  })
  return [...new Map(found.map((phrase) => [JSON.stringify(readWritten(phrase)), phrase])).values()]
}

/** How many of the first words make a period, up to its last month or number. */
function measurePeriod(words: readonly string[]): number {
  const first = words.slice(0, LONGEST_PHRASE)
  const isEnd = (word: string, n: number): boolean =>
    /\w/.test(word.toLowerCase().replace(FILLER, '')) && isPeriod(first.slice(0, n + 1).join(' '))
  return first.findLastIndex(isEnd) + 1
}

function readWritten(cell: string): Written | null {
  if (cell.length > LONGEST) return null
  const one = readMonthCell(cell)
  if (one) return { first: Number(one.slice(5)), months: null, years: [Number(one.slice(0, 4))] }
  const ends = cell.split(/ (?:-|–|s\.?\/?d\.?|sampai) /i).map(readMonthCell)
  const [from, to] = ends.map((end) => (end ? Number(end.slice(0, 4)) * 12 + Number(end.slice(5)) - 1 : null))
  if (ends.length === 2 && from && to)
    return to >= from && to - from < 12
      ? { first: (from % 12) + 1, months: to - from + 1, years: [Math.floor(from / 12)] }
      : null
  const text = cell
    .toLowerCase()
    .replace(FILLER, ' ')
    .replace(/(?<=[a-z]{3})(?=\d)/g, ' ')
    .replace(/[^a-z0-9]+/g, ' ')
    .trim()
  const isListed = /,|&|\bdan\b/i.test(cell)
  return readPart(text) ?? readMonths(text.split(' '), isListed) ?? readStageWithMonths(text, isListed)
}

function readPart(text: string): Written | null {
  const [, before, kind, number = '', after] = PART.exec(text) ?? []
  if (kind === undefined) return null
  const nth = Number(number) || ROMAN.indexOf(number) + 1
  const months = kind.startsWith('s') ? 6 : 3
  const years = [before ?? after].flatMap((year) => (year ? Number(year) : []))
  const part = { first: (nth - 1) * months + 1, months, years }
  if (part.first > 12) return null
  return kind === 'tahap' || kind === 'thp' ? { ...part, isStage: true } : part
}

/** "Tahap 5 (Sep-Okt 2026)": the months say more than the stage. */
function readStageWithMonths(text: string, isListed: boolean): Written | null {
  const rest = text.replace(/\b(tahap|thp|triwulan|tw) (ke )?(\d{1,2}|[ivx]{1,4})\b/, '').trim()
  return rest === text ? null : readMonths(rest.split(/ +/), isListed)
}

/** One month, the two ends of a range, or each month in turn; with a year after the last, or after each end. */
function readMonths(words: readonly string[], isListed: boolean): Written | null {
  const isYear = (word: string) => /^20\d\d$/.test(word) || (word === words.at(-1) && /^[2-9]\d$/.test(word))
  const named = words.filter((word) => !isYear(word)).map(findMonth)
  const years = words.filter(isYear).map((word) => Number(word.padStart(4, '20')))
  const [first = 0, last = 0] = [named[0], named.at(-1)]
  if (first === 0 || named.includes(0) || years.length > 2) return null
  const months = ((last - first + 12) % 12) + 1
  const isInTurn = named.every((month, n) => month === ((first + n - 1) % 12) + 1)
  if ((named.length > 2 || isListed) && !isInTurn) return null
  const [year, end] = years
  const isOverNewYear = last < first
  if (year === undefined) return { first, months: named.length === 1 ? null : months, years: [] }
  if (named.length === 1) return end === undefined ? { first, months: null, years: [year] } : null
  if (end !== undefined) return end - year === Number(isOverNewYear) ? { first, months, years: [year] } : null
  return { first, months, years: isOverNewYear ? [year, year - 1] : [year] }
}

/** What a bare number under this heading counts, if it is no month: `triwulan`, `semester` and so on. */
export function findPeriodUnit(heading: string): string | undefined {
  return /(?<![a-z])(tahap|thp|triwulan|tw|kuartal|semester|smt)(?![a-z])/i.exec(heading)?.[1]
}
