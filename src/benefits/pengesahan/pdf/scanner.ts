import { type Dictionary, Reference, Text, type Value } from './value.ts'

const SPACES = '\0\t\n\f\r '
const SPACE = `[${SPACES}]`
const REGULAR = `[^${SPACES}()<>[\\]{}/%]`
const WORD = new RegExp(`${REGULAR}+`, 'y')
const NAME = new RegExp(`/(${REGULAR}*)`, 'y')
const NUMBER = new RegExp(`[+-]?(?:\\d{1,32}(?:\\.\\d{0,32})?|\\.\\d{1,32})(?!${REGULAR})`, 'y')
const REFERENCE = new RegExp(`(\\d{1,7})${SPACE}+(\\d{1,5})${SPACE}+R(?!${REGULAR})`, 'y')
const HEX = new RegExp(`<([0-9A-Fa-f${SPACES}]*)>`, 'y')
const COMMENT = /%[^\r\n]*/y
const ESCAPE = /\\([0-7]{1,3}|\r\n|[^])/y
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', f: '\f' }
const CONSTANTS = new Map([
  ['true', true],
  ['false', false],
  ['null', null],
])
const MOST_DEPTH = 32

/** Reads the words and values of PDF syntax, one after another. Throws RangeError for what it does not understand. */
export class Scanner {
  at = 0
  readonly text: string
  readonly #isFile: boolean

  /** `isFile` is false for the content of a stream, whose strings have no place in the file. */
  constructor(bytes: Buffer, isFile = false) {
    this.text = bytes.toString('latin1')
    this.#isFile = isFile
  }

  /** Passes white space and comments. False at the end. */
  hasMore(): boolean {
    do this.passSpaces()
    while (this.match(COMMENT))
    return this.at < this.text.length
  }

  passSpaces(): void {
    while (this.at < this.text.length && SPACES.includes(this.text.charAt(this.at))) this.at++
  }

  /** Passes what a sticky pattern matches at exactly this place. */
  match(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at
    const found = pattern.exec(this.text)
    if (found) this.at = pattern.lastIndex
    return found
  }

  /** Passes these characters if they come next. */
  take(word: string): boolean {
    const isNext = this.hasMore() && this.text.startsWith(word, this.at)
    if (isNext) this.at += word.length
    return isNext
  }

  expect(word: string): void {
    if (!this.take(word)) throw new RangeError(`${word} was expected`)
  }

  /** The operator that comes next in a page's content, or null when a value does. */
  takeOperator(): string | null {
    return /[A-Za-z'"]/.test(this.text.charAt(this.at)) ? (this.match(WORD)?.[0] ?? null) : null
  }

  readInteger(): number {
    this.hasMore()
    const digits = this.match(/\d{1,32}/y)
    if (!digits) throw new RangeError('an integer was expected')
    return Number(digits[0])
  }

  readValue(depth = 0): Value {
    if (depth > MOST_DEPTH) throw new RangeError('nested too deeply')
    if (this.take('<<')) return this.#readDictionary(depth)
    if (this.take('[')) {
      const list: Value[] = []
      while (!this.take(']')) list.push(this.readValue(depth + 1))
      return list
    }
    if (this.take('(')) return this.#readLiteral()
    const hex = this.match(HEX)
    if (hex) return this.#textOf(hex)
    const name = this.match(NAME)?.[1]
    if (name !== undefined)
      return name.replaceAll(/#([0-9a-f]{2})/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16)))
    const reference = this.match(REFERENCE)
    if (reference) return new Reference(Number(reference[1]), Number(reference[2]))
    const number = this.match(NUMBER)
    const value = number ? Number(number[0]) : CONSTANTS.get(this.match(WORD)?.[0] ?? '')
    if (value === undefined) throw new RangeError('a value was expected')
    return value
  }

  #readDictionary(depth: number): Dictionary {
    const dictionary: Dictionary = new Map()
    while (!this.take('>>')) {
      const key = this.readValue(depth + 1)
      // viewers disagree about which of two equal keys counts
      if (typeof key !== 'string' || dictionary.has(key)) throw new RangeError('a new key was expected')
      dictionary.set(key, this.readValue(depth + 1))
    }
    return dictionary
  }

  #textOf(hex: RegExpExecArray): Text {
    const digits = hex[0].replaceAll(/[^0-9a-f]/gi, '')
    const bytes = Buffer.from(digits.length % 2 === 0 ? digits : `${digits}0`, 'hex')
    return new Text(bytes, this.#isFile ? [hex.index, this.at] : null)
  }

  #readLiteral(): Text {
    let read = ''
    for (let open = 1; this.at < this.text.length;) {
      const escaped = this.match(ESCAPE)?.[1]
      if (escaped !== undefined) {
        read += unescapeOne(escaped)
        continue
      }
      const character = this.text.charAt(this.at++)
      if (character === '(') open++
      if (character === ')' && --open === 0) return new Text(Buffer.from(read, 'latin1'), null)
      read += character
    }
    throw new RangeError('a string has no end')
  }
}

function unescapeOne(escaped: string): string {
  if (/^[0-7]/.test(escaped)) return String.fromCharCode(parseInt(escaped, 8))
  return /^[\r\n]/.test(escaped) ? '' : (ESCAPES[escaped] ?? escaped)
}
