import assert from 'node:assert/strict'
import { createHmac } from 'node:crypto'
import { after, test } from 'node:test'
import fastify, { type FastifyInstance } from 'fastify'
import { pino } from 'pino'
import { createTestDatabase } from '../../../test/support/database.ts'
import { listPairwise } from '../../../test/support/pairwise.ts'
import { createRegency, WINDOW_OPEN } from '../../../test/support/regency.ts'
import { createSmsc } from '../../../test/support/outside/smsc.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { wordsIn } from '../../platform/lib/words/words.ts'
import { createPublicParts } from '../assembly/citizen.ts'
import { createSendDeps } from '../assembly/send-deps.ts'
import { startSms } from '../assembly/sms.ts'
import { readConfig } from '../settings/config.ts'
import { createSetaraApp } from './public-app.ts'

const KUNCI = 'kuda-lumping-makan-pelan'
const replies: string[] = []
const outside = fastify()
outside.post<{ Body: { to: string } }>('/1065/messages', async ({ body }) => ({
  messages: [{ id: `wamid.${replies.push(body.to)}` }],
}))
const address = await outside.listen({ host: '127.0.0.1', port: 0 })
const smsc = await createSmsc()
const testDb = await createTestDatabase()
const { whole } = createWholeApp(await createRegency(testDb))
after(async () => {
  await Promise.all([outside.close(), smsc.close()])
  await testDb.close()
})

const SMS = {
  'no SMS': {},
  SMPP: { SETARA_SMPP_ALAMAT: smsc.options.alamat, SETARA_SMPP_SANDI: 'rahasia' },
  'a gateway': { SETARA_GERBANG: `${address}/sendsms`, SETARA_GERBANG_KUNCI: KUNCI },
}
const WHATSAPP = {
  SETARA_WHATSAPP: `${address}/1065`,
  SETARA_WHATSAPP_TOKEN: 'token',
  SETARA_WHATSAPP_RAHASIA: 'rahasia',
  SETARA_WHATSAPP_KUNCI: 'kunci',
}
const { bantuan } = wordsIn('id').sms
let senders = 0

for (const [turn, purpose] of (['nyata', 'contoh'] as const).entries())
  for (const [[way, settings], hasWhatsapp] of listPairwise(turn, Object.entries(SMS), [false, true]))
    test(`${purpose}: with ${way} and ${hasWhatsapp ? '' : 'no '}WhatsApp, each carrier is answered`, async (t) => {
      const config = readConfig({
        SETARA_DATA: whole.config.data,
        ...settings,
        ...(hasWhatsapp && WHATSAPP),
      })
      const setara = { ...whole, config, purpose, log: pino({ level: 'silent' }) }
      const publik = createPublicParts(setara)
      const app = createSetaraApp(setara, publik)
      const door = startSms(setara, publik)
      t.after(() => Promise.all([app.close(), door?.stop()]))
      senders += 1
      const nomor = String(628_150_000_000 + senders)
      await writeWhatsapp(app, nomor)
      assert.equal(replies.includes(`+${nomor}`), hasWhatsapp)
      assert.equal((await writeGateway(app, nomor)) === bantuan, way === 'a gateway')
      if (way === 'SMPP') {
        await smsc.ready()
        await smsc.deliver(nomor, 'INFO')
        assert.equal(smsc.terkirim.at(-1)?.nomor, nomor)
      }
      const { sms, whatsapp } = createSendDeps(setara)?.open ?? {}
      assert.deepEqual([Boolean(sms), Boolean(whatsapp)], [way !== 'no SMS', hasWhatsapp])
    })

async function writeWhatsapp(app: FastifyInstance, from: string): Promise<void> {
  const timestamp = Date.parse(WINDOW_OPEN) / 1000
  const messages = [{ from, id: `wamid.${from}`, timestamp, type: 'text', text: { body: 'INFO' } }]
  const changes = [{ field: 'messages', value: { metadata: { phone_number_id: '1065' }, messages } }]
  const payload = JSON.stringify({ object: 'whatsapp_business_account', entry: [{ changes }] })
  const signature = `sha256=${createHmac('sha256', 'rahasia').update(payload).digest('hex')}`
  const headers = { 'content-type': 'application/json', 'x-hub-signature-256': signature }
  await app.inject({ method: 'POST', url: '/pesan/whatsapp', headers, payload })
}

async function writeGateway(app: FastifyInstance, dari: string): Promise<string> {
  const headers = { authorization: `Basic ${btoa(`kannel:${KUNCI}`)}`, 'content-type': 'text/plain' }
  return (await app.inject({ method: 'POST', url: `/pesan/sms?dari=${dari}`, headers, payload: 'INFO' })).body
}
