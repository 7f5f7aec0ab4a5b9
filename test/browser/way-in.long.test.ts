import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { assertHtmlFits, overflowPx } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { createPaid, openSiteWithSms } from '../support/citizen/way-in.ts'

const browser = await openChromium()
after(() => browser.close())
const { regency, app, deliver } = await openSiteWithSms()
const address = await app.listen({ host: '127.0.0.1', port: 0 })
const family = await createPaid(regency, 'Sumarni', '081200000001')
const viewport = { width: 320, height: 568 }

async function openFront(): Promise<Page> {
  const page = await (await browser.newContext({ viewport, javaScriptEnabled: false })).newPage()
  await page.goto(address)
  await press(page, 'main a[href="/bantuan-saya"]')
  return page
}

async function press(page: Page, selector: string): Promise<void> {
  await Promise.all([page.waitForEvent('load'), page.locator(selector).first().click()])
  assert.ok((await overflowPx(page)) <= 0, page.url())
}

async function assertPaid(page: Page, payment: RegExp): Promise<void> {
  assert.equal(await page.locator('h1').innerText(), 'Bantuan saya')
  assert.match(await page.locator('#saya').innerText(), payment)
  await page.context().close()
}

test('at 320 px without scripts, a recipient who never proposed gets from the front page to her payments by a code', async () => {
  const page = await openFront()
  const ways = await page.content()
  await press(page, 'main a[href="/cek"]')
  await page.fill('[name="cari"]', 'Pondok Rajeg Cibinong')
  await press(page, 'form:has([name="cari"]) button')
  const village = page.locator('main [type=radio][name="wilayah"]')
  if ((await village.count()) > 0) {
    await village.first().check()
    await press(page, 'form:has([name="wilayah"]) button')
  }
  for (const [name, value] of Object.entries({
    nama_lengkap: 'ibu sumarni',
    hari: '2',
    bulan: '5',
    tahun: '1984',
  }))
    await page.fill(`main [name="${name}"]:visible`, value)
  await press(page, 'form:has([name="hari"]) button')
  await press(page, 'form[action="/kasus/kode"] button')
  const asking = await page.content()
  await page.fill('[name="kode"]', (await deliver())[0]?.kode ?? '')
  await press(page, 'main form button')
  await assertPaid(page, /November 2026( sudah dibayar)?\s+Rp600\.000/)

  // axe needs scripts
  const desk = await (await browser.newContext({ viewport })).newPage()
  await desk.goto(address)
  await assertHtmlFits(desk, ways, 'the ways in', 'main')
  await assertHtmlFits(desk, asking, 'the code', 'main')
})

test('and with what her household’s card says, typed', async () => {
  const input = { peristiwa_id: randomUUID(), individu_id: family.of('Bapak') }
  const issued = await createOfficeClient(regency)(
    'rina',
    'POST',
    `/api/v1/perkara/${randomUUID()}/issueKartu`,
    input,
  )
  const page = await openFront()
  for (const name of ['tiket', 'pin'])
    await page.fill(`[name="${name}"]`, issued.json().hasil[name].toLowerCase())
  await press(page, 'main form button')
  await assertPaid(page, /Sembako[^]*Ada pembayaran untuk November 2026/)
})
