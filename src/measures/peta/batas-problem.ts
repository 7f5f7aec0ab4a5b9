import { Problem, type ProblemCode } from '../../platform/lib/problem.ts'

/** A refused file of boundaries. Its text names what was found in it. */
export class BatasProblem extends Problem {
  constructor(code: Extract<ProblemCode, `batas.${string}`>, found: string) {
    super(code, { isian: 'berkas_batas', temuan: found })
    this.message = `${this.message} ${found}`
  }
}

const MOST_NAMED = 8
const LONGEST_TEXT = 80

/** The first few, and how many more there are. */
export function nameSome(names: readonly string[]): string {
  const more = names.length > MOST_NAMED ? `; dan ${names.length - MOST_NAMED} lainnya` : ''
  return `${names.slice(0, MOST_NAMED).join('; ')}${more}.`
}

/** A file's text, short and on one line. Empty for what is neither text nor a number. */
export function textOf(value: unknown): string {
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : ''
  return text
    .replace(/\p{Cc}+/gu, ' ')
    .trim()
    .slice(0, LONGEST_TEXT)
}
