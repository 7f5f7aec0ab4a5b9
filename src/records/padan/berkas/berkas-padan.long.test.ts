import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { tmpdir } from 'node:os'
import { after, test } from 'node:test'
import { createCase, type Jalur, readCase, sendOffice, step } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { fillForm } from '../../../../test/support/acts/forms.ts'
import { clientOf, createOfficeApp, doorsOf, tokenOf } from '../../../../test/support/office-client.ts'
import {
  act,
  createCitizen,
  createRegency,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { workbookOf } from '../../../../test/support/files/workbook.ts'
import { sealIndividu } from '../../individu/protection/seal-individu.ts'
import { readConfig } from '../../../main/settings/config.ts'
import { createJobs } from '../../../main/assembly/job-list.ts'
import { correctIndividu } from '../perbaikan/correct-individu.ts'
import { readPadanFile } from '../../../../test/support/files/padan-file.ts'

// A regency without the registry's web service.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
const jobs = createJobs({ ...regency.setara, config: readConfig({ SETARA_DATA: tmpdir() }) })
const RECORD = '/petugas/pemadanan/recordBerkasPadan'

let count = 0
async function propose(nama: string, status = 'dikirim', jalur: Jalur = 'desa', serial = `${++count}1`) {
  await runWithout(regency, [])
  const { perkara_id, warga } = await createCase(regency, nama, status, jalur)
  const nik = `320101570861${serial.padStart(4, '0')}`
  await act(regency, 'rina', (a) => correctIndividu(a, warga.individu_id, { nik }))
  await runWithout(regency)
  return { perkara_id, individu_id: warga.individu_id, nik, nama }
}
type Person = Awaited<ReturnType<typeof propose>>

async function stateOf({ perkara_id }: Pick<Person, 'perkara_id'>): Promise<string> {
  const { rows } = await testDb.owner.query(
    `select p.status || ' ' || i.status_padan as state from perkara p join individu i using (individu_id) where perkara_id = $1`,
    [perkara_id],
  )
  return rows[0].state
}

const textOf = (html: string) => html.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ')
const open = async (who: OfficerName, url: string) => (await ask(who, 'GET', url)).body

/** Takes a list, and returns the address of its file without the ending. */
async function takeList(): Promise<string> {
  await fillForm(app, 'budi', '/petugas/pemadanan/takeDaftarPadan', [['isi_padan', 'berjalan']])
  return /href="([^"]+\/daftar)\.xlsx"/.exec(await open('budi', '/petugas/pemadanan'))?.[1] ?? ''
}

async function post(who: OfficerName, fields: Record<string, string>) {
  const headers = {
    cookie: `petugas=${tokenOf(who)}`,
    accept: 'text/html',
    origin: 'http://localhost:80',
    'content-type': 'application/x-www-form-urlencoded',
  }
  return app.inject({ method: 'POST', url: RECORD, headers, payload: String(new URLSearchParams(fields)) })
}

async function formOf(file: string | Buffer, tanggal_dokumen = '2026-11-10') {
  const berkas_padan = await regency.setara.berkas.put(Buffer.from(file), 'expires')
  return { peristiwa_id: randomUUID(), berkas_padan, nomor_dokumen: '470/12/2026', tanggal_dokumen }
}

async function confirm(form: Awaited<ReturnType<typeof formOf>>): Promise<void> {
  assert.ok((await post('budi', { ...form, dilihat: 'ya' })).statusCode < 400)
  // a button pressed twice, and a job that runs twice
  for (const _ of [1, 2]) {
    assert.equal((await post('hendra', { peristiwa_id: form.peristiwa_id, dilihat: 'ya' })).statusCode, 303)
    const { rows } = await testDb.owner.query(
      'select payload from graphile_worker._private_jobs where key = $1',
      [`pemadanan.berkas ${form.peristiwa_id}`],
    )
    await jobs['pemadanan.berkas']?.run(rows[0].payload, '1')
  }
}

function take(who: OfficerName, perkara_id: string, tindakan: string, ke: string, more: object = {}) {
  return ask(who, 'POST', `/api/v1/perkara/${perkara_id}/${tindakan}`, {
    peristiwa_id: randomUUID(),
    ke,
    ...more,
  })
}

const openDeaths = async (who: Parameters<typeof open>[0]): Promise<string> => open(who, '/petugas/kematian')

