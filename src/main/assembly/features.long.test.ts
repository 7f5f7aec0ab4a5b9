import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { promisify } from 'node:util'
import { root } from '../../../test/support/cluster.ts'
import type { Feature, Job } from '../../core/perkara/declare-feature.ts'
import { feature as kejadian } from '../../intake/kejadian/feature.ts'
import { ACTS, FEATURES, KINDS } from './features.ts'
import { joinFeatures, joinJobs } from './join-features.ts'
import { ACT_ORDER, KIND_ORDER } from './order.ts'

const job: Job = { about: 'Does nothing.', run: async () => {} }

const LIST_LOADED = `
  import { registerHooks } from 'node:module'
  registerHooks({
    load(url, context, next) {
      console.log(url)
      return next(url, context)
    },
  })
  await import('./src/main/worker/worker.ts')`

/** Each takes megabytes, and is loaded at its first use. */
const LARGE = /\/node_modules\/(@myriaddreamin|@simplewebauthn|cephes|nodemailer|pkijs|sharp)\//

test('a worker loads no pages, no routes and no large package that it may never use', async () => {
  // In a process of its own: other test files have loaded everything into this one.
  const flags = ['--import', './bin/tsx-hook.mjs', '--input-type=module', '--eval', LIST_LOADED]
  const { stdout } = await promisify(execFile)(process.execPath, flags, { cwd: root })
  const loaded = stdout.split('\n')
  assert.ok(loaded.some((url) => url.endsWith('/office/feature.ts')))
  assert.deepEqual(
    loaded.filter((url) => /(\.tsx|-routes\.ts)$/.test(url) || LARGE.test(url)),
    [],
  )
})

test('the feature of every folder is listed', async () => {
  const files = globSync('src/*/*/feature.ts', { cwd: root })
  assert.ok(files.length > 20)
  for (const file of files) {
    const { feature } = await import(join(root, file))
    assert.ok(FEATURES.includes(feature), `list ${file} in src/main/assembly/features.ts`)
  }
})

test('a key that is declared twice stops the start, and is named', () => {
  const again: readonly [Feature, RegExp][] = [
    [{ kinds: kejadian.kinds ?? [] }, /kind "kejadian" is declared twice/],
    [{ acts: kejadian.acts ?? [] }, /act "addPeople" is declared twice/],
    [{ nouns: kejadian.nouns ?? {} }, /noun "pendataan" is declared twice/],
    [{ choices: kejadian.choices ?? {} }, /choice "kejadian_id" is declared twice/],
    [{ lines: kejadian.lines ?? {} }, /queue line "kejadian" is declared twice/],
    [
      { menu: kejadian.menu ?? [] },
      /menu entry "\/petugas\/pendataan for petugas_lapangan" is declared twice/,
    ],
  ]
  for (const [feature, message] of again) assert.throws(() => joinFeatures([...FEATURES, feature]), message)
  assert.throws(
    () => joinJobs([{ 'foto.hapus': job }, { 'foto.hapus': job }]),
    /job "foto.hapus" is declared twice/,
  )
})

test('order.ts gives the order, not the folders; what it does not list comes last', () => {
  const reversed = joinFeatures(FEATURES.toReversed())
  assert.equal(KINDS[0]?.kind.jenis, 'usulan')
  assert.deepEqual(
    reversed.kinds.slice(0, 3).map(({ kind }) => kind.jenis),
    ['usulan', 'perbaikan', 'rujukan'],
  )
  const names = ACTS.filter(({ noun }) => noun === 'individu').map(({ tindakan }) => tindakan)
  assert.deepEqual(names.slice(0, 5), [
    'startKeluarga',
    'proposeKeluarga',
    'proposePerson',
    'startPerubahan',
    'correctIndividu',
  ])
  const jobs = joinJobs([{ last: job }, { 'pbi.kirim': job }, { 'jawaban.lanjut': job }])
  assert.deepEqual(Object.keys(jobs), ['jawaban.lanjut', 'pbi.kirim', 'last'])
})

test('order.ts lists only names that exist, each once', () => {
  const { kinds, acts } = joinFeatures(FEATURES)
  const lists = [
    [KIND_ORDER, kinds.map(({ kind }) => kind.jenis)],
    [ACT_ORDER, acts.map(({ tindakan }) => tindakan)],
  ] as const
  for (const [order, names] of lists) assert.deepEqual(order, [...new Set(names)].slice(0, order.length))
})
