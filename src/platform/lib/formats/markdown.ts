import { Lexer, type MarkedToken, type Token } from 'marked'

/** A piece of a line. Bold and emphasised text may contain other pieces. */
export type Inline =
  | string
  | { kind: 'code'; text: string }
  | { kind: 'strong' | 'em'; parts: readonly Inline[] }
  | { kind: 'link'; href: string; parts: readonly Inline[] }

export type Block =
  | { kind: 'heading'; level: number; parts: readonly Inline[] }
  | { kind: 'text'; parts: readonly Inline[] }
  | { kind: 'list'; isNumbered: boolean; items: readonly (readonly Block[])[] }
  | { kind: 'table'; rows: readonly (readonly (readonly Inline[])[])[] }
  | { kind: 'image'; src: string; alt: string }

/**
 * Reads the part of Markdown that the project's own pages use: headings, paragraphs, lists within lists, tables, pictures on a
 * line of their own, and bold, emphasised, code and linked text. Each line of a code block is a paragraph of code.
 * Anything else, HTML too, stays text.
 */
export function readMarkdown(text: string): Block[] {
  return blocksOf(new Lexer().lex(text))
}

function blocksOf(tokens: readonly Token[]): Block[] {
  return (tokens as MarkedToken[]).filter(({ type }) => type !== 'space').flatMap(blockOf)
}

function blockOf(token: MarkedToken): Block | Block[] {
  if (token.type === 'code')
    return token.text.split('\n').map((text) => ({ kind: 'text', parts: [{ kind: 'code', text }] }))
  if (token.type === 'heading') return { kind: 'heading', level: token.depth, parts: partsOf(token.tokens) }
  if (token.type === 'list')
    return { kind: 'list', isNumbered: token.ordered, items: token.items.map((one) => blocksOf(one.tokens)) }
  if (token.type === 'table') {
    const rows = [token.header, ...token.rows].map((row) => row.map((cell) => partsOf(cell.tokens)))
    return { kind: 'table', rows }
  }
  const inner = token.type === 'paragraph' || token.type === 'text' ? token.tokens : undefined
  const [first, second] = (inner ?? []) as MarkedToken[]
  if (first?.type === 'image' && !second) return { kind: 'image', alt: first.text, src: first.href }
  return { kind: 'text', parts: partsOf(inner ?? [token]) }
}

function partsOf(tokens: readonly Token[]): Inline[] {
  const parts: Inline[] = []
  for (const part of (tokens as MarkedToken[]).map(partOf)) {
    const last = parts.at(-1)
    if (typeof part === 'string' && typeof last === 'string') parts[parts.length - 1] = last + part
    else parts.push(part)
  }
  return parts
}

function partOf(token: MarkedToken): Inline {
  if (token.type === 'codespan') return { kind: 'code', text: token.text }
  if (token.type === 'strong' || token.type === 'em')
    return { kind: token.type, parts: partsOf(token.tokens) }
  // a bare address in a guide is an example, not a link
  if (token.type === 'link' && token.raw.startsWith('['))
    return { kind: 'link', href: token.href, parts: partsOf(token.tokens) }
  return token.type === 'escape' ? token.text : token.raw.replace(/ *\n */g, ' ')
}
