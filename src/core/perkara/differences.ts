import { bahasaShown, say } from '../../platform/lib/language.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Cell, Section } from './look.ts'

/**
 * What a file's row is to the register: new, the same, probably the same, in doubt, changed, or not found. `bantuan` is
 * counted beside those: the row would change somebody's aid.
 */
export const DIFFERENCE_KINDS = ['baru', 'sama', 'mungkin', 'ragu', 'berubah', 'tak_ada', 'bantuan'] as const
export type DifferenceKind = (typeof DIFFERENCE_KINDS)[number]

/** One line of the page, in words. */
export interface Difference {
  kind: DifferenceKind
  /** The row's place in the file, and whom it is about. Never a protected person. */
  who: Cell
  /** In the register. */
  before: string
  /** In the file. */
  after: string
  /** What storing does with it. */
  effect: Cell
}

/** A file beside the register, as its sender and its approver see it. */
export interface Differences {
  /** Rows of the file. A kind that a door does not have is left out. */
  counts: Partial<Record<DifferenceKind, number>>
  /** The rows among `sama` that change only aid. A page counts them as changed, as their sheet does. */
  aidOnly?: number
  lines: readonly Difference[]
  /** The address of further lines of a kind. */
  more?: Partial<Record<DifferenceKind, string>>
}

/** What needs an answer comes first. */
const LISTED: readonly DifferenceKind[] = ['ragu', 'berubah', 'bantuan', 'mungkin', 'tak_ada', 'baru']

/** The counts, and a table for each kind that has lines. */
export function lookDifferences({ counts, aidOnly = 0, lines, more = {} }: Differences): Section[] {
  const shown = { ...counts, sama: (counts.sama ?? 0) - aidOnly, berubah: (counts.berubah ?? 0) + aidOnly }
  const totals = DIFFERENCE_KINDS.filter((kind) => kind in counts).map((kind) => [
    say(`banding.${kind}`),
    formatAngka(bahasaShown(), shown[kind] ?? 0),
  ])
  const columns = [say('banding.siapa'), say('banding.semula'), say('banding.menjadi'), say('banding.akibat')]
  const tables = LISTED.map((kind): Section => {
    const own = lines.filter((line) => line.kind === kind)
    const rows = own.map(({ who, before, after, effect }) => [who, before, after, effect])
    const href = more[kind]
    const next = href && { next: { href, text: say('banding.lanjut') } }
    const isOnSheet = kind === 'baru' || kind === 'tak_ada'
    return {
      title: say(`banding.${kind}`),
      columns,
      rows,
      ...next,
      ...(isOnSheet && { besideSheet: 'omitted' }),
    }
  })
  const title = counts.mungkin || counts.bantuan ? say('banding.judul_rangkap') : say('banding.judul')
  const counted: Section = { title, rows: totals, besideSheet: 'folded' }
  return [counted, ...tables].filter(({ rows }) => rows.length > 0)
}
