import { listDimensions } from '../../../src/measures/bnba/conditions.ts'
import { filterQuery, UNITS } from '../../../src/measures/bnba/filter.ts'
import { listReady } from '../../../src/measures/bnba/ready-lists.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { actor, DESA, WINDOW_OPEN } from '../regency.ts'
import { HUSBAND, MOTHER } from './people.ts'
import type { Register } from './registers.ts'
import type { Twins } from './twins.ts'
import { KEJADIAN } from './field-work.ts'
import { traitsOf } from '../pages/crawl.ts'
import { IS_FULL } from '../pairwise.ts'

/** The values of each parameter of a route. */
export type Params = ReadonlyMap<string, readonly string[]>

/** Parameters that are no ids of rows. */
export const VALUES: Params = new Map([
  ['bentuk', ['csv', 'xlsx']],
  ['program', ['BPNT', 'D3201_2026_1', `D${DESA}_2026_1`]],
  ['aksi', ['ganti']],
  ['periode', ['2026-11', '2026-12']],
  ['kode', ['3201']],
  ['kode_kabkota', ['3201']],
  ['kode_desa', [DESA]],
  ['indikator', ['mutakhir']],
  ['baris', ['2', '4']],
  ['nama', ['hasil.csv']],
  ['nomor', ['1']],
  ['kejadian_id', [KEJADIAN]],
  ['tugas_id', [KEJADIAN, HUSBAND.keluarga_id]],
])

/** The same page in another language, and the program's own files: they ask no database. */
const ASIDE =
  /^\/(id|en|jv|su|petugas\/panduan|suara)(\/|$)|\.(css|js|png|svg|ico|woff2|webmanifest|mp3|ogg)$/

export function listRoutes({ routes }: Register, method: 'GET' | 'POST'): string[] {
  const paths = routes.filter((route) => route.startsWith(method)).map((route) => route.split(' ')[1] ?? '')
  return paths.filter((path) => !ASIDE.test(path))
}

export function namesIn(path: string): string[] {
  return [...path.matchAll(/:(\w+)/g)].map(([, name = '']) => name)
}

/**
 * For a parameter that is named like a column of ids: every id that only the real register has, and one that both have. So whatever
 * is stored about a protected person is asked for by its id.
 */
export async function findIds(twins: Twins, names: readonly string[]): Promise<Params> {
  const found = new Map<string, string[]>()
  for (const name of names) {
    const [real, twin] = await twins.both((register) => readIds(register, name))
    const shared = real.filter((id) => twin.includes(id))
    // who has moved away has left her ids in both
    const own = real.filter((id) => twins.haveMoved || !twin.includes(id))
    const near = shared.filter((id) => id === HUSBAND.individu_id || id === HUSBAND.keluarga_id)
    if (real.length > 0)
      found.set(name, [...new Set([...(near.length > 0 ? near : shared.slice(0, 1)), ...own])])
  }
  return found
}

async function readIds({ testDb: { owner } }: Register, column: string): Promise<string[]> {
  const { rows: tables } = await owner.query<{ nama: string }>(
    `select i.indrelid::regclass::text as nama from pg_index i
     join pg_class c on c.oid = i.indrelid and not c.relispartition and c.relnamespace = 'public'::regnamespace
     join pg_attribute a on a.attrelid = i.indrelid and a.attnum = i.indkey[0]
     where i.indisprimary and a.attname = $1 and a.atttypid = 'uuid'::regtype`,
    [column],
  )
  const ids = new Set<string>()
  for (const { nama } of tables)
    for (const { id } of (await owner.query(`select ${column} as id from ${nama}`)).rows) ids.add(id)
  return [...ids].toSorted()
}

/** The addresses of a route: one for each value of its parameters. */
export function fillPath(path: string, params: Params): string[] {
  return namesIn(path).reduce(
    (urls, name) =>
      urls.flatMap((url) => (params.get(name) ?? [uuidFrom(name)]).map((id) => url.replace(`:${name}`, id))),
    [path],
  )
}

/** The one outside role that has lists. */
const VILLAGE = actor('rina')
/** Every total that it can ask, of people and of families. */
const SPLITS = UNITS.flatMap((unit) =>
  listDimensions(VILLAGE, unit).map((key) => `unit=${unit}&per=rt&menurut=${key}`),
)
/** Everybody, its ready lists, and filters that fit the protected mother and her daughters. */
const LISTS = [
  ...listReady({ actor: VILLAGE, now: new Date(WINDOW_OPEN) }).map(({ filter }) => filterQuery(filter)),
  ...UNITS.flatMap((unit) =>
    ['', '&jenis_kelamin=P&umur_sampai=40', '&menerima=BPNT&desil=1', '&rw=5&rt=2'].map(
      (more) => `unit=${unit}${more}`,
    ),
  ),
]
const withNames = (query: string): string => `${query}&keperluan=diperiksa`
/** The API is asked for the totals and the names of each list, and the page for one of them in turn. */
const PAGE_LISTS = IS_FULL
  ? [...LISTS, ...LISTS.map(withNames)]
  : LISTS.map((query, at) => (at % 2 === 0 ? withNames(query) : query))