test('the list leaves out protected people, is audited, and opens only for who took it', async () => {
  const plain = await propose('=Bu Sariyem')
  const hidden = await propose('Bu Rahasia', 'dikirim', 'khusus')
  const sealed = await propose('Bu Segel')
  const seal = { peristiwa_id: randomUUID(), individu_id: sealed.individu_id, diminta_oleh: 'diri' }
  await sendOffice(regency, 'budi', sealIndividu, seal)
  assert.match(await open('budi', '/petugas/individu'), /href="\/petugas\/pemadanan"/)
  const list = await takeList()
  const [, ...lines] = (await open('budi', `${list}.csv`)).trimEnd().split('\n')
  assert.deepEqual(lines, [`"${plain.nik}","","'=Bu Sariyem","1961-08-17","P","","",""`])
  const [sheet] = await readPadanFile((await ask('budi', 'GET', `${list}.xlsx`)).rawPayload)
  assert.deepEqual(
    sheet?.rows.map(({ nik, answer }) => [nik, answer]),
    [[plain.nik, 'kosong']],
  )
  assert.equal((await ask('sri', 'GET', `${list}.csv`)).statusCode, 404)
  assert.equal((await ask('rina', 'GET', `${list}.csv`)).statusCode, 403)
  const opened = await testDb.owner.query(`select subject_id from audit where jenis = 'individu.open'`)
  assert.deepEqual(opened.rows, [{ subject_id: plain.individu_id }])
  const probe = await formOf(
    `NIK,Hasil\n${hidden.nik},Sesuai\n${sealed.nik},Ganda\n3201015708619999,Sesuai\n`,
  )
  assert.match(
    textOf((await post('budi', probe)).body),
    /tidak ada di daftar yang diambil sampai tanggal surat\. 3 2–4/,
  )
})

test('both officers see every sheet, row and word first; then only clear answers count, once', async () => {
  const [siti, karta, euis] = [await propose('Siti'), await propose('Karta'), await propose('Euis')]
  const [ujang, ani, dedi] = [await propose('Ujang'), await propose('Ani'), await propose('Dedi')]
  const [wati, joni] = [await propose('Wati'), await propose('Joni')]
  const twin = await propose('Kembar', 'dikirim', 'desa', `${count}0`)
  await takeList()
  await act(regency, 'rina', (a) => correctIndividu(a, wati.individu_id, { nama_lengkap: 'Watini' }))
  const first = [
    ['HASIL PEMADANAN DISDUKCAPIL'],
    ['No', 'Nama Lengkap', 'No. NIK', 'Status'],
    ['1', 'SITI', siti.nik, 'Sesuai'],
    ['2', 'KARTA', karta.nik, 'Tidak Sesuai'],
    ['3', 'EUIS', euis.nik, 'X'],
    ['4', 'ANI', ani.nik, 'Sesuai'],
    ['5', 'BAMBANG', dedi.nik, 'Sesuai'],
    ['6', 'WATI', wati.nik, 'Sesuai'],
    ['7', 'JONI', twin.nik, 'Sesuai'],
    ['8', 'ORANG DEPOK', '3276015708610001', 'Sesuai'],
    ['9', 'JONI', joni.nik, ''],
  ]
  const second = [
    ['NIK', 'Keterangan'],
    [ujang.nik, 'meninggal'],
    [ani.nik, 'ganda'],
  ]
  const rekap = { nama: 'Rekap', rows: [['Jumlah', '9']] }
  const form = await formOf(
    workbookOf([{ nama: 'Hasil', rows: first }, { nama: 'Susulan', rows: second }, rekap]),
  )
  const previews = [await post('budi', form)]
  await post('budi', { ...form, dilihat: 'ya' })
  previews.push(await post('hendra', { peristiwa_id: form.peristiwa_id }))
  for (const text of previews.map(({ body }) => textOf(body)))
    for (const said of [
      'Cocok 1 Hasil: 3',
      'Tidak sesuai 1 Hasil: 4',
      '(baru satu sumber) 1 Susulan: 2',
      'kepada Disdukcapil. 1 Hasil: 5',
      'di baris lain. 2 Hasil: 6; Susulan: 3',
      'bergeser. 1 Hasil: 7',
      'daftar berikutnya. 1 Hasil: 8',
      'sebagai teks. 1 Hasil: 9',
      'tanggal surat. 1 Hasil: 10',
      'kosong. 1 Hasil: 11',
      'X 1 tidak dikenal',
      'Lembar Rekap Keadaan Tidak ada kolom berjudul NIK. tidak dibaca',
      '7 orang dari daftar terakhir tetap belum dijawab',
    ])
      assert.ok(text.includes(said), `${said}: ${text}`)
  assert.equal((await testDb.owner.query('select from padan_berkas')).rowCount, 0)
  await confirm(form)
  assert.equal(await stateOf(siti), 'padan padan')
  assert.equal(await stateOf(karta), 'perlu_perbaikan tidak_padan')
  assert.equal(await stateOf(ujang), 'perlu_perbaikan meninggal')
  for (const one of [euis, ani, dedi, wati, joni, twin])
    assert.equal(await stateOf(one), 'dikirim belum_dicek', one.nama)
  assert.equal((await testDb.owner.query('select from pemadanan')).rowCount, 3)
  assert.match(await open('hendra', `/petugas/kasus/${siti.perkara_id}`), /470\/12\/2026/)
  assert.match(await openDeaths('budi'), /Ujang/)
  const again = await post('budi', { ...form, peristiwa_id: randomUUID() })
  assert.match(again.body, /Berkas ini sudah pernah dicatat/)

  await testDb.setJam('2026-11-11T09:00:00+07:00')
  await confirm(await formOf(`NIK;Hasil\n${karta.nik};Sesuai\n`, '2026-11-11'))
  assert.equal(await stateOf(karta), 'padan padan')
  const older = await post('budi', await formOf(`NIK;Hasil\n${karta.nik};Ganda\n`))
  assert.match(older.body, /Sudah ada jawaban yang lebih baru/)
  await testDb.setJam('2026-11-10T10:00:00+07:00')
})

