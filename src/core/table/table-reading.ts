import {
  findLayout,
  type FoundLayout,
  type NamedLayout,
  type CodeList,
} from '../../platform/lib/formats/table/named-layout.ts'
import { headingKey } from '../../platform/lib/formats/table/table-head.ts'
import {
  askQuestion,
  isOpenQuestion,
  type TableAnswers,
  type TableQuestion,
  type Question,
} from '../../platform/lib/formats/table/table-question.ts'
import { say } from '../../platform/lib/language.ts'
import type {
  ChosenColumn,
  SeenColumn,
  TableReading,
} from '../../platform/lib/formats/table/table-reading.ts'
import {
  type Columns,
  findLacking,
  hasFinalStatus,
  isAboutAid,
  isVerdict,
  listColumns,
  namer,
  sayColumn,
  UNREAD,
} from './table-columns.ts'
import { listGivenRanges, listValueActions } from './sheet-actions.ts'
import { isOnSheet, ON_SHEET, listSaid, markSaid } from './sheet-answers.ts'
import { guessDoubted, guessForAll, mayBeAmount } from './sheet-guesses.ts'
import { listRanges } from './sheet-ranges.ts'
import { withValues } from './sheet-values.ts'
import { askNotes } from './table-ask-notes.ts'
import { askBlank, askSections, askSheets, askUnsaid, isAgainst, askMarked } from './table-sheets.ts'
import type { Survey, SurveyedSheet } from './table-survey.ts'
import { askWords, wordReader } from './table-words.ts'
import {
  askMeaning,
  askPlace,
  chooseColumns,
  withPlaces,
  noteSample,
  quoteWords,
  sumRows,
} from './table-choose.ts'
import { readHeadsAsOwn } from './table-heads.ts'
import { findRelatives, isPersonal } from './table-relatives.ts'
import { findReplaced } from './table-replace.ts'
import { askOwners, askRival, noteReplacing } from './table-rivals.ts'
import { askSplits, listRemarks } from './table-splits.ts'
import { seeColumns } from './table-tally.ts'
import { type ListKind, suggestKind } from './table-titles.ts'
import { askOrders } from './table-cells.ts'
import { findAlike, holdsLike, holdsOtherAmounts, OF_BALANCE } from './table-likeness.ts'
import { keepPeopleWhole } from './checks/pair-columns.ts'
import { isLeftToCheck } from './checks/act-checks.ts'
import { doubtActShapes } from './checks/act-shapes.ts'
import { type Recalled, recallLeftOut } from './checks/remember-checks.ts'
import { formatShapeHolds, hasShapeChecks, withoutShapeHolds } from './checks/shape-holds.ts'

/** The sheets and columns of a file as they are read: what every question is asked about. */
export interface Chosen<C extends string = string> {
  wanted: Columns<C>
  survey: Survey<C>
  /** The sheets that are read. */
  sheets: readonly SurveyedSheet<C>[]
  /** The columns of those sheets. */
  columns: readonly ReadColumn<C>[]
  answers: TableAnswers
}

/**
 * How a file is read: by its headings, by a layout, and by what the sender has answered. Its `answers` are everything that holds,
 * answered or not: with them the file is read the same way again, whatever layouts exist by then.
 */
export interface Reading<C extends string = string> extends Chosen<C>, Omit<TableReading<C>, 'columns'> {
  layout: FoundLayout | null
  /** The layout is one that the office has kept. */
  isOwnLayout: boolean
  /** The sender's own answers, without guesses. */
  said: TableAnswers
  /** What the office has answered about earlier files with this head. */
  recalled: Recalled
  /** The open questions of a reading without a sheet's guesses. `tanya`: also those that hold no program's file by default. */
  listUnasked(saring: 'tanya' | ''): TableQuestion[]
}

export interface ReadColumn<C extends string = string> extends ChosenColumn<C> {
  /** What it is read as without an answer and without a layout of the office; null: it would be asked. */
  guessed: C | '' | null
  /** What it may be, if it is asked. */
  doubts: readonly C[]
  /** A layout knows it, also as one that is not read. */
  isKnown: boolean
  /** What a layout says that its words mean. */
  codes: CodeList
}

