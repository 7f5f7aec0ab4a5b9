import { findLayout, type FoundLayout, type NamedLayout } from '../../platform/lib/formats/named-layout.ts'
import { headingKey } from '../../platform/lib/formats/table-head.ts'
import {
  askQuestion,
  type TableAnswers,
  type TableQuestion,
} from '../../platform/lib/formats/table-question.ts'
import { say } from '../../platform/lib/language.ts'
import type { ChosenColumn, SeenColumn, TableReading } from '../../platform/lib/formats/table-reading.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import {
  type Columns,
  findLacking,
  isVerdict,
  listColumns,
  namer,
  sayColumn,
  UNREAD,
} from './table-columns.ts'
import { askSections, askSetAside, askSheets, isAgainst } from './table-sheets.ts'
import { type Survey, type SurveyedSheet } from './table-survey.ts'
import { askWords, wordReader } from './table-words.ts'
import { askMeaning, askPlace, chooseColumns, withPlaces } from './table-choose.ts'
import { findRelatives, isPersonal } from './table-relatives.ts'
import { askSplits } from './table-splits.ts'
import { seeColumn } from './table-tally.ts'
import { type ListKind, suggestKind } from './table-titles.ts'
import { askOrders } from './table-cells.ts'
import { findAlike } from './table-likeness.ts'

/** How a file is read: by its headings, by a layout, and by what the sender has answered. */
export interface Reading<C extends string = string> extends TableReading<C> {
  wanted: Columns<C>
  survey: Survey<C>
  layout: FoundLayout | null
  /** The layout is one that the office has kept. */
  isOwnLayout: boolean
  /** The sheets that are read. */
  sheets: readonly SurveyedSheet<C>[]
  /** The columns of those sheets. */
  columns: readonly ReadColumn<C>[]
  /** The needed columns that nothing gives. */
  lacking: readonly C[]
  /** It may belong to another form. */
  looksLike: ListKind | null
  /** Everything that holds, answered or not. With these answers the file is read the same way again, whatever layouts exist by then. */
  answers: TableAnswers
}

export interface ReadColumn<C extends string> extends ChosenColumn<C> {
  /** What it is read as without an answer and without a layout of the office; null: it would be asked. */
  guessed: C | '' | null
}

interface Guess<C extends string> {
  name: C | ''
  /** A layout knows the column, also as one that is not read. */
  isKnown: boolean
  /** What a part of its heading says. */
  named: C | ''
  /** It is about a relative. */
  isOthers: boolean
}

/** `kept`: the office's own layouts, which stand over headings and named layouts. */
export function chooseReading<C extends string>(
  survey: Survey<C>,
  wanted: Columns<C>,
  sent: TableAnswers = {},
  kept: readonly NamedLayout[] = [],
): Reading<C> {
  const { door } = wanted
  const named = door ? findLayout(door, survey.headings) : null
  const own = door ? findLayout(door, survey.headings, kept) : null
  const plain = guessColumns(survey, wanted, named)
  const guesses = withOwnLayout(plain, own, wanted)
  const answers = withPlaces(sent)
  const names = chooseNames(survey, wanted, guesses, answers)
  const chosen = askSheets(survey, wanted, names, answers)
  const { sheets } = chosen
  const places = [...new Set(sheets.flatMap((one) => one.places))].toSorted((a, b) => a - b)
  const readWord = wordReader(answers)
  const judging: Judging<C> = { wanted, names: places.map((place) => names[place] ?? ''), readWord, answers }
  const columns = places.map((place): ReadColumn<C> => {
    const seen = seeOnSheets(survey, sheets, place)
    const sebagai = names[place] ?? ''
    const guessed =
      findDoubts({ ...seen, place }, plain[place], judging).length > 0 ? null : (plain[place]?.name ?? '')
    return { ...seen, place, sebagai, guessed }
  })
  const doubted = columns.flatMap((column) => askColumn(column, guesses[column.place], judging))
  const { lacking, questions: missing } = askLacking({ wanted, sheets, columns }, answers)
  const looksLike = findOtherKind({ wanted, sheets, columns })
  const questions = [
    ...askKind(looksLike, answers),
    ...chosen.questions,
    ...doubted,
    ...missing,
    ...askSections(survey, sheets, { hasStatus: 'isOut' in wanted, answers }),
    ...askOrders(columns, wanted.dates ?? [], answers),
    ...askSetAside(sheets, answers),
    ...askParts({ wanted, columns }, guesses, answers),
    ...askWords({ wanted, columns }, [own, named], answers),
  ]
  const pinned = pin(columns, questions, answers)
  const mapped = { ...judging, readWord: wordReader(pinned) }
  for (const column of columns)
    if (column.sebagai !== '') column.note = tellEffect(column, column.sebagai, mapped)
  const choices = listColumns(wanted).map((nilai) => ({ nilai, label: sayColumn(wanted, nilai) }))
  return {
    wanted,
    survey,
    layout: own ?? named,
    isOwnLayout: own !== null,
    sheets,
    columns,
    choices,
    lacking,
    looksLike,
    questions,
    answers: pinned,
  }
}

