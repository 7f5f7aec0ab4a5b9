import {
  askQuestion,
  isOpenQuestion,
  type Question,
} from '../../../platform/lib/formats/table/table-question.ts'
import { GUARD } from '../read/guard-answers.ts'
import type { Waiting } from '../account/survey-file.ts'
import { askColumns } from './ask-columns.ts'
import { askGuards } from './ask-guards.ts'
import { askProgram } from './ask-program.ts'
import { askReading, askVillage, askWords } from './ask-reading.ts'
import { askReceived } from './ask-received.ts'
import { askRelations } from './ask-relations.ts'
import { askUnread } from './ask-unread.ts'
import { askDaftar, askSections } from './ask-sections.ts'
import type { Sender } from './guess-susunan.ts'

/**
 * `isProgram`: what the API and the command line ask, where a plain file needs no answer. Otherwise every doubt is open: a program
 * is told those as `belum_dipastikan`, and a sheet fills them in (sheet-fields.ts).
 */
type Caller = Sender & { isProgram: boolean }

export type Asking = Waiting & Caller

/**
 * Each parameter must pass `isAnswer`; its answer is in `susunan.jawaban`, where the file's
 * reader finds it. A question without a default holds a program's import.
 */
const ASKERS: readonly ((asking: Asking) => Question[])[] = [
  askDaftar,
  askVillage,
  askSections,
  askColumns,
  askUnread,
  askReceived,
  askRelations,
  askGuards,
  askWords,
  askReading,
]

/** Everything that the sender of a file is asked, with the answers so far. */
export function askImpor(waiting: Waiting, { tujuan, kode_wilayah, tanggal, wilayah, isProgram }: Caller) {
  const asking = { ...waiting, tujuan, kode_wilayah, tanggal, wilayah, isProgram }
  // a column may be doubted for two reasons, and has one field
  const all = ASKERS.flatMap((ask) => ask(asking))
    .filter((one, n, asked) => asked.findIndex(({ parameter }) => parameter === one.parameter) === n)
    .map((one) => askQuestion(one, waiting.susunan.jawaban))
  // two husbands mostly come from the wrong list of relations, so that is settled first
  const isListOpen = all.some((one) => one.tentang === 'kamus' && isOpenQuestion(one))
  const questions = all.filter(({ parameter }) => !isListOpen || parameter !== GUARD.husbands)
  return isProgram ? askProgram(asking, questions) : questions
}
