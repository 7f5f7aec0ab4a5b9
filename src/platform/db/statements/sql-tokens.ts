/** A name with its dots, a literal, a sign, or a pair of brackets with all that is between them. */
export interface Token {
  /** In small letters, unless it has quotes. Of brackets, the opening one. */
  word: string
  start: number
  end: number
  inner?: Token[]
}

const COMMENT = /--.*|\/\*[^]*?\*\//
const LITERAL = /[eE]'(?:[^'\\]|\\[^]|'')*'|(?:'[^']*')+|(?<tag>\$[a-zA-Z_]*\$)[^]*?\k<tag>/
const NAME = /(?:[\w$.]|"[^"]*")+/
const TOKEN = new RegExp(`(${COMMENT.source})|${LITERAL.source}|${NAME.source}|\\S`, 'g')

/** The tokens of SQL, without its comments. */
export function readTokens(text: string): Token[] {
  const top: Token[] = []
  const open: Token[] = []
  for (const { 0: found, 1: comment, index: start } of text.matchAll(TOKEN)) {
    if (comment) continue
    const end = start + found.length
    if (found === ')' || found === ']') {
      const closed = open.pop()
      if (closed) closed.end = end
      continue
    }
    const token: Token = { word: /["']/.test(found) ? found : found.toLowerCase(), start, end }
    const list = open.at(-1)?.inner ?? top
    list.push(token)
    if (found !== '(' && found !== '[') continue
    token.inner = []
    open.push(token)
  }
  return top
}
