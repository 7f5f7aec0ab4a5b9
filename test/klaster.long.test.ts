import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, test, type TestContext } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import type { FastifyInstance } from 'fastify'
import type pg from 'pg'
import { runAct } from '../src/platform/audit/act.ts'
import { nameCadangan } from '../src/platform/cadangan/create-cadangan.ts'
import { createRecoveryKey } from '../src/platform/cadangan/recovery-key.ts'
import { writeRecipient } from '../src/platform/cadangan/run-cadangan.ts'
import { findRegenciesOn } from '../src/platform/db/cluster/cluster-state.ts'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { openFileStore } from '../src/platform/keys/file-store.ts'
import { eraseSubject } from '../src/platform/keys/keys-store.ts'
import { wordsIn } from '../src/platform/lib/words/words.ts'
import { createPublicParts } from '../src/main/assembly/citizen.ts'
import { runNight } from './support/operation/backup-jobs.ts'
import { sistemOf } from '../src/main/assembly/job-list.ts'
import { openSetara, type Setara } from '../src/main/assembly/setara.ts'
import { createSetaraApp } from '../src/main/server/public-app.ts'
import { readConfig } from '../src/main/settings/config.ts'
import { startWorker } from '../src/main/worker/worker.ts'
import { createOpener } from '../src/benefits/log/receipt/receipt.ts'
import { findProof } from '../src/benefits/log/receipt/receipt-store.ts'
import { compareRegister } from '../src/benefits/log/compare/compare-register.ts'
import { openCase, type Reader } from './support/browser.ts'
import { CITUS_BIN, CitusNode } from './support/operation/citus-nodes.ts'
import { remove, root } from './support/cluster.ts'
import {
  check,
  createWarga,
  Crowd,
  OTHER_WISHES,
  propose,
  type Served,
  servedOf,
  type Visit,
} from './support/citizen/crowd.ts'
import { freshHome } from './support/operation/launch.ts'
import { leaveSms, runSweeps } from './support/operation/outage-jobs.ts'
import { createSmsc, type Smsc } from './support/outside/smsc.ts'
import { type Office, openOffice, walkOffice } from './support/operation/outage-office.ts'
import { admitPendamping, admitMitra } from './support/operation/outage-access.ts'

// The drill of docs/operasi/klaster.md, on server processes of this machine. Each test goes on where the last one ended.

const skip =
  CITUS_BIN === '' &&
  'SETARA_CITUS_BIN does not name a folder with the programs of a PostgreSQL that has Citus'
const REGENCIES = '1101 1275 1671 3171 3201 3204 3374 3578 5171 6471 7371 9171'.split(' ')
const TELEPHONES = 3
/** It gets notices from two regencies, and says STOP while one of them is away. */
const STOPPING = '62800000001'
const LISTENING = '62800000002'
const paper = createRecoveryKey()
const nodes: CitusNode[] = []
const homes: string[] = []
/** Everybody who was ever shown a ticket. */
const served: Served[] = []

interface Place {
  SETARA_DATA: string
  DATABASE_URL: string
}

interface Site {
  setara: Setara
  app: FastifyInstance
  close(): Promise<void>
}

let coordinator: CitusNode
let victim: CitusNode
let place: Place
let smsc: Smsc | undefined
let site: Site | undefined
let backup: { files: string[]; before: Served[]; letter: string; origin: string }

before(async () => {
  if (skip) return
  smsc = await createSmsc()
  coordinator = await createNode()
  place = createPlace(coordinator.url)
})
after(async () => {
  await site?.close()
  await smsc?.close()
  for (const node of nodes) await node.remove()
  for (const home of homes) await remove(home)
})
test(
  'a wrong address or a machine that is named twice is refused; `pasang` then runs on two workers',
  { skip },
  install,
)
test('a third worker is added and takes regencies over, while everybody is served', { skip }, grow)
test(
  'with a worker killed, other regencies and the public log work on, its own are told, and no ticket is lost',
  { skip },
  loseWorker,
)
test('a regency’s pages open whichever other worker is down', { skip }, loseEach)
test('a backup is made while people propose, and the nightly one is restored as a trial', { skip }, backUp)
test('it is restored to empty machines, whole, and whoever was erased since stays erased', { skip }, restore)

