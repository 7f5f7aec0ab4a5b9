import assert from 'node:assert/strict'
import { test } from 'node:test'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { sourceOf } from '../../../platform/lib/formats/table/table-file.ts'
import { layOut } from '../read/layout/lay-out.ts'
import { proposeSusunan } from './propose-susunan.ts'
import { isOpenQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { readUnregistered } from '../sheet/read-sheet.ts'
import { askSheet } from './answer-program.ts'
import { askAlike } from './ask-unread.ts'

const wilayah = loadWilayah()
const BOGOR = { kode_wilayah: '3201', tanggal: '2026-11-21', tujuan: 'usulan' } as const

async function see(text: string, tujuan: 'usulan' | 'register' = 'usulan') {
  const plan = await proposeSusunan(sourceOf(Buffer.from(text)), { ...BOGOR, tujuan, wilayah, kamus: 'siak' })
  assert.ok(plan)
  const people = plan.families.flatMap((family) => family.people).slice(0, 2)
  const fact = (name: string) =>
    people.map(({ facts }) => facts.find(([one]) => one === name)?.[1] || undefined)
  return {
    ...plan,
    ...BOGOR,
    tujuan,
    wilayah,
    isUnsure: plan.susunan.ragu,
    clues: plan.guess.clues,
    fact,
    names: people.map(({ nama }) => nama),
  }
}

const DTKS = `no|kabupaten_kota|kecamatan|desa_kelurahan|kode_kelurahan|nomor_kk|nomor_nik|nama|tanggal_lahir|jenis_kelamin|hubungan_keluarga
1|KAB. BOGOR|CIBINONG|PONDOK RAJEG|3201210001|3201010101100001|3201014107800001|SITI AMINAH|1980-07-01|2|1
2|KAB. BOGOR|CIBINONG|PONDOK RAJEG|3201210001|3201010101100001|3201010203010002|BUDI|2001-03-02|1|3
3|KAB. BOGOR|CIBINONG|KARADENAN|3201210002|3201010101100002|3201010203010003|JOKO|2001-03-02|1|3
4|KAB. BOGOR|CIBINONG|KARADENAN|3201210002|3201010101100002|3201010203020003|JONO|2002-03-02|1|3
`

test('an old DTKS export: villages by their names, since the codes are those of the statistics office; sons are no wives', async () => {
  const { fact, names, isUnsure, kamus, susunan } = await see(DTKS)
  assert.deepEqual(names, ['SITI AMINAH', 'BUDI'])
  assert.deepEqual(fact('Desa'), ['Pondok Rajeg, Cibinong', 'Pondok Rajeg, Cibinong'])
  assert.deepEqual(fact('Hubungan'), ['kepala keluarga', 'anak'])
  assert.ok(isUnsure)
  assert.equal(kamus, 'dtks')
  assert.ok(!susunan.kolom.includes('kode_desa'))
})

const PRINTED = `Desa : Pondok Rajeg,,,
DATA PENDUDUK,,,
No,No. KK,NIK,Nama,Tanggal Lahir,Hub. Keluarga,Nama Ayah,Nama Ibu
1,3201010101100001,3201014107800001,SITI AMINAH,01 Juli 1980,KEPALA KELUARGA,SUTO,KARSIH
2,3201010101100001,3201010203010002,BUDI,02 Maret 2001,ANAK,SUTO,SITI AMINAH
`

test('a list printed by OpenSID: titles above it, months by name, and the father is nobody’s mother', async () => {
  const { fact, susunan } = await see(PRINTED)
  assert.deepEqual(fact('Lahir'), ['1 Juli 1980', '2 Maret 2001'])
  assert.deepEqual(fact('Ibu kandung'), ['KARSIH', 'SITI AMINAH'])
  assert.equal(susunan.baris_judul, 3)
})

test('columns without a useful name are recognised by what stands in them, but never whose name it is', async () => {
  const { susunan, clues } = await see(`a;b;c;d;e
3201010101100001;3201014107800001;SITI;P;01/07/1980
3201010101100001;3201010203010002;BUDI;L;02/03/2001
3201010101100001;3201010405020002;TONO;L;04/05/2002
3201010101100001;3201014605040002;RINI;P;06/05/2004
`)
  assert.deepEqual(susunan.kolom, ['no_kk', 'nik', '', 'jenis_kelamin', 'tanggal_lahir'])
  assert.ok(clues.every((how) => how === 'isi' || how === ''))
})

test('the order of day and month follows from days above 12 or from the NIKs; without either, the day comes first', async () => {
  const born = (nik: string, ...days: string[]) =>
    see(`nik;nama_lengkap;tanggal_lahir\n${days.map((day) => `${nik};SITI;${day}\n`).join('')}`)
  assert.ok((await born('', '12/31/1980')).susunan.bulan_dulu)
  assert.ok(!(await born('', '31/12/1980')).susunan.bulan_dulu)
  assert.ok((await born('3201010107730145', '07/01/1973')).susunan.bulan_dulu)
  assert.ok(!(await born('3201010701730145', '07/01/1973')).susunan.bulan_dulu)
  const { susunan, isUnsure } = await born('', '07/01/1973')
  assert.deepEqual([susunan.bulan_dulu, isUnsure], [false, false])
})

test('villages and family numbers are found by their cells', async () => {
  const { susunan } = await see(`Nama,Hubungan,Wilayah,Kelompok
SITI,kepala keluarga,Karadenan,A1
BUDI,anak,Karadenan,A1
JOKO,kepala keluarga,Pondok Rajeg,A2
`)
  assert.deepEqual(susunan.kolom.slice(2), ['nama_desa', 'id_keluarga'])
})

test('a file with our own names is clear, whatever else it has', async () => {
  const { isUnsure } = await see('Catatan;NIK;Nama Lengkap;Kode Desa\nx;1;SITI;3201011001\n')
  assert.ok(!isUnsure)
})

test('a list without a head loses nobody: its first row is a person', async () => {
  const { account, isUnsure } = await see(
    ['4107800001;SITI;P', '0203010002;BUDI;L', '4605040002;RINI;P'].map((row) => `320101${row}\n`).join(''),
  )
  assert.deepEqual([account.rows, isUnsure], [{ isi: 3 }, true])
})

test('"Status" is being alive or being married, as its cells say', async () => {
  const kolomOf = async (...cells: string[]) =>
    (await see(`nik;nama_lengkap;Status\n${cells.map((cell) => `;SITI;${cell}\n`).join('')}`)).susunan
      .kolom[2]
  assert.equal(await kolomOf('Hidup', 'Mati', 'entah'), 'status_dasar')
  assert.equal(await kolomOf('Kawin', 'Cerai Mati', 'Belum Kawin'), 'status_kawin')
})

const [SITI, BUDI] = ['3201014107800001', '3201010203010002']

test('a birth in three columns is read where a heading or the NIKs say whose it is', async () => {
  const files = [
    `NIK,Nama,Lahir,,\n,,Tgl,Bln,Thn\n(1),(2),(4),(5),(7)\n${SITI},Siti,1,7,1980\n${BUDI},Budi,2,3,2001`,
    `NIK,Nama,Tanggal Lahir,,,JK\n,,Tgl,Bln,Thn,\n${SITI},Siti,1,7,1980,P\n${BUDI},Budi,2,3,2001,L`,
    `NIK,Nama,TGL,BLN,THN\n${SITI},Siti,1,Juli,80\n${BUDI},Budi,02,Mar,01`,
    `Nama,JK,Tanggal Lahir,Bulan Lahir,Tahun Lahir\nSiti,P,1,7,1980\nBudi,L,2,3,2001`,
    `Nama,JK,Tahun lhr,Bulan lhr,Tgl lhr\nSiti,P,1980,7,1\nBudi,L,2001,3,2`,
    `Nama,JK,Tanggal Lahir,,\nSiti,P,1,7,1980\nBudi,L,2,3,2001`,
  ]
  for (const file of files)
    assert.deepEqual((await see(file)).fact('Lahir'), ['1 Juli 1980', '2 Maret 2001'], file)
  const old = await see('Nama,JK,Tgl Lahir,Bln,Thn\nSiti,P,1,7,1980\nKarta,L,-,-,1941')
  assert.match(old.fact('Lahir')[1] ?? '', /^\D*1941\D*$/)
  const visit = await see(`NIK,Nama,Tgl,Bln,Thn\n${SITI},Siti,5,10,2026\n${BUDI},Budi,6,10,2026`)
  assert.deepEqual(visit.fact('Lahir'), [undefined, undefined])
})

test('relations and disabilities are found under a village’s own headings, and counts say nothing about the head', async () => {
  const kolomOf = async (file: string) => (await see(file)).susunan.kolom.slice(2)
  assert.deepEqual(
    await kolomOf(`NIK,Nama,Kd Hub KRT,Difabel?,Anggota cacat\n${SITI},Siti,01,tuna rungu,ya`),
    ['hubungan_keluarga', 'disabilitas', ''],
  )
  const families = `Nama Kepala Keluarga,No KK,NIK KK,L,P\nSiti,3201010101100001,${SITI},1,2\nBudi,3201010101100002,${BUDI},1,0`
  assert.deepEqual(await kolomOf(families), ['nik', '', ''])
  assert.deepEqual(await kolomOf('Nama,Alamat,L,P\nSiti,Gang Waru,,46\nBudi,Gang Waru,25,'), [
    'laki_laki',
    'perempuan',
  ])
})

test('a list of NIKs under an unknown heading, or none, is offered with all its rows', async () => {
  for (const head of ['Identitas penerima\n', ''])
    assert.equal((await see(`${head}${SITI}\n${BUDI}\n`)).account.rows.isi, 2)
})

test('an aid that another column calls ended is asked, and gives nothing meanwhile', async () => {
  const file = `NIK,Nama,PKH,Status PKH\n${SITI},Siti,Ya,NON AKTIF\n${BUDI},Budi,Ya,AKTIF`
  const { fact, account } = await see(file, 'register')
  assert.deepEqual(fact('Menerima'), [undefined, 'PKH'])
  assert.equal(account.words[0]?.kata, 'Ya, tetapi NON AKTIF')
})

/** What the columns behind NIK and name are read as; with a `?` what a page offers for them. */
async function readBehind(headings: string, first: string, second: string): Promise<string> {
  const file = `NIK;Nama;${headings}\n${SITI};Siti;${first}\n${BUDI};Budi;${second}\n;Rini;${second}\n`
  const plan = await see(file, 'register')
  const questions = askAlike(plan)
  const offered = (n: number) =>
    questions.find(({ parameter }) => parameter === `kolom.${n}`)?.pilihan[0]?.nilai
  return plan.susunan.kolom
    .map((one, n) => (offered(n) ? `${offered(n)}?` : one))
    .slice(2)
    .join()
}

test('a name within a longer heading is read, and is asked where other words or only the cells speak', async () => {
  const cases = [
    ['KODE JENIS DISABILITAS', 'DISNTRA', '', 'disabilitas'],
    ['Bansos Sembako', 'Ya', 'Tidak', 'bpnt'],
    ['501a. Apakah keluarga menerima Program PKH? (1. Ya 2. Tidak)', 'Ya', 'Tidak', 'pkh'],
    ['Kepesertaan PBI-JK saat ini', '1', '0', 'pbi'],
    ['412. Pendidikan tertinggi yang ditamatkan', 'SD', 'SMP', 'pendidikan'],
    ['IV.4.6 Tanggal lahir anggota keluarga', '1980-07-01', '2001-03-02', 'tanggal_lahir'],
    ['306a. Sumber air minum utama yang digunakan', 'Air isi ulang', 'Leding', 'air'],
    ['Ketunaan', 'A. Netra', '', 'disabilitas'],
    ['412. Pendidikan tertinggi', '3', '4', 'pendidikan?'],
    ['Tidak menerima PKH', 'Ya', '', 'pkh?'],
    ['Pernah dapat BLT DD', 'v', '', 'blt_desa?'],
    ['Dapat PKH/BPNT', 'Ya', '', 'pkh?'],
    ['Jenis Bansos', 'PKH', '', 'pkh?'],
    ['Bantuan yang diterima', 'Sembako', '-', 'bpnt?'],
    ['Hambatan', 'tuli', 'tidak ada', 'disabilitas?'],
    ['Ijazah', 'SD', 'SMA', 'pendidikan?'],
    ['Kegiatan sehari-hari', 'Petani', 'Wiraswasta', 'pekerjaan?'],
    ['Air Bersih', 'Ada', 'Ada', ''],
    ['Status BPJS', 'Aktif', 'Aktif', ''],
    ['Jumlah Disabilitas', '1', '0', ''],
    ['Pendamping PKH', 'Karta', 'Karta', ''],
  ] as const
  const read = []
  for (const [judul, first, second] of cases)
    read.push([judul, first, second, await readBehind(judul, first, second)])
  assert.deepEqual(read, cases)
})

test('a relative’s columns are not the person’s', async () => {
  const cases = [
    ['Status Ayah', 'meninggal', ''],
    ['TTL Suami', 'Bogor, 01-07-1970', ''],
    ['pendidikanIbu', 'SD', ''],
    ['Disabilitas Pasangan', 'netra', ''],
    ['JK Wali', 'L', ''],
    ['Data Orang Tua;\n;;Nama;Pekerjaan', 'Karta;Petani', ','],
    ['Nama Ayah;Pekerjaan;Nama Ibu;Pekerjaan', 'Karta;Petani;Sri;Pedagang', ',,nama_ibu_kandung,'],
    ['Pekerjaan;Nama Wali;Pekerjaan', 'Petani;Karta;Pedagang', 'pekerjaan,,'],
    ['Nama Ayah;Pekerjaan', 'Karta;Petani', ',pekerjaan?'],
    ['Nama Ibu;Pekerjaan', 'Sri;Petani', 'nama_ibu_kandung,pekerjaan'],
  ] as const
  const read = []
  for (const [judul, cells] of cases) read.push([judul, cells, await readBehind(judul, cells, cells)])
  assert.deepEqual(read, cases)
})

test('a stored import keeps the head that was guessed for it', async () => {
  const text = 'Pendataan,:,2026\nOrang,Nomor,Asal,Kerja\nSiti,3201014107800001,Bogor,tani\n'
  const { susunan } = await see(text)
  const { sheets } = await layOut(sourceOf(Buffer.from(text)), { ...susunan, baris_judul: 1 })
  assert.deepEqual([susunan.baris_judul, sheets[0]?.head?.baris], [2, 1])
})

test('a title holds its dead back in any column of running numbers, and beside a filled one', async () => {
  const rows = [
    'No,NIK,Nama,JK,Cek',
    '1,3201014107800001,Siti,P,ok',
    'B. Meninggal,,,,ok',
    '1,3201010203010002,Budi,L,ok',
  ]
  const turned = rows.map((row) => row.split(',').slice(0, -1).toReversed().join())
  for (const lines of [rows, turned]) {
    const people = (await see(lines.join('\n'))).families.flatMap((family) => family.people)
    assert.deepEqual(
      people.map(({ nama, isResident }) => `${nama} ${isResident}`),
      ['Siti true', 'Budi false'],
    )
  }
})

test('a programme’s title right under the head is a section, and names no column', async () => {
  for (const head of ['No;NIK;Nama', 'No;KTP;Nama kpm'])
    for (const title of ['A. Penerima Sembako', 'Sembako', 'II. BPNT']) {
      const { susunan, account } = await see(
        `DAFTAR\nTAHUN 2026\n${head}\n${title}\n1;3201014107800001;Siti Aminah\n`,
        'register',
      )
      assert.deepEqual([susunan.kolom[0], account.doubts?.sections?.[0]?.subject], ['', 'bpnt'], title)
    }
})

test('a title without people holds nobody back, and one at the foot of a page holds on the next', async () => {
  const meaningsOf = async (...titles: string[]) => {
    const { account } = await see(
      ['DAFTAR WARGA', 'No,NIK,Nama', ...titles, '1,3201014107800001,SITI'].join('\n'),
    )
    return account.doubts?.sections?.map(({ meaning }) => meaning)
  }
  assert.deepEqual(await meaningsOf('A. Meninggal', 'B. Susulan'), ['biasa'])
  assert.deepEqual(await meaningsOf('A. Meninggal', 'DAFTAR WARGA', 'No,NIK,Nama'), ['tunggu'])
})

test('a column of other names makes the job behind it doubtful, under any heading', async () => {
  const rows = ['Tohir,PNS,Siti', 'Karta,PNS,Euis', 'Udin,PNS,Imas'].map(
    (row, n) => `${row},320101410780000${n + 1}`,
  )
  const plan = await see(['Penjamin,Pekerjaan,Nama,NIK', ...rows].join('\n'))
  const asked = askAlike(plan)
  assert.equal(asked.find(({ parameter }) => parameter === 'kolom.1')?.bawaan, null)
})

/** The sheet of this list of proposals. */
async function readProposals(...lines: string[]) {
  const plan = await see(lines.join('\n'))
  return askSheet(await readUnregistered(plan, plan))
}

test('a second name in only some rows is asked about, also without a NIK', async () => {
  const names = ['Tohir', 'Karta', 'Udin', 'Asep', 'Darsa', 'Emon', '', '']
  const rows = names.map((nama, n) => `320101410780000${n + 1},Siti ${'ABCDEFGH'[n]}ani,3201011001,${nama}`)
  for (const judul of ['Nama Pengganti', 'Nama Ahli Waris']) {
    const { questions } = await readProposals(`NIK,Nama Lengkap,Kode Desa,${judul}`, ...rows)
    assert.match(questions.find(isOpenQuestion)?.teks ?? '', new RegExp(`${judul}|^6 baris ditahan`))
  }
})

test('the village behind a guarantor’s address is doubted with it', async () => {
  const rows = ['Siti,Tohir', 'Euis,Karta', 'Imas,Udin'].map(
    (names, n) => `320101410780000${n + 1},${names},Jl. Melati ${n + 1},3201011001`,
  )
  const plan = await see(['NIK,Nama,Nama Penjamin,Alamat,Kode Desa', ...rows].join('\n'))
  assert.deepEqual(
    askAlike(plan).map(({ parameter }) => parameter),
    ['kolom.3', 'kolom.4'],
  )
})

test('a mark gets its footnote from below the first thousand rows', async () => {
  const names = ['Slamet*', 'Tarno ¹', 'Darsim 1)', 'Sla***', ...Array(1_000).fill('Siti')]
  const rows = names.map((nama, n) => `320101410780${1_000 + n},${nama},36 m²,ya`)
  const { account } = await see(['NIK,Nama,Luas,PKH', ...rows, '* meninggal'].join('\n'))
  assert.deepEqual(account.doubts?.remarked, [{ at: 1, jumlah: 1 }])
})

test('a refusing note under a long list holds its row in a program’s file', async () => {
  const rows = ['Sarminah Lestari,,3201011001', ...Array(1_200).fill('Warga,-,1')]
  const note = 'Catatan: Sarminah Lestari mengundurkan diri'
  const { account } = await see(['nama_lengkap,nik,kode_desa', ...rows, '', note, ''].join('\n'))
  assert.deepEqual(account.refusals?.baris, [2])
})
