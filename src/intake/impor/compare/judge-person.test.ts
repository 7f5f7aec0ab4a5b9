import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Ciri, judgePerson, type Verdict } from './judge-person.ts'
import { sampleNamesakes } from './sample-namesakes.ts'

const SITI: Ciri = {
  nama_lengkap: 'Siti Nur Aminah',
  nik: '3204015505900001',
  no_kk: '3204010101100001',
  lahir: '1990-05-15',
  jenis_kelamin: 'P',
  nama_ibu_kandung: 'Hasanah',
  kode_desa: '3204012001',
}
const BARE = { nik: null, no_kk: null, lahir: null, nama_ibu_kandung: null }
const OTHER_NIK = '3204015505900002'

function assertVerdict(verdict: Verdict, ...rows: Partial<Ciri>[]): void {
  for (const row of rows) assert.equal(judgePerson({ ...SITI, ...row }, SITI), verdict, JSON.stringify(row))
}

test('under her NIK, any spelling of her name is she', () => {
  const names = [
    'SITI',
    'Siti N. A.',
    'St. Nur Aminah',
    'Sity Nur Amina',
    'Aminah Siti Nur',
    'Siti Nur Aminha',
    'Siti Nur Aminah binti Ali Akbar X',
    'Nur Aminah',
    'Siti Nur Ami',
    'Siti Nor Aminoh',
  ]
  for (const nama_lengkap of names)
    assert.match(
      judgePerson({ ...SITI, ...BARE, nik: SITI.nik, nama_lengkap }, SITI),
      /sama|mungkin/,
      nama_lengkap,
    )
})

test('under her NIK, a stranger’s name or another sex is asked about; with another birth date too, it is somebody else', () => {
  assertVerdict('ragu', { nama_lengkap: 'Komariah' }, { nama_lengkap: 'Nur Amin', jenis_kelamin: 'L' })
  assertVerdict('lain', { nama_lengkap: 'Komariah', lahir: '1971-02-03' })
})

test('one corrected value does not make another person, and a tie is asked about', () => {
  assertVerdict(
    'mungkin',
    { nik: OTHER_NIK },
    { nik: null, lahir: '1990-05-16' },
    { nik: null, no_kk: '3204010101100002' },
  )
  assertVerdict('ragu', BARE, { nik: OTHER_NIK, no_kk: '3204010101100002' })
  assertVerdict('ragu', { ...BARE, nik: OTHER_NIK })
  assertVerdict(
    'lain',
    { ...BARE, nik: '3204014302710003' },
    { nik: OTHER_NIK, lahir: '1971-02-03' },
    { ...BARE, lahir: '1971-02-03' },
  )
})

test('her twin sister is never taken for her', () => {
  assertVerdict('lain', { nama_lengkap: 'Komariah', nik: OTHER_NIK })
  assertVerdict(
    'ragu',
    { nama_lengkap: 'Siti Nur Alinah', nik: OTHER_NIK },
    { nama_lengkap: 'Siti Nur Alinah', nik: null },
    { nama_lengkap: 'Siti Nur Amina', nik: null, lahir: null },
  )
})

test('a masked NIK counts by the digits that it shows', () => {
  const masked = (...list: string[]): Partial<Ciri>[] => list.map((nik) => ({ ...BARE, nik }))
  assertVerdict(
    'mungkin',
    ...masked(
      '320401******0001',
      '3204xxxxxxxx0001',
      '320401550590XXXX',
      '************0001',
      '3204***001',
      '3204 01## #### 0001',
    ),
  )
  assertVerdict('ragu', ...masked('320401**********'))
  assertVerdict('lain', ...masked('320401******0002', '3204***002'))
})

test('of a thousand namesakes six are judged, and whoever has nearly the row’s NIK', () => {
  const crowd = Array.from({ length: 1000 }, (_, n) => ({
    ...SITI,
    nik: `320402550590${1000 + n}`,
    no_kk: null,
  }))
  const sample = sampleNamesakes([...crowd, { ...SITI, no_kk: null }].map((stored) => ({ stored })))
  const judged = sample({ ...SITI, nik: OTHER_NIK })
  assert.equal(judged.length, 7)
  assert.deepEqual(
    judged.filter((one) => !one.isSample).map(({ stored }) => stored.nik),
    [SITI.nik],
  )
})
