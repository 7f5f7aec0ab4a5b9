import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import fastify from 'fastify'
import { CODE_JOB } from '../../src/administration/akses/code/code.ts'
import { createJobs } from '../../src/main/assembly/job-list.ts'
import { trySambungan } from '../../src/main/assembly/try-sambungan.ts'
import { wordsIn } from '../../src/platform/lib/words/words.ts'
import { createTestDatabase } from '../support/database.ts'
import { createNotices } from '../support/citizen/notices.ts'
import { createRegency, runWithout } from '../support/regency.ts'
import { createPaid } from '../support/citizen/way-in.ts'
import { createWholeApp } from '../support/whole-app.ts'
import { askCode } from '../../src/administration/akses/code/ask-code.ts'
import { REPLY_JOB } from '../../src/intake/pertolongan/pertolongan.ts'
import { askForHelp } from '../support/citizen/pertolongan.ts'
import { createOfficeClient } from '../support/office-client.ts'

// The guards of the gateway's routes. kannel.long.test.ts has the real gateway.
const receivers: string[] = []
const reportUrls: string[] = []
/** The next answers under status 200. */
const bodies: string[] = []
const gateway = fastify()
gateway.get<{ Querystring: { 'dlr-url': string; to: string } }>('/sendsms', async ({ query }, reply) => {
  receivers.push(query.to.replace('+', ''))
  reportUrls.push(query['dlr-url'])
  if (bodies.length > 0) return bodies.shift()
  return reply.code(202).send('0: Accepted for delivery')
})
const KUNCI = 'kuda-lumping-makan-pelan'
const SETTINGS = {
  SETARA_GERBANG: `${await gateway.listen({ host: '127.0.0.1', port: 0 })}/sendsms`,
  SETARA_GERBANG_KUNCI: KUNCI,
}
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app, whole } = createWholeApp(regency, 'nyata', SETTINGS)
const notices = createNotices(regency, SETTINGS)
after(async () => {
  await Promise.all([app.close(), gateway.close(), notices.close()])
  await testDb.close()
})

test('a message is answered only with the key', async () => {
  const write = (kunci: string, query = 'dari=08140000001') =>
    app.inject({
      method: 'POST',
      url: `/pesan/sms?${query}`,
      headers: { authorization: `Basic ${btoa(`kannel:${kunci}`)}`, 'content-type': 'text/plain' },
      payload: 'INFO',
    })
  assert.equal((await write(KUNCI)).body, wordsIn('id').sms.bantuan)
  assert.equal((await write('')).statusCode, 401)
  assert.equal((await write(`${KUNCI}x`)).statusCode, 401)
  assert.equal((await write(KUNCI, 'dari=PROMO')).body, '')
  assert.match((await write(KUNCI, '')).body, /dari=%p/)
})

test("a report's address is good for its own notice only", async () => {
  const made = await notices.person('Pak Made', '628140000002')
  const luh = await notices.person('Ni Luh', '628140000003')
  for (const one of [made, luh]) {
    await notices.tell(one)
    await notices.send()
  }
  const [first, second] = reportUrls.map((url) => new URL(url.replace('%d', '2')))
  assert.ok(first && second)
  second.searchParams.set('tanda', first.searchParams.get('tanda') ?? '')
  assert.equal((await app.inject(second.pathname + second.search)).statusCode, 401)
  assert.equal((await app.inject(first.pathname + first.search)).statusCode, 200)
  assert.deepEqual(await notices.states(made), ['surat antre gagal'])
  assert.deepEqual(await notices.states(luh), ['sms terkirim'])
})

test("a report's status is read by its bits, and a failure outweighs the others", async () => {
  const statuses = {
    'surat antre gagal': ['34', '66', '18', '3'],
    'sms terkirim sampai': ['1', '9'],
    'sms terkirim': ['4', '8', '32', '-1', ''],
  }
  let count = 10
  for (const [state, list] of Object.entries(statuses))
    for (const status of list) {
      const one = await notices.person(`Bu Tini ${count}`, `6281400009${count++}`)
      await notices.tell(one)
      await notices.send()
      const url = new URL(reportUrls.at(-1)?.replace('%d', status) ?? '')
      await app.inject(url.pathname + url.search)
      assert.deepEqual(await notices.states(one), [state], status)
    }
})

test('a short key, or two ways for SMS, stop the start', () => {
  const start = (more: Record<string, string>) => () =>
    createWholeApp(regency, 'nyata', { ...SETTINGS, ...more })
  assert.throws(start({ SETARA_GERBANG_KUNCI: 'pendek' }), /SETARA_GERBANG_KUNCI/)
  assert.throws(start({ SETARA_SMPP_ALAMAT: 'smpp://127.0.0.1:1' }), /sama-sama diisi/)
})

