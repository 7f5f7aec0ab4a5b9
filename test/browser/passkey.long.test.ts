import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { Readable } from 'node:stream'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import type { Browser, Page } from 'playwright-core'
import { resumeImpor, startImpor } from '../../src/intake/impor/run-impor.ts'
import { createImporDeps } from '../../src/main/assembly/impor-deps.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import type { Setara } from '../../src/main/assembly/setara.ts'
import { proposeAct } from '../../src/core/perkara/approval/usul-store.ts'
import { confirmAccount } from '../../src/core/petugas/petugas-command.ts'
import { createPenugasan, findActor } from '../../src/core/petugas/petugas-store.ts'
import { inviteOfficer, undanganPath } from '../../src/core/petugas/undangan-store.ts'
import { addAuthenticator, findPort } from '../support/outside/authenticator.ts'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase, type TestDatabase } from '../support/database.ts'
import { act, actor, createCitizen, createRegency, DESA, type Regency } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
let whole: Setara
let browser: Browser
let page: Page
let base: string
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  const port = await findPort()
  ;({ app, whole } = createWholeApp(regency, 'nyata', { SETARA_PORT: String(port) }))
  await app.listen({ port, host: '127.0.0.1' })
  base = `http://localhost:${port}`
  browser = await openChromium()
  page = await browser.newPage({ bypassCSP: true })
  await addAuthenticator(page)
})
after(async () => {
  await browser?.close()
  await app?.close()
  await testDb?.close()
})

test('an invited officer sets a passkey with one press, and signs in with it from then on', async () => {
  const { budi: petugas_id } = regency.petugas
  const kode = await act(regency, 'agus', (a) => inviteOfficer(a, { petugas_id }))
  await page.goto(base + undanganPath(kode))
  await assertFit(page, page.url())
  await page.click('text=Buat kunci sandi di perangkat ini')
  await page.waitForURL(`${base}/petugas`)
  assert.match(await page.innerText('header'), /budi/)
  await page.click('.who summary')
  await page.click('text=Keluar')
  await page.waitForURL(`${base}/petugas/keluar`)
  await page.click('text=Masuk dengan kunci sandi')
  await page.waitForURL(`${base}/petugas`)
  assert.match(await page.innerText('main'), /Akun Anda belum diakui/)
  await assertFit(page, 'belum diakui')
  await confirmAccount(whole, petugas_id)
  await page.goto(`${base}/petugas/akun`)
  assert.match(await page.innerText('main'), /Kunci sandi Chrome, Linux/)
  await assertFit(page, page.url())
})

test('an administrator signs a change of roles with the passkey; the signature covers the form, and is kept', async () => {
  const { agus: petugas_id } = regency.petugas
  const kode = await act(regency, 'sistem', (a) => inviteOfficer(a, { petugas_id }))
  await page.context().clearCookies()
  await page.goto(base + undanganPath(kode))
  await page.click('text=Buat kunci sandi di perangkat ini')
  await page.waitForURL(`${base}/petugas`)
  await page.goto(`${base}/petugas/petugas/invitePetugas`)
  await page.fill('#nama', 'Wulan Sari')
  await page.selectOption('#peran', 'verifikator')
  await page.selectOption('#kode_wilayah', '3201')
  await page.fill('#dasar', 'SK Bupati 821/9/2026')
  await page.click('button.send')
  assert.match(await page.innerText('main'), /Tanda tangani dengan kunci sandi/)
  await assertFit(page, 'tanda')
  const count = async (table: string) =>
    (await testDb.owner.query(`select count(*)::int as n from ${table}`)).rows[0].n
  assert.equal(await count('petugas_undangan'), 2, 'nothing happens without the signature')
  // another form with the same signature: refused
  const forged = await page.evaluate(() => {
    const dasar = document.querySelector<HTMLInputElement>('input[name=peran]')
    if (dasar) dasar.value = 'kepala_opd'
    return dasar?.value
  })
  assert.equal(forged, 'kepala_opd')
  await page.click('button.send')
  await page.waitForFunction(() => document.readyState === 'complete')
  assert.match(
    await page.innerText('main'),
    /Tanda tangani dengan kunci sandi/,
    'asked again, for the other content',
  )
  assert.equal(await count('petugas_undangan'), 2)
  await page.click('button.send')
  await page.waitForSelector('text=Tautan undangan')
  assert.equal(await count('petugas_undangan'), 3)
  assert.equal(await count('tanda_kunci'), 2)
  const linkOf = async () => /\/petugas\/undangan\/\w+/.exec(await page.innerText('main'))?.[0]
  const link = await linkOf()
  await page.reload()
  assert.equal(await linkOf(), link, 'a page that is loaded again shows the same link')
  assert.equal(await count('tanda_kunci'), 2)
})

