import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import {
  fileFromElsewhere,
  kebijakanOf,
  OBSTACLES,
  rowsOf,
  WORKED,
} from '../../../test/support/measures/board.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { clientOf, createOfficeApp, doorsOf, tokenOf } from '../../../test/support/office-client.ts'
import { createRegency, type OfficerName, runWithout } from '../../../test/support/regency.ts'

/** An installation with its own database and keys. */
async function install() {
  const testDb = await createTestDatabase()
  after(() => testDb.close())
  const regency = await createRegency(testDb)
  await testDb.owner.query(`update installation set jenis = 'nyata'`)
  const app = createOfficeApp(doorsOf(regency))
  const ask = clientOf(app)
  /** The result, or the code of the refusal. */
  const post = async (who: OfficerName, tindakan: string, input: object) => {
    const sent = { peristiwa_id: randomUUID(), ...input }
    const answer = (await ask(who, 'POST', `/api/v1/papan/${tindakan}`, sent)).json()
    return answer.code ?? answer.hasil ?? 'ok'
  }
  const read = async (who: OfficerName, query = '') =>
    rowsOf((await ask(who, 'GET', `/petugas/papan${query}`)).body)
  const take = async (who: OfficerName, text: string, more: object = {}) => {
    const headers = { authorization: `Bearer ${tokenOf(who)}`, 'content-type': 'application/octet-stream' }
    const stored = await app.inject({
      method: 'POST',
      url: '/api/v1/berkas',
      headers,
      payload: Buffer.from(text),
    })
    return post(who, 'takeLaporan', { berkas_laporan: stored.json().sidik, ...more })
  }
  return { testDb, regency, ask, post, read, take }
}
const [nation, alone] = [await install(), await install()]
await runWithout(alone.regency)
const download = async () => (await alone.ask('hendra', 'GET', '/petugas/papan/laporan.json')).body

test('a regency that has said nothing is unknown on the board, never zero or fine', async () => {
  assert.match(await nation.read('dian'), /Menurut daerah \(514 lainnya tanpa angka dan laporan\)/)
  const province = await nation.read('gita')
  assert.match(province, /^Kabupaten Bogor \| belum ada( \| tidak diketahui){3} \| belum melapor$/m)
  assert.match(province, /0 dari 27 daerah sudah melapor/)
  for (const [who, wilayah] of [
    ['gita', '33'],
    ['hendra', '3202'],
    ['hendra', '32'],
    ['dian', '3299'],
  ] as const)
    assert.equal((await nation.ask(who, 'GET', `/petugas/papan?wilayah=${wilayah}`)).statusCode, 403)
})

test('the board shows the published update rate and backlog, and the file carries the same', async () => {
  await nation.testDb.owner.query(`
    insert into indikator (periode, kode, kode_wilayah, program, kelompok, bagian, dari, dihitung, kode_kabkota)
    values ('2026-10', 'diperbarui', '3201', '', '', 100, 2500, jam(), '3201'),
      ('2026-10', 'tanpa_putusan', '3201', '', '', 20, 90, jam(), '3201'),
      ('2026-10', 'dibayar_penuh', '3201', '', '', 940, 1000, jam(), '3201'),
      ('2026-10', 'dibayar_tepat', '3201', '', '', 30, 100, jam(), '3201'),
      ('2026-10', 'berguna', '3201', '', '', 10, 10, jam(), '3201');
    insert into indikator_batas
    select periode, kode, kode_wilayah, program, kelompok, bagian, bagian + 9, greatest(0, dari - bagian - 9),
      greatest(10, dari - bagian + 9), dari, dari + 9, false, kode_kabkota
    from indikator`)
  const figures =
    /^Kabupaten Bogor \| Oktober 2026 \| 4% dari sekitar 2\.500 \| tidak diketahui \| 20–33% dari sekitar 90 \|/m
  for (const who of ['dian', 'gita'] as const) assert.match(await nation.read(who), figures)
  const { isi } = (await nation.ask('hendra', 'GET', '/petugas/papan/laporan.json')).json()
  assert.deepEqual(isi.angka, {
    periode: '2026-10',
    diperbarui: { part: 100, whole: 2500 },
    mutakhir: null,
    tertunda: { part: 20, whole: 90 },
  })
})

