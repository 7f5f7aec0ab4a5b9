import assert from 'node:assert/strict'
import { createHmac, hash, randomUUID } from 'node:crypto'
import { after, beforeEach, test } from 'node:test'
import fastify from 'fastify'
import { Logger, runOnce } from 'graphile-worker'
import { sql } from 'kysely'
import { sayKabar } from '../../src/core/kabar/kabar.ts'
import { trySambungan } from '../../src/main/assembly/try-sambungan.ts'
import { wordsIn } from '../../src/platform/lib/words/words.ts'
import { listPertolongan } from '../../src/intake/pertolongan/pertolongan-store.ts'
import { RECEIVER } from '../../src/intake/pertolongan/open-pertolongan.ts'
import { runAct } from '../../src/platform/audit/act.ts'
import { createTestDatabase } from '../support/database.ts'
import { createNotices } from '../support/citizen/notices.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { createRegency, DESA, WINDOW_OPEN } from '../support/regency.ts'
import { createSmsc } from '../support/outside/smsc.ts'
import { createWholeApp } from '../support/whole-app.ts'
import { askForHelp, findRequest, readInbox } from '../support/citizen/pertolongan.ts'
import { createJobs } from '../../src/main/assembly/job-list.ts'
import { REPLY_JOB } from '../../src/intake/pertolongan/pertolongan.ts'
import { REKAMAN_JOB } from '../../src/intake/pertolongan/rekaman/rekaman.ts'
import { taskListOf } from '../../src/main/worker/worker.ts'
import { MINUTE_MS } from '../../src/platform/lib/duration.ts'
import { readNote } from '../support/citizen/notes.ts'

interface Sent {
  to: string
  recipient?: string
  type: string
  text?: { body: string }
  biz_opaque_callback_data?: string
}

// A stand-in for Meta, written from its documentation.
const sent: Sent[] = []
const refusals: number[] = []
/** What happens between taking a message and saying so. */
const meanwhile: (() => Promise<unknown>)[] = []
const meta = fastify()
meta.addHook('onRequest', async ({ headers, url }, reply) => {
  assert.match(headers['user-agent'] ?? '', /^Setara\/\d/)
  if (url.startsWith('/v23.0') && headers.authorization !== 'Bearer token')
    await reply.code(401).send({ error: { code: 190 } })
})
meta.get('/v23.0/1065', async () => ({ id: '1065' }))
meta.post<{ Body: Sent }>('/v23.0/1065/messages', async ({ body }, reply) => {
  const code = refusals.shift()
  if (code) return reply.code(400).send({ error: { code } })
  const id = `wamid.to${body.to}-${sent.push(body)}`
  await meanwhile.shift()?.()
  return { messaging_product: 'whatsapp', messages: [{ id }] }
})
/** By media id: the file, what differs in its description, and the downloads that go wrong first. */
const files = new Map<
  string,
  {
    bytes: Buffer
    located?: object
    refusal?: readonly [number, object] | null
    failures?: ('down' | 'cut')[]
  }
>()
let lookups = 0
meta.get<{ Params: { id: string } }>('/v23.0/:id', async ({ params: { id }, host }, reply) => {
  lookups += 1
  const file = files.get(id)
  if (file?.refusal) return reply.code(file.refusal[0]).send(file.refusal[1])
  if (!file) return reply.code(400).send({ error: { code: 100 } })
  const { bytes, located } = file
  return {
    url: `http://${host}/v23.0/file/${id}`,
    sha256: hash('sha256', bytes),
    file_size: bytes.length,
    ...located,
  }
})
meta.get<{ Params: { id: string } }>('/v23.0/file/:id', async ({ params: { id } }, reply) => {
  const { bytes, failures } = files.get(id) ?? assert.fail()
  const failure = failures?.shift()
  return failure === 'down' ? reply.code(404).send() : reply.send(failure ? bytes.subarray(0, 200) : bytes)
})
// A Solution Provider: no number in the address, and its own header for the token.
meta.post<{ Body: Sent }>('/penyedia/messages', async ({ body, headers }, reply) => {
  if (headers['d360-api-key'] !== 'token') return reply.code(401).send({ error: 'Invalid api_key' })
  if (!body.to) return reply.code(400).send({ error: { code: 100 } })
  return reply.code(201).send({ messages: [{ id: `wamid.${sent.push(body)}` }] })
})
const SETTINGS = {
  SETARA_WHATSAPP: `${await meta.listen({ host: '127.0.0.1', port: 0 })}/v23.0/1065`,
  SETARA_WHATSAPP_TOKEN: 'token',
  SETARA_WHATSAPP_RAHASIA: 'rahasia',
  SETARA_WHATSAPP_KUNCI: 'kunci',
  SETARA_WHATSAPP_NOMOR: '+62 811-0000-1500',
}
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app, whole } = createWholeApp(regency, 'nyata', SETTINGS)
const notices = createNotices(regency, SETTINGS)
after(async () => {
  await Promise.all([app.close(), meta.close(), notices.close()])
  await testDb.close()
})
beforeEach(() => {
  sent.length = 0
})

