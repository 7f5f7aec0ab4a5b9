import type { FieldFaults } from '../../fields/field-fault.ts'
import { Problem } from '../../problem.ts'
import type { TableQuestion } from './table-question.ts'

/** Problem masukan.tidak_sah for a table, with the questions whose answers may mend it. The API gives them as `pertanyaan`. */
export class TableProblem extends Problem {
  readonly questions: readonly TableQuestion[]

  constructor(fields: FieldFaults, questions: readonly TableQuestion[]) {
    super('masukan.tidak_sah', {}, undefined, fields)
    this.questions = questions
  }
}
