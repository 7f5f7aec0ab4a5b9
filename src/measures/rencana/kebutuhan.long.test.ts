import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { OBSTACLES, rowsOf, WORKED } from '../../../test/support/measures/board.ts'
import { createCase } from '../../../test/support/cases.ts'
import { createSampleApp } from '../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { act, actor, createCitizen, createRegency, listCitizen } from '../../../test/support/regency.ts'
import { sql } from 'kysely'
import { runKebutuhan } from './kebutuhan-store.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const site = createSampleApp({ publik: testDb.db.publik })
after(async () => {
  await site.close()
  await testDb.close()
})
await testDb.owner.query(`
  insert into angka (periode, kode_wilayah, hal, jumlah, kode_kabkota) values ('2026-10', '3201', 'masuk', 0, '3201')`)

const post = async (path: string, input: object) => {
  const answer = await ask('hendra', 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
  assert.equal(answer.statusCode, 200, answer.body)
}
const readBoard = async (query = '?wilayah=32') =>
  rowsOf((await ask('dian', 'GET', `/petugas/papan${query}`)).body)
const readPublic = async (prefix = '') =>
  rowsOf(
    /<section id="kebutuhan">.*?<\/section>/s.exec(
      (await site.inject(`${prefix}/angka/2026-10/3201?bagian=kebutuhan`)).body,
    )?.[0] ?? '',
  )
const readFile = async () => (await site.inject('/angka/kebutuhan/3201/json')).json().kebutuhan
const YEAR = { tahun_anggaran: 2026 }

test('a regency without a plan or a report is unknown on the board, in public and in the file', async () => {
  assert.match(
    await readBoard(),
    /^Kabupaten Bogor \| belum ada( \| tidak diketahui \| belum melapor){2} \| tidak diketahui$/m,
  )
  assert.match(await readPublic(), /anggaran daerah ini belum diketahui[^]*belum melaporkan/)
  const [, line] = (await site.inject('/angka/kebutuhan/32/csv')).body.split(/\r?\n/)
  assert.match(line?.replaceAll('"', '') ?? '', /^3201,Kabupaten Bogor,{7}tidak_diketahui,tidak_diketahui,+$/)
  for (const kode of ['320101', '3299'])
    assert.equal((await site.inject(`/angka/kebutuhan/${kode}/csv`)).statusCode, 404)
})

test('the need follows the register in tens, and no protected person moves it', async () => {
  let day = 10
  const countNextDay = async () => {
    await testDb.setJam(`2026-11-${(day += 1)}T01:00:00+07:00`)
    await runKebutuhan(regency.setara, actor('sistem'))
    return (await readFile())[0].perlu_rupiah
  }
  const list = async (count: number, name: string) => {
    for (const letter of 'ABCDEFGHIJ'.slice(0, count))
      await listCitizen(regency, (await createCitizen(regency, `${name} ${letter}`)).individu_id, '2026-10')
  }
  await list(9, 'Warga')
  await post('rencana/recordRencana', { ...YEAR, sekali_jalan: 1 })
  assert.equal(await countNextDay(), null)
  await list(1, 'Kesepuluh')
  const forTen = await countNextDay()
  assert.ok(forTen > 0)
  await createCase(regency, 'Jalur Khusus', 'diajukan', 'khusus')
  await list(10, 'Dilindungi')
  await testDb.owner.query(
    `update individu set protection_level = 'tersegel', nama_lengkap = null, nama_norm = null, kunci_cari = null, lahir_nama_bi = null
     where nama_lengkap like 'Dilindungi%'`,
  )
  await list(9, 'Baru')
  assert.equal(await countNextDay(), forTen)
  // the head sees them all, and the public still does not
  await post('rencana/recordRencana', { ...YEAR, sekali_jalan: 1 })
  assert.match((await ask('hendra', 'GET', '/petugas/rencana')).body, /dari 29 keluarga/)
  assert.equal((await readFile())[0].perlu_rupiah, forTen)
  await list(1, 'Kedua Puluh')
  assert.ok((await countNextDay()) > forTen)
})

test('the board shows the plan’s need against what the regency got, and warns of assumed terrain', async () => {
  await post('rencana/recordRencana', WORKED)
  await post('rencana/recordSarana', { ...YEAR, pagu: 900_000_000, lapangan_ada: 7 })
  assert.match(
    await readBoard(''),
    /^Kabupaten Bogor \| 2026 \| 41 orang bisa sampai 135 orang \| paling sedikit 7 orang \| Rp2\.114\.990\.000 bisa sampai \S+ \| Rp900\.000\.000 kurang Rp1\.214\.990\.000 \| 435 desa masih asumsi$/m,
  )
  const own = await readBoard('?wilayah=3201')
  assert.match(
    own,
    /Medan 435 desa belum dicatat[^]*^Petugas lapangan \| 31 orang .* \| 7 orang \| kurang 24 orang$/m,
  )
  assert.match(own, /^Penyelia \| 4 orang bisa sampai 13 orang \| belum melapor \| tidak diketahui$/m)
})

test('totals and obstacles are public in four languages, without the note or a team of under ten', async () => {
  await post('papan/recordHambatan', { ...OBSTACLES, keterangan_laporan: 'Pak Darsono menahan anggaran' })
  const withTeam = async (lapangan_ada: number) => {
    const team = { lapangan_ada, operator_ada: 1, penyelia_ada: 1 }
    await post('rencana/recordSarana', { ...YEAR, pagu: 900_000_000, realisasi: 0, ...team })
    return readPublic()
  }
  assert.match(await readPublic(), /yang perlu \| 41\nPetugas yang ada \| belum dilaporkan$/m)
  assert.match(await withTeam(8), /^Petugas yang ada \| 10$/m)
  const page = await withTeam(7)
  assert.match(page, /^Petugas yang ada \| di bawah 10$/m)
  assert.match(page, /^Anggaran yang perlu \| Rp2\.114\.990\.000\nAnggaran yang didapat \| Rp900\.000\.000$/m)
  assert.match(page, /435 desa belum dicatat.* sampai 135 petugas[^]*^Anggaran \| Menghentikan pekerjaan$/m)
  for (const [prefix, stops] of [
    ['/en', 'Stops the work'],
    ['/jv', 'Ngèndelaken'],
    ['/su', 'Ngeureunkeun'],
  ] as const)
    assert.match(await readPublic(prefix), new RegExp(stops))
  const [line] = await readFile()
  assert.deepEqual(
    [line.perlu_rupiah, line.pagu, line.realisasi, line.tim_ada, line.keadaan_tim_ada, line.hambatan_tenaga],
    [2_114_990_000, 900_000_000, 0, null, 'di_bawah_10', 'mengganggu'],
  )
  const { rows } = await testDb.db.publik.query(`select isi from kebutuhan_umum('')`)
  assert.doesNotMatch(JSON.stringify(rows), /Darsono|lapangan_ada|"tim":9/)
})

test('one year’s money is not set against another year’s need', async () => {
  await post('rencana/recordRencana', { ...WORKED, tahun_anggaran: 2027 })
  await post('rencana/recordMedanKecamatan', { medan: 'datar', kecamatan_medan: ['3201'] })
  assert.match(
    await readBoard(),
    /^Kabupaten Bogor \| 2027 \| 41 orang \| 9 orang \(catatan 2026\) kurang 32 orang \| Rp2\.114\.990\.000 \| belum melapor \| dicatat$/m,
  )
  const page = await readPublic()
  assert.match(page, /Rp2\.114\.990\.000\n.* \| belum dilaporkan[^]*belum diketahui\n.* \| Rp900\.000\.000/)
  assert.doesNotMatch(page, /belum dicatat/)
})

test('nobody outside the regency’s office writes its need', async () => {
  for (const who of ['gita', 'dian', 'rina'] as const) {
    const { rows } = await act(regency, who, ({ tx }) =>
      sql`update kebutuhan set isi = null returning isi`.execute(tx),
    )
    assert.deepEqual(rows, [])
  }
})