const { whatsapp, bahaya } = wordsIn('id')
const NOW_S = Date.parse(WINDOW_OPEN) / 1000
let count = 0

async function call(
  value: object,
  { secret = 'rahasia', phone_number_id = '1065', site = app } = {},
): Promise<number> {
  const changes = [{ field: 'messages', value: { metadata: { phone_number_id }, ...value } }]
  // spaced, so that a signature over JSON that was parsed and written again would not fit
  const payload = JSON.stringify({ object: 'whatsapp_business_account', entry: [{ changes }] }, null, 1)
  const signature = `sha256=${createHmac('sha256', secret).update(payload).digest('hex')}`
  const headers = { 'content-type': 'application/json', 'x-hub-signature-256': signature }
  return (await site.inject({ method: 'POST', url: '/pesan/whatsapp', headers, payload })).statusCode
}

function message(from: string, body: string, more: object = {}) {
  count += 1
  const head = { from, id: `wamid.${count}`, timestamp: String(NOW_S) }
  return { messages: [{ ...head, type: 'text', text: { body }, ...more }] }
}

async function write(from: string, body: string): Promise<string> {
  assert.equal(await call(message(from, body)), 200)
  return sent.at(-1)?.text?.body ?? ''
}

async function chooser(nama: string, nomor: string): Promise<string> {
  const individu_id = await notices.person(nama, nomor)
  assert.equal(await write(nomor, 'Kabar'), whatsapp.pilih)
  sent.length = 0
  return individu_id
}

test('the handshake gives the challenge back for the right token only', async () => {
  const shake = (token: string) =>
    app.inject(`/pesan/whatsapp?hub.mode=subscribe&hub.challenge=1158201444&hub.verify_token=${token}`)
  assert.equal((await shake('kunci')).body, '1158201444')
  assert.equal((await shake('lain')).statusCode, 403)
})

test('a call without the right signature, or for another number, does nothing', async () => {
  assert.equal(await call(message('628130000001', 'INFO'), { secret: 'lain' }), 401)
  assert.equal((await app.inject({ method: 'POST', url: '/pesan/whatsapp', payload: {} })).statusCode, 401)
  assert.equal(await call(message('628130000001', 'INFO'), { phone_number_id: '77' }), 200)
  assert.equal(await call({ messages: [null, { id: 1 }], statuses: [{}] }), 200)
  assert.deepEqual(sent, [])
})

test('a proposal by WhatsApp is one case with one answer, however often and late it is delivered', async () => {
  const nomor = '628130000002'
  const messages = [message(nomor, `usul ${DESA}#Sariyem#7-3-1961`), message(nomor, '602914')] as const
  await call(messages[0])
  await Promise.all([call(messages[1]), call(messages[1])])
  assert.match(sent[1]?.text?.body ?? '', /Tiket: \w{12}[^]*Hapus pesan yang berisi PIN[^]*Ketik KABAR/)
  await testDb.setJam('2026-11-16T09:00:00+07:00')
  for (const again of messages) assert.equal(await call(again), 200)
  await testDb.setJam(WINDOW_OPEN)
  assert.equal(sent.length, 2)
  assert.equal((await testDb.owner.query('select from usulan')).rowCount, 1)
})

test('when WhatsApp refuses the answer, the repeat gets it', async () => {
  const help = message('628130000003', 'INFO')
  refusals.push(130_429)
  assert.deepEqual([await call(help), await call(help), sent.length], [503, 200, 1])
})

test('a photo is told that it is not stored; a reaction gets nothing', async () => {
  await call(message('628130000004', '', { type: 'reaction', text: undefined }))
  await call(message('628130000004', '', { type: 'image', text: undefined, image: { id: '9' } }))
  assert.deepEqual(
    sent.map(({ text }) => text?.body),
    [whatsapp.bukanTeks],
  )
})

test('writing is not choosing: without KABAR the notice is a letter', async () => {
  const asih = await notices.person('Bu Asih', '628130000005')
  await write('628130000005', 'kabar?')
  await notices.tell(asih)
  await notices.send()
  assert.equal(sent.length, 1)
  assert.match(await notices.letters(), /Bu Asih/)
  assert.equal(await write('628130000099', 'KABAR'), whatsapp.kosong)
})

