import type { Share } from '../../../core/disclosure/share.ts'
import type { Bahasa } from '../../../platform/lib/words/words.ts'
import type { Names } from '../angka/angka-words.ts'
import type { Kajian } from './kajian-store.ts'

/** A study in one language. */
export interface Study extends Kajian {
  bahasa: Bahasa
  names: Names
  /** The register's people are invented. */
  isDemo: boolean
}

/** A share in a chart. Without `share` only the text stands there, never an empty bar. */
export interface Mark {
  text: string
  share: Share | null
}

/** A line of a chart of shares, which has a scale from 0 to 100 for each column. `isOwn`: the line that the others are compared with. */
export interface ChartRow {
  name: string
  note?: string
  isOwn: boolean
  marks: readonly Mark[]
}

/** One indicator month by month. `alt` has its figures in words. */
export interface Trend {
  title: string
  alt: string
  points: readonly { month: string; year: string; text: string; share: Share | null }[]
}

/** What kajian.typ sets. The widths of bars are parts of one. */
export type Block =
  | { kind: 'part'; text: string; isOnNewPage: boolean }
  | { kind: 'heading' | 'subheading' | 'text' | 'note'; text: string }
  | { kind: 'list'; items: readonly string[] }
  | { kind: 'findings'; items: readonly { lead: string; text: string }[] }
  | { kind: 'table'; head: readonly string[]; rows: readonly (readonly string[])[] }
  | { kind: 'cards'; cards: readonly { title: string; figure: string; name: string; note: string }[] }
  | { kind: 'shares'; head: readonly string[]; rows: readonly ChartRow[] }
  | { kind: 'trends'; trends: readonly Trend[] }
  | { kind: 'bars'; scale: readonly string[]; bars: readonly { name: string; text: string; width: number }[] }

export const heading = (said: string): Block => ({ kind: 'heading', text: said })
export const subheading = (said: string): Block => ({ kind: 'subheading', text: said })
export const text = (said: string): Block => ({ kind: 'text', text: said })
export const note = (said: string): Block => ({ kind: 'note', text: said })
