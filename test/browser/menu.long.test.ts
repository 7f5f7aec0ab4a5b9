import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { openEveryRole } from '../support/pages/menu.ts'
import { runWithout } from '../support/regency.ts'

const browser = await openChromium()
after(() => browser.close())
const { regency, app, tokens } = await openEveryRole()
const baseURL = await app.listen({ host: '127.0.0.1', port: 0 })
// here a verifikator has the most pages
await runWithout(regency)

for (const width of [1366, 320])
  test(`at ${width} px the whole menu is in view, and a task is found from the box`, async () => {
    const page = await browser.newPage({ baseURL, viewport: { width, height: 640 } })
    await page
      .context()
      .addCookies([{ name: 'petugas', value: tokens.get('verifikator') ?? '', url: baseURL }])
    await page.goto('/petugas')
    await page.locator('.menu-button > summary').press('Enter')
    assert.equal(await page.locator('.menu-button a').first().isVisible(), true)
    await page.keyboard.press('Escape')
    assert.equal(await page.locator('.menu-button a').first().isVisible(), false)
    await page.getByRole('link', { name: 'Warga', exact: true }).click()
    await page.getByRole('link', { name: 'Pemadanan lewat berkas' }).click()
    await page.waitForURL('/petugas/pemadanan')
    const entries = await page.locator('.menu a').all()
    assert.equal(entries.length, 7)
    for (const entry of entries) {
      const box = await entry.boundingBox()
      assert.ok(box && box.x >= 0 && box.x + box.width <= width, await entry.innerText())
    }
    assert.equal(await page.locator('.menu a > svg > *').first().isVisible(), true)
    const menu = await page.locator('.menu').boundingBox()
    assert.equal(menu && menu.y + menu.height === 640, width === 320, 'a bar at the bottom of a telephone')
    const fonts = await page.evaluate('document.fonts.ready.then((all) => [...all].map((one) => one.status))')
    assert.deepEqual(fonts, ['loaded'])
    assert.equal(await page.locator('.menu [aria-current]').innerText(), 'Warga')
    await assertFit(page, 'menu')
    await page.fill('.find input', 'data dobel')
    await page.keyboard.press('Enter')
    await page.locator('#tugas').waitFor()
    await assertFit(page, 'tugas')
    await page.locator('#tugas a').first().click()
    await page.waitForURL('/petugas/telaah')
    await page.close()
  })