test('the board shows each regency’s five T as a point, a range or unknown, also from a file', async () => {
  const five = String.raw`Belum diketahui \| 94% \| 27–39% \| 52–100% \| Belum diketahui$`
  assert.match(
    await nation.read('dian'),
    new RegExp(String.raw`^Kabupaten Bogor \| Oktober 2026 \| ${five}`, 'm'),
  )
  assert.match(await nation.read('gita'), /^Kabupaten Garut \| belum ada( \| Belum diketahui){5}$/m)
  assert.match(await nation.read('hendra'), /^Tepat sasaran: .* \| Belum diketahui\. Perlu survei/m)
  const { lima_t } = (await nation.ask('hendra', 'GET', '/petugas/papan/laporan.json')).json().isi
  assert.ok(
    (await nation.take('dian', await fileFromElsewhere(nation.regency, '3601', null, { lima_t })))
      .laporan_dari,
  )
  assert.match(
    await nation.read('dian'),
    new RegExp(String.raw`^Kabupaten Pandeglang \| Oktober 2026 dari berkas \| ${five}`, 'm'),
  )
})

test('a policy is announced, and a regency reports what blocks it, then that it is done', async () => {
  assert.equal(await nation.post('dian', 'announceKebijakan', kebijakanOf('400/1/SJ')), 'ok')
  assert.equal(
    await nation.post('gita', 'announceKebijakan', kebijakanOf('400 / 1 / sj')),
    'papan.nomor_dipakai',
  )
  assert.equal(
    await nation.post('gita', 'announceKebijakan', kebijakanOf('9/P', '2026-11-09')),
    'papan.tenggat_lewat',
  )
  assert.equal(await nation.post('gita', 'announceKebijakan', kebijakanOf('9/P', '2026-11-10')), 'ok')
  assert.match((await nation.ask('hendra', 'GET', '/petugas')).body, /Jawab pertanyaan tentang kebijakan/)
  const report = (input: object) =>
    nation.post('hendra', 'reportKebijakan', { nomor_kebijakan: '400/1/SJ', ...input })
  const blocked = {
    pelaksanaan: 'terhambat',
    penghambat: 'anggaran',
    keterangan_laporan: '<b>APBD</b> belum sah',
  }
  assert.equal(await report({ pelaksanaan: 'terhambat' }), 'papan.tanpa_sebab')
  assert.equal(await report({ ...blocked, nomor_kebijakan: '400/2/SJ' }), 'papan.kebijakan_tidak_ada')
  assert.equal(await report({ ...blocked, keterangan_laporan: 'NIK 3201 0155 0590 0001' }), 'papan.ada_nik')
  assert.equal(await report(blocked), 'ok')
  assert.match(await nation.read('dian'), /^400\/1\/SJ: .* \| 0 daerah \| 1 daerah \| 513 daerah$/m)
  assert.match(await nation.read('dian'), /^9\/P: .* \| 0 daerah \| 0 daerah \| 27 daerah$/m)
  assert.match(await nation.read('gita', '?wilayah=3201'), /terhambat: Anggaran \| &lt;b>APBD/)
  assert.equal(await report({ pelaksanaan: 'dilaksanakan' }), 'ok')
  assert.match(await nation.read('gita'), /^400\/1\/SJ: .* \| 1 daerah \| 0 daerah \| 26 daerah$/m)
})

test('a regency on its own sends a file, and the board says what it did not understand', async () => {
  await alone.testDb.setJam('2026-11-10T09:30:00+07:00')
  await nation.testDb.setJam('2026-11-12T09:00:00+07:00')
  assert.equal(await alone.post('hendra', 'recordHambatan', OBSTACLES), 'ok')
  for (const nomor_kebijakan of ['9 / p', '77/X'])
    assert.equal(
      await alone.post('hendra', 'reportKebijakan', { nomor_kebijakan, pelaksanaan: 'dilaksanakan' }),
      'ok',
    )
  const taken = await nation.take('dian', `\uFEFF${(await download()).replaceAll('\n', '\r\n')}`)
  assert.equal(taken.nomor_tak_dikenal, '77/X')
  assert.match(taken.laporan_isi, /Angka: belum ada\. Hambatan: ada/)
  const page = await nation.read('gita')
  assert.match(page, /^Kabupaten Bogor .* Mengganggu: Tenaga \(10 November 2026\) Menghentikan: Anggaran$/m)
  assert.match(page, /^Anggaran \| 1 daerah \| 0 daerah \| 0 daerah$/m)
  assert.match(page, /^9\/P: .* \| 1 daerah \| 0 daerah \| 26 daerah$/m)
})

