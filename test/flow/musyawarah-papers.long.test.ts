import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sealIndividu } from '../../src/core/penduduk/change-individu.ts'
import { scan } from '../support/aid/pengesahan.ts'
import { lookMusyawarah } from '../../src/benefits/verifikasi/musyawarah/look-musyawarah.ts'
import { actorOf } from '../../src/core/petugas/petugas.ts'
import { findDecided } from '../../src/benefits/verifikasi/musyawarah/musyawarah-names.ts'
import { musyawarahRoutes } from '../../src/benefits/verifikasi/musyawarah/musyawarah-routes.ts'
import { getMusyawarah } from '../../src/benefits/verifikasi/musyawarah/musyawarah-store.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { createCase, meeting, readCase, WELL_OFF } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { fillForm, flatten } from '../support/acts/forms.ts'
import { clientOf, createOfficeApp, doorsOf } from '../support/office-client.ts'
import { sidikOf } from '../../src/platform/keys/file-store.ts'
import { act, actor, createRegency, DESA } from '../support/regency.ts'
import { readSheets } from '../support/files/sheets.ts'

// Bu Rina holds the meeting of Pondok Rajeg, from its papers to the signed berita acara, using only pages.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency), musyawarahRoutes({ ...regency.setara, wilayah: loadWilayah() }))
after(() => app.close())
const ask = clientOf(app)

const [sariyem, karto, yohana, dewi] = [
  await createCase(regency, 'Bu Sariyem', 'daftar_awal'),
  await createCase(regency, 'Pak Karto', 'daftar_awal'),
  await createCase(regency, 'Mama Yohana', 'daftar_awal'),
  await createCase(regency, 'Dewi Lestari', 'daftar_awal'),
]
await createCase(regency, 'Sri Wahyuni', 'diajukan', 'khusus')
await act(regency, 'sistem', (a) =>
  sealIndividu(a, { ...dewi.warga, sumber: 'warga', tanggal_sumber: '2026-11-02' }),
)

const MUSYAWARAH = '/petugas/musyawarah'
const AGENDA = `${MUSYAWARAH}/agenda.pdf?kode_desa=${DESA}`

/** Downloads a paper, and returns the people named on it. The audit log of each person must have an entry for it. */
async function download(url: string) {
  const count = async () => {
    const { rows } = await testDb.owner.query<{ perkara_id: string; n: string }>(
      `select perkara_id, count(*) as n from audit where jenis = 'individu.open' group by perkara_id`,
    )
    return new Map(rows.map((row) => [row.perkara_id, row.n]))
  }
  const before = await count()
  const answer = await ask('rina', 'GET', url)
  assert.equal(answer.statusCode, 200, answer.body)
  const named = [...(await count())].filter(([id, n]) => before.get(id) !== n).map(([id]) => id)
  return { answer, named: named.toSorted() }
}
const idsOf = (...cases: { perkara_id: string }[]) => cases.map(({ perkara_id }) => perkara_id).toSorted()

test('the agenda lists those who wait for the meeting, but no sealed person and nobody on the special path', async () => {
  const { answer, named } = await download(AGENDA)
  assert.equal(answer.headers['content-type'], 'application/pdf')
  assert.ok(answer.rawPayload.toString('latin1').startsWith('%PDF-'))
  assert.deepEqual(named, idsOf(sariyem, karto, yohana))
})

test('an operator of a village, district or regency reads who waits by village, without the sealed person', async () => {
  for (const length of [10, 6, 4]) {
    const tugas = { peran: 'operator_desa', kode_wilayah: DESA.slice(0, length), kabkota: null } as const
    const operator = actorOf(actor('rina').petugas_id ?? '', tugas.peran, [tugas])
    assert.ok(operator)
    const { sections } = await act(regency, operator, lookMusyawarah)
    const waiting = sections[0]?.rows.map((row) => row.slice(0, 2))
    assert.deepEqual(waiting, [['Pondok Rajeg', '3 keluarga (3 orang)']], tugas.kode_wilayah)
  }
})

