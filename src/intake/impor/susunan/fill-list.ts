import type { Question } from '../../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatValues } from '../../../core/table/sheet-values.ts'
import { tellColumn } from '../../../core/table/table-choose.ts'
import { RECEIVED } from '../../../core/table/vocabulary/column-names.ts'
import type { Section } from '../read/layout/sections.ts'
import { isDayOnly } from '../read/layout/susunan.ts'
import { isGone, listTitleAid, readTitle } from '../read/layout/titles.ts'
import { readGoneCell } from '../../../core/table/vocabulary/gone-remarks.ts'
import { isAid } from '../../../core/table/vocabulary/mark-words.ts'
import type { Asking } from './ask-impor.ts'
import { askDaftar, askSections, PLAIN, suggest } from './ask-sections.ts'
import {
  findColumnAid,
  findSharedAid,
  listNamedAid,
  listProgramColumns,
  listSheetAid,
  mayGuessProgram,
} from './fill-program.ts'

/** What the list and each of its sections are, with the sheet's guesses as their defaults. */
export function fillList(asking: Asking): Question[] {
  const sections = asking.account.doubts?.sections ?? []
  const isByTitle = mayGuessProgram(asking)
  return [
    ...askDaftar(asking).map((one) => {
      const columns = listProgramColumns(asking)
      if (columns.length > 0) return askProposed(one, columns)
      const bawaan = one.bawaan ?? guessDaftar(asking)
      const named = isByTitle && bawaan === PLAIN.usulan ? findSharedAid(listSheetAid(asking)) : null
      return { ...one, bawaan: named ?? bawaan }
    }),
    ...askSections(asking).map((one) => {
      const section = sections.find(({ parameter }) => parameter === one.parameter)
      const named = isByTitle && section?.subject === 'usulan' ? guessProposed(section, asking) : null
      return { ...one, bawaan: named ?? one.bawaan ?? (section ? guessSection(section, asking) : '') }
    }),
  ]
}

function askProposed(daftar: Question, columns: readonly ChosenColumn[]): Question {
  const byColumn = columns.map((one) => ({
    nilai: `kolom.${one.place}`,
    label: say('isi_lembar.program_kolom', { judul: tellColumn(one) }),
  }))
  const doubts = columns.map((one) =>
    say('isi_lembar.program_ragu', { judul: tellColumn(one), kata: formatValues(one) }),
  )
  const contoh = [...(daftar.contoh ?? []), ...doubts]
  return { ...daftar, contoh, pilihan: [...daftar.pilihan, ...byColumn], bawaan: null }
}

/** The programme of a section's own title, where that is not the whole list's. */
function guessProposed({ text, baris, lembar }: Section, asking: Asking): string | null {
  const named = findSharedAid([listNamedAid(baris > 0 ? text : `${text} ${lembar}`)])
  return named === findSharedAid(listSheetAid(asking)) ? null : named
}

/** Null when no row could be stored rightly: nothing names the programme or event, or the title contradicts the sender. */
function guessDaftar(asking: Asking): string | null {
  const { susunan, tujuan, account } = asking
  const { subject, title } = suggest(asking)
  const { kolom, jenis, bernomor = [] } = susunan
  const subjects = account.doubts?.sections?.map((one) => one.subject) ?? []
  if (tujuan !== 'register') return subject === null && !jenis ? PLAIN[tujuan] : null
  if (jenis === 'pergi') {
    const isByRow = kolom.includes('status_dasar') || kolom.includes('tanggal_meninggal')
    if (isGone(subject)) return subject
    const dated = /\b(datang|masuk)\b/i.test(title) ? null : findDatedEvent(asking)
    if (dated) return dated
    return isByRow || account.doubts?.remarked.length || subjects.some(isGone) ? 'pergi' : null
  }
  if (jenis !== 'penerima') return subject === 'usulan' || subject === 'pembayaran' ? PLAIN.register : null
  if (isGone(subject) || subject === 'lewati' || subject === 'usulan') return null
  const named =
    listTitleAid(title).length > 1
      ? null
      : isAid(subject)
        ? subject
        : (readTitle(title) ?? findSharedAid(listSheetAid(asking)))
  const isMarked = kolom.some((one, at) => one === RECEIVED || (one === named && !bernomor.includes(at)))
  if (isAid(named) && !isMarked) return named
  const isByPart = subjects.length > 1 && subjects.some(isAid)
  if (isMarked || kolom.some(isAid) || isByPart) return PLAIN.register
  return listTitleAid(title).length === 0 ? findColumnAid(asking) : null
}

/** Every row has a day under a heading that speaks of a death or a move, and nothing else says what happened. */
function findDatedEvent({ susunan, columns, guess }: Asking): string | null {
  const at = susunan.kolom.indexOf('tanggal_meninggal')
  const days = guess.columns[at]
  if (!days || !isDayOnly(susunan) || susunan.kolom.includes('status_dasar')) return null
  const isWhole = days.filled.length === columns[at]?.rows && !columns[at]?.isSample
  const event = readGoneCell(days.filled[0], days.judul) === 'pindah' ? 'pindah' : readTitle(days.judul)
  return isWhole && !guess.isOthers[at] && (event === 'meninggal' || event === 'pindah') ? event : null
}

function guessSection({ subject, text, baris }: Section, { susunan, account }: Asking): string {
  if (subject !== null) return isAid(subject) && listTitleAid(text).length > 1 ? 'tunggu' : subject
  // a book of changes has births too, and a workbook a sheet of all residents
  const hasNamed = account.doubts?.sections?.some(
    (one) => one.baris === 0 && (isAid(one.subject) || isGone(one.subject)),
  )
  if (baris === 0 && hasNamed) return 'tunggu'
  return baris > 0 && susunan.jenis === 'pergi' ? 'tunggu' : 'ikut'
}
