// Tests of an office whose folder of programmes holds beras.yaml. Started by test/flow/daerah.long.test.ts.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { leaveKeluarga } from '../../../src/records/individu/keluarga/change-keluarga.ts'
import { findReceives } from '../../../src/core/kepesertaan/receives.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { countAngka } from '../../../src/measures/published/angka/angka-store.ts'
import { listRecipients } from '../../../src/measures/published/daftar/daftar-store.ts'
import { tellKematian } from '../../../src/records/padan/kematian/settle-kematian.ts'
import { oweAlive } from '../../../src/benefits/penetapan/owed/owe-alive.ts'
import { findDaerahMonth } from '../../../src/benefits/penetapan/daerah/daerah-store.ts'
import { decideDaerah } from '../../../src/benefits/penetapan/daerah/decide-daerah.ts'
import { recordPembayaran } from '../../../src/benefits/pembayaran/laporan/record-pembayaran.ts'
import { referReviewed } from '../../../src/benefits/penetapan/reviews/refer-reviewed.ts'
import { findRecipients } from '../../../src/benefits/penetapan/daerah/lampiran-daerah.ts'
import { getDaerah, proposeDaerah } from '../../../src/benefits/penetapan/daerah/propose-daerah.ts'
import { recordKuota } from '../../../src/benefits/penetapan/record-kuota.ts'
import { runRepeat } from '../../../src/benefits/penetapan/list/repeat-list.ts'
import { freezeBatch } from '../../../src/benefits/pengesahan/batch/freeze-batch.ts'
import { openRancangan } from '../../../src/benefits/program/rancangan/open-rancangan.ts'
import { addTanggapan } from '../../../src/benefits/program/rancangan/tanggapan-store.ts'
import { readDecided } from '../../../src/benefits/program/publish/published-store.ts'
import { publishProgram } from '../../../src/benefits/program/publish/publish-program.ts'
import { fillQuestions, type FormAnswers, openCase, Reader, receiptOf } from '../browser.ts'
import { caseWeb } from '../citizen/case-web.ts'
import { readCase, verify, visit, WORDS } from '../cases.ts'
import { createSampleApp } from '../citizen/citizen-app.ts'
import { readDocx } from '../files/docx-text.ts'
import { readText, readBoldText } from '../files/pdf-text.ts'
import { playList, proposeList, writeOwnLists } from '../aid/daerah.ts'
import { createTestDatabase } from '../database.ts'
import { fillForm } from '../acts/forms.ts'
import { findHtmlFaults } from '../pages/html.ts'
import { confirm, handLetter, individuOf, propose as proposeLeaving, signLetter } from '../aid/kelayakan.ts'
import { appointPenandatangan } from '../aid/pengesahan.ts'
import { playMonth, send } from '../aid/ministry.ts'
import { createMitra, createMitraApp, searchNames } from '../aid/mitra.ts'
import { decideLists } from '../aid/recipients.ts'
import { clientOf, createOfficeApp, doorsOf } from '../office-client.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  DESA,
  listCitizen,
  type Regency,
  runWithout,
} from '../regency.ts'
import { confirmChanges } from '../aid/catatan-bantuan.ts'
import { changeIndividu, sealIndividu } from '../../../src/core/penduduk/change-individu.ts'

const testDb = await createTestDatabase()
const nationDb = await createTestDatabase()
const villageDb = await createTestDatabase()
const regency = await createRegency(testDb)
await runWithout(regency)
const site = createSampleApp({
  setara: regency.setara,
  cases: caseWeb(regency.setara),
  publik: testDb.db.publik,
})
const office = createOfficeApp(doorsOf(regency))
const ask = clientOf(office)
after(() => Promise.all([site.close(), testDb.close(), nationDb.close(), villageDb.close()]))

const BERAS = { kode_program: 'BERAS' }
const plain = (html: string) => html.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')

/** Somebody of the register, born in 1950. */
async function createElder(where: Regency, nama: string, desil: number): Promise<void> {
  const { individu_id, keluarga_id } = await createCitizen(where, nama)
  const { owner } = where.testDb
  await listCitizen(where, individu_id, '2026-01')
  await owner.query("update individu set tanggal_lahir = '1950-02-01' where individu_id = $1", [individu_id])
  await owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', $2, '3201')`,
    [keluarga_id, desil],
  )
}

