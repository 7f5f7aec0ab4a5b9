import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { readConfig } from './config.ts'
import { adoptSettings, readSettings, writeSettings } from './settings-file.ts'

const home = mkdtempSync(join(tmpdir(), 'setara-uji-'))
after(() => rmSync(home, { recursive: true }))

test('stored settings are used, the environment wins, and nobody else can read them', () => {
  writeSettings(home, { SETARA_ALAMAT: 'https://setara.example.go.id', SETARA_PROXY: 'tidak' })
  writeSettings(home, { SETARA_PROXY: 'ya', DATABASE_URL: 'postgres://a:b%23c$d"e@host/setara' })
  const { alamat, proxy, database_url } = readConfig(readSettings({ SETARA_DATA: home }))
  assert.deepEqual(
    [alamat, proxy, database_url],
    ['https://setara.example.go.id', 'ya', 'postgres://a:b%23c$d"e@host/setara'],
  )
  assert.equal(readConfig(readSettings({ SETARA_DATA: home, SETARA_PROXY: 'tidak' })).proxy, 'tidak')
  if (process.platform !== 'win32') assert.equal(statSync(join(home, 'pengaturan.env')).mode & 0o077, 0)
})

test('from another machine come the settings of the register, and not an address that only that machine had', () => {
  const there = join(home, 'lain')
  const brought = (alamat: string) =>
    adoptSettings(there, '', `SETARA_ALAMAT='${alamat}'\nSETARA_PORT='8132'\n`)
  assert.equal(brought('http://127.0.0.1:8132'), undefined)
  assert.equal(brought('https://setara.example.go.id'), 'https://setara.example.go.id')
  assert.equal(readConfig(readSettings({ SETARA_DATA: there })).port, 8080)
})
