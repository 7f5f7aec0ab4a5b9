import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import type { Browser, Page } from 'playwright-core'
import { BACK_PATH } from '../../src/core/petugas/akun-instansi.ts'
import { inviteOfficer, undanganPath } from '../../src/core/petugas/undangan-store.ts'
import { Agency } from '../support/outside/agency.ts'
import { findPort } from '../support/outside/authenticator.ts'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase, type TestDatabase } from '../support/database.ts'
import { act, createRegency, type Regency } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'

let testDb: TestDatabase
let regency: Regency
let agency: Agency
let app: FastifyInstance
let browser: Browser
let page: Page
let base: string
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  await testDb.setJam(null)
  const port = await findPort()
  base = `http://localhost:${port}`
  agency = await Agency.open(base + BACK_PATH)
  ;({ app } = createWholeApp(regency, 'nyata', {
    ...{ SETARA_PORT: String(port), SETARA_OIDC_NAMA: 'Kemensos' },
    ...{ SETARA_OIDC_PENERBIT: agency.issuer, SETARA_OIDC_RAHASIA: 'rahasia-uji' },
  }))
  await app.listen({ port, host: '127.0.0.1' })
  browser = await openChromium()
})
after(async () => {
  await browser?.close()
  await app?.close()
  agency?.close()
  await testDb?.close()
})

for (const javaScriptEnabled of [false, true])
  test(`one press leads to the agency and back into the office, ${javaScriptEnabled ? 'with' : 'without'} scripts`, async () => {
    const nama = javaScriptEnabled ? 'rina' : 'budi'
    const { [nama]: petugas_id } = regency.petugas
    const kode = await act(regency, 'sistem', (a) => inviteOfficer(a, { petugas_id }))
    agency.login = { akun: `nip-${nama}`, amr: ['mfa'] }
    const context = await browser.newContext({
      javaScriptEnabled,
      bypassCSP: javaScriptEnabled,
      viewport: { width: 320, height: 700 },
    })
    page = await context.newPage()
    await page.goto(base + undanganPath(kode))
    if (javaScriptEnabled) await assertFit(page, page.url())
    await page.click('text=Masuk dengan akun Kemensos')
    await page.waitForURL(`${base}/petugas`)
    assert.match(await page.innerText('header'), new RegExp(nama))
    await page.goto(`${base}/petugas/masuk/lagi`)
    await page.click('text=Masuk dengan akun Kemensos')
    await page.waitForURL(`${base}/petugas`)
    await context.close()
  })
