import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { seal } from '../../../../test/support/aid/penyerahan.ts'
import { orang } from '../../../../test/support/people.ts'
import { drainQueue } from '../../../../test/support/operation/queue.ts'
import { readSheets } from '../../../../test/support/files/read-sheets.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  DESA,
  DESA_LAIN,
  type OfficerName,
  WINDOW_OPEN,
} from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'
import { continueUnduhan } from '../unduhan/collect.ts'
import { MOST_ROWS, UNDUHAN_JOB } from '../unduhan/unduhan.ts'
import { deleteExpired } from '../unduhan/unduhan-store.ts'
import { findOpeningEntries, openEntries } from '../../../administration/bukaan/openings-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const read = async (text: string) => (await testDb.owner.query(text)).rows

const HOME = { kode_desa: DESA, alamat: 'Jl. Melati 4 Dusun Manis RT 002 RW 01' }
const FORMULA = '=HYPERLINK("x") #set 李'
const sariyem = orang('Sariyem', {
  ...HOME,
  nik: '3201014107800001',
  tanggal_lahir: '1980-07-01',
  jenis_kelamin: 'P',
})
const child = orang(FORMULA, HOME)
const keluarga_id = uuidFrom('keluarga Sariyem')
await act(regency, 'sistem', async (a) => {
  const neighbours = Array.from({ length: MOST_ROWS.pdf + 1 }, (_, n) =>
    orang(`Warga ${n}`, { kode_desa: DESA_LAIN }),
  )
  await createIndividuBulk(a, [sariyem, child, ...neighbours])
  await createKeluargaBulk(a, [{ keluarga_id, no_kk: '3201010101100001', kode_desa: DESA, sumber: 'warga' }])
  const member = { keluarga_id, dari: '2020-01-01', kode_kabkota: '3201' }
  await addAnggotaBulk(a, [
    { ...member, individu_id: sariyem.individu_id, hubungan_keluarga: 1 },
    { ...member, individu_id: child.individu_id, hubungan_keluarga: 4 },
  ])
})

let taken = 0
async function take(nama: OfficerName, saringan_bnba: string, bentuk_bnba: string, kolom_bnba?: string[]) {
  const peristiwa_id = uuidFrom('unduhan', String(taken++))
  const sent = { peristiwa_id, saringan_bnba, bentuk_bnba, kolom_bnba, keperluan_bnba: 'berkas_musyawarah' }
  const answer = await ask(nama, 'POST', '/api/v1/unduhan/takeBnba', sent)
  const download = (by = nama) => ask(by, 'GET', `/petugas/unduhan/${peristiwa_id}/berkas`)
  const sheets = async () => {
    assert.equal(answer.statusCode, 200, answer.body)
    const file = await download()
    assert.equal(file.statusCode, 200, file.body)
    return readSheets(file.rawPayload)
  }
  return { answer, peristiwa_id, download, sheets }
}
const readOpenings = (individu_id: string) =>
  act(regency, 'sistem', async (a) => openEntries(a, await findOpeningEntries(a, [individu_id], '3201')))

test('a village takes its own people with the chosen columns in words; the file says who took it, and each of them can read it', async () => {
  const file = await take('rina', '', 'xlsx', ['desa', 'nik', 'nama', 'umur', 'hubungan'])
  const { Daftar: list, Keterangan: about = [] } = await file.sheets()
  assert.deepEqual(
    list?.map((cells) => cells.join('|')),
    [
      'Nama|NIK|Umur|Hubungan dalam keluarga|Desa',
      'Sariyem|3201014107800001|46|kepala keluarga|Pondok Rajeg',
      `${FORMULA}|||anak|Pondok Rajeg`,
    ],
  )
  const said = Object.fromEntries(about)
  assert.equal(said['Diambil oleh'], 'rina (operator desa), 10 November 2026 pukul 09.00 WIB')
  assert.deepEqual([said['Keperluan'], said['Jumlah baris']], ['Musyawarah atau rapat', '2'])
  await file.sheets()
  const openings = await readOpenings(child.individu_id)
  assert.deepEqual(
    openings.map(({ peran, keperluan }) => [peran, keperluan]),
    [['operator_desa', 'berkas_musyawarah']],
  )
  assert.equal((await file.download('mimin')).statusCode, 404)
})

