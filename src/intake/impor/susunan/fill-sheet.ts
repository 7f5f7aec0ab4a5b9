import { isDeepStrictEqual } from 'node:util'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { SHAPE_CHECKS, withoutShapeHolds } from '../../../core/table/checks/shape-holds.ts'
import { withValues } from '../../../core/table/sheet-values.ts'
import { surveyFile, type Waiting } from '../account/survey-file.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import { applyAnswers } from './apply-answers.ts'
import { type Asking, toAsking, withGuesses } from './doubt.ts'
import { doubtFamilies } from './doubt-families.ts'
import { doubtList } from './doubt-list.ts'
import { doubtRelations } from './doubt-relations.ts'
import { doubtSections } from './doubt-sections.ts'
import { listDoubtedColumns } from './fill-columns.ts'
import { fillEmpty } from './fill-empty.ts'
import { fillHeadMarks } from './fill-head-marks.ts'
import { withProgramColumn } from './fill-program.ts'
import { fillHeads, fillTwins } from './fill-twins.ts'
import { fillNumbered, fillValues } from './fill-values.ts'
import { fillVillage } from './fill-village.ts'
import type { Sender } from './guess-susunan.ts'
import type { Confirmed } from './susunan-store.ts'

/** A file as its sheet reads it with these answers, also one that an earlier version has read. */
export function answerSheet(answers: TableAnswers, { susunan, kamus }: Confirmed, layout: Layout): Confirmed {
  const own = { ...withoutAssumed(susunan), menahan: true, tanpa_tanda: true, ditampilkan: true }
  own.jawaban = { ...own.jawaban, ...SHAPE_CHECKS }
  const read = applyAnswers(withProgramColumn(answers), { susunan: own, kamus }, layout)
  return {
    ...read,
    susunan: { ...read.susunan, jawaban: withoutEmpty(withoutShapeHolds(read.susunan.jawaban)) },
  }
}

/** What an earlier version assumed for a program is nobody's word. */
function withoutAssumed(stored: Susunan): Susunan {
  const {
    diandaikan: _assumed,
    per_baris: _byRow,
    ditahan: _held,
    baris_ditahan: _rows,
    terlewat = [],
    ...susunan
  } = stored
  const said = Object.entries(susunan.jawaban ?? {}).filter(([one]) => !terlewat.includes(one))
  return { ...susunan, jawaban: Object.fromEntries(said) }
}

function withoutEmpty(answers: TableAnswers = {}): TableAnswers {
  return Object.fromEntries(
    Object.entries(answers).filter(([one, said]) => said || !one.startsWith('saring.')),
  )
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

function guessList(asking: Asking): TableAnswers {
  const numbered = fillNumbered(asking).map((one) => ({ ...one, guess: one.bawaan }))
  const doubts = [...doubtList(asking), ...doubtSections(asking), ...doubtRelations(asking), ...numbered]
  return { ...withGuesses(asking, doubts), ...fillVillage(asking), ...fillHeads(asking) }
}

function guessRows(asking: Asking): TableAnswers {
  return withoutEmpty(withValues(withGuesses(asking, doubtFamilies(asking)), fillValues(asking)))
}

/** For the office's layout: the reading as it was proposed wherever the sender has left a doubtful guess untouched. */
export function withoutUntouched(asking: Asking): Asking {
  const { susunan, proposed = asking } = asking
  const [kolom, jawaban] = [[...susunan.kolom], { ...susunan.jawaban }]
  for (const { column, doubt, filled } of listDoubtedColumns(asking)) {
    const isTaken = column.sebagai !== filled && column.sebagai !== '' && kolom.includes(column.sebagai)
    if (kolom[column.place] !== filled || isTaken) continue
    kolom[column.place] = column.sebagai
    delete jawaban[doubt.parameter]
  }
  const isGuessed = doubtRelations({ ...asking, kamus: proposed.kamus })[0]?.bawaan === asking.kamus
  if (isGuessed) delete jawaban['kamus']
  return {
    ...asking,
    kamus: isGuessed ? proposed.kamus : asking.kamus,
    susunan: { ...susunan, kolom, jawaban },
    columns: asking.columns.map((one) => ({ ...one, sebagai: kolom[one.place] ?? '' })),
  }
}
