import type { SheetField } from '../../../platform/lib/formats/table/sheet.ts'
import {
  askQuestion,
  type Question,
  type TableChoice,
} from '../../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../../platform/lib/language.ts'
import { listValueFields } from '../../../core/table/sheet-values.ts'
import { noteReplacing } from '../../../core/table/table-rivals.ts'
import { READ, SKIP } from '../../../core/table/table-sheets.ts'
import { ALL_ROWS, refusesPlainly, type ValueGuess } from '../../../core/table/table-splits.ts'
import { hasNik } from '../../../core/table/table-tally.ts'
import { tellMeaning } from '../account/tell-account.ts'
import { LIVES_HERE } from '../read/give-ranges.ts'
import { numberedParameter } from '../read/list-steps.ts'
import { remarkFinder } from '../../../core/table/vocabulary/gone-remarks.ts'
import { AID_COLUMNS, isAid } from '../../../core/table/vocabulary/mark-words.ts'
import { refusalReader } from '../../../core/table/vocabulary/refused-remarks.ts'
import type { Asking } from './doubt.ts'
import { recallLeftOut } from '../../../core/table/checks/remember-checks.ts'
import { hashWord } from '../../../core/table/table-words.ts'
import { recallAnswers } from './recall-answers.ts'
import { listsGone } from '../read/doubt-rows.ts'

/** A field for each value of the unread columns. The default of one that may hold its rows is empty. */
export function fillValues(asking: Asking): SheetField[] {
  const { tujuan, susunan, account } = asking
  const door = { meanings: offerMeanings(tujuan), guess: valueGuesser(asking) }
  const fields = listValueFields(listColumns(asking), door, susunan.jawaban)
  const isStaying = ({ parameter, word }: SheetField): boolean =>
    susunan.jawaban?.[parameter] === LIVES_HERE ||
    (account.staying?.values[parameter] ?? 0) >= (word?.rows ?? 1)
  // further values are folded
  return [
    ...fields.filter(isStaying).map((one) => offerStaying(one, asking)),
    ...fields.filter((one) => !isStaying(one)),
  ]
}

/** All rows with this value wait because they report no death or move, so its field must not read "takes part". */
function offerStaying(field: SheetField, { susunan }: Asking): SheetField {
  const resident = { nilai: LIVES_HERE, label: say('isi_lembar.penduduk') }
  const pilihan = field.pilihan.map((one) => (one.nilai === READ ? resident : one))
  return { ...field, ...askQuestion({ ...field, pilihan, bawaan: '' }, susunan.jawaban) }
}

/** What else a value may say of its rows than whether they take part. */
export function offerMeanings(tujuan: Asking['tujuan']): TableChoice[] {
  const all = { usulan: AID_COLUMNS, register: ['meninggal', 'pindah', ...AID_COLUMNS], desil: [] }[tujuan]
  return all.map((nilai) => ({ nilai, label: tellMeaning(nilai, tujuan) }))
}

/** With a mark on those that are read in place of another. */
export function listColumns({ columns, susunan }: Asking): ChosenColumn[] {
  return columns.map((one) => ({ ...one, ...noteReplacing(one.place, columns, susunan.jawaban) }))
}

function valueGuesser({ account, columns, layout, susunan, tujuan }: Asking): ValueGuess {
  const grants =
    tujuan === 'usulan' || susunan.jenis === 'penerima' || isAid(susunan.jawaban?.['daftar'] ?? '')
  const said = Object.keys(susunan.jawaban ?? {})
  // a refusal holds no row that gives and reports nothing, and its field must say so
  const mayHold = (place: number): boolean =>
    grants ||
    account.refusals?.answers.includes(`saring.${place}=${ALL_ROWS}`) ||
    said.some((one) => one.startsWith(`saring.${place}.`))
  const refusers = layout.headings.map((judul, place) =>
    mayHold(place) ? refusalReader(judul, tujuan === 'usulan') : null,
  )
  const finders = listsGone(susunan) ? [] : layout.headings.map((judul) => remarkFinder([judul], ['']))
  const before = recallLeftOut(recallAnswers(susunan), columns)
  return (place, text) => {
    const column = columns[place]
    if (before[`saring.${place}.${hashWord(text)}`]) return SKIP
    if (!column || text === '' || hasNik(text)) return undefined
    if (grants && refusesPlainly(column, text)) return SKIP
    return refusers[place]?.(text, []) || finders[place]?.([text]) === 0 ? '' : undefined
  }
}

/** A form sends its defaults too. Sent as '', "takes part" never passes for the sender's word when a row is held. */
export function withEmptyDefault(field: SheetField): SheetField {
  const { bawaan, jawaban, pilihan } = field
  if (bawaan === '') return { ...field, pilihan: [{ nilai: '', label: say('isi_lembar.belum') }, ...pilihan] }
  if (bawaan !== READ || jawaban === READ) return field
  return {
    ...field,
    bawaan: '',
    pilihan: pilihan.map((one) => (one.nilai === READ ? { ...one, nilai: '' } : one)),
  }
}

/** One field for all members' numbers under a programme's name. */
export function fillNumbered({ susunan: { kolom, bernomor = [], jawaban }, tujuan }: Asking): SheetField[] {
  return bernomor.flatMap((column) => {
    const aid = kolom[column] ?? ''
    if (!isAid(aid) || jawaban?.['daftar'] === aid) return []
    const question: Question = {
      tentang: 'kata',
      parameter: numberedParameter(column),
      teks: say('isi_lembar.nomor'),
      pilihan: [
        { nilai: READ, label: tellMeaning(aid, tujuan) },
        { nilai: SKIP, label: say('isi_lembar.nomor_lain') },
      ],
      bawaan: READ,
    }
    return { ...askQuestion(question, jawaban), column }
  })
}
