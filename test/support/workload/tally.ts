import type { Matter } from '../../../src/administration/tugas/matters.ts'
import { minutesOf } from '../../../src/core/work/cost.ts'
import { DRAWN_ROWS } from '../../../src/core/work/draw-rows.ts'

/** A median regency's listed families. */
export const REGENCY_FAMILIES = 43_000

/** Work in a regency of that size. */
export interface Load {
  items: number
  /** The things that the items stand for. */
  rows: number
  minutes: number
}

export interface Entry extends Load {
  source: string
  peran: string
  /** Anything but an opportunity. */
  isDated: boolean
  /** Why the simulated officers could not do it. */
  obstacle?: string | undefined
}

type Scaled = Pick<Matter, 'name' | 'cost' | 'jumlah' | 'drawn' | 'subject' | 'title' | 'individu_id'>

/**
 * An item as a regency `factor` times as large has it. That has more families and villages, but no more files and rounds:
 * those get more rows, and their overhead and sample count once.
 */
export function scaleItem(item: Scaled, factor: number): Load {
  const { name, cost, jumlah = 1 } = item
  // the month's sample is a batch of drawn rows only
  const drawn = name === 'ubahan_sampel' ? jumlah : item.drawn
  const own = minutesOf(cost, { jumlah, drawn: drawn ?? jumlah })
  const rows = jumlah * factor
  if (growsInNumber(item)) return { items: factor, rows, minutes: own * factor }
  if (cost.class !== 'batch') return { items: 1, rows: jumlah, minutes: own }
  // a full sample, or the one question to a payer
  if (name === 'tanya_penyalur' || (drawn !== undefined && drawn < jumlah))
    return { items: 1, rows, minutes: own }
  // a sample that the small register could not fill is full in the large one
  const isSampled = drawn !== undefined && drawn <= DRAWN_ROWS
  return {
    items: 1,
    rows,
    minutes: minutesOf(cost, { jumlah: isSampled ? Math.min(rows, DRAWN_ROWS) : rows }),
  }
}

/** The sources of second signatures are declared by family, but also hold the one signature under a file or round. */
function growsInNumber({ cost, subject, title, individu_id }: Scaled): boolean {
  const isOfThing = !individu_id && (title ?? subject)
  return cost.unit === 'village' || (cost.unit === 'family' && !(cost.kind === 'persetujuan' && isOfThing))
}

/** Counts work when it appears in an inbox, whether it is then done, ends by itself or stays. */
export class Tally {
  #open = new Map<string, Entry>()
  #arrived: Entry[] = []

  /** `now`: all that waits, each item under a key that lasts. A batch that has grown counts by its growth. */
  see(now: ReadonlyMap<string, Entry>): void {
    for (const [key, entry] of now) {
      const { items = 0, rows = 0, minutes = 0 } = this.#open.get(key) ?? {}
      if (entry.minutes > minutes)
        this.#arrived.push({
          ...entry,
          items: entry.items - items,
          rows: entry.rows - rows,
          minutes: entry.minutes - minutes,
        })
    }
    this.#open = new Map(now)
  }

  /** If the item is seen again, it counts again. */
  finish(key: string): void {
    this.#open.delete(key)
  }

  /** What has arrived since the last call, and what waits now. */
  close(): Period {
    return { arrived: this.#arrived.splice(0), backlog: [...this.#open.values()] }
  }
}

export type Period = Record<'arrived' | 'backlog', readonly Entry[]>
