import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { assertAsTwin, berkas, createDesk, GO_ON } from '../../../../../test/support/files/berkas.ts'
import { csvOf, inventFamilies, tableOf } from '../../../../../test/support/aid/invented-lists.ts'
import { occupationReader } from '../../../../core/penduduk/cells/code-tables.ts'
import { readDesilCell, tellDesil } from '../../../../core/penduduk/desil.ts'
import { JOBS_ON_CARD } from '../../../../core/penduduk/cells/jobs-on-card.ts'
import { kodeOf, maskOf, PERSON_CODES, WAITING_CODES } from './codes.ts'
import { readDisabilitas } from './disability-words.ts'
import { readDwellingCell } from '../../../../core/table/vocabulary/dwelling-words.ts'
import { readAidMark, readPresence } from '../../../../core/table/vocabulary/mark-words.ts'
import { CODED, isWordColumn } from './word-columns.ts'
import { choicesOf, UnknownWords, wordReplacer } from './words.ts'

const desk = await createDesk()
after(() => desk.close())
const inVillage = async (kode_desa: string) =>
  (await desk.stored()).filter((one) => one.kode_desa === kode_desa)

for (const [door, name] of [
  ['usulan', '03-tidak-cacat.xlsx'],
  ['register', '04a-kolom-status.xlsx'],
  ['register', '04b-kata-status.csv'],
  ['usulan', '13-kata-kartu-keluarga.csv'],
  ['register', '15-tanda-bantuan.xlsx'],
  ['usulan', '17-nik-nol.csv'],
] as const)
  test(`${name} is stored as its clean twin`, async () => {
    await assertAsTwin(door, name)
  })

test('a family in decile 2 that is told as 6-10 has that range', async () => {
  await desk.send('register', berkas('14a-desil-awal.csv'), { tanggal: '2026-10-01' })
  await desk.send('desil', berkas('14b-desil-6-10.csv'))
  const heads = (await inVillage('3204072006')).filter((one) => one.hubungan === 1)
  assert.deepEqual(
    heads.map((one) => one.desil),
    [
      { desil: 6, desil_sampai: 10 },
      { desil: 3, desil_sampai: null },
    ],
  )
})

test('the words for a dwelling are read, and "no toilet of their own" is asked', async () => {
  await desk.send('register', berkas('16-rumah.csv'))
  const heads = (await inVillage('3204082002')).filter((one) => one.hubungan === 1)
  const untold = { dinding: null, atap: null, luas_lantai: null }
  assert.deepEqual(
    heads.map((one) => one.hunian),
    [
      { ...untold, air: 6, penerangan: 4, daya: null, jamban: null, lantai: 8 },
      { ...untold, air: 3, penerangan: 1, daya: 1300, jamban: 1, lantai: 6 },
    ],
  )
  const { rows } = await desk.testDb.owner.query(
    "select baris from impor_baris where kode ~ 'JAMBAN_TAK_DIKENAL'",
  )
  assert.equal(rows.length, 3)
})

test('an unknown word becomes no value in any coded column, and is a finding on that column', async () => {
  const columns = Object.keys(CODED).filter((kolom) => kolom !== 'status_dasar' && kolom !== 'sumber_usulan')
  const row = (nama: string, status: string) =>
    [nama, '3204092005', status, ...columns.map(() => 'entah')].join()
  const head = ['nama_lengkap', 'kode_desa', 'status_dasar', ...columns].join()
  await desk.send(
    'register',
    {
      name: 'entah.csv',
      bytes: `${head}\n${row('Sariyem', '')}\n${row('Karto', 'entah')}\n`,
    },
    { jawaban: { 'periksa.keadaan': 'lewati', ...GO_ON } },
  )
  const [person, ...others] = await inVillage('3204092005')
  assert.deepEqual(others, [], 'somebody of unknown status is not stored as living')
  const told = Object.entries(person ?? {}).filter(([, value]) => value !== null && String(value) !== '')
  assert.deepEqual(
    told.map(([name]) => name),
    ['nama_lengkap', 'presisi_tanggal', 'kode_desa', 'status_hidup', 'keluarga'],
  )
  const { rows } = await desk.testDb.owner.query("select kode from impor_baris where kode ~ 'STATUS_DASAR'")
  const found = String(rows[0]?.kode).split(' ')
  for (const kode of columns.filter(isWordColumn).flatMap((kolom) => CODED[kolom].kode ?? []))
    assert.ok(found.includes(kode), kode)
  assert.ok(!found.includes('BUKAN_PENDUDUK'), 'nobody has said that he is gone')
})

test('unknown words are listed with their rows, and every choice for them is understood', () => {
  const head = ['nama_lengkap', 'pkh', 'disabilitas'] as const
  const rows = [
    ['Sariyem', 'X', 'TIDAK CACAT'],
    ['Karto', ' x', 'stroke'],
  ]
  const listed = () => {
    const words = new UnknownWords(head, 'siak')
    for (const [at, cells] of rows.entries()) words.see(at + 2, cells)
    return words.list().map(({ kolom, kata, baris }) => `${kolom} ${kata} ${baris.join()}`)
  }
  assert.deepEqual(listed(), ['disabilitas stroke 3', 'pkh X 2,3'])
  const replace = wordReplacer(head, { pkh: { X: 'ya' }, disabilitas: { stroke: '-' } })
  for (const cells of rows) replace?.(cells)
  assert.deepEqual(listed(), [])
  for (const kolom of Object.keys(CODED).filter(isWordColumn))
    for (const { value } of choicesOf(kolom).filter((one) => one.value !== '-'))
      assert.ok(CODED[kolom].knows('dtks')(value), `${kolom}: ${value}`)
})

