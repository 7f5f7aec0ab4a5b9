import { readDateCell } from '../../../platform/lib/formats/table/cell-values.ts'
import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import { DTKS } from '../../../core/kepesertaan/program-bantuan.ts'
import { namesProgram, splitPrograms as splitAsked } from '../../usulan/public.ts'
import { readOptionalCell, saysNone } from '../../../core/penduduk/cells/cell.ts'
import { formatValues } from '../../../core/table/sheet-values.ts'
import { quoteWords, sumRows, tellColumn } from '../../../core/table/table-choose.ts'
import { formatNote } from '../../../core/table/table-row-notes.ts'
import { columnLabel, findKolom, PLACES, RECEIVED } from '../../../core/table/vocabulary/column-names.ts'
import { DAFTAR } from '../read/layout/sections.ts'
import { titleOf } from '../read/layout/sheet-rows.ts'
import { isGone, readTitle } from '../read/layout/titles.ts'
import { AID_COLUMNS, isAid, readAidMark } from '../../../core/table/vocabulary/mark-words.ts'
import { splitPrograms } from '../read/values/received-programs.ts'
import type { Asking } from './doubt.ts'
import { PLAIN } from '../list-kinds.ts'
import { doubtList, suggest } from './doubt-list.ts'
import { checkHeldWords, listHeldWords } from './check-held-words.ts'
import { isMostly } from './column.ts'
import { isAboutAid, listDoubtedColumns } from './fill-columns.ts'
import { isMeasure } from '../../../core/table/fact-columns.ts'
import { checkUnknownVillages, noteHamletTitles, noteOtherVillage } from './note-places.ts'
import { offerUnreadColumns, type UnreadOffer } from './offer-unread.ts'
import { listDoubts, listProgramFields } from './sheet-fields.ts'
import { listValues } from '../../../core/table/table-splits.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { isAddress } from '../../../core/table/table-relatives.ts'
import { speaksAgainst, suggestKind } from '../../../core/table/table-titles.ts'
import { listsGone } from '../read/doubt-rows.ts'
import { listSheetAid, proposesByRow } from './fill-program.ts'

type Notice = Omit<SheetCheck, 'state'> & Partial<Pick<SheetCheck, 'state'>>

const MOST_QUOTED = 8
const LONGEST_QUOTE = 100

/** The doubtful guesses, whose fields may be off the screen. Only the red ones hold rows. */
export function listSheetNotices(asking: Asking): SheetCheck[] {
  const warnings = [
    checkHeldWords,
    checkUnknownVillages,
    noteWords,
    noteOtherVillage,
    noteEnded,
    noteMoveDays,
    noteProgram,
    noteUnknownPrograms,
    noteColumns,
    noteNotes,
  ]
  const notes = [noteInsured, noteMeasures, noteHamletTitles]
  return [
    ...warnings.flatMap((note) => note(asking)).map((one): SheetCheck => ({ state: 'perhatikan', ...one })),
    ...listDoubts(asking).flatMap(({ line }) => line ?? []),
    ...notes.flatMap((note) => note(asking)).map((one): SheetCheck => ({ state: 'catatan', ...one })),
  ]
}

/** A proposal has no place for an income or an area but its reason. */
function noteMeasures({ tujuan, columns }: Asking): Notice[] {
  const unread = columns.filter((one) => one.sebagai === '' && isMeasure(one))
  const [first] = unread
  if (tujuan !== 'usulan' || !first) return []
  return [
    {
      text: say('isi_lembar.angka', { judul: quote(unread.map((one) => tellColumn(one))) }),
      column: first.place,
    },
  ]
}

function noteProgram(asking: Asking): Notice[] {
  const { susunan, tujuan } = asking
  if (tujuan !== 'usulan' || proposesByRow(susunan)) return []
  const daftar = susunan.jawaban?.[DAFTAR] || doubtList(asking)[0]?.bawaan
  const program = [...new Set(listSheetAid(asking).flat())].map(columnLabel).join(', ')
  if (daftar !== PLAIN.usulan) return []
  return program ? [{ text: say('isi_lembar.tanpa_program', { program }) }] : noteOtherAid(asking)
}

function listOwnPrograms(cell: string): string[] {
  return saysNone(cell) ? [] : splitAsked(readOptionalCell(cell)).own
}

