// A transaction's session values. They form a stack, so that each call leaves what it found. Changing them costs nothing:
// the database is told with the next statement (session-connection.ts).
import { AsyncLocalStorage } from 'node:async_hooks'
import type { Keeps } from './statements/plan-once.ts'
import type { Tx } from './transaction.ts'

export type Settings = Readonly<Record<string, string>>

export interface Layer {
  readonly values: Settings
  /** Makes this a planner profile. Only the innermost one holds, so a query's plan does not depend on its caller. */
  readonly keeps?: Keeps
  /** This profile holds in place of all inside it. */
  readonly isFixed?: true
}

/** The outermost first, each with the layer as it was entered. A missing `app.*` value is empty. */
type Stack = readonly { readonly layer: Layer; readonly values: Settings }[]

interface Session {
  stack: Stack
}

const sessions = new WeakMap<Tx, Session>()
/** Only inside `readTogether`: the session of the part that is running. */
const parts = new AsyncLocalStorage<ReadonlyMap<Tx, Session>>()
const flattened = new WeakMap<Stack, Layer>()

export function beginSession(tx: Tx): void {
  sessions.set(tx, { stack: [{ layer: { values: {} }, values: {} }] })
}

/** The values that hold now. */
export function readSession(tx: Tx): Settings {
  return flattenSession(tx).values
}

/** The same, with what the planner profile keeps. It returns the same object until something changes. */
export function flattenSession(tx: Tx): Layer {
  return flattened.getOrInsertComputed(sessionOf(tx).stack, flatten)
}

/** Runs `fn` with these values, and restores the earlier ones, also after an error. */
export async function withLayer<T>(tx: Tx, layer: Layer, fn: () => Promise<T>): Promise<T> {
  const session = sessionOf(tx)
  enterLayer(tx, layer)
  try {
    return await fn()
  } finally {
    session.stack = session.stack.filter((one) => one.layer !== layer)
  }
}

export function enterLayer(tx: Tx, layer: Layer): void {
  const session = sessionOf(tx)
  session.stack = [...session.stack, { layer, values: layer.values }]
}

/** Sets each value until the transaction ends, or the innermost layer that has set it too. */
export function enterValues(tx: Tx, entered: Settings): void {
  const session = sessionOf(tx)
  const { stack } = session
  const byOwner = Map.groupBy(
    Object.entries(entered),
    ([name]) => stack.findLast(({ values }) => name in values) ?? stack[0],
  )
  session.stack = stack.map((one) => ({
    layer: one.layer,
    values: { ...one.values, ...Object.fromEntries(byOwner.get(one) ?? []) },
  }))
}

/** Returns a function that undoes every later change of the values. */
export function saveSession(tx: Tx): () => void {
  if (parts.getStore()?.has(tx)) throw new Error('a savepoint would undo the other parts too')
  const session = sessionOf(tx)
  const { stack } = session
  return () => void (session.stack = stack)
}

/** Runs `fn` with a copy of the session, so that its changes reach nobody else. */
export function runAsPart<T>(tx: Tx, fn: () => T): T {
  return parts.run(new Map(parts.getStore()).set(tx, { ...sessionOf(tx) }), fn)
}

function sessionOf(tx: Tx): Session {
  const session = parts.getStore()?.get(tx) ?? sessions.get(tx)
  if (!session) throw new Error('only a transaction from transact() has a session')
  return session
}

function flatten(stack: Stack): Layer {
  const layers = stack.map(({ layer }) => layer)
  const profile = layers.find(({ isFixed }) => isFixed) ?? layers.findLast(({ keeps }) => keeps !== undefined)
  const holding = stack.filter(({ layer }) => layer.keeps === undefined || layer === profile)
  return { ...profile, values: Object.assign({}, ...holding.map(({ values }) => values)) }
}
