import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { findListed } from '../../penduduk/list-individu.ts'
import type { RowPlace } from '../../table/table-gather.ts'
import { type Difference, type DifferenceKind, type Differences, lookDifferences } from '../differences.ts'
import type { Section } from '../look.ts'
import { tellPlaces } from '../tell-table.ts'

/** A row of an act's file beside the register. `ragu`: its name is not that of its number's holder, so it is not stored. */
export interface ComparedRow extends RowPlace {
  kind: Exclude<DifferenceKind, 'mungkin' | 'bantuan'>
  /** Its NIK or card, and its name, as the file has them. */
  nomor: string
  nama: string
  individu_id?: string | undefined
  /** Its name is another spelling of the person's. */
  isAlike?: boolean
  movesAid?: boolean
  before?: string
  after: string
  /** Free text of the file beside `after`. It is never kept. */
  remark?: string
  effect?: string
}

/** The counts of a file, and the first rows of each kind. `rest`: the places of the others. */
export interface Comparison {
  counts: Differences['counts']
  lists: { kind: DifferenceKind; rows: ComparedRow[]; rest: string }[]
}

const MOST_LISTED = 50

/** An administrator sends files, but may not read what the register says of anybody. */
export function readsPeople({ actor }: Pick<Act, 'actor'>): boolean {
  return actor.peran !== 'admin_kabkota'
}

export function summarizeRows(rows: readonly ComparedRow[]): Comparison {
  const groups = Map.groupBy(rows, ({ kind }): DifferenceKind => kind)
  for (const [kind, mark] of [
    ['mungkin', 'isAlike'],
    ['bantuan', 'movesAid'],
  ] as const) {
    const marked = rows.filter((row) => row[mark] && row.kind !== 'ragu' && row.kind !== 'tak_ada')
    if (marked.length > 0) groups.set(kind, marked)
  }
  const listed = [...groups].filter(([kind]) => kind !== 'sama' && kind !== 'bantuan')
  return {
    counts: Object.fromEntries([...groups].map(([kind, own]) => [kind, own.length])),
    lists: listed.map(([kind, own]) => {
      const sorted = own.toSorted((a, b) => Number(b.movesAid ?? false) - Number(a.movesAid ?? false))
      return { kind, rows: sorted.slice(0, MOST_LISTED), rest: tellPlaces(sorted.slice(MOST_LISTED)) }
    }),
  }
}

/** The page of differences. Of a protected person, it repeats only what the file says. */
export async function lookComparison(act: Act, { counts, lists }: Comparison): Promise<Section[]> {
  const ids = lists.flatMap(({ rows }) => rows.flatMap(({ individu_id }) => individu_id ?? []))
  const names = await findShownNames(act, ids)
  const lines = lists.flatMap(({ kind, rows, rest }): Difference[] => [
    ...rows.map((row) => formatLine(kind, row, names.get(row.individu_id ?? ''))),
    ...(rest
      ? [{ kind, who: say('unggahan.juga', { baris: rest }), before: '', after: '', effect: '' }]
      : []),
  ])
  return lookDifferences({ counts, lines })
}

/** The names that this officer may read. Each person can read that theirs was shown. */
export async function findShownNames(act: Act, ids: readonly string[]): Promise<Map<string, string>> {
  if (ids.length === 0 || !readsPeople(act)) return new Map()
  const people = [...new Set(ids)].map((individu_id) => ({ individu_id, perkara_id: null }))
  const listed = await findListed(act, people, 'diperiksa')
  return new Map([...listed].map(([id, { nama_lengkap }]) => [id, nama_lengkap]))
}

function formatLine(kind: DifferenceKind, row: ComparedRow, known: string | undefined): Difference {
  const place = say('unggahan.baris', { baris: tellPlaces([row]) })
  const whoOf = (text: string): string => (text ? `${place}: ${text}` : place)
  if (kind === 'mungkin' || kind === 'ragu') {
    const after = row.nama || say('unggahan.nama_lain')
    return { kind, who: whoOf(row.nomor), before: known ?? '–', after, effect: say(`unggahan.${kind}`) }
  }
  const text = row.effect ?? say('unggahan.dilewati')
  return {
    kind,
    who: whoOf(known ?? `${row.nama} ${row.nomor}`.trim()),
    before: (known && row.before) || '–',
    after: [row.after, row.remark].filter(Boolean).join(': ') || '–',
    effect: row.movesAid ? { text: `${text} `, tag: say('unggahan.bantuan'), tone: 'warn' } : text,
  }
}
