import { sayBytes } from '../lib/limits.ts'
import { describeProblem, type Problem, type ProblemTexts } from '../lib/problem.ts'
import { type Bahasa, fill, findText, hasText, textOf } from '../lib/words/words.ts'

/**
 * The text of a problem for a page, and in `bahasa` the language that it is in. Problems that the public and
 * companions may meet are translated; the others are English on an officer's English page, and else Indonesian.
 */
export function sayProblem(bahasa: Bahasa, problem: Problem): ProblemTexts & { bahasa: Bahasa } {
  const pesan = findText(bahasa, `masalah.${problem.code}.pesan`)
  const langkah = findText(bahasa, `masalah.${problem.code}.langkah`)
  const most = problem.data['batas_bita']
  const limit = most
    ? ` ${fill(textOf(bahasa, 'masalah.palingBesar'), { ukuran: sayBytes(Number(most)) })}`
    : ''
  const isPublic = hasText('jv', `masalah.${problem.code}.pesan`)
  if (isPublic && pesan && langkah) return { pesan: pesan + limit, langkah, bahasa }
  const said = describeProblem(problem)
  if (said.pesan !== problem.pesan) return { ...said, bahasa }
  return { pesan: problem.pesan, langkah: problem.langkah, bahasa: 'id' }
}
