import { COLUMNS } from '../schema/columns.ts'
import { readTokens, type Token } from './sql-tokens.ts'

/** Tables with a regency that are on no worker of their own, or of which a session sees more than its regency. */
const WIDER: readonly string[] = [
  'angka_daerah',
  'bukaan',
  'impor_tarik',
  'kantor',
  'kemajuan',
  'lembaga',
  'log_baris',
  'log_daftar',
  'nik_indeks',
  'pendamping',
  'penetapan_fakta',
  'penugasan_hari',
  'pindah',
  'pratinjau',
  'sidik_tindakan',
  'usul_tindakan',
  'video_isyarat',
] satisfies (keyof typeof COLUMNS)[]

/** Their policies show a session of one regency no row of another. A test compares this with the policies. */
export const REGIONAL: ReadonlySet<string> = new Set(
  Object.entries(COLUMNS)
    .filter(([name, columns]) => 'kode_kabkota' in columns && !name.startsWith('fakta_'))
    .map(([name]) => name)
    .filter((name) => !WIDER.includes(name)),
)

const BETWEEN_QUERIES = new Set(['union', 'intersect', 'except', ';'])
const AFTER_WHERE = new Set([
  'group',
  'having',
  'window',
  'order',
  'limit',
  'offset',
  'fetch',
  'for',
  'returning',
])
const JOINS = new Set([',', 'join', 'left', 'right', 'full', 'inner', 'cross', 'natural'])
const NO_ALIAS = new Set([...JOINS, 'on', 'using', 'set', 'tablesample'])

interface Rewrite {
  value: string
  /** Names of `with` queries, which hide tables. */
  hidden: ReadonlySet<string>
  inserts: { at: number; text: string }[]
}

/**
 * Adds `kode_kabkota = value` for each regional table that a statement reads, updates or deletes from. The policies say
 * the same, but Citus reads none: it would ask each worker, and fail when any is down. `value` is a parameter, a
 * literal or `any (…)`. A query of an unusual form, such as a full join, stays as it is.
 */
export function nameRegency(text: string, value: string): string {
  const tokens = readTokens(text)
  const rewrite: Rewrite = { value, hidden: new Set(findWithNames(tokens)), inserts: [] }
  visit(tokens, rewrite)
  const inserts = rewrite.inserts.toSorted((a, b) => a.at - b.at)
  const parts = inserts.map((one, n) => text.slice(inserts[n - 1]?.at ?? 0, one.at) + one.text)
  return parts.join('') + text.slice(inserts.at(-1)?.at ?? 0)
}

function findWithNames(tokens: readonly Token[]): string[] {
  return tokens.flatMap(({ word, inner }, at) => {
    if (inner) return findWithNames(inner)
    if (word !== 'as' || !['(', 'not', 'materialized'].includes(tokens[at + 1]?.word ?? '')) return []
    return nameOf(tokens[tokens[at - 1]?.inner ? at - 2 : at - 1])
  })
}

function nameOf(token: Token | undefined): string {
  return token?.word.replaceAll('"', '') ?? ''
}

function visit(tokens: readonly Token[], rewrite: Rewrite): void {
  let start = 0
  for (const [at, { word, inner }] of tokens.entries()) {
    if (inner) visit(inner, rewrite)
    if (!BETWEEN_QUERIES.has(word)) continue
    restrictQuery(tokens.slice(start, at), rewrite)
    start = at + 1
  }
  restrictQuery(tokens.slice(start), rewrite)
}

