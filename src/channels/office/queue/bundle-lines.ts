import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { findExceptions } from '../../../core/perkara/catatan.ts'
import type { Cell, Line, Lines } from '../../../core/perkara/look.ts'
import type { Kind } from '../../../core/perkara/steps.ts'
import { kindsOf } from '../../../core/perkara/office/declared.ts'
import type { OfficeDeps } from '../frame/office.ts'

/** What a list says about one row: the line of its first case, with what the others add. */
export interface BundleLine extends Required<Line> {
  /** The other people of the row. */
  others: readonly string[]
  /** False where the title is a code: the person is sealed, or this officer reads no names. */
  isNamed: boolean
}

export interface BundleLines {
  columns: readonly string[]
  /** By the id of the first case. */
  lines: ReadonlyMap<string, BundleLine>
}

type Cases = readonly { perkara_id: string; jenis: string }[]

/** The lines of these rows. Rows of several kinds share one column, for what needs a look. */
export async function readBundleLines(
  act: Act,
  deps: OfficeDeps,
  bundles: readonly { members: Cases }[],
  isOwnWork: boolean,
): Promise<BundleLines> {
  const byKind = Map.groupBy(bundles, ({ members }) => members[0]?.jenis)
  const isMixed = byKind.size > 1
  const lines = new Map<string, BundleLine>()
  let columns: readonly string[] = []
  for (const { kind } of kindsOf(deps.acts).filter((of) => byKind.has(of.kind.jenis))) {
    const rows = (byKind.get(kind.jenis) ?? []).map(({ members }) => members.map((one) => one.perkara_id))
    const read = await readCaseLines(act, deps, kind, rows.flat(), isOwnWork)
    if (read.columns.length > 0) columns = isMixed ? [say('label.perlu_dilihat')] : read.columns
    for (const ids of rows) {
      const line = joinLines(ids, read)
      lines.set(ids[0] ?? '', isMixed ? { ...line, cells: [line.cells.flat().filter(isNotable)] } : line)
    }
  }
  return { columns, lines }
}

/** The lines of these cases, each with the reason why it was left out of its family's decision. */
export async function readCaseLines(
  act: Act,
  deps: OfficeDeps,
  kind: Kind,
  perkara_ids: readonly string[],
  isOwnWork: boolean,
): Promise<Lines> {
  const read = (await deps.lines[kind.jenis]?.(act, perkara_ids, isOwnWork)) ?? {
    columns: [],
    lines: new Map(),
  }
  if (!kind.family || read.lines.size === 0) return read
  const lines = new Map<string, Line>(read.lines)
  for (const [perkara_id, text] of await findExceptions(act, kind, [...lines.keys()])) {
    const line = lines.get(perkara_id)
    const doubt: Cell = { text, tag: say('keluarga.dikecualikan'), tone: 'warn' }
    if (line) lines.set(perkara_id, { ...line, doubts: [...(line.doubts ?? []), doubt] })
  }
  return { ...read, lines }
}

/** One line for the cases of a family. What several members share is said once. */
export function joinLines([lead = '', ...more]: readonly string[], { columns, lines }: Lines): BundleLine {
  const own = [lead, ...more].flatMap((id) => lines.get(id) ?? [])
  const {
    title,
    note,
    family = '',
  } = lines.get(lead) ?? { title: say('buka', { kode: kodeOf(lead) }), note: '' }
  // one person may have a case for each programme
  const people = new Map(own.map((line) => [`${line.title} ${line.note}`, line.title]))
  return {
    title,
    note,
    family,
    isNamed: lines.has(lead),
    others: [...people.values()].slice(1),
    cells: columns.map((_, n) => once(own.flatMap(({ cells }) => cells[n] ?? []))),
    doubts: once(own.flatMap(({ doubts = [] }) => doubts)),
  }
}

function once(cells: readonly Cell[]): Cell[] {
  return [...new Map(cells.map((cell) => [JSON.stringify(cell), cell])).values()]
}

function isNotable(cell: Cell): boolean {
  return typeof cell !== 'string' && cell.tag !== undefined && cell.tone !== 'good'
}