test('a notice is a template; failed becomes a letter, read does not', async () => {
  const [made, luh] = [await chooser('Pak Made', '628130000006'), await chooser('Ni Luh', '628130000007')]
  await notices.tell(made)
  assert.doesNotMatch(await notices.letters(), /Pak Made/)
  await notices.send()
  const { biz_opaque_callback_data, ...body } = sent[0] ?? assert.fail()
  const parameters = [{ type: 'text', text: sayKabar('id', 'individu.berubah') }]
  assert.deepEqual(body, {
    messaging_product: 'whatsapp',
    recipient_type: 'individual',
    to: '+628130000006',
    type: 'template',
    template: { name: 'setara_kabar', language: { code: 'id' }, components: [{ type: 'body', parameters }] },
  })
  await notices.tell(luh)
  await notices.send()
  const failed = { id: 'x', status: 'failed', biz_opaque_callback_data, errors: [{ code: 131_026 }] }
  const statuses = ['sent', 'read', 'failed'].map((status) => ({ id: 'wamid.to+628130000007-2', status }))
  await call({ statuses: [failed, failed, ...statuses] })
  assert.deepEqual(await notices.states(made), ['surat antre gagal'])
  assert.deepEqual(await notices.states(luh), ['sms terkirim sampai'])
  assert.match(await notices.letters(), /Pak Made/)
})

test('SMS goes back to SMS, and a new number has not chosen', async (t) => {
  const smsc = await createSmsc()
  t.after(() => smsc.close())
  const back = await chooser('Pak Karto', '628130000008')
  const moved = await chooser('Melati', '628130000009')
  const stays = await chooser('Mawar', '628130000011')
  assert.equal(await write('628130000008', 'sms'), whatsapp.lepas)
  await notices.givePhone(moved, '628130000010')
  for (const one of [back, moved, stays]) await notices.tell(one)
  await notices.send({ SETARA_SMPP_ALAMAT: smsc.options.alamat, SETARA_SMPP_SANDI: 'rahasia' })
  assert.deepEqual(smsc.terkirim.map(({ nomor }) => nomor).toSorted(), ['628130000008', '628130000010'])
  assert.deepEqual(
    sent.slice(1).map(({ to }) => to),
    ['+628130000011'],
  )
})

test('STOP counts even when it comes after 24 hours, but gets no free text then', async () => {
  const yohana = await chooser('Mama Yohana', '628130000012')
  await call(message('628130000012', 'STOP', { timestamp: String(NOW_S - 25 * 3600) }))
  await notices.tell(yohana)
  await notices.send()
  assert.deepEqual(sent, [])
  assert.match(await notices.letters(), /Mama Yohana/)
  assert.equal(await write('628130000012', 'KABAR'), whatsapp.kosong, 'the telephone may have a new owner')
})

test('the front page names the number; a wrong token and a missing secret are said', async () => {
  assert.match((await app.inject('/sms-kertas')).body, /Kirim KABAR[^]*wa\.me\/6281100001500/)
  assert.equal(await trySambungan(whole.config, 'whatsapp'), true)
  const wrong = { ...whole.config, whatsapp_token: 'lain' }
  await assert.rejects(trySambungan(wrong, 'whatsapp'), { code: 'whatsapp.190' })
  const open = { ...SETTINGS, SETARA_WHATSAPP_RAHASIA: '' }
  assert.throws(() => createWholeApp(regency, 'nyata', open), /SETARA_WHATSAPP_RAHASIA/)
})

/** Writes as somebody with a username, and returns the answer. */
async function writeHidden(from_user_id: string, body: string): Promise<string | undefined> {
  sent.length = 0
  assert.equal(await call(message('', body, { from: undefined, from_user_id })), 200)
  for (const { to, recipient } of sent) assert.deepEqual([to, recipient], [undefined, from_user_id])
  return sent[0]?.text?.body
}

async function countRows(table: string): Promise<number> {
  return (await testDb.owner.query(`select from ${table}`)).rowCount ?? 0
}

async function findFault(): Promise<string | null> {
  return (await testDb.owner.query(`select galat from sambungan where nama = 'whatsapp'`)).rows[0]?.galat
}

test('a sender without a number gets the helplines, and each has one request with no telephone', async () => {
  const words = 'tolong anak saya kejang dan tidak sadar'
  const answer = await writeHidden('ID.628130000021', words)
  assert.ok(answer?.startsWith(bahaya.sms.medical) && answer.endsWith(whatsapp.tanpaNomor.bahaya), answer)
  await writeHidden('ID.628130000021', `${words}, hp 081300000021`)
  await writeHidden('ID.ENT.22aB', words)
  const requests = await runAct(whole, RECEIVER, (act) => listPertolongan(act, sql`mendesak`))
  const phones = requests.map(({ content }) => content.pesan.map(({ telepon }) => telepon))
  assert.deepEqual(phones.toSorted(), [[null], [null, null]])
  assert.doesNotMatch(await readInbox((path) => ask('budi', 'GET', path)), /ID\./)
})

