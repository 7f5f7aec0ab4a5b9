import type { Cell, Link } from '../look.ts'

/** What any second officer reads before answering, and the first one while waiting. */
export interface Card {
  /** The anchor that its item of work leads to. */
  id?: string
  title: string
  /** Who asked, and when. */
  by: string
  /** Whom it is about and what was sent: a name and its value, or its values before and after. */
  rows: readonly (readonly Cell[])[]
  /** Each person whom it concerns: the name, then what holds before and after, or only after. */
  changes?: Card['rows']
  /** What the checks say, and about whom. Empty: they found nothing. */
  warnings?: readonly { text: string; names: readonly string[] }[] | undefined
  /** What the checks could not be compared with. */
  unchecked?: string | undefined
  /** What confirming does. */
  effect?: string | undefined
  /** Where the whole of it can be read. */
  page?: Link | undefined
  hints?: readonly string[]
  /** With `fields` it posts them; without, it leads to a form. */
  confirm?: (Link & { fields?: Readonly<Record<string, unknown>> }) | undefined
  /** Refuses it, or withdraws it for whoever asked. */
  end?: Link | undefined
  /** It can no longer be confirmed: the text says so, before the officer's own words. */
  ended?: { text: string; sebab: string } | undefined
}
