import { constants, deflateRawSync, inflateRawSync } from 'node:zlib'

const BATCH = 5000
/** While runs are merged, so many rows of each are unpacked. */
const BLOCK = 100

interface Keyed {
  nik: string
}

/**
 * Takes a file's rows, and gives them back in batches. The rows about one NIK stay together and in their order: whether one corrects
 * a stored row depends on the others. A long file waits as sorted, compressed runs of JSON, which are smaller than the file itself.
 * They stay in memory, so that no NIK reaches a disk unencrypted.
 */
export class RowBatches<R extends Keyed> {
  readonly #size: number
  readonly #runs: string[][] = []
  #open: R[] = []

  constructor(size = BATCH) {
    this.#size = size
  }

  add(row: R): void {
    if (this.#open.length === this.#size) this.#closeRun()
    this.#open.push(row)
  }

  /** Call it after the last `add`. */
  *read(): Generator<R[]> {
    if (this.#runs.length === 0) return yield this.#open
    this.#closeRun()
    let batch: R[] = []
    for (const row of merge(this.#runs.map((run) => this.#unpack(run)))) {
      if (batch.length >= this.#size && row.nik !== batch.at(-1)?.nik) {
        yield batch
        batch = []
      }
      batch.push(row)
    }
    yield batch
  }

  #closeRun(): void {
    const rows = this.#open.toSorted((a, b) => (a.nik < b.nik ? -1 : Number(a.nik > b.nik)))
    const run: string[] = []
    for (let at = 0; at < rows.length; at += BLOCK) {
      const json = JSON.stringify(rows.slice(at, at + BLOCK))
      // zlib's result would hold on to a much larger buffer
      run.push(deflateRawSync(json, { level: constants.Z_BEST_SPEED }).toString('latin1'))
    }
    this.#runs.push(run)
    this.#open = []
  }

  *#unpack(run: readonly string[]): Generator<R, void> {
    for (const block of run) yield* JSON.parse(inflateRawSync(Buffer.from(block, 'latin1')).toString()) as R[]
  }
}

/** Of rows with one NIK, those of an earlier run come first. */
function* merge<R extends Keyed>(runs: readonly Generator<R, void>[]): Generator<R, void> {
  if (runs.length <= 1) return yield* runs[0] ?? []
  const half = Math.floor(runs.length / 2)
  const later = merge(runs.slice(half))
  let next = later.next()
  for (const row of merge(runs.slice(0, half))) {
    for (; !next.done && next.value.nik < row.nik; next = later.next()) yield next.value
    yield row
  }
  for (; !next.done; next = later.next()) yield next.value
}
