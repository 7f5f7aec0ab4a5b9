import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createDesk } from '../../../../test/support/files/berkas.ts'
import {
  CILEUNYI_WETAN,
  csvOf,
  inventFamilies,
  type Member,
  tableOf,
  xlsxOf,
} from '../../../../test/support/aid/invented-lists.ts'
import { isOpenQuestion, type TableQuestion } from '../../../platform/lib/formats/table/table-question.ts'

const desk = await createDesk()
after(() => desk.close())

/** A family of three with one more column, which is `kolom.13`. */
function familyWith(judul: string, cells: readonly string[]) {
  const people = inventFamilies(1).flat()
  return { people, file: csvOf(tableOf(people.map((one, n) => ({ ...one, [judul]: cells[n] ?? '' })))) }
}

/** Families whose relations are numbers under this heading. */
function coded(judul: string, codes: readonly string[], count = 2) {
  const people = inventFamilies(count).flat()
  const rows = people.map(({ hubungan_keluarga: _word, ...one }, n) => ({ ...one, [judul]: codes[n % 3] }))
  return { people, file: csvOf(tableOf(rows)) }
}

async function storedOf(people: readonly Member[]) {
  const all = await desk.stored()
  return people.flatMap((one) => all.filter(({ nik }) => nik === one.nik))
}
const relationsOf = async (people: readonly Member[]) =>
  (await storedOf(people.slice(0, 3))).map(({ hubungan }) => hubungan)
const openOf = ({ pertanyaan = [] }: { pertanyaan?: TableQuestion[] }) =>
  pertanyaan.filter(isOpenQuestion).map(({ parameter }) => parameter)

test('a sheet names each guessed column that can harm with its effect, and leaves an unclear one unread', async () => {
  const cases: [judul: string, cells: string[], told: RegExp, stored: number][] = [
    [
      'Status Akhir',
      ['Meninggal', 'Hidup', 'WAFAT'],
      /"Status Akhir" tidak dibaca.*tetap menentukan hasil/,
      1,
    ],
    ['Keberadaan', ['1', '4', '1'], /"4" di sini membuat 1 orang dianggap meninggal atau pergi/, 2],
    ['Tgl Meninggal', ['', '2020-03-01'], /1 orang dianggap meninggal/, 2],
    ['Penyandang Disabilitas', ['2', '0', '0'], /Tidak dibaca: "Penyandang Disabilitas"/, 3],
    ['Jenis Cacat', ['', '', 'tuna rungu'], /"tuna rungu" menjadi mendengar/, 3],
    [
      'Peringkat Kesejahteraan',
      ['7', '7', '3'],
      /3 baris mendapat desil\. 2 di antaranya desil 6 ke atas/,
      3,
    ],
  ]
  for (const [judul, cells, told, stored] of cases) {
    const { people, file } = familyWith(judul, cells)
    const { asked, preview } = await desk.sendPage('register', file)
    assert.deepEqual([asked, (await storedOf(people)).length], [[], stored], judul)
    assert.match(preview, told)
  }
})

test('the office remembers the column that its officer chose, and no guess that she left untouched', async () => {
  const send = async (jawaban = {}) =>
    (await desk.sendPage('register', familyWith('Kabar', ['meninggal', 'hidup', 'hidup']).file, { jawaban }))
      .preview
  await send()
  assert.match(await send({ 'kolom.13': 'status_dasar' }), /"Kabar" tidak dibaca/)
  assert.match(await send(), /Tidak ikut: meninggal/)
})

test('our own names are a known layout, but a count under "Disabilitas" among other counts is not ours', async () => {
  const own = familyWith('disabilitas', ['2'])
  assert.deepEqual((await desk.sendPage('register', own.file)).asked, [])
  assert.deepEqual((await storedOf(own.people))[0]?.disabilitas, ['melihat'])
  const carers = inventFamilies(1).flat()
  const counts = csvOf(tableOf(carers.map((one) => ({ ...one, Disabilitas: '1', Jompo: '2' }))))
  await desk.sendPage('register', counts)
  assert.equal((await storedOf(carers))[0]?.disabilitas, null)
  assert.deepEqual(openOf((await desk.sendApi('usulan', counts)).answer), ['kolom.13'])
})

