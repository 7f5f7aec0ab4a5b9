/** A number with the spreadsheet formula that gives it, so that page and annex can't compute differently. */
export interface Term {
  value: number
  formula: string
}
type Operand = Term | number

export function termOf(one: Operand): Term {
  return typeof one === 'number' ? { value: one, formula: String(one) } : one
}

function join(sign: string, operands: readonly Operand[], fn: (a: number, b: number) => number): Term {
  const terms = operands.map(termOf)
  return {
    value: terms.map(({ value }) => value).reduce(fn),
    formula: `(${terms.map(({ formula }) => formula).join(sign)})`,
  }
}

export const add = (...operands: Operand[]): Term => join('+', operands, (a, b) => a + b)
export const subtract = (...operands: Operand[]): Term => join('-', operands, (a, b) => a - b)
export const multiply = (...operands: Operand[]): Term => join('*', operands, (a, b) => a * b)
export const divide = (...operands: Operand[]): Term => join('/', operands, (a, b) => a / b)

/** Rounds to six decimals first: 3.0000000001, an error of binary fractions, is no reason for a fourth officer. */
export function roundUp({ value, formula }: Term): Term {
  return { value: Math.ceil(Number(value.toFixed(6))), formula: `ROUNDUP(ROUND(${formula},6),0)` }
}

/** To the nearest whole number; for numbers that are not negative. */
export function round({ value, formula }: Term): Term {
  return { value: Math.round(value), formula: `ROUND(${formula},0)` }
}

export function largest(...operands: Operand[]): Term {
  const { value, formula } = join(',', operands, (a, b) => Math.max(a, b))
  return { value, formula: `MAX${formula}` }
}

export function smallest(...operands: Operand[]): Term {
  const { value, formula } = join(',', operands, (a, b) => Math.min(a, b))
  return { value, formula: `MIN${formula}` }
}

/** `place` counts from 1. */
export function pick(place: Term, options: readonly number[]): Term {
  return { value: options[place.value - 1] ?? 0, formula: `CHOOSE(${place.formula},${options.join(',')})` }
}

/** `flag` is 1 or 0. */
export function choose(flag: Term, yes: Term, no: Term): Term {
  return {
    value: flag.value === 1 ? yes.value : no.value,
    formula: `IF(${flag.formula}=1,${yes.formula},${no.formula})`,
  }
}