/** The reason of each line of a list, by name. */
async function linesOf({ testDb: { owner } }: Regency, periode: string): Promise<Record<string, string>> {
  const { rows } = await owner.query<{ nama: string; alasan: string }>(
    `select i.nama_lengkap as nama, substr(b.alasan, 9) as alasan from penetapan_butir b join individu i using (individu_id)
     where b.program = 'BERAS' and b.periode = $1`,
    [periode],
  )
  return Object.fromEntries(rows.map(({ nama, alasan }) => [nama, alasan]))
}

function answersOf(nama_lengkap: string, tahun: string, kode_desa = DESA): FormAnswers {
  return {
    untuk: { untuk: 'diri' },
    minta: { minta: 'daerah' },
    tempat: { kode_desa, alamat_jenis: 'tetap', alamat: 'RT 02' },
    nama: { nama_lengkap },
    lahir: { hari: '', bulan: '', tahun, umur: '' },
    daerah: { daerah: 'BERAS' },
    kelamin: { kelamin: 'P' },
    punya_nik: { punya_nik: 'lupa' },
    bukti: { bukti: [] },
    ibu: { nama_ibu_kandung: '' },
    keadaan: { keadaan: [] },
    kesulitan: { kesulitan: [], hamil_bulan: '' },
    cara: { cara: [], cerita: '' },
    kabar: { telepon: '' },
  }
}

/** Proposes herself for the rice, and is visited and found entitled. */
async function propose(nama: string, tahun: string) {
  const receipt = receiptOf((await fillQuestions(new Reader(site), '/usul', answersOf(nama, tahun))).body)
  const { rows } = await testDb.owner.query('select perkara_id from tiket where tiket = $1', [receipt.tiket])
  const perkara_id: string = rows[0].perkara_id
  await visit(regency, perkara_id, 'asep')
  await verify(regency, perkara_id, 'layak')
  return { ...receipt, perkara_id }
}

const read = async (kasus: { tiket: string; pin: string }) => plain((await openCase(site, kasus)).body)
const stateOf = async (periode: string) =>
  (await act(regency, 'hendra', (a) => findDaerahMonth(a, '3201', periode))).map(({ keadaan }) => keadaan)
const DECREE: [string, string][] = [
  ['nomor_dokumen', '460/77/2026'],
  ['tanggal_dokumen', '2026-11-09'],
]

/** Follows the link with this text on a page of the office. */
async function follow(who: 'hendra' | 'budi', url: string, text: string): Promise<string> {
  const { body } = await ask(who, 'GET', url)
  assert.deepEqual(findHtmlFaults(body), [])
  const [, href] = new RegExp(`href="([^"]+)"[^>]*>(?:\\s*<[^>]+>)*\\s*${text}`).exec(body) ?? []
  assert.ok(href, `no link "${text}" in: ${plain(body)}`)
  return href.replaceAll('&amp;', '&')
}

/** A verifikator records the regent's decree about the proposed list, and the head confirms it. */
async function recordDecree(): Promise<void> {
  await fillForm(office, 'budi', await follow('budi', '/petugas/daerah', 'Catat keputusannya'), [
    ...DECREE,
    [
      'usul_daerah_id',
      (await testDb.owner.query('select usul_daerah_id from usul_daerah order by periode desc')).rows[0]
        .usul_daerah_id,
    ],
  ])
  await fillForm(office, 'hendra', '/petugas/daerah', [], '/petugas/daerah/recordDaerah')
  await writeOwnLists(regency)
}

async function readDecree(): Promise<string> {
  return readDocx((await ask('budi', 'GET', await follow('budi', '/petugas/daerah', 'Unduh SK'))).rawPayload)
}

await createElder(regency, 'Mbah Karto', 1)
await createElder(regency, 'Mbah Sumi', 2)
await createElder(regency, 'Mbah Darmo', 1)
await createElder(regency, 'Mbah Kaya', 9)
await testDb.owner.query(
  `insert into kepesertaan (kepesertaan_id, program, status, keluarga_id, sumber, tanggal_sumber, kode_kabkota, warisan)
   values ($1, 'PKH', 'ikut', $1, 'impor', '2026-10-01', '3201', true)`,
  [uuidFrom('keluarga', 'Mbah Darmo')],
)
const sariyem = await propose('Sariyem', '1951')
const lastri = await propose('Lastri', '1990')

