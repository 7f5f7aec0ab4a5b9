// Several statements in one round trip. The pipeline mode of pg has the server answer each by itself, which costs twice
// as much, and it refuses COPY.
import type { PostgresQueryResult } from 'kysely'
import type pg from 'pg'
import { type ResultColumn, type KeptStatement, keepStatement } from './prepared-statements.ts'

export interface BoundStatement {
  text: string
  values: (string | Buffer | null)[]
  /** With it the connection keeps the statement prepared, among others of so many kB. */
  budget_kb?: number
}

type Result = PostgresQueryResult<unknown>

interface Running {
  kept: KeptStatement | undefined
  columns: readonly ResultColumn[]
  result: Result
}

/** Runs these statements in order. The first error skips the others, and fails them all. */
export class RoundTrip implements pg.Submittable {
  readonly statements: readonly BoundStatement[]
  readonly #client: pg.ClientBase
  readonly #end = Promise.withResolvers<Result[]>()
  readonly #running: Running[] = []
  #at = 0

  constructor(client: pg.ClientBase, statements: readonly BoundStatement[]) {
    this.#client = client
    this.statements = statements
  }

  run(): Promise<Result[]> {
    this.#client.query(this)
    return this.#end.promise
  }

  submit(connection: pg.Connection): void {
    connection.stream.cork()
    for (const { text, values, budget_kb } of this.statements) {
      const kept = budget_kb === undefined ? undefined : keepStatement(connection, text, budget_kb)
      const name = kept?.name ?? ''
      if (!kept?.columns) {
        // a round trip that failed may have prepared it
        if (kept) connection.close({ type: 'S', name }, true)
        connection.parse({ name, text, types: [] }, true)
      }
      connection.bind({ statement: name, values }, true)
      if (!kept?.columns) connection.describe({ type: 'P' }, true)
      connection.execute(null, true)
      const result: Result = { command: 'SELECT', rowCount: 0, rows: [] }
      this.#running.push({ kept, columns: kept?.columns ?? [], result })
    }
    connection.sync()
    connection.stream.uncork()
  }

  handleRowDescription({ fields }: { fields: pg.FieldDef[] }): void {
    this.#current.columns = fields.map(({ name, dataTypeID }) => ({
      name,
      parse: this.#client.getTypeParser(dataTypeID) as ResultColumn['parse'],
    }))
  }

  handleDataRow({ fields }: { fields: (string | null)[] }): void {
    const { columns, result } = this.#current
    const row: Record<string, unknown> = {}
    try {
      columns.forEach(({ name, parse }, at) => {
        const text = fields[at] ?? null
        row[name] = text === null ? null : parse(text)
      })
    } catch (error) {
      this.#end.reject(error)
    }
    result.rows.push(row)
  }

  /** `text` is such as `UPDATE 3`, `INSERT 0 3` or `COMMIT`. */
  handleCommandComplete({ text }: { text: string }): void {
    const { kept, columns, result } = this.#current
    const words = text.split(' ')
    result.command = words[0] as Result['command']
    result.rowCount = Number(words.at(-1)) || 0
    if (kept) kept.columns = columns
    this.#at += 1
  }

  handleEmptyQuery(): void {
    this.#at += 1
  }

  handleError(error: Error): void {
    this.#end.reject(error)
  }

  handleReadyForQuery(): void {
    this.#end.resolve(this.#running.map(({ result }) => result))
  }

  get #current(): Running {
    const running = this.#running[this.#at]
    if (!running) throw new Error('the server answered more statements than it was sent')
    return running
  }
}
