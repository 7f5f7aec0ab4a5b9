import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { berkas, createDesk } from '../../../../../test/support/files/berkas.ts'
import {
  CILEUNYI_WETAN,
  csvOf,
  inventFamilies,
  type Member,
  tableOf,
  xlsxOf,
} from '../../../../../test/support/aid/invented-lists.ts'
import { isInTurn } from '../../../../../test/support/turns.ts'

/** Each file goes into one register and its clean twin into the other. */
const [desk, twins] = [await createDesk(), await createDesk()]
after(async () => {
  await desk.close()
  await twins.close()
})

type Send = Parameters<typeof desk.send>
const seen = new Set<string | null>()

/** The people that were stored since the last call. */
async function takeNew() {
  const [own = [], twin = []] = [await desk.stored(), await twins.stored()].map((people) =>
    people.filter(({ nik }) => !seen.has(nik)),
  )
  for (const { nik } of [...own, ...twin]) seen.add(nik)
  return { own, twin }
}

async function assertAs(clean: Send[1], ...[door, sent, sending]: Send): Promise<string> {
  const { text } = await desk.send(door, sent, sending)
  await twins.send(door, clean, sending)
  const { own, twin } = await takeNew()
  assert.ok(twin.length > 0)
  assert.deepEqual(own, twin, text)
  return text
}

const FILES: readonly [name: string, door: Send[0], told: RegExp, wilayah?: string][] = [
  ['00a-kendali-judul.xlsx', 'usulan', /6 orang, \d judul/],
  ['00b-kendali-nama-desa.csv', 'register', /Desa: Cileunyi Wetan, Cileunyi \(6\)/],
  ['01-judul-bertitik.xlsx', 'usulan', /"No\. KK" sebagai Nomor KK/],
  ['02a-bulan-dulu.csv', 'register', /dibaca bulan dulu/],
  ['02b-hari-dulu.csv', 'register', /dibaca hari dulu/],
  ['05a-lembar-per-dusun.xlsx', 'usulan', /Lembar "Dusun 2" dibaca/],
  ['05b-lembar-kedua.xlsx', 'usulan', /Lembar "Petunjuk" tidak dibaca/],
  ['06-baris-tersaring.xlsx', 'usulan', /3 orang, 1 judul, 3 tersembunyi[\s\S]*baris 5, 6, 7/],
  ['07a-kk-sel-gabung.xlsx', 'usulan', /6 bisa disimpan/],
  ['07b-kk-baris-kepala.csv', 'usulan', /Nomor KK 4 orang diambil dari baris di atasnya/],
  [
    '09-kaki-dan-judul-ulang.xlsx',
    'usulan',
    /12 baris: 6 orang[\s\S]*baris 1, 2, 9, 11, 12, 14/,
    '3204072001',
  ],
  ['10-judul-dua-baris.xlsx', 'usulan', /tidak dibaca: "NAMA ORANG TUA AYAH"/],
  ['11-tempat-tanggal-lahir.csv', 'usulan', /"Tempat, Tanggal Lahir" sebagai/],
  ['18-kolom-nama-desa.csv', 'register', /Desa: Cipagalo/],
  ['19-buku-induk.xlsx', 'usulan', /buku induk/, '3204082005'],
  ['20a-halaman-web.xls', 'usulan', /6 bisa disimpan/],
  ['20b-libreoffice.ods', 'usulan', /6 bisa disimpan/],
  ['20c-excel-lama.xls', 'usulan', /6 bisa disimpan/],
  ['23-nama-dua-kali.xlsx', 'usulan', /tidak dibaca: "Nama"/],
  ['24-uji-nama-bulan.csv', 'usulan', /6 bisa disimpan/],
  ['25-spasi-nama-desa.csv', 'register', /Desa: Mekarjaya, Pacet/],
]

for (const [name, door, told, wilayah = '3204'] of FILES)
  test(`${name} stores what its clean twin stores, and says how it was read`, async () => {
    const twin = berkas(`bersih/${name.replace(/\.\w+$/, '.csv')}`)
    // its title calls it a list of residents
    const jawaban = name.includes('buku-induk') ? { daftar: 'usulan' } : {}
    assert.match(await assertAs(twin, door, berkas(name), { wilayah, jawaban }), told)
  })

test('NIKs that have lost their last digit in number cells refuse the file; whole numbers are read', async () => {
  const refused = await desk.send('usulan', berkas('08-nik-sel-angka.xlsx'))
  assert.equal(refused.kode_keluar, 2)
  assert.match(refused.text, /sel berjenis angka.*kolom nik, baris 2/)
  const people = inventFamilies().flat()
  const rows = [
    Object.keys(people[0] ?? {}),
    ...people.map((one) => Object.values({ ...one, nik: Number(one.nik) })),
  ]
  await assertAs(csvOf(tableOf(people)), 'usulan', await xlsxOf({ Data: rows }))
})

