/**
 * One line of docs/reference/benchmarks.md: the test, its result, the technical limit (floor), the share of that limit, and the
 * required value.
 */
export interface BenchRow {
  nama: string
  hasil: string
  lantai?: string
  ratio?: number
  allowance?: string
}
