import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase, readCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { createRegency } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

function mainOf(page: string): string {
  return /<main[^]*<\/main>/.exec(page)?.[0] ?? ''
}

function buttonOf(page: string): string | undefined {
  return /<button class="send">([^<]*)/.exec(mainOf(page))?.[1]
}

/** The names of the fields in which something is chosen. */
function chosenIn(page: string): string[] {
  const boxes = mainOf(page).matchAll(/<input[^>]* name="([^"]+)"[^>]* checked/g)
  const lists = mainOf(page).matchAll(/<select name="([^"]+)"(?:(?!<\/select>)[^])*? selected/g)
  return [...boxes, ...lists].map(([, name = '']) => name)
}

test('a form has its title once, and a button that says what it does', async () => {
  await createCase(regency, 'Bu Painem', 'terverifikasi_lapangan')
  const forms = [
    ['rina', 'desa/startUsulan', 'Usulkan seseorang', 'Kirim usulan'],
    ['budi', 'usulan/verifyUsulan', 'Verifikasi', 'Nyatakan layak yang ditandai'],
    ['agus', 'petugas/invitePetugas', 'Undang petugas', 'Undang petugas'],
    ['ratna', 'penetapan/determineMonth', 'Tetapkan bulan', 'Ajukan untuk disetujui: Tetapkan bulan'],
  ] as const
  for (const [who, path, title, button] of forms) {
    const { body } = await ask(who, 'GET', `/petugas/${path}`)
    const headings = [...mainOf(body).matchAll(/<h\d[^>]*>([^<]*)/g)].map(([, text]) => text)
    assert.deepEqual([headings, buttonOf(body)], [[title], button])
  }
})

test('a withdrawal is not chosen beforehand, also where it is the only step', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Slamet', 'layak')
  const { body } = await ask('rina', 'GET', `/petugas/kasus/${perkara_id}`)
  assert.equal(body.match(/type="radio"/g)?.length, 1)
  assert.deepEqual([chosenIn(body), buttonOf(body)], [[], 'Tarik usulan ini'])
})

test('a case sent without a step says so at the steps, keeps what was typed, and stays as it was', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Sumirah', 'terverifikasi_lapangan')
  const path = `/petugas/kasus/${perkara_id}`
  const sent = { peristiwa_id: uuidFrom('tanpa langkah'), [`${perkara_id}.bukti`]: 'Rumahnya baru dicat.' }
  const { statusCode, body } = await ask('budi', 'POST', path, sent)
  assert.equal(statusCode, 422)
  assert.match(body, /langkah-galat">Pilih satu langkah dulu[^]*Rumahnya baru dicat\.<\/textarea>/)
  assert.deepEqual([chosenIn(body), buttonOf(body)], [[], 'Jalankan langkah yang dipilih'])
  assert.equal((await readCase(regency, perkara_id)).status, 'terverifikasi_lapangan')
  const refusal = { ...sent, [`${perkara_id}.langkah`]: 'verifyUsulan.usul_tidak_layak' }
  assert.equal(buttonOf((await ask('budi', 'POST', path, refusal)).body), 'Usulkan tidak layak')
})

test('a list of cases has none marked, and sent so it asks for one', async () => {
  const path = '/petugas/usulan/verifyUsulan'
  assert.deepEqual(chosenIn((await ask('budi', 'GET', path)).body), [])
  const { body } = await ask('budi', 'POST', path, { peristiwa_id: uuidFrom('tanpa tanda') })
  assert.match(body, /href="#langkah"[^]*id="langkah">Tandai paling sedikit satu kasus dulu/)
})

test('the only signatory is not chosen on the form that ends their office', async () => {
  const signatory = { nama: 'Rahmat Hidayat', jabatan: 'kepala_daerah', dasar: 'Kepmendagri 131/2025' }
  const sent = { ...signatory, kode_kabkota: '3201', mulai: '2026-01-01', peristiwa_id: uuidFrom('bupati') }
  assert.equal(
    (await ask('agus', 'POST', '/petugas/penandatangan/recordPenandatangan', sent)).statusCode,
    303,
  )
  const { body } = await ask('agus', 'GET', '/petugas/penandatangan/endPenandatangan')
  assert.match(body, /<option[^>]*>Rahmat Hidayat/)
  assert.deepEqual(chosenIn(body), [])
})
