import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { isOpenQuestion, type TableQuestion } from '../../src/platform/lib/formats/table/table-question.ts'
import { tmpdir } from 'node:os'
import { after, test } from 'node:test'
import { createAnggaran } from '../../src/benefits/anggaran/create-anggaran.ts'
import { decideReaktivasi } from '../../src/benefits/pbi/judge-pbi.ts'
import { findReceives } from '../../src/core/kepesertaan/receives.ts'
import { createJobs } from '../../src/main/assembly/job-list.ts'
import { readConfig } from '../../src/main/settings/config.ts'
import { compareRecorded } from '../../src/benefits/log/compare/compare-rows.ts'
import { sealIndividu } from '../../src/records/individu/protection/seal-individu.ts'
import { prepareAnggaran, signDraft, termsOf } from '../support/aid/anggaran.ts'
import { readCase, sendOffice } from '../support/cases.ts'
import { confirmChanges, confirmNotes, noteChanges } from '../support/aid/catatan-bantuan.ts'
import { createTestDatabase } from '../support/database.ts'
import { createFamily, type Family } from '../support/aid/jawaban.ts'
import { clientOf, createOfficeApp, doorsOf } from '../support/office-client.ts'
import { askAgain, payFor, proposeEnd, step } from '../support/aid/pbi.ts'
import { act, createRegency, DESA, type OfficerName, runWithout } from '../support/regency.ts'
import { sendTable } from '../support/files/table-form.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await payFor(regency, 20)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
const jobs = createJobs({ ...regency.setara, config: readConfig({ SETARA_DATA: tmpdir() }) })

const BOGOR = { kode_kabkota: '3201' }
const LETTER = { nomor_dokumen: '470/12/2026', tanggal_dokumen: '2026-11-10' }
const WHY = { sebab_ditarik: 'Berkasnya tertukar.' }
const csv = (...rows: string[]): Buffer => Buffer.from(`${rows.join('\n')}\n`)
const store = (file: Buffer): Promise<string> => regency.setara.berkas.put(file, 'expires')
const family = (nama: string, ...others: string[]): Promise<Family> =>
  createFamily(regency, nama, DESA, { others })
const idOf = ({ html }: { html: string }): string =>
  /name="peristiwa_id" value="([^"]+)"/.exec(html)?.[1] ?? ''
const valuesOf = async (text: string, ...values: unknown[]): Promise<unknown[]> =>
  (await testDb.owner.query({ text, values, rowMode: 'array' })).rows.flat()

/** Each officer sends the act, and the jobs about files run. Returns its id. */
async function call(officers: OfficerName[], path: string, sent: object): Promise<string> {
  const input = { peristiwa_id: randomUUID(), ...sent }
  for (const who of officers) {
    const answer = await ask(who, 'POST', `/api/v1/${path}`, input)
    assert.equal(answer.statusCode, 200, answer.body)
  }
  await runJobs()
  return input.peristiwa_id
}

/** They stay in the queue, so each call also repeats the earlier ones. */
async function runJobs(): Promise<void> {
  const { rows } =
    await testDb.owner.query(`select split_part(key, ' ', 1) as nama, payload from graphile_worker._private_jobs
    where key ~ '^(pbi|desil|pemadanan)[.](tarik|jawaban|berkas) ' order by id`)
  for (const { nama, payload } of rows) await jobs[nama]?.run(payload, '1')
}

async function showApprover(bundel_id: unknown): Promise<string> {
  const sent = { catatan_dipilih: String(bundel_id) }
  return (await sendTable(app, 'hendra', '/petugas/catatan_bantuan/confirmCatatan', sent)).words
}

async function areInsured(...people: Family[]): Promise<boolean[]> {
  const all = await act(regency, 'hendra', (own) => findReceives(own, { ...BOGOR, program: 'PBI' }))
  return people.map((one) =>
    all.some(
      ({ individu_id, status, tanggal_sumber }) =>
        individu_id === one.individu_id && status === 'ikut' && tanggal_sumber,
    ),
  )
}

