import type { Problem } from '../lib/problem.ts'
import { type Bahasa, findText } from '../web/words/words.ts'

interface ProblemWords {
  pesan: string
  langkah: string
}

/**
 * The text of a problem for a page, and in `bahasa` the language that it is in. Problems that the public and
 * companions may meet are translated; officers and users of the command line get Indonesian.
 */
export function sayProblem(bahasa: Bahasa, problem: Problem): ProblemWords & { bahasa: Bahasa } {
  const pesan = findText(bahasa, `masalah.${problem.code}.pesan`)
  const langkah = findText(bahasa, `masalah.${problem.code}.langkah`)
  if (pesan && langkah) return { pesan, langkah, bahasa }
  return { pesan: problem.pesan, langkah: problem.langkah, bahasa: 'id' }
}