test('a sender without a number can propose, and is promised no call and no notices', async () => {
  const [id, { tanpaNomor }] = ['ID.628130000023', whatsapp]
  const [cases, targets] = [await countRows('usulan'), await countRows('sms_tujuan')]
  await writeHidden(id, `usul ${DESA}#Tukinem#8-4-1955`)
  const receipt = (await writeHidden(id, '602914')) ?? ''
  assert.ok(/Tiket: \w{12}/.test(receipt) && receipt.endsWith(tanpaNomor.tiket), receipt)
  assert.deepEqual([await countRows('usulan'), await countRows('sms_tujuan')], [cases + 1, targets])
  assert.equal(
    await writeHidden(id, 'PETUGAS'),
    `${tanpaNomor.telepon} Petugas membalas paling lambat 12 Nov.`,
  )
  for (const word of ['KABAR', 'SMS', 'STOP']) assert.equal(await writeHidden(id, word), tanpaNomor.kabar)
  await writeHidden(id, 'LUPA')
  assert.equal(await writeHidden(id, '730518'), tanpaNomor.lupa)
})

test('senders without a number can object, each against a limit of their own', async () => {
  for (const id of ['ID.24', 'ID.25']) {
    for (const text of ['SANGGAH', DESA, 'Wagiman', '2', 'lewati']) await writeHidden(id, text)
    assert.match((await writeHidden(id, '602914')) ?? '', /^Sanggahan sudah kami terima/)
  }
  assert.equal((await testDb.owner.query('select distinct pembuat_bi from sanggahan')).rowCount, 2)
})

test('who asked for silence is not answered after hiding the number either', async () => {
  const from_user_id = 'ID.26'
  await call(message('628130000026', 'jangan kirim pesan ke nomor ini, hp dipegang suami', { from_user_id }))
  assert.equal(await writeHidden(from_user_id, 'INFO'), undefined)
  assert.equal(await writeHidden(from_user_id, 'boleh balas'), bahaya.sms.lifted)
})

const ask = createOfficeClient(regency)
const SILENCE = 'jangan kirim pesan ke nomor ini, hp dipegang suami'

async function take(tindakan: string, body: object): Promise<void> {
  const answer = await ask('budi', 'POST', `/api/v1/pertolongan/${tindakan}`, {
    peristiwa_id: randomUUID(),
    ...body,
  })
  assert.equal(answer.statusCode, 200, answer.body)
}

test('an officer’s reply reaches a hidden sender as free text, and after a day in the template', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  for (const [day, expected] of [
    ['10', /"type":"text".*Pukul 8.\\nSenin/],
    ['11', /"type":"template".*Pukul 8. Senin/],
  ] as const) {
    await writeHidden(`ID.6${day}`, `Kantor buka tanggal ${day}`)
    const { pertolongan_id } = (await findRequest(regency, `tanggal ${day}`)) ?? assert.fail()
    const ids = { pertolongan_id, peristiwa_id: randomUUID() }
    await testDb.setJam(`2026-11-${day}T09:30:00+07:00`)
    await take('replyPertolongan', { ...ids, balasan: 'Pukul 8.\nSenin.' })
    await createJobs(whole)[REPLY_JOB]?.run(ids, '1')
    assert.match(JSON.stringify(sent.at(-1)), expected)
    assert.ok(JSON.stringify(sent.at(-1)).includes(`"recipient":"ID.6${day}"`))
  }
})

/** Opens a request that waits for a written answer. */
function askInWriting(telepon: string, kata = `Tanya ${telepon}`): Promise<string> {
  return askForHelp(regency, kata, { telepon, kanal: 'whatsapp', awaits: 'reply' })
}

async function replyTo(pertolongan_id: string): Promise<void> {
  const ids = { pertolongan_id, peristiwa_id: randomUUID() }
  await take('replyPertolongan', { ...ids, balasan: 'Pukul 8.' })
  await createJobs(whole)[REPLY_JOB]?.run(ids, '1')
}

/** Reports on a message that was sent. Some providers leave our name for it out. */
async function report(
  status: string,
  { at = sent.length - 1, isNamed = true, site = app } = {},
): Promise<void> {
  const { to, biz_opaque_callback_data } = sent[at] ?? assert.fail()
  const head = { id: `wamid.to${to}-${at + 1}`, status, recipient_id: to.slice(1) }
  assert.equal(
    await call({ statuses: [{ ...head, ...(isNamed && { biz_opaque_callback_data }) }] }, { site }),
    200,
  )
}

async function findOutcome(id: string): Promise<string | null> {
  return (await testDb.owner.query('select hasil from pertolongan where pertolongan_id = $1', [id])).rows[0]
    .hasil
}

const readThread = async (id: string) =>
  (await ask('budi', 'GET', `/petugas/pertolongan/replyPertolongan?pertolongan_id=${id}`)).body
const hoursAgo = (hours: number) => ({ timestamp: String(NOW_S - hours * 3600) })

