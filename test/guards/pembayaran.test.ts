import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createTestDatabase } from '../support/database.ts'
import { actor, createCitizen, createRegency, DESA } from '../support/regency.ts'
import { assertGuard, constraint, DENIED, direct, policyPart, type Sql, unfit } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { individu_id } = await createCitizen(regency, 'Bu Sariyem')
await testDb.owner.query(
  `insert into penetapan_program (periode, program, kuota, dipegang, penerima, kode_kabkota)
   values ('2026-11', 'BLT_DESA', 0, 0, 0, '3201')`,
)

function insert(table: string, row: Readonly<Record<string, unknown>>): Sql {
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  return [`insert into ${table} (${Object.keys(row)}) values (${marks})`, ...Object.values(row)]
}
const news = (change: Readonly<Record<string, unknown>> = {}) =>
  insert('pembayaran', {
    ...{
      pembayaran_id: randomUUID(),
      program: 'PKH',
      periode: '2026-10',
      keadaan: 'si',
      tanggal: '2026-11-01',
    },
    ...{ individu_id, berkas_id: randomUUID(), kode_kabkota: '3201', ...change },
  })
const file = (who: 'agus') =>
  insert('pembayaran_berkas', {
    ...{ berkas_id: randomUUID(), nama_berkas: 'a'.repeat(64), jumlah: 1, dicatat: 1, tanpa_orang: [] },
    ...{ pengirim_id: regency.petugas[who], peran: 'admin_kabkota', kode_kabkota: '3201' },
  })
const list = () =>
  insert('penerima_berkas', {
    ...{ berkas_id: randomUUID(), kode: 'K7QF93MX', program: 'BLT_DESA', periode: '2026-11', wilayah: '' },
    ...{ isi_daftar: 'semua', bentuk: 'csv', pengambil_id: regency.petugas.agus, peran: 'admin_kabkota' },
    kode_kabkota: '3201',
  })

test('only who exchanges files with programmes writes what they said, and a payment names its amount', async () => {
  const send = (who: 'agus' | 'budi', statement: Sql) => () => direct(testDb, actor(who), [statement])
  await send('agus', news())()
  const role = await policyPart(testDb, 'pembayaran', 'buat', /\(peran_sesi\(\) = ANY \(.*?\]\)\)/)
  await assertGuard(testDb, send('budi', news()), DENIED, role)
  const amount = await constraint(testDb, 'pembayaran', 'pembayaran_jumlah')
  await assertGuard(testDb, send('agus', news({ keadaan: 'dibayar' })), unfit('pembayaran_jumlah'), amount)
})

test('who answers for a programme writes and reads only what is said about that one', async () => {
  const send = (program: string) => () => direct(testDb, actor('galih'), [news({ program })])
  await send('PKH')()
  const own = 'dalam_program(program)'
  await assertGuard(testDb, send('BPNT'), DENIED, await policyPart(testDb, 'pembayaran', 'buat', own))

  await direct(testDb, actor('agus'), [news({ program: 'BPNT' }), file('agus')], { keep: true })
  const see = (table: string) => async () => {
    const [seen] = await direct(testDb, actor('galih'), [[`select from ${table}`]])
    assert.equal(seen, 1)
  }
  const nothing = { code: 'ERR_ASSERTION' }
  await assertGuard(testDb, see('pembayaran'), nothing, await policyPart(testDb, 'pembayaran', 'baca', own))
  const sender = await policyPart(testDb, 'pembayaran_berkas', 'baca', '(pengirim_id = petugas_sesi())')
  await assertGuard(testDb, see('pembayaran_berkas'), nothing, sender)
})

test('nobody takes a list in the name of another officer', async () => {
  await direct(testDb, actor('agus'), [list()])
  const own = await policyPart(
    testDb,
    'penerima_berkas',
    'buat',
    /\(pengambil_id = COALESCE\(petugas_sesi\(\), mitra_sesi\(\)\)\)/,
  )
  const other = { ...actor('hendra'), peran: 'admin_kabkota' }
  await assertGuard(testDb, () => direct(testDb, other, [list()]), DENIED, own)
})

test('a village writes reports only about its own programme, and a reversal takes two officers', async () => {
  const tick = (program: string) => () => direct(testDb, actor('rina'), [news({ program })])
  await tick(`D${DESA}_2026_1`)()
  for (const program of ['BPNT', 'D3201_2026_1', 'D3201999999_2026_1'])
    await assert.rejects(tick(program), DENIED)

  const reverse = (first: 'budi' | 'hendra') => () =>
    direct(testDb, actor('hendra'), [
      insert('pembayaran_batal', {
        batal_id: randomUUID(),
        sidik: randomUUID(),
        jenis: 'batal',
        keterangan: 'Keliru.',
        petugas_pertama: regency.petugas[first],
        petugas_id: regency.petugas.hendra,
        kode_kabkota: '3201',
      }),
    ])
  await reverse('budi')()
  const two = await constraint(testDb, 'pembayaran_batal', 'pembayaran_batal_dua_orang')
  await assertGuard(testDb, reverse('hendra'), unfit('pembayaran_batal_dua_orang'), two)
})

test('the village’s offices answer findings and close rounds only of a village’s own programme', async () => {
  const decide = (nama: 'rina' | 'darma', program: string) => {
    const answer = { jenis: 'lebih', keterangan: 'Sesuai.', petugas_pertama: regency.petugas.rina }
    return direct(testDb, actor(nama), [
      insert('pembayaran_putusan', {
        ...(nama === 'rina' ? { hasil: 'ditutup' } : { hasil: 'sesuai', ...answer }),
        putusan_id: randomUUID(),
        petugas_id: regency.petugas[nama],
        sampai: '2026-11-01',
        jumlah_bulan: 1,
        program,
        periode: '2026-10',
        kode_kabkota: '3201',
      }),
    ])
  }
  for (const nama of ['rina', 'darma'] as const) {
    await decide(nama, `D${DESA}_2026_1`)
    for (const program of ['BPNT', 'D3201_2026_1']) await assert.rejects(decide(nama, program), DENIED)
  }
})

test('only the readers of a programme’s sums read its stored totals', async () => {
  await testDb.owner.query(
    `insert into rekonsiliasi (program, periode, lengkap, waktu, isi, kode_kabkota)
     values ('PKH', '2026-10', true, now(), '{}', '3201'), ('PKH', '2026-10', false, now(), '{}', '3201')`,
  )
  const counts = []
  for (const nama of ['hendra', 'melati', 'rina', 'asep', 'warni', 'warga'] as const)
    counts.push(...(await direct(testDb, actor(nama), [['select program from rekonsiliasi']])))
  assert.deepEqual(counts, [2, 1, 0, 0, 0, 0])
})

test('only who sends reports stores a payment that counts for nobody', async () => {
  const store = (nama: 'agus' | 'rina' | 'asep') =>
    direct(testDb, actor(nama), [
      insert('pembayaran_lepas', {
        lepas_id: randomUUID(),
        berkas_id: randomUUID(),
        tanggal: '2026-11-01',
        baris: 2,
        jumlah: 200_000,
        program: 'BPNT',
        periode: '2026-10',
        kode_kabkota: '3201',
      }),
    ])
  await store('agus')
  for (const nama of ['rina', 'asep'] as const) await assert.rejects(store(nama), DENIED)
})