test('a damaged, foreign or older file is refused, and changes nothing', async () => {
  await alone.testDb.setJam('2026-11-10T10:00:00+07:00')
  const older = await download()
  await alone.testDb.setJam('2026-11-11T10:00:00+07:00')
  const good = await download()
  assert.ok((await nation.take('gita', good)).laporan_dari)
  await alone.testDb.setJam('2026-11-13T10:00:00+07:00')
  const before = await nation.read('dian')
  const refused: [string, string][] = [
    ['nik,nama\n1,Siti\n', 'asing'],
    ['{"versi":1}', 'asing'],
    [good.slice(0, -40), 'rusak'],
    [good.replace('menghentikan', 'lancar'), 'rusak'],
    [good.replace('"3201"', '"3202"'), 'rusak'],
    [good.replace('"versi": 1', '"versi": 2'), 'versi'],
    [good, 'sudah'],
    [older, 'lama'],
    [await download(), 'nanti'],
    [await fileFromElsewhere(nation.regency, '3301'), 'luar_wilayah'],
    [await fileFromElsewhere(nation.regency, '3201'), 'pengirim'],
    [(await nation.ask('hendra', 'GET', '/petugas/papan/laporan.json')).body, 'sendiri'],
  ]
  await alone.testDb.owner.query(`update installation set jenis = 'latihan'`)
  refused.push([await download(), 'latihan'])
  for (const [text, why] of refused) assert.equal(await nation.take('gita', text), `papan.berkas_${why}`)
  assert.equal(await nation.read('dian'), before)
})

test('a regency that has changed its server is taken when the officer says so, with its figures', async () => {
  const angka = { periode: '2026-10', diperbarui: { part: 0, whole: 900 }, mutakhir: null, tertunda: null }
  const file = await fileFromElsewhere(nation.regency, '3201', angka)
  assert.ok((await nation.take('dian', file, { pemasangan_baru: true })).laporan_dari)
  assert.match(
    await nation.read('dian'),
    /^Kabupaten Bogor \| Oktober 2026 dari berkas \| 0–2% dari sekitar 900 \|/m,
  )
})

test('the need of a regency on its own comes in its file', async () => {
  await alone.testDb.owner.query(`update installation set jenis = 'nyata'`)
  await nation.testDb.setJam('2026-11-14T09:00:00+07:00')
  await alone.ask('hendra', 'POST', '/api/v1/rencana/recordRencana', {
    peristiwa_id: randomUUID(),
    ...WORKED,
  })
  const taken = await nation.take('dian', await download(), { pemasangan_baru: true })
  assert.match(taken.laporan_isi, /Kebutuhan: ada/)
  assert.match(
    await nation.read('dian'),
    /^Kabupaten Bogor \| 2026 \| 41 orang bisa sampai 135 orang \| belum melapor/m,
  )
})

test('a figure that has lost more than its units to rounding is a range on the board too', async () => {
  const angka = { periode: '2026-10', diperbarui: { part: 100, whole: 200 }, mutakhir: null, tertunda: null }
  const batas = { diperbarui: [100, 109, 91, 150, 200, 250], mutakhir: null, tertunda: null }
  assert.ok(
    (await nation.take('dian', await fileFromElsewhere(nation.regency, '3602', angka, { batas })))
      .laporan_dari,
  )
  assert.match(await nation.read('dian'), /^Kabupaten Lebak \| Oktober 2026 dari berkas \| 40–55% /m)
  const own = (await nation.ask('hendra', 'GET', '/petugas/papan/laporan.json')).json().isi
  assert.deepEqual(own.batas.diperbarui.slice(0, 2), [100, 109])
})
