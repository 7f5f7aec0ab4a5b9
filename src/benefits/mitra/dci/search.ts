import { sumBy } from '../../../platform/lib/sum.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { Mitra } from '../mitra.ts'
import { compileFilter, compileSort, narrow } from './attributes.ts'
import { type Filter, readExpression, readPredicate } from './filter.ts'
import { findAsked } from './find-asked.ts'
import {
  countPeople,
  type Counted,
  endOf,
  findRegencies,
  type Found,
  readPeople,
  sortPeople,
  type Slice,
  type SortKey,
  type Wanted,
} from './find-people.ts'
import type { Message } from './message.ts'
import type { PageMemory, Remembered } from './page-memory.ts'
import { type DciRecord, tellPeople } from './records.ts'
import { Refused } from './refused.ts'

type Item = Message<'search'>['message']['search_request'][number]
type Criteria = Item['search_criteria']

const PAGE = 100
/** Also of a whole message, which counts as one request. */
const MOST_A_PAGE = 2000
/** More lines than this in several regencies are not counted for one question: there are lists for that. */
const MOST_LINES = 3_000_000
const MOST_SORTED = 100_000

/** The answers to the requests of one message, in their order. One that can't be answered says why, and the others go on. */
export async function answerSearch(
  act: Act,
  mitra: Mitra,
  items: readonly Item[],
  { memory, pesan, named = [] }: { memory: PageMemory; pesan: string; named?: Found[] },
): Promise<DciRecord[]> {
  const answers: DciRecord[] = []
  const course = { memory, pesan, named, room: MOST_A_PAGE }
  const seen = new Set<string>()
  for (const item of items) {
    const head = { reference_id: item.reference_id, timestamp: act.now.toISOString() }
    try {
      if (seen.has(item.reference_id))
        throw new Refused('rjct.reference_id.duplicate', 'reference_id stands twice in this message')
      seen.add(item.reference_id)
      answers.push({
        ...head,
        status: 'succ',
        ...(await answerItem(act, mitra, criteriaOf(item), course)),
      })
    } catch (error) {
      if (!(error instanceof Refused)) throw error
      const { reason, message } = error
      answers.push({ ...head, status: 'rjct', status_reason_code: reason, status_reason_message: message })
    }
  }
  return answers
}

function criteriaOf({ search_criteria, pagination }: Item): Criteria {
  return { ...(pagination && { pagination }), ...search_criteria }
}

/** A message that is being answered. */
interface Course {
  memory: PageMemory
  pesan: string
  /** Collects whom the answer names. */
  named: Found[]
  /** So many records can still be in it. */
  room: number
}

async function answerItem(act: Act, mitra: Mitra, criteria: Criteria, course: Course): Promise<DciRecord> {
  const entity = entityOf(criteria)
  const page = readPage(criteria)
  if (course.room === 0) throw tooMany()
  const { found, total } =
    criteria.query_type === 'idtype-value'
      ? onePage(await findAsked(act, mitra, entity, criteria.query), page)
      : await findPage(act, mitra, { entity, criteria, page }, course.memory)
  if (found.length > course.room) throw tooMany()
  course.room -= found.length
  course.named.push(...found)
  return {
    data: {
      ...{ version: '1.0.0', reg_type: 'ns:org:RegistryType:Social', reg_record_type: entity },
      reg_records: await tellPeople(act, mitra, { entity, found, pesan: course.pesan }),
    },
    pagination: { page_size: page.size, page_number: page.number, total_count: total },
    locale: 'ind',
  }
}

function tooMany(): Refused {
  return new Refused(
    'rjct.search.too_many_records_found',
    `a message gets at most ${MOST_A_PAGE} records: ask the rest in another one`,
  )
}

/** Families if the partner says so, by either of the standard's two fields; people otherwise. */
export function entityOf({
  response_entity = '',
  reg_record_type = '',
}: Pick<Criteria, 'response_entity' | 'reg_record_type'>): 'Group' | 'Member' {
  return /group$/i.test(response_entity || reg_record_type) ? 'Group' : 'Member'
}

interface Page {
  size: number
  number: number
}

function readPage({
  pagination: { page_size: size, page_number: number = 1 } = { page_size: PAGE },
}: Criteria): Page {
  if (size > MOST_A_PAGE) throw new Refused('rjct.pagination.invalid', `a page has at most ${MOST_A_PAGE}`)
  return { size, number }
}

