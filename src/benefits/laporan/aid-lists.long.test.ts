import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { signDraft, termsOf } from '../../../test/support/aid/anggaran.ts'
import { confirmChanges, confirmNotes } from '../../../test/support/aid/catatan-bantuan.ts'
import { createAnswerDesk, listOf } from '../../../test/support/aid/jawaban.ts'
import { createOffice } from '../../../test/support/aid/paying-office.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createImporClient, fileForm } from '../../../test/support/files/impor.ts'
import { readAnyText } from '../../../test/support/files/pdf-text.ts'
import { readSheets } from '../../../test/support/files/sheets.ts'
import { mainOf, textOf } from '../../../test/support/pages/visitor.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  DESA_LAIN,
  type OfficerName,
  runWithout,
} from '../../../test/support/regency.ts'
import { approveImpor } from '../../intake/impor/register/approve-impor.ts'
import { storeTotals } from '../../measures/bnba/stored-totals.ts'

// A regency without the ministry imports its residents. The lists of aid come later, one by one.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await runWithout(regency)
await testDb.setJam('2026-11-10T09:00:00+07:00')
const files = await createImporClient(regency)
const desk = createAnswerDesk(regency)
after(async () => {
  await files.close()
  await testDb.close()
})

const NAMES = ['Sariyem', 'Karsih', 'Tukinem', 'Euis'] as const
type Name = (typeof NAMES)[number]
const nikOf = (nama: Name) => `32010141075${NAMES.indexOf(nama)}0001`
const HEAD = 'no_kk,nik,nama_lengkap,tanggal_lahir,jenis_kelamin,nama_ibu_kandung,hubungan_keluarga,kode_desa'

/** Each lives alone. With `column`, they receive that aid. */
async function upload(names: readonly Name[], tanggal: string, column?: string): Promise<void> {
  const rows = names.map((nama) => {
    const n = NAMES.indexOf(nama)
    const person = `320101010110000${n + 1},${nikOf(nama)},${nama},195${n}-07-01,P,Sumi,kepala keluarga`
    return `${person},${nama === 'Euis' ? DESA_LAIN : DESA}${column ? ',YA' : ''}`
  })
  const text = [column ? `${HEAD},${column}` : HEAD, ...rows, ''].join('\n')
  const sent = await files.accept(
    fileForm('a.csv', text, { tujuan: 'register', asal: 'Desa', tanggal }),
    'agus',
  )
  await files.drain()
  const impor_id = String(sent.headers.location).split('?')[0]?.split('/').at(-1)
  const approval = { peristiwa_id: randomUUID(), impor_id }
  await act(regency, 'agus', (own) => approveImpor.call(own, approval))
  await files.drain()
}

async function get(officer: OfficerName, path: string) {
  const answer = await desk.ask(officer, 'GET', path)
  assert.equal(answer.statusCode, 200, answer.body)
  return answer
}
const read = async (officer: OfficerName, path: string) =>
  textOf(mainOf((await get(officer, `/petugas${path}`)).body), ' ').replaceAll(/\s+/g, ' ')

