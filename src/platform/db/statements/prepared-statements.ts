import type pg from 'pg'

/** What a connection's prepared statements may take in the server, by `estimateKb`. */
const BUDGET_KB = 40 * 1024
/** A longer text is a generated one, which seldom comes twice. */
const LONGEST_TEXT = 30_000

interface Prepared {
  /** Names by text, the least recently used first. */
  names: Map<string, string>
  size_kb: number
  generation: number
}

const connections = new WeakMap<pg.PoolClient, Prepared>()
let generation = 0
let named = 0

/** The name under which this connection keeps a statement. To make room, it drops those that it has not used for longest. */
export function nameStatement(
  client: pg.PoolClient,
  text: string,
  budget_kb = BUDGET_KB,
): string | undefined {
  if (text.length > LONGEST_TEXT) return undefined
  const prepared = connections.get(client) ?? { names: new Map<string, string>(), size_kb: 0, generation }
  connections.set(client, prepared)
  if (prepared.generation !== generation) shrink(client, prepared, 0)
  prepared.generation = generation
  let name = prepared.names.get(text)
  if (name === undefined) {
    shrink(client, prepared, budget_kb - estimateKb(text))
    prepared.size_kb += estimateKb(text)
    named += 1
    name = `s${named}`
  }
  prepared.names.delete(text)
  prepared.names.set(text, name)
  return name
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

function shrink({ connection }: pg.PoolClient, prepared: Prepared, most_kb: number): void {
  for (const [text, name] of prepared.names) {
    if (prepared.size_kb <= most_kb) return
    // Unlike `deallocate`, this needs no round trip, and is no error for a statement that the server had refused.
    connection.close({ type: 'S', name }, false)
    // pg would remember its text for ever
    Reflect.deleteProperty(Reflect.get(connection, 'parsedStatements'), name)
    prepared.names.delete(text)
    prepared.size_kb -= estimateKb(text)
  }
}
