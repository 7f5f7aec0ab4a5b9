import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { textOf } from '../../../../../test/support/files/berkas-doors.ts'
import { GO_ON, createDesk } from '../../../../../test/support/files/berkas.ts'
import {
  CILEUNYI_WETAN,
  csvOf,
  inventFamilies,
  type Member,
  tableOf,
  xlsxOf,
} from '../../../../../test/support/aid/invented-lists.ts'
import { runAct } from '../../../../platform/audit/act.ts'
import { findAccount } from '../../account/account-store.ts'
import { getImpor } from '../../store/impor-store.ts'
import { footnoteOf } from '../../../../core/table/table-footnotes.ts'
import { programParameter } from '../values/received-programs.ts'
import { listInTurn } from '../../../../../test/support/turns.ts'

const desk = await createDesk()
after(() => desk.close())

const HEAD = ['No', 'Nama', 'NIK', 'No KK']
const VILLAGE = { kode_desa: CILEUNYI_WETAN }
const OPERATOR = { wilayah: CILEUNYI_WETAN }
const rowsOf = (people: readonly Member[]): string[][] =>
  people.map((one, n) => [`${n + 1}`, one.nama_lengkap, one.nik, one.no_kk])

async function storedOf(people: readonly Member[]) {
  const all = await desk.stored()
  return people.map((one) => all.find(({ nik }) => nik === one.nik))
}

/** A list with one family under each title. `heads` gives the stored head of each. */
function listUnder(titles: readonly string[][], above: string[][] = []) {
  const families = inventFamilies(titles.length)
  const rows = titles.flatMap((title, n) => [title, ...rowsOf(families[n] ?? [])])
  return {
    file: csvOf([...above, HEAD, ...rows]),
    heads: () => storedOf(families.flatMap((one) => one.slice(0, 1))),
  }
}

test('people under a title that takes them out are not proposed, by page or by command', async () => {
  const titles = [
    ['II. WAFAT'],
    ['B', 'Pindah domisili'],
    ['', 'Yang dicoret'],
    ['Tidak layak', '3 orang'],
    ['Keterangan: sudah meninggal'],
    ['2', '', 'Data kematian'],
  ]
  for (const [n, title] of titles.entries()) {
    const { file, heads } = listUnder([[], title, ['RT 02'], ['C. Usulan tambahan']])
    if (n % 2) assert.equal((await desk.send('usulan', file, OPERATOR)).kode_keluar, 2)
    const { text } = await (n % 2 ? desk.send : desk.sendPage)('usulan', file, {
      ...OPERATOR,
      jawaban: n % 2 ? GO_ON : {},
    })
    assert.deepEqual((await heads()).map(Boolean), [true, false, false, true], `${title}: ${text}`)
    assert.match(text, /6 orang di bawah baris 6: Menunggu/)
  }
})

const htmlOf = (people: readonly Member[]): string =>
  `<table>${[HEAD, ...rowsOf(people)].map((row) => `<tr><td>${row.join('<td>')}`).join('')}</table>`

test('a title between the tables of a web page takes its people out too', async () => {
  for (const send of [desk.send, desk.sendPage]) {
    const [living = [], dead = []] = inventFamilies(2)
    const page = `<h2>Usulan</h2>${htmlOf(living)}<h3>Data kematian</h3>${htmlOf(dead)}`
    await send('usulan', { name: 'daftar.xls', bytes: page }, { ...OPERATOR, jawaban: GO_ON })
    assert.deepEqual(
      [(await storedOf(living)).every(Boolean), (await storedOf(dead)).some(Boolean)],
      [true, false],
    )
  }
})

test('a first title above the head is about its own people only', async () => {
  for (const send of [desk.send, desk.sendPage]) {
    const { file, heads } = listUnder([[], ['B. Usulan baru']], [['A. Meninggal']])
    const { text } = await send('usulan', file, { ...OPERATOR, jawaban: { daftar: 'usulan', ...GO_ON } })
    assert.deepEqual((await heads()).map(Boolean), [false, true], text)
  }
})

