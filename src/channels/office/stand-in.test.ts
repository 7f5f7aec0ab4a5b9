import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { useLink } from '../../../test/support/accounts.ts'
import { createCase, meeting, sendOffice } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { send } from '../../../test/support/aid/ministry.ts'
import { createMitraApp, idOfMitra, IZIN, keyIn } from '../../../test/support/aid/mitra.ts'
import { navOf } from '../../../test/support/pages/menu.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import { createRegency, runWithout } from '../../../test/support/regency.ts'
import { DOKUMEN_SAMPLE } from '../../../test/support/acts/without.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { recordMitra, renewKunciMitra, stopMitra } from '../../benefits/mitra/record-mitra.ts'
import { decideDaftar } from '../../measures/published/daftar/decide-daftar.ts'
import { findSignedIn, openSession } from '../../core/petugas/session-store.ts'
import { recordMusyawarah } from '../../benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { appointAdmin } from '../../administration/kantor/petugas/appoint-admin.ts'
import { renewUndangan } from '../../administration/kantor/petugas/petugas-acts.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
const page = async (who: Parameters<typeof ask>[0], url: string) => (await ask(who, 'GET', url)).body

/** The pages that the menu leads to, as one text. */
async function offered(who: Parameters<typeof ask>[0]): Promise<string> {
  const entries = navOf(await page(who, '/petugas'))
  return (await Promise.all(entries.map(({ href }) => page(who, href)))).join('')
}

test('menus offer what stands in for a party only while it is absent, and nothing to its own officers', async () => {
  await runWithout(regency, [])
  assert.doesNotMatch(await offered('budi'), /href="\/petugas\/(mitra|admin|daftar|musyawarah)"/)
  assert.equal((await ask('budi', 'GET', '/petugas/musyawarah/recordIzinMusyawarah')).statusCode, 409)
  assert.match(await page('hendra', '/petugas/kantor'), /askKuota/)
  await runWithout(regency)
  const pages = await offered('budi')
  for (const noun of ['mitra', 'admin', 'daftar', 'musyawarah'])
    assert.ok(pages.includes(`href="/petugas/${noun}"`), noun)
  assert.doesNotMatch(await page('hendra', '/petugas/kantor'), /askKuota/)
  assert.match(await page('hendra', '/petugas/tugas?jenis=kejadian'), /openKejadian/)
  assert.doesNotMatch(await page('ratna', '/petugas'), /\/petugas\/(mitra|kuota|penetapan|kejadian)/)
})

