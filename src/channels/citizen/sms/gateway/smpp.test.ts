import assert from 'node:assert/strict'
import { after, before, beforeEach, test } from 'node:test'
import { caseWeb } from '../../../../../test/support/citizen/case-web.ts'
import { createTestDatabase, type TestDatabase } from '../../../../../test/support/database.ts'
import { createRegency, type Regency } from '../../../../../test/support/regency.ts'
import { createSmsc, type Smsc, joinLast, LONGEST_REPLIES } from '../../../../../test/support/outside/smsc.ts'
import { createSharedCountsForTest } from '../../../../../test/support/citizen/shared-counts.ts'
import { wordsIn } from '../../../../platform/lib/words/words.ts'
import { loadWilayah } from '../../../../core/wilayah/wilayah.ts'
import { SmsDesk, type IncomingSms } from '../answer-sms.ts'
import { CariDesa } from '../../../../core/wilayah/village-search.ts'
import { CHECK_LIMITS, CheckLimits } from '../../check/check-limits.ts'
import { StatusCheck } from '../../check/check-store.ts'
import { SmppLink, SmppRefused } from './smpp-link.ts'
import { type SmsDoor, startSmpp } from './smpp.ts'

const { sms } = wordsIn('id')
const SARIYEM = '62800000001'

let testDb: TestDatabase
let regency: Regency
let smsc: Smsc
let meja: SmsDesk
let pages: SmsDoor
const masuk: IncomingSms[] = []
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  smsc = await createSmsc()
  const { db, keystore } = regency.setara
  const sharedCounts = createSharedCountsForTest()
  meja = new SmsDesk({
    db,
    desa: new CariDesa(loadWilayah()),
    status: new StatusCheck(db.publik, keystore),
    batas: new CheckLimits(CHECK_LIMITS, sharedCounts),
    ...caseWeb(regency.setara),
    sharedCounts,
    onError: (error) => assert.fail(String(error)),
  })
  pages = startSmpp(smsc.options, {
    answer: (pesan) => {
      masuk.push(pesan)
      return meja.answer(pesan)
    },
    report: async () => true,
    onEvent: () => {},
  })
  await smsc.ready()
})
after(async () => {
  await pages.stop()
  await smsc.close()
  await testDb.close()
})
beforeEach(() => {
  smsc.terkirim.length = 0
  masuk.length = 0
})

const texts = () => smsc.terkirim.map(({ text }) => text)
async function countUsulan(): Promise<number> {
  const { rows } = await testDb.owner.query<{ n: number }>(
    "select count(*)::int as n from perkara where jenis = 'usulan'",
  )
  return rows[0]?.n ?? 0
}

test('a message is acknowledged only after its answer was sent', async () => {
  assert.equal(await smsc.deliver(SARIYEM, 'Bantuan'), 0)
  assert.deepEqual(texts(), [sms.bantuan])
  assert.equal(smsc.terkirim[0]?.nomor, SARIYEM)
})

test('the non-ASCII letters of the SMS alphabet work in both directions; a message in UCS-2 is read too', async () => {
  await smsc.deliver('62800000002', 'tulung')
  assert.deepEqual(texts(), [wordsIn('jv').sms.bantuan])
  await smsc.deliver('62800000002', 'ngusulaké', { data_coding: 8 })
  await smsc.deliver('62800000002', 'Désa “Pondok Rajeg”, Cibinong ✓', { data_coding: 8 })
  assert.equal(texts()[1], wordsIn('jv').sms.mulaiUsul)
  assert.match(texts()[2] ?? '', /Pondok Rajeg.*Sinten asma/)
})

test('the parts of a long message may come in any order, with UDH headers or SMPP fields, and are joined', async () => {
  const [first, second] = ['cek 3201011001#Sari', 'yem#7-3-1961']
  const part = (urutan: number, message: string) => ({
    esm_class: 0x40,
    short_message: { udh: Buffer.of(5, 0, 3, 77, 2, urutan), message },
  })
  await smsc.deliver(SARIYEM, '', part(2, second))
  assert.deepEqual(masuk, [])
  await smsc.deliver(SARIYEM, '', part(1, first))
  const fields = (urutan: number) => ({
    sar_msg_ref_num: 78,
    sar_total_segments: 2,
    sar_segment_seqnum: urutan,
  })
  await smsc.deliver(SARIYEM, first, fields(1))
  await smsc.deliver(SARIYEM, second, fields(2))
  assert.deepEqual(
    masuk.map(({ text }) => text),
    [first + second, first + second],
  )
  assert.deepEqual(texts(), [sms.cek.tidak_ditemukan, sms.cek.tidak_ditemukan])
})