function noteUnknownPrograms({ columns }: Asking): Notice[] {
  const column = columns.find(({ sebagai }) => sebagai === 'program_usulan')
  // under another heading, a programme that is known gets its code
  const isCoded = findKolom(column?.judul ?? '') !== 'program_usulan'
  const unknown = (column?.words ?? [])
    .flatMap(({ text }) =>
      isCoded ? splitPrograms(text).flatMap((one) => (one.aid ? [] : one.text)) : listOwnPrograms(text),
    )
    .filter((text) => [DTKS, ...AID_COLUMNS].every((one) => !namesProgram(text, one.toUpperCase())))
  if (!column || unknown.length === 0) return []
  const text = say('isi_lembar.program_asing', { kata: quote(unknown) })
  return [{ text, column: column.place, isAbove: true }]
}

/** Local aid may have any name, so every title counts that names neither a programme of ours nor the register. */
function noteOtherAid({ layout, susunan }: Asking): Notice[] {
  const titles = layout.sheets
    .filter((_, n) => susunan.lembar?.includes(n))
    .flatMap((one) => titleOf(one).split('; '))
    .filter(Boolean)
  const judul = titles.find((one) => suggestKind(one) === 'usulan') ?? titles.join('; ')
  if (judul === '' || /dtsen|dtks/i.test(judul)) return []
  const program = AID_COLUMNS.map(columnLabel).join(', ')
  const text = say('isi_lembar.program_lain', { judul: judul.slice(0, 2 * LONGEST_QUOTE), program })
  const items = [{ text: say('isi_lembar.program_sendiri.langkah'), href: '/petugas/program' }]
  return [{ text, isAbove: true, list: { label: say('isi_lembar.program_sendiri'), items } }]
}

/** Where a list whose title sets it aside, or names no programme that it gives, may belong instead. */
function noteEnded(asking: Asking): Notice[] {
  const { susunan, tujuan } = asking
  if (tujuan !== 'register' || susunan.jenis === 'pergi' || listsGone(susunan)) return []
  const isUnnamed = susunan.jenis === 'penerima' && doubtList(asking)[0]?.bawaan === null
  const isOpen = isUnnamed && !susunan.jawaban?.[DAFTAR]
  const isSetAside = susunan.hanya_arsip || suggest(asking).subject === 'lewati'
  // without a title, nothing suggests that this aid has ended
  const isTitled = asking.layout.sheets.some(
    (one, n) => susunan.lembar?.includes(n) && (titleOf(one) !== '' || speaksAgainst(one.sheet.nama)),
  )
  return isSetAside || (isOpen && isTitled) ? [{ text: say('isi_lembar.berhenti'), isAbove: true }] : []
}

/** A list of moves whose days are not read. `checkDeaths` says the same of deaths. */
function noteMoveDays({ susunan, account, columns, guess }: Asking): Notice[] {
  const isOfMoves = (susunan.jenis === 'pergi' || listsGone(susunan)) && !account.deaths?.undated
  if (!isOfMoves || susunan.kolom.includes('tanggal_meninggal')) return []
  const dated = columns.filter(
    ({ sebagai, place }) =>
      sebagai === '' &&
      isMostly(guess.columns[place]?.filled ?? [], (cell) => readDateCell(cell, 'hari') !== null),
  )
  const [first] = dated
  if (!first) return []
  const judul = quote(dated.map((one) => tellColumn(one)))
  const text = say('isi_lembar.tanpa_hari', { judul, kolom: say('isi_lembar.hari_pergi') })
  return [{ text, column: first.place, isAbove: true }]
}

/** Setara has only the insurance that the state pays, and a list may not say who pays. */
function noteInsured({ susunan, tujuan, columns }: Asking): Notice[] {
  const isNamed = ({ sebagai, words }: ChosenColumn): boolean =>
    sebagai === RECEIVED && words.some(({ text }) => splitPrograms(text).some(({ aid }) => aid === 'pbi'))
  const said = Object.entries(susunan.jawaban ?? {}).some(([, one]) => one === 'pbi')
  const isGiven = said || susunan.kolom.includes('pbi') || columns.some(isNamed)
  return tujuan === 'register' && isGiven ? [{ text: say('isi_lembar.pbi'), isAbove: true }] : []
}

