import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { createServer } from 'node:http'
import { once } from 'node:events'
import { after, test, type TestContext } from 'node:test'
import { tileRoutes } from '../../src/platform/http/tiles.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { insertBatas } from '../../src/measures/peta/batas-store.ts'
import { pageRoutes } from '../../src/channels/lapangan/page-routes.ts'
import { GENERATED, generateBatas, generateTitik } from '../../src/demo/simulasi/generate-batas.ts'
import { createOfficeDeps } from '../../src/main/assembly/office.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { createWaitingFamily } from '../support/field/lapangan.ts'
import { createOfficeApp, createOfficeClient, tokenOf } from '../support/office-client.ts'
import { act, createRegency, DESA } from '../support/regency.ts'
import { assertFit } from '../support/axe.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const browser = await openChromium()
after(async () => {
  await browser.close()
  await testDb.close()
})
await act(regency, 'sistem', (a) =>
  insertBatas(
    a,
    generateBatas(['3201']).filter(({ kode }) => kode.length === 10 && kode.startsWith(DESA.slice(0, 6))),
    GENERATED,
  ),
)
const { members } = await createWaitingFamily(regency, ['Bu <b>Sariyem', 'Joko'])
await recordVisit(members[1]?.perkara_id, generateTitik(DESA, 'rumah'))
const far = await createWaitingFamily(regency, ['Pak Jauh'])
await recordVisit(far.members[0]?.perkara_id, '-2.500, 140.700')

async function recordVisit(perkara_id: string | undefined, titik: string): Promise<void> {
  const url = `/api/v1/perkara/${perkara_id}/recordVerifikasiLapangan`
  const { statusCode } = await createOfficeClient(regency)('asep', 'POST', url, {
    peristiwa_id: randomUUID(),
    hasil: 'ditemui',
    kunjungan: [{ tanggal: '2026-11-10', cara: 'kunjungan' }],
    bukti: 'Ibunya sedang di sawah.',
    titik,
  })
  assert.equal(statusCode, 200)
}

/** Closes with the test, also when the page fails to open. */
async function openMap(t: TestContext, alamat: string) {
  const app = createOfficeApp(
    tileRoutes({ alamat, sumber: '<i>Dinas Peta' }),
    pageRoutes(createOfficeDeps(regency.setara, loadWilayah())),
  )
  const base = await app.listen({ port: 0, host: '127.0.0.1' })
  const context = await browser.newContext({ viewport: { width: 320, height: 640 } })
  t.after(async () => {
    await context.close()
    // the tab in which axe runs has a connection too
    app.server.closeAllConnections()
    await app.close()
  })
  // on a busy machine any step can take longer than Playwright's 30 seconds
  context.setDefaultTimeout(0)
  await context.addCookies([{ name: 'petugas', value: tokenOf('asep'), url: base }])
  const page = await context.newPage()
  const origins = new Set<string>()
  page.on('request', (request) => origins.add(new URL(request.url()).origin))
  // the script asks for this when it has drawn the map
  const drawn = page.waitForEvent('requestfinished', (request) => request.url().endsWith('/ubin.json'))
  await Promise.all([drawn, page.goto(`${base}/petugas/peta/${DESA}`)])
  return { app, base, page, origins }
}

test('Leaflet draws the village at full size beside a stray point, names the places, and asks no other server', async (t) => {
  const { base, page, origins } = await openMap(t, '')
  const measure = async (): Promise<number> => {
    const { width = 0, height = 0 } = (await page.locator('.peta__batas').boundingBox()) ?? {}
    return Math.max(width, height)
  }
  assert.ok((await measure()) > 180)
  const names = await page.locator('.leaflet-tooltip').allTextContents()
  for (const nama of ['Pondok Rajeg', 'Cirimekar', 'Bu <b>Sariyem']) assert.ok(names.includes(nama), nama)
  await assertFit(page, 'the map of a village')
  await page.locator('.peta__menunggu').click()
  assert.equal(await page.locator('.leaflet-popup a').textContent(), 'Bu <b>Sariyem')
  await page.getByRole('button', { name: 'Tampilkan juga yang jauh' }).press('Enter')
  assert.ok((await measure()) < 10)
  assert.deepEqual([...origins], [base])
})

test('the tile server that the operator names is asked, learns no page, and only officers’ pages may load from it', async (t) => {
  const tiles = createServer((_request, response) => response.end()).listen(0, '127.0.0.1')
  t.after(() => tiles.close().closeAllConnections())
  await once(tiles, 'listening')
  const asked = once(tiles, 'request')
  const address = tiles.address()
  const origin = `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`
  const { app, base, page } = await openMap(t, `${origin}/{z}/{x}/{y}.png`)
  const [{ headers }] = await asked
  assert.equal(headers.referer, `${base}/`)
  assert.equal(await page.locator('.leaflet-control-attribution').textContent(), '<i>Dinas Peta')
  assert.ok(!String((await app.inject('/angka')).headers['content-security-policy']).includes(origin))
})