async function install(): Promise<void> {
  const [one, other] = [await createNode(), await createNode()]
  victim = other
  assert.match((await setara(place, ['klaster', 'tambah', 'simpul 1'])).said, /tidak bisa dibaca/)
  const twice = await setara(place, ['klaster', 'tambah', one.name, `localhost:${one.port}`])
  assert.match(twice.said, /sudah dipakai[^]*Belum ada yang diubah/)
  assert.match(await succeed(place, ['klaster', 'tambah', one.name, other.name]), /Berikutnya: .*pasang/)
  writeRecipient(place.SETARA_DATA, paper.publik)
  const answers = ['ya', '3171', 'Deni, Pusdatin', '0812 3456 7890', '', '', 'Lilis Suryani', 'SK 821/1/2026']
  assert.match(await succeed(place, ['pasang'], answers), /Terpasang/)
  // a regency without officers takes no proposal
  for (const kode of REGENCIES)
    await succeed(place, [
      'petugas',
      'tambah',
      `Verifikator ${kode}`,
      '--peran',
      'verifikator',
      '--wilayah',
      kode,
      '--dasar',
      'SK 1/2026',
    ])
  site = await openSite(place)
  const state = await succeed(place, ['klaster', 'keadaan'])
  assert.equal([...state.matchAll(/menjawab; menyimpan [1-9]\d\d /g)].length, 2, state)
}

async function grow(t: TestContext): Promise<void> {
  const third = await createNode()
  let said = ''
  const visits = await underLoad(async () => {
    said = await succeed(place, ['klaster', 'tambah', third.name])
  })
  t.diagnostic(`${visits.length} people were served meanwhile\n${said}`)
  assert.deepEqual(troubleOf(visits), [])
  assert.notDeepEqual(await regenciesOn(third), [])
  assert.deepEqual(await findLost(coordinator, served), [])
  const logged = `select relname from pg_class where relname ~ '^fakta_[a-z]+$' and relpersistence <> 'u'`
  assert.deepEqual(await ask(coordinator, logged), [], 'the facts of a month stay out of the write-ahead log')
}

async function loseWorker(t: TestContext): Promise<void> {
  const away = await regenciesOn(victim)
  const isAway = ({ kode_desa }: { kode_desa: string }) => away.includes(kode_desa.slice(0, 4))
  const listed = served.filter(({ nik }) => nik !== null).slice(0, REGENCIES.length)
  await ask(coordinator, `update individu set terdaftar_sejak = '2026-11'`)
  const near = listed.find((one) => !isAway(one))
  assert.ok(site && near)
  const office = await openOffice(site.setara, site.app, near.kode_desa.slice(0, 4))
  const outsiders = [
    await admitMitra(site, coordinator.url, near.kode_desa.slice(0, 4)),
    await admitPendamping(site.setara, near.kode_desa.slice(0, 6)),
  ]
  await leaveSms(site.setara, away[0] ?? '', STOPPING)
  await until(async () => countSms(STOPPING) === 1)
  const visits = await underLoad(async (crowd) => {
    await untilCommitting(victim)
    victim.kill()
    await crowd.untilMore(2 * REGENCIES.length)
    await lookAround(
      away,
      listed.filter(isAway),
      listed.filter((one) => !isAway(one)),
    )
  })
  const refused = visits.filter(({ usul }) => usul !== 200)
  t.diagnostic(`of ${visits.length} people, ${refused.length} in ${away.join()} were asked to send again`)
  assert.deepEqual(troubleOf(visits.filter(({ warga }) => !isAway(warga))), [])
  assert.ok(refused.length >= away.length)
  for (const { body } of refused)
    assert.match(
      body,
      /kabupaten atau kota ini sedang terganggu[^]*tetap tersimpan[^]*action="\/usul\/kirim"/,
    )
  await t.test('officers work on', () => workOn(office, near.kode_desa.slice(0, 4)))
  await t.test('a partner and a companion can be locked out', () => lockOut(outsiders))
  await t.test('notices, jobs and files go on', () => workBehind(near.kode_desa.slice(0, 4)))
  for (const one of listed) assert.equal((await openCase(getApp(), one)).statusCode, isAway(one) ? 503 : 200)
  await untilProven(served.filter((one) => !isAway(one)))
  await revive(victim)
  for (const { warga } of refused) {
    const again = servedOf([{ warga, body: (await warga.reader.post('/usul/kirim')).body }])
    assert.equal(again.length, 1, 'the answers were kept')
    served.push(...again)
  }
  t.diagnostic(`${served.length} tickets so far`)
  assert.deepEqual(await findLost(coordinator, served), [])
  await untilProven(served)
  await until(
    async () =>
      (await ask(coordinator, 'select from graphile_worker._private_jobs where attempts > 0')).length === 0,
  )
  assert.equal((await ask(coordinator, 'select berhenti from sms_tujuan where isfinite(berhenti)')).length, 2)
  await compareRegister(site.setara)
  assert.deepEqual(await ask(coordinator, 'select hal from log_selisih'), [])
}