function findOtherKind({
  wanted,
  sheets,
  columns,
}: Pick<Reading, 'wanted' | 'sheets' | 'columns'>): ListKind | null {
  const titles = sheets.flatMap((one) => one.titles).join('; ')
  const kind = suggestKind(
    titles,
    columns.flatMap(({ judul, sebagai }) => (sebagai ? [] : judul)),
  )
  return kind && wanted.mistakenFor?.includes(kind) ? kind : null
}

/** Only a page asks. It shows the way to the other form too. */
function askKind(kind: ListKind | null, answers: TableAnswers): TableQuestion[] {
  if (kind === null || answers['saring'] !== 'tanya') return []
  const teks = say('tabel.tanya.jenis', { kind })
  const pilihan = [{ nilai: 'ya', label: say('tabel.jenis.tetap') }]
  return [askQuestion({ tentang: 'lembar', parameter: 'semua.daftar', teks, pilihan, bawaan: null }, answers)]
}

function seeOnSheets(
  { headings }: Survey<string>,
  sheets: readonly SurveyedSheet<string>[],
  place: number,
): SeenColumn {
  const own = sheets.filter(({ places }) => places.includes(place))
  const tallies = own.map((one) => one.tallies[one.places.indexOf(place)])
  const isSample = sheets.some((one) => one.isSample)
  return seeColumn(tallies, { judul: headings[place] ?? '', rows: sumBy(own, ({ rows }) => rows), isSample })
}

/** A page sends `saring=tanya`. A column that the door asks about itself, or that a program has declared, is settled. */
function askParts<C extends string>(
  { wanted: { grants = false }, columns }: Pick<Reading<C>, 'wanted' | 'columns'>,
  guesses: readonly Guess<C>[],
  answers: TableAnswers,
): TableQuestion[] {
  const isPage = answers['saring'] === 'tanya'
  const open = columns.filter(
    ({ place, guessed }) =>
      `saring.${place}` in answers ||
      (guessed === '' && (isPage || (grants && !(`kolom.${place}` in answers)))),
  )
  const isExplained = (place: number): boolean => guesses[place]?.isKnown ?? false
  return askSplits(open, { grants, isExplained, mustAnswer: () => isPage && grants }, answers)
}

function pin(
  columns: readonly ReadColumn<string>[],
  questions: readonly TableQuestion[],
  answers: TableAnswers,
): TableAnswers {
  // a word or a title may first stand in a row that was not looked at
  const standing = Object.entries(answers).filter(([name]) => /^(kata\.|bagian\.|keliru$)/.test(name))
  const held = columns.map(({ place, sebagai }) => [`kolom.${place}`, sebagai || UNREAD] as const)
  const said = questions.map(({ parameter, jawaban, bawaan }) => [parameter, jawaban ?? bawaan] as const)
  const all = [...new Map<string, string | null>([...standing, ...held, ...said])]
  return Object.fromEntries(all.flatMap(([name, value]) => (value === null ? [] : [[name, value]])))
}

function findColumn<C extends string>(wanted: Columns<C>, name: string | undefined): C | '' {
  return listColumns(wanted).find((column) => column === name) ?? ''
}

function guessColumns<C extends string>(
  { headings, sheets }: Survey<C>,
  wanted: Columns<C>,
  layout: FoundLayout | null,
): Guess<C>[] {
  const nameOf = namer(wanted)
  const relatives = findRelatives(headings)
  return headings.map((heading, place) => {
    const found = layout?.columns[place] ?? null
    const whole = findColumn(wanted, found?.as) || nameOf(heading)
    const part = sheets.map(({ head, places }) => head?.names[places.indexOf(place)]).find(Boolean) ?? ''
    const named = relatives[place] && isPersonal(part) ? '' : part
    const isSafe = named !== '' && !found && !isVerdict(wanted, named)
    return {
      isOthers: relatives[place] !== '',
      name: whole || (isSafe ? named : ''),
      isKnown: found !== null,
      named,
    }
  })
}

function withOwnLayout<C extends string>(
  plain: readonly Guess<C>[],
  own: FoundLayout | null,
  wanted: Columns<C>,
): Guess<C>[] {
  return plain.map((guess, n) => {
    const as = own?.columns[n]?.as
    return as === undefined ? guess : { ...guess, name: findColumn(wanted, as), isKnown: true }
  })
}

/** What each column is read as. Of several with one meaning on a sheet, the sender's choice wins, and then our own heading; no verdict is dropped so. */
function chooseNames<C extends string>(
  { headings, sheets }: Survey<C>,
  wanted: Columns<C>,
  guesses: readonly Guess<C>[],
  answers: TableAnswers,
): (C | '')[] {
  const said = headings.map((_, n) => answers[`kolom.${n}`])
  const names = chooseColumns(
    guesses.map(({ name }) => name),
    listColumns(wanted),
    answers,
  )
  const rankOf = (n: number) => {
    if (said[n] !== undefined) return 2
    if (wanted.takesFirst?.some((one) => one === names[n])) return 0
    return Number(headingKey(headings[n] ?? '') === headingKey(names[n] ?? ''))
  }
  return names.map((name, n) => {
    if (name === '' || wanted.many?.includes(name) || isVerdict(wanted, name)) return name
    const own = sheets.filter(({ places }) => places.includes(n))
    const isBeaten = ({ places }: SurveyedSheet<C>) =>
      places.some((other) => names[other] === name && rankOf(other) > rankOf(n))
    return own.every(isBeaten) ? '' : name
  })
}