/** In the order of the page, after the questions about sheets. */
const ASKERS: readonly ((chosen: Chosen) => Question[])[] = [
  askColumns,
  askLacking,
  askOptional,
  askBlank,
  askUnsaid,
  askSections,
  askNotes,
  askOrders,
  askMarked,
  askParts,
  (chosen) => askWords(chosen, isOnSheet(chosen.answers)),
]

/** What needed the database. */
interface Found {
  /** Guesses from the register. */
  guesses?: TableAnswers
  marks?: Recalled['marks']
}

/** `kept`: the office's own layouts, which stand over headings and named layouts. */
export function chooseReading<C extends string>(
  survey: Survey<C>,
  wanted: Columns<C>,
  sent: TableAnswers = {},
  kept: readonly NamedLayout[] = [],
  found: Found = {},
): Reading<C> {
  const placed = withPlaces(sent)
  const plain = chooseParts(survey, wanted, placed, kept)
  // a report of payments may be about any programme
  const scope = wanted.verdict?.scope ?? (wanted.door === 'pembayaran' ? '' : (wanted.door ?? ''))
  const recalled = { marks: found.marks ?? [], scope }
  const isFresh = placed['saring'] === ON_SHEET && hasShapeChecks(placed)
  const before = isFresh ? recallLeftOut(recalled, plain.columns) : {}
  const guesses = isOnSheet(placed) ? { ...guessDoubted(plain), ...found.guesses, ...before } : {}
  const { aboutSheets, ...chosen } =
    Object.keys(guesses).length > 0 ? chooseParts(survey, wanted, { ...guesses, ...placed }, kept) : plain
  const { columns, answers } = chosen
  const asked = [...askKind(chosen), ...aboutSheets, ...ASKERS.flatMap((ask) => ask(chosen))].map((one) =>
    askQuestion(one, answers),
  )
  const pinned = { ...chosen, answers: pin(chosen, asked) }
  for (const column of columns) {
    column.note = tellEffect(column, column.sebagai, pinned)
    Object.assign(column, noteReplacing(column.place, columns, pinned.answers))
  }
  const said = listSaid(placed)
  const values = listValueActions(pinned)
  const questions = [...asked, ...values, ...listGivenRanges(chosen)]
  if (isOnSheet(answers))
    pinned.answers = { ...withValues(pin(chosen, questions), values), ...markSaid(said) }
  if (isFresh) {
    const holds = formatShapeHolds(doubtActShapes(pinned, values, { said, recalled }))
    pinned.answers = { ...withoutShapeHolds(pinned.answers), ...holds }
  }
  const choices = listColumns(wanted).map((nilai) => ({ nilai, label: sayColumn(wanted, nilai) }))
  const listUnasked = (saring: string): TableQuestion[] =>
    chooseReading(survey, wanted, { ...sent, saring }, kept).questions.filter(isOpenQuestion)
  return { ...pinned, said, recalled, choices, questions, listUnasked }
}

function chooseParts<C extends string>(
  survey: Survey<C>,
  wanted: Columns<C>,
  answers: TableAnswers,
  kept: readonly NamedLayout[],
): Chosen<C> & Pick<Reading, 'layout' | 'isOwnLayout'> & { aboutSheets: TableQuestion[] } {
  const { door } = wanted
  const named = door ? findLayout(door, survey.headings) : null
  const own = door ? findLayout(door, survey.headings, kept) : null
  const guesses = guessColumns(survey, wanted, named, answers)
  const proposed = guesses.map(({ name }, n) => findColumn(wanted, own?.columns[n]?.as ?? name))
  const all = keepPeopleWhole(survey, chooseNames(survey, wanted, proposed, answers), answers)
  const { sheets, questions: aboutSheets } = askSheets(survey, wanted, all, answers)
  const seen = seeColumns({ ...survey, sheets }, sheets, all)
  const columns = guesses.flatMap((guess, place): ReadColumn<C> | [] => {
    const column = seen.find((one) => one.place === place)
    if (!column) return []
    const known = [own, named].flatMap((layout) => layout?.columns[place] ?? [])
    const doubts = named?.columns[place] ? [] : findDoubts(column, guess, { wanted, all: seen, answers })
    const guessed = doubts.length > 0 ? null : guess.name
    const codes = known.find(({ as }) => as === column.sebagai)?.codes ?? {}
    return { ...column, guessed, doubts, codes, isKnown: known.length > 0 }
  })
  return {
    wanted,
    survey,
    sheets,
    columns,
    answers,
    layout: own ?? named,
    isOwnLayout: own !== null,
    aboutSheets,
  }
}

