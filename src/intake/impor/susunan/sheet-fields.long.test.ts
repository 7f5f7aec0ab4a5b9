import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createDesk } from '../../../../test/support/files/berkas.ts'
import { textOf } from '../../../../test/support/files/berkas-doors.ts'
import { fieldsOf, resultsOf } from '../../../../test/support/files/impor.ts'
import {
  CILEUNYI_WETAN,
  csvOf,
  inventFamilies,
  type Member,
  tableOf,
  xlsxOf,
} from '../../../../test/support/aid/invented-lists.ts'
import { actor } from '../../../../test/support/regency.ts'
import { runAct } from '../../../platform/audit/act.ts'
import { hashWord } from '../../../core/table/table-words.ts'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'
import { lookHunian } from '../../../records/individu/hunian/look-hunian.ts'
import { getFamily } from '../../../records/individu/keluarga/open-family.ts'
import { readItems } from '../../../core/work/read-work.ts'
import { readImporWork } from '../work.ts'
import { continueImpor } from '../impor-jobs.ts'
import { MOST_PEOPLE } from '../read/tally.ts'
import { wordField } from './apply-answers.ts'

const desk = await createDesk()
after(() => desk.close())

const VILLAGE = { kode_desa: CILEUNYI_WETAN }
const NEIGHBOUR = '3204052003'
const inventHeads = (count: number): Member[] => inventFamilies(count).flatMap((family) => family.slice(0, 1))
/** Unlike those whom other tests store without a NIK. */
const inventStrangers = (count: number): Member[] =>
  inventHeads(count).map((one) => ({
    ...one,
    nama_lengkap: one.nama_lengkap.replace('Ujang Rek', 'Wiryo Sot'),
  }))
const inventNamed = (...names: string[]): Member[] =>
  inventHeads(names.length).map((one, n) => ({ ...one, nama_lengkap: names[n] ?? '' }))
const query = async (text: string, ...values: unknown[]) => (await desk.testDb.owner.query(text, values)).rows

async function storedOf(people: readonly Member[]) {
  const all = await desk.stored()
  return people.map((one) => all.find(({ nama_lengkap }) => nama_lengkap === one.nama_lengkap))
}
const aidOf = async (people: readonly Member[]) => (await storedOf(people)).map((one) => one?.bantuan.join())

test('a value can mean a programme, and an unknown word of a column that is read can leave its rows out', async () => {
  const people = inventHeads(4)
  const rows = people.map((one, n) => ({
    ...one,
    Kelompok: 'ABAA'[n],
    Z: n === 3 ? 'x' : '',
    pekerjaan: n === 2 ? 'Juragan' : '',
  }))
  const jawaban = {
    [`saring.13.${hashWord('A')}`]: 'pkh',
    [`saring.14.${hashWord('x')}`]: 'pindah',
    [wordField('pekerjaan', 'Juragan')]: 'lewati',
  }
  const file = csvOf(tableOf(rows))
  const { text } = await desk.sendPage('register', file, { jawaban: { ...jawaban, tampilkan: 'ya' } })
  assert.match(text, /Juragan \(1\) tidak ikut.*Tidak ikut: Juragan/)
  await desk.sendPage('register', file, { jawaban })
  assert.deepEqual(await aidOf(people), ['PKH', '', undefined, undefined])
})

test('members’ numbers under a programme mark its recipients, and a remark among them does not', async () => {
  const cells = ['330205001', 'A/77/0912', '330205003', '330205004', '', 'ditunda 2026']
  const people = inventHeads(cells.length)
  const { asked } = await desk.sendPage(
    'register',
    csvOf(tableOf(people.map((one, n) => ({ ...one, BPNT: cells[n] })))),
    { isi: 'penerima' },
  )
  assert.deepEqual([asked, await aidOf(people)], [[], ['BPNT', 'BPNT', 'BPNT', 'BPNT', '', '']])
})

test('a title with two programmes, or none, fills in no programme', async () => {
  for (const title of ['Penerima PKH dan Sembako', 'Penerima bantuan']) {
    const { open } = await desk.sendPage('register', csvOf([[title], ...tableOf(inventHeads(1))]), {
      isi: 'penerima',
    })
    assert.deepEqual(open, ['daftar'], title)
  }
})

test('everybody is a head by the heading of the names, by the title, or by the sender’s word, which stands above both', async () => {
  for (const [title, judul, said, hubungan] of [
    ['', 'Nama KK', '', 1],
    ['Daftar kepala keluarga 2026', 'Nama', '', 1],
    ['', 'Nama', '', null],
    ['', 'Nama', 'ya', 1],
    ['', 'Nama KK', 'tidak', null],
  ] as const) {
    const people = inventHeads(1)
    const file = csvOf([
      [title],
      ['No KK', judul, 'NIK'],
      ...people.map((one) => [one.no_kk, one.nama_lengkap, one.nik]),
    ])
    await desk.sendPage('register', file, { jawaban: { ...VILLAGE, 'semua.kepala': said } })
    assert.equal((await storedOf(people))[0]?.hubungan, hubungan, title + judul + said)
  }
})

/** Heads on one sheet and their relatives on another, with the names under different headings. */
async function inventTwoSheets(heads: string, members: string) {
  const families = inventFamilies(2)
  const cellsOf = (one: Member): string[] => [one.no_kk, one.nama_lengkap, one.nik]
  const others = families.flatMap((family) => family.slice(1))
  const file = await xlsxOf({
    Keluarga: [['Nomor KK', heads, 'NIK'], ...families.flatMap((family) => family.slice(0, 1)).map(cellsOf)],
    Anggota: [
      ['Nomor KK', members, 'NIK', 'Hubungan'],
      ...others.map((one) => [...cellsOf(one), one.hubungan_keluarga]),
    ],
  })
  return { families, file }
}

