import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { openTicket } from '../../src/administration/akses/ticket/holder.ts'
import { assertFit } from '../support/axe.ts'
import { Reader } from '../support/browser.ts'
import { openChromium } from '../support/chromium.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { createTestDatabase } from '../support/database.ts'
import { createRegency } from '../support/regency.ts'
import { submit, USUL_UJI, useCookies, waitForEmptyQueue } from './states.ts'

const testDb = await createTestDatabase()
const { setara } = await createRegency(testDb)
const app = createSampleApp({ setara })
const base = await app.listen({ port: 0 })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

const BYTES_ALLOWED = 'quotaSize'
const WAITS = 'Menunggu sinyal di ponsel ini'
const AGAIN = 'Sambungan terputus. Perlu dikirim lagi'

async function openInstalled(): Promise<Page> {
  const page = await (await browser.newContext({ viewport: { width: 360, height: 640 } })).newPage()
  await page.goto(base)
  await page.click('a[href="/bantuan"]')
  await page.evaluate('navigator.serviceWorker.ready.then(() => undefined)')
  await page.reload()
  return page
}

/** Sends more evidence for a case whose session has ended. Returns the heading of the page that follows. */
async function sendBukti(page: Page, isi: string): Promise<string> {
  const id = '00000000-0000-4000-8000-000000000001'
  const fields = { sesi: 'lama', id, perkara_id: id, ke: '', tindakan: 'addBukti', 'isi.isi': isi }
  const loaded = page.waitForEvent('load')
  await page.evaluate(`{
    const form = document.body.appendChild(Object.assign(document.createElement('form'), { method: 'post', action: '/kasus/tindakan' }))
    for (const [name, value] of Object.entries(${JSON.stringify(fields)}))
      form.append(Object.assign(document.createElement('input'), { name, value }))
    form.submit()
  }`)
  await loaded
  return page.locator('h1').innerText()
}

/** The page that says "waiting" gives way to the front page, with what came of the form. */
async function reconnect(page: Page, front = '/'): Promise<void> {
  await page.context().setOffline(false)
  await page.evaluate("dispatchEvent(new Event('online'))").catch(() => null)
  await page.waitForURL(base + front)
}

async function countUsulan(): Promise<number> {
  return (await testDb.owner.query("select from perkara where jenis = 'usulan'")).rows.length
}

async function fillVisit(page: Page, nama: string, desa = 'Pondok Rajeg', path = '/kunjungi'): Promise<void> {
  await page.goto(base + path)
  await page.check('#untuk')
  await page.fill('#nama_lengkap', nama)
  await page.fill('#desa', desa)
}

/** A telephone with a proposal that is filled in and not sent. */
async function openDraft(): Promise<Page> {
  const reader = new Reader(app)
  await reader.post('/usul/mulai')
  for (const [nama, fields] of Object.entries(USUL_UJI)) await reader.post(`/usul/${nama}`, fields)
  const page = await openInstalled()
  await useCookies(page.context(), base, reader.cookieHeader())
  return page
}

/** Stores a page of a long form, as workers of earlier releases did. */
async function keepAsBefore(page: Page, path: string, body: string): Promise<void> {
  await page.evaluate(`new Promise((resolve) => {
    indexedDB.open('setara').onsuccess = ({ target }) => {
      const transaction = target.result.transaction('antrean', 'readwrite')
      transaction.objectStore('antrean').put(${JSON.stringify({ url: base + path, body })})
      transaction.oncomplete = () => resolve(true)
    }
  })`)
  await page.goto(base)
}

test('a page of a long form is not kept and says so; its answers can be sent again', async () => {
  const page = await openDraft()
  const story = 'Atap "bocor" <b> $& &amp;\nsejak banjir'
  await page.goto(`${base}/usul/cara`)
  await page.fill('#cerita', story)
  await page.context().setOffline(true)
  for (let n = 0; n < 2; n++) {
    await submit(page)
    assert.equal(await page.innerText('h1'), AGAIN)
  }
  await assertFit(page, 'again')
  await waitForEmptyQueue(page)
  await page.context().setOffline(false)
  await submit(page)
  await page.goto(`${base}/usul/cara`)
  assert.equal((await page.inputValue('#cerita')).replace(/\s+/g, ' '), story.replace('\n', ' '))
  await page.context().close()
})

