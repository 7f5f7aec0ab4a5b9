import { chooseReading } from '../../../src/core/table/table-reading.ts'
import { surveyTable } from '../../../src/core/table/table-survey.ts'
import { refuseFile } from '../../../src/core/table/read-table.ts'
import type { TableAnswers } from '../../../src/platform/lib/formats/table/table-question.ts'
import { ANSWER_TABLE, readAnswerFile } from '../../../src/records/padan/berkas/read-answer-file.ts'

/** The sheets of the civil registry's file, as its act reads them. */
export async function readPadanFile(bytes: Buffer, answers: TableAnswers = {}) {
  const survey = await surveyTable(bytes, ANSWER_TABLE).catch((error: unknown) =>
    refuseFile(ANSWER_TABLE, error),
  )
  return readAnswerFile(chooseReading(survey, ANSWER_TABLE, answers))
}