test('/usul offers the programme only in its villages, also when the village is changed afterwards', async () => {
  const reader = new Reader(site)
  const answers = answersOf('Bu Depok', '1950')
  await reader.post('/usul/mulai')
  for (const nama of ['untuk', 'minta', 'tempat', 'nama', 'lahir'])
    await reader.post(`/usul/${nama}`, answers[nama])
  assert.match((await reader.get('/usul/daerah')).body, /Beras untuk lansia/)
  await reader.post('/usul/daerah', { daerah: 'BERAS' })
  const { body } = await reader.post('/usul/tempat', answersOf('', '', '3276011006')['tempat'])
  assert.equal(reader.path, '/usul/daerah')
  assert.doesNotMatch(body, /Beras|BLT|Langsung Tunai/)
  assert.equal((await reader.post('/usul/daerah', { daerah: 'BERAS' })).statusCode, 422)
  assert.equal((await reader.post('/usul/daerah', { daerah: 'masuk_dtks' })).statusCode, 200)
})

test('a proposal for it never enters the list for the ministry, and waits for the regent', async () => {
  const frozen = send(regency, 'hendra', freezeBatch, {
    kode_kabkota: '3201',
    periode: '2026-11',
    kegiatan: 'usulan',
  })
  await assert.rejects(frozen, { code: 'pengesahan.kosong' })
  await writeOwnLists(regency)
  const page = await read(sariyem)
  assert.match(page, /Menunggu tempat di daftar yang ditetapkan bupati/)
  assert.match(page, /Beras untuk lansia [^.]*Usulan Anda menunggu daftar berikutnya/)
  assert.doesNotMatch(page.split('Program lain')[0] ?? '', /Kementerian/)
})

test('the head proposes the month and sees what it would do; nothing is decided by that', async () => {
  assert.deepEqual(await stateOf('2026-11'), ['belum_diusulkan'])
  const { body: month } = await ask('hendra', 'GET', '/petugas/bulan')
  assert.match(month, /Lihat juga.*href="\/petugas\/program"/)
  const page = await follow('hendra', await follow('hendra', '/petugas', 'Program'), 'Penetapan oleh bupati')
  const form = await follow('hendra', page, 'Usulkan daftarnya')
  await fillForm(office, 'hendra', form, Object.entries({ ...BERAS, periode: '2026-11' }))
  await writeOwnLists(regency)
  assert.match(plain((await ask('hendra', 'GET', page)).body), / masuk 3 0 3 0 0 .* di luar kuota 1 /)
  const annex = await follow('hendra', '/petugas/daerah', '3 keluarga .3 orang.')
  assert.match(readBoldText((await ask('hendra', 'GET', annex)).rawPayload).join(), /3 keluarga \(3 orang\)/)
  const printed = readText((await ask('hendra', 'GET', annex)).rawPayload).join()
  const kode = /Kode lampiran (\w{6})/.exec(printed)?.[1]
  assert.match(
    await readDecree(),
    new RegExp(`Menetapkan 3 .tiga. keluarga .* berkode ${kode},.* berupa barang .* nilainya Rp450.000,00`),
  )
  const named = await act(regency, 'surya', async (a) =>
    findRecipients(a, await getDaerah(a, annex.split('/')[3] ?? '')),
  )
  assert.deepEqual(new Set(named?.map(({ nama }) => nama)), new Set(['Mbah Karto', 'Mbah Sumi', 'Sariyem']))
  assert.deepEqual([await stateOf('2026-11'), await linesOf(regency, '2026-11')], [['menunggu_bupati'], {}])
  await assert.rejects(proposeList(regency, { ...BERAS, periode: '2026-11' }), {
    code: 'daerah.sudah_diusulkan',
  })
  await assert.rejects(proposeList(regency, { ...BERAS, periode: '2026-12' }), {
    code: 'penetapan.belum_waktunya',
  })
  await assert.rejects(proposeList(regency, { kode_program: 'PKH', periode: '2026-11' }), {
    code: 'masukan.tidak_sah',
  })
})

