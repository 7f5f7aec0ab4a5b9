import { randomUUID } from 'node:crypto'
import { addPetugas, tokenPetugas } from '../src/core/petugas/petugas-command.ts'
import { PERAN_PETUGAS } from '../src/core/petugas/petugas.ts'
import { startSession } from '../src/core/petugas/session-store.ts'
import { createJobs } from '../src/main/assembly/job-list.ts'
import { FIGURES } from '../src/measures/indikator/indikator.ts'
import { openBufferCounter } from '../test/support/operation/count-work.ts'
import { crawl, shapeOf, type Visit } from '../test/support/pages/crawl.ts'
import { placeOfRole } from '../test/support/pages/menu.ts'
import { listScheduledJobs, PERIODE, REGENCY, type Site } from './halaman-register.ts'

export interface Cost {
  ms: number
  buffers: number
}

/** A page or a job on one register. */
export interface Probe {
  /** Of the answer; 0 for a job. */
  bytes: number
  url?: string
  /** The least so far: what else the machine does only adds. */
  least: Cost
  repeat(): Promise<void>
}

export interface Pair {
  key: string
  small: Probe
  large: Probe
}

export const MOST_RATIO = 2

export const VISITORS = ['publik', ...PERAN_PETUGAS] as const
export type Visitor = (typeof VISITORS)[number]

const NOWHERE = /(?!)/
const PUBLIC = /^\/(?!petugas|coba)/
/** A list's filters combine without end, and an import's files hold all of its rows. Both have benches of their own. */
const OFFICE = /^\/(?!petugas\/bnba.*\?|.*\/hasil\.(csv|xlsx))(petugas|impor)\b/

/** A figure links to its list only when it is published, which few are after one month. */
const INDICATOR_LISTS = FIGURES.filter(({ query }) => query?.listed).map(
  ({ kode }) => `/petugas/indikator/${kode}?periode=${PERIODE}&wilayah=${REGENCY}`,
)

/** Opens every route without parameters and every kind of link on them, or `only` these. Keys are `visitor shape-of-address`. */
export async function walkPages(
  site: Site,
  visitor: Visitor,
  only?: readonly string[],
): Promise<Map<string, Probe>> {
  const isPublic = visitor === 'publik'
  const count = await openBufferCounter(site.testDb.owner)
  const cookies: Record<string, string> = {}
  const starts = site.routes
    .flatMap((route) => /^GET (?!\/(?:en|jv|su|coba)\b)([^:*]+)$/.exec(route)?.[1] ?? [])
    .filter((path) => /^\/(petugas|api\/v1)\b/.test(path) !== isPublic)
  await count(async () => {
    if (isPublic) return
    cookies['petugas'] = await signIn(site, visitor)
    starts.unshift(...(await listRecords(site)), ...INDICATOR_LISTS)
  })
  const probes = new Map<string, Probe>()
  const watch = async (open: () => Promise<Visit>): Promise<Visit> => {
    const [visit, probe] = await startProbe(count, open, ({ statusCode }) => statusCode === 200)
    const key = `${visitor} ${shapeOf(visit.url)}`
    if (visit.statusCode >= 500) throw new Error(`${key}: ${visit.statusCode}`)
    if (visit.statusCode === 200) probes.set(key, { ...probe, url: visit.url, bytes: visit.body.length })
    return { ...visit, body: '' }
  }
  await crawl(site.app, only ?? starts, {
    cookies,
    watch,
    within: only ? NOWHERE : isPublic ? PUBLIC : OFFICE,
  })
  return probes
}

/** Runs each scheduled job again, when nothing is new, with the jobs that it starts. Keys are `job name`. */
export async function walkJobs(site: Site): Promise<Map<string, Probe>> {
  const jobs = createJobs(site.whole)
  const count = await openBufferCounter(site.testDb.owner)
  const run = async (name: string, isi: unknown): Promise<void> => {
    await jobs[name]?.run(isi, randomUUID())
    for (const { identifier, payload } of await takeQueued(site)) await run(identifier, payload)
  }
  const probes = new Map<string, Probe>()
  for (const name of listScheduledJobs(site)) {
    const [, probe] = await startProbe(count, () => run(name, {}))
    probes.set(`job ${name}`, probe)
  }
  return probes
}