test('numbers for relations follow the list that fits, and the sheet shows one family under it', async () => {
  const { people, file } = coded('Hubungan', ['1', '2', '3'])
  assert.match((await desk.sendPage('register', file)).preview, /DTKS.*: 2 = istri; Darsa [^:]*: 3 = anak/)
  assert.deepEqual(await relationsOf(people), [1, 3, 4])
})

test('so they do when the officer picks the column by hand in a large file', async () => {
  const { people, file } = coded('b4k3', ['01', '02', '03'], 12)
  const picked = { 'kolom.12': 'hubungan_keluarga' }
  await desk.sendPage('register', file, { jawaban: picked })
  assert.deepEqual(await relationsOf(people), [1, 3, 4])
})

test('codes that a program for statistics wrote with a point are the same codes', async () => {
  const people = inventFamilies(1).flat()
  const rows = people.map((one, n) => ({
    ...one,
    hubungan_keluarga: `${n + 1}.0`,
    jenis_kelamin: one.jenis_kelamin === 'L' ? '1.0' : '2,00',
    rt: '4.0',
    pkh: '1.0',
  }))
  const { asked } = await desk.sendPage('register', csvOf(tableOf(rows)))
  assert.deepEqual([asked, await relationsOf(people)], [[], [1, 3, 4]])
  const [, wife] = await storedOf(people)
  assert.deepEqual([wife?.jenis_kelamin, wife?.bantuan], ['P', ['PKH']])
  assert.match(wife?.alamat ?? '', /RT 0*4 /)
})

test('a program’s plain file needs no answer, and its default is not kept as an officer’s word', async () => {
  for (const judul of ['Status', 'Keterangan', 'Status Penduduk', 'Kondisi Saat Ini']) {
    const { people, file } = familyWith(judul, ['hidup', 'Meninggal', 'hidup'])
    assert.equal((await desk.sendApi('register', file)).tahap, 'selesai', judul)
    assert.equal((await storedOf(people)).length, 2)
  }
  const numbered = (judul: string, code: string) =>
    desk.sendApi('register', familyWith(judul, ['1', code]).file)
  assert.equal((await numbered('Status Keberadaan', '2')).tahap, 'selesai')
  assert.equal((await numbered('Status Keberadaan', '4')).tahap, 'disusun')
  assert.equal((await numbered('Status Penduduk', '2')).tahap, 'disusun')
  const card = coded('SHDK', ['1', '3', '4'])
  const blind = familyWith('Ragam Disabilitas', ['netra'])
  for (const { file } of [card, blind]) assert.equal((await desk.send('register', file)).kode_keluar, 0)
  assert.deepEqual(await relationsOf(card.people), [1, 3, 4])
  assert.deepEqual((await storedOf(blind.people))[0]?.disabilitas, ['melihat'])
  assert.match(
    (await desk.sendPage('register', coded('SHDK', ['1', '3', '4']).file)).preview,
    /ditulis dengan angka/,
  )
  const next = familyWith('Ragam Disabilitas', ['2'])
  assert.match((await desk.sendPage('register', next.file)).preview, /ditebak sebagai Disabilitas/)
})

test('what an officer confirmed before there were questions is doubted at every door', async () => {
  const send = () => familyWith('Riwayat', ['hidup', 'pindah', 'hidup']).file
  await desk.sendPage('register', send(), { jawaban: { 'kolom.13': 'status_dasar' } })
  await desk.testDb.owner.query(
    `update susunan set isi = isi - 'dipastikan', layout = null, pintu = null where layout::text like '%Riwayat%'`,
  )
  assert.deepEqual(openOf((await desk.sendApi('register', send())).answer), ['kolom.13'])
  assert.match((await desk.sendPage('register', send())).preview, /Kolom "Riwayat"/)
})