test('a reply that fails reopens its request, also when reports come early, twice or out of order', async () => {
  for (const isNamed of [true, false])
    for (const [early, later, hasil] of [
      [null, ['sent'], 'dijawab'],
      [null, ['failed', 'failed', 'sent'], null],
      ['failed', ['sent'], null],
      ['failed', ['delivered'], 'dijawab'],
      [null, ['read', 'failed'], 'dijawab'],
    ] as const) {
      count += 1
      const id = await askInWriting(`62813100${1000 + count}`)
      if (early) meanwhile.push(() => report(early, { isNamed }))
      await replyTo(id)
      for (const status of later) await report(status, { isNamed })
      assert.equal(await findOutcome(id), hasil, `${isNamed} ${early} ${later.join()}`)
    }
})

test('a request reopens beside a newer one, and the same failure does not undo the second reply', async () => {
  const id = await askInWriting('628130000080')
  await replyTo(id)
  const newer = await askInWriting('628130000080', 'Kok belum dibalas')
  assert.match(await readThread(newer), /belum pasti sampai/)
  await report('failed')
  assert.match(await readThread(id), /^(?=.*balasan tidak sampai)(?=.*Kok belum dibalas).*Tulis lagi/s)
  await replyTo(id)
  assert.equal(sent[1]?.type, 'template', 'when the question was sent is not stored')
  await report('failed', { at: 0 })
  assert.deepEqual([await findOutcome(id), await findOutcome(newer)], ['dijawab', null])
})

test('a question whose automatic answer is late, refused or lost waits for an officer’s reply', async () => {
  for (const [at, fate] of ['delivered', 'failed', 'late', 'refused', 'read by an officer'].entries()) {
    const kata = `Kantornya buka jam berapa di loket ${at}`
    if (fate === 'refused') refusals.push(131_026)
    await call(message(`62813000009${at}`, kata, hoursAgo(fate === 'late' ? 30 : 0)))
    if (fate === 'read by an officer') {
      const { body } = await ask('budi', 'GET', '/petugas/pertolongan/recordBacaan')
      await take('recordBacaan', { daftar_bacaan: /name="daftar_bacaan"[^>]*value="([^"]+)/.exec(body)?.[1] })
      assert.equal(await findRequest(regency, kata), undefined)
      await report('failed')
    }
    if (fate === 'delivered' || fate === 'failed') await report(fate)
    assert.equal((await findRequest(regency, kata))?.bacaan, fate === 'delivered', fate)
  }
})

test('the 24 hours count from when she last wrote, whenever her messages came', async () => {
  for (const [hours, type] of [
    [30, 'template'],
    [22, 'text'],
    [40, 'text'],
  ] as const) {
    await call(message('628130000081', `kami lapar ${hours} jam`, hoursAgo(hours)))
    const { pertolongan_id } = (await findRequest(regency, 'lapar 30 jam')) ?? assert.fail()
    await replyTo(pertolongan_id)
    assert.equal(sent.at(-1)?.type, type)
    assert.match(await readThread(pertolongan_id), /terlambat tiba/)
  }
})

test('a plea that comes 30 hours late gets its helpline once, in the template, unless she has forbidden it since', async () => {
  const plea = message('628130000082', 'saya dipukuli suami', hoursAgo(30))
  for (const _ of [1, 2]) await call(plea)
  const both = [
    message('628130000083', 'saya dipukuli', hoursAgo(30)),
    message('628130000083', SILENCE, hoursAgo(29)),
  ]
  await call({ messages: both.flatMap(({ messages }) => messages) })
  assert.equal(sent.length, 1)
  assert.match(JSON.stringify(sent), /"type":"template".*SAPA 129/)
})

test('a helpline that WhatsApp does not bring goes by SMS, but not after violence or silence', async (t) => {
  const smsc = await createSmsc()
  const smpp = { SETARA_SMPP_ALAMAT: smsc.options.alamat, SETARA_SMPP_SANDI: 'rahasia' }
  const site = createWholeApp(regency, 'nyata', { ...SETTINGS, ...smpp }).app
  t.after(() => Promise.all([site.close(), smsc.close()]))
  refusals.push(132_001)
  assert.equal(await call(message('628130000084', 'anak kejang', hoursAgo(30)), { site }), 200)
  for (const [nomor, ...texts] of [
    ['628130000085', 'saya ingin mati'],
    ['628130000086', 'saya dipukuli'],
    ['628130000087', 'anak kejang', SILENCE],
  ] as const) {
    for (const text of texts) await call(message(nomor, text, hoursAgo(30)), { site })
    for (const status of ['sent', 'failed', 'failed']) await report(status, { site })
  }
  assert.deepEqual(
    smsc.terkirim.map(({ nomor, text }) => [nomor, text]),
    [
      ['628130000084', bahaya.sms.medical],
      ['628130000085', bahaya.sms.despair],
    ],
  )
})

test('what an officer records for a number also holds when WhatsApp hides it', async () => {
  const [telepon, from_user_id] = ['628130000051', 'ID.51']
  await call(message(telepon, SILENCE, { from_user_id }))
  await writeHidden(from_user_id, 'boleh balas')
  await take('recordSenyap', { telepon, senyap: 'mulai' })
  assert.equal(await writeHidden(from_user_id, 'INFO'), undefined)
  await take('recordSenyap', { telepon, senyap: 'akhiri' })
  assert.match((await writeHidden(from_user_id, 'INFO')) ?? '', /USUL/)
})