test('the recorded decree gives the list: within the quota, without who has PKH, and nobody enters the register by it', async () => {
  await recordDecree()
  assert.deepEqual(await linesOf(regency, '2026-11'), {
    'Mbah Karto': 'masuk_kuota',
    'Mbah Sumi': 'masuk_kuota',
    Sariyem: 'masuk_kuota',
    'Mbah Kaya': 'di_luar_kuota',
    Lastri: 'tanpa_lansia',
  })
  assert.deepEqual(await stateOf('2026-11'), ['selesai'])
  const { rows } = await testDb.owner.query('select from individu where terdaftar_sejak is not null')
  assert.equal(rows.length, 4)
  const receiving = await act(regency, 'hendra', (a) =>
    findReceives(a, { kode_kabkota: '3201', program: 'BERAS' }),
  )
  assert.equal(receiving.length, 3)
  assert.match(await read(sariyem), /Disetujui bupati atau wali kota.*460\/77\/2026/)
  assert.match(await read(sariyem), /Beras untuk lansia Menerima .{0,40}Nilainya Rp150\.000/)
  assert.match(
    await read(lastri),
    /Tidak masuk daftar program daerah.*Beras ini untuk keluarga dengan lansia\./,
  )
})

test('the public figures count the regent’s decisions, and a partner finds the recipients', async () => {
  const { jumlah, tidak } = await act(regency, 'sistem', (a) => countAngka(a, '2026-11', '3201'))
  assert.deepEqual([jumlah.ditetapkan, tidak], [1, { lain: 1 }])
  const kunci = await createMitra(regency, { program_mitra: ['BERAS'] }, true)
  const found = await searchNames(createMitraApp(regency), kunci)
  assert.deepEqual(found, ['Mbah Karto BERAS', 'Mbah Sumi BERAS', 'Sariyem BERAS'])
})

test('the list for who pays it out has its recipients', async () => {
  const peristiwa_id = uuidFrom('penerima')
  const asked = { peristiwa_id, program: 'BERAS', periode: '2026-11', isi_daftar: 'semua', bentuk: 'csv' }
  await ask('hendra', 'POST', '/api/v1/penerima/takePenerima', asked)
  const { body } = await ask('hendra', 'GET', `/petugas/penerima/${peristiwa_id}/daftar.csv`)
  assert.equal(body.split('\n').filter((line) => /BERAS.*150000/.test(line)).length, 3)
})

test('a payment by the regency stands on the case page', async () => {
  const { body } = await ask('hendra', 'GET', `/petugas/penerima/${uuidFrom('penerima')}/daftar.csv`)
  const acuan = /[0-9A-Z]{8}-\w{32}/.exec(
    body.split('\n').find((line) => line.includes('Sariyem')) ?? '',
  )?.[0]
  const table = `nik,program,periode,keadaan,tanggal,jumlah,lewat\n${acuan},BERAS,2026-11,dibayar,2026-11-10,150000,desa\n`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await send(regency, 'hendra', recordPembayaran, { berkas_pembayaran })
  assert.match(await read(sariyem), /Disalurkan November 2026 Sudah 10 November 2026/)
})

test('a draft changes a number; the decided list stays as it was, and computing it again gives the same', async () => {
  await testDb.setJam('2026-11-11T09:00:00+07:00')
  assert.equal((await ask('hendra', 'GET', '/petugas/program/BERAS/coba?jumlah=200000')).statusCode, 200)
  assert.equal((await ask('hendra', 'GET', '/petugas/program/PKH/coba')).statusCode, 403)
  const form = await follow('budi', '/petugas/program/BERAS/coba?jumlah=200000', 'Catat angka baru')
  const change = Object.entries({ ...BERAS, periode: '2026-11', angka_baru: 'jumlah: 200000' })
  await fillForm(office, 'budi', form, [...change, ...DECREE])
  await fillForm(office, 'hendra', '/petugas/daerah', [], '/petugas/daerah/recordAngkaDaerah')
  assert.match(
    plain((await ask('hendra', 'GET', '/petugas/program/BERAS/aturan')).body),
    /Rp200\.000 per bulan/,
  )
  const { body } = await ask('hendra', 'GET', `/petugas/penerima/${uuidFrom('penerima')}/daftar.csv`)
  assert.doesNotMatch(body, /,200000,/)
  await follow('hendra', '/petugas/daerah', 'Hitung ulang')
  await runRepeat(regency.setara, actor('sistem'), {
    periode: '2026-11',
    kode_kabkota: '3201',
    daerah: 'BERAS',
  })
  assert.match((await ask('hendra', 'GET', '/petugas/daerah')).body, /sama persis/)
})

