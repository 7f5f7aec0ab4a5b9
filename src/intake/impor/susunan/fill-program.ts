import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { sumRows } from '../../../core/table/table-choose.ts'
import { refusesPlainly } from '../../../core/table/table-splits.ts'
import { listTitled, suggestKind } from '../../../core/table/table-titles.ts'
import { listRangeColumns } from '../read/give-ranges.ts'
import { DAFTAR, listAnsweredColumns } from '../read/layout/sections.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import { findKolom, isOwnName } from '../../../core/table/vocabulary/column-names.ts'
import { titleOf } from '../read/layout/sheet-rows.ts'
import { AID_COLUMNS, type AidColumn, namesAid } from '../../../core/table/vocabulary/mark-words.ts'
import { splitPrograms } from '../read/values/received-programs.ts'
import { remarkFinder } from '../../../core/table/vocabulary/gone-remarks.ts'
import { refusalReader } from '../../../core/table/vocabulary/refused-remarks.ts'
import type { Asking } from './doubt.ts'

/** The programmes that a title names, and does not deny. */
export function listNamedAid(title: string): AidColumn[] {
  return listTitled(title, (key) => AID_COLUMNS.filter((aid) => namesAid(aid, key) || findKolom(key) === aid))
}

/** For each sheet that is read, by its title and its name. */
export function listSheetAid({ layout, susunan }: Asking): AidColumn[][] {
  return layout.sheets
    .filter((_, n) => susunan.lembar?.includes(n))
    .map((one) => listNamedAid(`${titleOf(one)} ${one.sheet.nama}`))
}

/** The programme that each of these names, if none names another. */
export function findSharedAid(named: readonly (readonly (AidColumn | undefined)[])[]): AidColumn | null {
  const all = new Set(named.flatMap((own) => (own.length > 0 ? own : [undefined])))
  const [only = null] = all.size === 1 ? all : []
  return only
}

/** The programme that an unread column names in every row. A long list may go on with another. */
export function findColumnAid(asking: Asking): AidColumn | null {
  return findSharedAid([listAidColumns(asking).map(({ aid }) => aid)])
}

/** The places of such columns that name the programme of a list of recipients. */
export function listNamingColumns(asking: Asking): number[] {
  const { jenis, jawaban } = asking.susunan
  if (jenis !== 'penerima') return []
  return listAidColumns(asking).flatMap(({ aid, place }) => (aid === jawaban?.[DAFTAR] ? place : []))
}

function listAidColumns({ columns, guess }: Asking): { aid: AidColumn; place: number }[] {
  return columns
    .filter(
      ({ sebagai, place, judul }) =>
        sebagai === '' && !guess.isOthers[place] && suggestKind(judul) !== 'usulan',
    )
    .filter(({ filled, rows, isSample }) => filled === rows && !isSample)
    .flatMap(({ words, place }) => {
      const aid = findSharedAid(words.map(({ text }) => splitPrograms(text).map((one) => one.aid)))
      return aid ? { aid, place } : []
    })
}

/** A file that an earlier version read for a program keeps its reading. */
export function mayGuessProgram({ tujuan, susunan, proposed }: Asking): boolean {
  const { per_baris } = proposed?.susunan ?? susunan
  return tujuan === 'usulan' && !per_baris && !susunan.kolom.includes('program_usulan')
}

/**
 * In proposals, the unread columns of programmes about which the title leaves a doubt. Their cells can't tell what is asked for
 * from what is received already.
 */
export function listProgramColumns(asking: Asking): ChosenColumn[] {
  if (!mayGuessProgram(asking)) return []
  const { clues, isOthers, susunan: guessed } = asking.guess
  const isTitled = findSharedAid(listSheetAid(asking)) !== null
  return asking.columns.filter((column) => {
    const { sebagai, place } = column
    if (sebagai !== '') return false
    if (guessed.kolom[place] === 'program_usulan') return contradictsTitle(column, asking)
    return !isTitled && !isOthers[place] && clues[place] !== 'layout' && holdsPrograms(column)
  })
}

/** It names a programme that the titles don't, and its heading does not say that this one is proposed. */
export function contradictsTitle({ judul, words }: ChosenColumn, asking: Asking): boolean {
  const titled = listSheetAid(asking).flat()
  if (titled.length === 0 || isOwnName(judul)) return false
  return words.some(({ text }) => splitPrograms(text).some(({ aid }) => aid && !titled.includes(aid)))
}

/** "The list is what this column says" is an answer about that column. */
export function withProgramColumn(answers: TableAnswers): TableAnswers {
  const said = answers[DAFTAR] ?? ''
  return /^kolom\.\d+$/.test(said) ? { ...answers, [said]: 'program_usulan', [DAFTAR]: 'usulan' } : answers
}

function holdsPrograms(column: ChosenColumn): boolean {
  const { judul, words, rows } = column
  const named = words.filter(({ text }) => splitPrograms(text).some(({ aid }) => aid))
  // a column of one programme is ticked with its name
  if (sumRows(named) * 2 <= rows || listNamedAid(judul).length > 0) return false
  // once the column is read, such words would no longer hold their rows
  const [refuses, findGone] = [refusalReader(judul, true), remarkFinder([judul], [''])]
  return !words.some(
    ({ text }) => refusesPlainly(column, text) || refuses?.(text, []) || findGone([text]) === 0,
  )
}

/** Does a column, a value, a section or a range give proposals their programme? */
export function proposesByRow(susunan: Susunan): boolean {
  const answered = listAnsweredColumns({ ...susunan, jawaban: { ...susunan.jawaban, [DAFTAR]: '' } })
  return [...susunan.kolom, ...answered, ...listRangeColumns(susunan)].includes('program_usulan')
}
