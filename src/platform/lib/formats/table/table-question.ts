import { type Static, Type } from 'typebox'

const TableChoiceSchema = Type.Object({
  nilai: Type.String({ description: 'The value of the parameter for this choice.' }),
  label: Type.String(),
  akibat: Type.Optional(Type.String({ description: 'What this choice does, counted from the file.' })),
  contoh: Type.Optional(
    Type.Array(Type.String(), { description: 'A sample of the file, as this choice reads it.' }),
  ),
})

/** What a file's reader must ask. A page shows it as a field, the API as JSON, the command line as lines. */
export const TableQuestionSchema = Type.Object({
  tentang: Type.Enum(['kolom', 'kata', 'kamus', 'lembar', 'baris', 'keluarga', 'desa', 'tanggal'], {
    description:
      'What it is about: a column, a word, the codes of relations, a sheet, rows, families, a village, or the order of dates.',
  }),
  parameter: Type.String({ description: 'The parameter that answers it, such as `kolom.4`.' }),
  teks: Type.String({ description: 'The question, for a person.' }),
  contoh: Type.Optional(Type.Array(Type.String(), { description: 'The cells or rows that it is about.' })),
  pilihan: Type.Array(TableChoiceSchema, { description: 'Empty when the answer is free text.' }),
  bawaan: Type.Union([Type.String(), Type.Null()], {
    description:
      'What holds without an answer. Null: a wrong guess could harm, so nothing is stored until it is answered.',
  }),
  jawaban: Type.Union([Type.String(), Type.Null()], { description: 'The answer given so far.' }),
})

export type TableQuestion = Static<typeof TableQuestionSchema>
/** Before `askQuestion` has looked for its answer. */
export type Question = Omit<TableQuestion, 'jawaban'>
export type TableChoice = Static<typeof TableChoiceSchema>

/** The sender's answers by their parameter. A parameter holds no personal data: it stands in addresses and logs. */
export type TableAnswers = Readonly<Record<string, string>>

/** The question with its answer. A value that is none of its choices is no answer. */
export function askQuestion(question: Question, answers: TableAnswers = {}): TableQuestion {
  const said = Object.hasOwn(answers, question.parameter) ? answers[question.parameter] : undefined
  const isChoice =
    question.pilihan.length === 0 ? Boolean(said) : question.pilihan.some(({ nilai }) => nilai === said)
  return { ...question, jawaban: isChoice ? (said ?? null) : null }
}

/** Nothing may be stored while one question is open. */
export function isOpenQuestion({ bawaan, jawaban }: TableQuestion): boolean {
  return bawaan === null && jawaban === null
}

/** For the command line. `formatOption` gives the option that says one answer. */
export function formatQuestion(
  { teks, parameter, contoh = [], pilihan }: TableQuestion,
  formatOption: (parameter: string, nilai: string) => string,
): string[] {
  const choices = pilihan.flatMap(({ nilai, label, akibat, contoh: sample = [] }) => [
    `  ${formatOption(parameter, nilai)}: ${label}${akibat ? `. ${akibat}` : ''}`,
    ...sample.map((line) => `      ${line}`),
  ])
  const free = pilihan.length === 0 ? [`  ${formatOption(parameter, '...')}`] : []
  return [teks, ...contoh.map((line) => `    ${line}`), ...choices, ...free]
}