test('a sheet of heads and a sheet of members give whole families, also the next time', async () => {
  for (const time of ['first', 'next']) {
    const { families, file } = await inventTwoSheets('Nama Kepala Keluarga', 'Nama Anggota')
    const { preview, text } = await desk.sendPage('register', file, { jawaban: VILLAGE })
    assert.match(preview, /Semuanya kepala keluarga/, time)
    assert.match(text, /Nama Kepala Keluarga 2 Nama lengkap/, time)
    for (const family of families) {
      const stored = await storedOf(family)
      assert.deepEqual(
        stored.map((one) => [one?.nik, one?.hubungan === 1, one?.keluarga.length]),
        family.map(({ nik }, n) => [nik, n === 0, family.length]),
        time,
      )
    }
  }
})

test('columns of different sheets may be given one meaning, but not those of one sheet', async () => {
  const { families, file } = await inventTwoSheets('Warga', 'Nama')
  const send = (jawaban: Record<string, string>) =>
    desk.sendPage('register', file, { jawaban: { ...VILLAGE, 'kolom.1': 'nama_lengkap', ...jawaban } })
  const both = { 'kolom.4': 'nama_lengkap', 'semua.kepala.0': 'ya' }
  assert.match((await send(both)).text, /"Nama", "Hubungan" sama-sama dipilih/)
  await send({ ...both, 'lembar.0': 'ya', 'lembar.1': 'tidak' })
  const [head, member] = await storedOf(families[0] ?? [])
  assert.deepEqual([head?.hubungan, member], [1, undefined])
})

test('no other label takes the place of a family’s card', async () => {
  const blocks = [
    'No. KK :;CARD|Jumlah anggota KK :;3',
    'Pemegang KK : Ujang;No. KK : CARD',
    'No. KK;:;CARD|KK;:;Ujang',
    'No. KK : CARD|RT : 1;NIK Kepala KK : 3204050101600001',
    'No. KK : belum ada',
  ]
  const people = inventHeads(blocks.length)
  const rows = people.flatMap(({ no_kk, nama_lengkap, nik }, n) => [
    ...(blocks[n] ?? '')
      .replace('CARD', no_kk)
      .split('|')
      .map((row) => row.split(';')),
    ['No', 'Nama', 'NIK'],
    ['1', nama_lengkap, nik],
  ])
  const { text } = await desk.sendPage('register', csvOf(rows), { jawaban: VILLAGE })
  assert.match(text, /baris: 5 orang/)
  assert.deepEqual(
    (await storedOf(people)).map((one) => one?.no_kk),
    [...people.slice(0, -1).map((one) => one.no_kk), null],
  )
})

test('the sender’s village stands above a label, and a held row says its own words', async () => {
  const people = inventHeads(2)
  const rows = people.map((one, n) => [one.nama_lengkap, one.nik, n ? 'mundur' : ''])
  const file = csvOf([['Desa : Cipagalo'], ['Nama', 'NIK', 'Ket'], ...rows])
  const { preview } = await desk.sendPage('usulan', file, { jawaban: VILLAGE })
  assert.match(preview, /Desa Cipagalo.*Perlu dilihat: tertulis "mundur"/)
  assert.deepEqual(
    (await storedOf(people)).map((one) => one?.kode_desa),
    [CILEUNYI_WETAN, undefined],
  )
})

test('a mover who takes part in a list of the dead is not reported dead', async () => {
  const people = inventHeads(1)
  await desk.send('register', csvOf(tableOf(people)), { tanggal: '2026-10-01' })
  const Info = 'pindah ke Garut'
  const jawaban = { daftar: 'meninggal', [`saring.13.${hashWord(Info)}`]: 'ya', tampilkan: 'ya' }
  const { text } = await desk.sendPage('register', csvOf(tableOf(people.map((one) => ({ ...one, Info })))), {
    jawaban,
  })
  assert.match(text, /dilaporkan pindah/)
})

test('a range stands above what its rows say, by page, API and command', async () => {
  for (const send of [desk.sendPage, desk.sendApi, desk.send]) {
    const people = inventHeads(4)
    const file = csvOf(
      tableOf(
        people.map((one, n) => ({ ...one, pkh: 'tidak', Ket: n === 1 ? 'sudah pindah ke Garut' : '' })),
      ),
    )
    const jawaban = {
      kolom_benar: 'ya',
      'rentang.0.2.2.kode_desa': NEIGHBOUR,
      'rentang.0.3.5.program': 'pkh',
      'rentang.0.3.3.status': 'hidup',
      'rentang.0.4.4.status': 'meninggal',
      'rentang.0.5.5.ikut': 'tidak',
    }
    await send('register', file, { jawaban })
    assert.deepEqual(
      (await storedOf(people)).map((one) => one && [one.kode_desa, ...one.bantuan]),
      [[NEIGHBOUR], [CILEUNYI_WETAN, 'PKH'], undefined, undefined],
    )
  }
})

test('a range that cannot hold stores nothing, and says why', async () => {
  const file = csvOf(tableOf(inventHeads(1)))
  for (const jawaban of [
    { 'rentang.dari': '2', 'rentang.kode_desa': NEIGHBOUR },
    { 'rentang.dari': '2', 'rentang.no_kk': '123' },
    { 'rentang.dari': 'dua', 'rentang.program': 'pkh' },
    { 'rentang.dari': '9', 'rentang.program': 'pkh' },
  ]) {
    const { tahap, text } = await desk.sendPage('usulan', file, { wilayah: CILEUNYI_WETAN, jawaban })
    assert.deepEqual([tahap, text.includes('belum dipakai')], ['disusun', true])
  }
  assert.equal(
    (await desk.sendApi('usulan', file, { jawaban: { 'rentang.0.2.2.status': 'kaya' } })).tahap,
    'disusun',
  )
})

const namesOf = (people: readonly Member[], judul = 'Nama'): string[][] => [
  [judul, 'NIK'],
  ...people.map((one) => [one.nama_lengkap, one.nik]),
]
const villagesOf = async (people: readonly Member[]) => (await storedOf(people)).map((one) => one?.kode_desa)