test('a refusal under status 200 is not counted as sent', async () => {
  const asih = await notices.person('Bu Asih', '628140000004')
  await notices.tell(asih)
  bodies.push('ERROR: saldo tidak cukup')
  await notices.send()
  assert.deepEqual(await notices.states(asih), ['sms antre'])
})

test('under status 200 the words decide, and unknown ones are no acceptance', async () => {
  const verdicts = {
    '': [
      'Sent.',
      '3: Queued for later delivery',
      'OK',
      '',
      'Success "07033084"',
      '7f3c9a52-1b0e-4c55-9d1a-6e2f8b7c4d10',
      '{"message_id":"48213"}',
      '{"status":true,"id":7}',
      '{"success":true,"error":null}',
      '{"error_code":0,"message":"No error","status":"queued"}',
      '<response><status>0</status><text>Success</text></response>',
    ],
    'gerbang.ditolak': [
      'error5',
      'Authorization failed for sendsms',
      'Not routable. Do not try again.',
      'Pesan tidak terkirim',
      '{"success":false}',
      '{"success":0}',
      '{"status":false,"message":"ok"}',
      '{"status":"ok","error":"quota"}',
      '{"sent":0,"failed":1}',
    ],
    'gerbang.jawaban_asing': [
      '1702',
      '{"id":0}',
      'unsuccessful',
      '{"status":"0"}',
      '<form><button>OK</button></form>',
    ],
  }
  for (const [code, answers] of Object.entries(verdicts))
    for (const answer of answers) {
      bodies.push(answer)
      const sending = trySambungan(whole.config, 'sms', { id: '', ke: '08140000005' })
      assert.equal(
        await sending.then(
          () => '',
          (error) => error.code,
        ),
        code,
        answer,
      )
    }
})

test('a demo sends notices and codes only to a telephone that has itself written through a carrier', async (t) => {
  const demo = createWholeApp(regency, 'contoh', SETTINGS)
  const own = createNotices(regency, SETTINGS, 'contoh')
  t.after(() => Promise.all([demo.app.close(), own.close()]))
  const [stranger, tester] = ['628140000011', '628140000012']
  const typed = await demo.app.inject({
    method: 'POST',
    url: '/coba/sms',
    headers: { 'content-type': 'application/x-www-form-urlencoded' },
    payload: `nomor=${stranger}&pesan=INFO`,
  })
  assert.equal(typed.statusCode, 200)
  const headers = { authorization: `Basic ${btoa(`kannel:${KUNCI}`)}`, 'content-type': 'text/plain' }
  await demo.app.inject({ method: 'POST', url: `/pesan/sms?dari=${tester}`, headers, payload: 'INFO' })
  await runWithout(regency)
  receivers.length = 0
  for (const [nama, nomor] of Object.entries({ Rekaan: stranger, Penguji: tester })) {
    const family = await createPaid(regency, nama, nomor)
    const { rows } = await testDb.owner.query(
      'select kode_desa, nama_norm, tanggal_lahir::text from individu where individu_id = $1',
      [family.of('Ibu')],
    )
    await askCode(demo.whole, rows[0], 'id')
  }
  const { rows } = await testDb.owner.query(
    'select payload from graphile_worker._private_jobs where starts_with(key, $1)',
    [CODE_JOB],
  )
  for (const { payload } of rows) await createJobs(demo.whole)[CODE_JOB]?.run(payload, '1')
  assert.deepEqual(receivers.splice(0), [tester])

  const invented = await own.person('Bu Sariyem', stranger)
  await own.tell(invented)
  await own.tell(await own.person('Pak Karto', tester))
  await own.send()
  assert.deepEqual(receivers, [tester])
  await own.letters()
  assert.deepEqual(await own.states(invented), ['surat antre'])
})

test('a reply keeps the address for reports that the office has set itself', async () => {
  const ids = {
    pertolongan_id: await askForHelp(regency, 'Kapan buka', { awaits: 'reply' }),
    peristiwa_id: randomUUID(),
  }
  await createOfficeClient(regency)('budi', 'POST', '/api/v1/pertolongan/replyPertolongan', {
    ...ids,
    balasan: 'Senin.',
  })
  const config = { ...whole.config, gerbang: `${SETTINGS.SETARA_GERBANG}?dlr-url=sendiri` }
  await createJobs({ ...whole, config })[REPLY_JOB]?.run(ids, '1')
  assert.equal(reportUrls.at(-1), 'sendiri')
})
