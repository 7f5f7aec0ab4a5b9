import { endProgram, isEnding } from './end-program.ts'
import { explain } from './explain.ts'
import { findBahasa } from '../settings/terminal-language.mjs'

// Node would print the error with all its properties, and errors of PostgreSQL contain the row.
process.on('uncaughtException', (error) => {
  if (isEnding()) return
  console.error(explain(error, findBahasa(process.env)))
  void endProgram(1)
})
