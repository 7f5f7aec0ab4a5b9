import type { Decode } from './decode-stream.ts'
import { Scanner } from './scanner.ts'
import {
  type Dictionary,
  dictionaryOf,
  listOf,
  numberOf,
  type Objects,
  resolve,
  Text,
  type Value,
} from './value.ts'

/** A rectangle on a page, in points from its lower left corner. */
export interface Box {
  left: number
  bottom: number
  right: number
  top: number
}

/** Where something is printed: a run of text, or a drawing with all that it encloses. */
export interface Ink extends Box {
  isText: boolean
}

type Point = readonly [x: number, y: number]
type Matrix = readonly number[]

const IDENTITY: Matrix = [1, 0, 0, 1, 0, 0]
/** How far letters reach below and above their line, as parts of the font's size. */
const DESCENT = 0.24
const ASCENT = 0.72

/** Where a page of our own letter has text or drawings. Knows only the operators that Typst writes for it. */
export function findInk(objects: Objects, page: Dictionary, decode: Decode): Ink[] {
  const fonts = dictionaryOf(objects, dictionaryOf(objects, page.get('Resources')).get('Font'))
  const ink: Ink[] = []
  const saved: Matrix[][] = []
  let matrices: Matrix[] = []
  let line = IDENTITY
  let path: Point[] = []
  let font = { widths: new Map<number, number>(), size: 0 }
  const place = (point: Point) => matrices.reduceRight(transform, point)
  for (const [operator, operands] of readOperations(decode(resolve(objects, page.get('Contents'))))) {
    const numbers = operands.filter((one) => typeof one === 'number')
    const [first = null] = operands
    if (operator === 'q') saved.push(matrices)
    if (operator === 'Q') matrices = saved.pop() ?? []
    if (operator === 'cm') matrices = [...matrices, numbers]
    if (operator === 'Tm') line = numbers
    if (operator === 'Tf' && typeof first === 'string')
      font = { widths: readWidths(objects, fonts.get(first)), size: numberOf(operands[1]) }
    if (operator === 'TJ' || operator === 'Tj') {
      const { widths, size } = font
      const corners = pairsOf([0, -DESCENT * size, measure([first].flat(), widths) * size, ASCENT * size])
      ink.push({ ...boxOf(corners.map((corner) => place(transform(corner, line)))), isText: true })
    }
    if (/^[mlcvy]$/.test(operator)) path.push(...pairsOf(numbers).map(place))
    if (operator === 're') {
      const [x = 0, y = 0, width = 0, height = 0] = numbers
      path.push(place([x, y]), place([x + width, y + height]))
    }
    if (/^[SsFfBb]\*?$/.test(operator)) ink.push({ ...boxOf(path), isText: false })
    if (/^[SsFfBbn]\*?$/.test(operator)) path = []
  }
  return ink
}

function* readOperations(content: Buffer): Generator<[operator: string, operands: Value[]]> {
  const scanner = new Scanner(content)
  let operands: Value[] = []
  while (scanner.hasMore()) {
    const operator = scanner.takeOperator()
    if (operator === null) operands.push(scanner.readValue())
    else {
      yield [operator, operands]
      operands = []
    }
  }
}

function transform([x, y]: Point, [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0]: Matrix): Point {
  return [a * x + c * y + e, b * x + d * y + f]
}

/** The width of each glyph in thousandths of the font's size (ISO 32000-1, section 9.7.4.3). */
function readWidths(objects: Objects, font: Value | undefined): Map<number, number> {
  const [glyphs] = listOf(objects, dictionaryOf(objects, font).get('DescendantFonts'))
  const ranges = listOf(objects, dictionaryOf(objects, glyphs).get('W')).map(numberOf)
  const widths = new Map<number, number>()
  for (let at = 0; at < ranges.length; at += 3) {
    const [first = 0, last = 0, width = 0] = ranges.slice(at, at + 3)
    for (let glyph = first; glyph <= last; glyph++) widths.set(glyph, width)
  }
  return widths
}

function measure(run: readonly Value[], widths: ReadonlyMap<number, number>): number {
  let sum = 0
  for (const part of run) {
    if (!(part instanceof Text)) sum -= numberOf(part)
    else for (let at = 0; at < part.bytes.length; at += 2) sum += widths.get(part.bytes.readUInt16BE(at)) ?? 0
  }
  return sum / 1000
}

export function pairsOf(numbers: readonly number[]): Point[] {
  return numbers.flatMap((x, at): Point[] => (at % 2 === 0 ? [[x, numberOf(numbers[at + 1])]] : []))
}

/** The smallest rectangle around these points. */
export function boxOf(points: readonly Point[]): Box {
  const xs = points.map(([x]) => x)
  const ys = points.map(([, y]) => y)
  return { left: Math.min(...xs), bottom: Math.min(...ys), right: Math.max(...xs), top: Math.max(...ys) }
}

export function overlaps(one: Box, other: Box): boolean {
  return one.left < other.right && other.left < one.right && one.bottom < other.top && other.bottom < one.top
}
