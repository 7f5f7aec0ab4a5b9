import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { orang } from '../../../../test/support/people.ts'
import { act, actor, createRegency } from '../../../../test/support/regency.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { importOldAnswers } from './import-old-answers.ts'
import { OLD_CODES, readOldCode } from './old-codes.ts'
import { countPadan, addUp } from '../report-store.ts'

const home = mkdtempSync(join(tmpdir(), 'setara-lama-'))
const testDb = await createTestDatabase()
after(async () => {
  await testDb.close()
  rmSync(home, { recursive: true })
})
const regency = await createRegency(testDb)
const nikOf = (at: number) => `32010157086100${String(at).padStart(2, '0')}`
const siti = orang('Siti Aminah', { nik: nikOf(1) })
const joko = orang('Joko Susilo', { nik: nikOf(2) })
await act(regency, 'sistem', (a) => createIndividuBulk(a, [siti, joko]))

function imporText(text: string) {
  const path = join(home, 'lama.csv')
  writeFileSync(path, text)
  return importOldAnswers(regency.setara, actor('sistem'), path)
}

test('every code of the old tool has a meaning and a current status; none of them is a death or a removal', () => {
  const kode = Object.keys(OLD_CODES)
  assert.deepEqual(kode.slice(kode.indexOf('M1')), [
    ...['M1', 'M2', 'M4', 'M4a', 'MK', 'MKa', 'MKb', 'Q1', 'Q1a', 'Q1b', 'Q2', 'Q2a', 'Q2b'],
  ])
  const statusOf = (text: string) => OLD_CODES[readOldCode(text) ?? '']?.status
  assert.deepEqual(['MK', 'mka', ' Q1 ', 'Q1A', 'q2', 'Q2a', 'Q2b', 'M1', 'X9'].map(statusOf), [
    'padan',
    'tidak_padan',
    'tidak_padan',
    'belum_dicek',
    'padan',
    'tidak_padan',
    'padan',
    'belum_dicek',
    undefined,
  ])
})

const FILE = `NIK;Kode\n${nikOf(1)};MK\n'3201.0157.0861.0002;Q1\n${nikOf(9)};Q2\n`

test('codes are added to the person’s history, and importing the same file again changes nothing', async () => {
  assert.deepEqual(await imporText(FILE), { tersimpan: 2, sudah_ada: 0, tidak_dikenal: 1, galat: [] })
  assert.deepEqual(await imporText(FILE), { tersimpan: 0, sudah_ada: 2, tidak_dikenal: 1, galat: [] })
  const { rows } = await testDb.owner.query<{ teks: string }>(
    `select i.nama_lengkap || ' ' || p.status || ' ' || p.sumber || ' ' || i.status_padan as teks
     from pemadanan p join individu i using (individu_id, kode_kabkota) order by 1`,
  )
  assert.deepEqual(
    rows.map(({ teks }) => teks),
    ['Joko Susilo tidak_padan mk2021 belum_dicek', 'Siti Aminah padan mk2021 belum_dicek'],
  )
})

test('answers from 2021 don’t count today: both people must still be asked about', async () => {
  const rows = await act(regency, 'sistem', (a) =>
    countPadan(a, { kode_kabkota: '3201', sampai: new Date('2026-12-01T00:00:00+07:00') }),
  )
  assert.deepEqual(addUp(rows), { belum_dicek: 2 })
})

test('invalid cells are reported by row and column, without their content; the other rows are stored', async () => {
  const { galat, tersimpan } = await imporText(
    `nik,kode\n3201015708610,MK\n${nikOf(1)},X9\n,\n3.20102E+15,Q2\n,MK\n${nikOf(1)},Q2\n`,
  )
  assert.deepEqual(
    galat.map(({ baris, kolom }) => `${baris} ${kolom}`),
    ['2 nik', '3 kode', '5 nik', '6 nik'],
  )
  assert.match(galat[2]?.pesan ?? '', /lembar kerja/)
  assert.doesNotMatch(JSON.stringify(galat), /320101|3\.2/)
  assert.equal(tersimpan, 1)
})

test('a file without the needed columns, an empty file, an open quote', async () => {
  const kinds = async (text: string) =>
    (await imporText(text)).galat.map(({ baris, kolom }) => `${baris} ${kolom}`)
  assert.deepEqual(await kinds('nama,kode\nSiti,MK\n'), ['1 nik'])
  assert.deepEqual(await kinds(''), ['1 berkas'])
  assert.deepEqual(await kinds(`nik,kode\n"${nikOf(1)},MK\n`), ['2 berkas'])
})

test('titles may stand above the head, and a NIK is read as at other doors', async () => {
  const file = `\nHasil MK 2021\nnik,kode\n${nikOf(2)}.0,Q2\n="${nikOf(2)}",Ｑ２ａ\n`
  assert.deepEqual(await imporText(file), { tersimpan: 2, sudah_ada: 0, tidak_dikenal: 0, galat: [] })
})
