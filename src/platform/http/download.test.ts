import assert from 'node:assert/strict'
import { test } from 'node:test'
import fastify from 'fastify'
import { type Download, sendDownload } from './download.ts'

function get(download: Partial<Download>) {
  const file = { name: 'daftar.csv', type: 'text/csv; charset=utf-8', body: 'a,b', ...download }
  return fastify()
    .get('/', (_request, reply) => sendDownload(reply, file))
    .inject('/')
}

test('a file is saved under its name and never cached, unless the route says otherwise', async () => {
  const { headers, body } = await get({})
  assert.equal(body, 'a,b')
  assert.equal(headers['content-type'], 'text/csv; charset=utf-8')
  assert.equal(headers['content-disposition'], 'attachment; filename="daftar.csv"')
  assert.equal(headers['cache-control'], 'no-store')
  const open = await get({ isInline: true, isPublic: true })
  assert.equal(open.headers['content-disposition'], 'inline; filename="daftar.csv"')
  assert.equal(open.headers['cache-control'], undefined)
})

test('quotes, line breaks, folders and other scripts in a name stay text', async () => {
  const { headers } = await get({ name: '../Jum\'at "é";\r\n\ud800.csv' })
  assert.equal(
    headers['content-disposition'],
    `attachment; filename=".._Jum'at _______.csv"; filename*=UTF-8''.._Jum%27at%20%22%C3%A9%22%3B___.csv`,
  )
})
