import type { Page } from 'playwright-core'

/** `answer`: anything inside a visit's form but its buttons that save. */
const INPUTS = ['click', 'key', 'choice', 'field', 'address', 'answer'] as const
type Input = (typeof INPUTS)[number]
export type Counts = Partial<Record<Input, number>>

/**
 * Runs in every page, before its own scripts. A text counts once however long it is, and a list once. A page that was reloaded,
 * or opened by its address, counts too; the home page and signing in do not.
 */
const LISTENER = `
const count = (kind, target) => {
  if (location.pathname.startsWith('/petugas/masuk')) return
  const isAnswer = target?.closest('.visit form') && !target.closest('button:not([type=button])')
  void countInput(isAnswer ? 'answer' : kind)
}
const BOX = '[type=checkbox], [type=radio]'
addEventListener('pointerdown', ({ target }) => {
  count((target.closest('label')?.control ?? target).matches(BOX) ? 'choice' : 'click', target)
}, true)
addEventListener('keydown', ({ key, target }) => {
  const isTyping = key !== 'Enter' && target.matches('textarea, select, input:not(' + BOX + ')')
  if (!isTyping) count('key')
}, true)
let filled
addEventListener('input', ({ target }) => {
  if (target !== filled && !target.matches(BOX)) count(target.matches('select') ? 'choice' : 'field', target)
  filled = target
}, true)
const isAgain = performance.getEntriesByType('navigation')[0]?.type !== 'navigate'
const isTyped = document.referrer === '' && location.pathname !== '/petugas'
if (location.protocol === 'http:' && (isAgain || isTyped)) count('address')
`

/** Counts what officers do, from the events in their pages, so that no helper of a test can act unseen. */
export class Tally {
  readonly #inputs: Input[] = []

  async watch(page: Page): Promise<void> {
    await page.exposeFunction('countInput', (input: Input) => void this.#inputs.push(input))
    await page.addInitScript(LISTENER)
  }

  /** What was done in all watched pages while `work` ran. It must end with a page that has loaded, or with a download. */
  async during(work: () => Promise<unknown>): Promise<Counts> {
    const before = this.#inputs.length
    await work()
    const counts: Counts = {}
    for (const input of this.#inputs.slice(before)) counts[input] = (counts[input] ?? 0) + 1
    return counts
  }
}

export function addCounts(all: readonly Counts[]): Counts {
  const sum: Counts = {}
  for (const input of INPUTS) sum[input] = all.reduce((before, one) => before + (one[input] ?? 0), 0)
  return sum
}

/** All but the answers of visits. */
export function countSteps({ answer: _apart, ...steps }: Counts): number {
  return Object.values(steps).reduce((sum, one) => sum + one, 0)
}

/** "7 (click 5, field 2)" */
export function formatCounts(counts: Counts): string {
  const parts = INPUTS.flatMap((input) => (counts[input] ? `${input} ${counts[input]}` : []))
  return `${countSteps(counts)} (${parts.join(', ')})`
}
