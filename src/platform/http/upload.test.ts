import assert from 'node:assert/strict'
import { PassThrough, Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { after, test } from 'node:test'
import fastify from 'fastify'
import { Problem } from '../lib/problem.ts'
import { acceptFiles, readForm, readUpload } from './upload.ts'

const bodyLimit = 400_000
const app = fastify()
after(() => app.close())
let onUpload = (): void => {}
acceptFiles(app)
app.setErrorHandler<Problem>((error, _request, reply) => reply.code(error.status).send(error.code))
app.post('/form', { bodyLimit }, async (request, _reply) =>
  Object.entries(await readForm(request)).map(([name, one]) => [
    name,
    Buffer.isBuffer(one) ? one.length : one,
  ]),
)
app.post('/upload', { bodyLimit }, async (request, _reply) => {
  const { fields, name, chunks } = await readUpload(request, new Problem('impor.berkas_terlalu_besar'))
  onUpload()
  return { fields: [...fields], name, bytes: (await buffer(chunks)).length }
})

const END = '--b--\r\n'
const field = (name: string, text: string) =>
  `--b\r\ncontent-disposition: form-data; name="${name}"\r\n\r\n${text}\r\n`
const file = (name: string, bytes: number) => field(`berkas"; filename="${name}`, 'x'.repeat(bytes))
const post = (url: string, payload: string | Readable) =>
  app.inject({
    method: 'POST',
    url,
    payload,
    headers: { 'content-type': 'multipart/form-data; boundary=b' },
  })
/** Without a content-length. */
const inPieces = (text: string) =>
  Readable.from((text.match(/[^]{1,9000}/g) ?? []).map((one) => Buffer.from(one)))

test('a form keeps its texts, lists and files, however many fields it has', async () => {
  const texts = field('nama', 'Désa\r\nbaru') + field('pilih', '') + field('pilih', 'a') + field('pilih', 'b')
  const sent = await post('/form', texts + file('a.png', 200_000) + field('akhir', '') + END)
  assert.deepEqual(sent.json(), [
    ['nama', 'Désa\r\nbaru'],
    ['pilih', ['a', 'b']],
    ['berkas', 200_000],
    ['akhir', ''],
  ])
  assert.deepEqual((await post('/form', file('', 0) + END)).json(), [])
  const many = Array.from({ length: 3_000 }, (_, n) => field(`k${n}`, 'ya')).join('')
  assert.equal((await post('/form', many + END)).json().length, 3_000)
})

test('a large file is handed on before all of it has arrived', async () => {
  const body = new PassThrough()
  onUpload = () => body.end(`${'x'.repeat(200_000)}\r\n${END}`)
  body.write(field('kamus', 'siak') + file('désa/a.csv', 100).slice(0, -2))
  const sent = await post('/upload', body)
  onUpload = () => {}
  assert.deepEqual(sent.json(), { fields: [['kamus', 'siak']], name: 'désa/a.csv', bytes: 200_100 })
})

test("the route's limit holds for the whole form, with or without a declared length", async () => {
  const forms = [file('a', 500_000), file('a', 250_000) + file('b', 250_000), field('a', 'x'.repeat(500_000))]
  for (const form of forms)
    for (const payload of [() => form + END, () => inPieces(form + END)]) {
      const sent = await post('/form', payload())
      assert.deepEqual([sent.body, sent.headers.connection], ['masukan.terlalu_besar', 'close'])
      assert.equal((await post('/upload', payload())).body, 'impor.berkas_terlalu_besar')
    }
})

test('a form that is cut off anywhere is refused, never taken in part', async () => {
  const whole = field('a', 'satu') + file('a.csv', 20) + END
  for (const url of ['/form', '/upload'])
    for (let length = 0; length < whole.length - 4; length += 1)
      assert.equal((await post(url, whole.slice(0, length))).body, 'masukan.tidak_sah', `${url} ${length}`)
  const long = field('a', 'x'.repeat(10_001)) + file('a.csv', 20) + END
  assert.equal((await post('/upload', long)).body, 'masukan.tidak_sah')
})
