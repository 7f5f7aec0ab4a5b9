import { checkLimit } from '../../platform/lib/limits.ts'
import { BatasProblem, textOf } from './batas-problem.ts'

/** A row of the table `wilayah_boundaries`. `path` is JSON, with latitude before longitude. */
export interface DumpRow {
  kode: string
  nama: string
  path: string
}

interface Token {
  text: string
  isQuoted: boolean
  at: number
}

const TABLE = 'wilayah_boundaries'
const SQL_START = /^\s*(\/\*|--|(insert|delete|drop|create)\s)/i
const START_BYTES = 1000
/** The published files have no longer statement, rows of values aside. */
const MOST_VALUES = 50

export function isDump(bytes: Buffer): boolean {
  return SQL_START.test(new TextDecoder().decode(bytes.subarray(0, START_BYTES)))
}

/**
 * The rows of an SQL file of github.com/cahyadsn/wilayah_boundaries. Nothing is executed: statements other than INSERT
 * are passed over. `name`: the file's name inside a ZIP. Problems: batas.tidak_terbaca, masukan.lewat_batas.
 */
export function readDump(bytes: Buffer, name: string = ''): DumpRow[] {
  const dump = new Dump(new TextDecoder().decode(bytes), name)
  const rows: DumpRow[] = []
  while (!dump.isAtEnd()) {
    if (dump.takes('insert')) for (const row of readInsert(dump)) rows.push(row)
    else if (['delete', 'drop', 'create'].some((word) => dump.takes(word))) dump.skipStatement()
    else dump.expect(';', 'INSERT')
  }
  return rows
}

function* readInsert(dump: Dump): Generator<DumpRow> {
  dump.expect('into')
  dump.expect(TABLE)
  const columns = readValues(dump).map((column) => column.toLowerCase())
  if (!columns.includes('kode') || !columns.includes('path')) dump.refuse('kolom kode dan path harus ada')
  dump.expect('values')
  do {
    const values = readValues(dump)
    if (values.length !== columns.length)
      dump.refuse(`ada ${values.length} nilai untuk ${columns.length} kolom`)
    const valueOf = (column: string): string => values[columns.indexOf(column)] ?? ''
    yield { kode: valueOf('kode'), nama: valueOf('nama'), path: valueOf('path') }
  } while (dump.takes(','))
  dump.expect(';')
}

function readValues(dump: Dump): string[] {
  dump.expect('(')
  const values: string[] = []
  do values.push(dump.value())
  while (values.length < MOST_VALUES && dump.takes(','))
  dump.expect(')')
  return values
}

/** The words, texts and signs of a file, one after another. */
class Dump {
  readonly #text: string
  readonly #name: string
  readonly #word: RegExp = /\s*(--|\/\*|[\w.+-]+|\S)/y
  #next: Token | null = null
  /** Where the fault lies, if one is found now. */
  #at: number = 0
  #points: number = 0

  constructor(text: string, name: string) {
    this.#text = text
    this.#name = name
    this.#advance()
  }

  isAtEnd(): boolean {
    return this.#next === null
  }

  takes(word: string): boolean {
    const isNext = this.#next?.isQuoted === false && this.#next.text.toLowerCase() === word
    if (isNext) this.#advance()
    return isNext
  }

  expect(word: string, wanted: string = word): void {
    if (this.takes(word)) return
    const found = this.value()
    this.refuse(`tertulis "${textOf(found)}", seharusnya "${wanted}"`)
  }

  value(): string {
    const token = this.#next ?? this.refuse('berkasnya terpotong')
    this.#advance()
    return !token.isQuoted && token.text.toLowerCase() === 'null' ? '' : token.text
  }

  skipStatement(): void {
    while (!this.takes(';')) this.value()
  }

  refuse(fault: string, at: number = this.#at): never {
    let line = 1
    for (let n = 0; n < at; n++) if (this.#text[n] === '\n') line++
    const place = this.#name === '' ? `Baris ${line}` : `${this.#name}, baris ${line}`
    throw new BatasProblem('batas.tidak_terbaca', `${place}: ${fault}. Unduh lagi berkas aslinya.`)
  }

  #advance(): void {
    this.#at = this.#next?.at ?? 0
    this.#next = null
    while (this.#next === null) {
      const text = this.#word.exec(this.#text)?.[1]
      if (text === undefined) return
      const at = this.#word.lastIndex - text.length
      if (text === '--') this.#word.lastIndex = this.#text.indexOf('\n', at) + 1 || this.#text.length
      else if (text === '/*') this.#skipPast('*/', at)
      else if (text === "'") this.#next = { text: this.#readQuoted(at), isQuoted: true, at }
      else if (text !== '`' && text !== '"') this.#next = { text, isQuoted: false, at }
    }
  }

  #readQuoted(at: number): string {
    this.#skipPast("'", at)
    while (this.#text[this.#word.lastIndex] === "'") {
      this.#word.lastIndex++
      this.#skipPast("'", at)
    }
    const text = this.#text.slice(at + 1, this.#word.lastIndex - 1)
    // counted before JSON makes an array of each
    for (let n = text.indexOf('['); n >= 0; n = text.indexOf('[', n + 1)) this.#points++
    checkLimit('shapePoints', this.#points)
    return text.replaceAll("''", "'")
  }

  #skipPast(end: string, opened: number): void {
    const found = this.#text.indexOf(end, this.#word.lastIndex)
    if (found < 0) this.refuse('berkasnya terpotong', opened)
    this.#word.lastIndex = found + end.length
  }
}