/** The kind of a list that may belong to another form. */
export function findOtherKind({ wanted, sheets, columns }: Chosen): ListKind | null {
  const unread = columns.flatMap(({ judul, sebagai }) => (sebagai ? [] : judul))
  const kind = suggestKind(sheets.flatMap((one) => one.titles).join('; '), unread)
  return kind && wanted.mistakenFor?.includes(kind) ? kind : null
}

/** A sheet only warns, unless it would give aid to a list of the dead. */
function askKind(chosen: Chosen): Question[] {
  const isDead = isOnSheet(chosen.answers) && grantsToGone(chosen)
  const kind = isDead ? 'pergi' : findOtherKind(chosen)
  if (kind === null || !(isDead || chosen.answers['saring'] === 'tanya')) return []
  const teks = say('tabel.tanya.jenis', { kind })
  const pilihan = [{ nilai: 'ya', label: say('tabel.jenis.tetap') }]
  return [{ tentang: 'lembar', parameter: 'semua.daftar', teks, pilihan, bawaan: null }]
}

/** Under a title that the door knows to be against its people, it asks for their status instead. */
function grantsToGone({ wanted, sheets }: Chosen): boolean {
  const isGone = (one: SurveyedSheet): boolean =>
    suggestKind(one.titles.join('; ')) === 'pergi' && !isAgainst(one, wanted)
  return wanted.grants === true && sheets.some(isGone)
}

/** A sheet has a field for each value instead. A column that the door asks about itself, or that a program has declared, is settled. */
function askParts({ wanted, columns, answers }: Chosen): Question[] {
  const { grants = false } = wanted
  const isPage = answers['saring'] === 'tanya' || isOnSheet(answers)
  const open = columns.filter(
    ({ place, guessed }) =>
      `saring.${place}` in answers ||
      (guessed === '' && (isPage || (grants && !(`kolom.${place}` in answers)))),
  )
  const isExplained = (place: number): boolean => columns.some((one) => one.place === place && one.isKnown)
  const isDoubted = (column: ChosenColumn): boolean =>
    isAboutAid(wanted) &&
    !hasFinalStatus(wanted, columns) &&
    listRemarks(column, isExplained(column.place)).some((text) => !wanted.knowsRemark?.(text, column.judul))
  const rivals = columns
    .filter(
      ({ isKnown, guessed, place }) =>
        (isPage && !(isKnown && guessed === '')) || findReplaced(place, columns, answers),
    )
    .filter((column) => !isLeftToCheck(column, { wanted, answers }))
    .flatMap((column) => askRival(column, columns, isAboutAid(wanted)) ?? [])
  if (isOnSheet(answers)) return [...rivals, ...askOwners(columns, answers)]
  const rest = open.filter(({ place }) => !rivals.some(({ parameter }) => parameter === `saring.${place}`))
  const splits = askSplits(rest, { grants, isPage, isExplained, isDoubted }, answers)
  return [...rivals, ...askOwners(columns, answers), ...splits]
}

function pin({ columns, answers }: Chosen, questions: readonly TableQuestion[]): TableAnswers {
  // a word or a title may first stand in a row that was not looked at
  const standing = Object.entries(answers).filter(
    ([name]) =>
      /^(kata\.|bagian\.|rentang\.|periksa\.|keliru$)/.test(name) ||
      (isOnSheet(answers) && /^saring(\.\d|$)/.test(name)),
  )
  const held = columns.map(({ place, sebagai }) => [`kolom.${place}`, sebagai || UNREAD] as const)
  const said = questions.map(({ parameter, jawaban, bawaan }) => [parameter, jawaban ?? bawaan] as const)
  const all = [...new Map<string, string | null>([...standing, ...held, ...said])]
  return Object.fromEntries(all.flatMap(([name, value]) => (value === null ? [] : [[name, value]])))
}

function findColumn<C extends string>(wanted: Columns<C>, name: string | undefined): C | '' {
  return listColumns(wanted).find((column) => column === name) ?? ''
}