function onePage(all: readonly Found[], { size, number }: Page) {
  return { found: all.slice((number - 1) * size, number * size), total: all.length }
}

/** The filter of a search or a subscription. Throws Refused. */
export function readFilter({ query_type, query }: { query_type: string; query: unknown }): Filter {
  if (query_type === 'expression') return readExpression(query)
  if (query_type === 'predicate') return readPredicate(query)
  throw new Refused('rjct.search_criteria.invalid', 'query_type is idtype-value, expression or predicate')
}

async function findPage(
  act: Act,
  mitra: Mitra,
  { entity, criteria, page }: { entity: Wanted['entity']; criteria: Criteria; page: Page },
  memory: PageMemory,
): Promise<{ found: Found[]; total: number }> {
  const filter = readFilter(criteria)
  const wanted = { ...narrow(mitra, filter), entity, filter: compileFilter(mitra, filter) }
  const keys = compileSort(mitra, criteria.sort ?? [])
  const skip = (page.number - 1) * page.size
  const question = JSON.stringify([mitra.mitra_id, entity, filter, wanted.wilayah, wanted.program])
  const known = memory.find(question) ?? memory.keep(question, await countAll(act, wanted))
  const total = sumBy(known.counts, ({ jumlah }) => jumlah)
  if (skip >= total) return { found: [], total }
  const found =
    keys.length > 0
      ? await sorted(act, wanted, { keys, total, skip, limit: page.size, counts: known.counts })
      : await inOrder(act, wanted, { skip, limit: page.size, known })
  return { found, total }
}

async function countAll(act: Act, wanted: Wanted): Promise<Counted[]> {
  const regencies = await findRegencies(act, wanted)
  const lines = sumBy(regencies, ({ baris }) => baris)
  if (regencies.length > 1 && lines > MOST_LINES)
    throw new Refused(
      'rjct.search.too_many_records_found',
      'ask about fewer regions (location), or take the lists',
    )
  const counts: Counted[] = []
  for (const regency of regencies) counts.push(...(await countPeople(act, wanted, regency)))
  return counts
}

async function sorted(
  act: Act,
  wanted: Wanted,
  {
    keys,
    total,
    counts,
    ...page
  }: Slice & { keys: readonly SortKey[]; total: number; counts: readonly Counted[] },
): Promise<Found[]> {
  if (total > MOST_SORTED)
    throw new Refused(
      'rjct.sort.invalid',
      `more than ${MOST_SORTED} can't be sorted: leave sort out, or ask for fewer`,
    )
  const regencies = [...new Set(counts.map(({ regency }) => regency))]
  return sortPeople(act, wanted, regencies, { keys, ...page })
}

/**
 * Village by village. The counts say in which villages the page lies, and only those are read. It begins after the last one of the page
 * before, if that was asked for too, so that nobody is left out when the list has changed since.
 */
async function inOrder(
  act: Act,
  wanted: Wanted,
  { skip, limit, known }: { skip: number; limit: number; known: Remembered },
): Promise<Found[]> {
  const { villages, start } = villagesOf(known.counts, skip, limit)
  const after = known.ends.get(skip)
  const found: Found[] = []
  for (const [n, [regency, own]] of [...Map.groupBy(villages, (one) => one.regency)].entries()) {
    const isGoingOn = after?.kode_desa.startsWith(regency.kode_kabkota)
    const from = isGoingOn ? after?.kode_desa : own[0]?.kode_desa
    const slice: Slice = {
      ...(after && { after }),
      villages: [from ?? '', own.at(-1)?.kode_desa ?? ''],
      skip: after || n > 0 ? 0 : start,
      limit: limit - found.length,
    }
    found.push(...(await readPeople(act, wanted, regency, slice)))
  }
  const last = found.at(-1)
  if (last) known.ends.set(skip + found.length, endOf(wanted.entity, last))
  return found
}

/** The villages of a page, with one more in case that somebody has left since they were counted; and where it starts in the first. */
function villagesOf(counts: readonly Counted[], skip: number, limit: number) {
  let before = 0
  const first = counts.findIndex(({ jumlah }) => {
    if (before + jumlah > skip) return true
    before += jumlah
    return false
  })
  let end = before
  const last = counts.findIndex(({ jumlah }, n) => {
    if (n >= first) end += jumlah
    return n >= first && end >= skip + limit
  })
  return { villages: counts.slice(first, last < 0 ? undefined : last + 2), start: skip - before }
}
