// Runs the test files on their own PostgreSQL. Started by bin/test.mjs, with its arguments.
import { writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { run } from 'node:test'
import { passSignals } from '../../bin/setup.mjs'
import { root, clusterHome, startCluster } from './cluster.ts'
import { recordDurations } from './durations.ts'
import { THIS_MACHINE } from './find-chromium.ts'
import { isCi, planRun, type RunPlan } from './plan-run.ts'
import { Report } from './report-progress.ts'

const NODE_FLAGS = [
  // collects the short-lived objects of rows and pages less often
  '--max-semi-space-size=64',
  // the program and the regions alone fill a small heap, which would be marked again and again
  '--initial-old-space-size=768',
  `--import=${import.meta.resolve('../../bin/tsx-hook.mjs')}`,
]

/**
 * A lane is a process that takes test files as long as there are any. Two for each
 * processor, because they often wait for the database or for programs that they have started.
 */
async function runFiles(files: readonly string[]): Promise<boolean> {
  const text = `import '${import.meta.resolve('./light-hooks.ts')}'
const { runLane } = await import('${import.meta.resolve('./lane.ts')}')
await runLane(${JSON.stringify(files)})
`
  const stop = await startCluster()
  const stopping = new AbortController()
  const undo = passSignals(() => stopping.abort())
  const report = new Report(files.length, console.log, { maySkip: !isCi(process.env) })
  try {
    const lane = join(clusterHome(), 'jalur.mjs')
    writeFileSync(lane, text)
    const length = Math.min(files.length, availableParallelism() * 2)
    console.log(`Test files: ${files.length}. Every test and its time will be in .setara/test.log.`)
    // one run for each lane, because a run reports only its first file as it goes
    const options = { files: [lane], execArgv: NODE_FLAGS, signal: stopping.signal }
    await Promise.all(Array.from({ length }, () => report.follow(run(options))))
  } finally {
    undo()
    await stop()
  }
  writeFileSync(join(root, '.setara', 'test.log'), `${report.log.join('\n')}\n`)
  if (process.argv.includes('--record')) recordDurations(report.listDurations())
  return report.close()
}

function readPlan(): RunPlan {
  try {
    const args = process.argv.slice(2)
    if (args.includes('--full')) process.env['SETARA_UJI_PENUH'] = 'ya'
    return planRun(args, THIS_MACHINE, console.log)
  } catch (error) {
    console.error(error instanceof Error ? error.message : error)
    return process.exit(1)
  }
}

const { files, elsewhere, warning, fails } = readPlan()
for (const sentence of elsewhere) console.log(sentence)
if (warning !== undefined && files.length > 0) console.error(warning)
const hasPassed = files.length > 0 && (await runFiles(files))
if (warning !== undefined) console.error(warning)
process.exitCode = hasPassed && !fails ? 0 : 1