test("the camat's note waits on the head's home page with its file, and then lets the village's list go on", async () => {
  await runWithout(regency)
  const { perkara_id } = await createCase(regency, 'Bu Sariyem', 'daftar_awal')
  const held = { ...meeting('tanpa kuorum'), hadir_perempuan: 1 }
  await sendOffice(regency, 'rina', recordMusyawarah, held)
  const musyawarah_id = held.peristiwa_id
  const agree = async () => {
    const sent = { peristiwa_id: uuidFrom('sepakat'), ke: 'daftar_akhir', musyawarah_id }
    return (await ask('rina', 'POST', `/api/v1/perkara/${perkara_id}/decideMusyawarah`, sent)).statusCode
  }
  const url = '/petugas/musyawarah/recordIzinMusyawarah'
  assert.ok((await page('budi', '/petugas/musyawarah')).includes(`${url}?musyawarah_id=${musyawarah_id}`))
  const peristiwa_id = uuidFrom('surat camat')
  const form = new FormData()
  const typed = { peristiwa_id, musyawarah_id, keterangan: 'Banjir menutup jalan.', ...DOKUMEN_SAMPLE }
  for (const [name, value] of Object.entries(typed)) form.set(name, value)
  form.set('berkas_dokumen', new Blob(['%PDF-1.4 surat camat']), 'surat.pdf')
  assert.equal((await ask('budi', 'POST', url, form)).headers.location, '/petugas/usul_tindakan')
  assert.equal(await agree(), 409)
  assert.match(await page('hendra', '/petugas'), /href="\/petugas\/usul_tindakan\?usul=/)
  assert.match(
    await page('hendra', '/petugas/usul_tindakan'),
    /Catat surat izin camat.*BA\/tanpa kuorum.*Banjir menutup jalan/s,
  )
  assert.equal(await page('hendra', `/petugas/dokumen/${peristiwa_id}`), '%PDF-1.4 surat camat')
  assert.equal((await ask('rina', 'GET', `/petugas/dokumen/${peristiwa_id}`)).statusCode, 403)
  await ask('hendra', 'POST', url, { peristiwa_id })
  assert.equal(await agree(), 200)
  assert.match(await page('rina', '/petugas/musyawarah'), /surat camat 470\/12\/2026/)
})

test('a regency admits a partner for itself only, changes none of the ministry, and can stop both', async () => {
  await runWithout(regency, [])
  const left = await idOfMitra(regency, 'dari-kementerian')
  await assert.rejects(send(regency, 'budi', recordMitra, IZIN), { code: 'perkara.peran_lain' })
  await runWithout(regency)
  for (const wilayah_mitra of ['Indonesia', '32', 'Kabupaten Bogor\n3271'])
    await assert.rejects(send(regency, 'budi', recordMitra, { ...IZIN, wilayah_mitra }), {
      fields: { wilayah_mitra: 'galat.wilayah_sendiri' },
    })
  const renew = { mitra_id: left, kunci_lama: 'sekarang' }
  await assert.rejects(send(regency, 'budi', renewKunciMitra, renew), { code: 'mitra.daerah_lain' })
  await send(regency, 'budi', recordMitra, IZIN)
  const headers = { authorization: `Bearer ${keyIn((await send(regency, 'hendra', recordMitra, IZIN))[0])}` }
  const mitraApp = createMitraApp(regency)
  const enter = async () => (await mitraApp.inject({ url: '/mitra/izin', headers })).statusCode
  assert.equal(await enter(), 200)
  const { rows } = await testDb.owner.query<{ mitra_id: string }>('select mitra_id from mitra')
  for (const { mitra_id } of rows)
    await send(regency, 'hendra', stopMitra, { mitra_id, sebab_henti: 'Berakhir.' })
  assert.equal(await enter(), 401)
  assert.equal((await page('hendra', '/petugas/mitra')).match(/>dihentikan</g)?.length, 2)
})

test('a head opens the lists of their own regency, and confirms nothing that the ministry proposed before it left', async () => {
  const open = { kode_kabkota: '3201', keadaan_daftar: 'terbuka', dasar: 'Perda 4/2026' }
  await runWithout(regency, [])
  await send(regency, 'ratna', decideDaftar, { ...open, dasar: 'SK 1/2026' })
  await runWithout(regency)
  await assert.rejects(send(regency, 'hendra', decideDaftar, { ...open, dasar: 'SK 1/2026' }), {
    code: 'perkara.tanpa_paraf',
  })
  await assert.rejects(send(regency, 'budi', decideDaftar, { ...open, kode_kabkota: '3271' }), {
    code: 'sesi.peran_salah',
  })
  for (const who of ['budi', 'hendra'] as const) await send(regency, who, decideDaftar, open)
  assert.match(await page('hendra', '/petugas/daftar'), /terbuka, menurut Perda 4\/2026/)
})

test('a second administrator is somebody who has a key, and has the role by that key', async () => {
  await runWithout(regency)
  const admin_id = regency.petugas.dewi
  const proposed = { admin_id, dasar: 'SK 3/2026' }
  await assert.rejects(send(regency, 'budi', appointAdmin, proposed), {
    fields: { admin_id: 'galat.calon_admin' },
  })
  const [invited] = await send(regency, 'agus', renewUndangan, { petugas_id: admin_id })
  await useLink(regency, app, JSON.stringify(invited))
  await testDb.setJam('2026-11-10T10:00:00+07:00')
  for (const who of ['budi', 'hendra', 'hendra'] as const) await send(regency, who, appointAdmin, proposed)
  assert.match(await page('hendra', '/petugas/admin'), /agus.*dewi/s)
  const { rows } = await testDb.owner.query('select kunci_id from petugas_kunci where petugas_id = $1', [
    admin_id,
  ])
  const begun = await openSession(testDb.db, rows[0], { perangkat: 'Uji', perangkat_hash: null })
  assert.deepEqual((await findSignedIn(testDb.db, begun?.session ?? ''))?.roles, [
    'petugas_lapangan',
    'admin_kabkota',
  ])
})