test('members: both officers see the differences, a stranger’s name is held, and a take-back leaves what was built on', async () => {
  const [plain, spelt, other] = [
    await family('Sariyem'),
    await family('Muhammad Yusuf'),
    await family('Siti Aminah'),
  ]
  const [masked, inCase] = [await family('Warsito'), await family('Tukinem')]
  const list = { ...BOGOR, tanggal: '2026-11-01' }
  const peserta_bpjs = csv(
    'NIK,Nama Peserta',
    `${plain.nik},SARIYEM`,
    `${spelt.nik},M. Yusup`,
    `${other.nik},Siti Rohmah`,
    '320101**********,Warsito',
    `${inCase.nik},`,
    '3201010101010009,Orang Jauh',
  )
  const page = await sendTable(app, 'budi', '/petugas/peserta/recordPeserta', { ...list, peserta_bpjs })
  assert.match(
    page.words,
    /1 baris keliru.* 4 Perlu dilihat: nomornya milik orang lain .* 5 Perlu dilihat: NIK: Nomornya disamarkan.* 7 Tidak ikut: /,
  )
  assert.match(await page.confirm(), /pemilik nomornya, pada baris nomor 4/)
  const unggahan_id = idOf(page)
  for (const words of [page.words, await showApprover(unggahan_id)]) {
    assert.match(
      words,
      /Baru 3 Kemungkinan besar orang yang sama 1 Perlu dipastikan orangnya 1 Tidak ada di register 1 Bantuannya bisa berubah 3/,
    )
    assert.match(words, /Baris 4.*Siti Aminah.*Tidak disimpan.*Muhammad Yusuf M\. Yusup/)
  }
  assert.doesNotMatch(
    String(await valuesOf('select u::text from unggahan u')),
    /Yusu|Rohmah|Jauh|\b320101\d{10}/,
  )
  await confirmNotes(regency)
  assert.deepEqual(await areInsured(plain, spelt, other, masked, inCase), [true, true, false, false, true])
  await call(['budi'], 'peserta/recordPeserta', { ...list, peserta_bpjs: `nik\n${spelt.nik}` })
  await proposeEnd(regency, inCase)
  const asked = await sendTable(app, 'budi', `/petugas/peserta/takeBackBpjs?unggahan_id=${unggahan_id}`, {
    unggahan_id,
    ...WHY,
  })
  assert.match(asked.words, /1 orang kembali.*Sariyem 2 orang tidak diubah.*Muhammad Yusuf, Tukinem/)
  await asked.confirm()
  await runJobs()
  assert.deepEqual(await areInsured(plain), [true])
  await call(['hendra'], 'peserta/takeBackBpjs', { peristiwa_id: idOf(asked) })
  assert.deepEqual(await areInsured(plain, spelt, inCase), [false, true, true])
  assert.match((await ask('budi', 'GET', '/petugas/peserta')).body, /kecuali untuk Muhammad Yusuf, Tukinem/)
  assert.deepEqual(await act(regency, 'sistem', (own) => compareRecorded(own, 'belum', '3201')), [])
})

test('a sealed member is insured, and neither officer reads her name from the register', async () => {
  const { individu_id, nik } = await family('Ratmini Wulandari')
  await sendOffice(regency, 'budi', sealIndividu, {
    peristiwa_id: randomUUID(),
    individu_id,
    diminta_oleh: 'diri',
  })
  const sent = { ...BOGOR, tanggal: '2026-11-01', peserta_bpjs: csv('nik,nama', `${nik},Ratmini`) }
  const page = await sendTable(app, 'sri', '/petugas/peserta/recordPeserta', sent)
  assert.doesNotMatch(page.words, /Wulandari/)
  await page.confirm()
  assert.doesNotMatch(await showApprover(idOf(page)), /Ratmini/)
  await confirmNotes(regency)
  assert.deepEqual(await valuesOf('select kolom from pbi_tempat where individu_id = $1', individu_id), [
    'kuota',
  ])
  const without = await sendTable(app, 'sri', '/petugas/peserta/recordPeserta', {
    ...sent,
    peserta_bpjs: csv('nik', '3201010101010009'),
  })
  assert.match(without.words, / 2 penerima tidak ada di daftar ini.*2 nama Muhammad Yusuf Tukinem /)
})

