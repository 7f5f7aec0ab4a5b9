import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { sampleColumns } from '../../../core/table/checks/pair-columns.ts'
import { listDividing } from '../../../core/table/sheet-values.ts'
import { dropOwner, splitHeading } from '../../../core/table/table-relatives.ts'
import { isAboutList, isUsual, listValues } from '../../../core/table/table-splits.ts'
import { findPlaceKind, speaksAgainst, suggestKind } from '../../../core/table/table-titles.ts'
import { findKolom, RECEIVED } from '../../../core/table/vocabulary/column-names.ts'
import { isAid, readAidMark, readPresence } from '../../../core/table/vocabulary/mark-words.ts'
import { listsGone } from '../read/doubt-rows.ts'
import { listAnsweredColumns } from '../read/layout/sections.ts'
import { isGranting } from '../read/layout/susunan.ts'
import type { Asking } from './ask-impor.ts'
import { listNamedAid, listNamingColumns, listProgramColumns } from './fill-program.ts'
import { listColumns } from './fill-values.ts'

const MAY_DECIDE = ['alasan', 'status_dasar', 'tanggal_meninggal', 'program_usulan', 'nama_lengkap']
/** A gap in these says nothing about the list, and other words may stand beside their names. */
const BACKGROUND = ['pekerjaan', 'pendidikan']
const MEASURE = /^[<>±\s]*(rp\W*)?\d[\d.,\s-]*(?![\d.,\s-])(.*)$/i
/** Proposals with more such columns are a questionnaire, and each is verified anyway. */
const MOST_OF_PROPOSALS = 4

/** In a list that moves aid, the unread columns that may say who takes part. */
export function listDividingColumns(asking: Asking): ChosenColumn[] {
  const { susunan, tujuan, account } = asking
  const movesAid =
    tujuan === 'desil' || isGranting(susunan) || susunan.jenis || listAnsweredColumns(susunan).length > 0
  if (!movesAid) return []
  const naming = [...listNamingColumns(asking), ...listProgramColumns(asking).map(({ place }) => place)]
  // another check asks about the rows of such a column that report nobody gone
  const isOfEvents = (one: ChosenColumn): boolean =>
    listsGone(susunan) && (describesEvent(one) || account.reporting?.includes(one.place) === true)
  const unexplained = listDividing(listColumns(asking)).filter(
    (one) => !naming.includes(one.place) && !statesFact(one) && !isOfEvents(one),
  )
  const dividing = unexplained.filter((one) => !namesOfficers(one, unexplained, asking))
  if (statesOnlyFacts(asking)) return dividing.filter(mayEndAid)
  if (tujuan !== 'usulan' || dividing.length <= MOST_OF_PROPOSALS) return dividing
  return dividing.filter((one) => isAboutList(one) || one.words.some(({ text }) => speaksAgainst(text)))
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

/** Its heading names a plain fact, as "Pekerjaan Ayah" does; or its values only number one, as "Ketua RT 004" does. */
function statesFact(column: ChosenColumn): boolean {
  const texts = listValues(column).map(({ text }) => text)
  if (isAboutList(column) || texts.some(speaksAgainst)) return false
  if (BACKGROUND.includes(findKolom(splitHeading(column.judul)[0] ?? ''))) return true
  if (texts.includes('')) return false
  if (isMeasure(column) || texts.every((text) => findPlaceKind(text) !== null)) return true
  const isFact = (name: string): boolean => {
    const kolom = findKolom(name)
    return kolom !== '' && !isAid(kolom) && !MAY_DECIDE.includes(kolom)
  }
  const [stem = '', other] = new Set(texts.map((text) => text.replace(/\P{L}+/gu, ' ').trim()))
  if (other === undefined && texts.length > 1) return isFact(stem.split(' ').at(-1) ?? '')
  return isFact(dropOwner(column.judul))
}

/** Numbers with one unit, or amounts. A small bare number may be a verdict's code, and a long one a card. */
export function isMeasure({ words }: ChosenColumn): boolean {
  const units = words.map(({ text }) => {
    const [, money, unit = ''] = MEASURE.exec(text) ?? []
    if (money || /^[1-9]\d{1,4}[.,]?000$|^\d{1,3}([.,]\d{3}){1,2}$/.test(text)) return 'rp'
    // a day has its year behind the month
    return /^\p{L}/u.test(unit) && !/\d\d/.test(unit) ? unit.toLowerCase() : ''
  })
  return new Set(units).size === 1 && units[0] !== ''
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