async function post(officer: OfficerName, path: string, input: object): Promise<void> {
  const answer = await desk.ask(officer, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
  assert.ok(answer.statusCode < 300, answer.body)
}

async function readHome(officer: OfficerName): Promise<string> {
  await storeTotals(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  return read(officer, '')
}

async function idOf(nama: Name): Promise<string> {
  const { rows } = await testDb.owner.query('select individu_id from individu where nama_lengkap = $1', [
    nama,
  ])
  return rows[0].individu_id
}

const BLT = `/program/D${DESA}_2026_1`
const WITHOUT = '/bnba?bantuan=tidak'
const UPLOAD = 'Admin dinas mengunggahnya di Warga → Register yang sudah ada'
const readPdf = async () =>
  readAnyText((await get('rina', `/petugas${BLT}/laporan.pdf`)).rawPayload)
    .join(' ')
    .replaceAll(/\s+/g, ' ')

/** The count of double aid, and what it rests on. */
async function readDoubleAid(): Promise<[unknown, string]> {
  const sheets = await readSheets((await get('hendra', `/petugas${BLT}/laporan.xlsx`)).rawPayload)
  const row = sheets['Pemeriksaan']?.at(-1) ?? assert.fail()
  return [row['Banyaknya'], String(row['Dasar datanya'])]
}

await upload(NAMES, '2026-10-01')
const PAID_IDS = [await idOf('Sariyem'), await idOf('Karsih'), await idOf('Tukinem')]
const anggaran_id = randomUUID()

test('with residents only, no page counts people as without aid in silence', async () => {
  for (const officer of ['rina', 'budi', 'hendra'] as const) {
    assert.match(
      await readHome(officer),
      /tanpa bantuan Bantuan belum tercatat.*Daftar PKH, BPNT, dan PBI belum/,
    )
    for (const path of [WITHOUT, '/bnba?menurut=bantuan', '/cakupan'])
      assert.match(
        await read(officer, path),
        RegExp(`belum diketahui. Daftar PKH, BPNT, dan PBI .*${UPLOAD}`),
      )
    assert.match(await read(officer, '/bnba?menerima=PKH'), /Belum tercatat .*Daftar PKH belum tercatat/)
    assert.doesNotMatch(await read(officer, '/bnba?umur_dari=60'), /Daftar PKH/)
  }
  assert.match(await read('rina', '/cakupan'), /desilnya belum tercatat/)
  const { jumlah, daftar_bantuan } = (
    await get('ratna', '/api/v1/bnba?wilayah=3201&tidak_menerima=PKH')
  ).json()
  assert.deepEqual([jumlah, daftar_bantuan], [4, [{ program: 'PKH', periode: null, desa: 0, semua_desa: 2 }]])
})

test('who chooses and signs a decree reads that double aid was not checked', async () => {
  const terms = { ...termsOf(2026), bulan_pertama: 11, jumlah_tahap: 2, aturan_saran: 'BLT_DESA' }
  await post('rina', 'anggaran/createAnggaran', { ...terms, peristiwa_id: anggaran_id })
  const unchecked = /program nasional tidak diperiksa\. Daftar PKH dan BPNT belum tercatat/
  assert.match(await read('rina', `${BLT}/calon`), unchecked)
  await post('rina', 'anggaran/addPenerima', { anggaran_id, calon_dipilih: PAID_IDS })
  await signDraft(regency, 'rina', { anggaran_id }, {}, async () => {
    const card = await read('darma', '/usul_tindakan')
    assert.match(card, unchecked)
    assert.doesNotMatch(card, /Tidak ada peringatan[^.]*bantuan ganda/)
  })
})

test('before any payment is reported, "nothing paid" and "no findings" are no results', async () => {
  await post('rina', 'anggaran/openTahapDesa', { anggaran_id, nomor_tahap: 1 })
  assert.match(await read('rina', BLT), /Perlu dijawab Belum ada laporan/)
  assert.match(await readPdf(), /Uangnya mungkin sudah diterima.*Pembayaran tidak diperiksa/)
  const penerima_tunai = PAID_IDS.map((tercantum_id) => ({ tercantum_id, hasil_tunai: 'diserahkan' }))
  const round = { anggaran_id, periode: '2026-11', tanggal_serah: '2026-11-10' }
  await post('rina', 'anggaran/recordTunai', { ...round, penerima_tunai })
  assert.doesNotMatch(await readPdf(), /Uangnya mungkin sudah diterima|Pembayaran tidak diperiksa/)
})

test('without a list the signed report has no count of double aid, and says where to upload one', async () => {
  const [count, basis] = await readDoubleAid()
  assert.equal(count, 'tidak diperiksa')
  assert.match(basis, RegExp(`^Daftar PKH dan BPNT belum tercatat. ${UPLOAD}`))
  assert.doesNotMatch(basis, /3 dari 3/)
  assert.match(await readPdf(), /Daftar PKH dan BPNT belum tercatat/)
})

test('a list of another village checks nobody here, and an old one shows its year', async () => {
  await upload(['Euis'], '2025-03-01', 'pkh')
  await confirmNotes(regency)
  assert.equal((await readDoubleAid())[0], 'tidak diperiksa')
  assert.match(await readHome('rina'), /Daftar PKH, BPNT, dan PBI belum tercatat/)
  const partial = /daftar PKH Maret 2025 \(hanya 1 dari 2 desa\)\. Daftar BPNT dan PBI belum tercatat/
  assert.match(await readHome('hendra'), partial)
  assert.match(await read('hendra', WITHOUT), partial)
  assert.match(await read('ratna', WITHOUT), partial)
  const there = `/bnba?wilayah=${DESA_LAIN}&menerima=PKH`
  assert.match(await read('hendra', there), /Dibandingkan dengan daftar PKH Maret 2025\./)
})

test('a recipient who moves in brings her new village no list', async () => {
  const individu_id = await idOf('Euis')
  const move = (kode_desa: string): Promise<void> =>
    post('budi', 'individu/moveIndividu', {
      individu_id,
      kode_desa,
      sekeluarga: true,
      mulai: '2026-11-10',
      bukti: 'Suratnya dilihat.',
    })
  await move(DESA)
  await confirmChanges(regency)
  assert.equal((await readDoubleAid())[0], 'tidak diperiksa')
  assert.match(await readHome('rina'), /Daftar PKH, BPNT, dan PBI belum tercatat/)
  await move(DESA_LAIN)
  await confirmChanges(regency)
  assert.match(await readHome('hendra'), /daftar PKH Maret 2025 \(hanya 1 dari 2 desa\)/)
  for (const officer of ['hendra', 'ratna'] as const)
    assert.match(await read(officer, `/bnba?wilayah=${DESA_LAIN}&menerima=PKH`), /daftar PKH Maret 2025\./)
})

test('a PKH list that is uploaded for the report finds two, once it is confirmed', async () => {
  await testDb.setJam('2026-12-20T09:00:00+07:00')
  await upload(['Sariyem', 'Karsih'], '2026-12-20', 'pkh')
  assert.equal((await readDoubleAid())[0], 'tidak diperiksa')
  await confirmNotes(regency)
  const [count, basis] = await readDoubleAid()
  assert.equal(count, 2)
  assert.match(basis, /daftar PKH Desember 2026\. Daftar BPNT belum tercatat.*daftar pertama itu.*3 dari 3/)
  assert.doesNotMatch(await read('rina', '/bnba?tidak_menerima=PKH'), /aftar PKH/)
})

test('with every list there, the home page and the lists add nothing', async () => {
  await upload(['Sariyem'], '2026-12-20', 'pbi')
  await upload(['Karsih'], '2026-12-19', 'bpnt')
  await confirmNotes(regency)
  assert.doesNotMatch(await readHome('rina'), /aftar PKH|Bantuan belum tercatat/)
  assert.doesNotMatch(await read('rina', '/bnba?bantuan=ya'), /aftar PKH/)
})

test('a full answer of the ministry is a list also for a village without recipients, and one typed answer is none', async () => {
  const dated = { program_jawaban: 'PIP', tanggal_jawaban: '2026-12-20' }
  await desk.record(await desk.type(await idOf('Tukinem'), 'PIP', 'menerima', dated))
  assert.match(await read('rina', '/bnba?menerima=PIP'), /1 orang .*Daftar PIP belum tercatat/)
  await desk.apply(listOf({ nik: nikOf('Tukinem'), nama: 'Tukinem' }), '3201', dated)
  assert.match(
    await read('hendra', `/bnba?wilayah=${DESA_LAIN}&menerima=PIP`),
    /0 orang .*Dibandingkan dengan daftar PIP Desember 2026\./,
  )
})

test('a sealed recipient alone shows her village no list', async () => {
  await post('sri', 'individu/sealIndividu', { individu_id: await idOf('Sariyem'), diminta_oleh: 'diri' })
  for (const page of [await readHome('rina'), await read('rina', '/bnba?jaminan=tidak')])
    assert.match(page, /Daftar PBI belum tercatat/)
})

test('a recipient who comes from another regency brings no list either', async (t) => {
  const office = await createOffice(t, 'PKH', true)
  const { individu_id } = await office.add('Siti')
  const readLists = async (wilayah: string): Promise<unknown> =>
    (await office.ask('ratna', 'GET', `/api/v1/bnba?wilayah=${wilayah}&tidak_menerima=PKH`)).json()
      .daftar_bantuan[0].desa
  assert.equal(await readLists(DESA), 1)
  await office.move(individu_id, true)
  assert.equal(await readLists('3301012001'), 0)
})