test('deciles: the head sees old beside new and the administrator does not; two officers take a confirmed table back', async () => {
  const [same, changed, other] = [
    await family('Darsono'),
    await family('Kasmin', 'Rukiyah'),
    await family('Paiman'),
  ]
  const source = { ...BOGOR, sumber_desil: 'DTSEN', tanggal: '2026-11-01' }
  await call(['agus'], 'desil/recordDesil', {
    ...source,
    versi: '1',
    tabel: `no_kk,desil\n${same.no_kk},2\n${changed.no_kk},3`,
  })
  await confirmChanges(regency)
  const tabel = csv(
    'no_kk,nama,desil',
    `${same.no_kk},Darsono,2`,
    `${changed.no_kk},Rukiyah,9`,
    `${changed.no_kk},Kasmin,9`,
    `${other.no_kk},Sumarni,1`,
  )
  const page = await sendTable(app, 'agus', '/petugas/desil/recordDesil', { ...source, versi: '2', tabel })
  assert.match(page.words, / 2 Ikut: desil 2 .* 3 Ikut: desil 9 .* 5 Perlu dilihat: nomornya/)
  assert.doesNotMatch(page.words, /Paiman|Sama 1|bisa berubah/)
  await page.confirm()
  await noteChanges(regency)
  const [bundle] = await valuesOf(
    'select bundel_id from catatan_bantuan join ubahan using (catatan_id) where pemutus_id is null and jumlah > 0',
  )
  assert.match(await showApprover(bundle), /Sama 1 Perlu dipastikan orangnya 1 Berubah 1.*Rukiyah 3 9/)
  await confirmChanges(regency)
  const stored = (): Promise<unknown[]> => valuesOf('select desil from desil order by 1')
  assert.deepEqual(await stored(), [2, 2, 3, 9])
  await call(['agus', 'hendra'], 'desil/takeBackDesil', { unggahan_id: idOf(page), ...WHY })
  assert.deepEqual(await stored(), [2, 3])

  const unggahan_id = await call(['ratna'], 'desil/recordDesil', {
    ...source,
    versi: '2',
    tabel: `no_kk,desil\n${same.no_kk},7`,
  })
  const sent = { peristiwa_id: randomUUID(), unggahan_id, ...WHY }
  assert.equal((await ask('agus', 'POST', '/api/v1/desil/takeBackDesil', sent)).statusCode, 422)
  await assert.rejects(
    valuesOf('update unggahan set pengusul_id = petugas_id, penarik_id = petugas_id'),
    /unggahan_dua_orang/,
  )
  await valuesOf(`select tarik_unggahan($1, '3201')`, unggahan_id)
  assert.deepEqual(await stored(), [2, 3, 7])
  await call(['ratna', 'lestari'], 'desil/takeBackDesil', sent)
  assert.deepEqual(await stored(), [2, 3])
  assert.deepEqual(await valuesOf('select n from ubahan where pemutus_id is null and jumlah > 0'), [])
})

test('a village’s names: a shared word is no match, another amount is shown, and signed names outlast their file', async () => {
  const [signed, other, drafted] = [
    await family('Karsinah'),
    await family('Sri Lestari'),
    await family('Sutarjo'),
  ]
  const anggaran_id = randomUUID()
  await sendOffice(regency, 'rina', createAnggaran, { ...termsOf(2026), peristiwa_id: anggaran_id })
  const first = await call(['rina'], 'anggaran/uploadPenerima', { anggaran_id, tabel: `nik\n${signed.nik}` })
  await signDraft(regency, 'rina', { anggaran_id })
  const tabel = csv(
    'nik,nama,jumlah',
    `${signed.nik},Karsinah,450000`,
    `${other.nik},Sri Mulyani,`,
    `${drafted.nik},Soetardjo,`,
  )
  const page = await sendTable(app, 'rina', `/petugas/anggaran/uploadPenerima?anggaran_id=${anggaran_id}`, {
    anggaran_id,
    tabel,
  })
  assert.match(page.words, /Sri Lestari Sri Mulyani Tidak disimpan.*Karsinah Rp300\.000 Rp450\.000/)
  await page.confirm()
  const named = (): Promise<unknown[]> => valuesOf('select individu_id from anggaran_nama order by sk_id')
  assert.deepEqual(await named(), [signed.individu_id, drafted.individu_id])
  for (const unggahan_id of [idOf(page), first])
    await call(['rina'], 'anggaran/takeBackPenerima', { anggaran_id, unggahan_id, ...WHY })
  assert.deepEqual(await named(), [signed.individu_id])
  assert.deepEqual(await valuesOf('select tetap from unggahan where unggahan_id = $1', first), [
    [signed.individu_id],
  ])
})

