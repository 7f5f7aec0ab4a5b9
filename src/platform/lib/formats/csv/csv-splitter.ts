import { LIMITS, LimitProblem } from '../../limits.ts'

/** The file cannot be split into records. `baris` is the record where reading failed. */
export class CsvFault extends Error {
  /** `cut`: the file ends in the middle of a quoted cell. `hole`: its bytes are zeros from here on, as after a power cut. */
  readonly fault: 'quote_open' | 'record_too_long' | 'cut' | 'hole'
  readonly baris: number
  constructor(fault: CsvFault['fault'], baris: number) {
    super(`csv: ${fault}`)
    this.fault = fault
    this.baris = baris
  }
}

const [QUOTE, LF, CR] = [34, 10, 13]

/**
 * Splits text into records of cells (RFC 4180, but tolerant: LF, CRLF and a mix of both; quotes inside an unquoted
 * cell are normal characters; text after a closing quote belongs to the cell; cells may be missing). The text comes
 * in pieces of any size, and a record is returned as soon as it is complete. An empty line is a record with one empty
 * cell.
 * Tests compare it with csv-parse. It is four times as fast, which the time budget of an import needs.
 */
export class CsvSplitter {
  readonly #delimiter: string
  #rest = ''
  #baris = 0

  constructor(delimiter: string) {
    this.#delimiter = delimiter
  }

  /** Returns the records that this piece completes. Throws CsvFault and LimitProblem. */
  push(piece: string): string[][] {
    const text = this.#rest === '' ? piece : this.#rest + piece
    const out: string[][] = []
    const end = this.#split(text, out)
    this.#rest = end === 0 ? text : text.slice(end)
    this.#baris += out.length
    if (this.#rest.length > LIMITS.rowCharacters) throw this.#tooLong()
    return out
  }

  /** Without a limit, a quote that is never closed would read the whole file into memory. */
  #tooLong(): Error {
    const baris = this.#baris + 1
    if (this.#rest.includes('\n')) return new CsvFault('record_too_long', baris)
    const cells = this.#rest.slice(0, LIMITS.rowCharacters).split(this.#delimiter)
    const kolom = cells.findIndex((cell) => cell.length > LIMITS.cellCharacters) + 1
    return kolom > 0
      ? new LimitProblem('cellCharacters', { baris, kolom })
      : new LimitProblem('rowCharacters', { baris })
  }

  /** Returns the last record, if the file does not end with a line break. Throws CsvFault on an open quote. */
  end(): string[][] {
    if (this.#rest === '') return []
    const out: string[][] = []
    const text = `${this.#rest}\n`
    if (this.#split(text, out) === 0)
      throw new CsvFault(this.#rest.includes('\n') ? 'quote_open' : 'cut', this.#baris + 1)
    this.#rest = ''
    return out
  }

  /** Adds every complete record of `text` to `out`; returns where the first incomplete one begins. */
  #split(text: string, out: string[][]): number {
    let start = 0
    let quote = -1
    for (;;) {
      const lineEnd = text.indexOf('\n', start)
      if (lineEnd < 0) return start
      if (quote < start) quote = text.indexOf('"', start)
      if (quote < 0) quote = text.length
      if (quote > lineEnd) {
        const line = text.slice(start, text.charCodeAt(lineEnd - 1) === CR ? lineEnd - 1 : lineEnd)
        out.push(line.split(this.#delimiter))
        start = lineEnd + 1
        continue
      }
      const next = this.#splitQuoted(text, start, out)
      if (next < 0) return start
      start = next
    }
  }

  /**
   * Reads one record with quotes, from `start`. Returns where the next record begins, or -1 when this one is
   * incomplete.
   */
  #splitQuoted(text: string, start: number, out: string[][]): number {
    const delimiter = this.#delimiter.charCodeAt(0)
    const cells: string[] = []
    for (let at = start; ; at += 1) {
      let cell = ''
      if (text.charCodeAt(at) === QUOTE) {
        const next = text.charCodeAt(at + 1) === QUOTE ? at + 1 : text.indexOf('"', at + 1)
        if (next < 0) return -1
        const after = text.charCodeAt(next + 1)
        // most quoted cells have no quote inside, and another cell behind them
        if (after === delimiter) {
          cells.push(text.slice(at + 1, next))
          at = next + 1
          continue
        }
        const end = after === QUOTE ? closingQuote(text, at) : next
        if (end < 0) return -1
        cell = text.slice(at + 1, end)
        if (end > next) cell = cell.replaceAll('""', '"')
        at = end + 1
      }
      const tail = at
      while (text.charCodeAt(at) !== delimiter && text.charCodeAt(at) !== LF) {
        if (at >= text.length) return -1
        at += 1
      }
      const isLast = text.charCodeAt(at) === LF
      const end = isLast && at > tail && text.charCodeAt(at - 1) === CR ? at - 1 : at
      cells.push(end > tail ? cell + text.slice(tail, end) : cell)
      if (!isLast) continue
      out.push(cells)
      return at + 1
    }
  }
}

/** Position of the quote that closes the one at `open`, or -1. A doubled quote is an escaped quote. */
function closingQuote(text: string, open: number): number {
  let at = open + 1
  for (;;) {
    at = text.indexOf('"', at)
    if (at < 0 || text[at + 1] !== '"') return at
    at += 2
  }
}