/** Pages about rows of any regency. */
const NEED_ALL = /^\/petugas\/(lintas|luar)\b/

async function assertPagesOpen(officers: readonly Reader[]): Promise<void> {
  const failed: [string, number][] = []
  for (const officer of officers) {
    const pages = [...(await walkOffice(officer))]
    assert.ok(pages.filter(([, status]) => status === 200).length > 10)
    failed.push(...pages.filter(([kind, status]) => status >= 500 && !NEED_ALL.test(kind)))
  }
  assert.deepEqual(failed, [])
}

/** 3201 owns a programme, whose numbers every regency reads. Its worker is down once, and up once. */
async function loseEach(): Promise<void> {
  assert.ok(site)
  const workers = await Array.fromAsync(nodes.slice(1), async (node) => ({
    node,
    held: await regenciesOn(node),
  }))
  const staffed = await ask(coordinator, `select kode_wilayah from penugasan where peran = 'kepala_opd'`)
  const kode = workers
    .flatMap(({ held }) => (held.includes('3201') ? [] : held))
    .find((one) => staffed.every((row) => row['kode_wilayah'] !== one))
  assert.ok(kode)
  const officers = await (await openOffice(site.setara, site.app, kode)).signIn()
  for (const { node } of workers.filter(({ held }) => !held.includes(kode))) {
    node.kill()
    await assertPagesOpen(officers)
    await revive(node)
  }
}

async function revive(node: CitusNode): Promise<void> {
  await node.start()
  await until(async () => (await ask(node, 'select gid from pg_prepared_xacts')).length === 0)
  await until(async () => /^setara_cluster_workers_down 0$/m.test((await getApp().inject('/metrics')).body))
}

/** Officers sign in and work while a worker is down. A protected person fares as any other: a failure would tell of her. */
async function workOn(office: Office, kode_kabkota: string): Promise<void> {
  for (const wish of [{}, { cara: { cara: [], cerita: '', tersegel: 'ya' } }]) {
    const warga = createWarga(getApp(), kode_kabkota)
    const [one] = servedOf([{ warga, body: (await propose(warga, wish)).body }])
    assert.ok(one)
    const [ticket] = await ask<{ perkara_id: string }>(
      coordinator,
      `select perkara_id from tiket where tiket = '${one.tiket}' and kode_kabkota = '${kode_kabkota}'`,
    )
    assert.equal(await office.visit(ticket?.perkara_id ?? ''), 200)
    assert.equal((await openCase(getApp(), one)).statusCode, 200)
  }
  const officers = await office.signIn()
  await assertPagesOpen(officers)
  // no role can end now, but the operator can lock an officer out
  await succeed(place, ['petugas', 'undang', `Jaga operator_desa ${kode_kabkota}`])
  assert.equal((await officers[0]?.get('/petugas/akun'))?.statusCode, 401)
  await succeed(place, ['petugas', 'token', `Jaga petugas_lapangan ${kode_kabkota}`, '--cabut'])
  assert.equal(await office.visit(crypto.randomUUID()), 401)
}

async function lockOut(probes: readonly (() => Promise<boolean>)[]): Promise<void> {
  const haveAccess = () => Promise.all(probes.map((probe) => probe()))
  assert.match((await setara(place, ['pendamping', 'tangguhkan', 'Maya'])).said, /belum diakhiri/)
  assert.deepEqual(await haveAccess(), [true, true])
  assert.match(await succeed(place, ['mitra', 'cabut', 'bank-jaga', '--dasar', 'Surat 5/2026']), /1 kunci/)
  const known = ['Maya', '--lembaga', 'Rumah Jaga', '--kode-etik', '2026-01-05']
  await succeed(place, ['pendamping', 'tambah', ...known, '--ganti'])
  assert.deepEqual(await haveAccess(), [false, false])
}

