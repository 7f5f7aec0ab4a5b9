import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createCase, readCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { beginCase } from '../../../test/support/acts/first-case.ts'
import { createFieldClient, MET } from '../../../test/support/field/lapangan.ts'
import { act, createCitizen, createRegency, DESA, type OfficerName } from '../../../test/support/regency.ts'
import { playSurvei } from '../../../test/support/measures/survei.ts'
import { kodeOf, uuidFrom } from '../../platform/lib/uuid.ts'
import type { Step } from '../../core/perkara/steps.ts'
import { closePendataan, reopenPendataan } from '../../intake/kejadian/acts.ts'
import { kejadian } from '../../intake/kejadian/steps.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { ask, openPhone } = createFieldClient(regency)
const read = async (who: OfficerName, url: string) => (await ask(who, 'GET', url)).body
const query = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows

test('a family without a case: an attempt leaves its visit open, and a second result is held', async () => {
  const { individu_id, keluarga_id } = await createCitizen(regency, 'Mbah Lama')
  await query(`update individu set sumber = 'impor' where individu_id = $1`, individu_id)
  const given = { kode_desa: DESA, pengunjung_id: regency.petugas.asep, jumlah_kunjungan: 1 }
  await ask('rina', 'POST', '/api/v1/kunjungan/assignFamilies', { ...given, peristiwa_id: randomUUID() })
  const result = async () => (await query('select hasil from kunjungan_keluarga'))[0]
  const phone = await openPhone('asep')
  const make = await phone.begin(keluarga_id)
  assert.equal(
    (await phone.send(make({ jawaban: { hasil: 'belum_ditemui', cara: 'telepon' } }))).status,
    'diterapkan',
  )
  assert.equal((await result()).hasil, null)
  const visit = make({ jawaban: { ...MET, alasan: 'Tinggal sendiri.' } })
  assert.equal((await phone.send(visit)).status, 'diterapkan')
  assert.equal((await result()).hasil, 'ditemui')
  assert.match((await phone.send(make())).pesan.join(), /Hasil lain sudah dicatat/)
  const person = `/petugas/individu/${individu_id}?keperluan=diperiksa`
  assert.match(await read('budi', person), /Rekomendasi[^]*Tinggal sendiri/)
})

test('a second interview is blind, and the university settles its own held work', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Bu Diundi', 'qa')
  const phone = await openPhone('wayan')
  const [tugas] = (await phone.download()).tugas
  assert.deepEqual([tugas?.sasaran.tujuan, tugas?.awal, tugas?.anggota[0]?.awal], ['wawancara', {}, {}])
  const make = await phone.begin(warga.keluarga_id)
  const jawaban = { setuju: true, tanpa_tempat_tinggal: false, lantai_tanah: true, kesimpulan: 'lolos' }
  assert.equal((await phone.send(make({ jawaban, anggota: [], tanggal: '1970-01-01' }))).status, 'ditahan')
  const [{ terima_id }] = await query(`select terima_id from kiriman where tujuan = 'wawancara'`)
  assert.equal((await ask('budi', 'GET', `/petugas/kiriman/lihat/${terima_id}`)).statusCode, 404)
  assert.match(await read('wayan', `/petugas/kiriman/lihat/${terima_id}`), /Terapkan atas nama saya/)
  const settled = {
    peristiwa_id: randomUUID(),
    terima_id,
    putusan_kiriman: 'diterapkan',
    kata: 'Jam ponsel salah.',
  }
  assert.equal((await ask('wayan', 'POST', '/api/v1/kiriman/settleKiriman', settled)).statusCode, 200)
  assert.equal((await readCase(regency, perkara_id)).status, 'lolos')
  assert.deepEqual(await query('select from hunian where keluarga_id = $1', warga.keluarga_id), [])
})

test('a listing gets a row for every dwelling, also empty ones and refusals, and the register stays as it is', async () => {
  const survei_id = await playSurvei({ regency, periode: '2026-11' }, 2)
  const people = (await query('select from individu')).length
  const phone = await openPhone('ayu')
  const make = await phone.begin(uuidFrom(survei_id, '1'))
  const list = async (nomor: number, penghuni: string, nama_kepala = '') =>
    (await phone.send(make({ jawaban: { nomor, penghuni, nama_kepala, alamat: `Gang ${nomor}` } }))).status
  assert.deepEqual(
    [
      await list(1, 'dihuni', 'Karto'),
      await list(2, 'kosong'),
      await list(3, 'menolak'),
      await list(1, 'dihuni', 'Darmo'),
    ],
    ['diterapkan', 'diterapkan', 'diterapkan', 'ditahan'],
  )
  assert.equal((await query('select from survei_cacah')).length, 3)
  assert.equal((await query('select from individu')).length, people)
  assert.match(await read('ayu', '/petugas/rute?lembar=ya'), /blok 1[^]*Nomor urut/)
})

test('a disaster family of thirteen is held while the list is closed, then stays one family and gets its tickets', async () => {
  const kejadian_id = await beginCase(regency, kejadian, kejadian.steps[0] as Step, 'Banjir Cibinong')
  const phone = await openPhone('rina')
  const make = await phone.begin(kejadian_id)
  assert.deepEqual((await phone.download()).tugas[0]?.desa, [[DESA, 'Pondok Rajeg, Cibinong']])
  const anggota = 'ABCDEFGHIJKLM'.split('').map((letter) => ({ nama_lengkap: `Pengungsi ${letter}` }))
  const sent = make({ jawaban: { kode_desa: DESA }, anggota })
  const stepOf = () => ({ perkara_id: kejadian_id, peristiwa_id: randomUUID() })
  await act(regency, 'ratna', (own) => closePendataan.take(own, [{ ...stepOf(), ke: 'berlaku' }]))
  assert.match((await phone.send(sent)).pesan.join(), /sudah ditutup/)
  await act(regency, 'ratna', (own) => reopenPendataan.take(own, [{ ...stepOf(), ke: 'pendataan' }]))
  const [receipt] = await phone.report()
  assert.deepEqual([receipt?.status, receipt?.tiket.length], ['diterapkan', 13])
  const listed = `select count(*)::int as orang, count(distinct keluarga_id)::int as keluarga
    from kejadian_orang join perkara using (perkara_id)`
  assert.deepEqual(await query(listed), [{ orang: 13, keluarga: 1 }])
  const [, url = ''] =
    /href="([^"]+\/lihat\/[^"]+)"/.exec(
      await read('rina', `/petugas/kiriman?cari=${kodeOf(sent.kiriman_id)}`),
    ) ?? []
  assert.ok((await read('rina', url)).includes(receipt?.tiket[12]?.tiket ?? 'no ticket'))
})
