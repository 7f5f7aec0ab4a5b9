import { setTimeout as sleep } from 'node:timers/promises'
import { LaunchProblem } from '../src/platform/db/launch-problem.ts'
import { sumBy } from '../src/platform/lib/sum.ts'
import { root } from '../test/support/cluster.ts'
import { withCommit } from './beside.ts'
import type { Prepared } from './keluarga-child.ts'
import { type RealServer, withRealServer } from './real-server.ts'
import { type BenchRow, printCount, printTarget, PAUSE_MS } from './row.ts'

type Server = RealServer<Prepared>

interface Page {
  name: string
  who: keyof Prepared['sessions']
  /** Today's, and then those of commits that did not have that one. */
  addresses: readonly string[]
}

const PEOPLE = 10_000
/** After a pause, beside a commit that kept no connection. */
const TARGET = 0.35
const WARM_UP = 10
const BUSY_ROUNDS = 41
const PAUSED_ROUNDS = 5

const PERSON = '/petugas/individu/:person?keperluan=dilayani'
const PAGES: readonly Page[] = [
  { name: "The verifier's home", who: 'verifier', addresses: ['/petugas'] },
  {
    name: "The verifier's queue",
    who: 'verifier',
    addresses: ['/petugas/tugas?jenis=usulan', '/petugas/usulan'],
  },
  {
    name: 'Opening a family',
    who: 'verifier',
    addresses: ['/petugas/keluarga/:person?keperluan=dilayani', PERSON],
  },
  { name: 'Opening a person', who: 'verifier', addresses: [PERSON] },
  { name: 'Opening a case', who: 'verifier', addresses: ['/petugas/kasus/:case'] },
  { name: "The head's home", who: 'head', addresses: ['/petugas'] },
]

/** How long officers wait for their commonest pages. A `commit` serves at the same time, and is asked in turns. */
export function bench(people = PEOPLE, _sets?: string, commit?: string | null): Promise<BenchRow[]> {
  const serve = (cwd: string, work: (server: Server) => Promise<BenchRow[]>): Promise<BenchRow[]> =>
    withRealServer({ cwd, child: 'keluarga-child.ts', people }, work)
  return serve(root, (ours) =>
    commit
      ? withCommit(commit, (cwd) => serve(cwd, (theirs) => measure([ours, theirs], people, commit)))
      : measure([ours], people),
  )
}

async function measure(servers: readonly Server[], people: number, commit = ''): Promise<BenchRow[]> {
  const rows: BenchRow[] = []
  for (const page of PAGES) await timeInTurns(servers, page, WARM_UP, 0)
  for (const page of PAGES) {
    const paused = await timeInTurns(servers, page, PAUSED_ROUNDS, PAUSE_MS)
    const busy = await timeInTurns(servers, page, BUSY_ROUNDS, 0)
    const format = (at: number): string =>
      `${paused[at]?.toFixed(0)} ms after a pause, ${busy[at]?.toFixed(0)} without`
    const [ours = 0, theirs] = paused
    rows.push({
      nama: `${page.name}, ${printCount(people)} people`,
      hasil: format(0),
      ...(theirs !== undefined && { lantai: `${commit}: ${format(1)}`, ratio: ours / theirs }),
    })
  }
  if (commit === '') return rows
  const ratio = sumBy(rows, (row) => row.ratio ?? 0) / rows.length
  const allowance = printTarget(`ratio ≤ ${TARGET}`, ratio <= TARGET)
  const nama = `Those six after a pause, ${printCount(people)} people`
  return [...rows, { nama, hasil: 'the mean of their ratios', lantai: commit, ratio, allowance }]
}

/** Each server's median, in milliseconds. */
async function timeInTurns(
  servers: readonly Server[],
  page: Page,
  rounds: number,
  pause_ms: number,
): Promise<number[]> {
  const runs = servers.map((server) => ({ server, times: new Array<number>() }))
  for (let round = 0; round < rounds; round += 1) {
    await sleep(pause_ms)
    for (const { server, times } of runs) times.push(await timePage(server, page, round))
  }
  return runs.map(({ times }) => times.toSorted((a, b) => a - b)[Math.floor(rounds / 2)] ?? 0)
}

/** Reads the whole page, at the first of its addresses that this server has. */
async function timePage(server: Server, { who, addresses }: Page, round: number): Promise<number> {
  const { sessions, people, cases } = server.prepared
  const pick = (ids: readonly string[]): string => ids[round % ids.length] ?? ''
  // one address may ask only 600 times a minute
  const from = `198.18.${round % 250}.1`
  const headers = { cookie: `petugas=${sessions[who]}`, accept: 'text/html', 'x-forwarded-for': from }
  const statuses: number[] = []
  for (const address of addresses) {
    const url = server.address + address.replace(':person', pick(people)).replace(':case', pick(cases))
    const start = performance.now()
    const answer = await fetch(url, { headers, redirect: 'manual' })
    await answer.arrayBuffer()
    if (answer.status === 200) return performance.now() - start
    statuses.push(answer.status)
  }
  throw new LaunchProblem(
    `${server.address}${addresses[0]} menjawab ${statuses.join(', ')} pada putaran ${round}.`,
    'Ulangi ukuran ini.',
  )
}
