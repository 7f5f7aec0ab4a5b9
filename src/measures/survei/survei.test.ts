import assert from 'node:assert/strict'
import { createHash, randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { sealIndividu } from '../../core/penduduk/change-individu.ts'
import { eraseIndividu } from '../../records/individu/erasure/erase-individu.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import {
  act,
  createRegency,
  DESA,
  listCitizen,
  type OfficerName,
  runWithout,
} from '../../../test/support/regency.ts'
import {
  ANNOUNCEMENT,
  ANSWER_HEAD,
  csvOf,
  FRAME_HEAD,
  playSurvei,
  registerFamilies,
  uploadOf,
} from '../../../test/support/measures/survei.ts'
import { sendTable } from '../../../test/support/files/table-form.ts'
import { INBOX } from '../../core/perkara/queue/queue-address.ts'
import { eraseNames } from './erase-names.ts'
import { addPublicRoutes } from './public-routes.tsx'
import { findNilai, pickNilai } from '../indikator/find-indikator.ts'
import { findTerbitan } from './published-store.ts'
import { INTERVIEW_TABLE, readWawancara } from './read-wawancara.ts'
import { findUnlinked } from './review-tautan.ts'
import { settleUnlinked } from './settle-unlinked.ts'
import { cacahIdOf, getSurvei, listBlok, listDrawn } from './survei-store.ts'
import { surveiRoutes } from './survei-routes.tsx'
import { surveyTable } from '../../core/table/table-survey.ts'
import { chooseReading } from '../../core/table/table-reading.ts'

// One survey in a regency on its own, from its announcement to the erasure of its names.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const office = createOfficeApp(doorsOf(regency), surveiRoutes(regency.setara), (app) =>
  addPublicRoutes(app, testDb.db.publik),
)
const ask = clientOf(office)
const survei_id = uuidFrom('survei')
const send = (tindakan: string, input: object, who: OfficerName = 'ayu') =>
  ask(who, 'POST', `/api/v1/survei/${tindakan}`, { peristiwa_id: randomUUID(), survei_id, ...input })
async function take(tindakan: string, input: object, who?: OfficerName): Promise<string> {
  const { statusCode, body } = await send(tindakan, input, who)
  assert.equal(statusCode, 200, body)
  return body
}
const refusalOf = async (...sent: Parameters<typeof send>) => (await send(...sent)).json()
const read = async (who: OfficerName | '', url: string) => (await ask(who, 'GET', url)).body