test('only the village office can open the papers', async () => {
  assert.equal((await ask('', 'GET', AGENDA)).statusCode, 401)
  assert.equal((await ask('budi', 'GET', AGENDA)).statusCode, 403)
  const { rows } = await testDb.owner.query(`select from audit where jenis = 'individu.open'`)
  await ask('mimin', 'GET', AGENDA)
  const after = await testDb.owner.query(`select from audit where jenis = 'individu.open'`)
  assert.equal(after.rowCount, rows.length, 'the operator of another village reads no name of this one')
})

test('from the attendance list to the signed paper: agreed together, refused one by one, dissent by name', async () => {
  const { peristiwa_id: _ofThePage, ...said } = meeting('musdes')
  await fillForm(app, 'rina', `${MUSYAWARAH}/recordMusyawarah`, flatten(said))
  const { body } = await ask('rina', 'GET', MUSYAWARAH)
  const [, result = ''] = /href="(\/petugas\/usulan\/decideMusyawarah\?musyawarah_id=[^"]+)"/.exec(body) ?? []
  const agreed = [sariyem, karto].map(({ perkara_id }): [string, string] => [
    `${perkara_id}.langkah`,
    'decideMusyawarah.daftar_akhir',
  ])
  const musyawarah_id = result.split('=')[1] ?? ''
  const dissent = [{ siapa: 'Pak Darto', pendapat: 'Punya sawah di desa sebelah' }]
  const aboutKarto = flatten({ tidak_setuju: dissent }, `${karto.perkara_id}.`)
  const taken = await fillForm(app, 'rina', result, [
    ['musyawarah_id', musyawarah_id],
    ...agreed,
    ...aboutKarto,
  ])
  assert.equal(
    taken.headers.location,
    `${result}&tersimpan=2&orang=2`,
    'the next names belong to the same meeting',
  )
  const rest = await ask('rina', 'GET', result)
  assert.match(rest.body, /Mama Yohana/)
  assert.doesNotMatch(rest.body, /Bu Sariyem|Dewi Lestari|tidak_disepakati/)

  const { alasan, kata } = WELL_OFF
  const at = `${yohana.perkara_id}.`
  await fillForm(app, 'rina', `/petugas/kasus/${yohana.perkara_id}`, [
    [`${at}langkah`, 'decideMusyawarah.tidak_disepakati'],
    ...flatten({ musyawarah_id, alasan, kata }, at),
  ])
  const statuses = await Promise.all(
    [sariyem, karto, yohana].map(async ({ perkara_id }) => (await readCase(regency, perkara_id)).status),
  )
  assert.deepEqual(statuses, ['daftar_akhir', 'daftar_akhir', 'tidak_disepakati'])

  const printed = await act(regency, 'rina', async (a) =>
    findDecided(a, await getMusyawarah(a, musyawarah_id), 'daftar_akhir'),
  )
  assert.deepEqual(
    printed.keluarga.map(({ nama, beda }) => [nama, beda]),
    [
      ['Bu Sariyem, 1961', []],
      ['Pak Karto, 1961', dissent],
    ],
  )
  const { rows: stored } = await testDb.owner.query<{ isi_enc: Buffer }>(
    'select isi_enc from musyawarah_beda',
  )
  assert.deepEqual(
    stored.map(({ isi_enc }) => isi_enc.includes('Darto')),
    [false],
  )
  assert.match((await ask('budi', 'GET', `/petugas/kasus/${karto.perkara_id}`)).body, /Pak Darto/)

  const paper = `${MUSYAWARAH}/${musyawarah_id}`
  assert.deepEqual((await download(`${paper}/berita-acara.pdf`)).named, idsOf(sariyem, karto, yohana))
  const book = await readSheets((await ask('rina', 'GET', `${paper}/disepakati.xlsx`)).rawPayload)
  for (const sheet of ['Disepakati', 'Isian DTSEN'])
    assert.deepEqual(
      book[sheet]?.map((row) => row['Nama']),
      ['Bu Sariyem', 'Pak Karto'],
    )
  assert.equal(book['Isian DTSEN']?.[0]?.['Disabilitas'], 'Tidak ditampilkan kepada desa')
  assert.equal((await ask('rina', 'GET', `${paper}/pindaian`)).statusCode, 404)
  const signed = scan('berita acara bertanda tangan')
  const upload = `${MUSYAWARAH}/recordBeritaAcara?musyawarah_id=${musyawarah_id}`
  const send = async (bytes: Buffer) =>
    fillForm(app, 'rina', upload, [
      ...[['musyawarah_id', musyawarah_id] as [string, string]],
      ['berkas', await regency.setara.berkas.put(bytes, 'expires')],
    ])
  await assert.rejects(send(Buffer.from('catatan.txt')), /bukan pindaian/)
  const berkas = await regency.setara.berkas.put(Buffer.from('catatan.txt'), 'expires')
  const refused = await ask('rina', 'POST', upload, { peristiwa_id: randomUUID(), musyawarah_id, berkas })
  assert.match(refused.body, /bukan pindaian/)
  assert.doesNotMatch(refused.body, /sudah diunggah/, 'what was refused has to be chosen again')
  // who knows only the hash of somebody else's letter can't make it their own scan, and so download it
  const others = await regency.setara.berkas.put(scan('surat orang lain'), 'expires')
  const guess = sidikOf(scan('surat orang lain'))
  assert.notEqual(guess, others)
  const guessed = [...[['musyawarah_id', musyawarah_id] as [string, string]], ['berkas', guess]]
  await assert.rejects(fillForm(app, 'rina', upload, guessed as [string, string][]), /bukan pindaian/)
  await send(signed)
  const back = await ask('darma', 'GET', `${paper}/pindaian`)
  assert.ok(back.rawPayload.equals(signed))
  const { rows } = await testDb.owner.query(
    `select peran, isi::json -> 'isi' ->> 'sidik' as sidik from audit where jenis = 'musyawarah.open_pindaian'`,
  )
  assert.deepEqual(rows, [{ peran: 'camat', sidik: sidikOf(signed) }], 'the download is on record')
})

