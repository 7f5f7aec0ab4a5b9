import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { addDays } from '../../platform/lib/date.ts'
import { endOfDate, dateOf } from '../periode/wib.ts'
import type { WorkCost } from './cost.ts'

/** One decision that waits for an officer: about one thing, or about a batch. */
export interface WorkItem {
  /** It is late from this moment on. Null only in work that is `undated`. */
  due: Date | null
  /** When it came in, for an item that little else tells from the next. */
  since?: Date
  /** How many things it stands for, if more than one. */
  jumlah?: number
  /** There are more than `jumlah`, which were not counted. */
  isCapped?: boolean
  /** How many rows of a batch the officer must read, if not all of them. */
  drawn?: number
  /** Whom a batch has counted, so that its form need not search for them again. */
  rows?: readonly BatchRow[]
  /** Whom it is about. The inbox names them, and shows the items of one family in one row unless they are sealed. */
  individu_id?: string | null
  keluarga_id?: string | null
  /** The case that it belongs to, whose form may have told of a need. */
  perkara_id?: string | null
  /** What it is, where its source has several kinds: the act that waits for approval. */
  title?: string
  /** Its source's `describe` knows it by this. */
  key?: string | undefined
  /** What it is about, if about no person: the name of a file or a round. */
  subject?: string | null
  kode_desa?: string | null
  /** Its own page, if it has one. */
  href?: string
  /** The officer whom it was given to, if it waits for one and not for a role. */
  petugas_id?: string | null
  /** Other roles that may do it, and have it in a source of their own. */
  sharedWith?: readonly string[]
}

export interface BatchRow {
  individu_id: string
  kode_desa: string
  due: Date
  /** Where it is done for them alone. */
  href: string
}

/** A source of waiting work. The list of work, the menu's count and the reminders are derived from it. */
export interface Work {
  /** Its title is the text `kantor.tugas.<name>`, which says what to do. */
  name: string
  cost: WorkCost
  /** The roles that do it. */
  owners: readonly string[]
  /** The roles that hear when it is late. */
  whenLate: readonly string[]
  /** Each item is one officer's, so a role in both lists hears of the others' late ones. */
  isAssigned?: true
  /** The page where it is done. */
  href: string
  /** Somebody may be in danger, so it stands above all other work. */
  isUrgent?: true
  /** Why it has no deadline. */
  undated?: string
  /** Only while this party is not on the installation. */
  tanpa?: Act['luar'][number]
  /** Only while it is. */
  dengan?: Act['luar'][number]
  /**
   * The open items, read in the officer's session: for an owner those that they may do, for a supervisor all. A query
   * needs no order and no limit.
   */
  waiting(act: Act, reader: Reader): RawBuilder<WorkItem> | Promise<readonly WorkItem[]>
  /** The same items without `jumlah`, where that is dear to count. The menu and a supervisor show none. */
  uncounted?: Work['waiting']
  /** What is too dear to read for all items, for those on a page of the inbox. By their `key`. */
  describe?(
    act: Act,
    keys: readonly string[],
  ): Promise<ReadonlyMap<string, Pick<WorkItem, 'subject' | 'href'>>>
}

export type Reader = 'owner' | 'supervisor'

/** Declares a source of work, for the `work` of a feature. Each kind of case derives its own. */
export function defineWork(name: string, work: Omit<Work, 'name'>): Work {
  return { name, ...work }
}

/** The end of the day that is so many days after a moment or a date. */
export function dueAfter(since: Date | string, days: number): Date {
  return endOfDate(addDays(typeof since === 'string' ? since : dateOf(since), days))
}

/** The same for a column of moments. */
export function dueAfterSql(column: string, days: number): RawBuilder<Date> {
  return sql`((${sql.ref(column)} at time zone 'Asia/Jakarta')::date + ${sql.lit(days + 1)})::timestamp
    at time zone 'Asia/Jakarta'`
}