/** `names`: what the columns of the sheets that are read are read as. */
interface Judging<C extends string> {
  wanted: Columns<C>
  names: readonly (C | '')[]
  readWord: ReturnType<typeof wordReader>
  answers: TableAnswers
}

function findDoubts<C extends string>(
  seen: SeenColumn & { place: number },
  guess: Guess<C> | undefined,
  { wanted, names, answers }: Judging<C>,
): readonly C[] {
  const { verdict } = wanted
  const isOpen = guess?.name === '' && !guess.isKnown && (seen.filled > 0 || seen.isSample)
  if (!isOpen) return []
  const doubts = verdict?.doubt(seen, { named: guess.named, names }) ?? []
  // a page also asks about one that looks like an optional column, and its "not read" is kept
  const isPage = answers['saring'] === 'tanya' || answers[`kolom.${seen.place}`] === UNREAD
  if (doubts.length > 0 || !isPage || guess.isOthers) return doubts
  return findAlike(seen, wanted).filter((one) => !names.includes(one) && !verdict?.columns.includes(one))
}

function tellEffect<C extends string>(
  seen: SeenColumn,
  as: C,
  { wanted, names, readWord }: Judging<C>,
): string {
  const effect = wanted.verdict?.effect(seen, as, { names, meant: (word) => readWord(as, word) }) ?? ''
  return effect !== '' && seen.isSample ? `${effect} ${say('tabel.sebagian', { jumlah: seen.rows })}` : effect
}

/** A column that may start or stop aid, or one for which the answer is none of the columns. */
function askColumn<C extends string>(
  column: ReadColumn<C>,
  guess: Guess<C> | undefined,
  judging: Judging<C>,
): TableQuestion[] {
  const { wanted, answers } = judging
  const said = answers[`kolom.${column.place}`]
  if (column.sebagai !== '' || said === '' || said === UNREAD) return []
  const doubts = said === undefined ? findDoubts(column, guess, judging) : listColumns(wanted)
  if (doubts.length === 0) return []
  const choices = doubts.map((nilai) => {
    const akibat = tellEffect(column, nilai, judging)
    return { nilai, label: sayColumn(wanted, nilai), ...(akibat && { akibat }) }
  })
  return [askMeaning(column, [...choices, { nilai: UNREAD, label: say('tabel.tidak_dibaca') }])]
}

/** For each column that a sheet lacks: where it stands, or what holds for all its rows. */
function askLacking<C extends string>(
  reading: Pick<Reading<C>, 'wanted' | 'sheets' | 'columns'>,
  answers: TableAnswers,
): Pick<Reading<C>, 'lacking' | 'questions'> {
  const { wanted, sheets, columns } = reading
  const all = sheets.length === 0 ? wanted.columns : sheets.flatMap((one) => lackingOn(one, reading))
  const asked = [...new Set(all)].map((column) => {
    const kolom = sayColumn(wanted, column)
    const pilihan = wanted.forAll?.[column]
    const about = { tentang: 'kolom', bawaan: null } as const
    if (pilihan) {
      const teks = say('tabel.tanya.semua', { kolom })
      const question = { ...about, parameter: `semua.${column}`, teks, pilihan: [...pilihan] }
      return { column, question: askQuestion(question, answers) }
    }
    const free = columns.filter(({ filled, sebagai }) => filled > 0 && sebagai === '')
    return { column, question: askPlace(column, kolom, free.length > 0 ? free : columns) }
  })
  return {
    lacking: asked.flatMap(({ column, question }) => (question.jawaban === null ? column : [])),
    questions: sheets.length === 0 ? [] : asked.map(({ question }) => question),
  }
}

/** What each column of a sheet is read as. */
export function namesOn<C extends string>(
  { places }: SurveyedSheet<C>,
  { columns }: Pick<Reading<C>, 'columns'>,
): (C | '')[] {
  return places.map((at) => columns.find(({ place }) => place === at)?.sebagai ?? '')
}

/** The columns that a sheet needs and lacks. One whose title speaks against its people needs their status. */
export function lackingOn<C extends string>(
  sheet: SurveyedSheet<C>,
  reading: Pick<Reading<C>, 'wanted' | 'columns'>,
): C[] {
  const { wanted } = reading
  const names = namesOn(sheet, reading)
  const verdicts = wanted.verdict?.columns ?? []
  const isSilent = isAgainst(sheet, wanted) && verdicts.every((one) => !names.includes(one))
  return [...new Set([...findLacking(wanted, names), ...(isSilent ? verdicts.slice(0, 1) : [])])]
}