test('the API names the parameter, takes the answer for the same import, and another answer as a new one', async () => {
  const { people, file } = familyWith('Status Biyung', ['meninggal', 'hidup', 'hidup'])
  const waiting = await desk.sendApi('register', file, { jawaban: { kolom_benar: 'ya' } })
  assert.deepEqual([waiting.tahap, openOf(waiting.answer)], ['disusun', ['kolom.13']])
  const { pertanyaan, kolom_berkas } = await waiting.progress()
  assert.deepEqual(kolom_berkas[13], {
    parameter: 'kolom.13',
    judul: 'Status Biyung',
    sebagai: '',
  })
  assert.deepEqual(
    pertanyaan[0].pilihan.map(({ nilai }: { nilai: string }) => nilai),
    ['status_dasar', '-'],
  )
  const send = (nilai: string) => desk.sendApi('register', file, { jawaban: { 'kolom.13': nilai, _: nilai } })
  const wrong = await send('status_dasar')
  assert.deepEqual([wrong.answer.impor_id, (await storedOf(people)).length], [waiting.answer.impor_id, 2])
  assert.equal((await send('status_dasar')).answer.impor_id, waiting.answer.impor_id)
  assert.notEqual((await send('-')).answer.impor_id, waiting.answer.impor_id)
  assert.equal((await storedOf(people)).length, 3)
})

test('numbers that make husbands of women hold a program’s file too, also under our own name', async () => {
  const { people, file } = coded('hubungan_keluarga', ['1', '2', '3'], 1)
  const { kode_keluar, text } = await desk.send('usulan', file)
  assert.equal(kode_keluar, 2)
  assert.match(text, /--kamus siak: .*\n[\s\S]*--kamus dtks: /)
  assert.equal((await desk.sendApi('usulan', file, { jawaban: { kamus: 'dtks' } })).tahap, 'selesai')
  assert.deepEqual(await relationsOf(people), [1, 3, 4])
})

test('the API chooses sheets and hidden rows, and asks again about an answer that it can’t use', async () => {
  const [one = [], two = []] = inventFamilies(2)
  const book = await xlsxOf({ 'RW 1': tableOf(one), 'RW 2': tableOf(two) }, ([, sheet]) => {
    if (sheet) sheet.getRow(4).hidden = true
  })
  const wrongs = [
    { lembar: 'RW 9' },
    { 'kolom.40': 'nik' },
    { 'kolom.3': 'nik' },
    { 'kolom.3': 'umur' },
    { kk_turun: 'mungkin' },
    { kode_desa: '3201011001' },
  ]
  for (const jawaban of wrongs) {
    const { tahap, answer } = await desk.sendApi('register', book, {
      jawaban: { ...jawaban, kolom_benar: 'ya' },
    })
    assert.deepEqual([tahap, openOf(answer)], ['disusun', Object.keys(jawaban)])
  }
  await desk.sendApi('register', book, { jawaban: { lembar: 'rw 2', tersembunyi: 'ya' } })
  assert.deepEqual(
    (await storedOf([...one, ...two])).map(({ nik }) => nik),
    two.map(({ nik }) => nik),
  )
})

test('the API confirms columns with other names, and names the village', async () => {
  const people = inventFamilies(1).flat()
  const file = csvOf(tableOf(people.map((one) => ({ 'No KTP': one.nik, Jeneng: one.nama_lengkap }))))
  assert.deepEqual(openOf((await desk.sendApi('register', file)).answer), ['kolom_benar', 'kode_desa'])
  const jawaban = { kolom_benar: 'ya', kode_desa: CILEUNYI_WETAN, 'kolom.1': 'nama_lengkap' }
  await desk.sendApi('register', file, { jawaban })
  assert.deepEqual(
    (await storedOf(people)).map(({ nama_lengkap, kode_desa }) => [nama_lengkap, kode_desa]),
    people.map(({ nama_lengkap }) => [nama_lengkap, CILEUNYI_WETAN]),
  )
})

test('a status that says nobody is gone raises no doubt, until a later file says it of somebody', async () => {
  const alive = await desk.sendPage('register', familyWith('X7', ['hidup', 'hidup', 'hidup']).file)
  assert.deepEqual([alive.asked, alive.tahap], [[], 'selesai'])
  const next = await desk.sendPage('register', familyWith('X7', ['hidup', 'meninggal', 'hidup']).file)
  assert.match(next.preview, /Kolom "X7"/)
  assert.match(next.preview, /Dibaca menurut susunan yang disimpan kantor Anda/)
})

test('a list that names the wife for PKH says who is paid', async () => {
  const { preview } = await desk.sendPage('register', familyWith('Penerima PKH', ['', 'ya']).file)
  assert.match(preview, /dibayarkan kepada kepala keluarga, walau berkas menyebut anggota lain/)
})
