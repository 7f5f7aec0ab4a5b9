import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { findRequest } from '../../../../test/support/citizen/pertolongan.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { findHtmlFaults } from '../../../../test/support/pages/html.ts'
import { playMonth, send } from '../../../../test/support/aid/ministry.ts'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createOfficeApp, createOfficeClient } from '../../../../test/support/office-client.ts'
import {
  createCitizen,
  createRegency,
  type OfficerName,
  WINDOW_OPEN,
} from '../../../../test/support/regency.ts'
import { createSharedCountsForTest } from '../../../../test/support/citizen/shared-counts.ts'
import { recordKepesertaan } from '../../../records/individu/aid/record-kepesertaan.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { addRancanganRoutes } from '../../open/rancangan/rancangan-routes.tsx'
import { openRancangan } from '../../../benefits/program/rancangan/open-rancangan.ts'
import { publishProgram } from '../../../benefits/program/publish/publish-program.ts'
import { confirmNotes } from '../../../../test/support/aid/catatan-bantuan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

/** A listed person of 65, a family of their own, with this desil. */
async function createListed(nama: string, desil: number | null) {
  const warga = await createCitizen(regency, nama)
  await testDb.owner.query(
    `update individu set terdaftar_sejak = '2026-05', nik_bi = sha256(individu_id::text::bytea) where individu_id = $1`,
    [warga.individu_id],
  )
  if (desil !== null)
    await testDb.owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
       values ($1, 'DTSEN', '1', '2026-10-01', $2, '3201')`,
      [warga.keluarga_id, desil],
    )
  return warga
}

async function read(who: OfficerName, path: string): Promise<string> {
  const { statusCode, body } = await ask(who, 'GET', path)
  assert.equal(statusCode, 200, body)
  assert.deepEqual(findHtmlFaults(body), [])
  return body
    .replaceAll(/<[^>]+>/g, ' ')
    .replaceAll('&#39;', "'")
    .replaceAll(/\s+/g, ' ')
}

const ujang = await createListed('Pak Ujang', 5)

test('an official reads who gets a programme, how much, and how sure its source is', async () => {
  const list = await read('rina', '/petugas/program')
  assert.match(list, /Program Sembako \(BPNT\) Untuk keluarga: Rp200\.000 per bulan/)
  assert.match(list, /1 program sudah berakhir .*Bantuan Sosial Tunai \(BST\) .* berakhir Desember 2021/)
  assert.doesNotMatch(list, /Data Terpadu/, 'the register is no programme')
  assert.match((await ask('rina', 'GET', '/petugas/program')).body, /program\/DTKS">Syarat masuk register/)
  const pkh = await read('rina', '/petugas/program/PKH')
  assert.match(
    pkh,
    /Peringkat kesejahteraan keluarga 1 sampai 4\. Menurut data, keluarga Anda sekarang di kelompok yang lebih mampu/,
    'in the words that the person reads',
  )
  assert.match(pkh, /paling banyak 4 anggota dihitung/)
  assert.match(await read('rina', '/petugas/program/BLT_DESA'), /Di mana Pondok Rajeg/)
  assert.match(pkh, /Ada anggota keluarga yang pekerjaannya PNS, TNI, atau Polri\./)
  assert.equal((await ask('budi', 'GET', '/petugas/program/BERAS')).statusCode, 404)
})

test('on a person’s page each programme says yes, no or what is missing, and by which facts', async () => {
  const page = (id: string) => `/petugas/individu/${id}?keperluan=diperiksa`
  const known = await read('budi', page(ujang.individu_id))
  assert.match(
    known,
    /Program Sembako \(BPNT\) tidak Menurut data, keluarga Anda sekarang di kelompok yang lebih mampu/,
  )
  assert.match(known, /Peringkat kesejahteraan keluarga 5 \(DTSEN, 1 Oktober 2026\)/)
  assert.match(known, /\(PBI-JKN\) memenuhi syarat .* Rp42\.000 per bulan/)
  const unknown = await createListed('Bu Halimah', null)
  assert.match(
    await read('budi', page(unknown.individu_id)),
    /Program Sembako \(BPNT\) menunggu data Bukan penolakan\. Datangnya dari kementerian/,
  )
  assert.doesNotMatch(await read('rina', page(ujang.individu_id)), /Program mana yang cocok/)
})

test('whoever is not insured does not read that they are, because somebody in the family is', async () => {
  const karna = await createListed('Pak Karna', 4)
  const wife = await createListed('Bu Karna', null)
  await testDb.owner.query('update anggota_keluarga set keluarga_id = $1 where individu_id = $2', [
    karna.keluarga_id,
    wife.individu_id,
  ])
  await sendOffice(regency, 'budi', recordKepesertaan, {
    ...{ peristiwa_id: uuidFrom('PBI', 'Bu Karna'), individu_id: wife.individu_id, program_bantuan: 'PBI' },
    ...{ status_kepesertaan: 'ikut', mulai: '2024-03-01', bukti: 'Kartunya.' },
  })
  await confirmNotes(regency)
  const tell = async ({ individu_id }: typeof karna) =>
    /\(PBI-JKN\) memenuhi syarat .{20}/.exec(
      await read('budi', `/petugas/individu/${individu_id}?keperluan=diperiksa`),
    )?.[0]
  assert.match(String(await tell(wife)), /Sekarang menerima/)
  assert.match(String(await tell(karna)), /syarat (?!Sekarang menerima)/)
})

test('a family with a protected member shows neither amounts nor its members’ facts, and does not say why', async () => {
  const { individu_id, keluarga_id } = await createListed('Bu Sariyem', 2)
  const hidden = await createCitizen(regency, 'Ratri')
  await testDb.owner.query('update anggota_keluarga set keluarga_id = $1 where individu_id = $2', [
    keluarga_id,
    hidden.individu_id,
  ])
  await testDb.owner.query(
    `update individu set protection_level = 'tersegel', nama_lengkap = null, nama_norm = null, kunci_cari = null,
       lahir_nama_bi = null where individu_id = $1`,
    [hidden.individu_id],
  )
  const body = await read('budi', `/petugas/individu/${individu_id}?keperluan=diperiksa`)
  assert.match(body, /\(BPNT\) memenuhi syarat .*? Peringkat kesejahteraan keluarga 2/)
  assert.doesNotMatch(body, /dilindungi|Rp\d/)
})

test('pusdatin tries other numbers, and nothing is stored; a few people are never counted out', async () => {
  for (let n = 0; n < 16; n += 1) await createListed(`Keluarga ${n}`, 5)
  const tried = await read('ratna', '/petugas/program/BPNT/coba?desil_maks=5&jumlah=200.000')
  assert.match(tried, /Memenuhi syarat Lama &lt;15 Baru 20/)
  assert.match(tried, /Kabupaten Bogor 20 &lt;15/)
  assert.match(tried, /bantuan apa pun Semua 20 &lt;15 60 tahun ke atas 20/)
  assert.match(tried, /Usulkan kepada Menteri/)
  assert.match(await read('ratna', '/petugas/program/BPNT/coba?desil_maks=11'), /di luar batasnya/)
  assert.match(
    await read('ratna', '/petugas/program/BPNT/coba?desil_maks=4'),
    /sama dengan yang berlaku sekarang/,
  )
  const few = await read('ratna', '/petugas/program/BPNT/coba?desil_maks=1')
  assert.match(few, /Kabupaten Bogor &lt;15 &lt;15/)
  assert.match(few, /Memenuhi syarat Lama &lt;15 Baru &lt;15/, 'also how many it is today')
  assert.equal((await ask('budi', 'GET', '/petugas/program/BPNT/coba')).statusCode, 403)
  const { rows } = await testDb.owner.query('select from program_nilai')
  assert.equal(rows.length, 0)
})

test('anybody says what they think of a draft until its last day, and the ministry reads it before it decides', async () => {
  const page = createOfficeApp((app) =>
    addRancanganRoutes(app, {
      ...{ setara: regency.setara, publik: testDb.db.publik, sharedCounts: createSharedCountsForTest() },
    }),
  )
  after(() => page.close())
  const draft = {
    ...{ kode_program: 'BPNT', angka_baru: 'desil_maks: 5', periode: '2026-12' },
    sebab_rancangan: 'Harga beras naik.',
  }
  const open = (tanggapan_sampai: string) =>
    send(regency, 'ratna', openRancangan, { ...draft, tanggapan_sampai }).catch((error) => error.fields)
  const late = { tanggapan_sampai: 'galat.tanggapan_sampai' }
  assert.deepEqual([await open('2026-11-10'), await open('2026-12-01')], [late, late])
  await open('2026-11-11')
  const { body } = await page.inject('/rancangan')
  assert.match(body, /Peringkat tertinggi yang masih dilayani: dari 4 menjadi 5/)
  assert.match(body, /Harga beras naik\.[^]*Kabupaten Bogor<\/th>[^]*?>20</)
  const rancangan_id = /name="rancangan_id" value="([^"]+)"/.exec(body)?.[1]
  const say = async (isi: string) => {
    const payload = { rancangan_id, nama: 'Yayasan Contoh', isi }
    return (await page.inject({ method: 'POST', url: '/rancangan', payload })).statusCode
  }
  assert.deepEqual([await say(' '), await say('Ingat lansia.'), await say('Ingat lansia.')], [422, 303, 303])
  const told = /Yayasan Contoh Ingat lansia\./g
  assert.equal((await read('lestari', '/petugas/program/BPNT/aturan')).match(told)?.length, 1)
  assert.doesNotMatch(await read('budi', '/petugas/program/BPNT/aturan'), told)
  const afraid = { rancangan_id, nama: '', isi: 'Kalau bantuan dicabut saya mau bunuh diri' }
  assert.match((await page.inject({ method: 'POST', url: '/rancangan', payload: afraid })).body, /tel:119/)
  assert.ok((await findRequest(regency, afraid.isi))?.mendesak)
  await testDb.setJam('2026-11-12T00:00:00+07:00')
  assert.equal(await say('Terlambat.'), 404)
  assert.match((await page.inject('/rancangan')).body, /Rancangan sebelumnya.*Belum diputuskan/s)
  await testDb.setJam(WINDOW_OPEN)
})

/** The reason in the month's line of Pak Ujang's family; undefined: no line. */
async function lineOf(periode: string): Promise<string | undefined> {
  const { rows } = await testDb.owner.query<{ alasan: string }>(
    `select alasan from penetapan_butir where periode = $1 and program = 'BPNT' and keluarga_id = $2`,
    [periode, ujang.keluarga_id],
  )
  return rows[0]?.alasan
}

test('what the minister publishes counts from its month on, in the decision and on every page', async () => {
  const month = { benih: 'padi menguning', dasar: 'Kepmensos 1/2026', kuota: 50 }
  await playMonth(regency, { ...month, periode: '2026-11' })
  const change = {
    kode_program: 'BPNT',
    angka_baru: 'peringkat tertinggi yang masih dilayani: 5',
    dasar: 'SK 12/2026',
  }
  const late = await send(regency, 'ratna', publishProgram, { ...change, periode: '2026-10' }).catch(
    (error) => error,
  )
  assert.equal(late.fields?.periode, 'galat.bulan_mendatang')
  await send(regency, 'ratna', publishProgram, { ...change, periode: '2026-12' })
  assert.match(
    await read('lestari', '/petugas/program'),
    /peringkat tertinggi yang masih dilayani: 5 .* Lihat dulu/i,
  )
  const { body } = await ask('lestari', 'GET', '/petugas/program')
  const [, first = ''] = /href="([^"]+)">Lihat dulu/.exec(body) ?? []
  assert.match(await read('lestari', first.replaceAll('&amp;', '&')), /Dampaknya, dari semua/)
  await send(regency, 'lestari', publishProgram, { ...change, periode: '2026-12' })
  assert.match(
    await read('budi', '/petugas/program/BPNT/aturan'),
    /Peringkat kesejahteraan keluarga 1 sampai 4\./,
  )
  await playMonth(regency, { ...month, periode: '2026-12', kuota: null })
  assert.deepEqual([await lineOf('2026-11'), await lineOf('2026-12')], [undefined, 'program.masuk_kuota'])
  const page = await read('budi', '/petugas/program/BPNT/aturan')
  assert.match(page, /Peringkat kesejahteraan keluarga 1 sampai 5\./)
  assert.match(page, /Desember 2026 peringkat tertinggi yang masih dilayani 5 SK 12\/2026/)
})