/** What pages ask for before they show anything. */
const QUERIES: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^\/petugas\/(individu|keluarga)\/:\w+$/, ['keperluan=dilayani']],
  [/^\/petugas\/individu\/\w+$/, [MOTHER, HUSBAND].map(({ individu_id }) => `individu_id=${individu_id}`)],
  [
    /ekspor\.csv$/,
    ['siks', 'opensid', 'opensid_xlsx', 'dtks'].map((bentuk) => `kode_desa=${DESA}&bentuk=${bentuk}`),
  ],
  [/^\/petugas\/bnba$/, [...SPLITS.slice(0, 2), ...PAGE_LISTS]],
  [/^\/api\/v1\/bnba$/, [...SPLITS, ...LISTS]],
  [/^\/api\/v1\/bnba\/nama$/, LISTS.map(withNames)],
  [/^\/mitra\/penerima\/daftar/, ['program=BPNT&periode=2026-11&wilayah=3201']],
  [/\/bnba\/tindak$/, ['unit=keluarga&tindakan=pbi', 'unit=individu&tindakan=kunjungan']],
  [/\/:program\/laporan/, ['tahun=2026&kode_kabkota=3201']],
  [/agenda\.pdf$/, [`kode_desa=${DESA}`]],
  [/^\/mitra\/penerima$/, ['sejak=2026-01-01T00:00:00Z']],
]

/** A refusal of the role, which comes before anything is read. */
const REFUSED = [401, 403]

const FEW = 4
/** Only the acts make these, so no earlier reading has had them. */
const MADE_BY_ACTS = /:(impor|unduhan)_id/

/** The first of a route's addresses, and others at even distances. `turn` shifts these. */
function pickFew(path: string, urls: readonly string[], turn: number): readonly string[] {
  if (IS_FULL || urls.length <= FEW || MADE_BY_ACTS.test(path)) return urls
  const step = Math.ceil(urls.length / FEW)
  return urls.filter((_, at) => at === 0 || (at + turn) % step === 0)
}

/**
 * Asks for these routes with all their parameters, then follows a link for each value of a filter. With a `turn`, it asks
 * each route with a few of them. Returns the routes that refused the request itself.
 */
export async function readAll(
  twins: Twins,
  role: string,
  paths: readonly string[],
  params: Params,
  turn?: number,
) {
  const seen = new Set<string>()
  const links: string[] = []
  const unfilled: string[] = []
  const read = async (url: string) => {
    for (const trait of traitsOf(shapeOf(url), 1)) seen.add(trait)
    const { statusCode, body, headers } = await twins.ask(role, { url })
    const found = [...body.matchAll(/ href="(\/[^"#]*)/g)].map(([, link = '']) =>
      link.replaceAll('&amp;', '&'),
    )
    links.push(...found, ...(headers.location?.startsWith('/') ? headers.location.split('#', 1) : []))
    return statusCode
  }
  for (const path of paths) {
    const queries = QUERIES.find(([pattern]) => pattern.test(path))?.[1].map((query) => `?${query}`) ?? ['']
    const urls = fillPath(path, params).flatMap((filled) => queries.map((query) => filled + query))
    for (const url of turn === undefined ? urls : pickFew(path, urls, turn)) {
      const status = await read(url)
      if (status === 400 || status === 422) unfilled.push(path)
      if (!REFUSED.includes(status)) continue
      if (url === urls[0]) twins.refused.add(`${role} ${path}`)
      break
    }
  }
  const within = new Set(paths.map((path) => path.split('/')[1]))
  const isNew = (link: string) => traitsOf(shapeOf(link), 1).some((trait) => !seen.has(trait))
  for (const link of links)
    if (isNew(link) && !ASIDE.test(link) && within.has(link.split(/[/?]/)[1])) await read(link)
  return [...new Set(unfilled)]
}

/** Reads once more, after acts that have changed no role: the routes that were open to it, each with a few addresses. */
export async function readAgain(twins: Twins, role: string, paths: readonly string[], params: Params) {
  const open = paths.filter(
    (path) => IS_FULL || MADE_BY_ACTS.test(path) || !twins.refused.has(`${role} ${path}`),
  )
  await readAll(twins, role, open, params, 1)
}

/** An address without its ids and numbers. Words in its query stay: they choose a queue or a part of a page. */
function shapeOf(url: string): string {
  return url.replaceAll(/[0-9a-f]{8}-[0-9a-f-]{27}/g, ':id').replaceAll(/\d/g, '0')
}
