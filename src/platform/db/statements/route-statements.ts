import { nameRegency } from './name-regency.ts'

type Statement = readonly [text: string, values: readonly unknown[]]

const MARK = /^\/\* regency (\d{4}|\{[\d,]*\})? \*\//
/** Bulk inserts are long, and read no table. */
const READS = /\b(from|where)\b/i
const MOST_KEPT = 2_000
const LONGEST_KEPT = 20_000
const kept = new Map<string, string>()

/** Begins the statement that sets a session's scope on Citus, and so tells its connection. Null: statements stay as they are. */
export function markRegency(scope: string | readonly string[] | null): string {
  return `/* regency ${scope === null || typeof scope === 'string' ? (scope ?? '') : `{${scope.join()}}`} */`
}

/** For one use of a connection: each statement names the regency, or the regencies, of the last mark. */
export function createRouter(): (...statement: Statement) => Statement {
  let regency: string | undefined
  return (text, values) => {
    const mark = MARK.exec(text)
    if (mark) regency = mark[1]
    if (mark || regency === undefined || !READS.test(text)) return [text, values]
    if (regency.startsWith('{')) return [nameRegency(text, `any ('${regency}'::text[])`), values]
    // `copy`, and several statements in one text, take no parameter.
    if (values.length === 0) return [nameRegency(text, `'${regency}'`), values]
    const named = kept.get(text) ?? nameRegency(text, `$${values.length + 1}`)
    if (kept.size >= MOST_KEPT) kept.clear()
    if (text.length <= LONGEST_KEPT) kept.set(text, named)
    return named === text ? [text, values] : [named, [...values, regency]]
  }
}
