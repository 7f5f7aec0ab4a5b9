import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase, sendOffice } from '../../../../test/support/cases.ts'
import { confirmNotes } from '../../../../test/support/aid/catatan-bantuan.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import {
  act,
  createCitizen,
  createRegency,
  DESA_LAIN,
  listCitizen,
  type OfficerName,
} from '../../../../test/support/regency.ts'
import { changeIndividu, sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { type IndividuFakta, nomorSementara } from '../../../core/penduduk/individu.ts'
import { findAuditBySubject } from '../../../platform/audit/audit-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { joinKeluarga } from '../../../records/individu/keluarga/change-keluarga.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const SOURCE = { sumber: 'petugas', tanggal_sumber: '2026-11-10' } as const

async function createWith(nama: string, fakta: Partial<IndividuFakta>): Promise<string> {
  const { individu_id } = await createCitizen(regency, nama)
  await act(regency, 'budi', (a) => changeIndividu(a, { individu_id, fakta, ...SOURCE }))
  return individu_id
}

const mainOf = async (who: OfficerName, url: string) =>
  (await ask(who, 'GET', url)).body.split('<main')[1] ?? ''
const open = (id: string, who: OfficerName = 'budi') =>
  mainOf(who, `/petugas/individu/${id}?keperluan=dilayani`)
const textOf = (page: string) => page.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')

test('a man who got his NIK later is nowhere told to get one, and the menu begins with four acts at most', async () => {
  const without = await open(await createWith('Pak Darto', { jenis_kelamin: 'L' }))
  assert.match(without, /Paling sering<\/p>(<a [^>]+>[^<]+<\/a>)*<a href="[^"]+openRujukan/)
  const page = await open(await createWith('Pak Imam', { jenis_kelamin: 'L', nik: '3201010101610001' }))
  assert.doesNotMatch(page, /urus NIK|openRujukan/i)
  assert.match(textOf(page), /Paling sering Usulkan masuk daftar Perbaiki data Catat laporan kematian Kawin/)
  assert.match(page, /<p>Pindah dan keluarga.*moveIndividu/)
})

test('where a programme waits for a NIK, a man who has one reads what is really missing', async () => {
  const wife = await createCitizen(regency, 'Bu Darmi')
  await listCitizen(regency, wife.individu_id, '2026-05')
  await testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
    [wife.keluarga_id],
  )
  const individu_id = await createWith('Pak Darmo', { jenis_kelamin: 'L', nik: '3201010101610009' })
  const joined = { individu_id, nomor_anggota: nomorSementara(wife.individu_id), hubungan_keluarga: 2 }
  await sendOffice(regency, 'budi', joinKeluarga, {
    ...joined,
    peristiwa_id: uuidFrom('gabung'),
    mulai: '2026-11-10',
    bukti: 'KK.',
  })
  assert.match(await open(wife.individu_id), /Bantu mengurus NIK lewat desa/)
  const page = await open(individu_id)
  assert.match(page, /NIK-nya sudah ada, dan dipakai sesudah ia masuk daftar/)
  assert.doesNotMatch(page, /urus NIK/i)
  await testDb.owner.query(`update individu set status_padan = 'nik_nonaktif' where individu_id = $1`, [
    individu_id,
  ])
  assert.match(await open(individu_id), /NIK-nya tercatat, tetapi belum diakui Dukcapil/)
})

test('what is offered follows age, marriage and family', async () => {
  const asked = ['recordPerkawinan', 'recordPerceraian', 'recordSekolah', 'leaveKeluarga', 'reportKelahiran']
  const offered = async (nama: string, fakta: Partial<IndividuFakta>) => {
    const page = await open(await createWith(nama, fakta))
    return asked.filter((name) => page.includes(name))
  }
  assert.deepEqual(await offered('Bayi', { tanggal_lahir: '2026-01-05' }), [])
  assert.deepEqual(await offered('Anak', { tanggal_lahir: '2018-01-05' }), ['recordSekolah'])
  assert.deepEqual(await offered('Janda', { status_kawin: 4 }), ['recordPerkawinan'])
  assert.deepEqual(await offered('Istri', { status_kawin: 2, tanggal_lahir: '1990-01-05' }), [
    'recordPerkawinan',
    'recordPerceraian',
    'reportKelahiran',
  ])
})

test('“Orang dan keluarga” lists whom the officer opened and who was proposed, on record, and nobody else', async () => {
  const [served, sealed] = [
    await createCitizen(regency, 'Bu Dilayani'),
    await createCitizen(regency, 'Bu Tersegel'),
  ]
  await createCase(regency, 'Bu Diusulkan', 'diajukan')
  await createCase(regency, 'Bu Khusus', 'diajukan', 'khusus')
  await createCase(regency, 'Bu Karadenan', 'diajukan', 'desa', DESA_LAIN)
  for (const { individu_id } of [served, sealed]) await open(individu_id, 'rina')
  await act(regency, 'budi', (a) => sealIndividu(a, { individu_id: sealed.individu_id, ...SOURCE }))
  const page = textOf(await mainOf('rina', '/petugas/individu'))
  assert.deepEqual(page.match(/(Bu|Pak) \w+/g), ['Bu Dilayani', 'Bu Diusulkan'])
  const entries = await act(regency, 'budi', (a) => findAuditBySubject(a, served.individu_id))
  assert.equal(entries.at(-1)?.jenis, 'individu.list')
})

test('confirmed members from a file count as active before any quota is known, and hashes are folded away', async () => {
  const nikList = ['3201010101610002', '3201010101610003']
  for (const nik of nikList) await createWith(`Peserta ${nik.slice(-1) === '2' ? 'Dua' : 'Tiga'}`, { nik })
  const file = { kode_kabkota: '3201', tanggal: '2026-11-01', peserta_bpjs: `nik\n${nikList.join('\n')}\n` }
  const sent = { ...file, peristiwa_id: uuidFrom('peserta'), dilihat: 'ya' }
  assert.equal((await ask('budi', 'POST', '/petugas/peserta/recordPeserta', sent)).statusCode, 200)
  assert.doesNotMatch(textOf(await mainOf('budi', '/petugas/peserta')), /Kabupaten Bogor 2 /, 'unconfirmed')
  await confirmNotes(regency)
  const page = textOf(await mainOf('budi', '/petugas/peserta'))
  assert.match(page, /Daerah Aktif Menunggu BPJS Kabupaten Bogor 2 0 .* Kabupaten Bogor belum ada/)
  const form = await mainOf('budi', '/petugas/peserta/recordBerkasBpjs')
  assert.match(form, /<details class="folded"><summary>Untuk pemeriksa.*sidik_bpjs/)
})
