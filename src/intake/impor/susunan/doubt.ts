import type { SheetCheck, SheetField } from '../../../platform/lib/formats/table/sheet.ts'
import { askQuestion, type TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Waiting } from '../account/survey-file.ts'
import type { Sender } from './guess-susunan.ts'

/** A file as it is read so far, and who sends it. */
export type Asking = Waiting & Sender

/** What a file leaves in doubt: the question, where its field stands, and what holds without an answer. */
export interface Doubt extends Omit<SheetField, 'jawaban'> {
  /** What the reader does not assume by itself. It is stored among the answers, so a later version reads the file alike. */
  guess?: string | null
  /** Only a sure default is remembered. An unsure one could harm, so a program, which sees no sheet, must answer. */
  certainty?: 'sure' | 'likely' | 'unsure'
  /** What the sheet says about it, as the file is read now. */
  line?: SheetCheck | undefined
}

export type AnsweredDoubt = Doubt & SheetField

export function toAsking(waiting: Waiting, { tujuan, kode_wilayah, tanggal, wilayah }: Sender): Asking {
  return { ...waiting, tujuan, kode_wilayah, tanggal, wilayah }
}

export function answerDoubt(doubt: Doubt, { susunan }: Waiting): AnsweredDoubt {
  return { ...doubt, ...askQuestion(doubt, susunan.jawaban) }
}

/** The answers so far, with a guess for each of these doubts that has none. */
export function withGuesses(waiting: Waiting, doubts: readonly Doubt[]): TableAnswers {
  const guesses = doubts.flatMap((one) =>
    one.guess && !answerDoubt(one, waiting).jawaban ? [[one.parameter, one.guess]] : [],
  )
  return { ...waiting.susunan.jawaban, ...Object.fromEntries(guesses) }
}

/** The place of a field at the first of these columns that the file has. `hal` chooses its label. */
export function placeBeside(
  { susunan }: Waiting,
  hal: string,
  ...names: string[]
): Pick<SheetField, 'label' | 'column'> {
  const kolom: readonly string[] = susunan.kolom
  const column = names.map((one) => kolom.indexOf(one)).find((n) => n >= 0)
  return column === undefined ? {} : { label: labelField(hal), column }
}

export function labelField(hal: string): string {
  return say('isi_lembar.label', { hal })
}
