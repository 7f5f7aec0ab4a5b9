import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readOrigin } from './origin.ts'
import { readConfig } from './config.ts'

test('passkeys are bound to the host of SETARA_ALAMAT, or to localhost on this machine, never to an IP address', () => {
  assert.deepEqual(readOrigin(readConfig({})), { origin: 'http://localhost:8080', rpID: 'localhost' })
  assert.deepEqual(readOrigin(readConfig({ SETARA_PORT: '8099' })), {
    origin: 'http://localhost:8099',
    rpID: 'localhost',
  })
  assert.deepEqual(readOrigin({ alamat: 'https://setara.example.go.id/', port: 8080 }), {
    origin: 'https://setara.example.go.id',
    rpID: 'setara.example.go.id',
  })
  assert.deepEqual(readOrigin({ alamat: 'http://127.0.0.1:9000', port: 0 }), {
    origin: 'http://localhost:9000',
    rpID: 'localhost',
  })
})

test('an invalid address gives an error before the server starts', () => {
  for (const alamat of ['setara', 'ftp://setara.example.go.id', ''])
    assert.throws(() => readOrigin({ alamat, port: 8080 }), /SETARA_ALAMAT/)
})
