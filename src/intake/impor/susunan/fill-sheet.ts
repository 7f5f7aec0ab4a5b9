import { isDeepStrictEqual } from 'node:util'
import {
  askQuestion,
  type Question,
  type TableAnswers,
} from '../../../platform/lib/formats/table/table-question.ts'
import { SHAPE_CHECKS, withoutShapeHolds } from '../../../core/table/checks/shape-holds.ts'
import { withValues } from '../../../core/table/sheet-values.ts'
import { surveyFile, type Waiting } from '../account/survey-file.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import { DAFTAR } from '../read/layout/sections.ts'
import { applyAnswers } from './apply-answers.ts'
import { withoutAssumed } from './ask-assumed.ts'
import type { Asking } from './ask-impor.ts'
import { fillRelations } from './ask-relations.ts'
import { PLAIN } from './ask-sections.ts'
import { listDoubtedColumns } from './fill-columns.ts'
import { fillEmpty } from './fill-empty.ts'
import { fillFamilies } from './fill-families.ts'
import { fillHeadMarks } from './fill-head-marks.ts'
import { fillList } from './fill-list.ts'
import { withProgramColumn } from './fill-program.ts'
import { fillHeads, fillTwins } from './fill-twins.ts'
import { fillNumbered, fillValues } from './fill-values.ts'
import { fillVillage } from './fill-village.ts'
import type { Sender } from './guess-susunan.ts'
import type { Confirmed } from './susunan-store.ts'

/** A file as its sheet reads it with these answers. The defaults that were taken for a program are nobody's word. */
export function answerSheet(answers: TableAnswers, { susunan, kamus }: Confirmed, layout: Layout): Confirmed {
  const said = Object.entries(susunan.jawaban ?? {}).filter(([one]) => !susunan.terlewat?.includes(one))
  const own = {
    ...withoutAssumed(susunan),
    jawaban: { ...Object.fromEntries(said), ...SHAPE_CHECKS },
    terlewat: [],
    ditampilkan: true,
  }
  const read = applyAnswers(withProgramColumn(answers), { susunan: own, kamus }, layout)
  return {
    ...read,
    susunan: { ...read.susunan, jawaban: withoutEmpty(withoutShapeHolds(read.susunan.jawaban)) },
  }
}

function withoutEmpty(answers: TableAnswers = {}): TableAnswers {
  return Object.fromEntries(
    Object.entries(answers).filter(([one, said]) => said || !one.startsWith('saring.')),
  )
}

export function toAsking(waiting: Waiting, { tujuan, kode_wilayah, tanggal, wilayah }: Sender): Asking {
  return { ...waiting, tujuan, kode_wilayah, tanggal, wilayah, isProgram: false }
}

/**
 * Reads a file with the guesses that its sheet shows wherever the sender has said nothing. They are stored among the answers, so a
 * later version reads the file alike. `isNew`: its columns were never confirmed.
 */
export async function fillSheet(said: Waiting, sender: Sender, isNew: boolean): Promise<Waiting> {
  let waiting = said
  // each step judges what those before it have read
  for (const guess of [...(isNew ? [guessColumns] : []), guessList, guessRows]) {
    const answers = guess(toAsking(waiting, sender))
    if (isDeepStrictEqual(answers, waiting.susunan.jawaban ?? {})) continue
    const filled = { ...waiting, ...applyAnswers(answers, waiting, waiting.layout) }
    waiting = isCounted(waiting) && guess !== guessColumns ? filled : await surveyFile(filled, sender)
  }
  return waiting
}

/** The check of a long file has counted more than a survey would. */
export function isCounted({ account, columns }: Waiting): boolean {
  return account.isWhole && columns.some(({ isSample }) => isSample)
}

function guessColumns(asking: Asking): TableAnswers {
  const changed = listDoubtedColumns(asking).filter(({ column, filled }) => filled !== column.sebagai)
  const answers = changed.map(({ doubt, filled }) => [doubt.parameter, filled])
  return {
    ...fillTwins(asking),
    ...Object.fromEntries(answers),
    ...fillEmpty(asking),
    ...fillHeadMarks(asking),
    ...asking.susunan.jawaban,
  }
}

/** Without the defaults that the reader has anyway: each change costs a pass over the file. */
function guessList(asking: Asking): TableAnswers {
  const isLeftToSheet = asking.susunan.jawaban?.[DAFTAR] === ''
  const list = fillList(asking).filter(
    (one) => one.parameter !== DAFTAR || isLeftToSheet || one.bawaan !== PLAIN[asking.tujuan],
  )
  const relations = fillRelations(asking).filter(({ bawaan }) => bawaan !== asking.kamus)
  return {
    ...withDefaults(asking, [...list, ...relations, ...fillNumbered(asking)]),
    ...fillVillage(asking),
    ...fillHeads(asking),
  }
}

function guessRows(asking: Asking): TableAnswers {
  const families = fillFamilies(asking).filter(
    ({ bawaan }) => !['tidak', 'sendiri', 'tetap'].includes(bawaan ?? ''),
  )
  return withoutEmpty(withValues(withDefaults(asking, families), fillValues(asking)))
}

function withDefaults({ susunan: { jawaban } }: Asking, fields: readonly Question[]): TableAnswers {
  const unsaid = fields.filter((one) => one.bawaan && askQuestion(one, jawaban).jawaban === null)
  return {
    ...jawaban,
    ...Object.fromEntries(unsaid.map(({ parameter, bawaan }) => [parameter, bawaan ?? ''])),
  }
}

/** For the office's layout: the reading as it was proposed wherever the sender has left a doubtful guess untouched. */
export function withoutUntouched(asking: Asking): Waiting {
  const { susunan, proposed = asking } = asking
  const [kolom, jawaban] = [[...susunan.kolom], { ...susunan.jawaban }]
  for (const { column, doubt, filled } of listDoubtedColumns(asking)) {
    const isTaken = column.sebagai !== filled && column.sebagai !== '' && kolom.includes(column.sebagai)
    if (kolom[column.place] !== filled || isTaken) continue
    kolom[column.place] = column.sebagai
    delete jawaban[doubt.parameter]
  }
  const isGuessed = fillRelations({ ...asking, kamus: proposed.kamus })[0]?.bawaan === asking.kamus
  if (isGuessed) delete jawaban['kamus']
  return {
    ...asking,
    kamus: isGuessed ? proposed.kamus : asking.kamus,
    susunan: { ...susunan, kolom, jawaban },
    columns: asking.columns.map((one) => ({ ...one, sebagai: kolom[one.place] ?? '' })),
  }
}
