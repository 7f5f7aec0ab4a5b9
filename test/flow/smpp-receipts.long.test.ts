import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createPublicParts } from '../../src/main/assembly/citizen.ts'
import { startSms } from '../../src/main/assembly/sms.ts'
import { wordsIn } from '../../src/platform/lib/words/words.ts'
import { createTestDatabase } from '../support/database.ts'
import { createNotices } from '../support/citizen/notices.ts'
import { createRegency, WINDOW_OPEN } from '../support/regency.ts'
import { createSmsc } from '../support/outside/smsc.ts'
import { createWholeApp } from '../support/whole-app.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const smsc = await createSmsc()
const SETTINGS = {
  SETARA_SMPP_ALAMAT: smsc.options.alamat,
  SETARA_SMPP_SANDI: 'rahasia',
  SETARA_SMPP_NOMOR: '1500',
  SETARA_SMPP_SYSTEM_TYPE: 'VMA',
  SETARA_SMPP_PENGIRIM: 'DINSOS',
}
const { app, whole } = createWholeApp(regency, 'nyata', SETTINGS)
const door = startSms(whole, createPublicParts(whole))
await smsc.ready()
const notices = createNotices(regency, SETTINGS)
after(async () => {
  await Promise.all([door?.stop(), app.close(), notices.close()])
  await smsc.close()
  await testDb.close()
})

const lastSubmit = () => smsc.requests.findLast(({ command }) => command === 'submit_sm') ?? assert.fail()

async function sendTo(nama: string, nomor: string, id: string, more: Record<string, string> = {}) {
  const individu_id = await notices.person(nama, nomor)
  await notices.tell(individu_id)
  smsc.ids.push(id)
  await notices.send(more)
  return individu_id
}

/** As in SMPP 3.4, appendix B. */
const receipt = (nomor: string, id: string, stat: string) =>
  smsc.deliver(
    nomor,
    `id:${id} sub:001 dlvrd:000 submit date:2611100900 done date:2611100901 stat:${stat} err:000 text:Ada perubahan`,
    { esm_class: 0x04 },
  )

test('the bind has the system type; a notice asks for a receipt and comes from a name, with TON 5', async () => {
  const sariyem = await sendTo('Bu Sariyem', '628120000001', 'a1')
  const binds = smsc.requests.filter(({ command }) => command.startsWith('bind_'))
  assert.deepEqual(
    binds.map(({ system_type }) => system_type),
    ['VMA', 'VMA'],
  )
  const { registered_delivery, source_addr, source_addr_ton } = lastSubmit()
  assert.deepEqual([registered_delivery, source_addr, source_addr_ton], [1, 'DINSOS', 5])
  assert.deepEqual(await notices.states(sariyem), ['sms terkirim'])
  await receipt('628120000001', 'a1', 'ENROUTE')
  assert.deepEqual(await notices.states(sariyem), ['sms terkirim'])
  await receipt('628120000001', 'a1', 'DELIVRD')
  assert.deepEqual(await notices.states(sariyem), ['sms terkirim sampai'], 'no time limit has started')
})

for (const [at, stat] of ['UNDELIV', 'EXPIRED', 'REJECTD', 'DELETED', 'UNKNOWN', 'SKIPPED'].entries())
  test(`${stat} becomes a letter, and is not sent again`, async () => {
    const one = await sendTo(`Pak ${stat}`, `62812000001${at}`, `m-${at}`)
    assert.doesNotMatch(await notices.letters(), new RegExp(`Pak ${stat}`))
    assert.equal(await receipt(`62812000001${at}`, `m-${at}`, stat), 0)
    assert.match(await notices.letters(), new RegExp(`Pak ${stat}`))
    await notices.send()
    assert.deepEqual(await notices.states(one), ['surat antre gagal'])
  })