/** Notices, scheduled jobs, stored files and the public log, while a worker is down. */
async function workBehind(kode_kabkota: string): Promise<void> {
  assert.ok(site)
  const opened = site.setara
  await createPublicParts(opened).smsDesk.answer({ nomor: STOPPING, text: 'STOP', pesan_id: null })
  for (const nomor of [STOPPING, LISTENING]) await leaveSms(opened, kode_kabkota, nomor)
  assert.deepEqual(await runSweeps(opened), [])
  await until(async () => countSms(LISTENING) === 1)
  assert.equal(countSms(STOPPING), 1)
  const files = openFileStore(opened.db, opened.keystore).within(kode_kabkota)
  for (const text of REGENCIES)
    assert.equal((await files.get(await files.put(Buffer.from(text), 'nobody')))?.toString(), text)
  for (const path of ['/log', '/log/checkpoint', '/angka', '/bantuan/kantor'])
    assert.ok((await getApp().inject(path)).statusCode < 400, path)
}

function countSms(to: string): number {
  return smsc?.terkirim.filter(({ nomor }) => nomor === to).length ?? 0
}

/** Returns when the public log has these people's tickets. */
async function untilProven(people: readonly Served[]): Promise<void> {
  assert.ok(site)
  const deps = site.setara
  const open = createOpener(deps.keystore)
  for (const { tiket } of people) await until(async () => (await findProof(deps, open(tiket))) !== null)
}

/** What else can be seen and done while a worker is down. */
async function lookAround(away: readonly string[], far: readonly Served[], near: readonly Served[]) {
  const app = getApp()
  const { jawaban } = wordsIn('id').cek
  const [someone] = near
  assert.ok(someone && far.length > 0)
  const strangers = far.map(({ kode_desa }) => createWarga(app, kode_desa.slice(0, 4)))
  const pages = await Promise.all([...near, ...far, ...strangers].map(check))
  for (const [n, { body }] of pages.entries())
    assert.ok(body.includes(n < near.length ? jawaban.terdaftar.judul : jawaban.gangguan.judul), body)
  // Also about somebody whom the register knows, and has sealed by then: a failure would tell of it.
  const known = createWarga(app, someone.kode_desa.slice(0, 4))
  const sealed = { cara: { cara: ['lembaga'], cerita: '', tersegel: 'ya' } }
  for (const wish of [sealed, {}, ...OTHER_WISHES]) {
    const warga = { ...known, nama_lengkap: 'Dewi Lestari', reader: createWarga(app, '3201').reader }
    assert.equal(
      servedOf([{ warga, body: (await propose(warga, wish)).body }]).length,
      1,
      JSON.stringify(wish),
    )
  }
  assert.ok(site)
  const sms = createPublicParts(site.setara).smsDesk
  const send = (text: string) => sms.answer({ nomor: '6281234567890', text, pesan_id: null })
  await send(`usul ${someone.kode_desa}#Made Sudarsana#31-1-1980`)
  assert.match((await send('602914')) ?? '', /Tiket: /)
  assert.equal((await app.inject('/sehat')).statusCode, 200)
  const numbers = (await app.inject('/metrics')).body
  assert.match(numbers, /^setara_database_up 1$[^]*^setara_cluster_workers_down 1$/m)
  const { code, said } = await setara(place, ['klaster', 'keadaan'])
  assert.equal(code, 1)
  for (const kode of REGENCIES) assert.equal(said.includes(`terganggu: ${kode} `), away.includes(kode))
  assert.match((await setara(place, ['status'])).said, /1 dari 3 simpul tidak menjawab/)
  assert.match(await succeed(place, ['migrasi']), /siap/, 'the program starts')
  assert.match((await setara(place, ['cadangkan'])).said, new RegExp(`${victim.name} .*tidak bisa dihubungi`))
}

