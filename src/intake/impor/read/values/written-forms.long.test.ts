import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { berkas, createDesk } from '../../../../../test/support/files/berkas.ts'
import {
  CILEUNYI_WETAN,
  csvOf,
  inventFamilies,
  tableOf,
  xlsxOf,
} from '../../../../../test/support/aid/invented-lists.ts'

const desk = await createDesk()
after(() => desk.close())
const seen = new Set<string>()
const KEBANGGAN = { wilayah: '3302212004' }
const BANYUMAS = { wilayah: '3302' }
const VILLAGE = { wilayah: CILEUNYI_WETAN }

/** Sends a file to the register. Returns the people whom it added, oldest first. */
async function add(sent: Parameters<typeof desk.send>[1], sending?: Parameters<typeof desk.send>[2]) {
  const file = typeof sent === 'string' ? berkas(`../berkas-2/${sent}`) : sent
  // some of the lists that a village proposes are titled as its residents
  const isVillage = sending?.wilayah?.length === 10
  const jawaban = { ...(isVillage && { daftar: 'usulan' }), ...sending?.jawaban }
  await desk.send(isVillage ? 'usulan' : 'register', file, { ...sending, jawaban })
  const keyOf = (one: { nik: string | null; nama_lengkap: string }) => `${one.nik} ${one.nama_lengkap}`
  const people = (await desk.stored()).filter((one) => !seen.has(keyOf(one)))
  for (const one of people) seen.add(keyOf(one))
  return people.toSorted((a, b) => (a.tanggal_lahir ?? '').localeCompare(b.tanggal_lahir ?? ''))
}
const homes = (people: Awaited<ReturnType<typeof add>>) =>
  people.map((one) => `${one.nama_lengkap} ${one.no_kk} ${one.alamat}`)

test('a card number under its label is that of the people below it', async () => {
  assert.deepEqual(homes(await add('13-kk-di-bawah-labelnya.xlsx', KEBANGGAN)), [
    'RAKIM REKAMULYA 3302210810177551 JL. REKA 3',
    'TOHIR REKASARI 3302212712112119 JL. REKA 4',
    'WARTINI REKAJAYA 3302212712112119 JL. REKA 4',
    'SARTI REKAJAYA 3302210810177551 JL. REKA 3',
    'NARYO REKAJAYA 3302210810177551 JL. REKA 3',
    'RIKEM REKANATA 3302212712112119 JL. REKA 4',
  ])
})

test('a family with nothing under its labels does not get the card above', async () => {
  const [first = [], second = []] = inventFamilies()
  const block = (family: typeof first, values: string[][]) => [
    ['Nomor KK', 'Nama Kepala Keluarga', 'Alamat'],
    ...values,
    ['No', 'Nama', 'NIK', 'Tgl Lahir'],
    ...family.map((one, n) => [String(n + 1), one.nama_lengkap, one.nik, one.tanggal_lahir]),
  ]
  const rows = [...block(first, [[first[0]?.no_kk ?? '', 'Ujang', 'Gang Waru']]), ...block(second, [])]
  const cards = new Map((await add(csvOf(rows), VILLAGE)).map((one) => [one.nik, one.no_kk]))
  assert.deepEqual(
    cards,
    new Map([
      ...first.map((one) => [one.nik, one.no_kk] as const),
      ...second.map((one) => [one.nik, null] as const),
    ]),
  )
})

test('the head’s name, and a count of families, are no card number', async () => {
  const people = await add('14-nama-kk-jadi-nomor.xlsx', BANYUMAS)
  assert.deepEqual(homes(people).slice(0, 2), [
    'WIRYO REKADANA 3302212110178701 JL. REKA 3',
    'KASIRAN REKAMURTI 3302210803126875 JL. REKA 4',
  ])
  assert.equal(people.length, 6)
  const [family = []] = inventFamilies(1)
  const rows = [
    ['No. KK :', family[0]?.no_kk ?? '', 'NIK KK :', family[0]?.nik ?? '', 'Jumlah KK : 1'],
    ['No', 'Nama', 'NIK'],
    ...family.map((one, n) => [String(n + 1), one.nama_lengkap, one.nik]),
  ]
  assert.deepEqual(
    (await add(csvOf(rows), VILLAGE)).map((one) => one.no_kk),
    family.map((one) => one.no_kk),
  )
})

