import type { KodeKeadaan } from '../../keadaan.ts'
import { groupSame, keyOfReport } from '../stored-reports.ts'
import type { Stored } from '../report-types.ts'
import { codeOfReport } from '../../meaning/meaning.ts'

/** The rows of one report, as `groupSame` joins them. */
export interface Group {
  rows: Stored[]
  /** Its place on the shelf. */
  at: number
}

/** One way to look groups up. */
export interface Index {
  /** A group stands under the keys of each of its rows. */
  keysOf(row: Stored): string[]
  /** The last group comes first. Rows that are added after its first search are left out. */
  isReversed?: true
}

export interface Search {
  index: Index
  keys: readonly string[]
  fits(rows: readonly Stored[]): boolean
  /** No later search with these keys and this `topic` wants the group, so none looks at it again. */
  isOut(rows: readonly Stored[]): boolean
  topic?: string
}

interface Queue {
  groups: Group[]
  /** By topic, how many of the first groups are out. */
  passed: Map<string, number>
}

/** The rows that count for one holder, programme and period. A search reads few of them, however many there are. */
export class Shelf {
  /** The days of each status. */
  readonly days = new Map<KodeKeadaan, Set<string>>()
  readonly #groups: Group[] = []
  readonly #byReport = new Map<string, Group[]>()
  readonly #byId = new Map<string, { row: Stored; group: Group }>()
  readonly #indexes = new Map<Index, Map<string, Queue>>()

  constructor(rows: readonly Stored[]) {
    for (const same of groupSame(rows)) {
      let group: Group | undefined
      for (const row of same) group = this.#put(row, group)
    }
  }

  add(row: Stored): void {
    const others = this.#byReport.get(keyOfReport(row)) ?? []
    const lewat = row.lewat ?? others.flatMap((one) => payerOf(one.rows) ?? []).toSorted()[0]
    const group = this.#put(
      row,
      others.find((one) => [null, lewat].includes(payerOf(one.rows))),
    )
    for (const [index, queues] of this.#indexes)
      if (!index.isReversed) enqueue(queues, index.keysOf(row), group)
  }

  get(pembayaran_id: string): { row: Stored; group: Group } | undefined {
    return this.#byId.get(pembayaran_id)
  }

  /** The rows under a key. */
  list(index: Index, key: string): Stored[] {
    return (
      this.#open(index)
        .get(key)
        ?.groups.flatMap(({ rows }) => rows) ?? []
    )
  }

  /** The first group under any of the keys that fits. */
  find(search: Search): Group | undefined {
    const queues = this.#open(search.index)
    const found = search.keys
      .flatMap((key) => findInQueue(queues.get(key), search) ?? [])
      .toSorted((a, b) => a.at - b.at)
    return found.at(search.index.isReversed ? -1 : 0)
  }

  #put(row: Stored, known: Group | undefined): Group {
    const group = known ?? { rows: [], at: this.#groups.length }
    if (!known) {
      const key = keyOfReport(row)
      this.#groups.push(group)
      this.#byReport.set(key, [...(this.#byReport.get(key) ?? []), group])
    }
    group.rows.push(row)
    this.#byId.set(row.pembayaran_id, { row, group })
    this.days.getOrInsert(codeOfReport(row), new Set()).add(row.tanggal)
    return group
  }

  /** An index is made when it is first asked. */
  #open(index: Index): Map<string, Queue> {
    const known = this.#indexes.get(index)
    if (known) return known
    const queues = new Map<string, Queue>()
    for (const group of index.isReversed ? this.#groups.toReversed() : this.#groups)
      for (const row of group.rows) enqueue(queues, index.keysOf(row), group)
    this.#indexes.set(index, queues)
    return queues
  }
}

/** The last day with one of these statuses; '' when there was none until that day. */
export function findLastReportDay(
  shelves: readonly Shelf[],
  statuses: readonly KodeKeadaan[],
  until: string,
): string {
  const days = shelves.flatMap((shelf) => statuses.flatMap((one) => [...(shelf.days.get(one) ?? [])]))
  return days.reduce((last, day) => (day > last && day <= until ? day : last), '')
}

/** The rows of a group name one payer at most. */
function payerOf(rows: readonly Stored[]): Stored['lewat'] {
  return rows.find(({ lewat }) => lewat !== null)?.lewat ?? null
}

function enqueue(queues: Map<string, Queue>, keys: readonly string[], group: Group): void {
  for (const key of keys) {
    const queue: Queue = queues.get(key) ?? { groups: [], passed: new Map() }
    queues.set(key, queue)
    if (queue.groups.at(-1) !== group) queue.groups.push(group)
  }
}

function findInQueue(queue: Queue | undefined, search: Search): Group | undefined {
  if (!queue) return undefined
  const { groups, passed } = queue
  const { topic = '' } = search
  for (let at = passed.get(topic) ?? 0; at < groups.length; at += 1) {
    const group = groups[at]
    if (!group || search.isOut(group.rows)) {
      if (at === (passed.get(topic) ?? 0)) passed.set(topic, at + 1)
    } else if (search.fits(group.rows)) return group
  }
  return undefined
}
