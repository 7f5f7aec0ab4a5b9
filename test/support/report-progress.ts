import type { TestEvent } from 'node:test/reporters'
import { inspect } from 'node:util'

/** Lines of progress in a whole run. */
const STEPS = 20
const SLOWEST = 5
/** Up to so many files, every test is printed. */
const FEW_FILES = 10

type Result = Extract<TestEvent, { type: 'test:pass' | 'test:fail' }>

/** Prints what the lanes report: progress, each failure as it happens, and at the end the slowest files and the count. */
export class Report {
  /** Every test with its time, and what it printed. */
  readonly log: string[] = []
  readonly #total: number
  readonly #print: (line: string) => void
  readonly #maySkip: boolean
  readonly #files: { name: string; seconds: number; hasFailed: boolean }[] = []
  readonly #skips = new Set<string>()
  readonly #counts = { passed: 0, failed: 0, skipped: 0 }
  #stderr = ''

  /** Unless `maySkip`, a skipped test fails the run. */
  constructor(total: number, print: (line: string) => void, { maySkip }: { maySkip: boolean }) {
    this.#total = total
    this.#print = print
    this.#maySkip = maySkip
  }

  /** Reads one lane to its end. */
  async follow(events: AsyncIterable<TestEvent>): Promise<void> {
    const lines: string[] = []
    let hasTests = false
    for await (const event of events) {
      const { type, data } = event
      if (type === 'test:stderr') this.#stderr += data.message
      if (
        type === 'test:stdout' ||
        type === 'test:stderr' ||
        (type === 'test:diagnostic' && data.nesting > 0)
      )
        lines.push(data.message.trimEnd())
      if (event.type !== 'test:pass' && event.type !== 'test:fail') continue
      lines.push(this.#count(event))
      if (event.data.nesting === 0) this.#endFile(event, lines.splice(0), hasTests)
      hasTests = event.data.nesting > 0
    }
  }

  /** The seconds of each file that has passed. */
  listDurations(): [file: string, seconds: number][] {
    return this.#files.filter(({ hasFailed }) => !hasFailed).map(({ name, seconds }) => [name, seconds])
  }

  /** Prints the summary. True when every file has run, and nothing has failed or was skipped without leave. */
  close(): boolean {
    const { passed, failed, skipped } = this.#counts
    const missing = this.#total - this.#files.length
    for (const reason of this.#skips) this.#print(`Skipped: ${reason}`)
    const refused = this.#maySkip ? 0 : skipped
    if (refused > 0) this.#print('With CI=true every test must run, so a skipped one fails the run.')
    if (this.#total > FEW_FILES) {
      const slowest = this.#files.toSorted((a, b) => b.seconds - a.seconds).slice(0, SLOWEST)
      this.#print(['Slowest:', ...slowest.map(({ name, seconds }) => `  ${seconds} s  ${name}`)].join('\n'))
    }
    if (failed + missing > 0 && this.#stderr) this.#print(this.#stderr.trimEnd())
    if (missing > 0) this.#print(`${missing} of ${this.#total} files did not run to their end.`)
    const again = this.#files.filter(({ hasFailed }) => hasFailed).map(({ name }) => name)
    if (again.length > 0) this.#print(`Run again: npm test -- ${again.join(' ')}`)
    this.#print(`${passed} passed, ${failed} failed, ${skipped} skipped`)
    return failed + missing + refused === 0
  }

  /** Returns the result's line of the log. */
  #count({ type, data }: Result): string {
    const { name, nesting, details } = data
    const skip = data.skip || data.todo
    const mark = type === 'test:fail' ? '✖' : skip ? '-' : '✔'
    const line = `${'  '.repeat(nesting)}${mark} ${name} (${(details.duration_ms / 1000).toFixed(1)} s)`
    if (type === 'test:fail') {
      const { error } = data.details
      const reason: unknown = error.cause ?? error
      if (Reflect.get(error, 'failureType') === 'subtestsFailed') return line
      this.#counts.failed += 1
      this.#print(`${line}\n${inspect(reason).replaceAll(/^/gm, '      ')}`)
    } else if (skip) {
      this.#counts.skipped += 1
      this.#skips.add(skip === true ? name : skip)
    } else if (nesting > 0) this.#counts.passed += 1
    return line
  }

  #endFile({ type, data: { name, details } }: Result, lines: readonly string[], hasTests: boolean): void {
    // a lane reports itself when it found no file, or has crashed
    if (!name.includes('.test.')) return
    if (type === 'test:pass' && !hasTests) {
      this.#counts.failed += 1
      this.#print(`${name} has no test.`)
    }
    const hasFailed = type === 'test:fail' || !hasTests
    const done = this.#files.push({ name, seconds: Math.round(details.duration_ms / 1000), hasFailed })
    this.log.push(...lines)
    if (this.#total <= FEW_FILES) return this.#print(lines.join('\n'))
    if (hasFailed) this.#print(`✖ ${name}`)
    if (done % Math.ceil(this.#total / STEPS) === 0 || done === this.#total)
      this.#print(`${done} of ${this.#total} files, ${Math.round(process.uptime())} s`)
  }
}
