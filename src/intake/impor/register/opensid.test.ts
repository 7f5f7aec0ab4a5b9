import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createImporClient, fileForm } from '../../../../test/support/files/impor.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { act, createRegency, DESA } from '../../../../test/support/regency.ts'
import { readSheets } from '../../../../test/support/files/read-sheets.ts'
import { csvLine } from '../../../platform/lib/formats/csv/csv-write.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { approveImpor } from './approve-impor.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { close, drain, accept } = await createImporClient(regency)
after(async () => {
  await close()
  await testDb.close()
})

const HEAD =
  'no_kk nik nama_lengkap tanggal_lahir nama_ibu_kandung hubungan_keluarga alamat dusun rt rw kode_desa'
const KK = '3201010101100001'
// biome-ignore format: one person, one line
const PEOPLE = [
  [KK, '3201014107800001', 'Sariyem', '1980-07-01', 'Karsih', '1', 'Kp. Baru No. 4', 'II', '003', '01'],
  [KK, '', 'Zoë Nur-Aini', '2011', 'Sariyem (ibu)', '4', 'Kampung Sawah, RT 2/5', '', '', ''],
  [KK, '3201010203500002', 'Karto', '1950-03-02', '', '', `Gang 🏠 ${'panjang '.repeat(30)}`, '', '0', ''],
  ['', '3201014107850003', 'Wening', '1985-07-01', 'Sumi', '1', '', '', '', ''],
  ['', '3201010107900004', 'Darto', '1990-07-01', 'Sumi', '', '', '', '', ''],
]

const file = [HEAD.split(' '), ...PEOPLE.map((cells) => [...cells, DESA])].map(csvLine).join('')
const sent = await accept(
  fileForm('a.csv', file, { tujuan: 'register', asal: 'desa', tanggal: '2026-10-01' }),
  'agus',
)
await drain()
const impor_id = String(sent.headers.location).split('/').at(-1) ?? ''
await act(regency, 'agus', (a) =>
  approveImpor.call(a, { peristiwa_id: uuidFrom(impor_id), impor_id } as object),
)
await drain()
await testDb.owner.query(`delete from anggota_keluarga
  where individu_id in (select individu_id from individu where nama_lengkap = 'Darto')`)

const taken = await createOfficeClient(regency)(
  'agus',
  'GET',
  `/petugas/impor/register/ekspor.csv?kode_desa=${DESA}&bentuk=opensid_xlsx`,
)
const sheets = await readSheets(taken.rawPayload)
const [headings = [], ...rows] = sheets['Data Penduduk'] ?? []
const rowOf = (nama: string) => rows.findIndex((cells) => cells[1] === nama)
const cellsOf = (nama: string, names: string) =>
  names.split(' ').map((name) => rows[rowOf(nama)]?.[headings.indexOf(name)] ?? '')

test('the file for OpenSID is a workbook with its headings alone, and with the one other sheet that it skips', () => {
  assert.match(String(taken.headers['content-disposition']), /opensid-3201011001\.xlsx/)
  assert.deepEqual(Object.keys(sheets), ['Data Penduduk', 'Kode Data'])
  assert.equal(
    headings.join(' '),
    'alamat nama no_kk nik sex tempatlahir tanggallahir pendidikan_kk_id pekerjaan_id status_kawin kk_level nama_ibu dusun rw rt',
  )
  assert.equal(rows.length, PEOPLE.length)
  assert.deepEqual(sheets['Kode Data']?.[1], ['Diambil oleh', 'agus, 10 November 2026'])
})

test('an address goes back into street, hamlet, RT and RW as they were imported', () => {
  assert.deepEqual(cellsOf('Sariyem', 'alamat dusun rt rw'), ['Kp. Baru No. 4', 'II', '003', '01'])
  assert.deepEqual(cellsOf('Zoe Nur Aini', 'alamat dusun rt rw'), ['Kampung Sawah', 'Sawah', '2', '5'])
})

test('what is not known has OpenSID’s sign for it or is empty, and no text is one that ends its import', () => {
  assert.deepEqual(cellsOf('Zoe Nur Aini', 'nik tanggallahir nama_ibu'), ['0', '', ''])
  assert.deepEqual(cellsOf('Karto', 'dusun rt rw kk_level'), ['-', '-', '-', ''])
  assert.match(cellsOf('Karto', 'alamat').join(), /^Gang [a-z ]{190,195}$/)
  assert.match(cellsOf('Wening', 'no_kk').join(), /^00\d{9}00000$/)
})

test('the officer reads which rows OpenSID will refuse, and why', () => {
  const notes = sheets['Kode Data'] ?? []
  const refused = notes.filter(([kind]) => kind === 'Perbaiki dahulu')
  assert.deepEqual(
    refused.map(([, why = '', baris]) => [/keluarganya belum|hubungan dalam/.exec(why)?.[0], baris]),
    [
      ['keluarganya belum', `Baris ${rowOf('Darto') + 2}`],
      ['hubungan dalam', `Baris ${rowOf('Karto') + 2}`],
    ],
  )
  assert.ok(notes.some(([, text]) => text === '5 orang; 2 perlu diperbaiki sebelum dimuat.'))
})