function noteColumns(asking: Asking): Notice[] {
  const { kolom, jawaban, kata } = asking.susunan
  const offers: UnreadOffer[] = []
  const notices = listDoubtedColumns(asking).flatMap(
    ({ column, doubt: { pilihan }, filled }): Notice | [] => {
      if (kolom[column.place] !== filled) return []
      // its words have their meanings, so nothing is left to do
      if (filled === 'status_dasar' && Object.keys(kata?.[filled] ?? {}).length > 0) return []
      if (!filled && Object.keys(jawaban ?? {}).some((one) => one.startsWith(`saring.${column.place}.`)))
        return []
      // the check of values asks about it
      if (isAboutAid(column, asking)) return []
      // a check names the column that dates the deaths
      if (filled === 'tanggal_meninggal' && listsGone(asking.susunan) && !asking.guess.isOthers[column.place])
        return []
      const { nilai = '', akibat = '' } = pilihan[0] ?? {}
      // where somebody has gone is not their address
      const isOfMove =
        asking.susunan.jenis === 'pergi' || listsGone(asking.susunan) || isGone(readTitle(column.judul))
      const isPlace = isAddress(nilai) || nilai === 'kode_desa' || PLACES.some((one) => one === nilai)
      if (!filled && isPlace && isOfMove) return []
      // the check of numbers names it
      if (!filled && !column.sebagai && nilai === 'nik' && !kolom.includes('nik')) return []
      if (!filled && nilai === 'disabilitas' && repeatsKinds(column, asking)) return []
      // it repeats the list's programme in every row
      const isUniform = listValues(column).length === 1
      if (!filled && nilai === jawaban?.[DAFTAR] && isUniform) return []
      const hal = column.sebagai ? 'ragu' : 'mirip'
      const named = { judul: tellColumn(column), kolom: columnLabel(nilai) }
      const text = filled
        ? `${say('isi_lembar.dibaca', named)} ${akibat}`
        : say('isi_lembar.mungkin', { ...named, hal })
      const isAbove = nilai === 'status_dasar' || isAid(nilai)
      const values = isAbove && !filled ? say('tabel.mungkin.isi', { kata: formatValues(column) }) : ''
      const decides = !filled && asking.account.reporting?.includes(column.place)
      if (!filled && !isAbove && !decides) {
        offers.push({ column, as: nilai, mayBeOthers: hal === 'ragu' })
        return []
      }
      const told = [text, values, decides && say('isi_lembar.tetap_menentukan')]
      // the sheet marks every guess, so only one with an effect needs a warning
      const isHarmless = filled && !akibat && !isAbove
      // the line about unknown words says what to do in this column
      const hasWords = filled && asking.account.words.some((one) => one.kolom === filled)
      const state = isHarmless || hasWords ? 'catatan' : 'perhatikan'
      return { state, text: told.filter(Boolean).join(' '), column: column.place, isAbove }
    },
  )
  return [...joinGuesses(notices, asking), ...offerUnreadColumns(asking, offers)]
}

/** A yes or no beside the kinds of disability, with no more yeses than there are kinds. */
function repeatsKinds({ words }: ChosenColumn, { columns }: Asking): boolean {
  const countYes = (all: ChosenColumn['words']): number => sumRows(all.filter(({ text }) => !saysNone(text)))
  const isYesOrNo = words.every(({ text }) => readAidMark('pkh', text) !== null)
  return (
    isYesOrNo &&
    columns.some((one) => one.sebagai === 'disabilitas' && countYes(one.words) >= countYes(words))
  )
}

/** The warnings about columns that are read share one line, which leads to the first. */
function joinGuesses(notices: readonly Notice[], { susunan }: Asking): Notice[] {
  const guesses = notices.filter(({ state, column = -1 }) => state === 'perhatikan' && susunan.kolom[column])
  const [first] = guesses
  if (!first) return [...notices]
  const text = guesses.map((one) => one.text).join(' ')
  const joined = { ...first, text, isAbove: guesses.some(({ isAbove }) => isAbove) }
  return [joined, ...notices.filter((one) => !guesses.includes(one))]
}

function noteNotes({ account, susunan }: Asking): Notice[] {
  const notes = (account.doubts?.footnotes ?? []).filter(({ parameter }) => !susunan.jawaban?.[parameter])
  const [first] = notes
  if (!first) return []
  const kata = quote(notes.map((one) => one.text || formatNote(one)))
  return [{ text: say('isi_lembar.catatan', { kata }), row: { sheet: first.sheet ?? 0, baris: first.baris } }]
}

function noteWords(asking: Asking): Notice[] {
  const { account, susunan } = asking
  const programs = listProgramFields(asking).filter(({ jawaban, bawaan }) => (jawaban ?? bawaan) === bawaan)
  const held = listHeldWords(asking)
  const words = [
    ...programs.map(({ label = '', column = -1 }) => ({ kata: label, column })),
    ...account.words
      .filter((one) => !held.includes(one))
      .map(({ kata, kolom }) => ({ kata, column: susunan.kolom.indexOf(kolom) })),
  ]
  const [first] = words
  return first
    ? [
        {
          text: say('isi_lembar.kata', { kata: quote(words.map(({ kata }) => kata)) }),
          column: first.column,
          isAbove: true,
        },
      ]
    : []
}

function quote(texts: readonly string[]): string {
  return quoteWords(
    [...new Set(texts)].map((text) => ({ text, rows: 1 })),
    MOST_QUOTED,
    LONGEST_QUOTE,
  )
}
