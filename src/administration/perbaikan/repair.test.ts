import assert from 'node:assert/strict'
import { after, beforeEach, test } from 'node:test'
import { createCase, readCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { fillForm } from '../../../test/support/acts/forms.ts'
import { tokenOf } from '../../../test/support/office-client.ts'
import { act, createCitizen, createRegency, DESA_LAIN, listCitizen } from '../../../test/support/regency.ts'
import { createRegistryApp } from '../../../test/support/records/registry.ts'
import { BIT } from '../../intake/impor/read/values/codes.ts'
import { recordAnomaliBulk } from '../../intake/impor/check/record-anomali.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import { openRujukan } from '../../intake/rujukan/open-rujukan.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app, dukcapil, open } = createRegistryApp(regency)
beforeEach(() => dukcapil.clear())
after(async () => {
  await app.close()
  await testDb.close()
})

const BOARD = '/petugas/perbaiki'

let nomor = 0
/** Somebody whose proposal waits for a repair, because the civil registry writes the name in another way. */
async function createDiffering(nama: string, theirs: string) {
  const { perkara_id, warga } = await createCase(regency, nama, 'perlu_perbaikan')
  const nik = `320101570861${String(++nomor).padStart(4, '0')}`
  const said = {
    individu_id: warga.individu_id,
    sumber: 'desa',
    tanggal_sumber: '2026-11-01',
    fakta: { nik },
  }
  await act(regency, 'sistem', (a) => changeIndividu(a, said))
  const data = { nama_lengkap: theirs, tanggal_lahir: '1961-08-17', jenis_kelamin: 'P' } as const
  dukcapil.set(nik, { keadaan: 'aktif', data: { ...data, no_kk: null, nama_ibu_kandung: null } })
  return { perkara_id, url: `${BOARD}/${warga.individu_id}`, individu_id: warga.individu_id }
}

async function countFindings(perkara_id: string) {
  const { rows } = await testDb.owner.query(
    'select status, count(*)::int as n from anomali where perkara_id = $1 group by 1 order by 1',
    [perkara_id],
  )
  return rows
}

test('one board for proposals that wait, people without NIK and findings of imports, by kind and owner', async () => {
  await createDiffering('Wa Ode Siti', 'WA ODE SITTI')
  const { individu_id } = await createCitizen(regency, 'Petrus Wenda')
  await act(regency, 'sistem', (a) =>
    openRujukan.take(a, [{ perkara_id: individu_id, peristiwa_id: individu_id, ke: 'dibuka', individu_id }]),
  )
  const { perkara_id } = await createCase(regency, 'Made Sudarsana', 'diajukan')
  await act(regency, 'sistem', (a) =>
    recordAnomaliBulk(a, [{ perkara_id, kode_kabkota: '3201', mask: BIT.A15 | BIT.TANPA_NIK }]),
  )
  const all = await open('rina', BOARD)
  for (const nama of ['Wa Ode Siti', 'Petrus Wenda', 'Made Sudarsana']) assert.ok(all.includes(nama), nama)
  for (const chip of ['Usulan tertahan 1', 'Tanpa NIK 1', 'Isian keliru 1', 'operator desa 3'])
    assert.ok(all.includes(chip), chip)
  const some = await open('sri', `${BOARD}?macam=anomali`)
  assert.ok(some.includes('Made Sudarsana') && !some.includes('Petrus Wenda'))
  assert.match(some, /Nama ibu kandung/)
  assert.match(await open('mimin', BOARD), /Tidak ada yang perlu diperbaiki/, 'another village')
  const { rowCount } = await testDb.owner.query(
    `select from audit where jenis = 'individu.open' and subject_id = $1`,
    [individu_id],
  )
  assert.equal(rowCount, 1, 'the person can read who saw the name')
})