for (const isOutside of [false, true])
  test(`BPJS’s answer is taken back, and the right one counts (BPJS ${isOutside ? 'outside' : 'here'})`, async () => {
    if (isOutside) await runWithout(regency)
    const people: Family[] = []
    const cases: string[] = []
    for (const nama of isOutside ? ['Jumirah', 'Sukardi', 'Ngadimin'] : ['Marsinah', 'Tarmuji', 'Wagiyo']) {
      const person = await family(nama)
      const id = await askAgain(regency, person)
      await act(regency, 'budi', (own) =>
        decideReaktivasi.take(own, [{ ...step(id), ke: 'didaftarkan_bpjs' }]),
      )
      people.push(person)
      cases.push(id)
    }
    const send = async (...said: string[]): Promise<string> => {
      const file = csv('acuan,nik,status,nama', ...said.map((cells, at) => `${cases[at]}-2,,${cells}`))
      if (!isOutside)
        return call(['agus'], 'peserta/recordBerkasBpjs', { ...BOGOR, jawaban_bpjs: String(file) })
      return call(['budi', 'hendra'], 'peserta/recordDaftarBpjs', {
        ...BOGOR,
        ...LETTER,
        berkas_jawaban_bpjs: await store(file),
      })
    }
    const places = (): Promise<unknown[]> =>
      valuesOf('select individu_id, perkara_id, kolom, aktif_sejak from pbi_tempat order by 1')
    const before = await places()
    const unggahan_id = await send('AKTIF,', 'NONAKTIF,', 'AKTIF,Bambang Hartono')
    assert.deepEqual(await areInsured(...people), [true, false, false])
    if (!isOutside) assert.match(await showApprover(unggahan_id), /Tarmuji Diminta aktif NONAKTIF/)
    await call(['budi', 'hendra'], 'peserta/takeBackBpjs', { unggahan_id, ...WHY })
    for (const id of cases) assert.equal((await readCase(regency, id)).status, 'didaftarkan_bpjs')
    assert.deepEqual(await places(), before)
    assert.deepEqual(await areInsured(...people), [false, false, false])
    assert.ok(!(await ask('hendra', 'GET', '/petugas/catatan_bantuan')).body.includes(unggahan_id))
    assert.deepEqual(
      await valuesOf(
        `select distinct status from kabar where perkara_id = any ($1) and kode in ('pbi.aktif', 'pbi.berakhir')`,
        cases,
      ),
      ['batal'],
    )
    await send('AKTIF,', 'AKTIF,', 'AKTIF,')
    assert.deepEqual(await areInsured(...people), [true, true, true])
    assert.deepEqual(await act(regency, 'sistem', (own) => compareRecorded(own, 'belum', '3201')), [])
  })

test('names by API get the page’s checks, and the office remembers no parameter', async () => {
  const at = { regency, periode: '2026-11', hari: '2026-11-10' }
  const { anggaran_id, nik } = await prepareAnggaran(at, 'kosong')
  const send = async (bacaan: object) => {
    const tabel = `NIK,Cek Kadus,Nomor Lain\n${nik},ragu,\n3201014107550007,ok,3201014107550008\n3201014107550009,ok,\n`
    const sent = { peristiwa_id: randomUUID(), anggaran_id, tabel, bacaan }
    return (await ask('budi', 'POST', '/api/v1/anggaran/uploadPenerima', sent)).json()
  }
  const open: TableQuestion[] = (await send({})).pertanyaan.filter(isOpenQuestion)
  assert.deepEqual(
    open.map(({ teks }) => /"(.*?)"/.exec(teks)?.[1]),
    ['Nomor Lain', 'Cek Kadus'],
  )
  const chosen = open.map(({ parameter, pilihan }) => [parameter, pilihan.at(-2)?.nilai])
  assert.equal((await send(Object.fromEntries(chosen))).hasil.dicatat, 1)
  assert.equal((await send({})).pertanyaan.filter(isOpenQuestion).length, 2)
  const held = await send({ 'periksa.baris': 'tahan', 'periksa.isi': 'lewati', keliru: 'lewati' })
  assert.match(held.hasil.baris_ditahan, /^3: /)
})