test('a hidden sender stays unanswered when the number shows, until an officer ends it on their request', async () => {
  const from_user_id = 'ID.52'
  await testDb.owner.query('delete from pertolongan')
  const findLink = async () =>
    /endSenyap\?pertolongan_id=([\w-]+)/.exec(await readInbox((path) => ask('budi', 'GET', path)))?.[1]
  await writeHidden(from_user_id, SILENCE)
  await call(message('628130000052', 'INFO', { from_user_id }))
  assert.equal(sent.length, 0)
  await take('endSenyap', { pertolongan_id: await findLink(), catatan: 'Ia datang sendiri ke kantor.' })
  await call(message('628130000052', 'INFO', { from_user_id }))
  assert.equal(sent.length, 1)
  assert.match((await writeHidden(from_user_id, 'INFO')) ?? '', /USUL/)
  assert.equal(await findLink(), undefined)
})

test('danger that is told in a caption opens an urgent request for help', async () => {
  const countUrgent = async () =>
    (await runAct(whole, RECEIVER, (act) => listPertolongan(act, sql`mendesak`))).length
  for (const [at, type] of ['image', 'video', 'document'].entries()) {
    const before = await countUrgent()
    const media = { id: '1', caption: 'tolong saya dipukul suami' }
    assert.equal(await call(message(`62813000004${at}`, '', { type, text: undefined, [type]: media })), 200)
    assert.equal(await countUrgent(), before + 1, type)
  }
})

test('a refusal for good ends the message; one that passes or can be mended asks for a repeat', async () => {
  const statuses = { 131026: 200, 131047: 200, 100: 200, 131056: 503, 190: 503, 131042: 503 }
  for (const [code, status] of Object.entries(statuses)) {
    sent.length = 0
    const help = message('628130000027', 'INFO')
    refusals.push(Number(code))
    assert.deepEqual(
      [await call(help), await call(help), sent.length],
      [status, 200, status === 200 ? 0 : 1],
      code,
    )
  }
})

test("a failed status's code is shown to the office, unless it is about one recipient", async () => {
  const fail = (code: number) => call({ statuses: [{ id: 'x', status: 'failed', errors: [{ code }] }] })
  await write('628130000028', 'INFO')
  await fail(131_026)
  assert.equal(await findFault(), null)
  await fail(131_042)
  assert.equal(await findFault(), 'whatsapp.131042')
})

test("a provider's address, token header and webhook secret work", async (t) => {
  const secret = 'kuda-lumping-makan-pelan'
  const settings = {
    ...SETTINGS,
    SETARA_WHATSAPP: SETTINGS.SETARA_WHATSAPP.replace('v23.0/1065', 'penyedia/messages'),
    SETARA_WHATSAPP_HEADER: 'D360-API-KEY',
    SETARA_WHATSAPP_RAHASIA: secret,
    SETARA_WHATSAPP_KUNCI: '',
  }
  const site = createWholeApp(regency, 'nyata', settings)
  t.after(() => site.app.close())
  const post = async (headersOf: (signature: string) => object, display_phone_number = '6281100001500') => {
    const value = {
      metadata: { phone_number_id: '9', display_phone_number },
      ...message('628130000029', 'INFO'),
    }
    const entry = [{ changes: [{ field: 'messages', value }] }]
    const payload = JSON.stringify({ object: 'whatsapp_business_account', entry })
    const headers = {
      ...headersOf(createHmac('sha256', secret).update(payload).digest('hex')),
      'content-type': 'application/json',
    }
    sent.length = 0
    const { statusCode } = await site.app.inject({ method: 'POST', url: '/pesan/whatsapp', headers, payload })
    return [statusCode, sent.length]
  }
  assert.deepEqual(await post((signature) => ({ 'x-360dialog-signature': signature })), [200, 1])
  assert.deepEqual(await post(() => ({ authorization: `Basic ${btoa(`wa:${secret}`)}` })), [200, 1])
  assert.deepEqual(await post(() => ({ authorization: `Bearer ${secret}` })), [200, 1])
  assert.deepEqual(await post(() => ({ 'x-rahasia': secret }), '6281100009999'), [200, 0])
  assert.deepEqual(await post(() => ({ 'x-rahasia': `${secret}x` })), [401, 0])
  assert.deepEqual(await post(() => ({})), [401, 0])
  const shake = '/pesan/whatsapp?hub.mode=subscribe&hub.challenge=1&hub.verify_token='
  assert.equal((await site.app.inject(shake)).statusCode, 403)
  assert.equal(await trySambungan(site.whole.config, 'whatsapp'), true)
  const wrong = { ...site.whole.config, whatsapp_token: 'lain' }
  await assert.rejects(trySambungan(wrong, 'whatsapp'), { code: 'whatsapp.http_401' })
  const short = { ...settings, SETARA_WHATSAPP_RAHASIA: 'pendek' }
  assert.throws(() => createWholeApp(regency, 'nyata', short), /SETARA_WHATSAPP_RAHASIA/)
  const plain = {
    method: 'POST',
    url: '/pesan/whatsapp',
    headers: { 'x-rahasia': 'rahasia' },
    payload: {},
  } as const
  assert.equal((await app.inject(plain)).statusCode, 401, 'a short secret only signs')
})