test('a receipt without a text is read by its state', async () => {
  for (const message_state of [1, 3, 4, 5, 6, 7, 8, 9]) {
    const [nomor, receipted_message_id] = [`62812000009${message_state}`, `s-${message_state}`]
    const one = await sendTo(`Bu Tini ${message_state}`, nomor, receipted_message_id)
    await smsc.deliver(nomor, '', { esm_class: 0x04, receipted_message_id, message_state })
    const state = [1, 6].includes(message_state) ? 'sms terkirim' : 'surat antre gagal'
    assert.deepEqual(await notices.states(one), [state], `${message_state}`)
  }
})

test("an id given in hexadecimal is found in decimal, and not taken for another person's", async () => {
  const made = await sendTo('Pak Made', '628120000021', '00000010')
  const luh = await sendTo('Ni Luh', '628120000022', '00000016')
  await receipt('08120000021', '0000000016', 'UNDELIV')
  assert.deepEqual(await notices.states(made), ['surat antre gagal'])
  assert.deepEqual(await notices.states(luh), ['sms terkirim'])
  const fields = { command: 'data_sm', esm_class: 0x04, receipted_message_id: '16', message_state: 2 }
  assert.equal(await smsc.deliver('628120000022', '', fields), 0)
  assert.deepEqual(await notices.states(luh), ['sms terkirim sampai'])
})

test('a receipt that overtakes the answer to its message still counts', async () => {
  const karto = await notices.person('Pak Karto', '628120000031')
  await notices.tell(karto)
  smsc.ids.push('early')
  await Promise.all([receipt('628120000031', 'early', 'UNDELIV'), notices.send()])
  assert.deepEqual(await notices.states(karto), ['surat antre gagal'])
})

test('a message by data_sm and from a national number is answered, from the number and without a receipt', async () => {
  const senders = [
    ['8120000041', 2],
    ['08120000042', 2],
    ['8120000043', 0],
    ['819012345678', 1],
  ] as const
  smsc.terkirim.length = 0
  for (const [nomor, source_addr_ton] of senders) {
    const fields = { command: 'data_sm', message_payload: 'INFO', source_addr_ton }
    assert.equal(await smsc.deliver(nomor, '', fields), 0)
  }
  assert.deepEqual(
    smsc.terkirim.map(({ nomor }) => nomor),
    ['628120000041', '628120000042', '628120000043', '819012345678'],
  )
  assert.equal(smsc.terkirim[0]?.text, wordsIn('id').sms.bantuan)
  assert.deepEqual([lastSubmit().source_addr, lastSubmit().registered_delivery], ['1500', 0])
})

test('an operator may want national numbers', async () => {
  await sendTo('Bu Nol', '628120000051', 'n1', { SETARA_SMPP_TUJUAN: '08' })
  assert.deepEqual([lastSubmit().destination_addr, lastSubmit().dest_addr_ton], ['08120000051', 0])
  await sendTo('Bu Delapan', '628120000052', 'n2', { SETARA_SMPP_TUJUAN: '8' })
  assert.deepEqual([lastSubmit().destination_addr, lastSubmit().dest_addr_ton], ['8120000052', 2])
})

test('no page asks people to write to a name', async () => {
  const named = createWholeApp(regency, 'nyata', { ...SETTINGS, SETARA_SMPP_NOMOR: 'DINSOS' }).app
  assert.match((await app.inject('/')).body, /sms:1500/)
  assert.doesNotMatch((await named.inject('/')).body, /sms:/)
  await named.close()
})

test('three days without a receipt make a letter; not for what arrived, nor for a payment', async () => {
  await sendTo('Mama Yohana', '628120000061', 's1')
  await notices.tell(await notices.person('Pak Dibayar', '628120000062'), 'pembayaran.dibayar')
  await notices.send()
  await testDb.setJam('2026-11-13T08:59:00+07:00')
  assert.doesNotMatch(await notices.letters(), /Mama Yohana/)
  await testDb.setJam('2026-11-13T09:10:00+07:00')
  const letters = await notices.letters()
  assert.match(letters, /Mama Yohana/)
  assert.doesNotMatch(letters, /Bu Sariyem|Pak Dibayar/)
  await testDb.setJam(WINDOW_OPEN)
})
