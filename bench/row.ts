/**
 * One result: what was measured, the result, the same work without our program (floor), the ratio of the two, and the
 * target. `nama` includes the size, because it selects the row of docs/reference/benchmarks.md that is replaced.
 */
export interface BenchRow {
  nama: string
  hasil: string
  lantai?: string
  ratio?: number
  allowance?: string
}

export function printCount(value: number): string {
  return Math.round(value).toLocaleString('en')
}

export function printTarget(target: string, isMet: boolean): string {
  return `${target}: ${isMet ? 'met' : 'not met'}`
}

/** A person reads a page before asking for the next. */
export const PAUSE_MS = 10_000