async function backUp(t: TestContext): Promise<void> {
  assert.ok(site)
  const letter = await openFileStore(site.setara.db, site.setara.keystore).put(
    Buffer.from('Surat pengesahan'),
    'nobody',
  )
  const origin = await untilLogged(getApp())
  let earlier: Served[] = []
  let said = ''
  const visits = await underLoad(async (crowd) => {
    earlier = [...served, ...servedOf(crowd.visits)]
    said = await succeed(place, ['cadangkan'])
  })
  t.diagnostic(`${visits.length} people were served meanwhile\n${said}`)
  assert.deepEqual(troubleOf(visits), [])
  const made = /(\S+\.data)/.exec(said)?.[1] ?? ''
  assert.equal(readFileSync(made).subarray(0, 21).toString(), 'age-encryption.org/v1')
  const kept = join(place.SETARA_DATA, 'kemarin.data')
  writeFileSync(kept, readFileSync(made))
  const erasedId = await idOf(earlier[0])
  assert.ok(
    await runAct(site.setara, sistemOf({ dasar: 'Surat 12/2026' }), (act) => eraseSubject(act, erasedId)),
  )
  await runNight(site.setara)
  const outcomes = await ask<{ jenis: string; per: Date }>(
    coordinator,
    'select jenis, per from cadangan where galat is null order by waktu',
  )
  assert.deepEqual(
    outcomes.map(({ jenis }) => jenis),
    ['dibuat', 'dibuat', 'dicoba'],
  )
  for (const node of nodes)
    assert.deepEqual(await ask(node, `select from pg_database where datname ~ 'coba'`), [])
  const keys = nameCadangan(outcomes[1]?.per.toISOString() ?? '', 'kunci')
  backup = { files: [kept, join(place.SETARA_DATA, 'cadangan-kunci', keys)], before: earlier, letter, origin }
}

async function restore(t: TestContext): Promise<void> {
  const [erased, ...others] = backup.before
  const erasedId = await idOf(erased)
  await site?.close()
  site = undefined
  for (const node of nodes.splice(0)) await node.remove()
  coordinator = await createNode()
  const fresh = createPlace(coordinator.url)
  await succeed(fresh, ['klaster', 'tambah', (await createNode()).name, (await createNode()).name])
  const key = join(fresh.SETARA_DATA, 'kertas')
  writeFileSync(key, paper.rahasia)
  const [data = '', kunci = ''] = backup.files
  const cut = join(fresh.SETARA_DATA, 'terpotong.data')
  writeFileSync(cut, readFileSync(data).subarray(0, -1))
  assert.match((await setara(fresh, ['pulihkan', cut, kunci, '--kunci', key])).said, /tidak utuh/)
  t.diagnostic(await succeed(fresh, ['pulihkan', data, kunci, '--kunci', key]))
  rmSync(key)
  assert.deepEqual(await findLost(coordinator, others), [])
  assert.deepEqual(
    await ask(coordinator, `select 1 from keys.subject_key where subject_id = '${erasedId}'`),
    [],
  )
  await assertWhole(erasedId)
  site = await openSite(fresh)
  const { db, keystore } = site.setara
  assert.equal((await openFileStore(db, keystore).get(backup.letter))?.toString(), 'Surat pengesahan')
  for (const one of others.slice(0, REGENCIES.length))
    assert.equal((await openCase(site.app, one)).statusCode, 200)
  assert.deepEqual(troubleOf(await underLoad((crowd) => crowd.untilMore(REGENCIES.length))), [])
  await until(async () => (await untilLogged(getApp())) !== backup.origin)
}

/** Rows that were committed together on several machines are there together. */
async function assertWhole(erasedId: string): Promise<void> {
  const ids = async (text: string) =>
    (await ask<{ id: string }>(coordinator, text)).map(({ id }) => id).sort()
  const claims = await ids('select individu_id as id from nik_indeks')
  const people = await ids('select individu_id as id from individu where nik_bi is not null')
  assert.deepEqual(claims, people)
  const cases = new Set(await ids('select perkara_id as id from perkara'))
  const receipts = await ids('select isian_id as id from isian where dikirim is not null')
  assert.deepEqual(
    receipts.filter((id) => !cases.has(id)),
    [],
  )
  const keys = new Set(await ids('select subject_id as id from keys.subject_key'))
  const keyless = (await ids('select individu_id as id from individu')).filter((id) => !keys.has(id))
  assert.deepEqual(keyless, [erasedId])
}

async function createNode(): Promise<CitusNode> {
  const node = await CitusNode.create()
  nodes.push(node)
  return node
}

function createPlace(DATABASE_URL: string): Place {
  const SETARA_DATA = freshHome()
  homes.push(SETARA_DATA)
  return { SETARA_DATA, DATABASE_URL }
}

/** Runs a command of the program, as its operator does. */
async function setara(where: Place, argv: readonly string[], typed: readonly string[] = []) {
  const env = { ...process.env, ...where, SETARA_LOG: 'silent' }
  const child = spawn(process.execPath, [join(root, 'bin', 'setara.mjs'), ...argv], { env })
  child.stdin.end(typed.map((line) => `${line}\n`).join(''))
  let said = ''
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text: Buffer) => (said += text.toString()))
  const [code] = await once(child, 'close')
  return { code, said }
}

