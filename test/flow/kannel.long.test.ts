import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { sql } from 'kysely'
import { sayKabar } from '../../src/core/kabar/kabar.ts'
import { trySambungan } from '../../src/main/assembly/try-sambungan.ts'
import { wordsIn } from '../../src/platform/lib/words/words.ts'
import { createTestDatabase } from '../support/database.ts'
import { createNotices } from '../support/citizen/notices.ts'
import { act, createRegency, DESA } from '../support/regency.ts'
import { createSmsc, joinLast, LONGEST_REPLIES, type Smsc } from '../support/outside/smsc.ts'
import { createWholeApp } from '../support/whole-app.ts'
import { openGateway } from '../../src/channels/citizen/sms/gateway/gateway.ts'
import { gatewayOf } from '../../src/main/settings/carriers.ts'
import type { Config } from '../../src/main/settings/config.ts'
import { REPLY_JOB } from '../../src/intake/pertolongan/pertolongan.ts'
import { listPertolongan } from '../../src/intake/pertolongan/pertolongan-store.ts'
import { createJobs } from '../../src/main/assembly/job-list.ts'
import { askForHelp } from '../support/citizen/pertolongan.ts'
import { createOfficeClient } from '../support/office-client.ts'

const skip = existsSync('/usr/sbin/bearerbox') ? false : 'Kannel is not installed (Debian: kannel)'
const KUNCI = 'kuda-lumping-makan-pelan'

// Kannel's own fake operator listens on every interface and reports no failure. So Kannel binds by SMPP to ours.
test('Kannel, set up as the manual says, carries dialogues, notices and reports', { skip }, async (t) => {
  const site = await startAll(t)
  const { smsc, notices, config } = site
  const write = async (nomor: string, text: string, fields?: Record<string, unknown>) => {
    const before = smsc.terkirim.length
    await smsc.deliver(nomor, text, fields)
    await until(() => smsc.terkirim.length > before)
    return smsc.terkirim[before]?.text ?? ''
  }

  await t.test('a wrong password is found without sending anything', async () => {
    const wrong = { ...config, gerbang: config.gerbang.replace('SANDI', 'lain') }
    await assert.rejects(trySambungan(wrong, 'sms'), { code: 'gerbang.403' })
    assert.deepEqual(smsc.terkirim, [])
  })
  await t.test('a proposal gets its ticket', async () => {
    await write('628150000001', `usul ${DESA}#Sariyem#7-3-1961`)
    const tiket = /Tiket: (\w{12})/.exec(await write('628150000001', '602914'))?.[1]
    assert.match(await write('628150000001', `status ${tiket} 602914`), /paling lambat/)
  })
  await t.test('accents go both ways, and UCS-2 and a national number are read', async () => {
    const { sms } = wordsIn('jv')
    assert.equal(await write('08150000002', 'ngusulaké', { data_coding: 0 }), sms.mulaiUsul)
    const asked = await write('08150000002', 'Désa “Pondok Rajeg”, Cibinong', { data_coding: 8 })
    assert.ok(asked.endsWith(sms.tanyaNama), asked)
  })
  await t.test('the longest answers arrive whole', () => sendLongest(smsc, config))
  await t.test('a reply that is refused or not delivered reopens its request', () => reportReplies(site))
  const results = [
    ['Pak Made', '628150000003', 'DELIVRD', 'sms terkirim sampai'],
    ['Ni Luh', '628150000004', 'UNDELIV', 'surat antre gagal'],
    ['Bu Tini', '628150000006', 'EXPIRED', 'surat antre gagal'],
    ['Mak Ijah', '628150000007', 'UNKNOWN', 'surat antre gagal'],
    ['Pak Karto', '628150000005', 'tolak', 'surat antre gagal'],
  ] as const
  for (const [nama, nomor, stat, state] of results)
    await t.test(`a notice: ${stat} gives ${state}`, async () => {
      const one = await notices.person(nama, nomor)
      await notices.tell(one)
      if (stat === 'tolak') smsc.next.push(stat)
      else smsc.ids.push(nomor)
      await notices.send()
      if (stat !== 'tolak') {
        await until(() => smsc.terkirim.at(-1)?.nomor === nomor)
        assert.equal(smsc.terkirim.at(-1)?.text, sayKabar('id', 'individu.berubah'))
        await sendReceipt(smsc, nomor, stat)
      }
      await until(async () => (await notices.states(one))[0] === state)
      assert.equal((await notices.letters()).includes(nama), stat !== 'DELIVRD')
    })
  assert.deepEqual(site.statuses, new Set(['1', '2', '16', '34']))
})

/** SMPP's `message_state`. Only from that does Kannel make status 34. It reports UNKNOWN as 2. */
const STATES: Readonly<Record<string, number>> = { EXPIRED: 3, UNKNOWN: 7 }

/** The message's id is its recipient's number. */
async function sendReceipt(smsc: Smsc, nomor: string, stat: string): Promise<void> {
  const text = `id:${nomor} sub:001 dlvrd:001 submit date:2611100900 done date:2611100901 stat:${stat} err:000 text:`
  const state = stat in STATES && { receipted_message_id: nomor, message_state: STATES[stat] }
  await smsc.deliver(nomor, text, { esm_class: 0x04, ...state })
}

