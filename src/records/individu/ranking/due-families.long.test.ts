import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { act, createCitizen, createRegency, DESA, listCitizen } from '../../../../test/support/regency.ts'
import { submitUsulan } from '../../../intake/usulan/submit-usulan.ts'
import { createPenerima } from '../../../../test/support/aid/recipients.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { tellKematian } from '../../padan/kematian/settle-kematian.ts'
import { recordKunjungan } from '../../../benefits/kelayakan/record-kunjungan.ts'
import { assignFamilies } from '../keluarga/assign-families.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { findFamilies } from './due-families.ts'
import { reportKelahiran } from '../events/family-events.ts'
import { recordKehamilan } from '../events/life-events.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

/** A person who was last checked on this day, by this source. */
async function checked(nama: string, hari: string, sumber = 'warga') {
  const warga = await createCitizen(regency, nama)
  await testDb.owner.query('update individu set tanggal_sumber = $1, sumber = $2 where individu_id = $3', [
    ...[hari, sumber, warga.individu_id],
  ])
  return warga
}
const stateOf = async (keluarga_id: string) =>
  (await act(regency, 'rina', (a) => findFamilies(a, DESA))).find((one) => one.keluarga_id === keluarga_id)

test('data are old after two years, and not a day before; a file that was imported checks nobody', async () => {
  const old = await checked('Bu Lama', '2024-11-09')
  const fresh = await checked('Bu Baru', '2024-11-10')
  const file = await checked('Bu Berkas', '2026-11-01', 'impor')
  assert.deepEqual(
    [await stateOf(old.keluarga_id), await stateOf(fresh.keluarga_id), await stateOf(file.keluarga_id)].map(
      (one) => one?.stale,
    ),
    [1, 0, 1],
  )
})