test('a title of unknown meaning is pointed at, and is not kept after the check', async () => {
  const { file, heads } = listUnder([['Janda (suami meninggal)'], ['', 'Kata Pak Dulhamid punya mobil']])

  const { impor_id, preview } = await desk.sendPage('usulan', file, {
    ...OPERATOR,
    jawaban: { 'bagian.6': 'lewati' },
  })
  assert.match(preview, /3 orang di bawah baris 6 \("Kata Pak Dulhamid punya mobil"\): Diusulkan/)
  assert.deepEqual((await heads()).map(Boolean), [true, false])
  const kept = await runAct(desk.deps, await desk.officer('admin_kabkota'), async (act) =>
    findAccount(act, await getImpor(act, impor_id)),
  )
  assert.equal(kept?.rows.bagian_lain, 3)
  assert.doesNotMatch(JSON.stringify(kept), /Dulhamid/)
})

test('a programme holds for a file, a section or a sheet, and only once it is confirmed', async () => {
  const { file, heads } = listUnder(
    [[], ['Program Sembako'], ['Calon pengganti'], ['Graduasi']],
    [['KPM Program Keluarga Harapan']],
  )
  const aid = async () => (await heads()).map((one) => one?.bantuan.join())
  assert.match(
    (await desk.send('register', file, { jawaban: VILLAGE })).text,
    /Daftar apa ini\? Tampaknya: Penerima PKH/,
  )
  assert.deepEqual(await aid(), Array(4).fill(undefined))
  await desk.send('register', file, { jawaban: { ...VILLAGE, daftar: 'pkh', ...GO_ON } })
  assert.deepEqual(await aid(), ['PKH', 'BPNT', '', undefined])
  const [one = [], two = []] = inventFamilies()
  const book = await xlsxOf({ Warga: [HEAD, ...rowsOf(one)], 'BLT DD': [HEAD, ...rowsOf(two)] })
  const { asked } = await desk.sendPage('register', book, {
    jawaban: VILLAGE,
  })
  assert.deepEqual(asked, [])
  assert.deepEqual(
    (await storedOf([...one, ...two])).map((own) => own?.bantuan.length),
    [0, 0, 0, 1, 1, 1],
  )
})