test('the registry’s file is taken back: earlier answers return, later ones stay, and it can be recorded anew', async () => {
  const [known, fresh, later] = [await family('Aminudin'), await family('Badriyah'), await family('Casmadi')]
  await call(['budi'], 'pemadanan/takeDaftarPadan', { isi_padan: 'semua' })
  const send = async (file: Buffer): Promise<string> =>
    call(['budi', 'hendra'], 'pemadanan/recordBerkasPadan', { ...LETTER, berkas_padan: await store(file) })
  const takeBack = (unggahan_id: string): Promise<string> =>
    call(['budi', 'hendra'], 'pemadanan/takeBackPadan', { unggahan_id, ...WHY })
  const ids = [known, fresh, later].map(({ individu_id }) => individu_id)
  const answers = (): Promise<unknown[]> =>
    valuesOf('select status_padan from individu where individu_id = any ($1) order by nama_lengkap', ids)
  await send(csv('NIK,Hasil', `${known.nik},Sesuai`))
  const wrong = csv('NIK,Hasil', `${known.nik},Ganda`, `${fresh.nik},Meninggal`, `${later.nik},Ganda`)
  const page = await sendTable(app, 'budi', '/petugas/pemadanan/recordBerkasPadan', {
    ...LETTER,
    berkas_padan: wrong,
  })
  assert.match(page.words, /Baru 2 Berubah 1.*Aminudin Cocok Satu NIK, dua orang/)
  const wrongId = await send(wrong)
  const laterId = await send(csv('NIK,Hasil', `${later.nik},Ｓｅｓｕａｉ`))
  await takeBack(wrongId)
  assert.deepEqual(await answers(), ['padan', 'belum_dicek', 'padan'])
  assert.deepEqual(
    await valuesOf(`select jalur from perkara where jenis = 'perbaikan' and status = 'terbuka'`),
    [],
  )
  assert.doesNotMatch((await ask('budi', 'GET', '/petugas/kematian')).body, /Badriyah/)
  await takeBack(laterId)
  assert.deepEqual(await answers(), ['padan', 'belum_dicek', 'belum_dicek'])
  await send(wrong)
  assert.deepEqual(await answers(), ['ganda', 'meninggal', 'ganda'])
})

test('payments: only the head has a masked NIK looked up on its card', async () => {
  const [one, two] = [await family('Hadiyono'), await family('Ismiyati')]
  const send = (who: OfficerName, ...rows: string[]): ReturnType<typeof sendTable> => {
    const lines = rows.map((row) => `${row},BPNT,2026-11,dibayar,2026-11-05,200000`)
    const berkas_pembayaran = csv('nik,nokk,Account Name,program,periode,keadaan,tanggal,jumlah', ...lines)
    return sendTable(app, who, '/petugas/pembayaran/recordPembayaran', { berkas_pembayaran })
  }
  const rows = [
    `${one.nik?.slice(0, 12)}****,${one.no_kk},Hadijono`,
    `${two.nik?.slice(0, 12)}****,${two.no_kk},Sukaesih`,
    `${two.nik},,Maryoto`,
  ]
  const asked = await send('agus', ...rows)
  assert.match(
    (await asked.answer({ 'kolom.2': 'nama_lengkap', baca_lagi: 'ya' })).words,
    /2 baris keliru.*Nomornya disamarkan/,
  )
  const page = await (await send('hendra', ...rows)).answer({ 'kolom.2': 'nama_lengkap', baca_lagi: 'ya' })
  assert.match(
    page.words,
    /1 baris keliru.*Baru 1 Sama 0 Kemungkinan besar orang yang sama 1 Perlu dipastikan orangnya 1/,
  )
  await page.confirm()
  assert.deepEqual(await valuesOf('select keluarga_id from pembayaran where berlaku'), [one.keluarga_id])
})

