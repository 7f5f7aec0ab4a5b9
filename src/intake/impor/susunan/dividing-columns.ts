import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { sampleColumns } from '../../../core/table/checks/pair-columns.ts'
import { listDividing } from '../../../core/table/sheet-values.ts'
import { statesFact } from '../../../core/table/fact-columns.ts'
import { splitHeading } from '../../../core/table/table-relatives.ts'
import { isAboutList, isUsual, listValues } from '../../../core/table/table-splits.ts'
import { speaksAgainst, suggestKind } from '../../../core/table/table-titles.ts'
import { RECEIVED } from '../../../core/table/vocabulary/column-names.ts'
import { isAid, readAidMark, readPresence } from '../../../core/table/vocabulary/mark-words.ts'
import { listsGone } from '../read/doubt-rows.ts'
import { listAnsweredColumns } from '../read/layout/sections.ts'
import { isGranting } from '../read/layout/susunan.ts'
import { RESULT_HEAD } from '../result.ts'
import type { Asking } from './doubt.ts'
import { listNamedAid, listNamingColumns, listProgramColumns } from './fill-program.ts'
import { listColumns } from './fill-values.ts'

/** Proposals with more such columns are a questionnaire, and each is verified anyway. */
const MOST_OF_PROPOSALS = 4

/** In a list that moves aid, the unread columns that may say who takes part. */
export function listDividingColumns(asking: Asking): ChosenColumn[] {
  const { susunan, tujuan, account, layout } = asking
  const movesAid =
    tujuan === 'desil' || isGranting(susunan) || susunan.jenis || listAnsweredColumns(susunan).length > 0
  if (!movesAid) return []
  const naming = [...listNamingColumns(asking), ...listProgramColumns(asking).map(({ place }) => place)]
  // another check asks about the rows of such a column that report nobody gone
  const isOfEvents = (one: ChosenColumn): boolean =>
    listsGone(susunan) && (describesEvent(one) || account.reporting?.includes(one.place) === true)
  // a corrected result comes back with the columns that we wrote
  const own = RESULT_HEAD.every((name, n) => layout.headings[n] === name)
    ? [...RESULT_HEAD, 'tiket', 'lembar']
    : []
  const unexplained = listDividing(listColumns(asking).filter(({ judul }) => !own.includes(judul))).filter(
    (one) =>
      !naming.includes(one.place) &&
      !statesFact(one) &&
      !isOfEvents(one) &&
      !namesHeads(one, asking) &&
      !givesAlone(one, asking),
  )
  const dividing = unexplained.filter((one) => !namesOfficers(one, unexplained, asking))
  if (statesOnlyFacts(asking)) return dividing.filter(mayEndAid)
  if (tujuan !== 'usulan' || dividing.length <= MOST_OF_PROPOSALS) return dividing
  return dividing.filter((one) => isAboutList(one) || one.words.some(({ text }) => speaksAgainst(text)))
}

/** A second column of names, filled in every row. */
function namesHeads({ place, filled, rows }: ChosenColumn, { layout }: Asking): boolean {
  return layout.names[place] === 'nama_lengkap' && filled === rows
}

/** In a list of residents, only the answers about this column's values give or report anything. Its other values change nothing. */
function givesAlone({ place }: ChosenColumn, { tujuan, susunan }: Asking): boolean {
  if (tujuan !== 'register' || susunan.jenis || isGranting(susunan)) return false
  const others = Object.entries(susunan.jawaban ?? {}).filter(([one]) => !one.startsWith(`saring.${place}.`))
  return listAnsweredColumns({ ...susunan, jawaban: Object.fromEntries(others) }).length === 0
}

/** Standing on such a list gives nothing: each row's own cells say its decile, or its programmes. */
function statesOnlyFacts({ susunan, tujuan, columns }: Asking): boolean {
  if (tujuan !== 'register') return tujuan === 'desil'
  // where everybody gets aid, it is a list of recipients after all
  const givesAll = columns.some((one) =>
    listValues(one).every(({ text }) =>
      isAid(one.sebagai)
        ? readAidMark(one.sebagai, text)
        : one.sebagai === RECEIVED && readOptionalCell(text),
    ),
  )
  return !givesAll && !susunan.jenis && !susunan.mendaftarkan && listAnsweredColumns(susunan).length === 0
}

/** Its heading is about the list or a programme, or its values are those of a membership. */
function mayEndAid(column: ChosenColumn): boolean {
  const texts = [column.judul, ...column.words.map(({ text }) => text)]
  const isVerdict = (text: string): boolean => speaksAgainst(text) || /^(aktif|valid)$/i.test(text)
  return isAboutList(column) || listNamedAid(column.judul).length > 0 || texts.some(isVerdict)
}

/** "Diverifikasi oleh". Its gaps may be a verdict, unless another column sets the same rows apart by a value that is asked about. */
function namesOfficers(
  column: ChosenColumn,
  dividing: readonly ChosenColumn[],
  { layout, susunan }: Asking,
): boolean {
  const texts = [column.judul, ...column.words.map(({ text }) => text)]
  if (splitHeading(column.judul).at(-1) !== 'oleh' || texts.some(speaksAgainst)) return false
  if (listValues(column).every(({ text }) => readOptionalCell(text) !== '')) return true
  const sample = sampleColumns(layout, susunan.kolom)
  const gaps = sample[column.place]?.cells?.flatMap((cell, n) => (cell === '' ? n : [])) ?? []
  if (column.isSample || sample[column.place]?.rows !== column.rows) return false
  return dividing.some(({ place }) =>
    gaps.every((n) => !isUsual({ text: sample[place]?.cells?.[n] ?? '', rows: 1 })),
  )
}

/** Such as the place or cause of each death. A status, a mark or a gap may say that there was none. */
function describesEvent(column: ChosenColumn): boolean {
  const heading = splitHeading(column.judul)
  const isVerdict = (text: string): boolean =>
    speaksAgainst(text) || readPresence(text) !== null || readAidMark('pkh', text) !== null
  return (
    heading.slice(1).some((word) => suggestKind(word) === 'pergi') &&
    !heading.some((judul) => isAboutList({ ...column, judul })) &&
    !listValues(column).some(({ text }) => isVerdict(text))
  )
}
