import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test, type TestContext } from 'node:test'
import { createMailServer } from '../../../test/support/outside/mail-server.ts'
import type { Terminal } from '../adapters/terminal.ts'
import { readConfig } from '../settings/config.ts'
import { readSettings } from '../settings/settings-file.ts'
import { askSambungan } from './ask-sambungan.ts'

const mail = await createMailServer()
mail.domain = 'example.go.id'
after(() => mail.close())

/** `more`: what a human answers after the mail server. */
async function install(t: TestContext, url: string, more: string[] = [], env: Record<string, string> = {}) {
  const SETARA_DATA = mkdtempSync(join(tmpdir(), 'setara-surel-'))
  t.after(() => rmSync(SETARA_DATA, { recursive: true }))
  const answers = ['ya', '', url, ...more, '']
  const terminal: Terminal = {
    ask: async (question, read) => read(answers.shift() ?? assert.fail(question)),
    close() {},
  }
  const { mock } = t.mock.method(console, 'log', () => {})
  await askSambungan(readConfig({ SETARA_DATA, ...env }), terminal, {
    kontak: '0812 3456 7890, deni@example.go.id',
    isHuman: more.length > 0,
  })
  const screen = mock.calls.map((call) => call.arguments.join()).join('\n')
  mock.restore()
  assert.deepEqual(answers, [])
  return { screen, stored: readConfig(readSettings({ SETARA_DATA })), sent: mail.taken.splice(0).join() }
}

test('a human is asked for the sender until a test message is taken', async (t) => {
  const { screen, stored, sent } = await install(t, mail.url, ['', '', 'dinsos@example.go.id', ''])
  assert.match(screen, /localhost.* tidak terkirim \(553\)[^]*Terhubung/)
  assert.match(sent, /^From: dinsos@example.go.id\nTo: deni@example.go.id/m)
  assert.equal(stored.surel_dari, 'dinsos@example.go.id')
})

test('a script keeps its answers, and a refused sender is not called connected', async (t) => {
  const { screen, stored } = await install(t, mail.url)
  assert.match(screen, /tidak terkirim.*SETARA_SUREL_DARI/)
  assert.doesNotMatch(screen, /Terhubung/)
  assert.equal(stored.surel, mail.url)
})

test('unasked, the sender is the setting, the mail account, or at the name of the site', async (t) => {
  const account = mail.url.replace('//', '//akun%40example.go.id:sandi@')
  assert.match((await install(t, account, [], { SETARA_SUREL_DARI: 'a@example.go.id' })).sent, /^From: a@/m)
  assert.match((await install(t, account)).sent, /^From: Setara <akun@/m)
  assert.match(
    (await install(t, mail.url, [], { SETARA_ALAMAT: 'https://example.go.id' })).sent,
    /^From: Setara <setara@example/m,
  )
})