test('two requests for a visit open and wait offline, become two cases, show their tickets, and leave a draft open', async () => {
  const page = await openDraft()
  const before = await countUsulan()
  // a quick exit since the form was kept
  await page.context().addCookies([{ name: 'putaran', value: 'abcdef', url: base }])
  await page.context().setOffline(true)
  await fillVisit(page, '')
  await page.click('main form button')
  assert.equal(await page.getAttribute(':focus', 'name'), 'nama_lengkap')
  for (const nama of ['Painem', 'Wagiyo']) {
    await fillVisit(page, nama)
    await submit(page)
    assert.equal(await page.innerText('h1'), WAITS)
  }
  await assertFit(page, 'waits')
  assert.equal(await countUsulan(), before)
  await reconnect(page)
  await page.context().setOffline(true)
  await page.reload()
  for (const nama of ['Painem', 'Wagiyo']) {
    const notice = page.locator('[data-kiriman=tiket]', { hasText: nama })
    await notice.locator('summary').click()
    const [tiket = '', pin = ''] = await notice.locator('.kode').allInnerTexts()
    assert.ok(await openTicket(setara, tiket, pin), nama)
  }
  await assertFit(page, 'tickets')
  assert.equal(await countUsulan(), before + 2)
  await page.context().setOffline(false)
  await page.goto(`${base}/usul/periksa`)
  assert.match(await page.innerText('main'), /Sariyem/)
  await page.context().close()
})

test('a request whose village is unknown comes back with its answers, in the reader’s language', async () => {
  const page = await openInstalled()
  await page.goto(`${base}/en`)
  await page.evaluate(`(async () => { while (!(await caches.match('/en/kunjungi'))); })()`)
  await page.context().setOffline(true)
  await fillVisit(page, 'Tukinem', 'Xqzw', '/en/kunjungi')
  await submit(page)
  assert.match(await page.innerText('h1'), /^Waiting/)
  assert.match(await page.innerText('main'), /"Exit" does not cancel/)
  await reconnect(page, '/en')
  await submit(page, '[data-kiriman=diteruskan]')
  assert.equal(await page.inputValue('#nama_lengkap'), 'Tukinem')
  await page.fill('#desa', 'Pondok Rajeg')
  await submit(page)
  assert.equal(page.url(), `${base}/en/usul/tanda-terima`)
  await waitForEmptyQueue(page)
  await page.context().close()
})

test('a request that asks for secrecy or ticks violence is not kept, gives the helplines, and can be sent again', async () => {
  const page = await openInstalled()
  for (const value of ['sendiri', 'violence']) {
    await page.context().setOffline(true)
    await fillVisit(page, 'Melati')
    await page.check(`[value=${value}]`)
    await submit(page)
    assert.match(await page.innerText('main'), /Perlu dikirim lagi.*SAPA 129/s)
    await waitForEmptyQueue(page)
    await page.context().setOffline(false)
    await submit(page)
    assert.equal(page.url(), `${base}/usul/tanda-terima`)
  }
  await page.context().close()
})

test('what an earlier worker kept is still sent: half a form is called unfinished, a whole one leads to its ticket', async () => {
  const page = await openDraft()
  await page.goto(`${base}/usul/periksa`)
  await keepAsBefore(page, '/usul/nama', 'nama_lengkap=Suminah')
  await page.click('[data-kiriman=separuh] a')
  await page.getByText('Suminah').waitFor()
  await keepAsBefore(page, '/usul/kirim', '')
  await page.click('[data-kiriman=selesai] a')
  await page.waitForURL('**/usul/tanda-terima')
  await page.context().clearCookies()
  await keepAsBefore(page, '/usul/nama', 'nama_lengkap=Suminah')
  await page.locator('[data-kiriman=ditolak]').waitFor()
  assert.equal(await page.locator('[data-kiriman=separuh]').count(), 0)
  await page.context().close()
})

test('when the storage is full, the page does not say that the form is kept', async () => {
  const page = await openInstalled()
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Storage.overrideQuotaForOrigin', { origin: base, [BYTES_ALLOWED]: 1 })
  await page.context().setOffline(true)
  assert.equal(await sendBukti(page, randomBytes(50_000).toString('hex')), AGAIN)
  await devtools.send('Storage.overrideQuotaForOrigin', { origin: base })
  await page.context().close()
})

test('a kept form that the server refuses stays, with its text, until the reader deletes it', async () => {
  const page = await openInstalled()
  await page.context().setOffline(true)
  assert.equal(await sendBukti(page, 'Saya merawat dua cucu.'), WAITS)
  await reconnect(page)
  const refused = page.locator('[data-kiriman=ditolak]')
  for (const path of ['/bantuan', '/en/bantuan']) {
    await page.goto(base + path)
    assert.match((await refused.textContent()) ?? '', /Saya merawat dua cucu\./)
  }
  await refused.getByRole('button', { name: 'Delete from this telephone' }).click()
  await waitForEmptyQueue(page)
  await page.context().close()
})