/** The first visit that the act's own form offers. */
async function findOffered(): Promise<string | undefined> {
  const { body } = await ask('asep', 'GET', '/petugas/kunjungan/recordKunjungan')
  return /(?<!peristiwa_id" )value="([0-9a-f-]{36})"/.exec(body)?.[1]
}

test('a birth that was expected puts the family on the list on that day, and once more two weeks after; the visitor reads what to ask', async () => {
  const { individu_id, keluarga_id } = await checked('Bu Hamil', '2026-11-01')
  await sendOffice(regency, 'asep', recordKehamilan, {
    ...{
      peristiwa_id: uuidFrom('hamil'),
      individu_id,
      perkiraan_lahir: '2026-12-01',
      bukti: 'Kata orangnya.',
    },
  })
  await testDb.setJam('2026-11-30T09:00:00+07:00')
  assert.equal((await stateOf(keluarga_id))?.events, 0)
  await testDb.setJam('2026-12-01T09:00:00+07:00')
  assert.equal((await stateOf(keluarga_id))?.events, 1)
  const visit = { kode_desa: DESA, pengunjung_id: regency.petugas.asep, jumlah_kunjungan: 1 }
  await sendOffice(regency, 'rina', assignFamilies, { ...visit, peristiwa_id: uuidFrom('bagi satu') })
  const { body } = await ask('asep', 'GET', '/petugas/giliran')
  assert.match(body, /Bu Hamil: apakah anaknya sudah lahir\?/)
  assert.doesNotMatch((await ask('rina', 'GET', '/petugas/giliran')).body, /anaknya/, 'neighbours do not')
  assert.ok(body.includes(`/petugas/rute/${keluarga_id}`))
  const kunjungan_id = await findOffered()
  const met = { kunjungan_id, hasil: 'ditemui', mulai: '2026-12-01' }
  await sendOffice(regency, 'asep', recordKunjungan, { ...met, peristiwa_id: uuidFrom('belum lahir') })
  await testDb.setJam('2026-12-14T09:00:00+07:00')
  assert.equal((await stateOf(keluarga_id))?.events, 0)
  await testDb.setJam('2026-12-15T09:00:00+07:00')
  assert.equal((await stateOf(keluarga_id))?.events, 1)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('one word of a death puts the family on the list, because a visit is the second source', async () => {
  const { individu_id, keluarga_id } = await checked('Mbah Kabar', '2026-11-01')
  const tell = (arah: string) =>
    sendOffice(regency, 'rina', tellKematian, {
      ...{ peristiwa_id: uuidFrom('kabar', arah), individu_id, arah, sumber: 'desa', bukti: 'Kata RT.' },
    })
  await tell('meninggal')
  assert.equal((await stateOf(keluarga_id))?.events, 1)
  await tell('hidup')
  assert.equal((await stateOf(keluarga_id))?.events, 0)
})

test('a pregnancy that was said with a proposal leads to the same visit, until the birth is recorded', async () => {
  const { individu_id, keluarga_id } = await checked('Bu Ngidam', '2026-11-01')
  const said = { sumber: 'warga', tanggal_sumber: '2026-11-01', fakta: { hamil_sampai: '2027-01-30' } }
  await act(regency, 'sistem', (a) => changeIndividu(a, { ...said, individu_id }))
  await testDb.setJam('2026-11-30T09:00:00+07:00')
  assert.equal((await stateOf(keluarga_id))?.events, 0)
  await testDb.setJam('2026-12-01T09:00:00+07:00')
  assert.equal((await stateOf(keluarga_id))?.events, 1)
  await sendOffice(regency, 'rina', reportKelahiran, {
    ...{ peristiwa_id: uuidFrom('lahir'), individu_id, jenis_kelamin: 'P', mulai: '2026-11-29' },
    bukti: 'Surat bidan.',
  })
  assert.equal((await stateOf(keluarga_id))?.events, 0)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('visits are given from the list, each family once; after the visit the data are fresh', async () => {
  const { keluarga_id, individu_id } = await checked('Pak Sepuh', '2019-01-01')
  await listCitizen(regency, individu_id, '2026-10')
  const { asep } = regency.petugas
  const all = { kode_desa: DESA, pengunjung_id: asep, jumlah_kunjungan: 100 }
  const first = await sendOffice(regency, 'rina', assignFamilies, { ...all, peristiwa_id: uuidFrom('bagi') })
  assert.ok(first.dibagikan > 0)
  const again = { ...all, peristiwa_id: uuidFrom('bagi') }
  assert.deepEqual(await sendOffice(regency, 'rina', assignFamilies, again), first, 'sent twice')
  const more = await sendOffice(regency, 'budi', assignFamilies, { ...all, peristiwa_id: uuidFrom('lagi') })
  assert.deepEqual(more, { dibagikan: 0 })
  const { body } = await ask('asep', 'GET', '/petugas/giliran')
  assert.match(body, /Pak Sepuh/)
  const kunjungan_id = await findOffered()
  assert.ok(kunjungan_id)
  const { rows } = await testDb.owner.query<{ kunjungan_id: string }>(
    'select kunjungan_id from kunjungan_keluarga where keluarga_id = $1',
    [keluarga_id],
  )
  await sendOffice(regency, 'asep', recordKunjungan, {
    ...{ peristiwa_id: uuidFrom('datang'), kunjungan_id: rows[0]?.kunjungan_id, hasil: 'ditemui' },
    ...{ mulai: '2026-11-10', kriteria: { lantai_tanah: true }, keraguan: 'Anaknya kini bekerja tetap.' },
  })
  assert.match(
    (await ask('budi', 'GET', '/petugas/tugas?jenis=kelayakan')).body,
    /Pak Sepuh/,
    'others examine the doubt',
  )
  const state = await stateOf(keluarga_id)
  assert.deepEqual([state?.stale, state?.isAssigned], [0, false])
})

test('a doubt about a family that has nothing to lose stands with its proposal, and sends nobody a letter', async () => {
  const { individu_id, keluarga_id } = await checked('Bu Calon', '2019-01-01')
  const kunjungan_id = uuidFrom('kunjungan', 'Bu Calon')
  const ids = { perkara_id: uuidFrom('usul', 'Bu Calon'), peristiwa_id: uuidFrom('kirim', 'Bu Calon') }
  const said = { jalur: 'desa', kanal: 'loket', jenis_usulan: 'masuk_dtks', sumber_usulan: 'warga' } as const
  await act(regency, 'rina', (a) =>
    submitUsulan.take(a, [{ ...ids, ...said, individu_id, keluarga_id, kode_desa: DESA, ke: 'diajukan' }]),
  )
  await sendOffice(regency, 'rina', assignFamilies, {
    ...{ peristiwa_id: uuidFrom('bagi', 'Bu Calon'), kode_desa: DESA, pengunjung_id: regency.petugas.asep },
    jumlah_kunjungan: 100,
  })
  const { rows } = await testDb.owner.query<{ kunjungan_id: string }>(
    'select kunjungan_id from kunjungan_keluarga where keluarga_id = $1',
    [keluarga_id],
  )
  await sendOffice(regency, 'asep', recordKunjungan, {
    ...{ peristiwa_id: kunjungan_id, kunjungan_id: rows[0]?.kunjungan_id, hasil: 'ditemui' },
    ...{ mulai: '2026-11-10', keraguan: 'Punya dua toko di pasar.' },
  })
  assert.doesNotMatch((await ask('budi', 'GET', '/petugas/tugas?jenis=kelayakan')).body, /Bu Calon/)
  assert.match((await ask('budi', 'GET', `/petugas/kasus/${ids.perkara_id}`)).body, /Punya dua toko di pasar/)
})

test('the village’s page says how many visits reach which coverage; another village’s is closed', async () => {
  const { body } = await ask('rina', 'GET', '/petugas/giliran')
  assert.match(body, /Data \d+ % dari \d+ orang diperiksa dalam dua tahun terakhir/)
  assert.match(body, /100 %<\/td><td[^>]*>\d+ kunjungan/)
  const far = { peristiwa_id: uuidFrom('medan'), kode_desa: DESA, medan: 'kepulauan' }
  const saved = await ask('rina', 'POST', '/petugas/kunjungan/recordMedan', far)
  assert.equal(saved.headers.location, '/petugas/giliran')
  assert.match((await ask('rina', 'GET', '/petugas/giliran')).body, />120 menit/)
  assert.match(body, /Bu Lama/)
  assert.equal((await ask('rina', 'GET', '/petugas/giliran?kode_desa=3201011002')).statusCode, 403)
})

test('a family whose aid waits for facts that a visit can tell is on the list; for a rank nobody needs to come', async () => {
  const [school, rank] = [await checked('Bu Sekolah', '2026-11-01'), await checked('Bu Desil', '2026-11-01')]
  await createPenerima(regency, DESA, '2026-11', [], [school.individu_id, rank.individu_id], {
    ...{ [school.individu_id]: school.keluarga_id, [rank.individu_id]: rank.keluarga_id },
  })
  await testDb.owner.query(
    `update penetapan_butir set alasan = case when individu_id = $1 then 'program.menunggu_sekolah'
       else 'program.menunggu_desil' end`,
    [school.individu_id],
  )
  assert.equal((await stateOf(school.keluarga_id))?.isAwaited, true)
  assert.equal((await stateOf(rank.keluarga_id))?.isAwaited, false)
})