async function succeed(...command: Parameters<typeof setara>): Promise<string> {
  const { code, said } = await setara(...command)
  assert.equal(code, 0, said)
  return said
}

/** The site with its background work. */
async function openSite(where: Place): Promise<Site> {
  assert.ok(smsc)
  const sms = { SETARA_SMPP_ALAMAT: smsc.options.alamat, SETARA_SMPP_SANDI: smsc.options.sandi }
  const opened = await openSetara(readConfig({ ...where, ...sms, SETARA_LOG: 'silent' }))
  const app = createSetaraApp(opened)
  const worker = await startWorker(opened)
  const close = async () => {
    await Promise.all([app.close(), worker.stop()])
    await opened.close()
  }
  return { setara: opened, app, close }
}

function getApp(): FastifyInstance {
  assert.ok(site)
  return site.app
}

/** People check and propose before, while and after `happen`. */
async function underLoad(happen: (crowd: Crowd) => Promise<void>): Promise<Visit[]> {
  const crowd = new Crowd(getApp(), REGENCIES, TELEPHONES)
  try {
    await crowd.untilMore(REGENCIES.length)
    await happen(crowd)
    await crowd.untilMore(TELEPHONES)
  } finally {
    served.push(...servedOf(await crowd.stop()))
  }
  return crowd.visits
}

function troubleOf(visits: readonly Visit[]): string[] {
  return visits
    .filter((visit) => visit.cek !== 200 || servedOf([visit]).length === 0)
    .map(
      ({ warga, cek, usul, body }) =>
        `${warga.kode_desa}: check ${cek}, proposal ${usul || body.slice(0, 80)}`,
    )
}

/** Those who have a ticket, and not exactly one record and one proposal with that ticket. */
async function findLost(node: CitusNode, people: readonly Served[]): Promise<string[]> {
  const rows = await ask<{ nama_lengkap: string; tiket: string | null }>(
    node,
    `select coalesce(i.nama_lengkap, '') as nama_lengkap, t.tiket from individu i
     left join perkara p on p.individu_id = i.individu_id and p.kode_kabkota = i.kode_kabkota and p.jenis = 'usulan'
     left join tiket t on t.perkara_id = p.perkara_id and t.kode_kabkota = p.kode_kabkota and t.sebagai = 'pembuat'`,
  )
  const byName = Map.groupBy(rows, (row) => row.nama_lengkap.toLowerCase())
  const tickets = ({ nama_lengkap }: Served) =>
    byName.get(nama_lengkap.toLowerCase())?.map((row) => row.tiket)
  return people.filter((one) => tickets(one)?.join() !== one.tiket).map(({ tiket }) => tiket)
}

async function idOf(one: Served | undefined): Promise<string> {
  const [row] = await ask<{ individu_id: string }>(
    coordinator,
    `select individu_id from tiket join perkara using (perkara_id, kode_kabkota) where tiket = '${one?.tiket}'`,
  )
  return row?.individu_id ?? ''
}

function regenciesOn({ port }: CitusNode): Promise<string[]> {
  return withClient(coordinator.url, (client) =>
    findRegenciesOn(client, { host: '127.0.0.1', port }, REGENCIES),
  )
}

async function ask<R extends pg.QueryResultRow>({ url }: CitusNode, text: string): Promise<R[]> {
  return (await withClient(url, (client) => client.query<R>(text))).rows
}

/** Returns when a proposal has written its ticket there, and is about to commit. */
function untilCommitting({ url }: CitusNode): Promise<void> {
  const WRITING = `select from pg_locks l join pg_class c on c.oid = l.relation
    where c.relname ~ '^tiket_[0-9]+$' and l.mode = 'RowExclusiveLock'`
  return withClient(url, async (client) => {
    await client.query(`set citus.show_shards_for_app_name_prefixes = '*'`)
    while ((await client.query(WRITING)).rowCount === 0) await sleep(2)
  })
}

/** The name under which the public log signs. */
async function untilLogged(app: FastifyInstance): Promise<string> {
  await until(async () => (await app.inject('/log/checkpoint')).statusCode === 200)
  return (await app.inject('/log/checkpoint')).body.split('\n')[0] ?? ''
}

async function until(isSo: () => Promise<boolean>): Promise<void> {
  for (let left = 1_200; !(await isSo()); left--) {
    assert.ok(left > 0, `never: ${String(isSo)}`)
    await sleep(250)
  }
}
