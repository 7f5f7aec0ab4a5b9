import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { openCase } from '../support/browser.ts'
import { createCase } from '../support/cases.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { openPublicLog, writeEntries } from '../support/aid/public-log.ts'
import { createRegency } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'

test("the QR code's page checks a promise and a proof, also saved and offline, and refuses a damaged one", async (t) => {
  const testDb = await createTestDatabase()
  const regency = await createRegency(testDb)
  const log = await openPublicLog(regency, 64)
  const { app } = createWholeApp(regency)
  const address = await app.listen({ host: '127.0.0.1', port: 0 })
  const folder = mkdtempSync(join(tmpdir(), 'setara-bukti-'))
  const browser = await openChromium()
  t.after(async () => {
    await browser.close()
    await Promise.all([log.close(), app.close()])
    await testDb.close()
    rmSync(folder, { recursive: true })
  })
  await log.sequence()
  const made = await createCase(regency, 'Bu Sariyem', 'diajukan')
  const context = await browser.newContext({ serviceWorkers: 'block', viewport: { width: 320, height: 640 } })
  const page = await context.newPage()
  const said = (name: string) => page.getByRole('heading', { name, exact: true }).waitFor()
  const readLink = async () =>
    /href="(\/en\/bukti#[^"]+)"/.exec((await openCase(app, made, '/en/kasus')).body)?.[1] ?? assert.fail()

  const promised = await readLink()
  await page.goto(address + promised)
  await said('The promise is valid')
  await page.goto(address + promised.replace(/\.\d/, '.9'))
  await said('The proof is not valid')
  await writeEntries(regency, 300)
  await log.sequence()
  for (const link of [promised, await readLink()]) {
    await page.goto('about:blank')
    await page.goto(address + link)
    await said('The proof is valid')
  }
  assert.ok((await page.getByRole('status').innerText()).replaceAll(' ', '').includes(made.tiket))
  const href = await page.getByRole('link', { name: 'Save this proof' }).getAttribute('href')
  const proof = decodeURIComponent(href?.split(',')[1] ?? '')

  const { reader, sesi } = await openCase(app, made)
  const steps = (await reader.post('/kasus/catatan', { sesi })).body

  writeFileSync(join(folder, 'saved.html'), (await app.inject('/en/bukti')).body)
  await context.setOffline(true)
  for (const [file, verdict] of [
    [proof, 'The proof is valid'],
    [proof.replace(/index (\d+)/, (_, index) => `index ${Number(index) + 1}`), 'The proof is not valid'],
    [proof.slice(0, -20), 'The proof is not valid'],
    [steps, 'The proof is valid'],
    [steps.replace('submitUsulan', 'verifyUsulan'), 'The proof is not valid'],
    ['', 'The proof is not valid'],
  ] as const) {
    await page.goto(pathToFileURL(join(folder, 'saved.html')).href)
    await page.setInputFiles('#berkas', { name: 'bukti', mimeType: 'text/plain', buffer: Buffer.from(file) })
    await said(verdict)
  }
})