test('proposals are for the one programme that their title names, also a program’s', async () => {
  for (const [title, program, told] of [
    [
      'Pengajuan Penerima BLT DD',
      'BLT_DESA',
      /untuk BLT Desa.*disimpan tanpa: Nomor KK, Tanggal lahir, Jenis kelamin/,
    ],
    ['Usulan Bantuan Pangan Non Tunai', 'BPNT', /Diusulkan untuk BPNT \(Sembako\)/],
    ['Usulan warga yang belum menerima PKH', null, /Diusulkan masuk DTSEN saja/],
    ['Usulan PKH dan Sembako', null, /Judulnya menyebut PKH, BPNT/],
    ['Usulan PKH', 'PKH', null],
  ] as const) {
    const people = inventHeads(1)
    const file = csvOf([[title], ...namesOf(people)])
    if (told) assert.match((await desk.sendPage('usulan', file, { wilayah: CILEUNYI_WETAN })).preview, told)
    else await desk.send('usulan', file, { wilayah: CILEUNYI_WETAN })
    const stored = await query(
      'select program from usulan join perkara using (perkara_id, kode_kabkota) join individu using (individu_id, kode_kabkota) where nama_lengkap = $1',
      people[0]?.nama_lengkap,
    )
    assert.deepEqual(stored, [{ program }], title)
  }
})

test('a column of programmes may be aid that is received, so the sender says what is proposed', async () => {
  for (const [title, judul, cells, jawaban, programs] of [
    ['', 'Skema', ['PKH', 'PKH'], {}, []],
    ['', 'Skema', ['PKH'], { daftar: 'bpnt' }, ['BPNT']],
    ['Usulan BPNT', 'Skema', ['PKH'], {}, ['BPNT']],
    ['', 'Skema', ['PKH'], { daftar: 'usulan' }, [null]],
    ['', 'Skema', ['PKH', 'PKH', 'mengundurkan diri'], {}, [null, null]],
    ['', 'Skema', ['Sembako', 'Program Keluarga Harapan', ''], { daftar: 'kolom.2' }, ['BPNT', 'PKH', null]],
    ['Usulan BPNT', 'Jenis Bansos', ['PKH'], {}, []],
    ['Usulan BPNT', 'Jenis Bansos', ['PKH'], { daftar: 'bpnt' }, ['BPNT']],
    ['Usulan PKH', 'Jenis Bansos', ['PKH'], {}, ['PKH']],
  ] as const) {
    const rows = inventHeads(cells.length).map((one, n) => [
      one.nama_lengkap,
      one.nik,
      cells[n] ?? '',
      'Antre',
    ])
    const file = csvOf([[title], ['Nama', 'NIK', judul, 'Status'], ...rows])
    const { impor_id, preview } = await desk.sendPage('usulan', file, { wilayah: CILEUNYI_WETAN, jawaban })
    const stored = await query(
      'select program from usulan join perkara using (perkara_id, kode_kabkota) where impor_id = $1 order by baris',
      impor_id,
    )
    assert.deepEqual(
      stored.map(({ program }) => program),
      programs,
      preview,
    )
    if (programs.length === 0) assert.match(preview, /bisa juga yang sudah diterima/)
  }
})

test('the only long numbers are NIKs if the register agrees, and new aid is a change on both pages', async () => {
  const people = inventHeads(2)
  await desk.send('register', csvOf(tableOf(people)), { tanggal: '2026-10-01' })
  const send = (number: 'nik' | 'no_kk') =>
    desk.sendPage(
      'register',
      csvOf([['Penerima PKH'], ['Nama', 'NIK KK'], ...people.map((one) => [one.nama_lengkap, one[number]])]),
      { isi: 'penerima' },
    )
  const cards = await send('no_kk')
  assert.match(cards.preview, /2 nomor 16 angka di kolom "NIK KK" tidak dibaca/)
  assert.doesNotMatch(cards.preview, /0 dari 2|sebagai NIK/)
  const { preview, text } = await send('nik')
  assert.match(preview, /Berubah 2 /)
  assert.match(text, /Sama 0 .*Berubah 2 /)
  assert.deepEqual(await aidOf(people), ['PKH', 'PKH'])
  assert.equal((await send('no_kk')).fields['kolom.1'], '', 'the guess is not remembered')
})

test('a column that its cells decided is guessed anew, and one that she chose is remembered', async () => {
  const send = async (judul: string, number: 'nik' | 'no_kk', jawaban = {}) => {
    const rows = inventFamilies(1)
      .flat()
      .map((one) => [one.nama_lengkap, one[number]])
    const file = csvOf([['Nama Warga', judul], ...rows])
    return (await desk.sendPage('usulan', file, { wilayah: CILEUNYI_WETAN, jawaban })).fields['kolom.1']
  }
  assert.deepEqual([await send('Identitas', 'nik'), await send('Identitas', 'no_kk')], ['nik', 'no_kk'])
  await send('Identitas', 'no_kk', { 'kolom.1': '' })
  assert.equal(await send('Identitas', 'no_kk'), '')
})

test('what an office remembers does not unread a column of mostly wrong villages', async () => {
  const head = ['nama_lengkap', 'nik', 'kode_desa', 'tempat_lahir']
  const people = inventHeads(2)
  const [first = [], second = []] = people.map((one) => [one.nama_lengkap, one.nik, NEIGHBOUR, 'Garut'])
  await desk.sendPage('usulan', csvOf([head, first]))
  const wrong = Array.from({ length: 9 }, () => ['Warga', '-', '1', 'Garut', ''])
  await desk.sendApi('usulan', csvOf([[...head, 'rt'], [...second, '1'], ...wrong]))
  assert.deepEqual(await villagesOf(people), [NEIGHBOUR, NEIGHBOUR])
})

test('a letterhead fills in the village, unless it may mean another', async () => {
  for (const [title, kode_desa] of [
    ['PEMERINTAH DESA CILEUNYI WETAN\nJl. Raya 12', CILEUNYI_WETAN],
    ['Warga Desa Cileunyi Wetan Januari 2027', CILEUNYI_WETAN],
    ['Desa Cileunyi Wetan Bandung', CILEUNYI_WETAN],
    ['Desa Cileunyi Wetan Girang', undefined],
    ['Desa Cileunyi Wetan\nJl. Raya 12\nKecamatan Soreang', undefined],
  ] as const) {
    const people = inventStrangers(1)
    await desk.sendPage('register', await xlsxOf({ Sheet1: [[title], ...namesOf(people)] }))
    assert.deepEqual(await villagesOf(people), [kode_desa], title)
  }
})

