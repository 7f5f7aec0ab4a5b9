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

const HEADING = /^(#{1,4}) +(.+)$/
const ITEM = /^( *)(\d+\.|[-*]) +/
const IMAGE = /^!\[([^\]]*)\]\(([^)]+)\)$/

/**
 * Reads the part of Markdown that the project's own pages use: headings, paragraphs, lists within lists, tables, pictures on a
 * line of their own, and bold, emphasised, code and linked text. Anything else stays text.
 */
export function readMarkdown(text: string): Block[] {
  return readBlocks(text.split('\n'))
}

function readBlocks(lines: readonly string[]): Block[] {
  const blocks: Block[] = []
  for (let at = 0; at < lines.length; ) {
    const line = lines[at] ?? ''
    const heading = HEADING.exec(line)
    const image = IMAGE.exec(line)
    const length = line.trim() === '' || heading || image ? 1 : countLines(lines, at)
    const part = lines.slice(at, at + length)
    if (heading)
      blocks.push({ kind: 'heading', level: heading[1]?.length ?? 1, parts: readInline(heading[2] ?? '') })
    else if (image) blocks.push({ kind: 'image', alt: image[1] ?? '', src: image[2] ?? '' })
    else if (ITEM.test(line)) blocks.push(readList(part))
    else if (line.startsWith('|')) blocks.push(readTable(part))
    else if (line.trim() !== '') blocks.push({ kind: 'text', parts: readInline(joinLines(part)) })
    at += length
  }
  return blocks
}

/** How many lines belong to the block that begins here. */
function countLines(lines: readonly string[], from: number): number {
  const isList = ITEM.test(lines[from] ?? '')
  const rest = lines.slice(from + 1)
  const end = rest.findIndex((line, n) => {
    if (line.trim() !== '')
      return !isList && (ITEM.test(line) || line.startsWith('|') !== (lines[from] ?? '').startsWith('|'))
    const next = rest.slice(n).find((one) => one.trim() !== '') ?? ''
    return !isList || !(next.startsWith(' ') || ITEM.test(next))
  })
  return end < 0 ? lines.length - from : end + 1
}

function readList(lines: readonly string[]): Block {
  const [, indent = '', mark = ''] = ITEM.exec(lines[0] ?? '') ?? []
  const items: string[][] = []
  for (const line of lines) {
    const found = ITEM.exec(line)
    if (found?.[1] === indent) items.push([line.slice(found[0].length)])
    else items.at(-1)?.push(line)
  }
  return { kind: 'list', isNumbered: /\d/.test(mark), items: items.map((one) => readBlocks(unindent(one))) }
}

/** Removes the indentation that the first line of an item has lost already. */
function unindent([first = '', ...rest]: readonly string[]): string[] {
  const depths = rest
    .filter((line) => line.trim() !== '')
    .map((line) => line.length - line.trimStart().length)
  return [first, ...rest.map((line) => line.slice(Math.min(...depths)))]
}

function readTable(lines: readonly string[]): Block {
  const rows = lines.filter((line) => !/^[|\s:-]+$/.test(line))
  return {
    kind: 'table',
    rows: rows.map((line) =>
      line
        .split('|')
        .slice(1, -1)
        .map((cell) => readInline(cell.trim())),
    ),
  }
}

function joinLines(lines: readonly string[]): string {
  return lines.map((line) => line.trim()).join(' ')
}

const INLINE = /`([^`]+)`|\*\*(.+?)\*\*|\*(\S[^*]*)\*|\[([^\]]+)\]\(([^)]+)\)/

function readInline(text: string): Inline[] {
  const found = INLINE.exec(text)
  if (!found) return text === '' ? [] : [text]
  const [all, code, strong, em, label, href] = found
  const before = text.slice(0, found.index)
  const piece: Inline =
    code !== undefined
      ? { kind: 'code', text: code }
      : href !== undefined
        ? { kind: 'link', href, parts: readInline(label ?? '') }
        : { kind: strong === undefined ? 'em' : 'strong', parts: readInline(strong ?? em ?? '') }
  return [...(before === '' ? [] : [before]), piece, ...readInline(text.slice(found.index + all.length))]
}
