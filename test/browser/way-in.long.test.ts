import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { addressOf, BAHASA } from '../../src/platform/lib/words/words.ts'
import { storeEarlier } from '../support/aid/catatan-bantuan.ts'
import { payFive } from '../support/records/family-of-five.ts'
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

const SCREEN = { width: 360, height: 740 }
const ordinary = await createPaid(regency, 'Biasa')
await payFive(regency, ordinary, 'PKH', ['dibayar'])
await storeEarlier(
  regency,
  (['Bapak', 'Ibu', 'Sulung', 'Tengah', 'Bayi'] as const).map((relative) => ({
    kepesertaan_id: randomUUID(),
    program: 'PBI',
    status: 'ikut',
    sumber: 'siks',
    tanggal_sumber: '2026-10-01',
    individu_id: ordinary.of(relative),
    keluarga_id: null,
    kode_kabkota: '3201',
  })),
)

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

async function issueKey(key: 'card' | 'ticket'): Promise<{ tiket: string; pin: string }> {
  const input = { peristiwa_id: randomUUID(), individu_id: ordinary.of('Ibu') }
  const ask = createOfficeClient(regency)
  const path = `/api/v1/perkara/${randomUUID()}`
  const issued = await (key === 'card'
    ? ask('rina', 'POST', `${path}/issueKartu`, input)
    : ask('budi', 'POST', `${path}/openAkses`, { ...input, dikenal: 'KTP-nya dilihat.' }))
  return issued.json().hasil
}

/** With Android's font. */
async function openAid({ tiket, pin }: { tiket: string; pin: string }, path = '/kasus'): Promise<Page> {
  const page = await browser.newPage({ viewport: SCREEN, serviceWorkers: 'block', bypassCSP: true })
  await page.goto(address + path)
  await page.fill('[name="tiket"]', tiket)
  await page.fill('[name="pin"]', pin)
  await press(page, 'main form button')
  await page.addStyleTag({ content: '* { font-family: Roboto !important }' })
  return page
}

test('PKH, food aid and insurance fit one screen of 360 px, with a card or a ticket, in every language', async () => {
  const below: string[] = []
  for (const key of ['card', 'ticket'] as const) {
    const ticket = await issueKey(key)
    for (const bahasa of BAHASA) {
      const page = await openAid(ticket, addressOf(bahasa, '/kasus'))
      for (const program of ['PKH', 'BPNT', 'PBI'])
        assert.ok(await page.isVisible(`#saya #bantuan-${program}`))
      const { y, height } = (await page.locator('main > details').last().boundingBox()) ?? assert.fail()
      if (y + height > SCREEN.height) below.push(`${key} ${bahasa} ${Math.round(y + height)}`)
      await page.close()
    }
  }
  assert.deepEqual(below, [])
})

test('"I did not get it" asks first, and a card sends nobody to collect', async () => {
  const page = await openAid(await issueKey('card'))
  assert.match(await page.innerText('#saya'), /^(?![^]*(Ambil uangnya|Bawa KTP))[^]*Terima uangnya/)
  assert.equal(await page.locator('form[action="/kasus/lapor"] button:visible').count(), 0)
  await page.click('#saya summary:text-is("Saya tidak menerimanya")')
  assert.match(await page.innerText('#saya'), /Kirim laporan ini ke Dinas Sosial\?/)
  await press(page, '#saya button:has-text("Ya, laporkan: Sembako, November 2026")')
  assert.ok(await page.isVisible('.govuk-notification-banner--success'))
  await page.close()
})