test('plain facts draw no warning about who takes part, and a fact that would be lost is named', async () => {
  const rows = inventHeads(3).map(({ nama_lengkap, nik, alamat }, n) => ({
    nama_lengkap,
    nik,
    'Alamat KK': alamat,
    Oleh: n ? 'Ketua RT 001' : 'Ketua RT 002',
    Wilayah: n ? 'RT 1 Blok 2' : 'RT 2 Blok 3',
    'Pekerjaan Ayah': n ? 'Petani' : 'Sopir',
    Cek: n ? 'Kode 1' : 'Kode 2',
  }))
  const { preview, fields, doubted } = await desk.sendPage('usulan', csvOf(tableOf(rows)))
  assert.equal(doubted, 'Cek Kode 1 (2) Kode 2 (1)')
  assert.match(preview, /disimpan tanpa: .*Jenis kelamin, Tempat lahir, Hubungan keluarga/)
  assert.equal(fields['kolom.2'], 'alamat')
})

test('registered people need no village, and stay in theirs; a column may name their programme', async () => {
  const people = inventHeads(4).map((one, n) => ({
    ...one,
    kode_desa: n ? NEIGHBOUR : CILEUNYI_WETAN,
    ...(n === 2 && { nik: '', nama_lengkap: 'Kartowiryo' }),
  }))
  await desk.send('register', csvOf(tableOf(people.slice(0, 3))), { tanggal: '2026-10-01' })
  const listOf = (program: string) =>
    csvOf([
      ['Penerima', 'NIK', 'No KK', 'jenis_bantuan'],
      ...people.map((one) => [one.nama_lengkap, one.nik, one.no_kk, program]),
    ])
  const { asked, preview } = await desk.sendPage('register', listOf('bpnt'), { isi: 'penerima' })
  assert.deepEqual([asked, await aidOf(people)], [[], ['BPNT', 'BPNT', 'BPNT', undefined]])
  assert.match(preview, /1 orang belum cocok dengan warga.*Desa orang baru/)
  assert.doesNotMatch(preview, /tanpa nama|Bila isinya|Tidak dibaca:/)
  const { text } = await desk.sendPage('register', csvOf(namesOf(people.toSpliced(2, 1))), {
    jawaban: VILLAGE,
  })
  assert.match(text, /Baru 1 Sama 2 .*Berubah 0/)
  assert.deepEqual(await villagesOf(people), [CILEUNYI_WETAN, NEIGHBOUR, NEIGHBOUR, CILEUNYI_WETAN])
  const jawaban = { ...VILLAGE, 'periksa.pindah': 'ya', tampilkan: 'ya' }
  const moved = await desk.sendPage('register', csvOf(namesOf(people.slice(0, 2))), { jawaban })
  assert.match(moved.text, /Berubah: desa.*1 orang tercatat di desa lain/)
})

test('the place of a death and a date with its year first draw no notice, but a verdict on a death does', async () => {
  const rows = inventHeads(3).map((one, n) => ({
    ...one,
    'Tempat Kematian': n ? 'Rumah' : 'Puskesmas',
    'Status Kematian': n ? 'Sahih' : 'Kabar',
  }))
  const { preview, text, doubted } = await desk.sendPage(
    'register',
    csvOf([['Warga meninggal'], ...tableOf(rows)]),
    {
      isi: 'pergi',
    },
  )
  assert.equal(doubted, 'Status Kematian Sahih (2) Kabar (1)')
  assert.doesNotMatch(preview + text, /hari dulu/)
})

test('a note, a mark, a value or a title keeps its rows out however far down it stands', async () => {
  const people = inventHeads(9)
  const rows = people.map((one, n) => [
    one.nama_lengkap + (['', ' *)', ' **)'][n] ?? ''),
    one.nik,
    CILEUNYI_WETAN,
    n === 6 ? 'tidak' : 'ya',
  ])
  // rows without a village cost no storing
  const others = Array.from({ length: MOST_PEOPLE * 1.25 }, () => ['Warga Lain', '-', '1', 'ya'])
  const file = csvOf([
    ['nama_lengkap', 'nik', 'kode_desa', 'Layak'],
    ...rows.slice(0, 2),
    ...others,
    ...rows.slice(2, 8),
    ['B. Ditolak'],
    ...rows.slice(8),
    [],
    ['*) meninggal dunia'],
    ['**) sudah mampu'],
    ...[
      people[0]?.nama_lengkap,
      people[3]?.nama_lengkap,
      `NIK ${people[4]?.nik}`,
      `nomor ${others.length + 6}`,
    ].map((who) => [`Catatan: ${who} mengundurkan diri`]),
  ])
  await desk.sendPage('usulan', file)
  assert.deepEqual(
    (await storedOf(people)).flatMap((one, n) => (one ? n : [])),
    [7],
  )
})

test('codes that may be a status are named above the sheet, and a title among the NIKs is no row', async () => {
  const rows = inventNamed('Taufik Maulana', 'Dadang Basri', 'Slamet Anwar').map((one, n) => [
    one.nik,
    one.nama_lengkap,
    CILEUNYI_WETAN,
    n ? '1' : '0',
  ])
  const file = csvOf([['NIK', 'Nama', 'Kode Desa', 'Flag'], ...rows.toSpliced(2, 0, ['B. Susulan'])])
  const { preview, doubted } = await desk.sendPage('usulan', file, { jawaban: { tampilkan: 'ya' } })
  assert.equal(doubted, 'Flag 1 (2) 0 (1)')
  assert.match(preview, /Semua 3 Baru 3 /)
})