test('a questionnaire’s numbers are no part of a heading', async () => {
  const [oldest, ...others] = await add('15-judul-bernomor.xlsx', KEBANGGAN)
  assert.deepEqual(
    [oldest?.nama_lengkap, oldest?.no_kk, oldest?.tanggal_lahir],
    ['SAKUM REKAWAN', '3302210105134979', '1971-01-16'],
  )
  assert.equal(others.filter((one) => one.nama_lengkap && one.no_kk && one.tanggal_lahir).length, 5)
  const [family = []] = inventFamilies(1)
  const head = ['B4K2 Nama', '3a. NIK', '(5) Tempat Lahir', 'P406. Tgl/Bln/Thn Lahir']
  const rows = family.map((one) => [one.nama_lengkap, one.nik, 'Garut', one.tanggal_lahir])
  const people = await add(csvOf([head, ...rows]), VILLAGE)
  assert.deepEqual(
    people.map((one) => [one.nama_lengkap, one.nik, one.tempat_lahir, one.tanggal_lahir]),
    rows,
  )
})

test('a group gives its name to its main part, not to a question under it', async () => {
  const asked = await add('16-judul-kelompok-desa.xlsx', {
    ...KEBANGGAN,
    jawaban: { 'periksa.isi': 'lewati' },
  })
  assert.deepEqual(
    asked.map((one) => one.kode_desa),
    Array(6).fill(KEBANGGAN.wilayah),
  )
  const [family = []] = inventFamilies(1)
  const rows = [
    ['Nama', 'NIK', 'Alamat', '', 'Pekerjaan', ''],
    ['', '', 'Jalan', 'Gang', 'Dicari', 'Kendala'],
    ...family.map((one) => [one.nama_lengkap, one.nik, 'Jl. Waru', 'II', 'Guru', 'Jarak']),
  ]
  const file = await xlsxOf({ Data: rows }, ([sheet]) =>
    ['A1:A2', 'B1:B2', 'C1:D1', 'E1:F1'].forEach((cells) => sheet?.mergeCells(cells)),
  )
  assert.deepEqual(
    (await add(file, VILLAGE)).map((one) => [one.alamat, one.pekerjaan]),
    family.map(() => ['Jl. Waru', null]),
  )
})

test('births are read with a short year, without separators, and under "Tgl/Bln/Th"', async () => {
  const births = async (name: string, sending = BANYUMAS) =>
    (await add(name, sending)).map((one) => one.tanggal_lahir).join(' ')
  assert.equal(
    await births('17-tanggal-bulan-singkat.csv'),
    '1962-07-23 1965-03-24 1983-11-08 1985-03-06 2012-05-20 2013-11-21',
  )
  assert.equal(
    await births('18-tanggal-tanpa-pemisah.csv'),
    '1968-06-25 1973-09-20 1979-06-22 1979-11-02 2007-03-27 2007-11-16',
  )
  assert.equal(await births('26-tgl-bln-th.xlsx', KEBANGGAN), '1978-12-15 1986-08-11')
})

test('few digits are a birth only where the NIK has that day, and a head of family is no baby', async () => {
  const written = [
    ['21/02/78', '1978-02-21'],
    ['7051983', '1983-05-07'],
    ['031104', '2004-11-03'],
    ['21-02-25', '1925-02-21'],
    ['1121983', null],
    ['3 Nov 25', '2025-11-03'],
    ['19780221', '1978-02-21'],
    ['70583', '1983-05-07'],
    ['03 11 2004', '2004-11-03'],
  ] as const
  const people = inventFamilies(3).flat()
  const rows = people.map((one, n) => ({ ...one, tanggal_lahir: written[n]?.[0] }))
  const stored = new Map((await add(csvOf(tableOf(rows)))).map((one) => [one.nik, one.tanggal_lahir]))
  assert.deepEqual(
    people.map(({ nik }) => stored.get(nik)),
    written.map(([, date]) => date),
  )
})

test('RT and RW stand once in an address, unless its own differ from the columns', async () => {
  const addresses = new Set((await add('24-rt-rw-dua-kali.csv', BANYUMAS)).map((one) => one.alamat))
  assert.deepEqual(addresses, new Set(['KP REKA RT 01 RW 04', 'KP REKA RT 02 RW 04']))
  const own = [
    { alamat: 'Gg. Waru Rt.4/2' },
    { alamat: 'Gg. Waru RT 04', rw: 'RW 02' },
    { alamat: 'Gg. Waru RT 09' },
  ]
  const rows = inventFamilies(1)
    .flat()
    .map((one, n) => ({ ...one, ...own[n] }))
  assert.deepEqual(
    (await add(csvOf(tableOf(rows)))).map((one) => one.alamat),
    ['Gg. Waru Rt.4/2', 'Gg. Waru RT 04 RW 02', 'Gg. Waru RT 09 RT 004 RW 002'],
  )
})
