import assert from 'node:assert/strict'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { root } from './cluster.ts'
import { readDurations } from './durations.ts'
import { findChromium, type Machine } from './find-chromium.ts'
import { isLong, needsBrowser, ONLY_CITUS, ONLY_FULL, planRun } from './plan-run.ts'
import { listFiles } from './repository/source.ts'
import { listPairwise } from './pairwise.ts'

const home = mkdtempSync(join(tmpdir(), 'setara-mesin-'))
after(() => rmSync(home, { recursive: true, force: true }))

/** A machine whose PATH is one new folder with these shell scripts. */
function machineWith(scripts: Readonly<Record<string, string>>, env: NodeJS.ProcessEnv = {}, isRoot = false) {
  const folder = mkdtempSync(join(home, 'bin-'))
  for (const [name, text] of Object.entries(scripts))
    writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 })
  const machine: Machine = { env: { ...env, PATH: folder }, isRoot, places: [] }
  const calls = join(folder, 'calls')
  return { machine, folder, readCalls: () => (existsSync(calls) ? readFileSync(calls, 'utf8') : '') }
}

const NOTE = 'echo "$*" >> "$PATH/calls"'
const APT = `${NOTE}\n[ "$2" = update ] || /bin/cp "$0" "$PATH/chromium-headless-shell"`
const plan = (machine: Machine, ...args: string[]) => planRun(args, machine, () => {})

test('the two commands run every test file once or say what it needs, and the longest start first', () => {
  const { machine } = machineWith({ chromium: '' })
  const [quick, long] = [plan(machine), plan(machine, '--long')]
  const all = listFiles().filter((path) => /\.test\.tsx?$/.test(path))
  const elsewhere = long.elsewhere.map((sentence) => sentence.split(' ')[0] ?? '')
  assert.deepEqual([...quick.files, ...long.files, ...elsewhere].toSorted(), all.toSorted())
  assert.deepEqual(elsewhere.toSorted(), [...ONLY_FULL, ...Object.keys(ONLY_CITUS)].toSorted())
  assert.ok(
    ONLY_FULL.every((file) => file.startsWith('bench/')),
    'CI leaves out only benchmarks and Citus',
  )
  assert.deepEqual(quick.files.filter(isLong), [])
  const durations = readDurations()
  const seconds = long.files.flatMap((file) => durations.get(file) ?? [])
  assert.ok(seconds.length > 100)
  assert.deepEqual(
    seconds,
    seconds.toSorted((a, b) => b - a),
  )
  assert.ok(quick.files.some(needsBrowser))
  assert.equal(quick.warning, undefined)
})

test('every feature has a quick test in its folder', () => {
  const { files } = plan(machineWith({ chromium: '' }).machine)
  const features = listFiles().flatMap((path) => /^(src\/.+\/)feature\.ts$/.exec(path)?.[1] ?? [])
  assert.ok(features.length > 20)
  assert.deepEqual(
    features.filter((folder) => !files.some((file) => file.startsWith(folder))),
    [],
  )
})

test('the shards of a run have each of its files once', () => {
  const { machine } = machineWith({ chromium: '' })
  const shards = [1, 2, 3].flatMap((part) => plan(machine, '--long', `--shard=${part}/3`).files)
  assert.deepEqual(shards.toSorted(), plan(machine, '--long').files.toSorted())
  assert.throws(() => plan(machine, '--shard=0/3'), /no shard 0 of 3/)
})

test('with --full and a cluster the long run leaves nothing out', () => {
  const { machine } = machineWith({ chromium: '' }, { SETARA_CITUS_BIN: 'bin', SETARA_CITUS_URL: 'url' })
  const { files, elsewhere } = plan(machine, '--long', '--full')
  assert.deepEqual(files.toSorted(), listFiles().filter(isLong).toSorted())
  assert.deepEqual(elsewhere, [])
})

test('two pages meet every language, every width and every combination of them; with --full each page does', () => {
  const list = (page: number, isFull: boolean) =>
    listPairwise(page, ['en', 'jv', 'su'], [320, 640], isFull).join(' ')
  assert.deepEqual([list(0, false), list(1, false)], ['en,320 jv,640 su,320', 'en,640 jv,320 su,640'])
  assert.equal(list(0, true), 'en,320 en,640 jv,320 jv,640 su,320 su,640')
})

test('named files run whether long or not, and a name that matches nothing is an error', () => {
  const { machine } = machineWith({})
  const files = ['test/install.long.test.ts', 'test/tidy.test.ts']
  assert.deepEqual(plan(machine, './test/tidy.test.ts', 'test/install.*.ts'), {
    files,
    elsewhere: [],
    fails: false,
  })
  assert.deepEqual(plan(machine, 'bench/halaman.long.test.ts').files, ['bench/halaman.long.test.ts'])
  assert.deepEqual(plan(machine, '--long', join(root, 'test', 'tidy.test.ts')).files, ['test/tidy.test.ts'])
  assert.throws(() => plan(machine, 'test/tidy.test.ts', 'test/typo.ts'), /No file matches test\/typo\.ts/)
})

test('Chromium is that of the setting, else the quickest one on PATH, else one in a usual place', () => {
  const { machine, folder } = machineWith({ 'google-chrome': '', chromium: '', own: '' })
  writeFileSync(join(folder, 'chromium-headless-shell'), 'not a program')
  const own = join(folder, 'own')
  assert.equal(findChromium(machine), join(folder, 'chromium'))
  assert.equal(findChromium({ ...machine, env: { ...machine.env, SETARA_CHROMIUM: own } }), own)
  assert.equal(findChromium({ ...machine, env: {}, places: [own] }), own)
  const wrong = { ...machine, env: { ...machine.env, SETARA_CHROMIUM: folder } }
  assert.throws(() => findChromium(wrong), /SETARA_CHROMIUM is .*, which is not a program/)
})

test('root gets Debian’s package, once, and only for a run with browser tests', () => {
  const { machine, readCalls } = machineWith({ 'apt-get': APT }, { CI: 'true' }, true)
  plan(machine, 'test/tidy.test.ts')
  assert.equal(readCalls(), '')
  for (const { files, fails } of [plan(machine), plan(machine)]) assert.ok(files.some(needsBrowser) && !fails)
  assert.equal(readCalls(), '-qq update\n-qq install -y --no-install-recommends chromium-headless-shell\n')
})

test('without Chromium the other tests run, and each file that does not is named', () => {
  const all = plan(machineWith({ chromium: '' }).machine).files
  const ordinary = machineWith({ 'apt-get': APT })
  const offline = machineWith({ 'apt-get': 'exit 100' }, {}, true)
  for (const { machine } of [ordinary, offline, machineWith({}, {}, true)]) {
    const { files, warning = '', fails } = plan(machine)
    assert.match(warning, /NOT RUN[\s\S]*SETARA_CHROMIUM/)
    assert.deepEqual(
      all.filter((file) => warning.includes(file)),
      all.filter(needsBrowser),
    )
    assert.deepEqual(
      files,
      all.filter((file) => !needsBrowser(file)),
    )
    assert.equal(fails, false)
  }
  assert.equal(ordinary.readCalls(), '')
})

test('a missing Chromium fails the run in CI, and when a browser test was asked for by name', () => {
  assert.equal(plan(machineWith({}, { CI: 'true' }).machine).fails, true)
  assert.equal(plan(machineWith({}, { CI: 'false' }).machine).fails, false)
  assert.equal(plan(machineWith({}).machine, 'test/browser/pbi.long.test.ts').fails, true)
})