test('the sheet says what is stored, what is proposed, and which columns decide', async () => {
  const people = inventStrangers(3)
  const head = [
    'Nama Kepala Keluarga',
    'NIK',
    'Blok',
    'Nomor Rumah',
    'Pendapatan',
    'Luas Tanah',
    'Pendidikan Formal Wali',
  ]
  const rows = people.map((one, n) => [
    one.nama_lengkap,
    one.nik,
    n ? 'sda' : 'A',
    `1${n}`,
    'Rp. 800000',
    n ? '5 m²/orang' : '8 m²/orang',
    n ? 'Tamat SD' : '',
  ])
  const file = csvOf([['Calon Penerima RTLH'], head, ...rows])
  const send = (jawaban: Record<string, string>) =>
    desk.sendPage('usulan', file, { wilayah: CILEUNYI_WETAN, jawaban })
  const twice = await send({ 'kolom.2': 'rt', 'kolom.3': 'rt', tampilkan: 'ya' })
  assert.match(twice.preview, /Bila "Calon Penerima RTLH" berarti bantuan lain.*Unggah daftar nama/)
  assert.match(twice.preview, /Tidak disimpan: "Pendapatan", "Luas Tanah"\./)
  assert.doesNotMatch(twice.preview, /disimpan tanpa:[^.]*Hubungan|(Tanah|Wali): "/)
  assert.match(twice.text, /"Blok", "Nomor Rumah" sama-sama dipilih sebagai RT.*Perlu dilihat 3/)
  const { impor_id } = await send({
    'kolom.2': 'alamat',
    'kolom.3': 'alamat',
    'kolom.4': 'alasan',
    'kolom.5': 'alasan',
  })
  assert.equal((await storedOf(people))[1]?.alamat, 'Blok A Nomor Rumah 11')
  const result = await desk.doors.request(
    await desk.officer('operator_desa', CILEUNYI_WETAN),
    `/impor/${impor_id}/hasil.csv`,
  )
  assert.match(result.body, /Pendapatan: Rp. 800000; Luas Tanah: 8 m/)

  const listOf = (judul: string[], ...cells: string[][]) =>
    csvOf([
      ['Nama', 'NIK', ...judul],
      ...inventStrangers(cells.length).map((one, n) => [one.nama_lengkap, one.nik, ...(cells[n] ?? [])]),
    ])
  const proposed = await desk.sendPage('usulan', listOf(['Jenis Bansos'], ['PKH'], ['']), {
    wilayah: CILEUNYI_WETAN,
  })
  assert.match(proposed.preview, /2 Baru: diusulkan untuk PKH .*3 Baru: diusulkan untuk DTSEN saja/)
  const judged = listOf(['Skema', 'Layak/Tidak'], ['PKH', 'Layak'], ['PKH', 'Tidak Layak'])
  const sent = await desk.sendPage('register', judged, { isi: 'penerima' })
  const sheet = await desk.doors.request(
    await desk.officer('admin_kabkota'),
    `/petugas/impor/${sent.impor_id}/kolom`,
  )
  assert.match(
    sheet.body,
    /"kolom.2"><option[^>]*>menentukan program.*"kolom.3"><option[^>]*>menentukan hasil baris/s,
  )
})

test('a sheet calls nobody outside the region because their regency has no verifier yet', async () => {
  await desk.officer('verifikator', '3302')
  await desk.officer('kepala_opd', '3302')
  const people = inventHeads(1)
  const { preview } = await desk.sendPage('register', csvOf(tableOf(people)))
  assert.deepEqual([preview.includes('Semua 1 Baru 1'), await aidOf(people)], [true, ['']])
})

test('recipients stay recipients when the column of their programme turns out to hold their names', async () => {
  const people = inventNamed('Arif Iskandar', 'Lukman Sutisna', 'Endang Permana')
  const file = csvOf([['NIK', 'PKH'], ...people.map((one) => [one.nik, one.nama_lengkap])])
  const jawaban = { ...VILLAGE, 'kolom.nama_lengkap': '1' }
  const { asked, open } = await desk.sendPage('register', file, { isi: 'penerima', jawaban })
  assert.deepEqual([asked.includes('kolom.nama_lengkap'), open], [false, ['daftar']])
  await desk.sendPage('register', file, { isi: 'penerima', jawaban: { ...jawaban, daftar: 'pkh' } })
  assert.deepEqual(await aidOf(people), ['PKH', 'PKH', 'PKH'])
})

test('labels under the head and a dateline are no people, and scores and days draw no warning', async () => {
  const people = inventNamed('Yusuf Effendi', 'Komar Hakim', 'Hendra Wibowo')
  await desk.sendPage('register', csvOf(tableOf(people)))
  const file = await xlsxOf({
    'Bantuan PKH': [
      ['Keterangan', 'Detail', 'NIK', 'Alamat', 'Nilai', 'Diberikan'],
      ['Nama Bantuan', 'PKH'],
      ['Deskripsi', 'Program Keluarga Harapan'],
      [],
      ...people.map((one, n) => [
        `${n + 1}`,
        one.nama_lengkap,
        one.nik,
        '',
        `0.9${n % 2}`,
        `0${1 + (n % 2)} October 2026`,
      ]),
      ['', '', '', '', 'Cileunyi, 02, Nov 2026'],
      ['', '', '', '', 'Cileunyi 3 November 2026'],
    ],
  })
  const { preview, asked, doubted } = await desk.sendPage('register', file, { isi: 'penerima' })
  assert.match(preview, /Yang ikut 3 baris.* 3 orang di daftar ini/)
  assert.equal(doubted, '')
  assert.deepEqual([asked, await aidOf(people)], [[], ['PKH', 'PKH', 'PKH']])
})

test('somebody without a NIK right above the first number is a person', async () => {
  const rows = inventHeads(2).map((one, n) => [`${n + 1}`, one.nama_lengkap, one.nik])
  const file = csvOf([['No', 'Nama', 'NIK'], ['baru', 'Sukarsih', ''], ...rows])
  const { preview } = await desk.sendPage('register', file, { jawaban: { tampilkan: 'ya' } })
  assert.match(preview, /baris: 3 orang/)
})

test('the differences show numbers without apostrophes, and a stored child as stored', async () => {
  const file = csvOf([
    ['Nama', 'NIK', 'Tanggal lahir'],
    ['Imas Fauziah', "'3204055905151007", '2015-05-19'],
  ])
  const { impor_id, text } = await desk.sendPage('register', file, { jawaban: VILLAGE })
  assert.match(text, /Orangnya sudah tercatat.{1,20}Anak tanpa keluarga/)
  await query(`update impor set tahap = 'ditinjau' where impor_id = $1`, impor_id)
  const { body } = await desk.doors.request(await desk.officer('admin_kabkota'), `/petugas/impor/${impor_id}`)
  await query(`update impor set tahap = 'selesai' where impor_id = $1`, impor_id)
  assert.match(textOf(body), /NIK: 3204055905151007/)
})

// `desk.stored` can't read a register with erased people, so this stands last
/** Sends a register, and returns its sheet. `say` sends the last page's form with these answers. */
async function openSheet(file: Parameters<typeof desk.sendPage>[1], isi = 'penduduk') {
  const { impor_id } = await desk.sendPage('register', file, { isi, jawaban: { tampilkan: 'lagi' } })
  const admin = await desk.officer('admin_kabkota')
  const at = `/petugas/impor/${impor_id}`
  const reopen = async (): Promise<string> => (await desk.doors.request(admin, `${at}/kolom`)).body
  let body = await reopen()
  async function say(answers: Record<string, string>): Promise<string> {
    const payload = String(new URLSearchParams({ ...fieldsOf(body), ...answers }))
    const type = 'application/x-www-form-urlencoded'
    body = (await desk.doors.request(admin, `${at}/kolom`, { type, payload })).body
    return body
  }
  return {
    first: body,
    reopen,
    say,
    look: (answers: Record<string, string>): Promise<string> => say({ tampilkan: 'lagi', ...answers }),
    check: (): Promise<unknown> => continueImpor(desk.deps, actor('sistem'), { impor_id }),
    finish: (): Promise<string> => desk.doors.finish(admin, impor_id),
    page: async (): Promise<string> => textOf((await desk.doors.request(admin, at)).body),
  }
}

test('a sheet whose headings are not recognised says so, and is read once its sender names their row', async () => {
  const families = inventFamilies(2)
  const file = await xlsxOf({
    Rumah: [
      ['Buku RT 02'],
      ['Nomor (wajib)', 'Penghuni (wajib)', 'Jenis Kelamin', 'Tanggal Lahir'],
      ...families.map(([head], n) => [`0${n + 1}`, head?.nama_lengkap, 'L', '1961-01-17']),
      ['Hunian:', 'Dihuni: 2 rumah', 'Kosong: 0 rumah', 'Usaha: 0 rumah'],
    ],
    Anggota: [
      ['Nomor', 'Nama Anggota', 'NIK', 'Hubungan'],
      ...families.flatMap((family, n) =>
        family.slice(1).map((one) => [`0${n + 1}`, one.nama_lengkap, one.nik, one.hubungan_keluarga]),
      ),
    ],
  })
  const sheet = await openSheet(file)
  assert.match(textOf(sheet.first), /Lembar "Rumah" tidak dibaca, karena kepala kolomnya tidak dikenali/)
  // the columns get other numbers, so nothing goes on unseen
  const renumbered = fieldsOf(await sheet.say({ ...VILLAGE, 'kepala_kolom.0': '2' }))
  assert.deepEqual(
    [1, 2, 5, 6].map((n) => renumbered[`kolom.${n}`]),
    ['', 'jenis_kelamin', 'nama_lengkap', 'nik'],
  )
  await sheet.look({ 'kolom.0': 'id_keluarga', 'kolom.1': 'nama_lengkap', 'kolom.4': 'id_keluarga' })
  assert.equal(fieldsOf(await sheet.reopen())['kolom.1'], 'nama_lengkap', 'her answers wait for her')
  assert.deepEqual(resultsOf(await sheet.look({ tampilkan: '0.1.' })), { 3: 'Baru', 4: 'Baru' })
  assert.equal(fieldsOf(await sheet.reopen())['semua.kepala.0'], '')
  await sheet.say({ 'semua.kepala.0': 'ya' })
  assert.equal(await sheet.finish(), 'selesai')
  assert.deepEqual(
    (await storedOf(families.flat())).map((one) => [one?.hubungan, one?.keluarga.length]),
    [1, 3, 4, 1, 3, 4].map((hubungan) => [hubungan, 3]),
  )
})

test('a first person who was taken for the headings is read once the sender says that there are none', async () => {
  const people = inventNamed('Kartomo Wiji', 'Sumpeno Lasa', 'Tukiran Bawa')
  const sheet = await openSheet(csvOf(people.map((one) => [one.nama_lengkap, 'Blok Sawah', 'Tani'])))
  assert.deepEqual(Object.keys(resultsOf(sheet.first)), ['2', '3'])
  await sheet.look({ 'kepala_kolom.0': '0' })
  await sheet.say({ ...VILLAGE, 'kolom.nama_lengkap': '0' })
  await sheet.finish()
  assert.equal((await storedOf(people)).filter(Boolean).length, 3)
})

test('a narrow table without one known heading is shown, and not refused', async () => {
  const people = inventNamed('Wakijan Rusa', 'Ponimin Gada')
  const file = csvOf([['Siapa', 'Di mana'], ...people.map((one) => [one.nama_lengkap, 'Blok Sawah'])])
  await desk.sendPage('register', file, { jawaban: { ...VILLAGE, 'kolom.nama_lengkap': '0' } })
  assert.equal((await storedOf(people)).filter(Boolean).length, 2)
})

test('an empty column hides no filled one, and without any village the sender chooses it', async () => {
  const named = { kode_desa: '', Kecamatan: 'Cileunyi', Kelurahan: 'Cileunyi Wetan' }
  const [empty, partly, placeless] = [inventHeads(3), inventHeads(2), inventHeads(1)]
  const rows = empty.map((one) => ({ ...one, ...named, jenis_kelamin: '', Golongan: 'Laki-laki' }))
  await desk.sendPage('register', csvOf(tableOf(rows)))
  const mixed = partly.map((one, n) => ({ ...one, ...named, kode_desa: n ? '' : CILEUNYI_WETAN }))
  await desk.sendPage('register', csvOf(tableOf(mixed)))
  const blank = csvOf(tableOf(placeless.map((one) => ({ ...one, kode_desa: '' }))))
  const { fields } = await desk.sendPage('register', blank, { jawaban: VILLAGE })
  assert.equal(fields['kode_desa'], '')
  const next = await desk.sendPage('register', csvOf(tableOf(inventHeads(1))))
  assert.equal(next.fields['kolom.12'], 'kode_desa', 'the next file may have them')
  assert.deepEqual(
    (await storedOf([...empty, ...partly, ...placeless])).map((one) => [one?.kode_desa, one?.jenis_kelamin]),
    Array.from({ length: 6 }, () => [CILEUNYI_WETAN, 'L']),
  )
})

test('a reading that stores nothing says so on its sheet, before storing and afterwards', async () => {
  const sheet = await openSheet(csvOf(tableOf(inventHeads(2).map((one) => ({ ...one, kode_desa: '12' })))))
  assert.match(textOf(sheet.first), /belum ada satu baris pun yang bisa disimpan/)
  await sheet.say({})
  await sheet.check()
  assert.match(await sheet.page(), /Tidak ada baris yang bisa disimpan dengan bacaan ini/)
  assert.doesNotMatch(await sheet.page(), /Simpan ke register/)
  await sheet.finish()
  assert.match(await sheet.page(), /Keadaan Tidak ada baris yang disimpan/)
})

test('a file with only its headings says that it has nobody, and is no task', async () => {
  const admin = await desk.officer('admin_kabkota')
  const listTasks = () => runAct(desk.deps, admin, (act) => readItems(act, readImporWork))
  const before = await listTasks()
  const sheet = await openSheet(csvOf(tableOf(inventHeads(1)).slice(0, 1)))
  await sheet.say({})
  await sheet.check()
  assert.match(await sheet.page(), /tidak memuat seorang pun/)
  assert.deepEqual(await listTasks(), before)
})

test('a row without a decile is not counted as recorded, and known people lack nothing', async () => {
  const [known, fresh] = [inventHeads(2), inventHeads(1)]
  await desk.send('register', csvOf(tableOf(known)))
  const ranks = csvOf([['nik', 'desil'], ...known.map(({ nik }, n) => [nik, n ? '-' : '2'])])
  assert.match((await desk.sendPage('desil', ranks)).text, /Keluarga yang desilnya dicatat 1 /)
  const short = [...known, ...fresh].map(({ nik, nama_lengkap }) => ({ nik, nama_lengkap, ...VILLAGE }))
  const { text } = await desk.sendPage('register', csvOf(tableOf(short)))
  assert.match(text, /Nama ibu kandung: 1 baris [^:]*:[^:]* Baris 4: kosong/)
})

test('the sheet says who pays for PBI, and where a list of ended aid belongs', async () => {
  const rows = tableOf(inventHeads(1))
  const insured = await openSheet(csvOf(rows), 'penerima')
  assert.match(textOf(await insured.look({ daftar: 'pbi' })), /disimpan sebagai PBI-JKN, yang iurannya/)
  const ended = await openSheet(await xlsxOf({ 'PBI Nonaktif': rows }), 'penerima')
  assert.match(textOf(ended.first), /Impor tidak menghentikan bantuan.*Jawaban kementerian/)
})

test('a dismissal lapses when more rows take part, and stays when fewer do', async () => {
  const rows = inventHeads(3).map((one, n) => ({ ...one, Lain: `990000000000000${n}`, Grup: 'AAB'[n] }))
  const sheet = await openSheet(csvOf(tableOf(rows)))
  const group = `saring.14.${hashWord('B')}`
  const fewer = await sheet.look({ 'periksa.nomor.13': 'lewati', [group]: 'tidak' })
  assert.match(textOf(fewer), /Beres: 2 nomor 16 angka di kolom "Lain"/)
  const more = await sheet.say({ [group]: '' })
  assert.match(textOf(more), /Perlu dijawab: 3 nomor 16 angka di kolom "Lain".*Ada baris yang baru ikut/)
})

test('a move keeps the day of a column that the sender names, and its destination is offered as no address', async () => {
  const people = inventHeads(2)
  await desk.send('register', csvOf(tableOf(people)))
  const rows = people.map(({ nik, nama_lengkap }) => {
    return { nik, nama_lengkap, Lapor: '05-10-2026', Berangkat: '01-10-2026', 'Alamat Tujuan': 'Jalan Baru' }
  })
  const jawaban = { daftar: 'pindah', 'kolom.3': 'tanggal_meninggal' }
  const { preview, text } = await desk.sendPage('register', csvOf(tableOf(rows)), { isi: 'pergi', jawaban })
  assert.doesNotMatch(preview, /sebagai Alamat/)
  assert.match(text, /[Pp]indah[^.]*1 Oktober 2026/)
  assert.match(preview, /Tanggal kejadiannya belum dibaca\. Bila ada di kolom "Lapor", "Berangkat"/)
})

test('cells of another shape are not guessed, and the mothers of a list of mothers are its people', async () => {
  const people = inventHeads(3)
  const odd = people.map(({ nik, nama_lengkap }, n) => {
    return { nik, nama_lengkap, 'Tempat Lahir': `000231458870${n}`, Kategori: 'orang_tua' }
  })
  const guessed = fieldsOf((await openSheet(csvOf(tableOf(odd)))).first)
  assert.deepEqual([guessed['kolom.2'], guessed['kolom.3']], ['', ''])
  await desk.send('register', csvOf(tableOf(people)))
  const mothers = csvOf([['NIK', 'NAMA IBU'], ...people.map((one) => [one.nik, one.nama_lengkap])])
  assert.equal(fieldsOf((await openSheet(mothers)).first)['kolom.1'], 'nama_lengkap')
})

test('a family without a head is shown as it was stored, with the facts of its house', async () => {
  const [wife, son] = inventFamilies(1).flatMap((family) => family.slice(1))
  await desk.sendPage('register', csvOf(tableOf([wife, son].map((one) => ({ ...one, lantai: 'Tanah' })))))
  const [{ individu_id, keluarga_id }] = await query(
    'select individu_id, keluarga_id from individu join anggota_keluarga using (individu_id) where nama_lengkap = $1',
    wife?.nama_lengkap,
  )
  const [members, [house]] = await runAct(
    desk.deps,
    await desk.officer('verifikator'),
    async (act) =>
      [
        (await getFamily(act, individu_id)).members,
        await lookHunian(act, { keluarga_id, kode_kabkota: '3204' }),
      ] as const,
  )
  assert.deepEqual(
    members.map((one) => one.hubungan_keluarga),
    [3, 4],
  )
  assert.match(JSON.stringify(house), /belum dinilai","Lantai: Tanah/)
  assert.doesNotMatch(JSON.stringify(house), /Mutu lantai/)
})

test('a typed card joins its rows, also one without a NIK, is stored encrypted, and goes with an erasure', async () => {
  // without a NIK, a name like those of the other sons would be in doubt
  const people = inventFamilies(1)
    .flat()
    .map((one) => ({ ...one, nama_lengkap: one.nama_lengkap.replace('Darsa Rek', 'Bowo Lim') }))
  const card = people[0]?.no_kk ?? ''
  const file = csvOf(
    tableOf(people.map(({ no_kk: _card, ...one }, n) => ({ ...one, nik: n === 2 ? '' : one.nik }))),
  )
  const jawaban = { 'rentang.dari': '2', 'rentang.sampai': '4', 'rentang.no_kk': card }
  const { impor_id } = await desk.sendPage('register', file, { jawaban })
  assert.deepEqual(
    (await storedOf(people)).map((one) => one?.no_kk),
    [card, card, card],
  )
  const { body } = await desk.doors.request(
    await desk.officer('admin_kabkota'),
    `/petugas/impor/${impor_id}/kolom`,
  )
  assert.equal(fieldsOf(body)['rentang.0.2.4.no_kk'], card)
  const inUrl = await desk.sendApi('register', file, { jawaban: { 'rentang.0.2.4.no_kk': card } })
  assert.equal(inUrl.tahap, null)
  assert.match(JSON.stringify(inUrl.answer), /kk_di_url/)
  const again = await desk.sendApi('register', file, {
    headers: { 'Setara-Jawaban': `rentang.0.2.4.no_kk=${card}` },
  })
  assert.equal(again.answer.impor_id, impor_id)
  const readKept = async () =>
    JSON.stringify([await query('select susunan from impor'), await query('select * from susunan')])
  assert.deepEqual(
    [(await readKept()).includes(card), (await readKept()).includes('kartu_enc')],
    [false, true],
  )
  const [{ individu_id }] = await query(
    'select individu_id from individu where nama_lengkap = $1',
    people[0]?.nama_lengkap,
  )
  await runAct(desk.deps, actor('sistem'), (act) => eraseIndividu(act, individu_id))
  assert.doesNotMatch(await readKept(), /kartu_enc/)
})

test('a title of an earlier year is noted, and the sheet takes the day of its data', async () => {
  const people = inventNamed('Jajang Lawas')
  const fileOf = (title: string) => csvOf([['Data Individu'], [title], ...tableOf(people)])
  for (const title of ['Permensos Nomor 3 Tahun 2021', 'Data 2024, diperbarui 2026'])
    assert.doesNotMatch((await openSheet(fileOf(title))).first, /Judulnya menyebut tahun/, title)
  const sheet = await openSheet(fileOf('Tahun: 2024'))
  assert.match(
    textOf(sheet.first),
    /menyebut tahun 2024, tetapi isinya dicatat sebagai data per 10 November 2026/,
  )
  assert.match(await sheet.say({ data_per: '31/12/2099' }), /Tanggal datanya belum diubah/)
  await sheet.say({ data_per: '31/12/2024', 'kolom.5': '' })
  const [next] = await query(`select impor_id, tahap from impor where tanggal = '2024-12-31'`)
  assert.equal(next.tahap, 'disusun')
  assert.match(await sheet.page(), /Ditutup tanpa disimpan/)
  const { body } = await desk.doors.request(
    await desk.officer('admin_kabkota'),
    `/petugas/impor/${next.impor_id}/kolom`,
  )
  assert.doesNotMatch(body, /Judulnya menyebut tahun/)
  assert.deepEqual([fieldsOf(sheet.first)['kolom.5'] === '', fieldsOf(body)['kolom.5']], [false, ''])
})

test('figures, fathers and bands get no field and no warning, and an unknown word stands above the sheet', async () => {
  const rows = inventHeads(4).map((one, n) => ({
    ...one,
    pekerjaan: n ? '' : 'Juragan Kapal',
    Ayah: ['Sukardi', 'Sukardi', 'Darsa', 'Karta'][n],
    Zz: n ? '750000' : '600000',
    Yy: n ? '12/J5/PIP/2026' : '13/J5/PIP/2026',
    ...Object.fromEntries(
      ['< 7', '7-12', '60+'].map((band, at) => [`Usia ${band}`, at === n ? 'Ya' : 'Tidak']),
    ),
  }))
  const sheet = await openSheet(csvOf(tableOf(rows)), 'penerima')
  assert.doesNotMatch(sheet.first, /Impor tidak menghentikan/)
  assert.ok(sheet.first.includes(`data-name="${rows[0]?.nama_lengkap}"`))
  const text = textOf(await sheet.look({ daftar: 'pkh' }))
  assert.doesNotMatch(text, /Perlu dijawab|(Sukardi|750000|2026|Tidak) \(\d\)/)
  assert.match(text, /Kata yang belum dikenal: "Juragan Kapal".*Arti isi kolom/)
})