test('a file without a column NIK, or a damaged one, is refused with what to do', async () => {
  assert.match(
    (await post('budi', await formOf('Nama,Hasil\nSiti,Sesuai\n'))).body,
    /Kolom NIK tidak ditemukan/,
  )
  assert.match((await post('budi', await formOf('NIK,Hasil\n"32010157'))).body, /terpotong/)
})

test('without the ministry the head accepts a difference, after the initials of a verifikator', async () => {
  const [sent, early] = [await propose('Nur Hasanah'), await propose('Maria Goreti', 'layak')]
  await takeList()
  await confirm(await formOf(`NIK,Hasil\n${sent.nik},Meninggal\n${early.nik},Tidak ditemukan\n`))
  assert.equal(await stateOf(early), 'layak nik_tidak_ditemukan')
  assert.match(
    await open('budi', `/petugas/perbaiki/${early.individu_id}`),
    /Dukcapil tidak mengenal NIK ini/,
  )
  const { rows } = await testDb.owner.query(`select perkara_id from perkara where jenis = 'perbaikan'`)
  for (const [perkara_id, tindakan, ke] of [
    [sent.perkara_id, 'acceptMatch', 'padan'],
    [rows[0].perkara_id, 'acceptDifference', 'diterima'],
  ]) {
    assert.match((await take('hendra', perkara_id, tindakan, ke)).body, /tanpa_paraf/)
    await take('budi', perkara_id, tindakan, ke)
    await runWithout(regency, [])
    assert.equal((await take('hendra', perkara_id, tindakan, ke)).statusCode, 403)
    await runWithout(regency)
    await take('hendra', perkara_id, tindakan, ke)
    assert.equal((await readCase(regency, perkara_id)).status, ke)
  }
  assert.doesNotMatch(await openDeaths('budi'), /Nur Hasanah/, 'the two have said that she lives')
})

test('without a university no sample holds a case, nor one that was drawn before it left', async () => {
  const cases = [await propose('Pak Undi', 'qa'), await propose('Bu Cocok', 'padan')]
  await jobs['sampel.undi']?.run({}, '1')
  for (const { perkara_id } of cases) assert.equal((await readCase(regency, perkara_id)).status, 'lolos')
})

test('without a NIK the referral opens before any decision; with the ministry a sent case goes on unchecked', async () => {
  const sent = await propose('Pak Tanpa Jawaban')
  await runWithout(regency, [])
  const early = await createCase(regency, 'Bu Tanpa NIK', 'diajukan', 'khusus')
  const late = await createCase(regency, 'Pak Tanpa NIK', 'disahkan')
  await step(regency, late.perkara_id, 'sistem', 'sendBatch', 'dikirim')
  for (const luar of [[], ['kementerian', 'dukcapil']] as const) {
    await runWithout(regency, luar)
    await jobs['pemadanan.teruskan']?.run({}, '1')
    assert.equal(await stateOf(sent), 'dikirim belum_dicek')
  }
  const { rows } = await testDb.owner.query(
    `select akar_id, jalur from perkara where jenis = 'rujukan' order by jalur`,
  )
  assert.deepEqual(rows, [
    { akar_id: early.perkara_id, jalur: 'khusus' },
    { akar_id: late.perkara_id, jalur: 'umum' },
  ])
  await runWithout(regency, ['dukcapil', 'perguruan_tinggi'])
  await jobs['pemadanan.teruskan']?.run({}, '2')
  assert.equal(await stateOf(sent), 'lolos belum_dicek')
  assert.equal(await stateOf(late), 'menunggu_nik belum_dicek')
})

