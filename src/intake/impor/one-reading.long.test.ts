import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { after, test } from 'node:test'
import { csvOf, inventFamilies, tableOf } from '../../../test/support/aid/invented-lists.ts'
import { berkas } from '../../../test/support/files/berkas.ts'
import { openThreeDoors } from '../../../test/support/files/three-doors.ts'
import { hashWord } from '../../core/table/table-words.ts'
import { judgeDifficulty } from './susunan/guess-difficulties.ts'

const doors = await openThreeDoors()
after(() => doors.close())

const readDisabilities = async (people: readonly { nik: string }[]) => {
  const all = await doors.stored()
  return people.map(({ nik }) => all.find((one) => one.nik === nik)?.disabilitas?.join() ?? '')
}

test('a family that is no longer active is asked about at every door', async () => {
  const heads = inventFamilies(3).flatMap((family) => family.slice(0, 1))
  const rows = heads.map((one, n) => ({ ...one, Kepesertaan: n ? 'Aktif' : 'Tidak Aktif' }))
  assert.deepEqual(await doors.send('register', csvOf(tableOf(rows)), { jawaban: { daftar: 'pkh' } }), [
    `periksa.isi=lewati&saring.13.${hashWord('Tidak Aktif')}=tidak`,
  ])
  const all = await doors.stored()
  assert.deepEqual(
    heads.map(({ nik }) => all.find((one) => one.nik === nik)?.bantuan.join()),
    [undefined, 'PKH', 'PKH'],
  )
})

test('a card in the column of NIKs, or another person’s NIK, is asked about at every door', async () => {
  const [family = [], [, stranger] = []] = inventFamilies(2)
  await doors.send('register', csvOf(tableOf(family)))
  const rowOf = (nik = '', nama_lengkap = '') =>
    csvOf(tableOf([{ nik, nama_lengkap, kode_desa: family[0]?.kode_desa }]))
  assert.match((await doors.send('register', rowOf(family[0]?.no_kk, 'Tarsiman'))).join(), /kolom\.0=/)
  assert.deepEqual(await doors.send('register', csvOf(tableOf([{ ...stranger, nik: family[0]?.nik }]))), [
    'periksa.nik=lewati',
  ])
})

test('each question of the Washington Group gives its own kind of disability', async () => {
  for (const [headings, [none, some, much, all]] of [
    [
      [
        'Apakah Anda kesulitan melihat, walau berkacamata?',
        'Kesulitan mendengar',
        'Sulit berjalan atau naik tangga',
      ],
      ['Tidak ada kesulitan', 'Sedikit kesulitan', 'Banyak kesulitan', 'Tidak bisa sama sekali'],
    ],
    [
      ['wg/difficulty_seeing', 'wg/difficulty_hearing', 'wg/difficulty_walking'],
      ['no_difficulty', 'some_difficulty', 'a_lot_of_difficulty', 'cannot_do_at_all'],
    ],
    [
      ['Gangguan penglihatan', 'Gangguan pendengaran', 'Gangguan berjalan'],
      ['Tidak', '2. Ya, sedikit', 'Ya', '4. Sama sekali tidak bisa'],
    ],
  ] as const) {
    const people = inventFamilies(1).flat()
    const answers = [
      [all, none, none],
      [some, much, all],
      [some, none, some],
    ]
    const table = tableOf(people).map((row, n) => [...row, ...(answers[n - 1] ?? headings)])
    assert.deepEqual(await doors.send('register', csvOf(table)), [])
    assert.deepEqual(await readDisabilities(people), ['melihat', 'mendengar,berjalan', ''], headings[0])
  }
})

test('a hardship of another kind, or of another person, is not read as a disability', () => {
  for (const [judul, answer] of [
    ['Akses jalan', 'Sangat sulit'],
    ['Kesulitan air untuk mandi', 'Ya'],
    ['Kesulitan biaya belajar', 'Ya'],
    ['Anggota keluarga kesulitan melihat', 'Ya'],
  ] as const)
    assert.notEqual(judgeDifficulty({ judul, filled: [answer] }), 'plain', judul)
  for (const judul of ['3. Melihat', 'Kesulitan untuk mandi', 'Do you have difficulty hearing?'])
    assert.equal(judgeDifficulty({ judul, filled: ['Banyak kesulitan'] }), 'plain', judul)
})

test('such a question keeps its kind when it is chosen by hand, and its numbers are not guessed', async () => {
  const people = inventFamilies(1).flat()
  const rows = people.map((one, n) => ({
    ...one,
    'Adakah anggota yang kesulitan mengingat?': n ? 'Tidak ada kesulitan' : 'Banyak kesulitan',
    'Kesulitan melihat': ['', '3', '1'][n],
  }))
  const jawaban = { 'kolom.13': 'disabilitas', 'kolom.14': 'disabilitas' }
  await doors.send('register', csvOf(tableOf(rows)), { jawaban })
  assert.deepEqual(await readDisabilities(people), ['mengingat', '', ''])
})

for (const name of readdirSync(berkas('../berkas-3')).filter((one) => /^(0[46-9]|1[034])-/.test(one)))
  test(`${name} is stored or asked about alike by page, API and command`, async () => {
    await doors.send(name.startsWith('06') ? 'usulan' : 'register', berkas(`../berkas-3/${name}`), {
      wilayah: '3302',
    })
  })