test('payments by API: a stranger’s account is no payment to the family, and unread names are told', async () => {
  const send = async (headings: string, names: string): Promise<[string, number]> => {
    const { nik, keluarga_id } = await createFamily(regency, headings, DESA, {
      head: { nama_lengkap: 'Jumadi' },
    })
    const file = csv(
      `nik,${headings},program,periode,keadaan,tanggal,jumlah`,
      `${nik},${names},BPNT,2026-11,dibayar,2026-11-05,200000`,
    )
    const sent = { peristiwa_id: randomUUID(), berkas_pembayaran: await store(file) }
    const { body } = await ask('agus', 'POST', '/api/v1/pembayaran/recordPembayaran', sent)
    return [
      body,
      (await valuesOf('select 1 from pembayaran where berlaku and keluarga_id = $1', keluarga_id)).length,
    ]
  }
  for (const [headings, names, told, payments] of [
    ['Bank Account Name', 'Maryoto', /"baris_nama_lain":"2"/, 0],
    ['Nama di Buku Tabungan', 'Maryoto', /"baris_nama_lain":"2"/, 0],
    ['BENEFICIARY_NAME', 'DJUMADI', /"pembayaran_dicatat":1/, 1],
    ['Nama,Bank Account Name', 'Jumadi,Maryoto', /pengambil_lain/, 1],
    ['Debit Account Name', 'Dinas Sosial', /menurut nomornya saja/, 1],
  ] as const) {
    const [body, paid] = await send(headings, names)
    assert.match(body, told)
    assert.equal(paid, payments, headings)
  }
})

test('members and names: a masked NIK means the only person whom digits and name fit, and is never shown whole', async () => {
  const [one, two, hidden] = [await family('Ponirah'), await family('Legiman'), await family('Rubiyem')]
  const namesakes = [await family('Sumarni'), await family('SUMARNI')]
  await sendOffice(regency, 'budi', sealIndividu, {
    peristiwa_id: randomUUID(),
    individu_id: hidden.individu_id,
    diminta_oleh: 'diri',
  })
  const mask = `${one.nik?.slice(0, 12)}****`
  const file = csv(
    'nik,nama',
    ...['Ponirah', 'LEGIMAN', 'Sumarni', 'Rubiyem', ''].map((nama) => `${mask},${nama}`),
  )
  const members = await sendTable(app, 'budi', '/petugas/peserta/recordPeserta', {
    ...BOGOR,
    tanggal: '2026-11-01',
    peserta_bpjs: file,
  })
  const anggaran_id = randomUUID()
  await sendOffice(regency, 'rina', createAnggaran, { ...termsOf(2027), peristiwa_id: anggaran_id })
  const names = await sendTable(app, 'rina', `/petugas/anggaran/uploadPenerima?anggaran_id=${anggaran_id}`, {
    anggaran_id,
    tabel: file,
  })
  for (const page of [members, names]) {
    assert.match(page.words, /beberapa kelompok\) Baru 2 Kemungkinan besar orang yang sama 2 /)
    assert.match(page.words, /Nomornya disamarkan/)
    assert.ok(!page.html.includes(one.nik ?? ''))
    await page.confirm()
  }
  await confirmNotes(regency)
  assert.deepEqual(await areInsured(one, two, ...namesakes), [true, true, false, false])
  assert.deepEqual(
    await valuesOf('select individu_id from anggaran_nama where anggaran_id = $1 order by 1', anggaran_id),
    [one.individu_id, two.individu_id].toSorted(),
  )
})

test('names: a replacement is not added while the replaced person has a place', async () => {
  const [placed, held] = [await family('Wakidjo'), await family('Painten')]
  const [unplaced, added] = [await family('Lasiran'), await family('Tugiyah')]
  const anggaran_id = randomUUID()
  await sendOffice(regency, 'rina', createAnggaran, { ...termsOf(2027), peristiwa_id: anggaran_id })
  await call(['rina'], 'anggaran/uploadPenerima', { anggaran_id, tabel: `nik\n${placed.nik}` })
  const tabel = csv(
    'NIK,Nama,NIK Pengganti,Nama Pengganti',
    `${placed.nik},Wakidjo,${held.nik},Painten`,
    `${unplaced.nik},Lasiran,${added.nik},Tugiyah`,
    `,Wakidjo,${unplaced.nik},Lasiran`,
  )
  const url = `/petugas/anggaran/uploadPenerima?anggaran_id=${anggaran_id}`
  const asked = await sendTable(app, 'rina', url, { anggaran_id, tabel })
  const page = await asked.answer({ 'saring.2': 'ambil.0.3', baca_lagi: 'ya' })
  await page.confirm()
  const nameless = csv(
    'NIK,nama_bank,nomor_rekening,NIK Pengganti',
    `${held.nik},BRI,12345678,${unplaced.nik}`,
  )
  const second = await sendTable(app, 'rina', url, { anggaran_id, tabel: nameless })
  assert.match((await second.answer({ 'saring.3': 'ambil.0', baca_lagi: 'ya' })).words, /menyebut dua orang/)
  assert.deepEqual(
    new Set(await valuesOf('select individu_id from anggaran_nama where anggaran_id = $1', anggaran_id)),
    new Set([placed.individu_id, added.individu_id]),
  )
  assert.match(page.words, /Painten.{1,20}Tidak ditambahkan: orang yang digantikannya/)
})