test('a list of the dead makes nobody a resident, and a row’s own remark stands above its title', async () => {
  const people = inventFamilies(1).flat()
  const file = csvOf([
    ['Laporan kematian'],
    [...HEAD, 'Ket'],
    ...rowsOf(people).map((row, n) => [...row, n === 1 ? 'pindah ke Garut' : '']),
  ])
  await desk.send('register', file, { jawaban: VILLAGE })
  const { answer } = await desk.sendApi('register', file, {
    jawaban: { ...VILLAGE, daftar: 'meninggal', kolom_benar: 'ya' },
  })
  assert.deepEqual((await storedOf(people)).filter(Boolean), [])
  const { body } = await desk.doors.request(
    await desk.officer('admin_kabkota'),
    `/impor/${answer.impor_id}/hasil.csv`,
  )
  assert.deepEqual(body.match(/\w+(?="?\r?$)/gm)?.slice(1), ['meninggal', 'pindah', 'meninggal'])
})

test('a title gives its village; one that is not found takes nobody into the village above', async () => {
  for (const [titles, right] of [
    [
      ['1. DESA CIPAGALO', 'Dusun 2', 'Ds. Cileunyi Wetan Kec. Cileunyi', 'Desa Entahlah'],
      'Cipagalo,Cipagalo,Cileunyi Wetan,',
    ],
    [['CIPAGALO', 'II. Cileunyi Wetan'], 'Cipagalo,Cileunyi Wetan'],
    [['Desa : Cipagalo', 'Dihapus', 'Desa : Cileunyi Wetan'], 'Cipagalo,,Cileunyi Wetan'],
  ] as const) {
    const { file, heads } = listUnder(titles.map((title) => [title]))
    const { text } = await desk.sendPage('register', file)
    assert.equal(
      (await heads()).map((one) => one && desk.deps.wilayah.nama(one.kode_desa)).join(),
      right,
      text,
    )
  }
})

const FORMS: Record<string, (people: Member[]) => string[][]> = {
  'three strips': (people) => [
    ['Daftar warga'],
    [...HEAD, ...HEAD, ...HEAD],
    ...[0, 3].map((n) =>
      rowsOf(people)
        .slice(n, n + 3)
        .flat(),
    ),
  ],
  'NIK before the name': (people) => [
    ['NIK - Nama', 'No KK'],
    ...people.map((one) => [`${one.nik} - ${one.nama_lengkap}`, one.no_kk]),
  ],
  'NIK in brackets': (people) => [
    ['Nama', 'No KK'],
    ...people.map((one) => [`${one.nama_lengkap} (NIK: ${one.nik})`, one.no_kk]),
  ],
  'three in a cell': (people) => [
    ['No', 'Nama/KK/NIK'],
    ...people.map((one, n) => [`${n + 1}`, `${one.nama_lengkap}\n${one.no_kk}\n${one.nik}`]),
  ],
  'two numbers in a cell': (people) => [
    ['Nama', 'NIK / No. KK'],
    ...people.map((one) => [one.nama_lengkap, `${one.nik} / ${one.no_kk}`]),
  ],
  'a card without a label': (people) => [
    HEAD.slice(0, 3),
    ...rowsOf(people).flatMap((row, n) => [n % 3 ? [] : [row[3] ?? '', row[1] ?? ''], row.slice(0, 3)]),
  ],
  'a card in a sentence': (people) => [
    HEAD.slice(0, 3),
    ...rowsOf(people).flatMap((row, n) => [n % 3 ? [] : [`Keluarga ${row[1]} (${row[3]})`], row.slice(0, 3)]),
  ],
}

for (const [name, write] of Object.entries(FORMS))
  test(`${name}: everybody has their name, NIK and card`, async () => {
    const people = inventFamilies().flat()
    const { text } = await desk.sendPage('register', csvOf(write(people)), { jawaban: VILLAGE })
    assert.deepEqual(
      (await storedOf(people)).map((one) => [one?.nama_lengkap, one?.no_kk]),
      people.map((one) => [one.nama_lengkap, one.no_kk]),
      text,
    )
  })

test('names alone are no titles, and a parent’s NIK in a shared cell is not the child’s', async () => {
  const names = ['A. Rahman', 'Susulawati', 'Wafat Hidayat']
  await desk.send('usulan', csvOf([['nama_lengkap', 'alamat'], ...names.map((nama) => [nama, ''])]), OPERATOR)
  await desk.send(
    'usulan',
    csvOf([
      ['Nama Anak', 'Nama Ayah / NIK', 'Alamat'],
      ['Zaki', 'Karta / 3204050101600001', 'Gang 1'],
    ]),
    { ...OPERATOR, jawaban: { 'kolom.0': 'nama_lengkap' } },
  )
  const withoutNik = (await desk.stored()).filter(({ nik }) => nik === null)
  assert.deepEqual(
    withoutNik.map((one) => one.nama_lengkap),
    [...names, 'Zaki'],
  )
})

test('a second column of NIKs that is no strip holds its row', async () => {
  const [one = [], two = []] = rowsOf(inventFamilies(1).flat())
  const { preview } = await desk.sendPage(
    'usulan',
    csvOf([
      [...HEAD, 'Nama', 'NIK'],
      [...one, ...two.slice(1, 3)],
    ]),
    OPERATOR,
  )
  assert.match(preview, / 2 Perlu dilihat/)
})

test('labels that stand once under the head give each family its card and address', async () => {
  const families = inventFamilies()
  const rows = families.flatMap((family, n) => [
    [family[0]?.no_kk ?? '', '', 'Ujang', '', `GANG ${n} RT/RW : 002/001 DUSUN : -`],
    ...rowsOf(family).map((row) => row.slice(0, 3)),
  ])
  const labels = ['No. KK :', '', 'Nama Kepala Keluarga :', 'Tgl Cetak :', 'Alamat :']
  await desk.sendPage('register', csvOf([[...HEAD.slice(0, 3), 'JK', 'Agama'], labels, ...rows]), {
    jawaban: VILLAGE,
  })
  assert.deepEqual(
    (await storedOf(families.flat())).map((one) => [one?.no_kk, one?.alamat]),
    families.flatMap((family, n) => family.map((one) => [one.no_kk, `GANG ${n} RT 002 RW 001`])),
  )
})

test('a filler joins no families, nor does any card with many heads', async () => {
  for (const no_kk of ['3204059999999999', '1234567890123456', '3204050101010001']) {
    const people = inventFamilies(3)
      .flat()
      .map((one) => ({ ...one, no_kk, nama_ibu_kandung: '' }))
    await desk.sendPage('register', csvOf(tableOf(people)))
    assert.deepEqual(
      (await storedOf(people)).map((one) => [one?.no_kk, one?.keluarga.length]),
      people.map(() => [null, 3]),
    )
  }
})

test('a NIK turns only its own date', async () => {
  const people = inventFamilies().flat()
  const dates = ['02/21/1978', '05/07/1983', '03/11/2004', '02/21/1978', '06/08/1983', '25/12/2004']
  const { text } = await desk.sendPage(
    'register',
    csvOf([[...HEAD, 'Tgl Lahir'], ...rowsOf(people).map((row, n) => [...row, dates[n] ?? ''])]),
    { jawaban: VILLAGE },
  )
  assert.deepEqual(
    (await storedOf(people)).map((one) => one?.tanggal_lahir),
    ['1978-02-21', '1983-05-07', '2004-11-03', '1978-02-21', '1983-06-08', null],
  )
  assert.match(text, /25\/12\/2004/)
})

test('a village’s list of recipients waits for the administrator, who goes on without the file being sent again', async () => {
  const { file, heads } = listUnder([[]], [['Daftar penerima PKH']])
  const sent = await desk.sendPage('usulan', file, { ...OPERATOR, jawaban: { daftar: 'penerima' } })
  assert.deepEqual([sent.asked, sent.tahap, await heads()], [['daftar'], 'disusun', [undefined]])
  assert.match(sent.text, /menunggu admin/)
  const [admin, at] = [await desk.officer('admin_kabkota'), `/petugas/impor/${sent.impor_id}`]
  const post = (url: string, payload = 'a=1', who = admin) =>
    desk.doors.request(who, url, { type: 'application/x-www-form-urlencoded', payload })
  assert.match(textOf((await desk.doors.request(admin, at)).body), /Lanjutkan berkas ini/)
  const next = String((await post(`${at}/teruskan`)).headers.location)

  await desk.doors.finish(admin, String((await post(next)).headers.location).slice(-36))
  assert.deepEqual(
    (await heads()).map((one) => [one?.kode_desa, one?.bantuan, one?.usulan]),
    [[CILEUNYI_WETAN, ['PKH'], []]],
  )
  const own = await desk.sendPage('usulan', listUnder([[]], [['Daftar penerima PKH']]).file, OPERATOR)
  assert.equal(
    (await post(`/petugas/impor/${own.impor_id}/teruskan`)).statusCode,
    404,
    'only its sender passes a file on',
  )
})

test('the preview marks whom a preselected answer holds back, and the result does not call them gone', async () => {
  for (const door of ['usulan', 'register'] as const) {
    const [one = [], two = []] = inventFamilies()
    const book = await xlsxOf({ Satu: tableOf(one), Dua: [['DAFTAR TUNGGU'], ...tableOf(two)] })
    const { preview, text } = await desk.sendPage(door, book)
    const isMarked = (person: Member): boolean => preview.includes(`${person.nama_lengkap} (tidak disimpan)`)
    assert.deepEqual([one.some(isMarked), two.every(isMarked)], [false, true])
    assert.deepEqual((await storedOf(two)).filter(Boolean), [])
    assert.doesNotMatch(text, /menyebut meninggal/)
  }
})

test('known columns let no title, name of a sheet or footnote pass unseen', async () => {
  const text = 'Mengundurkan diri'
  const table = (): string[][] => tableOf(inventFamilies(1).flat())
  const files = [
    csvOf([[`${text} semua`], ...table()]),
    await xlsxOf({ [text]: table() }),
    csvOf([...table(), [`${text} sejak kemarin:`]]),
    csvOf(table().toSpliced(2, 0, [`RT 02 ${text}`])),
  ]
  for (const file of files)
    assert.match((await desk.sendPage('usulan', file, OPERATOR)).preview, /Mengundurkan diri/)
  assert.deepEqual((await desk.sendPage('usulan', await xlsxOf({ Sheet1: table() }), OPERATOR)).asked, [])
})

/** One person under a head of two rows. A heading in small letters is a guarantor's. */
function listBeside(groups: string, head: string) {
  const people = inventFamilies(1).flat().slice(0, 1)
  const rows = people.map(({ nik, nama_lengkap, tanggal_lahir }) => {
    const own: Record<string, string> = { NIK: nik, Nama: nama_lengkap, 'Tgl Lahir': tanggal_lahir }
    const other: Record<string, string> = {
      nik: '3204050101600001',
      pekerjaan: 'PNS',
      disabilitas: 'Tuna netra',
      'no hp': '081200000001',
      'no hp pendata': '081200000002',
    }
    return head.split(';').map((judul) => own[judul] ?? other[judul.toLowerCase()] ?? 'Tohir')
  })
  return { people, file: csvOf([groups.split(';'), head.split(';'), ...rows]) }
}

const HEADS_BESIDE = [
  ['Data Warga;;Penanggung Jawab', 'NIK;Nama;nama;pekerjaan;disabilitas'],
  [';;Penjamin', 'NIK;Nama;pekerjaan;nama'],
  [';;Penjamin', 'NIK;Nama;nama;no hp'],
  ['', 'NIK;Nama;no hp pendata'],
  [';;Ayah', 'NIK;Nama;pekerjaan'],
  ['Pengampu;;Warga', 'nama;pekerjaan;Nama;NIK'],
  ['Wali', 'nama;nik;pekerjaan;Nama;NIK'],
  ['', 'Nama;NIK;nama;agama;pekerjaan'],
  [';;Wali', 'Nama;NIK;nama;Tgl Lahir;Pekerjaan'],
  [';DATA WALI', 'Nama;NIK;Pekerjaan'],
  ['', 'Nama;NIK;Nama;Pekerjaan'],
  ['', 'NIK;Nama;Nama KK;Pekerjaan'],
] as const

for (const [n, [groups, head]] of HEADS_BESIDE.entries())
  test(`"${groups}" over "${head}": a person gets only their own columns`, async () => {
    for (const send of listInTurn(n, [desk.send, desk.sendPage])) {
      const { people, file } = listBeside(groups, head)
      const { text } = await send('register', file, { jawaban: { ...VILLAGE, nik_lain: 'lewati' } })
      const [one] = await storedOf(people)
      assert.deepEqual(
        [one?.nama_lengkap, Boolean(one?.pekerjaan), one?.disabilitas ?? one?.telepon ?? null],
        [people[0]?.nama_lengkap, head.includes('Pekerjaan'), null],
        text,
      )
    }
  })

test('a sheet reads no fact or address beside anybody else’s name, and says so', async () => {
  for (const [groups, head, places] of [
    ['', 'NIK;Nama;nama penjamin;alamat;pekerjaan;disabilitas', [3, 4, 5]],
    ['', 'nama suami;alamat;pekerjaan;Nama;NIK', [1, 2]],
    ['', 'nama majikan;pekerjaan;NIK;Nama;Alamat', [1]],
    ['', 'nama majikan;nik;pekerjaan;Nama;NIK', [2]],
    ['', 'NIK;Nama;alamat wali', [2]],
    [';;Penjamin', 'NIK;Nama;nama;dusun', [3]],
    ['', 'NIK;Nama;Alamat;nama wali', []],
  ] as const) {
    const { fields, preview } = await desk.sendPage('register', listBeside(groups, head).file)
    assert.deepEqual(
      [places.filter((n) => fields[`kolom.${n}`]), preview.split(/tidak dibaca\. Bila|Baca "/).length - 1],
      [[], places.length],
      head,
    )
  }
})

/** Three numbered people, of whom the second has `beside` behind the name. In `notes`, NAMA is that name. */
function listNoted(beside: string, notes: readonly string[]) {
  const people = inventFamilies(1).flat()
  const { nama_lengkap = '' } = people[1] ?? {}
  const rows = rowsOf(people).map((row, n) => (n === 1 ? row.with(1, nama_lengkap + beside) : row))
  const below = notes.map((note) => [note.replace('NAMA', nama_lengkap)])
  return { people, nama_lengkap, file: csvOf([HEAD, ...rows, [], ...below]) }
}

/** The parameters of a sheet's notes. It stores nothing. */
async function listNotes(file: ReturnType<typeof csvOf>): Promise<string[]> {
  const { fields } = await desk.sendPage('usulan', file, { ...OPERATOR, jawaban: { tampilkan: 'ya' } })
  return Object.keys(fields).filter((one) => one.startsWith('saring.kaki'))
}

test('a bracket or a note that refuses its row holds it, and any other can leave it out', async () => {
  for (const [said = '', beside = '', ...notes] of [
    ['', ' (sudah mampu)'],
    ['', ' - batal'],
    ['', '', 'Catatan: nomor 2 dicoret sejak 3 Mei'],
    ['tidak', '', 'NAMA punya mobil'],
    ['', '', 'NB:', '1. NAMA mundur'],
  ]) {
    const { people, file } = listNoted(beside, notes)
    await desk.sendPage('usulan', file, {
      ...OPERATOR,
      jawaban: said ? { [(await listNotes(file)).join()]: said } : {},
    })
    assert.deepEqual((await storedOf(people)).map(Boolean), [true, false, true], beside + notes)
  }
})

test('a note that names nobody is told, holds nobody, and its people can be chosen; a signature is no note', async () => {
  const ask = async (file: ReturnType<typeof csvOf>, said = {}): Promise<boolean> => {
    const sent = await desk.sendApi('usulan', file, {
      ...OPERATOR,
      jawaban: { kolom_benar: 'ya', daftar: 'usulan', ...said },
    })
    assert.equal(sent.tahap, 'selesai')
    return sent.answer.peringatan.join().includes('Ada catatan tentang orangnya')
  }
  const signed = listNoted('', ['Jumlah 3 orang', 'Bandung, 2 Mei 2026', 'Ketua RT 2', 'NAMA'])
  assert.deepEqual(
    [await ask(signed.file), await ask(listNoted('', ['NB: yang terakhir mundur']).file)],
    [false, true],
  )
  const { people, file } = listNoted('', ['NB: yang terakhir mundur'])
  const note = footnoteOf('NB: yang terakhir mundur', 'catatan').parameter
  const jawaban = { daftar: 'usulan', [note]: 'tiap' }

  assert.equal(await ask(file, { ...jawaban, [`${note}.0.2`]: 'ya', [`${note}.0.4`]: 'tidak' }), false)
  assert.deepEqual((await storedOf(people)).map(Boolean), [true, true, false])
})

test('a remark beside a name is not stored as a part of it, and a nickname is', async () => {
  for (const [beside = '', said = '', kept] of [
    [' (batal)', 'ya', ''],
    [' - punya warung', 'bukan_nama', ''],
    [' (Enok)', 'ya', ' (Enok)'],
  ]) {
    const { people, nama_lengkap, file } = listNoted(beside, [])
    await desk.send('usulan', file, { ...OPERATOR, jawaban: { [(await listNotes(file)).join()]: said } })
    assert.equal((await storedOf(people))[1]?.nama_lengkap, nama_lengkap + kept)
  }
})

test('a note under a long list finds its person, who can be left out', async () => {
  const people = inventFamilies(1).flat()
  const spare = Array.from({ length: 1_000 }, (_, n) => [String(n + 4)])
  const file = csvOf([HEAD, ...rowsOf(people), ...spare, [`${people[1]?.nama_lengkap} punya mobil`]])
  const { preview } = await desk.sendPage('usulan', file, {
    ...OPERATOR,
    jawaban: { 'rentang.0.3.3.ikut': 'tidak' },
  })
  assert.match(preview, /Ada catatan tentang orangnya: "[^"]*punya mobil/)
  assert.deepEqual((await storedOf(people)).map(Boolean), [true, false, true])
})

test('decile and dwelling in a row with a replacement are filled in as the first person’s', async () => {
  const pair = inventFamilies(2).flatMap(([head]) => [head?.nik ?? '', head?.nama_lengkap ?? ''])
  const file = csvOf([
    ['desil', 'lantai', 'NIK', 'Nama', 'NIK Pengganti', 'Nama Pengganti'],
    ['1', 'tanah', ...pair],
  ])
  const jawaban = { ...VILLAGE, daftar: 'pkh', 'saring.4': 'ambil.2.5' }
  const { text } = await desk.sendPage('register', file, { jawaban: { ...jawaban, tampilkan: 'ya' } })
  assert.equal(text.match(/Milik [^"]*"NIK"/g)?.length, 2, text)
})

test('one column of programmes gives each family its own, and an unknown name can be given one', async () => {
  const cells = ['PKH', 'Sembako / PKH', '-', 'bukan PKH/BPNT', 'KIS']
  const people = inventFamilies(cells.length).flatMap((family) => family.slice(0, 1))
  const file = csvOf(tableOf(people.map((one, n) => ({ ...one, 'JENIS BANSOS': cells[n] }))))
  const { preview } = await desk.sendPage('register', file, {
    isi: 'penerima',
    jawaban: { [programParameter(13, 'KIS')]: 'pbi' },
  })
  assert.match(preview, /belum dikenal: "bukan PKH\/BPNT", "KIS"/)
  const stored = await storedOf(people)
  assert.deepEqual(
    stored.map((one) => one?.bantuan.toSorted().join()),
    ['PKH', 'BPNT,PKH', '', '', 'PBI'],
  )
})

test('a shared column of days kills nobody who moved or came, and a second reading replaces the first one’s deaths', async () => {
  const people = inventFamilies(3).flatMap((family) => family.slice(0, 1))
  await desk.send('register', csvOf(tableOf(people)), { tanggal: '2026-10-01' })
  const titles = ['A. MENINGGAL', 'B. PINDAH KELUAR', 'C. SUSULAN']
  const rows = people.flatMap((one, n) => [[titles[n] ?? ''], ['1', one.nama_lengkap, one.nik, '18/10/2026']])
  const file = csvOf([['No', 'Nama', 'NIK', 'Hari'], ...rows])
  for (const second of ['meninggal', 'pindah']) {
    const sections = { 'bagian.2': 'meninggal', 'bagian.4': second, 'bagian.6': 'biasa' }
    const jawaban = { ...VILLAGE, ...sections, kolom_benar: 'ya', 'kolom.3': 'tanggal_meninggal' }
    const { text } = await desk.send('register', file, { jawaban })
    const work = await desk.testDb.owner.query(
      `select hal from impor_beda join individu using (individu_id, kode_kabkota)
       where nama_lengkap = any ($1) and tenggat is not null and pengganti_id is null order by baris`,
      [people.map((one) => one.nama_lengkap)],
    )
    assert.deepEqual(
      work.rows.map(({ hal }) => hal),
      ['meninggal', second],
      text,
    )
  }
})

test('many nicknames share a field', async () => {
  const rows = rowsOf(inventFamilies(10).flat()).map((row, n) => row.with(1, `${row[1]} (Ujang ${n})`))
  assert.equal((await listNotes(csvOf([HEAD, ...rows]))).length, 11)
})