function restrictQuery(tokens: readonly Token[], rewrite: Rewrite): void {
  const query = takeUntil(
    tokens,
    ({ word }, at) =>
      (AFTER_WHERE.has(word) && tokens[at - 1]?.word !== 'within') ||
      (word === 'on' && tokens[at + 1]?.word === 'conflict'),
  )
  const verb = query.find(({ word }) => ['select', 'update', 'delete'].includes(word))
  if (!verb) return
  const head = takeUntil(query, ({ word }) => word === 'where')
  const where = query.slice(head.length + 1)
  // A first condition would bring the table's policies for reading into a write.
  if (verb.word !== 'select' && where.length === 0) return
  const sources = splitSources(head.slice(head.indexOf(verb)))
  if (sources.some(isUnusual)) return
  const inner: string[] = []
  for (const source of sources) {
    const alias = findAlias(source.tokens, rewrite)
    if (alias === null || isNamed(where, alias, sources.length === 1)) continue
    const condition = `${alias}.kode_kabkota = ${rewrite.value}`
    const on = source.tokens.findIndex(({ word }) => word === 'on')
    if (!source.join.includes('left')) inner.push(condition)
    else if (on !== -1) addTo(source.tokens.slice(on + 1), condition, rewrite)
  }
  if (inner.length === 0) return
  if (where.length > 0) addTo(where, inner.join(' and '), rewrite)
  else rewrite.inserts.push({ at: head.at(-1)?.end ?? 0, text: ` where ${inner.join(' and ')}` })
}

function takeUntil(tokens: readonly Token[], isEnd: (token: Token, at: number) => boolean): readonly Token[] {
  const end = tokens.findIndex(isEnd)
  return end === -1 ? tokens : tokens.slice(0, end)
}

/** A table, function or subquery with its alias and condition, and the words that join it. */
interface Source {
  join: string[]
  tokens: Token[]
}

/** `head`: a query from its verb to its `where`. */
function splitSources(head: readonly Token[]): Source[] {
  const verb = head[0]?.word
  const sources: Source[] = verb === 'update' ? [{ join: [], tokens: head.slice(1, 5) }] : []
  const from = head.findIndex(({ word }, at) => word === 'from' && head[at - 1]?.word !== 'distinct')
  if (from === -1) return sources
  let source: Source = { join: [], tokens: [] }
  const list = head.slice(from + 1)
  for (const [at, token] of list.entries()) {
    const { word } = token
    const isCall = ['left', 'right'].includes(word) && list[at + 1]?.word === '('
    const isUsing = word === 'using' && verb === 'delete' && sources.length === 0
    const isJoin = (JOINS.has(word) && !isCall) || word === 'outer' || isUsing
    if (isJoin && source.tokens.length > 0) {
      sources.push(source)
      source = { join: [], tokens: [] }
    }
    if (isJoin) source.join.push(word)
    else source.tokens.push(token)
  }
  return [...sources, source]
}

/** After these joins other tables may be null too, so a condition in `where` would drop rows. */
function isUnusual({ join, tokens }: Source): boolean {
  const conditions = tokens.filter(({ word }) => word === 'on' || word === 'using').length
  return join.includes('right') || join.includes('full') || (join.includes('left') && conditions !== 1)
}

/** What the query calls this source; null unless it is a regional table. */
function findAlias([table, ...rest]: readonly Token[], { hidden }: Rewrite): string | null {
  const name = nameOf(table)
  if (!table || hidden.has(name) || !REGIONAL.has(name.replace(/^public\./, ''))) return null
  const [alias, next] = rest[0]?.word === 'as' ? rest.slice(1) : rest
  if (!alias || NO_ALIAS.has(alias.word)) return table.word
  return alias.inner || next?.inner ? null : alias.word
}

/** Citus plans a statement faster when it names the regency only once. */
function isNamed(where: readonly Token[], alias: string, isAlone: boolean): boolean {
  if (where.some(({ word }) => word === 'or')) return false
  return where.some(
    ({ word }, at) =>
      (word === `${alias}.kode_kabkota` || (isAlone && word === 'kode_kabkota')) &&
      where[at + 1]?.word === '=' &&
      /^[$']/.test(where[at + 2]?.word ?? ''),
  )
}

function addTo(clause: readonly Token[], condition: string, { inserts }: Rewrite): void {
  inserts.push({ at: clause[0]?.start ?? 0, text: '(' })
  inserts.push({ at: clause.at(-1)?.end ?? 0, text: `) and ${condition}` })
}