export interface Queued {
  identifier: string
  payload: unknown
}

/** Empties the queue. */
export async function takeQueued(site: Site): Promise<Queued[]> {
  const { rows } = await site.testDb.owner.query<Queued>(
    `delete from graphile_worker._private_jobs j using graphile_worker._private_tasks t
       where t.id = j.task_id returning identifier, payload`,
  )
  return rows
}

/**
 * What both registers have. The large one goes first, so that cold code does not flatter it. With `isCostly`, the small one is
 * asked only for such pages, unless it must be walked to find their ids and villages.
 */
export async function walkBoth(
  small: Site,
  large: Site,
  who: Visitor | 'job',
  isCostly?: (key: string, probe: Probe) => boolean,
): Promise<Pair[]> {
  const walk = (site: Site, only?: string[]) => (who === 'job' ? walkJobs(site) : walkPages(site, who, only))
  const ofLarge = await walk(large)
  if (ofLarge.size <= 5) throw new Error(`${who} opened only ${ofLarge.size} pages`)
  const costly =
    isCostly && [...ofLarge].filter(([key, probe]) => isCostly(key, probe)).map(([, { url = '' }]) => url)
  const ofSmall = await walk(
    small,
    costly?.some((url) => /[0-9a-f]{8}-|wilayah=\d{6}|desa=/.test(url)) ? undefined : costly,
  )
  return [...ofLarge].flatMap(([key, probe]) => {
    const other = ofSmall.get(key)
    return other ? { key, small: other, large: probe } : []
  })
}

/** Returns the first result too. A repetition that does not count, such as a refusal, is left out. */
async function startProbe<T>(
  count: (run: () => Promise<unknown>) => Promise<number>,
  run: () => Promise<T>,
  counts: (result: T) => boolean = () => true,
): Promise<[T, Probe]> {
  const least = { ms: Infinity, buffers: Infinity }
  const measure = async (): Promise<T> => {
    let ms = 0
    let result!: T
    const buffers = await count(async () => {
      const began = performance.now()
      result = await run()
      ms = performance.now() - began
    })
    if (counts(result))
      Object.assign(least, { ms: Math.min(least.ms, ms), buffers: Math.min(least.buffers, buffers) })
    return result
  }
  return [await measure(), { bytes: 0, least, repeat: async () => void (await measure()) }]
}

/** A new officer, whose hourly budget of opened records is unspent. */
async function signIn(site: Site, peran: Exclude<Visitor, 'publik'>): Promise<string> {
  const begun = await startSession(site.whole.db, await appoint(site, peran))
  if (!begun) throw new Error(`${peran} could not sign in`)
  return begun.session
}

/** Returns a new officer's token. */
export async function appoint({ whole }: Site, peran: Exclude<Visitor, 'publik'>): Promise<string> {
  const nama = `Ukur ${randomUUID()}`
  await addPetugas(whole, {
    nama,
    peran,
    wilayah: placeOfRole(peran),
    dasar: 'SK Ukur 3/2026',
    mulai: '2026-12-01',
    ...(peran === 'pemilik_program' && { program: 'BPNT' }),
  })
  return tokenPetugas(whole, nama, 1)
}

/** The same sent case on each register, and its person: no queue leads to them. */
async function listRecords({ testDb }: Site): Promise<string[]> {
  const { rows } = await testDb.owner.query<{ perkara_id: string; individu_id: string }>(
    `select perkara_id, individu_id from perkara join individu using (individu_id, kode_kabkota)
     where jenis = 'usulan' and status = 'dikirim' order by nama_lengkap, tanggal_lahir limit 1`,
  )
  return rows.flatMap((row) => [
    `/petugas/kasus/${row.perkara_id}`,
    `/petugas/keluarga/${row.individu_id}?keperluan=dilayani`,
    `/petugas/individu/${row.individu_id}?keperluan=dilayani`,
  ])
}