/** `named`: what a part of its heading says. `isOthers`: it is about a relative. */
type Guess<C> = { name: C | ''; named: C | ''; isOthers: boolean }

function guessColumns<C extends string>(
  survey: Survey<C>,
  wanted: Columns<C>,
  layout: FoundLayout | null,
  answers: TableAnswers,
): Guess<C>[] {
  const { headings, sheets } = survey
  const nameOf = namer(wanted)
  const relatives = findRelatives(headings)
  const guesses = headings.map((heading, place): Guess<C> => {
    const found = layout?.columns[place] ?? null
    const whole = findColumn(wanted, found?.as) || nameOf(heading)
    const part = sheets.map(({ head, places }) => head?.names[places.indexOf(place)]).find(Boolean) ?? ''
    const named = relatives[place] && isPersonal(part) ? '' : part
    const isSafe = named !== '' && !found && !isVerdict(wanted, named)
    return { name: whole || (isSafe ? named : ''), named, isOthers: relatives[place] !== '' }
  })
  const plain = guesses.map(({ name }) => name)
  const names = readHeadsAsOwn(survey, wanted, plain, answers)
  return guesses.map((guess, place) => ({ ...guess, name: names[place] ?? '' }))
}

/** What each column is read as. Of several with one meaning on a sheet, the sender's choice wins, and then our own heading; no verdict is dropped so. */
function chooseNames<C extends string>(
  { headings, sheets }: Survey<C>,
  wanted: Columns<C>,
  proposed: readonly (C | '')[],
  answers: TableAnswers,
): (C | '')[] {
  const names = chooseColumns(proposed, listColumns(wanted), answers)
  const rankOf = (n: number) => {
    if (answers[`kolom.${n}`] !== undefined) return 2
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

function findDoubts<C extends string>(
  seen: ChosenColumn,
  guess: Guess<C>,
  { wanted, all, answers }: Pick<Chosen<C>, 'wanted' | 'answers'> & { all: readonly ChosenColumn<C>[] },
): readonly C[] {
  const { verdict } = wanted
  // of two amounts our own heading wins, which is only a guess
  const isBeaten =
    guess.name === 'jumlah' &&
    seen.sebagai === '' &&
    all.some((one) => one.sebagai === 'jumlah' && !answers[`kolom.${one.place}`])
  if ((guess.name !== '' && !isBeaten) || (seen.filled === 0 && !seen.isSample)) return []
  const names = all.map(({ sebagai }) => sebagai)
  // whatever its heading, a column of several programmes may say that a row is about another
  const programs = verdict?.programs?.filter((one) => !verdict.columns.includes(one) && !names.includes(one))
  const program =
    isOnSheet(answers) && seen.words.length > 1 && programs?.find((one) => holdsLike(seen, one, wanted))
  if (program) return [program]
  const doubts = verdict?.doubt(seen, { named: guess.named, names }) ?? []
  // a page also asks about one that looks like an optional column, and its "not read" is kept
  const isPage =
    answers['saring'] === 'tanya' || isOnSheet(answers) || answers[`kolom.${seen.place}`] === UNREAD
  if (doubts.length > 0 || !isPage || guess.isOthers || OF_BALANCE.test(seen.judul)) return doubts
  const alike = findAlike(seen, wanted)
  const amount = wanted.others?.find((one) => one === 'jumlah')
  if (
    amount &&
    all.some(
      (one) => one.sebagai === amount && holdsOtherAmounts(seen, one, isBeaten || alike.includes(amount)),
    )
  )
    return [amount]
  return alike.filter((one) => !names.includes(one) && !verdict?.columns.includes(one))
}

/** Who gets nothing when a column is read so; '' for nobody. */
export function tellEffect(column: SeenColumn, as: string, { wanted, columns, answers }: Chosen): string {
  const names = columns.map(({ sebagai }) => sebagai)
  if (!wanted.verdict || wanted.words?.[as]?.isRead?.(names) === false) return ''
  const readWord = wordReader(answers)
  const out = column.words.filter(({ text }) => wanted.isOut?.(as, readWord(as, text)))
  const counted = { kata: quoteWords(out), jumlah: sumRows(out) }
  const told = out.length === 0 ? '' : wanted.verdict.tellOut(counted)
  return noteSample(wanted.verdict.effect?.(column, as, told) ?? told, column)
}

/** A column that may start or stop aid, or one for which the answer is none of the columns. */
function askColumns(chosen: Chosen): Question[] {
  const { wanted, columns, answers } = chosen
  return columns.flatMap((column) => {
    const said = answers[`kolom.${column.place}`]
    const isGuessed =
      isOnSheet(answers) &&
      !mayBeAmount(column, chosen) &&
      !column.doubts.some((one) => wanted.verdict?.programs?.includes(one))
    const isSettled = said === undefined ? column.isKnown || isGuessed : said === '' || said === UNREAD
    const doubts = said === undefined ? column.doubts : listColumns(wanted)
    if (column.sebagai !== '' || isSettled || doubts.length === 0) return []
    const choices = doubts.map((nilai) => {
      const akibat = tellEffect(column, nilai, chosen)
      return { nilai, label: sayColumn(wanted, nilai), ...(akibat && { akibat }) }
    })
    return askMeaning(column, [...choices, { nilai: UNREAD, label: say('tabel.tidak_dibaca') }])
  })
}

/** For each column that a sheet lacks: where it stands, or what holds for all its rows. */
function askLacking(chosen: Chosen): Question[] {
  const { wanted, sheets, columns } = chosen
  const free = columns.filter(
    ({ filled, sebagai }) => filled > 0 && ['', wanted.heads?.column].includes(sebagai),
  )
  return [...new Set(sheets.flatMap((one) => lackingOn(one, chosen)))].map((column): Question => {
    const kolom = sayColumn(wanted, column)
    const pilihan = wanted.forAll?.[column]?.slice()
    if (!pilihan) return askPlace(column, kolom, free.length > 0 ? free : columns)
    const teks = say('tabel.tanya.semua', { kolom })
    // the rows outside the ranges then lack it, and are named; but a missing verdict could stop aid
    const isRanged =
      !isVerdict(wanted, column) && listRanges(chosen.answers).some(({ name }) => name === column)
    return {
      tentang: 'kolom',
      parameter: `semua.${column}`,
      teks,
      pilihan,
      bawaan: guessForAll(chosen, column) ?? (isRanged ? '' : null),
    }
  })
}

/** A program is not asked for these, but may give them. */
function askOptional(chosen: Chosen): Question[] {
  const { wanted, sheets, answers } = chosen
  const lacking = new Set(sheets.flatMap((one) => listOptionalLacking(one, chosen)))
  return [...lacking].flatMap((column): Question | [] => {
    const parameter = `semua.${column}`
    if (!isOnSheet(answers) && !answers[parameter]) return []
    const teks = say('tabel.tanya.semua', { kolom: sayColumn(wanted, column) })
    return { tentang: 'kolom', parameter, teks, pilihan: [], bawaan: '' }
  })
}

/** The amounts that a sheet lacks, and that its sender may give for all rows. */
export function listOptionalLacking<C extends string>(sheet: SurveyedSheet<C>, chosen: Chosen<C>): C[] {
  const names = namesOn(sheet, chosen)
  return (chosen.wanted.amounts ?? []).filter((column) => !names.includes(column))
}

/** What each column of a sheet is read as. */
export function namesOn<C extends string>({ places }: SurveyedSheet<C>, { columns }: Chosen<C>): (C | '')[] {
  return places.map((at) => columns.find(({ place }) => place === at)?.sebagai ?? '')
}

/** The columns that a sheet needs and lacks. One whose title speaks against its people needs their status. */
export function lackingOn<C extends string>(sheet: SurveyedSheet<C>, reading: Chosen<C>): C[] {
  const { wanted } = reading
  const names = namesOn(sheet, reading)
  const verdicts = wanted.verdict?.columns ?? []
  const isSilent = isAgainst(sheet, wanted) && verdicts.every((one) => !names.includes(one))
  return [...new Set([...findLacking(wanted, names), ...(isSilent ? verdicts.slice(0, 1) : [])])]
}

/** The needed columns that nothing gives. */
export function listLacking<C extends string>(reading: Reading<C>): C[] {
  const { wanted, sheets, answers } = reading
  const needed = sheets.length === 0 ? wanted.columns : sheets.flatMap((one) => lackingOn(one, reading))
  return [...new Set(needed)].filter((column) => !(`semua.${column}` in answers))
}
