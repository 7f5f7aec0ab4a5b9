import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, test } from 'node:test'
import { confirmAccount } from '../../src/core/petugas/petugas-command.ts'
import { inviteOfficer, undanganPath } from '../../src/core/petugas/undangan-store.ts'
import { addAuthenticator, findPort } from '../support/outside/authenticator.ts'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { readSheets } from '../support/files/read-sheets.ts'
import { act, createCitizen, createRegency } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const port = await findPort()
const { app, whole } = createWholeApp(regency, 'nyata', { SETARA_PORT: String(port) })
await app.listen({ port, host: '127.0.0.1' })
const base = `http://localhost:${port}`
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

test('a village operator goes from a list to its file: columns, purpose, passkey, download', async () => {
  await createCitizen(regency, 'Bu Sariyem')
  const page = await browser.newPage({ bypassCSP: true })
  await addAuthenticator(page)
  const { rina: petugas_id } = regency.petugas
  await page.goto(base + undanganPath(await act(regency, 'agus', (a) => inviteOfficer(a, { petugas_id }))))
  await page.click('text=Buat kunci sandi di perangkat ini')
  await page.waitForURL(`${base}/petugas`)
  await confirmAccount(whole, petugas_id)

  await page.goto(`${base}/petugas/bnba?unit=keluarga&desil=tidak_diketahui`)
  await page.click('text=Unduh Excel')
  await assertFit(page, 'the form')
  await page.selectOption('#keperluan_bnba', 'berkas_kunjungan')
  for (const key of ['nik', 'no_kk', 'alamat', 'kecamatan', 'desil', 'bantuan'])
    await page.uncheck(`[value=${key}]`)
  await page.click('button.send')
  await page.waitForSelector('[data-kunci]')
  assert.match(await page.innerText('main'), /Keluarga di Pondok Rajeg[\s\S]*Kunjungan petugas/)
  assert.equal((await testDb.owner.query('select from unduhan')).rowCount, 0)
  await page.click('button.send')
  await page.waitForURL(`${base}/petugas/unduhan`)
  await assertFit(page, 'the files')
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('text=Unduh Excel')])
  const { Daftar: list } = await readSheets(await readFile(await download.path()))
  assert.deepEqual(list?.[1], ['Bu Sariyem', '1', 'Pondok Rajeg'])
})