test('what is late is counted, and shown alone', async () => {
  const { rows } = await testDb.owner.query(
    'select tenggat from perkara where tenggat is not null order by 1 limit 1',
  )
  await testDb.setJam(new Date(rows[0].tenggat.getTime() - 1).toISOString())
  assert.match(await open('rina', `${BOARD}?umur=terlambat`), /Tidak ada yang perlu diperbaiki/)
  await testDb.setJam(rows[0].tenggat.toISOString())
  assert.match(await open('rina', `${BOARD}?umur=terlambat`), /Terlambat 1/)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('both sides stand beside each other; corrected here, it is checked at once and the proposal goes on', async () => {
  const { perkara_id, url, individu_id } = await createDiffering('Siti Aminah', 'SITI AMINAH LESTARI')
  const leads = async () => (await open('rina', url)).includes(`openKelayakan?individu_id=${individu_id}`)
  assert.equal(await leads(), false, 'who is not listed can lose nothing')
  await listCitizen(regency, individu_id, '2026-10')
  assert.equal(await leads(), true)
  const page = await open('rina', url)
  assert.match(page, /class="differs"[^]*?Nama lengkap[^]*?SITI AMINAH LESTARI[^]*?beda/)
  assert.match(page, /17 Agustus 1961[^]*?sama/)
  const wrong = await fillForm(app, 'rina', url, [['nama_lengkap', 'Siti Aminah Lestariana']])
  assert.equal(wrong.headers.location, `${url}?masih=ya`)
  assert.equal((await readCase(regency, perkara_id)).status, 'perlu_perbaikan')
  const followed = await open('rina', `${url}?samakan=ya`)
  assert.match(followed, /value="SITI AMINAH LESTARI"/)
  const right = await fillForm(app, 'rina', url, [['nama_lengkap', 'SITI AMINAH LESTARI']])
  assert.equal(right.headers.location, `${BOARD}?beres=ya`)
  assert.equal((await readCase(regency, perkara_id)).status, 'padan')
})

test('when the civil registry is down, the correction is kept and the page says so', async () => {
  const { url, individu_id } = await createDiffering('Paijah', 'PAIJEM')
  dukcapil.clear()
  const sent = await fillForm(app, 'rina', url, [['nama_lengkap', 'Paijem']])
  assert.equal(sent.headers.location, `${url}?masih=ya`)
  const page = await open('rina', url)
  assert.match(page, /value="Paijem"/)
  assert.match(page, /Dukcapil belum menjawab/)
  const { rows } = await testDb.owner.query('select versi from individu where individu_id = $1', [
    individu_id,
  ])
  assert.deepEqual(rows, [{ versi: 3 }])
})

test('a finding ends when its rule no longer finds it, or when an officer says that it is right', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Ketut Sudiarta', 'daftar_awal')
  const mask = BIT.A15 | BIT.A10
  await act(regency, 'sistem', (a) => recordAnomaliBulk(a, [{ perkara_id, kode_kabkota: '3201', mask }]))
  const url = `${BOARD}/${warga.individu_id}`
  await fillForm(app, 'rina', url, [['nama_ibu_kandung', 'IBU']])
  assert.deepEqual(await countFindings(perkara_id), [{ status: 'terbuka', n: 2 }], 'still no name')
  await fillForm(app, 'rina', url, [['nama_ibu_kandung', 'Ni Luh Sari']])
  assert.deepEqual(await countFindings(perkara_id), [
    { status: 'diperbaiki', n: 1 },
    { status: 'terbuka', n: 1 },
  ])
  await fillForm(app, 'rina', url, [['sudah_benar', 'A10']])
  assert.deepEqual(await countFindings(perkara_id), [
    { status: 'dijelaskan', n: 1 },
    { status: 'diperbaiki', n: 1 },
  ])
  assert.equal((await readCase(regency, perkara_id)).status, 'daftar_awal', 'a finding never stops a case')
})

test('without anything to mend, the village office can’t change who somebody is; nor can another village', async () => {
  const { individu_id } = await createCitizen(regency, 'Joko Susilo')
  const send = (who: 'rina' | 'mimin', id: string) => {
    const headers = { cookie: `petugas=${tokenOf(who)}`, accept: 'text/html', origin: 'http://localhost:80' }
    const payload = { peristiwa_id: id, nama_lengkap: 'Joko Widodo' }
    return app.inject({ method: 'POST', url: `${BOARD}/${id}`, headers, payload })
  }
  const headers = { cookie: `petugas=${tokenOf('rina')}`, accept: 'text/html' }
  const opened = await app.inject({ url: `${BOARD}/${individu_id}`, headers })
  assert.equal(opened.statusCode, 409)
  assert.doesNotMatch(opened.body, /Joko/)
  const refused = await send('rina', individu_id)
  assert.equal(refused.statusCode, 409)
  assert.match(refused.body, /Tidak ada lagi yang perlu diperbaiki/)
  const elsewhere = await createCitizen(regency, 'Orang Karadenan', DESA_LAIN)
  assert.equal((await send('rina', elsewhere.individu_id)).statusCode, 404)
  const { rows } = await testDb.owner.query('select versi from individu where individu_id = $1', [
    individu_id,
  ])
  assert.deepEqual(rows, [{ versi: 1 }])
})
