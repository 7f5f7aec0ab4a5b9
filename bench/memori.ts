import { setTimeout as sleep } from 'node:timers/promises'
import { LaunchProblem } from '../src/platform/db/launch-problem.ts'
import { root } from '../test/support/cluster.ts'
import { withCommit } from './beside.ts'
import { type Memory, readMemory } from './memori-read.ts'
import { walkSite } from './memori-walk.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'
import { type RealServer, withRealServer } from './real-server.ts'

const PEOPLE = 3_000
const TARGET = 0.65
/** Idle memory is read twice, because V8 shrinks an unused heap only after about 100 seconds. */
const IDLE_S = [30, 150]

interface Figure {
  name: string
  mib: number
  detail: string
}

/** Memory of `server --pekerja` on a real register: idle, and after a walk of its pages. Beside `commit`, if given. */
export async function bench(people = PEOPLE, _sets?: string, commit?: string | null): Promise<BenchRow[]> {
  if (process.platform !== 'linux') throw new LaunchProblem('Ukuran ini membaca /proc.', 'Jalankan di Linux.')
  const measure = (cwd: string): Promise<Figure[]> =>
    withRealServer({ cwd, child: 'memori-child.ts', people }, readFigures)
  const [ours, theirs] = await Promise.all([measure(root), commit ? withCommit(commit, measure) : []])
  return ours.map(({ name, mib, detail }, at) => {
    const row = {
      nama: `Memory, ${printCount(people)} people: ${name}`,
      hasil: `${printCount(mib)} MiB (${detail})`,
    }
    const other = theirs[at]
    if (!other) return row
    const ratio = mib / other.mib
    return {
      ...row,
      lantai: `${commit}: ${printCount(other.mib)} MiB (${other.detail})`,
      ratio,
      allowance: printTarget(`ratio ≤ ${TARGET}`, ratio <= TARGET),
    }
  })
}

async function readFigures({ pid, address, prepared: sessions }: RealServer<string[]>): Promise<Figure[]> {
  const idle = await Promise.all(
    IDLE_S.map(async (seconds) => {
      await sleep(seconds * 1000)
      return totalOf(`idle for ${seconds} s`, readMemory(pid))
    }),
  )
  const { pages, pdfs, workbooks } = await walkSite(address, sessions)
  const { program, database } = readMemory(pid)
  const detail = `${printCount(pages)} pages, ${pdfs} PDFs, ${workbooks} workbooks; database ${printCount(database)} more`
  return [...idle, { name: 'the program after a walk', mib: program, detail }]
}

function totalOf(name: string, { program, database }: Memory): Figure {
  const detail = `program ${printCount(program)}, database ${printCount(database)}`
  return { name, mib: program + database, detail }
}
