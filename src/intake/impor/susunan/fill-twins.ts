import type { SheetField } from '../../../platform/lib/formats/table/sheet.ts'
import {
  askQuestion,
  type Question,
  type TableAnswers,
} from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { READ, SKIP } from '../../../core/table/table-sheets.ts'
import { HARMFUL, type Kolom, REPEATABLE } from '../../../core/table/vocabulary/column-names.ts'
import type { SheetLayout } from '../read/layout/lay-out.ts'
import { titleOf } from '../read/layout/sheet-rows.ts'
import { kolomOn, listReadSheets } from '../read/layout/twin-columns.ts'
import { areAllHeads, hasOwnHeads, headsParameter } from '../read/list-steps.ts'
import type { Asking } from './doubt.ts'
import { Column } from './column.ts'
import { findHeads } from './guess-list.ts'
import { guessSusunan, samplePeople } from './guess-susunan.ts'

/** These need a judgement of the whole file, or are put together from several columns anyway. */
const NEVER_FILLED: readonly (Kolom | '')[] = ['', ...HARMFUL, ...REPEATABLE]

/** Answers for the unread columns that, by their own sheets alone, mean what another sheet has under another heading. */
export function fillTwins(asking: Asking): TableAnswers {
  const { layout, susunan } = asking
  const lists = listReadSheets(layout, susunan)
  const guesses = lists.map((one) => ({ places: one.places, twins: guessTwins(one, asking) }))
  const answers = susunan.kolom.flatMap((_, at) => {
    const own = guesses.filter(({ places }) => places.includes(at))
    const [name, other] = new Set(own.map(({ twins }) => twins.get(at) ?? ''))
    return name && other === undefined ? [[`kolom.${at}`, name]] : []
  })
  return Object.fromEntries(answers)
}

function guessTwins(one: SheetLayout, asking: Asking): Map<number, Kolom> {
  const { layout, susunan } = asking
  const { places } = one
  const own = kolomOn(one, susunan.kolom)
  const lacking = susunan.kolom.filter((name) => !own.includes(name) && !NEVER_FILLED.includes(name))
  if (lacking.length === 0 || places.every((at) => own[at])) return new Map()
  const headings = places.map((at) => layout.headings[at] ?? '')
  const names = places.map((at) => layout.names[at] ?? '')
  const alone = guessSusunan(
    { ...layout, headings, names, sheets: [{ ...one, places: [...places.keys()] }] },
    asking,
  )
  const twins = places.flatMap((at, n): [number, Kolom][] => {
    const name = alone?.susunan.kolom[n]
    const isSure = alone && !alone.isOthers[n] && alone.clues[n] !== 'dua'
    const isFree = !own[at] && asking.guess.clues[at] !== 'layout'
    return name && isSure && isFree && lacking.includes(name) ? [[at, name]] : []
  })
  return new Map(twins)
}

/** Under the head of each sheet that has no relations, beside sheets of another kind. */
export function listHeadsFields(asking: Asking): SheetField[] {
  const { susunan } = asking
  const mayBeHeads = (one: SheetLayout): boolean =>
    susunan.kolom.includes('hubungan_keluarga') || kolomOn(one, susunan.kolom).includes('no_kk')
  return guessSheetHeads(asking)
    .filter(({ one, isGuessed }) => isGuessed || (!susunan.jenis && mayBeHeads(one)))
    .map(({ one, sheet, isGuessed }) => ({
      ...askQuestion(askHeads(headsParameter(sheet), isGuessed), susunan.jawaban),
      label: say('isi_lembar.label', { hal: 'semua' }),
      row: { sheet, baris: one.head?.last || (one.sample[0]?.baris ?? 1) },
    }))
}

/** The guesses of those fields, where the sender has not said otherwise. */
export function fillHeads(asking: Asking): TableAnswers {
  const unsaid = guessSheetHeads(asking)
    .flatMap(({ sheet, isGuessed }) => (isGuessed ? headsParameter(sheet) : []))
    .filter((parameter) => !asking.susunan.jawaban?.[parameter])
  return Object.fromEntries(unsaid.map((parameter) => [parameter, READ]))
}

export function askHeads(parameter: string, isGuessed: boolean): Question {
  // an empty answer follows the column of names when the sender chooses another
  const pilihan = [READ, SKIP].map((nilai) => ({
    nilai: (nilai === READ) === isGuessed ? '' : nilai,
    label: say('isi_lembar.kepala', { nilai }),
  }))
  return { tentang: 'keluarga', parameter, teks: say('isi_lembar.kepala.tanya'), pilihan, bawaan: '' }
}

function guessSheetHeads({
  layout,
  susunan,
}: Asking): { one: SheetLayout; sheet: number; isGuessed: boolean }[] {
  return listReadSheets(layout, susunan)
    .filter((one) => hasOwnHeads(one, susunan))
    .map((one) => {
      const { rows, blok } = samplePeople([one], layout.headings.length)
      const columns = layout.headings.map(
        (judul, at) => new Column(one.places.includes(at) ? judul : '', rows, at),
      )
      const isNamed = !blok && findHeads(kolomOn(one, susunan.kolom), columns, titleOf(one)) >= 0
      return { one, sheet: layout.sheets.indexOf(one), isGuessed: isNamed || areAllHeads(susunan) }
    })
}
