import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase, readCase, type TestCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFieldClient } from '../../../test/support/field/lapangan.ts'
import { act, createRegency, DESA, DESA_LAIN } from '../../../test/support/regency.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { changeIndividu, sealIndividu } from '../../core/penduduk/change-individu.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { ask } = createFieldClient(regency)
const read = async (who: Parameters<typeof ask>[0], url: string) => (await ask(who, 'GET', url)).body
const source = { sumber: 'petugas', tanggal_sumber: '2026-11-10' } as const

async function live(kasus: TestCase, alamat: string, telepon: string | null = null): Promise<void> {
  const { individu_id } = kasus.warga
  await act(regency, 'budi', (a) => changeIndividu(a, { individu_id, fakta: { alamat, telepon }, ...source }))
}

test('a verifikator assigns a village to a field officer, whose telephone shows the addresses in the order of the route', async () => {
  const far = await createCase(regency, 'Pak Jauh', 'daftar_akhir')
  const near = await createCase(regency, 'Bu Dekat', 'daftar_akhir')
  const sealed = await createCase(regency, 'Kak Rahasia', 'diajukan', 'khusus')
  await createCase(regency, 'Mas Lain', 'daftar_akhir', 'desa', DESA_LAIN)
  await live(far, 'Jl. Melati 3 RT 04/RW 02', '0812-3456-789')
  await live(near, 'Jl. Mawar 9 RT 01/RW 02')
  await act(regency, 'budi', (a) => sealIndividu(a, { ...source, individu_id: sealed.warga.individu_id }))
  assert.match(await read('asep', '/petugas/rute'), /Belum ada desa yang dibagikan[\s\S]*Mas Lain/)
  assert.match(
    await read('budi', '/petugas/kunjungan'),
    /Pondok Rajeg[\s\S]*<td[^>]*>3 keluarga \(3 orang\)<\/td>[\s\S]*belum dibagi/,
  )
  const sent = { peristiwa_id: uuidFrom('bagi'), pengunjung_id: regency.petugas.asep, desa_kunjungan: DESA }
  for (const _ of [1, 2])
    assert.equal((await ask('budi', 'POST', '/petugas/kunjungan/assignVisits', sent)).statusCode, 303)
  assert.match(
    await read('budi', '/petugas/kunjungan'),
    /Pondok Rajeg[\s\S]*<td[^>]*>3 keluarga \(3 orang\)<\/td><td[^>]*>asep/,
  )
  const day = await read('asep', '/petugas/rute')
  assert.match(
    day,
    /Bu Dekat[\s\S]*Jl. Melati 3 RT 04\/RW 02[\s\S]*href="tel:08123456789"[\s\S]*Tanyakan juga: NIK/,
  )
  assert.match(day, /Data orang ini dilindungi/)
  assert.doesNotMatch(day, /Mas Lain|Kak Rahasia/)
  const sheet = await read('asep', `/petugas/rute?desa=${DESA}&lembar=ya`)
  assert.match(sheet, /Bu Dekat[\s\S]*Tempat tinggal tetap[\s\S]*Listrik 450/)
})

test('nobody at home: the attempt is recorded, the case still waits, and the page shows when somebody was there', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Sawah', 'daftar_akhir')
  const url = `/petugas/kasus/${perkara_id}`
  assert.doesNotMatch(await read('asep', url), /missVisit|recordVerifikasiLapangan/, 'only its route stays')
  const { urutan } = await readCase(regency, perkara_id)
  const answer = await ask('asep', 'POST', url, {
    peristiwa_id: uuidFrom('sawah'),
    [`${perkara_id}.langkah`]: 'missVisit.daftar_akhir',
    [`${perkara_id}.urutan`]: String(urutan),
    [`${perkara_id}.kunjungan.0.tanggal`]: '2026-11-10',
    [`${perkara_id}.kunjungan.0.cara`]: 'kunjungan',
  })
  assert.equal((await readCase(regency, perkara_id)).status, 'daftar_akhir')
  assert.match(
    await read('asep', answer.headers.location ?? ''),
    /tersimpan[\s\S]*Bu Sawah[\s\S]*Belum ditemui: 10 November 2026/,
  )
})

test('the place of a visit is kept to about 100 m for who decides, and never on the special path', async () => {
  const visit = async (nama: string, jalur: 'desa' | 'khusus', titik: string) => {
    const { perkara_id } = await createCase(
      regency,
      nama,
      jalur === 'desa' ? 'daftar_akhir' : 'diajukan',
      jalur,
    )
    const answer = await ask('asep', 'POST', `/api/v1/perkara/${perkara_id}/recordVerifikasiLapangan`, {
      ...{ peristiwa_id: uuidFrom(nama, titik), ke: 'terverifikasi_lapangan', hasil: 'ditemui', titik },
      ...{ kunjungan: [{ tanggal: '2026-11-10', cara: 'kunjungan' }], bukti: 'Bertemu di rumahnya.' },
    })
    return { code: answer.statusCode, page: await read('budi', `/petugas/kasus/${perkara_id}`) }
  }
  assert.equal((await visit('Bu Tepat', 'desa', '-6.4823, 106.8311')).code, 422, 'too exact')
  assert.match((await visit('Bu Kira', 'desa', '-6.482, 106.831')).page, /href="geo:-6.482,106.831"/)
  const hidden = await visit('Kak Khusus', 'khusus', '-6.482, 106.831')
  assert.equal(hidden.code, 200)
  assert.doesNotMatch(hidden.page, /106\.831/)
})

test('what the visitor is told to ask has a place to write it down; a known identity stays with the verifikator', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Tanya', 'daftar_akhir')
  const told = /Bu Tanya[^]*?Catat hasil/
  assert.match(told.exec(await read('asep', '/petugas/rute'))?.[0] ?? '', /Tanyakan juga: NIK.*Telepon/)
  const page = await read('asep', `/petugas/kasus/${perkara_id}`)
  const [, link = ''] = /NIK, [^<]*Telepon[^]*?href="([^"]*correctIndividu[^"]*)"/.exec(page) ?? []
  const url = link.replaceAll('&amp;', '&')
  const said = Object.fromEntries(new URL(url, 'http://localhost').searchParams)
  const write = (facts: object) =>
    ask('asep', 'POST', url, {
      ...{ ...said, ...facts, peristiwa_id: uuidFrom(JSON.stringify(facts)), bukti: 'Dibaca dari kartunya.' },
    })
  assert.equal((await write({ nik: '3201015708610077', telepon: '0812 3456 7890' })).statusCode, 303)
  const day = told.exec(await read('asep', '/petugas/rute'))?.[0] ?? ''
  assert.match(day, /081234567890/)
  assert.doesNotMatch(day, /Tanyakan juga: NIK/)
  assert.match((await write({ nik: '3201015708610078' })).body, /diperbaiki oleh verifikator/)
})

test('a role that does not visit has no such page, and an invalid photo is refused with an explanation', async () => {
  assert.equal((await ask('rina', 'GET', '/petugas/rute')).statusCode, 403)
  const { perkara_id } = await createCase(regency, 'Bu Foto', 'daftar_akhir')
  const url = `/petugas/kasus/${perkara_id}`
  assert.equal((await ask('rina', 'POST', `${url}/foto`, {})).statusCode, 403)
  const { location = '' } = (await ask('asep', 'POST', `${url}/foto`, {})).headers
  assert.match(await read('asep', location), /Pilih foto dahulu/)
})