test('in a CSV no name is a formula, and a head who is only named in a column is on record too', async () => {
  const before = (await readOpenings(sariyem.individu_id)).length
  const { body } = await (
    await take('hendra', `wilayah=${DESA}&nik=tidak`, 'csv', ['nama', 'kepala'])
  ).download()
  const [, row, end] = body.split('\n')
  assert.match(row ?? '', /^"'=HYPERLINK\(""x""\) #set 李","Sariyem","hendra \(kepala dinas sosial\), 10 Nov/)
  assert.equal(end, '')
  assert.equal((await readOpenings(sariyem.individu_id)).length, before + 1)
})

test('a village’s families go to OpenSID with all their members, and to paper with any name', async () => {
  const sheets = await (await take('rina', 'unit=keluarga', 'opensid')).sheets()
  const [, head, second, ...more] = sheets['Data Penduduk'] ?? []
  assert.equal(
    head?.join('|'),
    'Jl. Melati 4|Sariyem|3201010101100001|3201014107800001|2||1980-07-01||||1||Manis|01|002',
  )
  assert.deepEqual([second?.[3], more], ['0', []])
  for (const nama of ['rina', 'budi', 'hendra', 'ratna'] as const) {
    const pdf = await (await take(nama, `wilayah=${DESA}`, 'pdf')).download()
    assert.equal(pdf.rawPayload.subarray(0, 5).toString(), '%PDF-', pdf.body)
  }
})

test('what a role may not take, or a file can’t hold, is refused with its reason and leaves no trace', async () => {
  const count = () => Promise.all(['unduhan', 'audit'].map((table) => read(`select count(*) from ${table}`)))
  const before = await count()
  const refused = async (...asked: Parameters<typeof take>) => (await take(...asked)).answer.body
  assert.equal((await take('asep', '', 'csv')).answer.statusCode, 403)
  assert.match(await refused('rina', `wilayah=${DESA_LAIN}`, 'csv'), /sesi\.di_luar_wilayah/)
  assert.match(await refused('rina', '', 'csv', ['disabilitas']), /bnba\.tertutup/)
  assert.match(await refused('rina', 'hamil=ya', 'csv'), /bnba\.tertutup/)
  assert.match(await refused('hendra', '', 'opensid'), /unduhan\.satu_desa/)
  assert.match(await refused('mimin', '', 'pdf'), /unduhan\.terlalu_panjang[\s\S]*2001/)
  await testDb.owner.query(`update installation set jenis = 'nyata'`)
  const unsigned = await refused('hendra', '', 'csv')
  await testDb.owner.query(`update installation set jenis = 'contoh'`)
  assert.match(unsigned, /petugas\.perlu_tanda/)
  assert.deepEqual(await count(), before)
})

test('who is sealed or erased between taking and downloading is in no file; her case team has her in its own', async () => {
  const [hiding, erased] = [await createCitizen(regency, 'Wening'), await createCitizen(regency, 'Darto')]
  const files = []
  for (const nama of ['rina', 'hendra'] as const)
    for (const bentuk of ['csv', 'xlsx', 'opensid']) files.push(await take(nama, `wilayah=${DESA}`, bentuk))
  const names = async (file: Awaited<ReturnType<typeof take>>) =>
    JSON.stringify(await file.sheets())
      .match(/Sariyem|Wening|Darto/g)
      ?.toSorted()
  for (const file of files) assert.deepEqual(await names(file), ['Darto', 'Sariyem', 'Wening'])
  await seal(regency, hiding.individu_id)
  await act(regency, 'sistem', (a) => eraseIndividu(a, erased.individu_id))
  for (const file of files) {
    assert.deepEqual(await names(file), ['Sariyem'])
    assert.equal(Object.values(await file.sheets())[0]?.length, 3, 'no empty row stands for them')
  }
  const own = await take('budi', 'dilindungi=ya', 'xlsx')
  assert.deepEqual(await names(own), ['Wening'])
  assert.match(JSON.stringify(await own.sheets()), /RAHASIA/)
  assert.equal(await names(await take('sri', 'dilindungi=ya', 'xlsx')), undefined)
})

test('a long list shows its progress, goes on after a restart, names everybody once, and expires', async () => {
  for (const kode_desa of ['3202011001', '3203012001', '3204052001'])
    await createCitizen(regency, `Jauh ${kode_desa}`, kode_desa)
  const file = await take('joko', '', 'csv', ['nama'])
  const page = async () => (await ask('joko', 'GET', '/petugas/unduhan')).body
  assert.match(await page(), /<progress[^>]* max="2006"[\s\S]*2\.00[34] dari 2\.006 baris/)
  assert.equal((await file.download()).statusCode, 409)
  const job = (isi: unknown) => continueUnduhan(regency.setara, actor('sistem'), isi)
  const own = { unduhan_id: file.peristiwa_id, pengambil_id: regency.petugas.joko, peran: 'pusdatin' }
  await Promise.all([job(own), job(own)])
  await testDb.owner.query('delete from graphile_worker._private_jobs')
  await job(null)
  await drainQueue(testDb, { [UNDUHAN_JOB]: job })
  const [, ...rows] = (await file.sheets())[''] ?? []
  assert.deepEqual([rows.length, new Set(rows.map(([nama]) => nama)).size], [2006, 2006])
  assert.deepEqual(
    await read(`select count(*)::int as entries, count(distinct subject_id)::int as people from audit
      where jenis = 'individu.open' and petugas_id = '${regency.petugas.joko}'`),
    [{ entries: 2006, people: 2006 }],
  )
  await act(regency, 'sistem', deleteExpired)
  assert.match(await page(), /Unduh CSV/)
  await testDb.setJam(WINDOW_OPEN.replace('-10T09:00', '-11T09:10'))
  assert.equal((await file.download()).statusCode, 404)
  await act(regency, 'sistem', deleteExpired)
  assert.deepEqual(await read('select from unduhan'), [])
})

test('a wife is not called head beside a member without a relation, unless she succeeds a sealed head', async () => {
  const kode_desa = '3201011003'
  const people = ['Jajang', 'Kokom', 'Tatang'].map((nama) => orang(nama, { kode_desa }))
  const [jajang = '', kokom = '', tatang = ''] = people.map(({ individu_id }) => individu_id)
  const member = { keluarga_id: uuidFrom('keluarga Jajang'), dari: '2020-01-01', kode_kabkota: '3201' }
  await act(regency, 'sistem', async (a) => {
    await createIndividuBulk(a, people)
    await createKeluargaBulk(a, [
      { keluarga_id: member.keluarga_id, no_kk: '3201010101100002', kode_desa, sumber: 'warga' },
    ])
    await addAnggotaBulk(a, [
      { ...member, individu_id: jajang, hubungan_keluarga: null },
      { ...member, individu_id: kokom, hubungan_keluarga: 3 },
    ])
  })
  await seal(regency, tatang)
  const list = async (unit: string): Promise<string[] | undefined> => {
    const file = await take('hendra', `wilayah=${kode_desa}&unit=${unit}`, 'xlsx', ['nama', 'kepala'])
    return (await file.sheets())['Daftar']?.slice(1).map(String)
  }
  assert.deepEqual(await list('individu'), ['Jajang,Jajang', 'Kokom,Jajang'])
  assert.deepEqual(await list('keluarga'), ['Jajang,Jajang'])
  await act(regency, 'sistem', (a) =>
    addAnggotaBulk(a, [{ ...member, individu_id: tatang, hubungan_keluarga: 1 }]),
  )
  assert.deepEqual(await list('individu'), ['Kokom,Kokom', 'Jajang,Kokom'])
  assert.deepEqual(await list('keluarga'), ['Kokom,Kokom'])
})
