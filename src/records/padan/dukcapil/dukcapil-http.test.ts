import assert from 'node:assert/strict'
import { createServer, type Server } from 'node:http'
import { createServer as createSafeServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { after, test } from 'node:test'
import { certificateOf, keyOf, type Party } from '../../../demo/simulasi/example-signer.ts'
import { callDukcapil, openAgent } from './dukcapil-http.ts'

const servers: Pick<Server, 'close'>[] = []
after(() => servers.forEach((server) => server.close()))

async function open(answer: Parameters<typeof createServer>[1]): Promise<URL> {
  const server = createServer(answer)
  servers.push(server)
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  return new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
}

test('people’s numbers go only to the address of the contract: a redirect is not followed', async () => {
  const asked: string[] = []
  const elsewhere = await open((request, response) => {
    asked.push(String(request.url))
    response.setHeader('content-type', 'application/json').end('{}')
  })
  assert.deepEqual(await callDukcapil(elsewhere, {}, 5000), { hasil: 'jawaban', teks: '{}' })
  for (const status of [301, 302, 303, 307, 308]) {
    const registry = await open((_, response) => {
      response.writeHead(status, { location: elsewhere.href }).end()
    })
    assert.deepEqual(await callDukcapil(registry, {}, 5000), { hasil: 'gagal', tunda_ms: null })
  }
  assert.equal(asked.length, 1)
})

const AUTHORITY: Party = { nama: 'Penerbit Dukcapil', oleh: null, isAuthority: true }
const pemOf = (party: Party) =>
  `${keyOf(party).export({ type: 'pkcs8', format: 'pem' })}${certificateOf(party)}`

test('a registry that asks for it gets this office’s certificate, name and password; others get no answer', async () => {
  const own = pemOf({ nama: 'localhost', oleh: AUTHORITY })
  const asked: (string | undefined)[] = []
  const dukcapil = createSafeServer(
    { cert: own, key: own, ca: certificateOf(AUTHORITY).toString(), requestCert: true },
    (request, response) => {
      asked.push(request.headers.authorization)
      response.setHeader('content-type', 'application/json').end('{}')
    },
  )
  servers.push(dukcapil)
  await new Promise<void>((done) => dukcapil.listen(0, 'localhost', done))
  const url = new URL(`https://setara:rahasia%40@localhost:${(dukcapil.address() as AddressInfo).port}/`)
  const agentOf = (party: Party) => openAgent(`${pemOf(party)}${certificateOf(AUTHORITY)}`)
  const known = agentOf({ nama: 'Dinas Sosial', oleh: AUTHORITY })
  assert.deepEqual(await callDukcapil(url, {}, 5000, known), { hasil: 'jawaban', teks: '{}' })
  const stranger = agentOf({ nama: 'Dinas Sosial', kunci: 'palsu', oleh: null })
  for (const agent of [stranger, undefined])
    assert.deepEqual(await callDukcapil(url, {}, 5000, agent), { hasil: 'gagal', tunda_ms: null })
  assert.deepEqual(asked, [`Basic ${btoa('setara:rahasia@')}`])
  assert.throws(() => openAgent(certificateOf(AUTHORITY).toString()), 'a certificate without its key')
  known.destroy()
})
