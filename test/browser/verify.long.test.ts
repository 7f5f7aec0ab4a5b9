import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { addEntryRoutes } from '../../src/channels/citizen/paper/entry-routes.tsx'
import { openModelIndividu } from '../../src/records/linkage/model-individu.ts'
import { createOfficeDeps } from '../../src/main/assembly/office.ts'
import { inBench } from '../../src/channels/office/forms/bench.tsx'
import { ALASAN_TIDAK_LAYAK } from '../../src/core/aturan/alasan.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { createCase, readCase } from '../support/cases.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import { createRegency, type OfficerName } from '../support/regency.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { setara } = regency
const wilayah = loadWilayah()
const app = createOfficeApp(
  doorsOf(regency),
  inBench(createOfficeDeps(setara, wilayah), [
    (to) => addEntryRoutes(to, { ...setara, wilayah, sms: '', padan: openModelIndividu }),
  ]),
)
const base = await app.listen({ port: 0, host: '127.0.0.1' })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

async function openAs(who: OfficerName, path: string, javaScriptEnabled = true): Promise<Page> {
  const context = await browser.newContext({ javaScriptEnabled })
  const page = await context.newPage()
  await signIn(page, who)
  await page.goto(base + path)
  return page
}

function signIn(page: Page, who: OfficerName): Promise<void> {
  return page.context().addCookies([{ name: 'petugas', value: tokenOf(who), url: base }])
}

/** Chooses a step of a case, fills in its fields and sends the form. */
async function save(
  page: Page,
  langkah: string,
  typed: Readonly<Record<string, string>> = {},
): Promise<void> {
  await page.check(`input[value="${langkah}"]`)
  for (const [name, value] of Object.entries(typed)) {
    const field = page.locator(`[name$=".${name}"]`)
    if (name === 'alasan') await field.selectOption(value)
    else await field.fill(value)
  }
  await Promise.all([page.waitForEvent('framenavigated'), page.click('button.send')])
}

async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  const left = page.waitForEvent('framenavigated')
  for (const key of keys) await page.keyboard.press(key)
  await left
  await page.waitForLoadState()
}

test('a verifikator decides prepared cases with two keys each, and each is a separate decision', async () => {
  const names = Array.from({ length: IS_FULL ? 20 : 5 }, (_, n) => `Warga ${String.fromCodePoint(65 + n)}`)
  const cases = new Map<string, string>()
  for (const name of names)
    cases.set(name, (await createCase(regency, name, 'terverifikasi_lapangan')).perkara_id)
  const page = await openAs('sri', '/petugas/tugas?jenis=usulan')
  await page.click('main a.button')
  const seen: string[] = []
  for (let n = 0; n < names.length; n++) {
    seen.push(await page.locator('.whose').innerText())
    await press(page, '1', 'Enter')
  }
  assert.deepEqual(seen.toSorted(), names, 'saving opens the next case, until there is none')
  const { pathname, searchParams } = new URL(page.url())
  assert.deepEqual([pathname, searchParams.get('jenis')], ['/petugas/tugas', 'usulan'])
  for (const perkara_id of cases.values()) assert.equal((await readCase(regency, perkara_id)).status, 'layak')
})

test('a reason fills in a text for the person, which both officers may change; a case can be skipped', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Made', 'terverifikasi_lapangan')
  await createCase(regency, 'Bu Wati', 'terverifikasi_lapangan')
  const page = await openAs('sri', `/petugas/kasus/${perkara_id}`)
  await press(page, 'j')
  assert.equal(await page.locator('.whose').innerText(), 'Bu Wati')
  await press(page, 'j')
  await page.keyboard.press('2')
  const words = page.locator('textarea[name$=kata]')
  await page.selectOption('select[name$=alasan]', 'ganda')
  await page.selectOption('select[name$=alasan]', 'mampu')
  assert.equal(await words.inputValue(), ALASAN_TIDAK_LAYAK.mampu.kata)
  await words.press('End')
  await words.pressSequentially(' Kami melihat dua mobil.')
  await page.selectOption('select[name$=alasan]', 'upah_di_atas_ump')
  const written = `${ALASAN_TIDAK_LAYAK.mampu.kata} Kami melihat dua mobil.`
  assert.equal(await words.inputValue(), written, 'what somebody wrote is not written over')
  await page.fill('textarea[name$=bukti]', 'Slip upah bulan lalu.')
  await press(page, 'Control+Enter')
  const second = await openAs('hendra', `/petugas/kasus/${perkara_id}`)
  await second.keyboard.press('1')
  assert.equal(await second.locator('select[name$=alasan]').inputValue(), 'upah_di_atas_ump')
  assert.equal(await second.locator('textarea[name$=kata]').inputValue(), written)
  assert.equal(await second.locator('textarea[name$=bukti]').inputValue(), '', 'evidence is one’s own')
})

test('keyboard shortcuts can be switched off, and stay off', async () => {
  const { perkara_id } = await createCase(regency, 'Kak Sinta', 'terverifikasi_lapangan')
  const page = await openAs('budi', `/petugas/kasus/${perkara_id}`)
  await page.keyboard.press('?')
  await page.uncheck('[data-pintasan]')
  await page.reload()
  await page.keyboard.press('1')
  assert.equal(await page.locator('input[type=radio]:checked').count(), 0)
})

