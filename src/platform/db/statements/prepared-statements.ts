import type pg from 'pg'

/** A longer text is a generated one, which seldom comes twice. */
const LONGEST_TEXT = 30_000

export interface ResultColumn {
  name: string
  parse: (text: string) => unknown
}

export interface KeptStatement {
  name: string
  /** Known once it has run, so that it need not be parsed or described again. */
  columns?: readonly ResultColumn[]
}

interface Prepared {
  /** By text, the least recently used first. */
  statements: Map<string, KeptStatement>
  size_kb: number
  generation: number
}

const connections = new WeakMap<pg.Connection, Prepared>()
let generation = 0
let named = 0

/** How this connection keeps a statement. To stay within the budget, it drops those that it has not used for longest. */
export function keepStatement(
  connection: pg.Connection,
  text: string,
  budget_kb: number,
): KeptStatement | undefined {
  if (text.length > LONGEST_TEXT) return undefined
  const prepared = connections.getOrInsertComputed(connection, () => ({
    statements: new Map(),
    size_kb: 0,
    generation,
  }))
  if (prepared.generation !== generation) shrink(connection, prepared, 0)
  prepared.generation = generation
  let kept = prepared.statements.get(text)
  if (kept === undefined) {
    shrink(connection, prepared, budget_kb - estimateKb(text))
    prepared.size_kb += estimateKb(text)
    named += 1
    kept = { name: `s${named}` }
  }
  prepared.statements.delete(text)
  prepared.statements.set(text, kept)
  return kept
}

/** A migration has changed the columns that a prepared statement returns, while this version serves. */
export function isStalePlan(error: unknown): boolean {
  return error instanceof Error && 'routine' in error && error.routine === 'RevalidateCachedQuery'
}

/** Makes every connection prepare its statements anew. */
export function forgetStatements(): void {
  generation += 1
}

/** A statement's parse tree and plan, with the policies of its tables. Fitted to `pg_backend_memory_contexts`. */
function estimateKb(text: string): number {
  return 60 + Math.ceil(text.length / 9)
}

function shrink(connection: pg.Connection, prepared: Prepared, most_kb: number): void {
  for (const [text, { name }] of prepared.statements) {
    if (prepared.size_kb <= most_kb) return
    // Unlike `deallocate`, this needs no round trip, and is no error for a statement that the server had refused.
    connection.close({ type: 'S', name }, false)
    prepared.statements.delete(text)
    prepared.size_kb -= estimateKb(text)
  }
}