test('an administrator reads a list of officers, signs it once, and keeps all links as a file', async () => {
  await page.goto(`${base}/petugas/petugas/invitePetugasBulk`)
  await page.fill('#daftar_petugas', 'Nama\tDesa\nBu Ani\tPondok Rajeg\nPak Beni\tKaradenan')
  await page.fill('#dasar', 'SK Bupati 821/9/2026')
  await page.click('button.send')
  assert.match(await page.innerText('main'), /2 orang akan diundang[^]*Bu Ani[^]*Karadenan, Cibinong/)
  await assertFit(page, 'daftar petugas')
  await page.click('button.send')
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('a[download]')])
  const links = String(await readFile(await download.path())).match(/\/petugas\/undangan\/\w+/g)
  assert.equal(links?.length, 2)
  assert.deepEqual((await page.innerText('main')).match(/\/petugas\/undangan\/\w+/g), links)
  await assertFit(page, 'undangan')
})

test('a village’s people are handed over only for a signature over exactly this file', async () => {
  const warga = await createCitizen(regency, 'Bu Sariyem')
  const path = `/petugas/impor/register/ekspor.csv?kode_desa=${DESA}&bentuk=siks`
  await page.goto(base + path)
  assert.match(await page.innerText('main'), /Unduh dengan kunci sandi[\s\S]*siks-3201011001.csv/)
  await assertFit(page, 'ekspor')
  const entries = async () =>
    (await testDb.owner.query(`select isi from audit where jenis = 'berkas.export'`)).rowCount
  assert.equal(await entries(), 0, 'nothing was handed over yet')
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('button.send')])
  const file = await readFile(await download.path())
  assert.match(String(file), /Bu Sariyem/)
  assert.equal(await entries(), 1)
  const { rows } = await testDb.owner.query(
    `select from audit where jenis = 'individu.open' and subject_id = $1`,
    [warga.individu_id],
  )
  assert.equal(rows.length, 1, 'and she can read it')
})

test('the result of an import goes back to its sender; the administrator signs for it first', async () => {
  const deps = createImporDeps(whole)
  const rina = await findActor(testDb.db, regency.petugas.rina, 'operator_desa')
  const chunks = Readable.from([
    Buffer.from(`nama_lengkap,kode_desa,nama_ibu_kandung\nSiti Aminah,${DESA},Nur\n`),
  ])
  const input = { chunks, nama_berkas: 'usulan.csv', tanggal: '2026-11-21' }
  const impor = await startImpor(deps, rina, input)
  await resumeImpor(deps, rina, impor)
  await page.goto(`${base}/petugas/impor/${impor.impor_id}`)
  await page.click('text=unduh CSV')
  assert.match(await page.innerText('main'), /Unduh dengan kunci sandi[\s\S]*hasil.csv/)
  const opened = async () =>
    (await testDb.owner.query(`select from audit where jenis = 'impor.open'`)).rowCount
  const before = await opened()
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('button.send')])
  assert.match(await readFile(await download.path(), 'utf8'), /Siti Aminah/)
  assert.equal(await opened(), Number(before) + 1)
})

test('an open browser alone can’t add a device: the officer signs it with the passkey', async () => {
  await page.goto(`${base}/petugas/akun`)
  await page.click('text=Tambah perangkat')
  assert.match(await page.innerText('main'), /Tanda tangani dengan kunci sandi/)
  const count = async () =>
    (await testDb.owner.query("select count(*)::int as n from petugas_undangan where jenis = 'sendiri'"))
      .rows[0].n
  assert.equal(await count(), 0)
  await page.click('button.send')
  await page.waitForSelector('main img')
  assert.match(await page.innerText('main'), /\/petugas\/undangan\/\w+/)
  assert.equal(await count(), 1)
})

test('the second of two officers reads what the first one sent before signing it', async () => {
  const { budi: petugas_id, yanto } = regency.petugas
  const role = { peran: 'admin_kabkota', kode_wilayah: '3201', mulai: '2022-01-01', sampai: null }
  await act(regency, 'sistem', (a) =>
    createPenugasan(a, { ...role, petugas_id: yanto, dasar: 'SK Bupati 821/1/2022' }),
  )
  const input = { peristiwa_id: uuidFrom('kunci hilang'), petugas_id }
  await act(regency, actor('yanto', 'admin_kabkota'), (a) =>
    proposeAct(a, { noun: 'petugas', tindakan: 'recoverPetugas', input }),
  )
  await page.goto(`${base}/petugas/petugas`)
  await page.click('text=Setujui dan simpan')
  assert.match(await page.innerText('main'), /Yang Anda tandatangani[\s\S]*budi/)
})