async function reportReplies({ smsc, regency, whole }: Awaited<ReturnType<typeof startAll>>): Promise<void> {
  const ask = createOfficeClient(regency)
  for (const [at, stat] of ['DELIVRD', 'UNDELIV', 'EXPIRED', 'UNKNOWN', 'tolak'].entries()) {
    const telepon = `62815000002${at}`
    const pertolongan_id = await askForHelp(regency, stat, { telepon, awaits: 'reply' })
    const ids = { pertolongan_id, peristiwa_id: randomUUID() }
    await ask('budi', 'POST', '/api/v1/pertolongan/replyPertolongan', { ...ids, balasan: 'Pukul 8.' })
    if (stat === 'tolak') smsc.next.push(stat)
    else smsc.ids.push(telepon)
    await createJobs(whole)[REPLY_JOB]?.run(ids, '1')
    if (stat !== 'tolak') {
      await until(() => smsc.terkirim.at(-1)?.nomor === telepon)
      await sendReceipt(smsc, telepon, stat)
    }
    const read = () =>
      act(regency, 'sistem', (own) => listPertolongan(own, sql`pertolongan_id = ${pertolongan_id}`))
    await until(async () => (await read())[0]?.content.replies?.[0]?.dilaporkan !== undefined)
    assert.equal((await read())[0]?.selesai === null, stat !== 'DELIVRD', stat)
  }
}

async function sendLongest(smsc: Smsc, config: Config): Promise<void> {
  const gateway = openGateway(gatewayOf(config) ?? assert.fail())
  for (const { nomor, keyword, text, reply } of LONGEST_REPLIES) {
    await smsc.deliver(nomor, keyword)
    await until(() => joinLast(smsc, nomor) !== null)
    await smsc.deliver(nomor, text)
    await until(() => joinLast(smsc, nomor) === reply)
    const written = `[${keyword}] `.repeat(100).slice(0, 599) + '.'
    await gateway.send({ nomor, text: written, answers_ms: 0 })
    await until(() => joinLast(smsc, nomor) === written)
  }
}

async function startAll(t: TestContext) {
  const testDb = await createTestDatabase()
  const regency = await createRegency(testDb)
  const smsc = await createSmsc()
  const [web = 0, sendsms = 0, admin = 0, box = 0] = await findPorts(4)
  const settings = {
    SETARA_ALAMAT: `http://127.0.0.1:${web}`,
    SETARA_GERBANG: `http://setara:SANDI@127.0.0.1:${sendsms}/cgi-bin/sendsms`,
    SETARA_GERBANG_KUNCI: KUNCI,
    SETARA_SMPP_NOMOR: '1500',
  }
  const { app, whole } = createWholeApp(regency, 'nyata', settings)
  const notices = createNotices(regency, settings)
  const folder = mkdtempSync(join(tmpdir(), 'setara-kannel-'))
  const boxes: ChildProcess[] = []
  t.after(async () => {
    await Promise.all(boxes.filter((one) => one.kill('SIGKILL')).map((one) => once(one, 'exit')))
    await Promise.all([app.close(), notices.close(), smsc.close()])
    await testDb.close()
    rmSync(folder, { recursive: true })
  })
  const statuses = new Set<string>()
  app.server.on('request', ({ url = '' }) => {
    const [, status] = /^\/pesan\/laporan.*status=(\d+)/.exec(url) ?? []
    if (status) statuses.add(status)
  })
  await app.listen({ host: '127.0.0.1', port: web })
  const file = join(folder, 'kannel.conf')
  writeFileSync(file, configure({ web, sendsms, admin, box, smpp: new URL(smsc.options.alamat).port }))
  const start = (name: string) =>
    boxes.push(spawn(`/usr/sbin/${name}`, ['-v', '3', file], { stdio: 'inherit' }))
  start('bearerbox')
  await until(() => smsc.bound.length > 0)
  await until(async () => (await fetch(`http://127.0.0.1:${admin}/status.txt`)).ok)
  start('smsbox')
  await until(() => trySambungan(whole.config, 'sms'))
  return { smsc, notices, regency, whole, statuses, config: whole.config }
}

function configure(ports: {
  web: number
  sendsms: number
  admin: number
  box: number
  smpp: string
}): string {
  const manual = readFileSync(new URL('../../docs/operasi/pesan.md', import.meta.url), 'utf8')
  const groups = /```ini\n([^`]+)```/.exec(manual)?.[1] ?? assert.fail('the manual has no groups')
  return `group = core
admin-interface = 127.0.0.1
admin-port = ${ports.admin}
admin-password = admin
smsbox-interface = 127.0.0.1
smsbox-port = ${ports.box}

group = smsc
smsc = smpp
smsc-id = operator
host = 127.0.0.1
port = ${ports.smpp}
transceiver-mode = true
smsc-username = setara
smsc-password = rahasia
system-type = ""

${groups.replace('13013', `${ports.sendsms}`).replace(':8080', `:${ports.web}`).replace('KUNCI', KUNCI)}`
}

async function findPorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'))
  await Promise.all(servers.map((server) => once(server, 'listening')))
  const ports = servers.map((server) => (server.address() as AddressInfo).port)
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return ports
}

/** An error counts as "not yet". The limit only ends a hang. */
async function until(isDone: () => boolean | Promise<boolean>): Promise<void> {
  for (let round = 0; round < 300; round += 1) {
    if (await Promise.resolve(isDone()).catch(() => false)) return
    await sleep(100)
  }
  assert.fail(`never: ${isDone.toString()}`)
}
