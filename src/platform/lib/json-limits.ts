import { checkLimit, LIMITS, LimitProblem } from './limits.ts'

/**
 * Throws a LimitProblem for JSON that is nested too deeply or has too many items. It looks at the text, so that
 * nothing is built in memory; whether the text is JSON at all is the parser's to say.
 */
export function checkJsonLimits(text: string): void {
  // how many items each open list or object has so far
  const open: number[] = []
  let values = 1
  for (let at = 0; at < text.length; at += 1) {
    const sign = text[at]
    if (sign === '"') at = endOfString(text, at)
    else if (sign === ']' || sign === '}') open.pop()
    else if (sign === '[' || sign === '{' || sign === ',') {
      const items = sign === ',' ? (open.pop() ?? 0) + 1 : 1
      if (open.push(items) > LIMITS.nesting) throw new LimitProblem('nesting')
      values += 1
      checkLimit('listItems', items)
      checkLimit('jsonValues', values)
    }
  }
}

function endOfString(text: string, start: number): number {
  let at = start + 1
  while (at < text.length && text[at] !== '"') at += text[at] === '\\' ? 2 : 1
  return at
}
