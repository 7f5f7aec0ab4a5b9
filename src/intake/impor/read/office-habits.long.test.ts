import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { GO_ON, createDesk } from '../../../../test/support/files/berkas.ts'
import {
  CILEUNYI_WETAN,
  csvOf,
  inventFamilies,
  tableOf,
  xlsxOf,
} from '../../../../test/support/aid/invented-lists.ts'

const desk = await createDesk()
after(() => desk.close())
const seen = new Set<string>()
const VILLAGE = { wilayah: CILEUNYI_WETAN }

/** Sends a file. Returns its report and the people whom it added, as "name NIK card". */
async function send(...sent: Parameters<typeof desk.send>) {
  const { text } = await desk.send(...sent)
  const people = (await desk.stored()).filter((one) => !seen.has(tell(one)))
  for (const one of people) seen.add(tell(one))
  return { text, people, added: told(people) }
}

interface Person {
  nama_lengkap: string
  nik: string | null
  no_kk: string | null
}
const tell = ({ nama_lengkap, nik, no_kk }: Person) => `${nama_lengkap} ${nik} ${no_kk}`
const told = (people: readonly Person[]) => new Set(people.map(tell))

test('a number in ="" and signs without width are read as what one sees', async () => {
  const people = inventFamilies().flat()
  const rows = people.map((one) =>
    [`="${one.no_kk}"`, `\u200e${one.nik}\u200b`, `${one.nama_lengkap}\u200b`].join(';'),
  )
  const bytes = ['No KK;NIK;Nama', ...rows].join('\n')
  assert.deepEqual((await send('usulan', { name: 'ekspor.csv', bytes }, VILLAGE)).added, told(people))
})

test('"KK No." begins a family, and the counts by sex below a list are no people', async () => {
  const families = inventFamilies()
  const blocks = families.flatMap((family) => [
    ['', 'KK No.', family[0]?.no_kk ?? ''],
    ...family.map((one, n) => [String(n + 1), one.nama_lengkap, one.nik]),
  ])
  const counts = [
    ['', 'Laki-laki', '4'],
    ['', 'Perempuan : 2 orang', ''],
  ]
  const { added, text } = await send('usulan', csvOf([['No', 'Nama', 'NIK'], ...blocks, ...counts]), VILLAGE)
  assert.deepEqual(added, told(families.flat()))
  assert.match(text, /2 baris jumlah/)
})

test('a sheet of the dead is named, not stored as living', async () => {
  const [living = [], dead = []] = inventFamilies()
  const { added, text } = await send(
    'register',
    await xlsxOf({ Data: tableOf(living), MENINGGAL: tableOf(dead) }),
  )
  assert.deepEqual(added, told(living))
  assert.match(text, /Lembar "MENINGGAL" tidak dibaca/)
})

test('somebody with a date of death is not stored as living', async () => {
  const people = inventFamilies().flat()
  const dates = ['12-01-2026', '-', '0000-00-00']
  const rows = people.map((one, n) => ({ ...one, 'Tgl. Meninggal': dates[n] ?? '' }))
  assert.deepEqual((await send('register', csvOf(tableOf(rows)))).added, told(people.slice(1)))
})

test('"(Alm)" on a name is asked, unless it is about the father', async () => {
  const names = ['Ujang Waru (Alm)', 'Almh. Rukmini', 'Darsa bin Karta (Alm)', 'Alma Randu']
  const people = inventFamilies()
    .flat()
    .map((one, n) => ({ ...one, nama_lengkap: names[n] ?? one.nama_lengkap }))
  const { added, text } = await send('register', csvOf(tableOf(people)), { jawaban: GO_ON })
  assert.deepEqual(added, told(people.slice(2)))
  assert.match(text, /"\(alm\) pada nama" di kolom status_dasar, 1 baris/)
})

test('a list of families gives each head their NIK, birthplace and job', async () => {
  const heads = inventFamilies().flatMap((family) => family.slice(0, 1))
  const head = ['No KK', 'Nama Kepala Keluarga', 'NIK Kepala Keluarga', 'Tmp. Lhr', 'Mata Pencaharian']
  const rows = heads.map((one) => [one.no_kk, one.nama_lengkap, one.nik, 'Garut', 'Petani'])
  const { added, people } = await send('usulan', csvOf([head, ...rows]), VILLAGE)
  assert.deepEqual(added, told(heads))
  assert.deepEqual(new Set(people.map((one) => `${one.tempat_lahir} ${one.pekerjaan}`)), new Set(['Garut 9']))
})