test('an SPTJM asks for no attendance and waits for nobody; it is printed, signed and uploaded in the same way', async () => {
  const menu = (await ask('rina', 'GET', MUSYAWARAH)).body
  const [, link = ''] = /href="([^"]+)">Catat SPTJM/.exec(menu) ?? []
  const url = link.replaceAll('&amp;', '&')
  const sent = Object.fromEntries(new URL(url, 'http://localhost').searchParams)
  const said = { ...sent, nomor: 'SPTJM/1', tanggal: '2026-11-05', beda_pendapat: 'Pak Darto abstain.' }
  const { body } = await fillForm(app, 'rina', url, flatten(said))
  assert.doesNotMatch(body, /izin camat/)
  const { rows } = await testDb.owner.query(`select musyawarah_id from musyawarah where dasar = 'sptjm'`)
  const { answer, named } = await download(`${MUSYAWARAH}/${rows[0]?.musyawarah_id}/berita-acara.pdf`)
  assert.equal(answer.headers['content-type'], 'application/pdf')
  assert.deepEqual(named, [])
})

test('who records a meeting without its quorum reads what the list waits for', async () => {
  const { peristiwa_id: _ofThePage, ...said } = meeting('tanpa kuorum')
  const few = { ...said, hadir_perempuan: 1, hadir_laki_laki: 20 }
  const { body } = await fillForm(app, 'rina', `${MUSYAWARAH}/recordMusyawarah`, flatten(few))
  assert.match(body, /menunggu izin camat/)
})

test('a group that was there needs no remark; one that was absent does', async () => {
  const { peristiwa_id: _ofThePage, kehadiran, ...said } = meeting('tanpa keterangan')
  const send = (rows: readonly object[]) =>
    fillForm(app, 'rina', `${MUSYAWARAH}/recordMusyawarah`, flatten({ ...said, kehadiran: rows }))
  const bare = kehadiran.map(({ kelompok, hadir }) => ({ kelompok, hadir }))
  await assert.rejects(send(bare), /tidak hadir, tulis mengapa/)
  const done = await send(bare.map((row) => ({ ...row, hadir: true })))
  assert.match(
    done.body,
    /href="\/petugas\/usulan\/decideMusyawarah\?musyawarah_id=/,
    'its decisions come next',
  )
  assert.match((await ask('rina', 'GET', MUSYAWARAH)).body, /BA\/tanpa keterangan/)
})