test('all codes of a row survive in its mask', () => {
  const codes = PERSON_CODES.filter((kode) => !WAITING_CODES.includes(kode))
  assert.deepEqual(kodeOf(maskOf(codes, 'register')), codes)
  for (const kode of WAITING_CODES) assert.deepEqual(kodeOf(maskOf(['A01', kode], 'register')), ['A01', kode])
})

test('all 89 jobs are read as the family card spells them', () => {
  const read = occupationReader()
  assert.deepEqual(
    JOBS_ON_CARD.map((job) => read(job.toUpperCase().replace('/', ' / '))),
    Array.from({ length: 89 }, (_, at) => at + 1),
  )
  assert.deepEqual(
    ['ANGGOTA KABINET KEMENTERIAN', 'Anggota DPR - RI', 'Wakil Wali Kota'].map(read),
    [54, 48, 61],
  )
})

test('disabilities as OpenSID and the DTKS forms name them', () => {
  for (const [cell, codes] of Object.entries({
    'TIDAK CACAT': '',
    'Non-Disabilitas': '',
    normal: '',
    '07': '',
    'CACAT NETRA/BUTA': 'melihat',
    'CACAT RUNGU/WICARA': 'mendengar bicara',
    'CACAT MENTAL/JIWA': 'mental',
    'CACAT FISIK DAN MENTAL': 'fisik mental',
    'CACAT LAINNYA': 'lainnya',
    'Tuna daksa/cacat tubuh': 'fisik',
    'Tuna rungu, wicara, netra dan cacat tubuh': 'mendengar bicara melihat fisik',
    'Cacat mental retardasi': 'belajar',
    'Disabilitas Sensorik Netra': 'melihat',
    merawat_diri: 'merawat_diri',
  }))
    assert.equal(readDisabilitas(cell)?.join(' '), codes, cell)
  for (const cell of ['tidak buta', 'netra, stroke', '12', 'X', '?', 'constructor'])
    assert.equal(readDisabilitas(cell), null, cell)
})

test('marks for aid and for who is still here', () => {
  const marks = (...cells: string[]) => new Set(cells.map((cell) => readAidMark('pkh', cell)))
  assert.deepEqual(marks('✓', '√', 'V', 'YA', 'Ya (2024)', 'PKH', 'Penerima PKH', '1'), new Set([true]))
  assert.deepEqual(
    marks('TIDAK', '0', '✗', 'Non PKH', 'Tidak Aktif', 'bukan penerima', '–'),
    new Set([false]),
  )
  assert.deepEqual(marks('X', 'BPNT', 'ya?', 'diusulkan', '2', '-1', 'ya, tapi dicoret'), new Set([null]))
  const here = ['HIDUP', 'Tidak Tetap', 'Wafat', 'MENINGGAL DUNIA', 'Pindah Luar Negeri', 'tidak aktif', '5']
  assert.deepEqual(here.map(readPresence), [true, true, false, false, false, null, null])
})

test('a dwelling is read by whole answers, never by one word of them', () => {
  for (const [kolom, cell, code] of [
    ['air', 'Air permukaan (sungai/danau/waduk/kolam/irigasi)', 9],
    ['air', 'MATA AIR TIDAK TERLINDUNG', 8],
    ['air', 'sumur', -1],
    ['dinding', 'Plesteran anyaman bambu/kawat', 2],
    ['dinding', 'setengah tembok', -1],
    ['lantai', 'Kayu/papan kualitas rendah', 5],
    ['lantai', 'tanah/semen', -1],
    ['atap', 'Genteng tanah liat', 2],
    ['jamban', 'Tidak ada', 6],
    ['jamban', 'Jamban umum', 4],
    ['jamban', '1', -1],
    ['daya', '3. 1.300 watt', 1300],
    ['daya', '> 2.200 watt', 3500],
    ['daya', '450/900', -1],
    ['luas_lantai', '6 x 8 m', 48],
    ['luas_lantai', '< 8 m2', -1],
  ] as const)
    assert.equal(readDwellingCell(kolom, cell), code, cell)
})

test('a decile is a number, a range or none', () => {
  const read = (cell: string) => {
    const rank = readDesilCell(cell)
    return rank && tellDesil(rank)
  }
  for (const cell of [
    '6-10',
    'Desil 6 – 10',
    '6 s.d. 10',
    '6 s/d 10',
    '>5',
    '6+',
    'D6-D10',
    'desil 6 ke atas',
  ])
    assert.equal(read(cell), '6-10', cell)
  assert.deepEqual(['03', 'DESIL 10', '4.0', '1-4', '', 'Belum ada desil'].map(read), [
    '3',
    '10',
    '4',
    '1-4',
    '',
    '',
  ])
  for (const cell of ['0', '11', '10-6', '1-10', '2026-10-06', '>10', '3,5'])
    assert.equal(read(cell), null, cell)
})

test('a file of deciles ranks only the person whom the sender has chosen', async () => {
  const heads = inventFamilies(2).flatMap((family) => family.slice(0, 1))
  await desk.send('register', csvOf(tableOf(heads)), { tanggal: '2026-10-01' })
  const file = csvOf([
    ['NIK', 'Nama', 'NIK Pengganti', 'Nama Pengganti', 'Desil'],
    [...heads.flatMap((one) => [one.nik, one.nama_lengkap]), '2'],
  ])
  await desk.sendPage('desil', file, { jawaban: { 'saring.2': 'ambil.0.3' } })
  const stored = await desk.stored()
  assert.deepEqual(
    heads.map(({ nik }) => Boolean(stored.find((one) => one.nik === nik)?.desil)),
    [false, true],
  )
})
