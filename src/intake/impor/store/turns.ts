import type { RowToStore } from '../read/facts.ts'

/** Rows that wait because an earlier row is about their person. A round takes one of each person, so no row is matched again and again. */
export class Turns {
  readonly #lines = new Map<string, { rows: RowToStore[]; next: number }>()

  add(person: string, row: RowToStore): void {
    const line = this.#lines.get(person) ?? { rows: [], next: 0 }
    line.rows.push(row)
    this.#lines.set(person, line)
  }

  /** The last row that waits for this person. */
  last(person: string): RowToStore | undefined {
    return this.#lines.get(person)?.rows.at(-1)
  }

  /** These rows and the next of each person, in the order of the file. */
  take(others: readonly RowToStore[] = []): RowToStore[] {
    const round = [...others]
    for (const [person, line] of this.#lines) {
      const row = line.rows[line.next]
      if (row) round.push(row)
      line.next += 1
      if (line.next === line.rows.length) this.#lines.delete(person)
    }
    return round.toSorted((a, b) => a.baris - b.baris)
  }
}
