import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { createCase } from '../../../../test/support/cases.ts'
import { act, actor, createRegency, type Regency } from '../../../../test/support/regency.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createPenerima } from '../../../../test/support/aid/recipients.ts'
import { countAngka } from '../../../measures/published/angka/angka-store.ts'
import { runAngka } from '../../../measures/published/angka/angka-jobs.ts'
import { recordPenduduk } from '../../../measures/published/angka/record-penduduk.ts'

const BPS = { sumber_penduduk: 'BPS Kabupaten Bogor', jumlah_penduduk: 5000 }

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  app = createSampleApp({ publik: testDb.db.publik })
  for (let at = 0; at < 12; at++)
    await createCase(regency, `Warga ${'ABCDEFGHIJKL'[at]}`, 'diajukan', 'langsung')
  for (const nama of ['Bu Sariyem', 'Pak Made', 'Mama Yohana'])
    await createCase(regency, nama, 'tidak_layak', 'langsung')
})
after(async () => {
  await app.close()
  await testDb.close()
})

const count = () => runAngka(regency.setara, actor('sistem'))

test('a month that has not ended is not counted, neither by the job nor by a direct insert; and only tens are stored', async () => {
  await count()
  assert.match((await app.inject('/angka')).body, /Belum ada bulan yang dihitung/)
  const insert = (periode: string, jumlah: number) => async () => {
    const client = await testDb.db.pools.pekerja.connect()
    try {
      await client.query("begin; select set_config('app.kabkota', '*', true)")
      await client.query(
        `insert into angka (periode, hal, kode_wilayah, jumlah, kode_kabkota) values ($1, 'masuk', '3201', $2, '3201')`,
        [periode, jumlah],
      )
    } finally {
      await client.query('rollback')
      client.release()
    }
  }
  await assert.rejects(insert('2026-11', 10), { code: '42501' })
  await insert('2026-10', 10)()
  await assert.rejects(insert('2026-10', 9), /constraint "angka_puluhan/)
})

test('when the month has ended it is counted once; the page of the only regency says so', async () => {
  await testDb.setJam('2026-12-01T00:10:00+07:00')
  await count()
  await count()
  const { rows } = await testDb.owner.query(
    "select hal, jumlah from angka where kode_wilayah = '3201' order by hal",
  )
  // fifteen came in, three were refused
  assert.deepEqual(rows, [{ hal: 'masuk', jumlah: 10 }])
  assert.equal((await app.inject('/angka')).headers.location, '/angka/2026-11/3201')
  const { statusCode, body } = await app.inject('/angka/2026-11/3201?bagian=bulan')
  assert.equal(statusCode, 200)
  assert.match(body, /Orang terdaftar: belum diketahui, atau di bawah 10\. Usulan baru bulan ini: 10\./)
  assert.match(body, /<th[^>]*>Usulan masuk<\/th><td[^>]*>10<\/td>/)
  for (const url of ['/angka/2026-11', '/angka/2026-11/32', '/angka/2026-11/320101', '/en/angka/cara'])
    assert.equal((await app.inject(url)).statusCode, 200, url)
})

test("one regency's numbers are not called those of Indonesia or of its province", async () => {
  assert.match(
    (await app.inject('/angka/2026-11')).body,
    /Hanya Kabupaten Bogor, bukan seluruh Indonesia \(1 dari 514\)<\/h1>/,
  )
  assert.match(
    (await app.inject('/angka/2026-11/32')).body,
    /Hanya Kabupaten Bogor, bukan seluruh Jawa Barat \(1 dari 27\)<\/h1>/,
  )
  assert.doesNotMatch((await app.inject('/angka/2026-11/indonesia/csv')).body, /"Indonesia"|"Jawa Barat"/)
})

test('a case without a decision on day 60 counts in the month of that day', async () => {
  await testDb.setJam('2027-02-01T00:10:00+07:00')
  const { jumlah } = await act(regency, 'sistem', (a) => countAngka(a, '2027-01', '3201'))
  assert.deepEqual([jumlah.jatuh_tempo, jumlah.tanpa_putusan], [15, 12])
})

test('refusals are counted by reason, aid by programme and subdistrict, appeals by their result', async () => {
  await testDb.setJam('2026-11-25T09:00:00+07:00')
  await createPenerima(regency, '3201011001', '2026-11', [])
  await testDb.setJam('2027-02-01T00:10:00+07:00')
  await testDb.owner.query(
    `insert into penetapan_program (periode, program, kuota, dipegang, penerima, kode_kabkota)
     values ('2026-11', 'BLT_DESA', 12, 0, 12, '3201')`,
  )
  await testDb.owner.query(
    `insert into penetapan_butir (keluarga_id, individu_id, nomor, baru, periode, sejak, program, alasan, kode_desa, kode_kabkota)
     select gen_random_uuid(), gen_random_uuid(), case when n <= 12 then n end, true, '2026-11', '2026-11', 'BLT_DESA',
       case when n <= 12 then 'program.masuk_kuota' else 'program.menunggu_nik' end, '3201011001', '3201'
     from generate_series(1, 15) n`,
  )
  const { tidak, program, desa, jumlah } = await act(regency, 'sistem', (a) =>
    countAngka(a, '2026-11', '3201'),
  )
  assert.deepEqual(tidak, { mampu: 3 })
  assert.deepEqual(
    program.toSorted((a, b) => b.jumlah - a.jumlah),
    [
      { hal: 'penerima.BLT_DESA', kode_wilayah: '3201011001', jumlah: 12 },
      { hal: 'menunggu.BLT_DESA', kode_wilayah: '3201011001', jumlah: 3 },
    ],
  )
  assert.ok(desa.length > 400 && desa.includes('3201011001'))
  assert.deepEqual([jumlah.keberatan, jumlah.dikabulkan], [0, 0])
})

test('a region is found by its name, and by that of what it lies in', async () => {
  const find = async (nama: string) =>
    app.inject(`/angka/cari?periode=2026-11&nama=${encodeURIComponent(nama)}`)
  assert.equal((await find('kab bogor')).headers.location, '/angka/2026-11/3201')
  assert.equal((await find('ciawi bogor')).headers.location, '/angka/2026-11/320124')
  assert.equal((await find('harapanjaya cibinong')).headers.location, '/angka/2026-11/3201011003')
  assert.match((await find('xyz')).body, /tidak ditemukan/)
})

test('the same numbers as CSV, as a spreadsheet and as JSON, with their licence', async () => {
  const csv = await app.inject('/angka/2026-11/3201/csv')
  assert.match(String(csv.headers['content-type']), /^text\/csv/)
  assert.deepEqual(
    csv.body
      .trim()
      .split('\n')
      .map((line) => line.trim()),
    [
      '"periode","kode_wilayah","wilayah","angka","nama_angka","jumlah"',
      '"2026-11","3201","Kabupaten Bogor","masuk","Usulan masuk","10"',
    ],
  )
  const json = (await app.inject('/angka/2026-11/indonesia/json')).json<{
    lisensi: string
    angka: unknown[]
  }>()
  assert.match(json.lisensi, /CC BY 4\.0/)
  assert.equal(json.angka.length, 3)
  assert.equal((await app.inject('/angka/2026-11/json')).headers.location, '/angka/2026-11/indonesia/json')
  const xlsx = await app.inject('/angka/2026-11/3201/xlsx')
  assert.equal(xlsx.rawPayload.subarray(0, 2).toString(), 'PK')
})

test('who knows how many people live there writes it down with its source, and the page compares with it', async () => {
  const record = (more: object) =>
    act(regency, 'agus', (a) =>
      recordPenduduk.run(
        a,
        { ...{ peristiwa_id: randomUUID(), kode_kabkota: '3201', tahun: 2025 }, ...BPS, ...more },
        null,
      ),
    )
  await assert.rejects(record({ tabel_penduduk: 'kode_wilayah,jumlah\n330101,7\n320101,x' }), {
    code: 'masukan.tidak_sah',
    fields: {
      tabel_penduduk: 'galat.tabel',
      'tabel_penduduk.1.kode_wilayah': 'galat.kode_di_sini',
      'tabel_penduduk.2.jumlah': 'galat.jumlah_orang',
    },
  })
  await assert.rejects(record({ tahun: 2028 }), { code: 'masukan.tidak_sah' })
  assert.deepEqual(await record({ tabel_penduduk: 'kode_wilayah,jumlah\n32.01.01,1.000' }), { dicatat: 2 })
  await testDb.owner.query(
    `insert into angka (periode, hal, kode_wilayah, jumlah, kode_kabkota)
     values ('2026-11', 'terdaftar', '3201', 1000, '3201'), ('2026-11', 'terdaftar', '320101', 450, '3201'),
       ('2026-11', 'terdaftar', '3201011003', 90, '3201'), ('2026-11', 'penerima.BPNT', '3201', 210, '3201'),
       ('2026-11', 'penerima.BPNT', '320101', 80, '3201')`,
  )
  const { body } = await app.inject('/angka/2026-11/3201?bagian=bulan')
  assert.match(body, /Penduduk: 5\.000 orang pada 2025, menurut BPS Kabupaten Bogor\./)
  assert.match(body, /Bagian penduduk yang terdaftar<\/th><td[^>]*>sekitar 20%</)
  assert.match(
    (await app.inject('/angka/2026-11/3201?bagian=wilayah')).body,
    /Cibinong<\/a><\/th><td[^>]*>450<svg/,
  )
  assert.match(body, /BPNT\): penerima per 1\.000 penduduk<\/th><td[^>]*>sekitar 42</)
  const file = await app.inject('/angka/2026-11/3201/csv')
  assert.match(file.body, /"3201","Kabupaten Bogor","penduduk","penduduk","5000"/)
  const rates = await app.inject('/angka/2026-11/3201?menurut=penduduk')
  assert.match(rates.body, /Cibinong<\/a><\/th><td[^>]*>sekitar 45%<\/td><td[^>]*>sekitar 80</)
  const village = await app.inject('/angka/2026-11/3201011003')
  assert.match(
    village.body,
    /Harapanjaya[\s\S]*Orang terdaftar \(DTSEN\)<\/dt><dd[^>]*>90<[\s\S]*Kantor desa atau kelurahan/,
  )
})

test('the public role can read these numbers but no table', async () => {
  await assert.rejects(testDb.db.publik.query('select * from angka'), { code: '42501' })
  await assert.rejects(testDb.db.publik.query('select count(*) from usulan'), { code: '42501' })
})

test('a month without numbers, or an unknown place, gives 404', async () => {
  for (const url of [
    '/angka/2026-10',
    '/angka/kemarin',
    '/angka/2026-11/99',
    '/angka/2026-11/3x',
    '/angka/2026-10/3201/csv',
  ])
    assert.equal((await app.inject(url)).statusCode, 404, url)
})