test('the hamlet is in the address, once', async () => {
  await desk.send('usulan', berkas('12-dusun.csv'))
  const addresses = async () => [...new Set((await takeNew()).own.map(({ alamat }) => alamat))].sort()
  assert.deepEqual(await addresses(), ['Dusun Babakan Contoh RT 004', 'Dusun Cirekaan RT 004'])
  const [one = [], other = []] = inventFamilies()
  const people = [
    ...one.map((person) => ({ ...person, alamat: 'Kp. Cirekaan 3', Kampung: 'CIREKAAN' })),
    ...other.map((person) => ({ ...person, alamat: 'Jalan Raya 2', Kampung: '2' })),
  ]
  await desk.send('register', csvOf(tableOf(people)))
  assert.deepEqual(await addresses(), [
    'Jalan Raya 2 Kampung 2 RT 004 RW 002',
    'Kp. Cirekaan 3 RT 004 RW 002',
  ])
})

test('an operator of another village stores nobody: not by a column, a code under another name, or a title', async () => {
  const people = inventFamilies()
    .flat()
    .map(({ kode_desa: _desa, ...one }) => one)
  const files = [
    berkas('18-kolom-nama-desa.csv'),
    csvOf(tableOf(people.map((one) => ({ ...one, 'Kode Wilayah': CILEUNYI_WETAN })))),
    csvOf([['Desa', ': Cileunyi Wetan'], ...tableOf(people)]),
  ]
  for (const file of files) {
    const { text } = await desk.send('usulan', file, { wilayah: '3204072001' })
    assert.match(text, /0 usulan disimpan[\s\S]*6 di luar wilayah Anda/)
  }
})

const dayFirst = ({ tanggal_lahir }: Member) => tanggal_lahir.split('-').toReversed().join('/')