test('the head opens a draft to comments, and reads them', async () => {
  const draft = { ...BERAS, periode: '2026-12', angka_baru: 'umur_min: 65', tanggapan_sampai: '2026-11-25' }
  await send(regency, 'hendra', openRancangan, { ...draft, sebab_rancangan: 'Anggarannya bertambah.' })
  const rancangan_id =
    /name="rancangan_id" value="([^"]+)"/.exec((await site.inject('/rancangan')).body)?.[1] ?? ''
  await act(regency, { ...actor('warga'), kabkota: '0000' }, (a) =>
    addTanggapan(a, rancangan_id, { nama: '', isi: 'Kami setuju sekali.' }),
  )
  assert.match((await ask('hendra', 'GET', '/petugas/program/BERAS/aturan')).body, /Kami setuju sekali/)
})

test('a recorded decree about an open draft is held until the head publishes its reason', async () => {
  const [{ rancangan_id }] = (await testDb.owner.query('select rancangan_id from rancangan')).rows
  const change = Object.entries({ ...BERAS, periode: '2026-12', angka_baru: 'umur_min: 65' })
  const record = '/petugas/daerah/recordAngkaDaerah'
  await fillForm(office, 'budi', record, [...change, ...DECREE])
  assert.match((await ask('hendra', 'GET', '/petugas/daerah')).body, /Bila terbit tanpa alasan/)
  await fillForm(office, 'hendra', '/petugas/daerah', [], record)
  const readAge = async () =>
    (await act(regency, 'sistem', (a) => readDecided(a, { periode: '2026-12', kode_kabkota: '3201' }))).find(
      ({ program }) => program === 'BERAS',
    )?.file.parameter?.['umur_min']?.nilai
  assert.equal(await readAge(), 70)
  assert.match((await site.inject('/rancangan')).body, /belum berlaku/)
  await fillForm(office, 'hendra', `/petugas/program/explainRancangan?rancangan_id=${rancangan_id}`, [
    ['sebab_dini', 'APBD disahkan pekan ini.'],
  ])
  assert.equal(await readAge(), 65)
  assert.match((await site.inject('/rancangan')).body, /Terbit sesuai rancangan.*APBD disahkan/s)
  // the story goes on with the file's age
  await testDb.owner.query("delete from angka_daerah where nama = 'umur_min'")
})

