// The one place that sends session values to the database: with a statement, those that differ from what it holds.
import { CompiledQuery, type DatabaseConnection, type QueryResult } from 'kysely'
import pg from 'pg'
import { isKnownCitus, routeScope } from './citus.ts'
import { type Layer, flattenSession, saveSession, type Settings } from './session.ts'
import { markKeeps } from './statements/plan-once.ts'
import type { Tx } from './transaction.ts'

type Changes = readonly (readonly [name: string, value: string])[]

const connections = new WeakMap<Tx, SessionConnection>()

/** A transaction's connection, on which each statement runs with the session values of its caller. */
export class SessionConnection implements DatabaseConnection {
  readonly #tx: Tx
  readonly #connection: DatabaseConnection
  /** What the database holds once the statements that were sent have run. */
  #held: Settings = {}
  /** What the last statement was sent with. */
  #sent: Layer | undefined
  /** PostgreSQL's own settings as they were, or their reading. The server, the role and the connection may each set one. */
  readonly #usual = new Map<string, string | Promise<unknown>>()
  #route = ''
  #isOpen = true

  constructor(tx: Tx, connection: DatabaseConnection) {
    this.#tx = tx
    this.#connection = connection
    connections.set(tx, this)
  }

  async executeQuery<R>(query: CompiledQuery): Promise<QueryResult<R>> {
    for (let reading; (reading = this.#findAwaited());) await reading
    if (!this.#isOpen) throw new Error('the transaction has ended')
    // no wait between these two, so that no other part's values come between them
    const sending = this.#sendValues()
    const running = this.#connection.executeQuery<R>(query)
    return sending ? (await Promise.all([sending, running]))[1] : running
  }

  streamQuery(): never {
    throw new TypeError('rows of these acts are few: no cursor')
  }

  close(): void {
    this.#isOpen = false
  }

  async withSavepoint<T>(fn: () => Promise<T>): Promise<T> {
    const restore = saveSession(this.#tx)
    await this.executeQuery(CompiledQuery.raw('savepoint attempt'))
    const held = this.#held
    try {
      const result = await fn()
      await this.executeQuery(CompiledQuery.raw('release savepoint attempt'))
      return result
    } catch (error) {
      const undo = CompiledQuery.raw('rollback to savepoint attempt; release savepoint attempt')
      // A lost connection fails here too, and its first error is the one to tell.
      if (this.#isOpen) await this.#connection.executeQuery(undo).catch(() => undefined)
      this.#held = held
      this.#sent = undefined
      restore()
      throw error
    }
  }

  /** The reading of a setting that has to be restored for this statement. */
  #findAwaited(): Promise<unknown> | undefined {
    for (const [name, usual] of this.#usual)
      if (typeof usual !== 'string' && !(name in flattenSession(this.#tx).values)) return usual
    return undefined
  }

  #sendValues(): Promise<unknown> | undefined {
    const layer = flattenSession(this.#tx)
    const route = isKnownCitus() ? routeScope(this.#tx) : ''
    if (layer === this.#sent && route === this.#route) return undefined
    this.#sent = layer
    const changes = Object.keys({ ...this.#held, ...layer.values })
      .map(
        (name) => [name, layer.values[name] ?? (this.#usual.get(name) as string | undefined) ?? ''] as const,
      )
      .filter(([name, value]) => value !== this.#held[name])
    const mark = markKeeps(layer.keeps)
    if (changes.length === 0 && route === this.#route) return this.#send(mark)
    this.#route = route
    this.#held = { ...this.#held, ...Object.fromEntries(changes) }
    return Promise.all([this.#readUsual(mark, changes), this.#sendChanges(mark, changes)])
  }

  async #readUsual(mark: string, changes: Changes): Promise<void> {
    const names = changes.flatMap(([name]) => (name.startsWith('app.') || this.#usual.has(name) ? [] : name))
    if (names.length === 0) return
    const columns = names.map((name, at) => `current_setting($${at + 1}) as ${pg.escapeIdentifier(name)}`)
    const reading = this.#send(`${mark}select ${columns.join()}`, names).then(
      ({ rows: [row] }) => names.forEach((name) => this.#usual.set(name, row?.[name] ?? '')),
      (error: unknown) => {
        for (const name of names) this.#usual.delete(name)
        throw error
      },
    )
    for (const name of names) this.#usual.set(name, reading)
    await reading
  }

  /** On Citus it uses `set local`, because set_config() does not reach the other machines of the cluster. */
  #sendChanges(mark: string, changes: Changes): Promise<unknown> {
    if (isKnownCitus()) return this.#send(`${mark}${this.#route} do ${pg.escapeLiteral(blockOf(changes))}`)
    const calls = changes.map((_, at) => `set_config($${2 * at + 1}, $${2 * at + 2}, true)`)
    return this.#send(`${mark}select ${calls.join()}`, changes.flat())
  }

  #send(text: string, values: string[] = []): Promise<QueryResult<Settings>> {
    return this.#connection.executeQuery(CompiledQuery.raw(text, values))
  }
}

/** When `fn` throws, its writes and its session values are undone, and the transaction can go on. */
export function withSavepoint<T>(tx: Tx, fn: () => Promise<T>): Promise<T> {
  const connection = connections.get(tx)
  if (!connection) throw new Error('only a transaction from transact() has savepoints')
  return connection.withSavepoint(fn)
}

/** Runs `fn` for its result, and undoes its writes. */
export async function withTrial<T>(tx: Tx, fn: () => Promise<T>): Promise<T> {
  const trial = Promise.withResolvers<T>()
  const undo = new Error('a trial is rolled back')
  await withSavepoint(tx, async () => {
    trial.resolve(await fn())
    throw undo
  }).catch((error: unknown) => {
    if (error !== undo) throw error
  })
  return trial.promise
}

/** In a block, because for each `set` of a plain list Citus would send the workers the whole list. */
export function blockOf(settings: Changes): string {
  const set = settings.map(([name, value]) => `set local ${name} = ${pg.escapeLiteral(value)};`)
  // Use one connection per machine. Otherwise a transaction that has read many regions can't write to a reference
  // table.
  const citus_own = `set local citus.propagate_set_commands = 'local'; set local citus.multi_shard_modify_mode = 'sequential';`
  return `begin ${citus_own} ${set.join(' ')} end`
}
