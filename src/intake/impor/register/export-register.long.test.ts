import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createImporClient, fieldsOf, fileForm } from '../../../../test/support/files/impor.ts'
import { act, createRegency, DESA } from '../../../../test/support/regency.ts'
import { csvLine } from '../../../platform/lib/formats/csv/csv-write.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { approveImpor } from './approve-impor.ts'
import { EXPORTS, formatPeople } from './export-register.ts'
import { readPeople } from './read-people.ts'
import { confirmNotes } from '../../../../test/support/aid/catatan-bantuan.ts'
import { IS_FULL } from '../../../../test/support/pairwise.ts'

const ends: (() => Promise<void>)[] = []
after(async () => {
  for (const end of ends) await end()
})

/** A regency with an empty register, whose administrator brings files in and copies the village out. */
async function openRegency() {
  const testDb = await createTestDatabase()
  const regency = await createRegency(testDb)
  const client = await createImporClient(regency)
  ends.push(client.close, testDb.close)
  const bring = async (file: string) => {
    const by = { tujuan: 'register', asal: 'salinan', tanggal: '2026-11-01' }
    let at = String((await client.form(fileForm('a.csv', file, by), 'agus')).headers.location)
    if (at.endsWith('/kolom')) {
      const fields = fieldsOf((await client.get(at, 'agus')).body)
      const sent = await client.submit(
        at,
        { ...fields, ...('kode_desa' in fields && { kode_desa: DESA }) },
        'agus',
      )
      assert.equal(sent.statusCode, 303, sent.body)
      at = at.replace('/kolom', '')
    }
    await client.drain()
    const impor_id = at.split('/').at(-1) ?? ''
    await act(regency, 'agus', async (a) =>
      approveImpor.call(a, { peristiwa_id: uuidFrom(impor_id), impor_id } as object),
    )
    await client.drain()
    await confirmNotes(regency)
  }
  const copy = (bentuk: keyof typeof EXPORTS) =>
    act(regency, 'agus', async (a) => formatPeople(await readPeople(a, { kode_desa: DESA }), bentuk))
  return { bring, copy }
}

const NAMES = [
  'Siti Aminah',
  "Ma'ruf",
  'I Made Sudana',
  'Ngurah "Rai"',
  'Nur, S.Pd',
  '=Wayan',
  'Zoë; Lestari',
  'Pak\tDjoko',
]
const HEAD =
  'no_kk nik nama_lengkap tempat_lahir tanggal_lahir jenis_kelamin nama_ibu_kandung hubungan_keluarga status_kawin pendidikan pekerjaan alamat kode_desa pkh pbi desil'
const code = (max: number) => fc.oneof(fc.integer({ min: 1, max }).map(String), fc.constant(''))
const sixteen = (n: number) => String(3_201_011_000_000_000 + n)

/** One person of a register. Every third one is in the family of the person before. */
const person = fc.record({
  nama: fc.constantFrom(...NAMES),
  hasNik: fc.boolean(),
  lahir: fc.oneof(
    fc
      .date({ min: new Date('1940-01-01'), max: new Date('2026-01-01'), noInvalidDate: true })
      .map((day) => day.toISOString().slice(0, 10)),
    fc.constantFrom('1961', ''),
  ),
  rest: fc.tuple(
    fc.constantFrom('L', 'P', ''),
    fc.constantFrom('Karsih', '-'),
    code(11),
    code(4),
    code(10),
    code(89),
  ),
  alamat: fc.constantFrom('Kp. Baru, RT 01', '-', '+62 Jl. "Melati"', ''),
  aid: fc.tuple(fc.constantFrom('ya', ''), fc.constantFrom('ya', ''), code(10)),
})

test('a village that was copied out and brought in elsewhere has the same people, in every format', async () => {
  const people = await fc.sample(person, { seed: 16, numRuns: IS_FULL ? 150 : 60 })
  const rows = people.map(({ nama, hasNik, lahir, rest: [sex, ibu, ...codes], alamat, aid }, n) => [
    ...[
      sixteen(3 + n - (n % 3)),
      hasNik ? sixteen(5_000 + n) : '',
      `${nama} ${'abcdefghij'[n % 10]}${'klmnopqrst'[Math.floor(n / 10) % 10]}`,
    ],
    ...['Bogor', lahir, sex, ibu, ...codes, alamat, DESA, ...aid],
  ])
  const first = await openRegency()
  await first.bring([HEAD.split(' '), ...rows].map(csvLine).join(''))
  for (const bentuk of Object.keys(EXPORTS) as (keyof typeof EXPORTS)[]) {
    const copied = (await first.copy(bentuk)).split('\n')
    assert.equal(copied.length, people.length + 2, 'everybody is in it')
    const other = await openRegency()
    await other.bring(copied.join('\n'))
    assert.deepEqual((await other.copy(bentuk)).split('\n').toSorted(), copied.toSorted(), bentuk)
  }
})

test('somebody without an address is copied out with that of their family', async () => {
  const { bring, copy } = await openRegency()
  const rows = ['Bambang,1,', 'Popon,3,Kp. Baru 7'].map((one) => `${sixteen(3)},${one},${DESA}`)
  await bring(['no_kk,nama_lengkap,hubungan_keluarga,alamat,kode_desa', ...rows].join('\n'))
  assert.match(await copy('siks'), /Bambang.*Kp\. Baru 7/)
})
