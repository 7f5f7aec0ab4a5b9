import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { ownPrograms } from '../../src/benefits/program/own-programs.ts'
import { root } from '../support/cluster.ts'

// Programmes are read once in a process, so the tests of an office that has its own run in another one.
test('a regency decides its own programme: test/support/program/daerah-child.ts', async () => {
  const home = join(root, '.setara', 'program-daerah')
  const support = join(root, 'test', 'support', 'program')
  mkdirSync(ownPrograms(home), { recursive: true })
  copyFileSync(join(support, 'beras.yaml'), join(ownPrograms(home), 'beras.yaml'))
  const hook = pathToFileURL(join(root, 'bin', 'tsx-hook.mjs')).href
  const child = spawn(
    process.execPath,
    ['--import', hook, '--test-reporter=spec', join(support, 'daerah-child.ts')],
    {
      env: { ...process.env, SETARA_DATA: home, NODE_TEST_CONTEXT: undefined },
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  )
  const [report, [code]] = await Promise.all([text(child.stdout), once(child, 'exit')])
  assert.ok(code === 0, report)
  assert.match(report, /pass [1-9]/)
})