/** Sends a note. Returns the answer, the job that fetches the note, and its thread as an officer reads it. */
async function sendNote(
  from: string,
  type: string,
  file: Parameters<typeof files.set>[1] | null,
  caption?: string,
) {
  const id = `${9000 + count}`
  if (file) files.set(id, file)
  const value = message(from, '', { type, text: undefined, [type]: { id, caption, mime_type: 'audio/ogg' } })
  sent.length = 0
  assert.deepEqual([await call(value), await call(value)], [200, 200])
  const { rows } = await testDb.owner.query(
    'select payload from graphile_worker._private_jobs where key like $1 order by id desc limit 1',
    [`${REKAMAN_JOB} %`],
  )
  const { payload } = rows[0]
  const thread = `/petugas/pertolongan/answerPertolongan?pertolongan_id=${payload.pertolongan_id}`
  return {
    ...payload,
    answer: sent.at(-1)?.text?.body,
    fetch: () => createJobs(whole)[REKAMAN_JOB]?.run(payload, '1'),
    read: async () => (await ask('budi', 'GET', thread)).body,
  }
}

const play = (who: Parameters<typeof ask>[0], id: string) => ask(who, 'GET', `/petugas/rekaman/${id}`)
const OGG = readNote('suara.ogg')

test('a voice note is fetched until it has come whole, and only readers of the inbox play it', async () => {
  const note = await sendNote('628130000070', 'audio', { bytes: OGG, failures: ['down', 'cut'] })
  assert.match(note.answer, /sedang kami ambil.*membalas paling lambat.*setelah petugas memutarnya.*112/s)
  await assert.rejects(note.fetch(), { code: 'whatsapp.http_404' })
  await assert.rejects(note.fetch(), { code: 'whatsapp.berkas_rusak' })
  assert.match(await note.read(), /sedang diambil dari WhatsApp/)
  await note.fetch()
  await note.fetch()
  assert.equal(sent.length, 1)
  assert.equal((await note.read()).match(/<audio [^>]*preload="none"/g)?.length, 1)
  const { rawPayload, headers } = await play('budi', note.rekaman_id)
  assert.deepEqual(
    [rawPayload, headers['content-type'], headers['cache-control']],
    [OGG, 'audio/ogg', 'no-store'],
  )
  const others = ['', 'rina', 'asep', 'agus', 'tuti', 'ratna'] as const
  const refused = await Promise.all(others.map(async (who) => (await play(who, note.rekaman_id)).statusCode))
  assert.deepEqual(refused, [401, 403, 403, 403, 404, 404])
  const { rows } = await testDb.owner.query('select isi_enc from pertolongan_rekaman')
  assert.deepEqual(
    rows.map(({ isi_enc }) => isi_enc.includes('OpusHead')),
    [false],
  )
  const audit = await testDb.owner.query(
    "select from audit a where jenis = 'pertolongan.read' and a::text like $1",
    [`%${note.rekaman_id}%`],
  )
  assert.equal(audit.rowCount, 1)
})

test('a video is judged by its bytes, and its answer promises no call whatever the caption asks', async () => {
  for (const caption of ['petugas', 'saya tuli, minta petugas', 'xyzzy', 'plugh']) {
    const note = await sendNote('628130000071', 'video', { bytes: readNote('video.mp4') }, caption)
    assert.doesNotMatch(note.answer, /[tn]elepon/i)
    await note.fetch()
    assert.equal((await play('budi', note.rekaman_id)).headers['content-type'], 'video/mp4')
    assert.match(await note.read(), /<video .*jangan menelepon/s)
  }
})

test('the sender and the officer are told once of a note that can not be stored', async () => {
  const refused = [/tidak berhasil kami ambil/, /WhatsApp menolak/] as const
  for (const [file, told, shown] of [
    [{ bytes: OGG, located: { file_size: '16777217' } }, /lebih dari 16 MB/, /terlalu besar/],
    [
      { bytes: Buffer.alloc(16_777_217), located: { file_size: undefined } },
      /lebih dari 16 MB/,
      /terlalu besar/,
    ],
    [{ bytes: Buffer.from('<html>'.repeat(50)) }, /tidak bisa kami buka/, /bukan suara/],
    [null, ...refused],
    [{ bytes: OGG, refusal: [404, { error: 'Media not found' }] }, ...refused],
  ] as const) {
    const note = await sendNote(`62813000${count + 1000}`, 'document', file)
    lookups = 0
    await note.fetch()
    await note.fetch()
    assert.deepEqual([lookups, sent.length], [1, 2])
    assert.match(await note.read(), shown)
    assert.match(JSON.stringify(sent[1]), told)
    assert.match(await note.read(), /tidak tersimpan/)
    assert.equal((await play('budi', note.rekaman_id)).statusCode, 404)
  }
})