test('a correction answers a refusal again, and takes no place away', async () => {
  await assert.rejects(proposeList(regency, { ...BERAS, periode: '2026-11' }), { code: 'masukan.tidak_sah' })
  await testDb.owner.query("update individu set tanggal_lahir = '1940-01-01' where nama_lengkap = 'Lastri'")
  await testDb.owner.query(
    "update individu set tanggal_lahir = '1990-01-01' where nama_lengkap = 'Mbah Sumi'",
  )
  await proposeList(regency, { ...BERAS, periode: '2026-11', sebab_perbaikan: 'Tanggal lahir keliru.' })
  await writeOwnLists(regency)
  assert.match(
    await readDecree(),
    /Mengubah daftar penerima dalam Keputusan Bupati Bogor Nomor [^[]+ tanggal \d+ November 2026 sehingga/,
  )
  await recordDecree()
  const lines = await linesOf(regency, '2026-11.1')
  assert.deepEqual([lines['Lastri'], lines['Mbah Sumi']], ['di_luar_kuota', 'ditinjau'])
  const { program } = await act(regency, 'sistem', (a) => countAngka(a, '2026-11', '3201'))
  assert.equal(program.find(({ hal }) => hal === 'menunggu.BERAS')?.jumlah, 2, 'Lastri and Mbah Kaya')
  assert.match(await read(lastri), /Menunggu tempat di daftar/)
  assert.match(await read(sariyem), /Menerima .{0,40}Nilainya Rp200\.000/)
})

test('who found no place appeals to the regency, not to the ministry', async () => {
  await (await openCase(site, lastri)).press('contestAid', {
    isi: 'Kami lebih membutuhkan.',
    program: 'BERAS',
  })
  const { rows } = await testDb.owner.query(
    'select jalur from perkara join keberatan using (perkara_id) where program is not null',
  )
  assert.deepEqual(rows, [{ jalur: 'daerah' }])
})

let leaving = ''

test('who no longer qualifies is examined, and keeps the place until the letter is signed', async () => {
  await referReviewed(regency.setara, actor('sistem'), {
    kode_kabkota: '3201',
    periode: '2026-11.1',
    daerah: 'BERAS',
  })
  const { rows } = await testDb.owner.query("select perkara_id from kelayakan where program = 'BERAS'")
  assert.equal(rows.length, 1)
  leaving = rows[0].perkara_id
  await proposeLeaving(regency, leaving)
  await handLetter(regency, leaving)
  await testDb.setJam('2026-12-01T09:00:00+07:00')
  await confirm(regency, leaving)
  await appointPenandatangan(regency)
  await signLetter(regency, '2026-12', '2026-12-01')
  assert.equal((await readCase(regency, leaving)).status, 'disahkan')
})

test('the regency decides the appeal against a refusal, and a granted one gives the place', async () => {
  const wati = await propose('Wati', '1985')
  await testDb.setJam('2026-12-10T09:00:00+07:00')
  await playList(regency, { ...BERAS, periode: '2026-12' })
  await (await openCase(site, wati)).press('submitKeberatan', { isi: 'Ibu saya tinggal bersama saya.' })
  const { rows } = await testDb.owner.query(
    'select perkara_id, jalur from perkara join keberatan using (perkara_id) where program is null',
  )
  assert.equal(rows[0]?.jalur, 'daerah')
  const take = async (who: 'sri' | 'hendra', tindakan: string, sent: object) => {
    const url = `/api/v1/perkara/${rows[0].perkara_id}/${tindakan}`
    const answer = await ask(who, 'POST', url, { ...sent, peristiwa_id: uuidFrom(tindakan) })
    assert.equal(answer.statusCode, 200, answer.body)
  }
  await take('sri', 'reviewKeberatan', { ke: 'ditelaah', alasan: 'kabul' })
  await take('hendra', 'decideKeberatan', { ke: 'dikabulkan', kata: WORDS })
  await testDb.setJam('2027-01-10T09:00:00+07:00')
  await playList(regency, { ...BERAS, periode: '2027-01' })
  assert.match(await read(wati), /Disetujui bupati atau wali kota/)
})

test('the list of the month after the letter ends the aid', async () => {
  const reasons = [
    (await linesOf(regency, '2026-12'))['Mbah Sumi'],
    (await linesOf(regency, '2027-01'))['Mbah Sumi'],
  ]
  assert.deepEqual(reasons, ['ditinjau', 'dikecualikan'])
  assert.equal((await readCase(regency, leaving)).status, 'dikecualikan')
})

test('after the programme’s last month nobody receives it, and who still waited is told so', async () => {
  await testDb.setJam('2027-02-01T09:00:00+07:00')
  await writeOwnLists(regency)
  assert.deepEqual(
    await act(regency, 'hendra', (a) => findReceives(a, { kode_kabkota: '3201', program: 'BERAS' })),
    [],
  )
  assert.match(await read(lastri), /Program ini sudah selesai/)
})

test('the ministry’s month decides it until the regency takes it over with its places, and then leaves it alone', async () => {
  const nation = await createRegency(nationDb)
  for (const nama of ['Mbah A', 'Mbah B', 'Mbah C']) await createElder(nation, nama, 4)
  const month = { benih: 'padi menguning', dasar: 'Kepmensos 1/2026', kuota: 10 }
  await playMonth(nation, { ...month, periode: '2026-11' })
  const first = await linesOf(nation, '2026-11')
  assert.equal(Object.keys(first).length, 3)
  await assert.rejects(proposeList(nation, { ...BERAS, periode: '2026-11' }), { code: 'penetapan.sudah_ada' })
  await createElder(nation, 'Mbah Miskin', 1)
  await nationDb.setJam('2026-12-05T09:00:00+07:00')
  const usul_daerah_id = await playList(nation, { ...BERAS, periode: '2026-12' })
  await assert.rejects(send(nation, 'surya', decideDaerah, { usul_daerah_id, dasar: 'SK lain' }), {
    code: 'penetapan.sudah_ada',
  })
  await send(nation, 'ratna', recordKuota, {
    program: 'PKH',
    kode_kabkota: '3201',
    periode: '2026-12',
    jumlah: 1,
    dasar: 'SK 3',
  })
  await nationDb.owner.query(
    "update individu set nik_bi = sha256(individu_id::text::bytea) where nama_lengkap = 'Mbah Miskin'",
  )
  await playMonth(nation, { ...month, periode: '2026-12' })
  assert.deepEqual(await linesOf(nation, '2026-12'), { ...first, 'Mbah Miskin': 'di_luar_kuota' })
  for (const daerah of [{}, { daerah: 'BERAS' }])
    await runRepeat(nation.setara, actor('sistem'), { periode: '2026-12', kode_kabkota: '3201', ...daerah })
  const { rows } = await nationDb.owner.query(
    `select from penetapan_ulang where akar in (select akar from penetapan_kabkota union select akar from daftar_daerah)`,
  )
  assert.equal(rows.length, 2)
  // the ministry's own list is a fact for the regency's
  await playList(nation, { ...BERAS, periode: '2026-12', sebab_perbaikan: 'PKH baru ditetapkan.' })
  assert.deepEqual(await linesOf(nation, '2026-12.1'), first)
  const change = { ...BERAS, periode: '2027-01', angka_baru: 'jumlah: 1', dasar: 'Kepmensos 2/2026' }
  await assert.rejects(send(nation, 'ratna', publishProgram, change), { code: 'masukan.tidak_sah' })
})

test('a place follows a family that splits, comes back after a wrong death, and stands in the public list', async () => {
  const village = await createRegency(villageDb)
  const { owner } = villageDb
  await decideLists(village, true, 'Perbup Bogor 12/2026')
  await runWithout(village)
  const idOf = (nama: string) => uuidFrom('individu', nama)
  for (const nama of ['Mbah A', 'Mbah B', 'Mbah C', 'Mbah Ikut', 'Mbah Nanti'])
    await createElder(village, nama, 1)
  await owner.query(
    'update anggota_keluarga set keluarga_id = $1, hubungan_keluarga = 3 where individu_id = any ($2)',
    [uuidFrom('keluarga', 'Mbah A'), ['Mbah Ikut', 'Mbah Nanti'].map(idOf)],
  )
  // a village's list is shown from ten recipients on
  for (const letter of 'PQRSTUVW') {
    const { keluarga_id } = await createCitizen(village, `Bu ${letter}`)
    await owner.query(
      `insert into kepesertaan (kepesertaan_id, program, status, keluarga_id, sumber, tanggal_sumber, kode_kabkota, warisan)
       values ($1, 'PKH', 'ikut', $1, 'impor', '2026-10-01', '3201', true)`,
      [keluarga_id],
    )
  }
  const play = async (periode: string) => {
    await villageDb.setJam(`${periode}-10T09:00:00+07:00`)
    await playList(village, { ...BERAS, periode })
    const { penerima } = await listRecipients(villageDb.db.publik, DESA, 1)
    return penerima.filter(({ program }) => program === 'Beras untuk lansia').map((one) => one.nama_lengkap)
  }
  const tell = (who: 'rina' | 'asep', arah: string) =>
    send(village, who, tellKematian, {
      peristiwa_id: uuidFrom(who, arah),
      individu_id: idOf('Mbah C'),
      arah,
      sumber: who === 'rina' ? 'keluarga' : 'desa',
      bukti: 'Disampaikan anaknya.',
    })
  assert.deepEqual(await play('2026-11'), ['Mbah A', 'Mbah B', 'Mbah C'])
  await villageDb.setJam('2026-11-20T09:00:00+07:00')
  const leave = (nama: string) =>
    send(village, 'rina', leaveKeluarga, { individu_id: idOf(nama), mulai: '2026-11-20', bukti: 'KK baru.' })
  await leave('Mbah Ikut')
  for (const who of ['rina', 'asep'] as const) await tell(who, 'meninggal')
  await confirmChanges(village)
  // this split is confirmed only after December's list
  await leave('Mbah Nanti')
  await createElder(village, 'Mbah Baru', 1)
  assert.deepEqual(await play('2026-12'), ['Mbah A', 'Mbah B', 'Mbah Ikut'])
  await tell('rina', 'hidup')
  await confirmChanges(village)
  for (const _ of [1, 2]) await oweAlive(village.setara, actor('sistem'), { kode_kabkota: '3201' })
  assert.deepEqual(
    await play('2027-01'),
    ['Mbah A', 'Mbah B', 'Mbah C', 'Mbah Ikut', 'Mbah Nanti'],
    'above the quota, too',
  )
  const owed = await owner.query('select program, dari, sampai from kelayakan_utang')
  assert.deepEqual(owed.rows, [{ program: 'BERAS', dari: '2026-12', sampai: '2026-12' }])
  await villageDb.setJam('2027-02-01T09:00:00+07:00')
  assert.equal((await listRecipients(villageDb.db.publik, DESA, 1)).semua, 0, 'the programme has ended')
})

test('no sum on the regent’s page counts a sealed person, before or after the decision', async (t) => {
  const own = await createRegency(await createTestDatabase())
  t.after(() => own.testDb.close())
  const open = clientOf(createOfficeApp(doorsOf(own)))
  const pageOf = async (who: 'surya' | 'hendra'): Promise<string> =>
    plain((await open(who, 'GET', '/petugas/daerah')).body)
  const seal = (nama: string): Promise<void> =>
    act(own, 'sistem', async (a) => {
      const said = { individu_id: individuOf(nama), sumber: 'warga', tanggal_sumber: '2026-11-10' }
      // sealing rewrites her row from her facts
      await changeIndividu(a, { ...said, fakta: { tanggal_lahir: '1950-02-01' } })
      await sealIndividu(a, said)
    })
  for (const [nama, desil] of Object.entries({ Satu: 1, Dua: 1, Sembunyi: 1, Antre: 2, Lari: 2 }))
    await createElder(own, nama, desil)
  await seal('Lari')
  const usul_daerah_id = await proposeList(own, { ...BERAS, periode: '2026-11' })
  await writeOwnLists(own)
  await seal('Sembunyi')
  assert.match(await pageOf('hendra'), / masuk 3 0 3 .* di luar kuota 2 /)
  const proposed = await pageOf('surya')
  assert.match(proposed, /2 keluarga .2 orang.* di luar kuota 1 0 1 /)
  assert.doesNotMatch(proposed, /masuk:? 3|3 keluarga/)
  await send(own, 'surya', decideDaerah, { usul_daerah_id, dasar: 'SK Beras' })
  await writeOwnLists(own)
  assert.match(await pageOf('hendra'), /SK Beras 3 /)
  assert.match(await pageOf('surya'), /SK Beras Lihat di halaman program/)
})

test('an account that nobody has confirmed proposes no list', async () => {
  const sent = { peristiwa_id: uuidFrom('belum diakui'), ...BERAS, periode: '2027-01' }
  const proposed = act(regency, { ...actor('hendra'), isUnconfirmed: true }, (a) =>
    proposeDaerah.call(a, sent),
  )
  await assert.rejects(proposed, { code: 'petugas.belum_diakui' })
})

test('the database refuses a decision by the head alone or with another seed, and lines that no list has named', async () => {
  await testDb.setJam('2026-12-10T09:00:00+07:00')
  await proposeList(regency, { kode_program: 'BLT_DESA', periode: '2026-12' })
  const decide = (peran: string, petugas_id: string, benih: string) =>
    testDb.owner.query(
      `insert into penetapan_daerah (penetapan_id, program, periode, dasar, benih, komitmen, pengusul_id, petugas_id, peran, tugas, kode_kabkota)
       select usul_daerah_id, program, periode, 'SK', $3, sha256(convert_to($3, 'UTF8')), petugas_id, $2, $1, tugas, kode_kabkota
       from usul_daerah where program = 'BLT_DESA'`,
      [peran, petugas_id, benih],
    )
  await assert.rejects(
    decide('kepala_opd', regency.petugas.hendra, 'x'),
    /constraint "penetapan_daerah_oleh(_\d+)?"/,
  )
  await assert.rejects(
    decide('penandatangan', regency.petugas.surya, 'x'),
    /constraint "penetapan_daerah_diusulkan(_\d+)?"/,
  )
  const row = {
    periode: '2026-12',
    program: 'BLT_DESA',
    kuota: 1,
    dipegang: 0,
    penerima: 0,
    kode_kabkota: '3201',
  }
  const written = act(regency, 'sistem', ({ tx }) => tx.insertInto('penetapan_program').values(row).execute())
  await assert.rejects(written, { code: '42501' })
})
