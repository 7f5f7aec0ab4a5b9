import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'

const home = mkdtempSync(join(tmpdir(), 'setara-laporan-'))
after(() => rmSync(home, { recursive: true }))

/** Reports a lane with one file, whose test has this body. `then` runs when the file has ended. */
function report(body: string, then = '', total = 1) {
  return reportFile(`t.test('one', () => { ${body} })`, { later: then, total })
}

/** The same for a file that does this with its context `t`. */
function reportFile(file: string, { later = '', total = 1, maySkip = true }) {
  const [lane, runner] = [join(home, 'lane.mjs'), join(home, 'runner.mjs')]
  writeFileSync(
    lane,
    `import { test } from 'node:test'
    await test('a.test.ts', (t) => ${file}); ${later}`,
  )
  writeFileSync(
    runner,
    `import { run } from 'node:test'
    import { Report } from '${import.meta.resolve('./report-progress.ts')}'
    const report = new Report(${total}, console.log, { maySkip: ${maySkip} })
    await report.follow(run({ files: [${JSON.stringify(lane)}] }))
    console.log(report.close() ? 'green' : 'red')`,
  )
  const { NODE_TEST_CONTEXT: _lane, ...env } = process.env
  return spawnSync(process.execPath, [runner], { env, encoding: 'utf8' }).stdout
}

test('a run ends with its count, and a failure is printed with the command that repeats it', () => {
  assert.match(report(''), /\n1 passed, 0 failed, 0 skipped\ngreen\n$/)
  assert.match(
    report('throw new Error("Rp0")'),
    /✖ one[^]*Rp0[^]*npm test -- a\.test\.ts\n0 passed, 1 failed, 0 skipped\nred\n$/,
  )
})

test('a run fails when a file never ended, or a lane has an error that nobody caught', () => {
  assert.match(report('', '', 2), /1 of 2 files did not run[^]*red\n$/)
  assert.match(report('', 'setTimeout(() => Promise.reject(new Error("late")))'), /red\n$/)
})

test('a skipped test is named, and fails the run in CI', () => {
  const skipped = `t.test('one', { skip: 'Kannel is not installed' }, () => {})`
  assert.match(
    reportFile(skipped, {}),
    /Skipped: Kannel is not installed\n0 passed, 0 failed, 1 skipped\ngreen/,
  )
  for (const file of [
    skipped,
    `t.test('one', (one) => one.skip())`,
    `t.test('one', { todo: true }, () => {})`,
  ])
    assert.match(reportFile(file, { maySkip: false }), /every test must run[^]*1 skipped\nred\n$/, file)
})

test('a file without a test fails the run', () => {
  assert.match(reportFile('{}', {}), /a\.test\.ts has no test[^]*1 failed, 0 skipped\nred\n$/)
})