/** Lets the queue run its newest note. Returns the minutes until it would try again; null when it is done. */
async function runQueued(age_min: number): Promise<number | null> {
  await testDb.setJam(new Date(Date.parse(WINDOW_OPEN) + age_min * MINUTE_MS).toISOString())
  await testDb.owner.query('update graphile_worker._private_jobs set run_at = now()')
  const taskList = taskListOf({ [REKAMAN_JOB]: createJobs(whole)[REKAMAN_JOB] ?? assert.fail() })
  await runOnce({ connectionString: whole.urls.setara_pekerja, logger: new Logger(() => () => {}), taskList })
  const { rows } = await testDb.owner.query(
    'select extract(epoch from run_at - now())::float / 60 as wait from graphile_worker._private_jobs where key like $1',
    [`${REKAMAN_JOB} %`],
  )
  return rows[0]?.wait ?? null
}

for (const [refusal, isMended] of [
  [[401, { error: { code: 190 } }], true],
  [[503, {}], false],
] as const)
  test(`after ${refusal[0]} a note is tried thrice in its first hour, its sender is told, and it is tried for days`, async (t) => {
    t.after(() => testDb.setJam(WINDOW_OPEN))
    await testDb.owner.query('delete from graphile_worker._private_jobs')
    const file: Parameters<typeof files.set>[1] = { bytes: OGG, refusal }
    const note = await sendNote(`62813000${count + 1000}`, 'video', file)
    lookups = 0
    for (let age_min = 0; age_min < 60;) age_min += (await runQueued(age_min)) ?? assert.fail()
    assert.deepEqual([lookups, sent.length], [3, 2])
    assert.match(JSON.stringify(sent[1]), /tidak berhasil kami ambil/)
    assert.match(await note.read(), /Masih dicoba/)
    if (isMended) file.refusal = null
    assert.equal(await runQueued(isMended ? 90 : 3 * 24 * 60), null)
    assert.equal(sent.length, 2)
    assert.match(await note.read(), isMended ? /<audio / : /Selama tiga hari/)
    assert.doesNotMatch(await note.read(), /Masih dicoba/)
  })

test('a silenced number gets no answer to a note, which the officer still gets', async () => {
  await call(message('628130000072', SILENCE))
  const kept = await sendNote('628130000072', 'audio', { bytes: OGG })
  await kept.fetch()
  assert.equal(sent.length, 0)
  await (await sendNote('628130000072', 'audio', { bytes: Buffer.alloc(99) })).fetch()
  assert.equal(sent.length, 0)
  assert.equal((await play('budi', kept.rekaman_id)).statusCode, 200)
})

test('a request takes ten notes, and later messages push none of them out', async () => {
  const nomor = '628130000073'
  for (let n = 0; n < 10; n++) await askForHelp(regency, `Pesan ${n}`, { telepon: nomor })
  const answers = []
  for (let n = 0; n < 11; n++)
    answers.push((await sendNote(nomor, 'audio', null)).answer.includes('tidak tersimpan'))
  assert.equal(answers.indexOf(true), 10)
  for (let n = 10; n < 23; n++) await askForHelp(regency, `Pesan ${n}`, { telepon: nomor })
  const { content } = (await findRequest(regency, 'Pesan 22')) ?? assert.fail()
  assert.deepEqual([content.pesan.length, content.pesan.filter((one) => one.rekaman).length], [30, 10])
})

test('a note that arrives after its request has ended opens another, and goes when that expires', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  await testDb.owner.query('delete from pertolongan')
  const end = (pertolongan_id: string) =>
    take('answerPertolongan', { pertolongan_id, hasil_pertolongan: 'ditutup', catatan: 'Selesai.' })
  const listNotes = async () => (await testDb.owner.query('select * from pertolongan_rekaman')).rows
  const note = await sendNote('628130000074', 'audio', { bytes: OGG })
  await end(note.pertolongan_id)
  await note.fetch()
  const [{ pertolongan_id, rekaman_id }] = await listNotes()
  assert.equal((await play('budi', rekaman_id)).statusCode, 200)
  await end(pertolongan_id)
  assert.equal((await play('budi', rekaman_id)).statusCode, 404)
  for (const [day, left] of [
    ['07', 1],
    ['09', 0],
  ] as const) {
    await testDb.setJam(`2027-02-${day}T09:00:00+07:00`)
    await createJobs(whole)['pertolongan.pantau']?.run({}, '1')
    assert.equal((await listNotes()).length, left)
  }
})
