import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sendOffice } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { createCitizen, createRegency, DESA, type OfficerName } from '../../../test/support/regency.ts'
import { sealIndividu } from '../individu/protection/seal-individu.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { nomorSementara } from '../../core/penduduk/individu.ts'
import { createKelompok, enterKelompok, leaveKelompok, listAnggota } from './acts.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const kelompok_id = uuidFrom('Panti Kasih')
const found = {
  jenis_kelompok: 'panti',
  nama: 'Panti Kasih',
  kode_desa: DESA,
  kontak: 'Bu Ida, 0812 0000 0001',
}
await sendOffice(regency, 'budi', createKelompok, { peristiwa_id: kelompok_id, ...found })

const page = async (nama: OfficerName = 'budi') => {
  const { statusCode, body } = await ask(nama, 'GET', `/petugas/kelompok?cari=${kelompok_id}`)
  return {
    statusCode,
    body: body.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' '),
  }
}

test('people without a card or NIK are members of the register through their institution, and its page names them and a contact', async () => {
  const orang = [
    { nama_lengkap: 'Mbah Sumi', jenis_kelamin: 'P' },
    { nama_lengkap: 'Pak Darto', tanggal_lahir: '1950-04-01' },
  ]
  const entry = { peristiwa_id: uuidFrom('masuk'), kelompok_id, mulai: '2026-11-02', orang }
  const unborn = [{ nama_lengkap: 'Adi', tanggal_lahir: '2026-11-11' }]
  await assert.rejects(sendOffice(regency, 'budi', listAnggota, { ...entry, orang: unborn }), {
    code: 'masukan.tidak_sah',
  })
  await sendOffice(regency, 'budi', listAnggota, entry)
  await sendOffice(regency, 'budi', listAnggota, entry)
  const again = [{ nama_lengkap: 'PAK DARTO', tanggal_lahir: '1950-04-01' }]
  await sendOffice(regency, 'budi', listAnggota, { ...entry, peristiwa_id: uuidFrom('lagi'), orang: again })
  const { body } = await page()
  assert.match(body, /Yang bisa dihubungi Bu Ida, 0812 0000 0001/)
  assert.match(body, /Orangnya: 2 .*Mbah Sumi .*Pak Darto 1 April 1950/)
  const { rows } = await testDb.owner.query(
    `select count(*)::int as jumlah, count(distinct a.keluarga_id)::int as keluarga
     from individu i left join anggota_keluarga a using (individu_id, kode_kabkota)`,
  )
  assert.deepEqual(rows, [{ jumlah: 2, keluarga: 2 }], 'each with a family, because aid and visits go by it')
})

test('the residents are proposed together, once, with what is known of them', async () => {
  assert.match((await page()).body, /Belum diusulkan: 2 usulkan semuanya/)
  const send = (kunci: string) =>
    ask('budi', 'POST', '/api/v1/kelompok/proposeAnggota', { peristiwa_id: uuidFrom(kunci), kelompok_id })
  const first = (await send('usulkan')).json().hasil
  assert.match(JSON.stringify(first), /^\[{"nama_lengkap":"Mbah Sumi","tiket":"3201\w{8}","pin":"\d{6}"},{/)
  assert.deepEqual((await send('usulkan')).json().hasil, first, 'sent twice')
  assert.equal((await send('lagi')).json().code, 'kelompok.sudah_diusulkan')
  assert.doesNotMatch((await page()).body, /Belum diusulkan/)
  const { rows } = await testDb.owner.query(
    `select p.jenis, p.jalur, p.status, count(*)::int as jumlah, count(distinct p.individu_id)::int as orang
     from perkara p group by 1, 2, 3 order by 1`,
  )
  assert.deepEqual(rows, [
    { jenis: 'rujukan', jalur: 'umum', status: 'dibuka', jumlah: 2, orang: 2 },
    { jenis: 'usulan', jalur: 'langsung', status: 'diajukan', jumlah: 2, orang: 2 },
  ])
})

test('a person of the register is proposed from their page, until they are', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Wartini')
  const href = `/petugas/individu/proposePerson?individu_id=${individu_id}`
  const shown = async () =>
    (await ask('rina', 'GET', `/petugas/individu/${individu_id}?keperluan=dilayani`)).body.includes(href)
  const send = (kunci: string) =>
    ask('rina', 'POST', '/api/v1/individu/proposePerson', { peristiwa_id: uuidFrom(kunci), individu_id })
  assert.equal(await shown(), true)
  assert.match((await send('Wartini')).json().hasil.pin, /^\d{6}$/)
  assert.equal(await shown(), false)
  assert.equal((await send('Wartini lagi')).json().code, 'usulan.sudah_ada')
})

test('somebody who is registered moves in and out; nobody lives in two groups', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Rusmini')
  const nomor_anggota = nomorSementara(individu_id)
  const other = uuidFrom('Rumah Singgah')
  await sendOffice(regency, 'budi', createKelompok, { peristiwa_id: other, ...found, nama: 'Rumah Singgah' })
  for (const [id, mulai] of [
    [other, '2026-11-01'],
    [kelompok_id, '2026-11-03'],
  ])
    await sendOffice(regency, 'budi', enterKelompok, {
      peristiwa_id: uuidFrom(mulai ?? ''),
      kelompok_id: id,
      nomor_anggota,
      mulai,
    })
  assert.match((await page()).body, /Orangnya: 3 .*Bu Rusmini/)
  const leads = async (nama: OfficerName) => {
    const { body } = await ask(nama, 'GET', `/petugas/individu/${individu_id}?keperluan=dilayani`)
    return [/Panti Kasih/.test(body), body.includes('/petugas/kelompok/leaveKelompok?')]
  }
  assert.deepEqual(
    [await leads('budi'), await leads('rina')],
    [
      [true, true],
      [false, false],
    ],
  )
  await sendOffice(regency, 'budi', leaveKelompok, {
    peristiwa_id: uuidFrom('keluar'),
    individu_id,
    mulai: '2026-11-05',
  })
  assert.doesNotMatch((await page()).body, /Rusmini/)
})

test('who lives in a shelter is read by the social office only, not by the village', async () => {
  assert.equal((await page('rina')).statusCode, 403)
  assert.equal((await page('asep')).statusCode, 403)
})

test('who hides in a shelter is neither in its list nor in its number', async () => {
  const before = (await page()).body
  const orang = [{ nama_lengkap: 'Ibu Ratri' }]
  const entry = { peristiwa_id: uuidFrom('sembunyi'), kelompok_id, mulai: '2026-11-04', orang }
  await sendOffice(regency, 'budi', listAnggota, entry)
  const { rows } = await testDb.owner.query(
    `select individu_id from individu where nama_lengkap = 'Ibu Ratri'`,
  )
  await sendOffice(regency, 'budi', sealIndividu, {
    ...{ peristiwa_id: uuidFrom('lindungi'), individu_id: rows[0]?.individu_id, diminta_oleh: 'diri' },
  })
  assert.equal((await page()).body, before)
  const list = (await ask('budi', 'GET', '/petugas/kelompok')).body.replaceAll(/<[^>]+>/g, ' ')
  assert.match(list, /Panti Kasih\s+panti\s+Pondok Rajeg\s+2\s/)
})
