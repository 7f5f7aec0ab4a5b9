import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { actsOn, hiddenOf, openCase } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createCase, WORDS } from '../../../../test/support/cases.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { act, createRegency, type Regency } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createSampleApp, SAMPLE_NOW } from '../../../../test/support/citizen/citizen-app.ts'
import { findCatatan } from '../../../core/perkara/catatan.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import { requestCompletion } from '../../../intake/usulan/small-acts.ts'
import { usulan } from '../../../intake/usulan/steps.ts'
import { CaseSession } from './access/case-session.ts'

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  app = createSampleApp({ cases: caseWeb(regency.setara) })
})
after(async () => {
  await app.close()
  await testDb.close()
})

test('what an officer wrote for the person is shown with the reason, in the language of the page', async () => {
  const kasus = await createCase(regency, 'Pak Wagiman', 'tidak_layak', 'langsung')
  const { body } = await openCase(app, kasus)
  assert.ok(body.includes(WORDS))
  assert.equal(body.match(/belum memenuhi kriteria miskin/g)?.length, 1, 'said once')
  const sundanese = await openCase(app, kasus, '/su/kasus')
  assert.ok(sundanese.body.includes(`<span lang="id">${WORDS}</span>`))
  assert.match(sundanese.body, /<p class="govuk-body">Numutkeun pamariksaan, ieu kulawarga tacan nyumponan/)
})

test('an answer to a question brings the case back to its earlier status; a double click counts once', async () => {
  const kasus = await createCase(regency, 'Bu Sariyem', 'diajukan', 'langsung')
  const ask = { perkara_id: kasus.perkara_id, peristiwa_id: uuidFrom('tanya', kasus.perkara_id) }
  await act(regency, 'budi', (a) =>
    requestCompletion.take(a, [{ ...ask, ke: 'perlu_dilengkapi', kata: 'Tulis nama ibu kandung.' }]),
  )
  const { body, press } = await openCase(app, kasus)
  assert.match(body, /Tulis nama ibu kandung/)
  const empty = await press('completeUsulan', { jawaban: '  ' })
  assert.equal(empty.statusCode, 422)
  assert.match(empty.body, /<title>Kesalahan: /)
  const done = await press('completeUsulan', { jawaban: 'Namanya Tukiyem.' })
  assert.equal(done.statusCode, 200)
  assert.match(done.body, /Usulan berjalan lagi/)
  assert.match(done.body, /Sudah sampai di petugas/)
  assert.equal((await press('completeUsulan', { jawaban: 'Namanya Tukiyem.' })).statusCode, 200)
  const said = await act(regency, 'budi', async (a) =>
    findCatatan(a, usulan, await getRow(a, kasus.perkara_id)),
  )
  assert.deepEqual(
    said.map(({ jenis, isi }) => [jenis, isi]),
    [['jawaban', 'Namanya Tukiyem.']],
  )
})

test('evidence may be added again and again, and is shown in the history', async () => {
  const kasus = await createCase(regency, 'Pak Made', 'terverifikasi_lapangan', 'langsung')
  await (await openCase(app, kasus)).press('addBukti', { isi: 'Saya juga merawat dua cucu.' })
  const second = await openCase(app, kasus)
  const done = await second.press('addBukti', { isi: 'Surat dari puskesmas ada pada saya.' })
  assert.equal([...done.body.matchAll(/Anda menambah keterangan/g)].length, 2)
})

test('a proposal can be withdrawn before the letter; afterwards the page has no button for it', async () => {
  const kasus = await createCase(regency, 'Mama Yohana', 'diajukan', 'langsung')
  const { press } = await openCase(app, kasus)
  const done = await press('withdrawUsulan')
  assert.match(done.body, /Usulan sudah dibatalkan/)
  const late = await createCase(regency, 'Pak Karto', 'disahkan', 'langsung')
  const { body, reader } = await openCase(app, late)
  assert.ok(!actsOn(body).includes('withdrawUsulan'))
  const forced = await reader.post('/kasus/tindakan', {
    ...hiddenOf(body, 'addBukti'),
    ...{ tindakan: 'withdrawUsulan', ke: 'ditarik' },
  })
  assert.equal(forced.statusCode, 409)
})