/** 20 areas of 15 families each, so that all are drawn with equal weights and the estimates are plain shares. */
const FAMILIES = Array.from({ length: 300 }, (_, n) => ({
  blok: Math.floor(n / 15) + 1,
  nomor: (n % 15) + 1,
  nama: `Warga ${n}`,
  nik: `320101010180${String(n + 1).padStart(4, '0')}`,
  miskin: n % 3 !== 0,
  kelamin: n % 5 < 3 ? 'P' : 'laki-laki',
  umur: n % 10 === 0 ? '60 tahun' : 59,
  isKnown: n % 7 !== 6 && n % 23 !== 22,
  receives: n % 7 < 4 && n % 23 !== 22,
}))
const ordinary = FAMILIES.slice(9)
const BORN = '1961-08-17'
await registerFamilies(regency, [
  ...ordinary
    .filter((one) => one.isKnown)
    .map(({ nama, nik, receives }) => ({ nama_lengkap: nama, nik, receives })),
  { nama_lengkap: 'Qomariyah Rahasia', nik: '3201015708619001', tanggal_lahir: BORN, receives: true },
  { nama_lengkap: 'Darsih Pindahan', nik: '3301015708619002', kode_desa: '3301012001', receives: true },
  { nama_lengkap: 'Tukiman', no_kk: '3201010101209003', receives: true },
  { nama_lengkap: 'Sariyem', tanggal_lahir: BORN, receives: true },
  { nama_lengkap: 'Siti Rohimah', receives: true },
  { nama_lengkap: 'Ujang Saepudin', receives: false },
  { nama_lengkap: 'Muhammad Yusuf', nik: '3201011708619004', receives: true },
])
const [sealed, sariyem, siti, ujang] = ['Qomariyah Rahasia', 'Sariyem', 'Siti Rohimah', 'Ujang Saepudin'].map(
  (nama) => uuidFrom('orang', nama),
) as [string, string, string, string]
await act(regency, 'sistem', (own) =>
  sealIndividu(own, { individu_id: sealed, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
)

test('a researcher announces a survey, and anybody reads what it will measure and the promise of its seed', async () => {
  const sent = { ...ANNOUNCEMENT, peristiwa_id: survei_id, survei_id: undefined }
  assert.equal(
    (await refusalOf('announceSurvei', { ...sent, kode_kabkota: '3301' })).code,
    'sesi.di_luar_wilayah',
  )
  assert.equal((await send('announceSurvei', sent, 'hendra')).statusCode, 403)
  await take('announceSurvei', sent)
  assert.match(await read('', '/survei'), /Oktober 2026.*Hasilnya belum terbit/)
  const page = await read('', `/en/survei/${survei_id}`)
  assert.match(page, /Rp550\.000.*Hash of the seed \(SHA-256\): <code>[0-9a-f]{64}/)
  assert.doesNotMatch(page, /Seed:/)
})

test('a faulty cell of the frame is refused with its row and column; the areas are drawn once', async () => {
  const frame = Array.from({ length: 20 }, (_, n) => ['desa', `RT ${n + 10}`, DESA, 15])
  const faulty = frame.with(2, ['desa', 'RT 12', '3301012001', 'banyak'])
  const { isian } = await refusalOf('recordKerangka', { berkas_kerangka: uploadOf([FRAME_HEAD, ...faulty]) })
  assert.equal(isian['berkas_kerangka.3.kode_desa'], 'galat.desa_survei')
  assert.equal(isian['berkas_kerangka.3.jumlah_keluarga'], 'galat.bulat')
  assert.equal((await refusalOf('drawBlok', { jumlah_blok: 20 })).code, 'survei.tanpa_kerangka')
  const misspelt = csvOf([FRAME_HEAD, ...frame.with(2, ['Desa.', 'RT 12', DESA, '1.250'])])
  const page = await sendTable(office, 'ayu', '/petugas/survei/recordKerangka', {
    survei_id,
    berkas_kerangka: Buffer.from(misspelt),
  })
  assert.match(page.words, / 4 Ikut Desa\. RT 12 .*dihitung terpisah/)
  await page.confirm()
  const sound = { berkas_kerangka: uploadOf([FRAME_HEAD, ...frame]) }
  await take('recordKerangka', sound)
  assert.equal((await refusalOf('drawBlok', { jumlah_blok: 21 })).isian.jumlah_blok, 'galat.blok_banyak=20')
  await take('drawBlok', { jumlah_blok: 20 })
  assert.equal((await refusalOf('drawBlok', { jumlah_blok: 10 })).code, 'survei.sudah_diundi')
  assert.equal((await refusalOf('recordKerangka', sound)).code, 'survei.sudah_diundi')
  assert.match(await read('ayu', `/petugas/survei/${survei_id}/berkas/cacah.pdf`), /^%PDF/)
})

test('a listing may be sent again, loses no family to a number that is taken, and is closed by the draw', async () => {
  const rows = FAMILIES.map(({ blok, nomor, nama }) => [blok, nomor, `Kepala ${nama}`, `Gang ${nomor}`])
  const first = { blok: 1, cacah: [{ nomor: 1, nama_kepala: 'Kepala Warga 0', alamat: 'Gang 1' }] }
  await take('addCacah', first)
  const berkas_cacah = uploadOf([['blok', 'nomor', 'nama_kepala', 'alamat'], ...rows])
  const sheet = await sendTable(office, 'ayu', '/petugas/survei/uploadCacah', { survei_id, berkas_cacah })
  assert.match(sheet.words, /Baru 299 Sama 1 /)
  assert.match(await take('uploadCacah', { berkas_cacah }), /"keluarga_dicatat":299,"sudah_tercatat":1/)
  const other = (nomor: number) => ({
    blok: 1,
    cacah: [{ nomor, nama_kepala: 'Pak Lain', alamat: 'Gang 1' }],
  })
  assert.equal((await refusalOf('addCacah', other(1))).isian['cacah.0.nomor'], 'galat.nomor_terpakai')
  await take('drawKeluarga', {})
  assert.equal((await refusalOf('addCacah', other(16))).isian.blok, 'galat.cacah_tutup')
  await take('addCacah', first)
  assert.match(await read('ayu', `/petugas/survei/${survei_id}/berkas/wawancara.pdf?blok=2`), /^%PDF/)
})

const ANSWERS = [
  [1, 1, 'selesai', 1, 1, '', 'Qomariyah Rahasia', '3201015708619001', ''],
  [1, 2, 'selesai', 1, 1, '', 'Darsih', '3301015708619002', ''],
  [1, 3, 'selesai', 1, 1, '3201010101209003', 'Anak Baru', '', ''],
  [1, 3, '', '', '', '', 'Tukiman', '', ''],
  [1, 4, 'Selesai.', '1.0', 1, '', 'Sariyem', '', '17 Agustus 1961'],
  [1, 5, 'selesai', 1, 1, '', 'Siti Rohimah', '', ''],
  [1, 6, 'selesai', 1, 1, '', 'Ujang Saepudin', '', ''],
  [1, 7, 'selesai', 1, 0, '', '', '', ''],
  [1, 8, 'selesai', 1, 1, '', 'Ucup', '3201011708619004', ''],
  [1, 9, 'selesai', 1, 1, '', 'Wagimin', '3301011708619005', ''],
  ...ordinary.map(({ blok, nomor, miskin, nama, nik, isKnown, kelamin, umur }) => {
    return [
      blok,
      nomor,
      'selesai',
      Number(miskin),
      1,
      '',
      isKnown ? nama : 'Pendatang',
      nik,
      '',
      kelamin,
      umur,
    ]
  }),
]
const answersOf = (rows: readonly unknown[][]) => ({
  berkas_wawancara: uploadOf([[...ANSWER_HEAD, 'Jenis Kelamin Kepala', 'umur_kepala'], ...rows]),
})

test('answers with a faulty cell, a substitute or a name without consent are refused whole, or on a sheet by family', async () => {
  const faults = {
    '2.miskin': ['galat.nol_satu', [1, 2, 'selesai', 'agak', 0]],
    '2.nik': ['galat.enam_belas', [1, 2, 'selesai', 1, 1, '', 'Darsih', '33010157']],
    '2.nomor': ['galat.tidak_terundi', [1, 16, 'menolak']],
    '2.setuju': ['galat.tanpa_setuju', [1, 2, 'selesai', 1, 0, '', 'Darsih']],
    '2.kelamin_kepala': ['galat.kelamin_kepala', [1, 2, 'selesai', 1, 0, '', '', '', '', 'janda']],
    '2.umur_kepala': ['galat.tanpa_wawancara', [1, 2, 'menolak', '', '', '', '', '', '', '', 40]],
    '2.hasil': ['galat.beda_sekeluarga', [1, 1, 'menolak']],
  } as const
  for (const [place, [galat, row]] of Object.entries(faults)) {
    const { isian } = await refusalOf('uploadWawancara', answersOf(ANSWERS.with(1, [...row])))
    assert.equal(isian[`berkas_wawancara.${place}`], galat)
  }
  assert.equal((await refusalOf('publishSurvei', {})).code, 'survei.belum_lengkap')
  const look = (row: unknown[]) =>
    sendTable(office, 'ayu', '/petugas/survei/uploadWawancara', {
      survei_id,
      ...answersOf([[1, 1, 'menolak'], [1, 2, 'selesai', 1, 1, '', 'Karta'], row]),
    })
  const held = await look([...faults['2.nik'][1]])
  assert.match(held.words, / 2 Baru.* 3 Perlu dilihat.*aris lain dari keluarga ini.* 4 Perlu dilihat/)
  assert.match(held.html, /name="dilihat"/)
  assert.doesNotMatch((await look([1, 16, '', '', '', '', 'Darsih'])).html, /name="dilihat"/)
  const older = uploadOf([ANSWER_HEAD, ...ANSWERS.map((row) => row.slice(0, ANSWER_HEAD.length))])
  const sheet = await sendTable(office, 'ayu', '/petugas/survei/uploadWawancara', {
    survei_id,
    berkas_wawancara: older,
  })
  assert.match(sheet.words, /Semua (\d+) Baru \1 /)
  assert.match(await take('uploadWawancara', { berkas_wawancara: older }), /"keluarga_dicatat":300/)
  assert.match(await take('uploadWawancara', answersOf(ANSWERS)), /"keluarga_dicatat":291/)
  const { rows } = await testDb.owner.query('select from berkas')
  assert.equal(rows.length, 0, 'no copy of a file outlasts the keys')
})

test('a column of births has one order of day and month, and no century is guessed', async () => {
  const readBirths = async (...cells: string[]): Promise<unknown[]> => {
    const rows = cells.map((cell) => [1, 1, 'selesai', 1, 1, '', 'Darsih', '', cell])
    const survey = await surveyTable(Buffer.from(csvOf([ANSWER_HEAD, ...rows])), INTERVIEW_TABLE)
    const { list, account } = await readWawancara(
      chooseReading(survey, INTERVIEW_TABLE),
      '2026-11-10',
      () => [],
    )
    return [...list.flatMap(({ anggota }) => anggota.map((one) => one.tanggal_lahir)), ...account.notes]
  }
  assert.deepEqual(await readBirths('08/17/1961', '03/04/1980', '2026'), [
    BORN,
    '1980-03-04',
    null,
    'Tanggal dibaca dengan bulan di depan: 08/17/1961 berarti 17 Agustus 1961.',
  ])
  assert.deepEqual(await readBirths('03/04/1980'), [
    '1980-04-03',
    'Tanggal dibaca dengan hari di depan: 03/04/1980 berarti 3 April 1980.',
  ])
  for (const cells of [['17/08/25'], ['11/11/2026'], ['08/17/1961', '17/08/1961', '03/04/1980']])
    await assert.rejects(readBirths(...cells), { code: 'masukan.tidak_sah' })
})

test('two people review those who have a candidate, and see no sealed person, no other regency and no aid', async () => {
  const page = await read('ayu', `/petugas/survei/${survei_id}/telaah`)
  const asked = [...page.matchAll(/Blok 1, nomor (\d+)/g)].map(([, nomor]) => nomor)
  assert.deepEqual(asked, ['5', '6'], 'a sealed person’s family has no candidate')
  assert.ok(page.includes(siti) && page.includes(ujang))
  assert.doesNotMatch(page, new RegExp(`${sealed}|Darsih`))
  const alone = ordinary.filter((one) => !one.isKnown).length + 3
  assert.match(
    await read('ayu', `/petugas/survei?cari=${survei_id}`),
    new RegExp(`${alone} keluarga tidak perlu`),
  )
  const judged = (sixth: string) => ({
    telaah_tautan: [
      { blok: 1, nomor: 5, tautan: siti },
      { blok: 1, nomor: 6, tautan: sixth },
    ],
  })
  assert.equal((await refusalOf('reviewTautan', judged(sealed))).code, 'masukan.tidak_sah')
  await take('reviewTautan', judged(ujang))
  assert.match(await take('reviewTautan', judged(ujang)), /"keluarga_dicatat":0/, 'one person counts once')
  assert.equal((await refusalOf('publishSurvei', {})).code, 'survei.belum_ditelaah')
  await take('reviewTautan', judged('tidak_ada'), 'bayu')
  assert.match(await take('uploadWawancara', answersOf(ANSWERS)), /"keluarga_dicatat":0/, 'the reviews stay')
})

test('without a candidate a family is absent, unless its NIK is registered under another name or its names were erased', async () => {
  const absent = await act(regency, 'ayu', async (own) => {
    const survei = await getSurvei(own, survei_id)
    const drawn = await listDrawn(own, survei, (await listBlok(own, survei)).slice(0, 1))
    const unlinked = await findUnlinked(own, survei, drawn)
    const erased = unlinked.map((one) => (one.nomor === 9 ? { ...one, anggota: [] } : one))
    return (await settleUnlinked(own, survei, drawn, erased)).filter(({ isAbsent }) => isAbsent)
  })
  assert.deepEqual(
    absent.map(({ nomor }) => nomor),
    [14],
  )
})

const poor = ordinary.filter((one) => one.miskin)
const missed = poor.filter((one) => !one.receives)

test('the published estimates equal a count by hand, with the doubtful links bounded, and no aid has changed', async () => {
  await registerFamilies(regency, [
    { nama_lengkap: 'Wagimin', nik: '3301011708619005', kode_desa: '3301012001', receives: true },
  ])
  const facts = `select (select md5(string_agg(i::text, '' order by i::text)) from individu i),
    (select count(*) from kepesertaan) as aid, (select count(*) from perkara) as cases`
  const before = (await testDb.owner.query(facts)).rows
  await take('publishSurvei', {})
  assert.deepEqual((await testDb.owner.query(facts)).rows, before)
  const [eksklusi, inklusi, luar, ofNonPoor] = await findTerbitan(testDb.db.publik, {
    kode_wilayah: '32',
    program: 'PKH',
  })
  // six of the first nine receive, Wagimin by a record that came after his interview; three are doubtful, Ucup by his NIK
  const linked = poor.length + 6
  assert.equal(eksklusi?.angka?.persen, Math.round((100 * missed.length) / linked))
  assert.equal(eksklusi.angka.n, linked - (linked % 10))
  assert.equal(eksklusi.angka.ragu_bawah, Math.floor((100 * missed.length) / (linked + 3)))
  assert.equal(eksklusi.angka.ragu_atas, Math.ceil((100 * (missed.length + 3)) / (linked + 3)))
  const recipients = ordinary.filter((one) => one.receives)
  const notPoor = recipients.filter((one) => !one.miskin).length
  assert.equal(inklusi?.angka?.persen, Math.round((100 * notPoor) / (recipients.length + 6)))
  assert.deepEqual([ofNonPoor?.ukuran, ofNonPoor?.angka], ['inklusi_tidak_miskin', null], '97 are not poor')
  assert.equal(luar?.angka?.persen, Math.round((100 * poor.filter((one) => !one.isKnown).length) / linked))
  const figures = await findNilai(testDb.db.publik, '3201')
  assert.deepEqual(
    (['eksklusi', 'inklusi', 'di_luar_daftar'] as const)
      .map((kode) => pickNilai(figures, { kode, periode: '2026-12' }))
      .map(({ persen, selang }) => [persen, selang?.bawah, selang?.atas]),
    [eksklusi, inklusi, luar].map((one) => [one?.angka?.persen, one?.angka?.bawah, one?.angka?.atas]),
  )
  const page = await read('', `/survei/${survei_id}`)
  assert.ok(page.includes(`${eksklusi.angka.persen}%</strong> (selang 95%: ${eksklusi.angka.bawah} sampai`))
  assert.match(page, /300 keluarga yang diundi, 100% menjawab/)
  const [komitmen, benih = ''] = [...page.matchAll(/<code>(\w+)/g)].map(([, hex]) => hex)
  assert.equal(createHash('sha256').update(benih).digest('hex'), komitmen)
  assert.equal((await refusalOf('uploadWawancara', answersOf(ANSWERS))).code, 'survei.sudah_terbit')
})

test('a group that is large enough has its figure; a small one and an unasked one say so', async () => {
  const page = await read('', `/en/survei/${survei_id}`)
  const women = poor.filter(({ kelamin }) => kelamin === 'P')
  const share = Math.round((100 * women.filter((one) => !one.receives).length) / women.length)
  assert.ok(page.includes(`Headed by a woman: ${share}% (95% interval`))
  assert.match(page, /Headed by a man: sample too small.*With a disabled member: not asked/)
})

test('a survey that was published without groups says that they were not asked', async () => {
  await testDb.owner.query(
    `update survei_terbitan set isi = (isi - 'golongan') #- '{semua,inklusi_tidak_miskin}'`,
  )
  const page = await read('', `/en/survei/${survei_id}`)
  assert.match(page, /were not asked in this survey.*among the non-poor\.<\/p><p[^>]*>Not computed/)
  assert.equal((await findTerbitan(testDb.db.publik, {})).length, 3)
})

const countOffers = async () =>
  (await read('asep', '/petugas/tawaran')).match(/Kepala Warga \d+/g)?.length ?? 0

test('the office is sent to every poor family that was missed or is doubtful, and to no other', async () => {
  const names = (await read('asep', '/petugas/tawaran')).match(/Warga \d+/g)
  assert.deepEqual(names?.toSorted(), ['Warga 5', 'Warga 7', ...missed.map(({ nama }) => nama)].toSorted())
  assert.match(await read('asep', '/petugas'), /href="\/petugas\/tawaran\?cari=\d{10}"/)
  assert.doesNotMatch(await read('asep', INBOX), /survei dihapus/)
  assert.equal((await ask('ayu', 'GET', '/petugas/tawaran')).statusCode, 403)
  const sent = {
    peristiwa_id: randomUUID(),
    tawaran_id: cacahIdOf({ survei_id }, 1, 6),
    hasil_tawaran: 'diusulkan',
  }
  assert.equal((await ask('asep', 'POST', '/api/v1/tawaran/recordTawaran', sent)).statusCode, 200)
  assert.equal(await countOffers(), missed.length + 1)
})

test('erasing a person destroys their survey family’s key, and all names go 180 days after publication', async () => {
  const keysOf = async (nomor: number) => {
    const id = cacahIdOf({ survei_id }, 1, nomor)
    return (await testDb.owner.query('select from keys.subject_key where subject_id = $1', [id])).rowCount
  }
  // nobody is erased who still receives aid
  await testDb.owner.query(
    `update kepesertaan set status = 'berhenti'
     where keluarga_id in (select keluarga_id from anggota_keluarga where individu_id = any ($1))`,
    [[sariyem, siti]],
  )
  for (const individu_id of [sariyem, siti]) {
    await listCitizen(regency, individu_id, null)
    await act(regency, 'sistem', (own) => eraseIndividu(own, individu_id))
  }
  assert.deepEqual([await keysOf(3), await keysOf(4), await keysOf(5)], [1, 0, 0])
  await testDb.setJam('2027-05-09T08:00:00+07:00')
  await act(regency, 'sistem', eraseNames)
  assert.equal(await countOffers(), missed.length + 1)
  assert.match(await read('asep', INBOX), /Nama dari survei dihapus 9 Mei 2027/)
  await testDb.setJam('2027-05-09T10:00:00+07:00')
  await act(regency, 'sistem', eraseNames)
  assert.deepEqual([await keysOf(3), await countOffers()], [0, 0])
})

test('too small a sample says so and gives no number', async () => {
  const small = await playSurvei({ regency, periode: 'kecil' }, 7)
  assert.match(await read('ayu', `/petugas/survei?cari=${small}`), /Sampel terlalu kecil/)
  await take('publishSurvei', { survei_id: small })
  const [, main = ''] = (await read('', `/survei/${small}`)).split('<main')
  assert.equal(main.match(/Sampelnya terlalu kecil/g)?.length, 4)
  assert.doesNotMatch(main, /\d%/)
})

test('a programme whose recipients the register does not know has no exclusion error of 100 %', async () => {
  const other = await playSurvei({ regency, periode: 'tanpa daftar' }, 7)
  await testDb.owner.query(`update survei set program = 'BPNT' where survei_id = $1`, [other])
  assert.equal((await refusalOf('publishSurvei', { survei_id: other })).code, 'survei.tanpa_penerima')
})

test('a typed answer needs no consent to the link to count in a group, and is stored encrypted', async () => {
  const typed = await playSurvei({ regency, periode: 'diketik' }, 4)
  const form = await read('ayu', `/petugas/survei/addWawancara?survei_id=${typed}`)
  assert.match(form, /Jenis kelamin kepala keluarga.*Perempuan.*Umur kepala keluarga.*dengan disabilitas/)
  const family = {
    survei_id: typed,
    blok: 1,
    nomor: 1,
    hasil_wawancara: 'selesai',
    miskin: true,
    setuju_tautan: false,
  }
  assert.equal((await send('addWawancara', { ...family, umur_kepala: 9 })).statusCode, 422)
  await take('addWawancara', { ...family, ada_disabilitas: true })
  const { rows } = await testDb.owner.query('select ciri_enc from survei_jawaban where survei_id = $1', [
    typed,
  ])
  assert.doesNotMatch(rows[0].ciri_enc.toString('latin1'), /disabilitas/)
  await take('publishSurvei', { survei_id: typed })
  const page = await read('', `/en/survei/${typed}`)
  assert.match(page, /Headed by a woman: not asked.*With a disabled member: sample too small/)
})
