import { explain } from './explain.ts'

// Node would print the error with all its properties, and errors of PostgreSQL contain the row.
process.on('uncaughtException', (error) => {
  console.error(explain(error))
  process.exit(1)
})