test('in the queue, J and X choose a case for an act on many, and each page lists its keys', async () => {
  await createCase(regency, 'Pak Dipilih', 'terverifikasi_lapangan')
  const page = await openAs('sri', '/petugas/tugas?jenis=usulan&urut=lama')
  await page.keyboard.press('?')
  assert.match(await page.locator('.shortcuts').innerText(), /J\s+kasus atau baris berikutnya/)
  for (const key of ['j', 'x']) await page.keyboard.press(key)
  const chosen = await page.locator('.queue tr:has(:checked) a').innerText()
  await Promise.all([page.waitForEvent('framenavigated'), page.click('.queue button')])
  assert.match(await page.locator('main').innerText(), new RegExp(chosen))
  assert.equal(await page.locator('main form.many :checked').count(), 1, 'in their favour, and ready to save')
})

test('without JavaScript a verifikator decides each case in its own way, and a second officer settles a refusal', async () => {
  const names = ['Ibu Layak', 'Ibu Ragu', 'Ibu Kurang', 'Ibu Mampu'] as const
  const ids = new Map<string, string>()
  for (const name of names)
    ids.set(name, (await createCase(regency, name, 'terverifikasi_lapangan')).perkara_id)
  const page = await openAs('sri', '/petugas', false)
  const openCase = (name: (typeof names)[number], by = page) =>
    by.goto(`${base}/petugas/kasus/${ids.get(name)}`)
  await openCase('Ibu Layak')
  await save(page, 'verifyUsulan.layak')
  assert.match(await page.locator('.whose').innerText(), /^Ibu (Ragu|Kurang|Mampu)$/, 'the next case opens')
  await openCase('Ibu Ragu')
  await save(page, 'verifyUsulan.perlu_verifikasi_ulang')
  await openCase('Ibu Kurang')
  await save(page, 'requestCompletion.perlu_dilengkapi', { kata: 'Mohon tulis alamat Ibu yang baru.' })
  await openCase('Ibu Mampu')
  await save(page, 'verifyUsulan.usul_tidak_layak', { alasan: 'mampu', bukti: 'Dua mobil atas namanya.' })
  const words = page.locator('textarea[name$=".kata"]')
  assert.equal(
    await words.inputValue(),
    ALASAN_TIDAK_LAYAK.mampu.kata,
    'the words are read before they are sent',
  )
  await save(page, 'verifyUsulan.usul_tidak_layak')
  const second = await openAs('hendra', '/petugas', false)
  await openCase('Ibu Mampu', second)
  await save(second, 'confirmTidakLayak.tidak_layak', { bukti: 'Saya melihat mobilnya sendiri.' })
  const ends = ['layak', 'perlu_verifikasi_ulang', 'perlu_dilengkapi', 'tidak_layak']
  for (const [n, name] of names.entries())
    assert.equal((await readCase(regency, ids.get(name) ?? '')).status, ends[n], name)
})

test('two officers on one case: the second sees who else is there, what changed, and every word of their own', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Dua Petugas', 'terverifikasi_lapangan')
  const first = await openAs('budi', `/petugas/kasus/${perkara_id}`)
  const second = await openAs('sri', `/petugas/kasus/${perkara_id}`)
  assert.match(await second.locator('main').innerText(), /dibuka juga oleh budi/)
  await save(first, 'verifyUsulan.perlu_verifikasi_ulang')
  const bukti = 'Rumahnya dua lantai, saya lihat sendiri tadi pagi.'
  await save(second, 'verifyUsulan.usul_tidak_layak', { alasan: 'mampu', bukti })
  const said = await second.locator('main').innerText()
  assert.match(said, /Petugas lain baru saja mengubah kasus ini/)
  assert.match(said, /Yang terjadi sejak Anda membukanya[^]*Verifikasi[^]*verifikator/i)
  assert.ok(said.includes(bukti), 'nothing that was typed is lost')
  assert.equal((await readCase(regency, perkara_id)).status, 'perlu_verifikasi_ulang')
})

test('a session that has ended keeps what was typed, and the same form goes through after signing in again', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Sesi Habis', 'terverifikasi_lapangan')
  for (const hasScript of [true, false]) {
    const page = await openAs('sri', `/petugas/kasus/${perkara_id}`, hasScript)
    await page.context().clearCookies()
    const kata = 'Mohon tulis alamat Ibu yang baru.'
    await save(page, 'requestCompletion.perlu_dilengkapi', { kata })
    assert.match(
      await page.locator('main').innerText(),
      /Sesi Anda sudah berakhir[^]*masih ada di halaman ini/,
    )
    assert.equal(await page.getByText('Masuk lagi di tab baru').getAttribute('target'), '_blank')
    if (hasScript) continue
    await signIn(page, 'sri')
    await Promise.all([page.waitForEvent('framenavigated'), page.click('main form button')])
    assert.equal((await readCase(regency, perkara_id)).status, 'perlu_dilengkapi')
  }
})

test('a paper form that was typed in when the session had ended keeps every word too', async () => {
  const page = await openAs('rina', '/petugas/formulir')
  await page.fill('[name=nama_lengkap]', 'Mbah Paijem')
  await page.context().clearCookies()
  const send = () =>
    Promise.all([page.waitForEvent('framenavigated'), page.locator('main form button').last().click()])
  await send()
  assert.match(await page.locator('main').innerText(), /Sesi Anda sudah berakhir/)
  await signIn(page, 'rina')
  await send()
  assert.equal(await page.locator('[name=nama_lengkap]').inputValue(), 'Mbah Paijem')
})
