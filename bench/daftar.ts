import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { root } from '../test/support/cluster.ts'
import { withCommit } from './beside.ts'
import { TASKS, type Task } from './daftar-tasks.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const PEOPLE = 300_000
/** A page takes at most so long, and nothing much longer than in the other commit. */
const [MOST_MS, MOST_RATIO] = [1_000, 1.1]
const CHILD = join('bench', 'daftar-child.ts')
const COPIED = ['daftar-child.ts', 'daftar-tasks.ts', 'processor-time.ts', 'bulan-massal.ts']

/**
 * The processor time of everyday pages, and of the writes that must mark derived rows. A `commit` has the same register,
 * and is asked in turns.
 */
export function bench(people = PEOPLE, _sets?: string, commit?: string | null): Promise<BenchRow[]> {
  if (!commit) return measure([root], people)
  return withCommit(commit, (cwd) => {
    for (const name of COPIED) copyFileSync(join(root, 'bench', name), join(cwd, 'bench', name))
    return measure([root, cwd], people, commit)
  })
}

async function measure(folders: readonly string[], people: number, commit = ''): Promise<BenchRow[]> {
  const children = folders.map((cwd) => {
    const execArgv = ['--import', pathToFileURL(join(cwd, 'bin', 'tsx-hook.mjs')).href]
    return fork(CHILD, [String(people)], { cwd, execArgv })
  })
  const ended = children.map((child) => once(child, 'exit'))
  try {
    await Promise.all(children.map(readAnswer))
    const rows: BenchRow[] = []
    for (const task of TASKS) {
      const times = await timeInTurns(children, task)
      const [ours = 0, theirs] = times
      console.log(`${task.name}: ${times.map((ms) => printCount(ms)).join(' and ')} ms`)
      rows.push({
        nama: `Processor time, ${printCount(people)} people: ${task.name}`,
        hasil: `${printCount(ours)} ms`,
        ...(task.address && { allowance: printTarget(`≤ ${printCount(MOST_MS)} ms`, ours <= MOST_MS) }),
        ...(theirs !== undefined && {
          lantai: `${commit}: ${printCount(theirs)} ms`,
          ratio: ours / theirs,
          allowance: printTarget(`ratio ≤ ${MOST_RATIO}`, ours / theirs <= MOST_RATIO),
        }),
      })
    }
    return rows
  } finally {
    for (const child of children) if (child.connected) child.disconnect()
    await Promise.all(ended)
  }
}

/** Each one's median, in milliseconds. */
async function timeInTurns(children: readonly ChildProcess[], task: Task): Promise<number[]> {
  const runs = children.map((child) => ({ child, times: new Array<number>() }))
  for (let round = 0; round < task.rounds; round += 1)
    for (const { child, times } of runs) {
      child.send(task)
      times.push(1_000 * (await readAnswer(child)))
    }
  return runs.map(({ times }) => times.toSorted((a, b) => a - b)[Math.floor(task.rounds / 2)] ?? 0)
}

function readAnswer(child: ChildProcess): Promise<number> {
  return new Promise((resolve, reject) => {
    const fail = (): void => reject(new Error('a measured process has ended'))
    child.once('exit', fail)
    child.once('message', (seconds) => {
      child.off('exit', fail)
      resolve(Number(seconds))
    })
  })
}
