import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { addressOf, BAHASA } from '../../src/platform/lib/words/words.ts'
import { openChromium } from '../support/chromium.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { createTestDatabase } from '../support/database.ts'
import { createRegency } from '../support/regency.ts'
import { fillForms, FORM_STEPS, useCookies } from './states.ts'

const testDb = await createTestDatabase()
const app = createSampleApp({ setara: (await createRegency(testDb)).setara })
const base = await app.listen({ port: 0 })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

const SCREEN = { width: 360, height: 640 }
const FIELD_PX = 44
/** A complaint begins with a page that asks nothing: it says who will read it. */
const STEPS = FORM_STEPS.filter((path) => path !== '/aduan')
const OTHERS = [
  '/kunjungi',
  '/cek',
  '/cek?wilayah=3201011003',
  '/kasus',
  '/usul/lanjut',
  '/usul/tempat?ganti=ya',
  '/usul?untuk=diri&minta=perubahan',
  '/usul?keliru=pindah',
]

test('at 360 px every step shows a field, or else its button, on its first screen, in every language', async () => {
  const context = await browser.newContext({ viewport: SCREEN, serviceWorkers: 'block' })
  await useCookies(context, base, (await fillForms(app)).cookieHeader())
  const page = await context.newPage()
  const below: string[] = []
  for (const bahasa of BAHASA)
    for (const path of [...STEPS, ...OTHERS]) {
      await page.goto(base + addressOf(bahasa, path))
      // of a long field, its first line
      const bottom: number =
        await page.evaluate(`[...document.querySelectorAll('main form :is(input, select, textarea, button)')]
        .find((field) => field.checkVisibility()).getBoundingClientRect().top + ${FIELD_PX}`)
      if (bottom > SCREEN.height) below.push(`${page.url().slice(base.length)} ${Math.round(bottom)}`)
    }
  assert.ok(below.length === 0, below.join(', '))
})