test('delivery receipts, pictures, advertisements and incomplete messages are acknowledged but not answered', async () => {
  assert.equal(await smsc.deliver(SARIYEM, 'id:1 stat:DELIVRD', { esm_class: 0x04 }), 0)
  assert.equal(await smsc.deliver(SARIYEM, 'x', { esm_class: 0x08 }), 0)
  assert.equal(await smsc.deliver('PROMO', 'bantuan'), 0)
  assert.equal(await smsc.deliver('888', 'bantuan'), 0)
  assert.equal(
    await smsc.deliver(SARIYEM, '', { data_coding: 4, short_message: { message: Buffer.of(1, 2, 3) } }),
    0,
  )
  assert.equal(
    await smsc.deliver(SARIYEM, '', {
      esm_class: 0x40,
      short_message: { udh: Buffer.of(5, 0, 3, 1, 200, 1), message: 'bantuan' },
    }),
    0,
  )
  assert.deepEqual(
    texts().filter((text) => text !== sms.bantuan),
    [],
  )
})

test('the connection breaks before the answer is sent: after redelivery it is the same ticket and one case', async () => {
  const before = await countUsulan()
  const nomor = '62800000003'
  await smsc.deliver(nomor, 'usul 3201011001#Mama Yohana#1-2-1990')
  smsc.terkirim.length = 0
  smsc.next.push('putus')
  const pin = { receipted_message_id: 'mo-17' }
  assert.equal(await smsc.deliver(nomor, '602914', pin), 'putus')
  await smsc.ready()
  assert.equal(await smsc.deliver(nomor, '602914', pin), 0)
  assert.equal(smsc.terkirim.length, 2)
  assert.equal(texts()[0], texts()[1])
  assert.match(texts()[0] ?? '', /Tiket: [0-9A-Z]{12}\./)
  assert.equal(await countUsulan(), before + 1)
})

test('when the operator is too busy, we retry; when it refuses the answer, it delivers the message again later', async () => {
  smsc.next.push('cepat')
  assert.equal(await smsc.deliver(SARIYEM, 'bantuan'), 0)
  assert.deepEqual(texts(), [sms.bantuan])
  smsc.next.push('tolak')
  assert.equal(await smsc.deliver('62800000004', 'bantuan'), 0x64, 'send it again')
  assert.equal(await smsc.deliver('62800000004', 'bantuan'), 0)
})

test('the longest answer of each language arrives whole, on the same connection', async () => {
  const binds = smsc.bound.length
  for (const { nomor, keyword, text, reply } of LONGEST_REPLIES) {
    for (const one of [keyword, text]) assert.equal(await smsc.deliver(nomor, one), 0)
    assert.equal(joinLast(smsc, nomor), reply)
  }
  assert.equal(smsc.bound.length, binds)
})

test('a message whose sender the operator can never reach is not asked for again', async () => {
  smsc.next.push('asing')
  assert.equal(await smsc.deliver('62800000005', 'bantuan'), 0)
})

test('after the connection breaks, it is restored automatically', async () => {
  const before = smsc.bound.length
  for (let round = 1; round <= 2; round += 1) {
    smsc.cut()
    await new Promise((resolve) => setTimeout(resolve, 20))
    await smsc.ready()
    assert.equal(await smsc.deliver(SARIYEM, `bantuan${'!'.repeat(round)}`), 0)
  }
  assert.equal(smsc.bound.length, before + 2)
})

test('an operator that does not respond counts as a broken connection', async () => {
  const link = await SmppLink.open('transmitter', { ...smsc.options, tunggu_ms: 200 })
  smsc.next.push('putus')
  await assert.rejects(link.submit(SARIYEM, 'x'), { code: 'smpp.putus' })
  assert.equal(link.isOpen, false)
  await assert.rejects(link.submit(SARIYEM, 'x'), { code: 'smpp.putus' })
  await smsc.ready()
})

test('a wrong password is refused, and an unknown host gives a connection error', async () => {
  await assert.rejects(SmppLink.open('transmitter', { ...smsc.options, sandi: 'lain' }), SmppRefused)
  await assert.rejects(SmppLink.open('transmitter', { ...smsc.options, alamat: 'smpp://127.0.0.1:1' }), {
    code: 'smpp.putus',
  })
})

test('never faster than the agreed rate', async () => {
  const link = await SmppLink.open('transmitter', { ...smsc.options, per_detik: 20 })
  const began = performance.now()
  await Promise.all(Array.from({ length: 5 }, () => link.submit(SARIYEM, 'x')))
  assert.ok(performance.now() - began >= 190)
  await link.close()
})

test('on stop, messages in progress are still answered', async () => {
  await smsc.ready()
  const last = smsc.deliver('62800000009', 'usul')
  while (masuk.length === 0) await new Promise((resolve) => setImmediate(resolve))
  await pages.stop()
  assert.equal(await last, 0)
})
