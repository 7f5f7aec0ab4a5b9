import { createInterface } from 'node:readline'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'

/** Asks somebody at a terminal. Answers may also come from a file or another program, one a line. */
export interface Terminal {
  /**
   * Asks until `read` accepts the answer. What `read` throws as a LaunchProblem is shown, and the question comes
   * again.
   */
  ask<T>(question: string, read: (answer: string) => T | Promise<T>): Promise<T>
  close(): void
}

export function openTerminal(): Terminal {
  const lines = createInterface({
    input: process.stdin,
    output: process.stdout,
    terminal: process.stdin.isTTY,
  })
  const answers = lines[Symbol.asyncIterator]()
  const ask: Terminal['ask'] = async (question, read) => {
    for (;;) {
      process.stdout.write(`${question} `)
      const { value, done } = await answers.next()
      if (done)
        throw new LaunchProblem(
          'Tidak ada jawaban lagi.',
          'Jalankan perintah ini di terminal, dan jawab pertanyaannya.',
        )
      try {
        return await read(value.trim())
      } catch (error) {
        if (!(error instanceof LaunchProblem)) throw error
        console.log(`  ${error.message} ${error.langkah}`)
      }
    }
  }
  return { ask, close: () => lines.close() }
}