for (const [turn, door] of (['usulan', 'register'] as const).entries()) {
  if (isInTurn(0, turn))
    test(`${door}: sheets with other columns in another order, one without a head, a summary, and a hidden one`, async () => {
      const [one = [], two = [], three = [], old = []] = inventFamilies(4)
      const turned = tableOf(two.map(({ no_kk, ...rest }) => ({ 'Nomor KK': no_kk, ...rest }))).map((row) =>
        row.toReversed(),
      )
      const sheets = {
        Rekap: [
          ['Dusun', 'RT', 'Jumlah KK'],
          ['Satu', '1', 3],
        ],
        'RW 1': [['DAFTAR WARGA'], ...tableOf(one)],
        'RW 2': turned,
        Lanjutan: tableOf(three).slice(1),
        Lama: tableOf(old),
      }
      const file = await xlsxOf(sheets, (all) => Object.assign(all[4] ?? {}, { state: 'hidden' }))
      const text = await assertAs(csvOf(tableOf([...one, ...two, ...three])), door, file)
      assert.match(text, /"Rekap" tidak dibaca[\s\S]*tersembunyi "Lama" tidak dibaca \(4 baris/)
    })

  if (isInTurn(1, turn))
    test(`${door}: a printed list with a merged head, marks for the sex, place and date, RT/RW, and merged families`, async () => {
      const people = inventFamilies().flat()
      const rows = [
        ['PEMERINTAH KABUPATEN BANDUNG'],
        ['Alamat : Jalan Kantor Desa 1'],
        ['Desa', ':', 'CILEUNYIWETAN'],
        [
          'NO',
          'NOMOR',
          null,
          'NAMA',
          'JENIS KELAMIN',
          null,
          'TEMPAT/TGL. LAHIR',
          'SHDK',
          'STATUS',
          'NAMA ORANG TUA',
          null,
          'ALAMAT',
          null,
        ],
        [null, 'KK', 'NIK', null, 'L', 'P', null, null, null, 'AYAH', 'IBU', 'JALAN', 'RT/RW'],
        Array.from({ length: 13 }, (_, n) => n + 1),
        ...people.map((one, n) => [
          n + 1,
          one.no_kk,
          one.nik,
          one.nama_lengkap,
          one.jenis_kelamin === 'L' ? '√' : null,
          one.jenis_kelamin === 'P' ? '√' : '-',
          `Bandung / ${dayFirst(one)}`,
          one.hubungan_keluarga,
          one.status_kawin,
          'Sanusi',
          one.nama_ibu_kandung,
          n % 3 === 0 ? one.alamat : '"',
          '004/002',
        ]),
        ['JUMLAH', null, null, null, 4, 2],
        [null, null, null, 'Kepala Desa'],
        [null, null, null, 'Asmara Rekaan'],
      ]
      const merges = 'A1:M1 A4:A5 B4:C4 D4:D5 E4:F4 G4:G5 H4:H5 I4:I5 J4:K4 L4:M4 B7:B9 B10:B12 A13:D13'
      const file = await xlsxOf({ Data: rows }, ([sheet]) => {
        for (const range of merges.split(' ')) sheet?.mergeCells(range)
      })
      await assertAs(csvOf(tableOf(people)), door, file)
    })

  if (isInTurn(2, turn))
    test(`${door}: a family card for each family, each with its labels and its own head`, async () => {
      const families = inventFamilies(3)
      const rows = families.flatMap((family) => [
        ['No. Kartu Keluarga', family[0]?.no_kk ?? ''],
        ['Nama Kepala Keluarga', ':', family[0]?.nama_lengkap ?? '', 'Desa/Kelurahan', ':', 'Cileunyi Wetan'],
        [`Alamat: ${family[0]?.alamat}  RT/RW: 004/002`],
        ...tableOf(family.map(({ no_kk: _kk, alamat: _a, rt: _t, rw: _w, kode_desa: _d, ...own }) => own)),
        [],
      ])
      await assertAs(csvOf(tableOf(families.flat())), door, await xlsxOf({ KK: rows }))
    })

  if (isInTurn(3, turn))
    test(`${door}: card, address and village on the head's row only; a head without a card is not of the family above`, async () => {
      const [one = [], two = [], three = []] = inventFamilies(3)
      const people = [...one, ...two.map((person) => ({ ...person, no_kk: '' })), ...three]
      const short = people.map((person, n) =>
        n % 3 === 0 ? person : { ...person, no_kk: '', alamat: '', rt: '', rw: '', kode_desa: '' },
      )
      await assertAs(csvOf(tableOf(people)), door, csvOf(tableOf(short)))
    })

  if (isInTurn(4, turn))
    test(`${door}: a card number on a row of its own, and a month first beside the place`, async () => {
      const families = inventFamilies()
      const joined = ({ tempat_lahir, tanggal_lahir, ...rest }: Member) => {
        const [year, month, day] = tanggal_lahir.split('-')
        return { ...rest, no_kk: '', TTL: `${tempat_lahir}, ${month}/${day}/${year}` }
      }
      const [head = []] = tableOf(families.flat().map(joined))
      const rows = families.flatMap((family) => [
        [family[0]?.no_kk ?? ''],
        ...tableOf(family.map(joined)).slice(1),
      ])
      await assertAs(csvOf(tableOf(families.flat())), door, csvOf([head, ...rows]))
    })
}

test('one person without a card number in a list that gives it on every row is nobody’s relative', async () => {
  const people = inventFamilies()
    .flat()
    .map((one, n) => (n === 2 ? { ...one, no_kk: '' } : one))
  const { text } = await desk.send('usulan', csvOf(tableOf(people)))
  assert.match(text, /Nomor KK 1 orang kosong/)
  assert.deepEqual(
    (await takeNew()).own.map(({ keluarga }) => keluarga.length).sort((a, b) => a - b),
    [1, 2, 2, 3, 3, 3],
  )
})

test('a sheet for each village, named after it', async () => {
  const [one = [], two = []] = inventFamilies()
  const bare = (family: Member[]) => tableOf(family.map(({ kode_desa: _desa, ...rest }) => rest))
  const file = await xlsxOf({ 'Desa Cileunyi Wetan': bare(one), 'Desa Cipagalo': bare(two) })
  await desk.send('register', file)
  const names = (await takeNew()).own.map(({ kode_desa }) => desk.deps.wilayah.nama(kode_desa))
  assert.deepEqual(names.sort(), [...Array(3).fill('Cileunyi Wetan'), ...Array(3).fill('Cipagalo')])
})

test('tables below each other under the names of hamlets, the second with its columns in another order', async () => {
  const [one = [], two = []] = inventFamilies()
  const turned = tableOf(two.map((person) => ({ ...person, Catatan: 'baru' }))).map((row) => row.toReversed())
  const rows = [...tableOf(one), [], ['', '', 'DUSUN CIREKAAN'], ['RT 05'], ...turned]
  const text = await assertAs(csvOf(tableOf([...one, ...two])), 'usulan', csvOf(rows))
  assert.match(text, /10 baris: 6 orang, 4 judul[\s\S]*tidak dibaca: "ke-/)
})

test('numbers with decimals or thousands are read, unless their last digit is lost', async () => {
  const people = inventFamilies().flat()
  const formatted = (change: (nik: string) => string) =>
    csvOf(
      tableOf(
        people.map((one) => ({
          ...one,
          nik: BigInt(change(one.nik)).toLocaleString('en'),
          kode_desa: `${one.kode_desa}.0`,
        })),
      ),
    )
  const lost = await desk.send(
    'register',
    formatted((nik) => `${nik.slice(0, 15)}0`),
  )
  assert.match(lost.text, /sel berjenis angka/)
  await assertAs(csvOf(tableOf(people)), 'register', formatted(String))
})
