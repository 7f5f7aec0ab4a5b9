// Runs the test files on their own PostgreSQL. Started by bin/test.mjs, with its arguments.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { run } from '../../bin/setup.mjs'
import { root } from './cluster.ts'
import { THIS_MACHINE } from './find-chromium.ts'
import { planRun, type RunPlan } from './plan-run.ts'

/**
 * Node starts a process for each file that it is given: one that takes test files as long as there are any. Two for each
 * processor, because they often wait for the database or for programs that they have started.
 */
async function runLanes(files: readonly string[]): Promise<boolean> {
  const text = `import '${import.meta.resolve('./light-hooks.ts')}'
const { runLane } = await import('${import.meta.resolve('./lane.ts')}')
await runLane(${JSON.stringify(files)})
`
  mkdirSync(join(root, '.setara'), { recursive: true })
  const folder = mkdtempSync(join(root, '.setara', 'jalur-'))
  const length = Math.min(files.length, availableParallelism() * 2)
  const lanes = Array.from({ length }, (_, at) => join(folder, `${at + 1}.mjs`))
  for (const lane of lanes) writeFileSync(lane, text)
  const code: unknown = await run(process.execPath, [
    // collects the short-lived objects of rows and pages less often
    '--max-semi-space-size=64',
    `--import=${import.meta.resolve('../../bin/tsx-hook.mjs')}`,
    '--test',
    `--test-concurrency=${lanes.length}`,
    '--test-global-setup=test/support/cluster.ts',
    ...lanes,
  ])
  rmSync(folder, { recursive: true, force: true })
  return code === 0
}

function readPlan(): RunPlan {
  try {
    return planRun(process.argv.slice(2), THIS_MACHINE, console.log)
  } catch (error) {
    console.error(error instanceof Error ? error.message : error)
    return process.exit(1)
  }
}

const { files, warning, fails } = readPlan()
if (warning !== undefined && files.length > 0) console.error(warning)
const hasPassed = files.length > 0 && (await runLanes(files))
if (warning !== undefined) console.error(warning)
process.exitCode = hasPassed && !fails ? 0 : 1
