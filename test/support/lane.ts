import { AsyncLocalStorage } from 'node:async_hooks'
import { mkdirSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { join } from 'node:path'
import { after as afterAlone, type TestContext, test as testAlone } from 'node:test'
import { pathToFileURL } from 'node:url'
import * as fc from 'fast-check'
import { clusterHome, root } from './cluster.ts'
import { IS_FULL } from './pairwise.ts'
import { isLong } from './plan-run.ts'

/**
 * The limit of a file, which its tests inherit. It only ends a hang, so it is many times what a busy machine needs. On a
 * cluster each change of the clock reaches every machine, and the tests' months have hundreds.
 */
function limitMs(file: string): number {
  return (isLong(file) || process.env['SETARA_CITUS_URL'] ? 60 : 10) * 60_000
}

/**
 * In a lane, test files import these from node:test. They belong to the file that runs at the moment, so its hooks
 * don't touch other files.
 */
export let test: TestContext['test'] = testAlone
export let before: (hook: () => unknown) => void
export let after: typeof afterAlone = afterAlone
export let beforeEach: TestContext['beforeEach']
export let afterEach: TestContext['afterEach']

/**
 * Runs test files one after another in this process. Several lanes run side by side, and each takes the next file that
 * no other has. A process for each file would load up to 3,000 modules each time, which took half of the whole run.
 */
export async function runLane(files: readonly string[]): Promise<void> {
  isRunning = true
  // a property without a seed of its own tries new values only with --full
  if (!IS_FULL) fc.configureGlobal({ seed: 1 })
  registerHooks({
    resolve: (specifier, context, next) =>
      specifier === 'node:test' ? { url: import.meta.url, shortCircuit: true } : next(specifier, context),
  })
  for (const event of ['uncaughtException', 'unhandledRejection'])
    process.on(event, (error) => console.error(`Nobody caught this in "${running.getStore()?.name}":`, error))
  for (const file of files)
    if (take(file)) await testAlone(file, { timeout: limitMs(file) }, (context) => runFile(file, context))
  for (const close of closing) await close()
  setTimeout(() => {
    console.error('A test file left something open, for example a connection.')
    process.exit(1)
  }, 30_000).unref()
}

let isRunning = false
const closing: (() => Promise<void>)[] = []

/** False in a script that is no test. */
export const isLane = () => isRunning
/** Closes what all files of a lane share. */
export function atLaneEnd(close: () => Promise<void>): void {
  closing.push(close)
}

const resets: (() => unknown)[] = []

/** Resets a helper's state for each file, whose data would otherwise depend on which files its lane took before. */
export function atFileStart(reset: () => unknown): void {
  resets.push(reset)
}

async function runFile(file: string, context: TestContext): Promise<void> {
  for (const reset of resets) reset()
  const loaded = Promise.withResolvers<void>()
  const hooks: (() => unknown)[] = []
  // tests wait for this hook, so none begins before its file is loaded to the end
  context.before(async () => {
    await loaded.promise
    for (const hook of hooks) await hook()
  })
  test = nest(context)
  before = (hook) => void hooks.push(hook)
  after = context.after.bind(context)
  beforeEach = context.beforeEach.bind(context)
  afterEach = context.afterEach.bind(context)
  await import(pathToFileURL(join(root, file)).href)
  // from here on it is called inside a test, and belongs to that test
  after = (hook) => (running.getStore() ?? context).after(hook)
  loaded.resolve()
}

const running = new AsyncLocalStorage<TestContext>()

/** Begins tests of this file, and knows in each of them that it is the one that runs. */
function nest(file: TestContext): TestContext['test'] {
  const known = (one: unknown) =>
    typeof one === 'function' ? (context: TestContext) => running.run(context, () => one(context)) : one
  const begin = (...args: unknown[]) => Reflect.apply(file.test, file, args.map(known))
  return Object.assign(begin, file.test)
}

/** True for the first lane that asks for this file. */
function take(file: string): boolean {
  const taken = join(clusterHome(), 'diambil')
  mkdirSync(taken, { recursive: true })
  try {
    mkdirSync(join(taken, file.replaceAll('/', '-')))
    return true
  } catch {
    return false
  }
}
