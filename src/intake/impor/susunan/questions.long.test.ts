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

test('a page asks about each guessed column that can harm, with its effect, and stores nobody without the answer', async () => {
  const cases: [judul: string, cells: string[], effect: RegExp][] = [
    ['Status Akhir', ['Meninggal', 'Hidup', 'WAFAT'], /"Meninggal", "WAFAT" di sini membuat 2 orang/],
    ['Keberadaan', ['1', '4', '1'], /"4" di sini membuat 1 orang dianggap meninggal atau pergi/],
    ['Tgl Meninggal', ['', '2020-03-01'], /1 orang dianggap meninggal/],
    [
      'Penyandang Disabilitas',
      ['2', '0', '0'],
      /1 orang dicatat sebagai penyandang disabilitas: "2" menjadi melihat/,
    ],
    ['Jenis Cacat', ['', '', 'tuna rungu'], /"tuna rungu" menjadi mendengar/],
    ['Peringkat Kesejahteraan', ['7', '7', '3'], /3 baris mendapat desil\. 2 di antaranya desil 6 ke atas/],
  ]
  const everybody: Member[] = []
  for (const [judul, cells, effect] of cases) {
    const { people, file } = familyWith(judul, cells)
    const { asked, open, tahap, preview, text } = await desk.sendPage('register', file)
    assert.deepEqual([asked, open, tahap], [['kolom.13'], ['kolom.13'], 'disusun'], judul)
    assert.match(preview, effect)
    assert.match(text, /Belum dijawab: Apa isi kolom/)
    everybody.push(...people)
  }
  assert.deepEqual(await storedOf(everybody), [])
})

test('the file that waited is stored as it is answered, and the office is not asked again', async () => {
  const father = familyWith('Status Rama', ['meninggal', 'hidup', 'hidup'])
  const waiting = await desk.sendPage('register', father.file)
  assert.match(waiting.preview, /Ujang \w+ \(menunggu jawaban\)/)
  const answered = await desk.sendPage('register', father.file, { jawaban: { 'kolom.13': '-' } })
  assert.deepEqual([answered.impor_id, (await storedOf(father.people)).length], [waiting.impor_id, 3])

  const own = familyWith('Kabar', ['meninggal', 'hidup', 'hidup'])
  await desk.sendPage('register', own.file, { jawaban: { 'kolom.13': 'status_dasar' } })
  const next = familyWith('Kabar', ['hidup', 'pindah', 'hidup'])
  assert.deepEqual((await desk.sendPage('register', next.file)).asked, [])
  assert.equal((await storedOf([...own.people, ...next.people])).length, 4)
})

test('our own names are a known layout, but a count under "Disabilitas" among other counts is not ours', async () => {
  const own = familyWith('disabilitas', ['2'])
  assert.deepEqual((await desk.sendPage('register', own.file)).asked, [])
  assert.deepEqual((await storedOf(own.people))[0]?.disabilitas, ['melihat'])
  const carers = inventFamilies(1).flat()
  const counts = csvOf(tableOf(carers.map((one) => ({ ...one, Disabilitas: '1', Jompo: '2' }))))
  assert.deepEqual((await desk.sendPage('register', counts)).open, ['kolom.13'])
  assert.deepEqual(openOf((await desk.sendApi('usulan', counts)).answer), ['kolom.13'])
})

test('numbers for relations are asked with one family under each list', async () => {
  const { people, file } = coded('Hubungan', ['1', '2', '3'])
  const { open, preview } = await desk.sendPage('register', file)
  assert.deepEqual(open, ['kamus'])
  assert.match(
    preview,
    /Kartu Keluarga.* 4 orang tidak cocok.*Rukmini \w+ \(P, ±43 th\): 2 = suami .*DTKS.* 2 istri, 2 anak\. .*: 2 = istri Darsa [^:]*: 3 = anak/,
  )
  await desk.sendPage('register', file, { jawaban: { kamus: 'dtks' } })
  assert.deepEqual(await relationsOf(people), [1, 3, 4])
})

test('so they are when the officer picks the column by hand in a large file', async () => {
  const { people, file } = coded('b4k3', ['01', '02', '03'], 12)
  const picked = { 'kolom.12': 'hubungan_keluarga' }
  const first = await desk.sendPage('register', file, { jawaban: picked })
  assert.deepEqual([first.asked, first.open], [[], ['kamus']])
  await desk.sendPage('register', file, { jawaban: { ...picked, kamus: 'dtks' } })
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
  const { asked } = await desk.sendPage('register', csvOf(tableOf(rows)), { jawaban: { kamus: 'dtks' } })
  assert.deepEqual([asked, await relationsOf(people)], [['kamus'], [1, 3, 4]])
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
  assert.deepEqual((await desk.sendPage('register', coded('SHDK', ['1', '3', '4']).file)).open, ['kamus'])
  const next = familyWith('Ragam Disabilitas', ['2'])
  assert.deepEqual((await desk.sendPage('register', next.file)).open, ['kolom.13'])
})

test('what an officer confirmed in an earlier version holds for programs, and a page asks once', async () => {
  const send = () => familyWith('Riwayat', ['hidup', 'pindah', 'hidup']).file
  await desk.sendPage('register', send(), { jawaban: { 'kolom.13': 'status_dasar' } })
  await desk.testDb.owner.query(
    `update susunan set isi = isi - 'dipastikan', layout = null, pintu = null where layout::text like '%Riwayat%'`,
  )
  assert.equal((await desk.sendApi('register', send())).tahap, 'selesai')
  assert.deepEqual((await desk.sendPage('register', send())).open, ['kolom.13'])
})

test('the API names the parameter, takes the answer for the same import, and another answer as a new one', async () => {
  const { people, file } = familyWith('Status Biyung', ['meninggal', 'hidup', 'hidup'])
  const waiting = await desk.sendApi('register', file, { jawaban: { kolom_benar: 'ya' } })
  assert.deepEqual([waiting.tahap, openOf(waiting.answer)], ['disusun', ['kolom.13']])
  const { pertanyaan, kolom_berkas } = await waiting.progress()
  assert.deepEqual(kolom_berkas[13], {
    parameter: 'kolom.13',
    judul: 'Status Biyung',
    sebagai: 'status_dasar',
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

test('a status that says nobody is gone is not asked about, until a later file says it of somebody', async () => {
  const alive = await desk.sendPage('register', familyWith('X7', ['hidup', 'hidup', 'hidup']).file)
  assert.deepEqual([alive.asked, alive.tahap], [[], 'selesai'])
  const next = await desk.sendPage('register', familyWith('X7', ['hidup', 'meninggal', 'hidup']).file)
  assert.deepEqual(next.open, ['kolom.13'])
  assert.match(next.preview, /Dibaca menurut susunan yang disimpan kantor Anda/)
})

test('a list that names the wife for PKH says who is paid', async () => {
  const { preview } = await desk.sendPage('register', familyWith('Penerima PKH', ['', 'ya']).file)
  assert.match(preview, /dibayarkan kepada kepala keluarga, walau berkas menyebut anggota lain/)
})
