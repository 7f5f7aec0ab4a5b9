import { LaunchProblem } from '../src/platform/db/launch-problem.ts'
import { root } from '../test/support/cluster.ts'
import { withCommit } from './beside.ts'
import type { Prepared } from './keluarga-child.ts'
import { type RealServer, withRealServer } from './real-server.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

type Server = RealServer<Prepared>
type Address = (individu_id: string) => string

const PEOPLE = 10_000
const TARGET = 0.5
const WARM_UP = 100
const ROUNDS = 200

/** Each page's address today, and then in commits that did not have that one. */
const PAGES: Readonly<Record<string, readonly Address[]>> = {
  'Opening a family': [
    (id) => `/petugas/keluarga/${id}?keperluan=dilayani`,
    (id) => `/petugas/individu/${id}?keperluan=dilayani`,
  ],
  "The verifier's queue": [() => '/petugas/tugas?jenis=usulan', () => '/petugas/usulan'],
}

/** How long a verifier waits for a family and for the queue. A `commit` serves at the same time, and is asked in turns. */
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
  for (const [name, addresses] of Object.entries(PAGES)) {
    const [ours = 0, theirs] = await timeInTurns(servers, addresses)
    rows.push({
      nama: `${name}, ${printCount(people)} people`,
      hasil: `${ours.toFixed(1)} ms`,
      ...(theirs !== undefined && {
        lantai: `${commit}: ${theirs.toFixed(1)} ms`,
        ratio: ours / theirs,
        allowance: printTarget(`ratio ≤ ${TARGET}`, ours / theirs <= TARGET),
      }),
    })
  }
  return rows
}

/** Each server's median, in milliseconds. */
async function timeInTurns(servers: readonly Server[], addresses: readonly Address[]): Promise<number[]> {
  const runs: { server: Server; address: Address; times: number[] }[] = []
  for (const server of servers)
    runs.push({ server, address: await findAddress(server, addresses), times: [] })
  for (let round = 0; round < WARM_UP + ROUNDS; round += 1)
    for (const { server, address, times } of runs) {
      const start = performance.now()
      const status = await open(server, address, round)
      if (status !== 200)
        throw new LaunchProblem(
          `${server.address}${address('ID')} menjawab ${status} pada putaran ${round}.`,
          'Ulangi ukuran ini.',
        )
      if (round >= WARM_UP) times.push(performance.now() - start)
    }
  return runs.map(({ times }) => times.toSorted((a, b) => a - b)[ROUNDS / 2] ?? 0)
}

async function findAddress(server: Server, addresses: readonly Address[]): Promise<Address> {
  for (const address of addresses) if ((await open(server, address, 0)) === 200) return address
  throw new Error(`${server.address} opens none of the page's addresses`)
}

/** Reads the whole page, and returns its status. */
async function open(server: Server, address: Address, round: number): Promise<number> {
  const { session, people } = server.prepared
  const url = server.address + address(people[round % people.length] ?? '')
  // one address may ask only 600 times a minute
  const from = `198.18.${round % 250}.1`
  const headers = { cookie: `petugas=${session}`, accept: 'text/html', 'x-forwarded-for': from }
  const answer = await fetch(url, { headers, redirect: 'manual' })
  await answer.arrayBuffer()
  return answer.status
}