test('OpenSID’s temporary number is none: a list of names finds him by his card, and a row without another says why', async () => {
  const [one, two, three] = [await family('Tarwidi'), await family('Mujirin'), await family('Supangat')]
  const anggaran_id = randomUUID()
  await sendOffice(regency, 'rina', createAnggaran, { ...termsOf(2027), peristiwa_id: anggaran_id })
  const tabel = csv(
    'No KK,NIK,Nama',
    `${one.no_kk},0${DESA}00001,Tarwidi`,
    `${two.no_kk},0,Mujirin`,
    `0${DESA}00001,${three.nik},Supangat`,
    `0${DESA}00002,'0${DESA}00002,Sawinah`,
  )
  const url = `/petugas/anggaran/uploadPenerima?anggaran_id=${anggaran_id}`
  const page = await sendTable(app, 'rina', url, { anggaran_id, tabel })
  assert.match(page.words, /1 baris keliru.*nomor sementara dari OpenSID/)
  await page.confirm()
  assert.deepEqual(
    new Set(await valuesOf('select individu_id from anggaran_nama where anggaran_id = $1', anggaran_id)),
    new Set([one.individu_id, two.individu_id, three.individu_id]),
  )
  const report = csv(
    'nik,program,periode,keadaan,tanggal,jumlah',
    `0${DESA}00001,BPNT,2026-11,dibayar,2026-11-05,200000`,
  )
  const sent = { peristiwa_id: randomUUID(), berkas_pembayaran: await store(report) }
  assert.match(
    (await ask('agus', 'POST', '/api/v1/pembayaran/recordPembayaran', sent)).body,
    /"tanpa_orang":"2"/,
  )
})

test('deciles: only the chosen card is ranked, and not under the replaced family’s name', async () => {
  const [first, second, misnamed] = [await family('Jumadi'), await family('Ngatini'), await family('Sukarni')]
  await call(['agus'], 'desil/recordDesil', {
    ...BOGOR,
    sumber_desil: 'DTSEN',
    tanggal: '2026-11-01',
    versi: 'ganti',
    tabel: `no_kk,nama,desil,No KK Pengganti\n${first.no_kk},,2,${second.no_kk}\n${first.no_kk},Jumadi,8,${misnamed.no_kk}`,
    bacaan: { 'saring.3': 'ambil.0' },
  })
  assert.deepEqual(await valuesOf(`select keluarga_id from desil where versi = 'ganti'`), [
    second.keluarga_id,
  ])
})

test('names: an unread number holds only its row until it is answered, and the letter’s count must be met', async () => {
  const [plain, held, other] = [await family('Wartini'), await family('Kardiman'), await family('Suparmi')]
  const anggaran_id = randomUUID()
  await sendOffice(regency, 'rina', createAnggaran, { ...termsOf(2027), peristiwa_id: anggaran_id })
  const send = (tabel: Buffer): ReturnType<typeof sendTable> =>
    sendTable(app, 'rina', `/petugas/anggaran/uploadPenerima?anggaran_id=${anggaran_id}`, {
      anggaran_id,
      tabel,
    })
  const count = async (): Promise<number> =>
    (await valuesOf('select 1 from anggaran_nama where anggaran_id = $1', anggaran_id)).length
  const file = csv('NIK,Nama,Lain', `${plain.nik},Wartini,`, `${held.nik},Kardiman,${other.nik}`)
  const page = await send(file)
  assert.match(page.words, / 2 Baru: .* 3 Perlu dilihat: ada nomor yang tidak dibaca/)
  const differing = await page.answer({ 'periksa.jumlah': '2' })
  assert.ok(!differing.html.includes('name="dilihat"'))
  assert.equal((await differing.answer({ dilihat: 'ya' })).statusCode, 422)
  await page.answer({ tampilkan: '0.1.dilihat' })
  assert.equal(await count(), 0)
  assert.match(
    await (await differing.answer({ 'periksa.jumlah': '' })).confirm(),
    /3: Ada nomor 16 angka lain/,
  )
  assert.equal(await count(), 1)
  const again = await (await send(file)).answer({ 'saring.2': 'semua', 'periksa.jumlah': '2' })
  assert.match(again.words, / 2 Sama .* 3 Baru: .*Sama dengan surat pengantar/)
  await again.confirm()
  assert.equal(await count(), 2)
  assert.match((await send(csv('NIK', plain.nik))).words, /1 penerima tidak ada di daftar ini.*Kardiman/)
})