test('a later run of the day refers whoever was proposed since, and the next day looks at everybody', async () => {
  await runWithout(regency, [])
  const run = async (at: string) => {
    await testDb.setJam(at)
    await jobs['pemadanan.teruskan']?.run({}, at)
  }
  const isReferred = async ({ perkara_id }: { perkara_id: string }) =>
    (await testDb.owner.query(`select from perkara where jenis = 'rujukan' and akar_id = $1`, [perkara_id]))
      .rowCount === 1
  const { rows } = await testDb.owner.query('select jam() as now')
  await run('2026-11-10T10:00:00+07:00')
  // its transaction began before that run
  await testDb.setJam('2026-11-10T09:55:00+07:00')
  const slow = await createCase(regency, 'Bu Lambat')
  await testDb.setJam('2026-11-10T07:00:00+07:00')
  const missed = await createCase(regency, 'Pak Terlewat')
  await run('2026-11-10T15:00:00+07:00')
  assert.deepEqual([await isReferred(slow), await isReferred(missed)], [true, false])
  await run('2026-11-11T00:00:00+07:00')
  assert.ok(await isReferred(missed))
  await testDb.setJam(rows[0].now.toISOString())
})

test('a reported death waits in the queue of other officers until a second source confirms or denies it', async () => {
  await runWithout(regency)
  const tell = (who: OfficerName, individu_id: string, arah: string, sumber: string) =>
    fillForm(app, who, `/petugas/individu/tellKematian?individu_id=${individu_id}`, [
      ['arah', arah],
      ['sumber', sumber],
      ['bukti', 'Didengar sendiri.'],
    ])
  const [dead, alive] = [
    await createCitizen(regency, 'Mbah Darmo'),
    await createCitizen(regency, 'Mbah Sehat'),
  ]
  for (const { individu_id } of [dead, alive]) await tell('rina', individu_id, 'meninggal', 'desa')
  assert.match(await open('asep', '/petugas'), /href="\/petugas\/kematian"/)
  assert.match(textOf(await openDeaths('rina')), /Mbah Darmo .{0,70}Menunggu petugas lain/)
  assert.doesNotMatch(await openDeaths('mimin'), /Mbah/)
  assert.ok((await openDeaths('asep')).includes(`tellKematian?individu_id=${dead.individu_id}`))
  await tell('asep', dead.individu_id, 'meninggal', 'desa')
  assert.match(await openDeaths('budi'), /Mbah Darmo/, 'the same source twice is one')
  await tell('budi', dead.individu_id, 'meninggal', 'keluarga')
  await tell('budi', alive.individu_id, 'hidup', 'kunjungan')
  assert.doesNotMatch(await openDeaths('asep'), /Mbah/)
  const { rows } = await testDb.owner.query(
    `select nama_lengkap from individu where status_hidup = 'meninggal'`,
  )
  assert.deepEqual(rows, [{ nama_lengkap: 'Mbah Darmo' }])
})

test('the reported death of a sealed person waits for their case team, without name and village', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Samaran')
  const tell = (who: OfficerName, sumber: string) =>
    fillForm(app, who, `/petugas/individu/tellKematian?individu_id=${individu_id}`, [
      ['arah', 'meninggal'],
      ['sumber', sumber],
      ['bukti', 'Didengar sendiri.'],
    ])
  await tell('rina', 'desa')
  await sendOffice(regency, 'budi', sealIndividu, {
    peristiwa_id: randomUUID(),
    individu_id,
    diminta_oleh: 'diri',
  })
  const [team, other] = [await openDeaths('budi'), await openDeaths('sri')]
  assert.ok(team.includes(`tellKematian?individu_id=${individu_id}`))
  assert.match(other, /Menunggu tim kasusnya/)
  assert.ok(!other.includes(individu_id))
  const rows = (team + other).split('<tr').filter((row) => row.includes('orang ini dilindungi'))
  assert.equal(rows.length, 2)
  for (const row of rows) assert.doesNotMatch(row.split('</tr>')[0] ?? '', /Samaran|Pondok Rajeg/)
  for (const who of ['rina', 'asep'] as const)
    assert.doesNotMatch(await openDeaths(who), /orang ini dilindungi/)
  await tell('budi', 'keluarga')
  assert.doesNotMatch(await openDeaths('budi'), /orang ini dilindungi/)
})

test('a file cannot say that a child lacks a KTP-el, and a low score is no match', async () => {
  const [child, adult, other] = [await propose('Dik Nur'), await propose('Pak Nur'), await propose('Bu Nur')]
  await act(regency, 'rina', (a) => correctIndividu(a, child.individu_id, { tanggal_lahir: '2015-01-05' }))
  await takeList()
  const rows = [`${child.nik},Belum rekam`, `${adult.nik},Belum rekam`, `${other.nik},Sesuai (40)`]
  await confirm(await formOf(`NIK,Hasil\n${rows.join('\n')}\n`))
  assert.equal(await stateOf(child), 'dikirim belum_dicek')
  assert.equal(await stateOf(adult), 'perlu_perbaikan belum_rekam')
  assert.equal(await stateOf(other), 'perlu_perbaikan tidak_padan')
})