test('who became eligible after the month’s letter waits for the next one, and is not told that it is late', async () => {
  const kasus = await createCase(regency, 'Pak Susulan', 'layak', 'langsung')
  await testDb.setJam('2026-11-17T23:59:59+07:00')
  assert.match((await openCase(app, kasus)).body, /17 November 2026/)
  await testDb.setJam('2026-11-18T00:00:00+07:00')
  const { body } = await openCase(app, kasus)
  assert.match(body, /17 Desember 2026/)
  assert.doesNotMatch(body, /lewat dari rencana/)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('what is planned never comes before the next step, nor before today', async () => {
  const kasus = await createCase(regency, 'Mbah Karso', 'diajukan', 'langsung')
  const planned = async () => {
    const { body } = await openCase(app, kasus)
    return [...body.matchAll(/(?:Rencananya|Langkah berikutnya) paling lambat ([^<]+)<\/small>/g)].map(
      (one) => one[1],
    )
  }
  assert.deepEqual(await planned(), ['20 November 2026', '17 Desember 2026', '31 Desember 2026'])
  await testDb.setJam('2026-12-11T09:00:00+07:00')
  assert.deepEqual(await planned(), [])
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('the reader chooses a new PIN: the old one no longer opens anything', async () => {
  const kasus = await createCase(regency, 'Ibu Wati', 'diajukan', 'langsung')
  const { press } = await openCase(app, kasus)
  for (const pin of ['111111', '123456', '987654', '121212', '246246'])
    assert.equal((await press('changePin', { pin })).statusCode, 422, pin)
  assert.equal((await press('changePin', { pin: '12345' })).statusCode, 422)
  assert.equal((await press('changePin', { pin: '730 518' })).statusCode, 200)
  assert.equal((await openCase(app, kasus)).statusCode, 422)
  assert.equal((await openCase(app, { ...kasus, pin: '730518' })).statusCode, 200)
})

test('when a case has ended one may say that the problem is not solved; the reason stays visible', async () => {
  const kasus = await createCase(regency, 'Pak Joko', 'tidak_layak', 'langsung')
  const { body, press } = await openCase(app, kasus)
  assert.ok(body.includes(WORDS))
  const done = await press('sayUnfinished', { isi: 'Rumah itu bukan milik saya.' })
  assert.match(done.body, /Petugas akan membacanya/)
})

test('a reader who proposed somebody else sees that the proposal came in and is being checked, never the result', async () => {
  const cases = [
    await createCase(regency, 'Bu Ratmi', 'tidak_layak', 'langsung'),
    await createCase(regency, 'Bu Tini', 'diajukan', 'langsung'),
    await createCase(regency, 'Bu Yuni', 'disahkan', 'langsung'),
  ]
  for (const { tiket } of cases)
    await testDb.owner.query("update tiket set pengusul = 'lain' where tiket = $1", [tiket])
  const shape = (body: string) => body.replace(/value="[^"]{20,}"/g, '')
  const [refused = '', ...others] = await Promise.all(
    cases.map(async (kasus) => shape((await openCase(app, kasus)).body)),
  )
  assert.match(refused, /hanya disampaikan kepada orang yang diusulkan/)
  assert.doesNotMatch(refused, /Belum memenuhi syarat|keberatan/i)
  for (const other of others) assert.equal(other, refused)
})

test('a sealed session opens for twenty hours, and nothing else opens', () => {
  let now = SAMPLE_NOW
  const session = new CaseSession(regency.setara.keystore, () => now)
  const sealed = session.seal({ tiket: 'A', pin: '1' })
  assert.deepEqual(session.open(sealed), { tiket: 'A', pin: '1' })
  now = new Date(SAMPLE_NOW.getTime() + 20 * 3_600_000 - 1)
  assert.ok(session.open(sealed))
  now = new Date(SAMPLE_NOW.getTime() + 20 * 3_600_000)
  assert.equal(session.open(sealed), null)
  assert.equal(session.open(`A${sealed.slice(1)}`), null)
  assert.equal(session.open(''), null)
})