test('the ministry’s answer: each row’s result is the difference that is stored, also in a long file', async () => {
  await runWithout(regency)
  const [stays, stops, absent] = [await family('Wasilah'), await family('Mardjuki'), await family('Tumirah')]
  const [enters, misnamed] = [await family('Sadikin'), await family('Rohayati')]
  const about = { program_jawaban: 'PKH', wilayah: DESA, cakupan: 'lengkap', tanggal_jawaban: '2026-11-10' }
  const send = (rows: string[]): ReturnType<typeof sendTable> =>
    sendTable(app, 'budi', '/petugas/jawaban/checkJawaban', {
      ...about,
      berkas_jawaban: csv('NIK,Nama,Status,Lain', ...rows),
    })
  const compare = async (page: Awaited<ReturnType<typeof send>>): Promise<unknown[]> => {
    await page.confirm()
    return valuesOf(
      `select efek from jawaban_butir where jawaban_id = $1 and efek in ('masuk', 'berhenti', 'hilang') order by 1`,
      idOf(page),
    )
  }
  const first = await send([stays, stops, absent].map(({ nik }) => `${nik},,menerima,`))
  await first.confirm()
  await call(['budi', 'hendra'], 'jawaban/recordJawaban', { jawaban_id: idOf(first), ...LETTER })
  await jobs['jawaban.lanjut']?.run(BOGOR, '1')
  const rows = [
    `${stays.nik},,menerima,`,
    `${stops.nik},,berhenti,`,
    `${enters.nik},,menerima,`,
    `${misnamed.nik},Bambang,menerima,`,
  ]
  const results = / 2 Sama.* 3 Berubah: Berhenti.* 4 Baru: Masuk.* 5 Perlu dilihat: nomornya milik/
  const page = await send(rows)
  assert.match(page.words, results)
  assert.match(page.words, /1 penerima tidak ada di daftar ini\. Bantuannya berhenti.*Tumirah/)
  assert.deepEqual(await compare(page), ['berhenti', 'hilang', 'masuk'])
  const held = await send(rows.with(2, `${enters.nik},,menerima,${absent.nik}`))
  assert.match(held.words, / 4 Perlu dilihat: ada nomor.*tidak berhenti sendiri.*Tumirah/)
  assert.deepEqual(await compare(held), ['berhenti'])
  const long = await send([...rows, ...Array.from({ length: 10_000 }, () => `${stays.nik},,menerima,`)])
  assert.match(long.words, results)
  assert.match(long.words, /baru bagian ini yang dibandingkan/)
})

test('a sheet of 500 columns with few values is sent back whole', async () => {
  const { nik } = await family('Kusnadi')
  const line = (first: string, cellOf: (n: number) => string): string =>
    [first, ...Array.from({ length: 499 }, (_, n) => cellOf(n))].join()
  const rows = Array.from({ length: 24 }, (_, at) =>
    line(at === 0 ? nik : `32010101018000${at + 10}`, () => `jenis ${at % 8}`),
  )
  const sent = {
    ...BOGOR,
    tanggal: '2026-11-01',
    peserta_bpjs: csv(
      line('NIK', (n) => `Isian ${n}`),
      ...rows,
    ),
  }
  const page = await sendTable(app, 'budi', '/petugas/peserta/recordPeserta', sent)
  assert.match(await page.confirm(), /dicatat 1 /i)
})
