import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { DeflateRaw } from 'node:zlib'
import { NodeCompiler } from '@myriaddreamin/typst-ts-node-compiler'
import { parse } from 'csv-parse/sync'
import { sql } from 'kysely'
import { decreeFor, signDraft, termsOf } from '../../../test/support/aid/anggaran.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFamily } from '../../../test/support/aid/jawaban.ts'
import { createOfficeApp, clientOf, doorsOf, postForm } from '../../../test/support/office-client.ts'
import { createPasangan, mergePasangan } from '../../../test/support/records/pasangan.ts'
import { readBoldText, readText } from '../../../test/support/files/pdf-text.ts'
import {
  act,
  actor,
  appointElsewhere,
  createRegency,
  DESA,
  DESA_LAIN,
  type OfficerName,
  runWithout,
} from '../../../test/support/regency.ts'
import { mainOf, textOf } from '../../../test/support/pages/visitor.ts'
import { findAnggaran } from '../../core/kepesertaan/anggaran.ts'
import { getDecrees } from '../../core/kepesertaan/keputusan.ts'
import { recordNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import { csvLine } from '../../platform/lib/formats/csv/csv-write.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { sealIndividu } from '../../records/individu/protection/seal-individu.ts'
import { openBook } from '../pembayaran/reconcile/book.ts'
import { reconcile } from '../pembayaran/reconcile/reconcile.ts'
import { schemeOf } from '../pembayaran/reconcile/scheme.ts'
import { readTotals } from '../pembayaran/reconcile/totals.ts'
import { ANGGARAN_WORK } from './lost-work.ts'
import { forgetOrders } from '../../../test/support/aid/payment-list.ts'
import { sendOffice } from '../../../test/support/cases.ts'
import { answerPindah } from '../../records/individu/pindah/move-regency.ts'
import { runPindah } from '../pbi/move-insured.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
await testDb.setJam('2026-11-10T09:00:00+07:00')
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)

const sari = await createFamily(regency, 'Sariyem', DESA, { others: ['Anak Sariyem'] })
const tono = await createFamily(regency, 'Tono', DESA)
const wati = await createFamily(regency, 'Wati Sembunyi', DESA)
const yatim = await createFamily(regency, 'Yatim', DESA, { head: { tanggal_lahir: '2014-01-01' } })
const jauh = await createFamily(regency, 'Orang Jauh', DESA_LAIN)
const [BLT, BANK, MENDADAK] = [`D${DESA}_2026_1`, 'D3201_2026_1', 'D3201_2026_2']
const OFFICE: OfficerName[] = ['budi', 'hendra']
const ids = new Map<string, string>()
const DAY = '2026-11-10'

/** Sends an act as each officer in turn. Throws the answer of who is refused. */
async function post(officers: OfficerName[], path: string, input: object): Promise<void> {
  const sent = { peristiwa_id: randomUUID(), ...input }
  for (const nama of officers) {
    const { statusCode, body } = await ask(nama, 'POST', `/api/v1/${path}`, sent)
    if (statusCode >= 300) throw new Error(body)
  }
}

const take = (officers: OfficerName[], tindakan: string, program: string, input: object = {}) =>
  post(officers, `anggaran/${tindakan}`, { anggaran_id: ids.get(program), ...input })

async function create(nama: OfficerName, tindakan: string, program: string, form: object): Promise<void> {
  ids.set(program, randomUUID())
  await post([nama], `anggaran/${tindakan}`, { ...form, peristiwa_id: ids.get(program) })
}

async function decree(officers: OfficerName[], program: string, more: object = {}): Promise<void> {
  await take(officers.slice(0, 1), 'freezeKeputusan', program)
  const { frozen } = await act(regency, 'hendra', async (own) =>
    getDecrees(own, (await findAnggaran(own, program)) ?? assert.fail()),
  )
  const paper = {
    draf_id: frozen?.sidik,
    nomor_sk: `SK ${frozen?.urutan}`,
    tanggal_sk: DAY,
    tanggal_musdes: DAY,
  }
  await take(officers, 'recordKeputusan', program, { ...paper, ...more })
}

const get = (nama: OfficerName, program: string, what: string, periode = '2026-11') =>
  ask(nama, 'GET', `/petugas/program/${program}/tahap/${periode}/${what}`)
const read = async (...asked: Parameters<typeof get>) => textOf(mainOf((await get(...asked)).body), ' ')
const readPage = async (nama: OfficerName, path: string) =>
  textOf(mainOf((await ask(nama, 'GET', `/petugas${path}`)).body), ' ')
const print = async (nama: OfficerName, program: string, query = '') =>
  readBoldText((await get(nama, program, `tanda-terima.pdf${query}`)).rawPayload).join(' ')

const tick = (
  nama: OfficerName,
  program: string,
  who: { individu_id: string },
  said: object = {},
  more: object = {},
) =>
  take([nama], 'recordTunai', program, {
    periode: '2026-11',
    tanggal_serah: DAY,
    penerima_tunai: [{ tercantum_id: who.individu_id, hasil_tunai: 'diserahkan', ...said }],
    ...more,
  })

/** November's rupiah paid, and the kinds of its open findings. */
async function sumUp(program: string): Promise<(number | string)[]> {
  const [totals] = await act(regency, 'hendra', (own) =>
    readTotals(own, sql`program = ${program} and periode = '2026-11'`),
  )
  return [totals?.paid ?? -1, ...(totals?.open ?? []).map(({ jenis }) => jenis).toSorted()]
}

type Transfer = Record<string, string>
const takeFile = async (nama: OfficerName = 'budi', query = ''): Promise<Transfer[]> =>
  parse((await get(nama, BANK, `bank.csv${query}`)).body, { columns: true, bom: true })
const tell = (file: Transfer[]) =>
  file.map((row) => [row['nama_lengkap'], row['jumlah'], row['sudah_keluar']?.slice(0, 9)].join())

async function report(row: Transfer | undefined, status: string, tanggal = DAY): Promise<void> {
  const filled = { ...row, status, tanggal }
  const table = Buffer.from([Object.keys(filled), Object.values(filled)].map(csvLine).join(''))
  await post(['hendra'], 'pembayaran/recordPembayaran', {
    berkas_pembayaran: await regency.setara.berkas.put(table, 'expires'),
    bacaan: { 'semua.ralat': 'tidak' },
  })
}

const carry = (jenis_temuan: string, program = BANK) =>
  post(OFFICE, 'pembayaran/resolveTemuan', {
    program,
    periode: '2026-11',
    jenis_temuan,
    jawaban_temuan: 'dibawa',
    keterangan_temuan: 'Tetap dibayar.',
  })

const TERMS = { ...termsOf(2026), bulan_pertama: 11, jumlah_tahap: 1 }
await create('rina', 'createAnggaran', BLT, TERMS)
await take(['rina'], 'addPenerima', BLT, {
  calon_dipilih: [sari, tono, wati, yatim].map((one) => one.individu_id),
})
await decree(['rina', 'darma'], BLT)
await take(['rina'], 'openTahapDesa', BLT, { nomor_tahap: 1 })
await create('budi', 'createAnggaran', BANK, { ...TERMS, disalurkan: 'bank' })
const accounts = [sari, tono, wati].map(({ nik }, n) => `${nik},BJB,00112233${n}`)
await take(['budi'], 'uploadPenerima', BANK, {
  tabel: ['NIK,Bank,No Rekening', ...accounts, `${jauh.nik},,`, `${yatim.nik},,`].join('\n'),
})
await decree(OFFICE, BANK)
await take(OFFICE, 'openTahap', BANK, { nomor_tahap: 1 })
const sealing = { peristiwa_id: randomUUID(), individu_id: wati.individu_id, diminta_oleh: 'diri' }
await act(regency, 'budi', (own) => sealIndividu.call(own, sealing))

/** The rows that say that something left the office. */
async function countMarks(): Promise<unknown> {
  const counts =
    'select (select count(*) from anggaran_keluar) as keluar, (select count(*) from audit) as audit'
  return (await testDb.owner.query(counts)).rows
}

test('a sheet that cannot be set marks no payment as gone out, and nobody as read', async (t) => {
  const before = await countMarks()
  t.mock.method(NodeCompiler.prototype, 'pdf', () => assert.fail('out of memory'))
  assert.equal((await get('rina', BLT, 'tanda-terima.pdf')).statusCode, 503)
  assert.deepEqual(await countMarks(), before)
})

test('nor does a workbook for the bank that cannot be packed', async (t) => {
  const before = await countMarks()
  t.mock.method(DeflateRaw.prototype, '_transform', (_: Buffer, __: string, done: (error: Error) => void) =>
    done(new Error('out of memory')),
  )
  assert.equal((await get('budi', BANK, 'bank.xlsx')).statusCode, 503)
  assert.deepEqual(await countMarks(), before)
})

test("a village's sheet withholds a lone child, and only the head's list has a sealed person", async () => {
  // of two that are asked for at once, one is a copy
  const both = await Promise.all([print('rina', BLT), print('rina', BLT)])
  const [sheet = '', copy = ''] = both[0].includes('Ini salinan') ? both.toReversed() : both
  assert.match(
    sheet,
    /1 penerima tidak lagi tercatat di desa ini.*Sariyem.*Tono.*Yatim.*2 bantuan, Rp600\.000/,
  )
  assert.doesNotMatch(sheet + (await read('rina', BLT, 'tunai')), /Wati|Ini salinan/)
  assert.match(copy, /Ini salinan/)
  await assert.rejects(tick('rina', BLT, yatim), /tunai_anak/)
  for (const one of [wati, jauh]) await assert.rejects(tick('rina', BLT, one), /tunai_lain/)
  for (const nama of ['rina', 'budi'] as const)
    assert.equal((await get(nama, BLT, 'tanda-terima.pdf?daftar=dilindungi')).statusCode, 404)
  for (const nama of ['mimin', 'budi'] as const) {
    assert.equal((await get(nama, BLT, 'tunai')).statusCode, 404)
    await assert.rejects(tick(nama, BLT, sari), /program_lain/)
  }
  assert.match(await print('hendra', BLT, '?daftar=dilindungi'), /Wati Sembunyi.*1 bantuan/)
  assert.doesNotMatch(await read('hendra', BLT, 'tunai?daftar=dilindungi'), /Wati/)
  await tick('hendra', BLT, wati)
  assert.deepEqual(await sumUp(BLT), [300_000, 'tanpa_kabar'])
  assert.match(await readPage('rina', `/program/${BLT}`), /2026\): sebagian dilaporkan/)
  const home = (await ask('rina', 'GET', '/petugas')).body
  assert.ok(home.includes(`/petugas/program/${BLT}?periode=2026-11`))
  assert.doesNotMatch(home, /tanpa_kabar|Buka tahap/)
})

test('a tick counts once, and changes only as a correction', async () => {
  await assert.rejects(tick('rina', BLT, sari, {}, { tanggal_serah: '2026-11-11' }), /belum_terjadi/)
  await tick('rina', BLT, sari)
  await tick('rina', BLT, sari, {}, { tanggal_serah: '2026-11-09' })
  await tick('rina', BLT, sari, {}, { ralat_tunai: true })
  await assert.rejects(tick('rina', BLT, sari, { hasil_tunai: 'tidak_diambil' }), /tunai_sudah/)
  assert.deepEqual(await sumUp(BLT), [600_000, 'tanpa_kabar'])
  await tick('rina', BLT, sari, { nama_pengambil: 'Anak Sariyem' }, { ralat_tunai: true })
  await tick('rina', BLT, tono, { nama_pengambil: 'Tetangga Bejo' })
  assert.deepEqual(await sumUp(BLT), [900_000, 'diralat', 'pengambil_lain', 'tanpa_kabar'])
  assert.match(await read('rina', BLT, 'tunai'), /Diambil Anak Sariyem.*Diambil Tetangga Bejo/)
})

test('a form with a fault comes back as it was typed, and names the row', async () => {
  const key = `2026-11.${yatim.individu_id}`
  const { statusCode, body } = await postForm(app, 'rina', `/petugas/program/${BLT}/tahap/2026-11/tunai`, {
    peristiwa_id: randomUUID(),
    tanggal_serah: '2026-11-08',
    serah: key,
  })
  assert.equal(statusCode, 400)
  assert.match(body, /Yatim: Ia belum 17 tahun[^]* checked[^]*value="2026-11-08"/)
})

test('a transfer goes out once, and again only after a failure that two officers carry forward', async () => {
  const file = await takeFile()
  assert.deepEqual(tell(file), ['Sariyem,300000,', 'Tono,300000,'])
  assert.deepEqual(tell(await takeFile('hendra', '?daftar=dilindungi')), ['Wati Sembunyi,300000,'])
  await assert.rejects(tick('budi', BANK, tono), /tunai_bank/)
  await report(file[0], 'tidak transaksi')
  await tick('budi', BANK, jauh)
  for (const jenis of ['tanpa_kabar', 'tidak_dipakai']) await carry(jenis)
  assert.deepEqual(tell(await takeFile()), ['Sariyem,300000,Sudah ada', 'Tono,300000,Sudah ada'])
  await report(file[1], 'GAGAL')
  assert.equal(tell(await takeFile())[1], 'Tono,,Gagal ata')
  await carry('gagal')
  assert.match((await ask('budi', 'GET', `/petugas/program/${BANK}`)).body, /dengan daftar tersendiri/)
  await testDb.setJam('2026-11-11T09:00:00+07:00')
  assert.deepEqual(tell(await takeFile()), ['Tono,300000,'])
  await take(['budi'], 'changePenerima', BANK, {
    tercantum_id: tono.individu_id,
    mulai_tahap: 1,
    nilai_penerima: 1000,
  })
  await assert.rejects(take(['budi'], 'freezeKeputusan', BANK), /belum_kembali/)
  assert.equal(tell(await takeFile())[1], 'Tono,300000,Sudah ada')
  await report(file[1], 'retur', '2026-11-11')
  assert.equal(tell(await takeFile())[1], 'Tono,,Gagal ata')
  await carry('gagal')
  assert.deepEqual(tell(await takeFile()), ['Tono,300000,'])
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  await report(file[1], 'dibayar', '2026-11-12')
  assert.equal(tell(await takeFile())[1], 'Tono,,Sudah dit')
})

test("a regency's cash is ticked off village by village", async () => {
  assert.match(await read('budi', BANK, 'tunai'), /Pilih desanya.*Pondok Rajeg, Cibinong 1 dari 1.* 0 dari 1/)
  assert.doesNotMatch(await read('budi', BANK, `tunai?desa=${DESA}`), /Orang Jauh/)
  assert.match(await print('budi', BANK), /Yatim.*0 bantuan.*Orang Jauh/)
})

test('further unplanned aid in a month stands beside the first, and corrects nothing', async () => {
  const { nama_program, tahun_anggaran, pagu_program, sumber_dana } = TERMS
  await create('budi', 'createMendadak', MENDADAK, {
    nama_program,
    tahun_anggaran,
    pagu_program,
    sumber_dana,
  })
  for (const nomor_permohonan of ['470/1', '470/2']) {
    const aid = { individu_id: tono.individu_id, nilai_bantuan: 500_000, guna_bantuan: 'berobat' }
    await take(OFFICE, 'grantBantuan', MENDADAK, { ...aid, nomor_permohonan })
    assert.match(await print('budi', MENDADAK), /1 bantuan, Rp500\.000/)
    await tick('budi', MENDADAK, tono)
  }
  assert.deepEqual(await sumUp(MENDADAK), [1_000_000])
  for (const path of ['', '/penerima', '/tahap/2026-11/tunai'])
    assert.doesNotMatch(await readPage('budi', `/program/${MENDADAK}${path}`), /tahap 11/i)
  const peristiwa_id = randomUUID()
  const more = {
    individu_id: tono.individu_id,
    nilai_bantuan: 2_000_000,
    guna_bantuan: 'berobat',
    nomor_permohonan: '470/9',
  }
  await take(['budi'], 'grantBantuan', MENDADAK, { ...more, peristiwa_id })
  assert.match(await readPage('hendra', '/usul_tindakan'), /Rp2\.000\.000/)
  const approved = await postForm(app, 'hendra', '/petugas/anggaran/grantBantuan', { peristiwa_id })
  assert.equal(approved.headers.location, `/petugas/program/${MENDADAK}`)
})

test("a child's aid goes to the family's adult, and a programme that a decree stops has closed its year", async () => {
  const program = `D${DESA}_2026_2`
  const child = await createFamily(regency, 'Bocah', DESA, {
    head: { tanggal_lahir: '2014-01-01' },
    others: ['Bibi Ningsih'],
  })
  await create('rina', 'createAnggaran', program, { ...TERMS, jumlah_tahap: 2 })
  await take(['rina'], 'addPenerima', program, { calon_dipilih: [child.individu_id] })
  await decree(['rina', 'darma'], program)
  await take(['rina'], 'openTahapDesa', program, { nomor_tahap: 1 })
  assert.match(await read('rina', program, 'tunai'), /Bocah .*Wali: Bibi Ningsih/)
  await tick('rina', program, child, {}, { tanggal_serah: '2026-11-12' })
  assert.match(await read('rina', program, 'tunai'), /Diambil Bibi Ningsih/)
  await post(['rina'], 'pembayaran/closeTahap', { program, periode: '2026-11' })
  await take(['rina'], 'endPenerima', program, { tercantum_id: child.individu_id })
  await decree(['rina', 'darma'], program)
  const { body } = await ask('rina', 'GET', `/petugas/program/${program}`)
  assert.match(body, /Tahun 2026 selesai[^]*1 dari 2 tahap/)
  assert.doesNotMatch(body, /masih terutang/, 'the village’s other programme owes, and this one does not')
  assert.doesNotMatch(body, /Buka tahap/)
  await testDb.setJam('2026-12-02T09:00:00+07:00')
  assert.doesNotMatch(await readPage('rina', ''), /Buka tahap/)
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  assert.match(
    (await ask('rina', 'GET', `/petugas/program/${program}/laporan`)).body,
    /yang dihitung sudah ditutup/,
  )
})

const grant = ({ individu_id }: { individu_id: string }, nomor_permohonan: string, nilai_bantuan = 500_000) =>
  take(OFFICE, 'grantBantuan', MENDADAK, {
    individu_id,
    nilai_bantuan,
    guna_bantuan: 'berobat',
    nomor_permohonan,
  })

const lineOf = (program: string, { individu_id }: { individu_id: string }) =>
  act(regency, 'hendra', async (own) => {
    const scheme = schemeOf((await findAnggaran(own, program)) ?? assert.fail())
    const [line] = await reconcile(own, await openBook(own, scheme, ['2026-11']), [individu_id])
    return line ?? assert.fail()
  })

test('a tick counts the aid that was signed for, and not one that was given after the sheet', async () => {
  await grant(jauh, '470/3')
  await print('budi', MENDADAK)
  await grant(jauh, '470/4', 200_000)
  await tick('budi', MENDADAK, jauh)
  assert.equal((await lineOf(MENDADAK, jauh)).paid, 500_000)
  assert.match(await print('budi', MENDADAK), /1 bantuan, Rp200\.000/)
  await tick('budi', MENDADAK, jauh)
  assert.equal((await lineOf(MENDADAK, jauh)).paid, 700_000)
})

test('a write-off swallows no aid that is given after it', async () => {
  await grant(sari, '470/5')
  await tick('budi', MENDADAK, sari, { hasil_tunai: 'tidak_diambil' })
  const [{ temuan_id, jenis } = assert.fail()] = (await lineOf(MENDADAK, sari)).findings
  const answer = (jawaban_temuan: string) =>
    post(OFFICE, 'pembayaran/resolveTemuan', {
      program: MENDADAK,
      periode: '2026-11',
      temuan_id,
      jenis_temuan: jenis,
      jawaban_temuan,
      keterangan_temuan: 'Sudah ditanyakan.',
    })
  await answer('gugur')
  await testDb.setJam('2026-11-12T09:30:00+07:00')
  await grant(sari, '470/7', 30_000)
  const { cancelled, outstanding } = await lineOf(MENDADAK, sari)
  assert.deepEqual([cancelled, outstanding], [500_000, 30_000])
  await take(['budi'], 'endPenerima', MENDADAK, { tercantum_id: sari.individu_id, mulai_tahap: 11 })
  await assert.rejects(decree(OFFICE, MENDADAK), /sudah_gugur/)
  await testDb.setJam('2026-11-12T10:00:00+07:00')
  await answer('dibuka')
  await decree(OFFICE, MENDADAK)
  await grant(sari, '470/6', 100_000)
  await tick('budi', MENDADAK, sari, {}, { tanggal_serah: '2026-11-11' })
  assert.equal((await lineOf(MENDADAK, sari)).paid, 100_000)
})

test("a bank's row counts for the signed name, whatever has happened to the record since", async () => {
  const program = 'D3201_2026_3'
  const [renamed, one, other] = [
    await createFamily(regency, 'Salah Ketik', DESA),
    await createFamily(regency, 'Karto Ganda', DESA),
    await createFamily(regency, 'Karto Gandha', DESA),
  ]
  await create('budi', 'createAnggaran', program, { ...TERMS, untuk_siapa: 'individu', disalurkan: 'bank' })
  const rows = [renamed, one, other].map(({ nik }, n) => `${nik},BJB,00445566${n}`)
  await take(['budi'], 'uploadPenerima', program, { tabel: ['NIK,Bank,No Rekening', ...rows].join('\n') })
  await decree(OFFICE, program)
  await take(OFFICE, 'openTahap', program, { nomor_tahap: 1 })
  const files = await Promise.all(OFFICE.map((nama) => get(nama, program, 'bank.csv')))
  const [file = [], copy] = files
    .map(({ body }): Transfer[] => parse(body, { columns: true, bom: true }))
    .toSorted((a, b) => tell(a).join().length - tell(b).join().length)
  assert.deepEqual(
    [file, copy].map((own) => own?.filter((row) => row['sudah_keluar']).length),
    [0, 3],
  )
  const fakta = { nama_lengkap: 'Betul Sekali', nik: '3201010101809999' }
  const change = { individu_id: renamed.individu_id, fakta, sumber: 'petugas', tanggal_sumber: DAY } as const
  await act(regency, 'budi', (own) => changeIndividu(own, change))
  await mergePasangan(regency, await createPasangan(regency, one.individu_id, other.individu_id))
  for (const row of file) await report(row, 'dibayar')
  assert.deepEqual(await sumUp(program), [900_000])
})

test('nobody gets a second place under her other record', async () => {
  const program = 'D3201_2026_4'
  const root = await createFamily(regency, 'Darmi Dua', DESA)
  const listed = await createFamily(regency, 'Darmie Dua', DESA, { head: { nik: null } })
  await create('budi', 'createAnggaran', program, TERMS)
  await take(['budi'], 'addPenerima', program, { calon_dipilih: [listed.individu_id] })
  await decree(OFFICE, program)
  await mergePasangan(regency, await createPasangan(regency, root.individu_id, listed.individu_id))
  await take(['budi'], 'addPenerima', program, { calon_dipilih: [root.individu_id] })
  await assert.rejects(decree(OFFICE, program), /anggaran.kosong/)
})

test('a village replaces nobody whom the head may have paid, and the head can aid whom it drops', async () => {
  const [program, regencys] = [`D${DESA}_2026_3`, 'D3201_2026_5']
  const wife = await createFamily(regency, 'Istri Lari', DESA, { others: ['Suami Tinggal'] })
  await grant(wife, '470/7')
  await create('budi', 'createAnggaran', regencys, TERMS)
  await take(['budi'], 'addPenerima', regencys, { calon_dipilih: [wife.others[0]?.individu_id] })
  await decree(OFFICE, regencys)
  await create('rina', 'createAnggaran', program, TERMS)
  await take(['rina'], 'addPenerima', program, { calon_dipilih: [wife.individu_id] })
  await decree(['rina', 'darma'], program)
  await take(['rina'], 'openTahapDesa', program, { nomor_tahap: 1 })
  const hiding = { ...sealing, peristiwa_id: randomUUID(), individu_id: wife.individu_id }
  await act(regency, 'budi', (own) => sealIndividu.call(own, hiding))
  await print('hendra', program, '?daftar=dilindungi')
  await testDb.setJam('2026-11-13T09:00:00+07:00')
  const place = { tercantum_id: wife.individu_id, mulai_tahap: 1 }
  await take(['rina'], 'changePenerima', program, { ...place, calon_id: tono.individu_id })
  const replace = () => decree(['rina', 'darma'], program, { belum_diserahkan: true })
  await assert.rejects(replace(), /di_dinas/)
  await tick('hendra', program, wife, { hasil_tunai: 'tidak_diambil' }, { tanggal_serah: '2026-11-13' })
  await replace()
  const work = ANGGARAN_WORK.find(({ name }) => name === 'penerima_dilindungi') ?? assert.fail()
  const waiting = () =>
    act(regency, 'hendra', async (own) => JSON.stringify(await work.waiting(own, 'owner')))
  assert.ok((await waiting()).includes(wife.individu_id))
  await take(['hendra'], 'addPenerima', regencys, { calon_dipilih: [wife.individu_id] })
  await decree(['hendra', 'budi'], regencys)
  assert.equal(await waiting(), '[]')
  await take(OFFICE, 'openTahap', regencys, { nomor_tahap: 1 })
  assert.match(await print('hendra', regencys, '?daftar=dilindungi'), /Istri Lari.*1 bantuan/)
  await tick('hendra', regencys, wife, {}, { tanggal_serah: '2026-11-13' })
  assert.match(await print('budi', regencys), /Suami Tinggal.*1 bantuan/)
})

test('a payee who marries into another listed family keeps her one place, also when her failure is reversed', async () => {
  const program = 'D3201_2026_6'
  const bride = await createFamily(regency, 'Pengantin Putri', DESA)
  const groom = await createFamily(regency, 'Pengantin Pria', DESA)
  const spare = await createFamily(regency, 'Cadangan', DESA)
  await create('budi', 'createAnggaran', program, { ...TERMS, disalurkan: 'bank', nama_program: 'Nikah' })
  const rows = [bride, groom].map(({ nik }, n) => `${nik},BJB,00778899${n}`)
  await take(['budi'], 'uploadPenerima', program, { tabel: ['NIK,Bank,No Rekening', ...rows].join('\n') })
  await decree(OFFICE, program)
  const join = ({ keluarga_id }: { keluarga_id: string }) =>
    testDb.owner.query(
      'update anggota_keluarga set keluarga_id = $1, hubungan_keluarga = 3 where individu_id = $2',
      [keluarga_id, bride.individu_id],
    )
  await join(spare)
  await take(['budi'], 'changePenerima', program, {
    tercantum_id: bride.individu_id,
    calon_id: jauh.individu_id,
  })
  await take(['budi'], 'addPenerima', program, { calon_dipilih: [bride.individu_id] })
  await take(['budi'], 'dropPenerima', program, { tercantum_id: jauh.individu_id })
  await assert.rejects(decree(OFFICE, program), /dua_tempat/)
  await join(groom)
  await take(OFFICE, 'openTahap', program, { nomor_tahap: 1 })
  const download = async (): Promise<Transfer[]> =>
    parse((await get('budi', program, 'bank.csv')).body, { columns: true, bom: true })
  const [his, hers] = await download()
  const change = {
    individu_id: bride.individu_id,
    fakta: { nik: '3201014101809998' },
    sumber: 'petugas',
    tanggal_sumber: DAY,
  } as const
  await act(regency, 'budi', (own) => changeIndividu(own, change))
  await report(his, 'dibayar')
  await report(hers, 'Rekening tutup')
  const answer = {
    peristiwa_id: randomUUID(),
    program,
    periode: '2026-11',
    jenis_temuan: 'gagal',
    jawaban_temuan: 'dibawa',
    keterangan_temuan: 'Tetap dibayar.',
  }
  await post(['budi'], 'pembayaran/resolveTemuan', answer)
  const answered = await postForm(app, 'hendra', '/petugas/pembayaran/resolveTemuan', {
    peristiwa_id: answer.peristiwa_id,
  })
  assert.equal(answered.headers.location, `/petugas/program/${program}?periode=2026-11`)
  assert.deepEqual(tell(await download()), ['Pengantin Putri,300000,'])
  const [failure] = (await lineOf(program, bride)).reports
  assert.match(await readPage('budi', `/program/${program}`), /13 Nov 2026, 09\.00 WIB hendra/i)
  const [url, peristiwa_id] = ['/petugas/pembayaran/reverseLaporan', randomUUID()]
  const reversal = {
    peristiwa_id,
    program,
    laporan_id: failure?.of.ids[0] ?? '',
    sebab_batal_laporan: 'Bank salah menulis.',
  }
  const preview = async (nama: OfficerName, sent: Record<string, string>) =>
    textOf(mainOf((await postForm(app, nama, url, sent)).body), ' ')
  assert.match(
    await preview('budi', reversal),
    /^(?!.*D3201).*Nikah 2026 November 2026.*Ajukan untuk disetujui: Batalkan laporan Tidak jadi/s,
  )
  await postForm(app, 'budi', url, { ...reversal, dilihat: 'ya' })
  assert.match(await readPage('hendra', '/usul_tindakan'), /Periksa, lalu setujui/)
  assert.match(await preview('hendra', { peristiwa_id }), /^(?!.*D3201).*Setujui: Batalkan laporan/s)
  const approved = await postForm(app, 'hendra', url, { peristiwa_id, dilihat: 'ya' })
  assert.equal(approved.headers.location, `/petugas/program/${program}`)
  assert.equal(tell(await download())[1], 'Pengantin Putri,300000,Sudah ada')
  await report(hers, 'dibayar')
  assert.deepEqual(await sumUp(program), [600_000])
})

test("a sealed woman whom her village lists again is the verifiers' work, and is paid once", async () => {
  const own = await createFamily(regency, 'Lastri Lari', DESA)
  const again = await createFamily(regency, 'Lastry Lari', DESA, { head: { nik: null } })
  const { anggaran_id, program } = await decreeFor(regency, 'rina', [own, again], {
    ...TERMS,
    nama_program: 'Dua kali',
  })
  await post(['rina'], 'anggaran/openTahapDesa', { anggaran_id, nomor_tahap: 1 })
  const hiding = { ...sealing, peristiwa_id: randomUUID(), individu_id: own.individu_id }
  await act(regency, 'budi', (a) => sealIndividu.call(a, hiding))
  const pasangan_id = await createPasangan(regency, own.individu_id, again.individu_id)
  assert.match(await readPage('budi', ''), /supaya bantuan tidak ganda/)
  assert.doesNotMatch(await readPage('rina', ''), /supaya bantuan tidak ganda/)
  await mergePasangan(regency, pasangan_id)
  assert.doesNotMatch(await readPage('budi', ''), /supaya bantuan tidak ganda/)
  assert.match(await print('hendra', program, '?daftar=dilindungi'), /1 bantuan/)
  assert.match(await read('hendra', program, 'tunai?daftar=dilindungi'), /Ditahan: tercantum dua kali/)
})

test('of two merged records, the place that has gone out is the one that is paid', async () => {
  const root = await createFamily(regency, 'Parjo Pindah', DESA)
  const again = await createFamily(regency, 'Parjoh Pindah', DESA_LAIN, { head: { nik: null } })
  const { anggaran_id, program } = await decreeFor(regency, 'budi', [root, again], {
    ...TERMS,
    nama_program: 'Dua desa',
  })
  await post(OFFICE, 'anggaran/openTahap', { anggaran_id, nomor_tahap: 1 })
  assert.match(await print('budi', program, `?desa=${DESA_LAIN}`), /Parjoh Pindah.*1 bantuan/)
  await mergePasangan(regency, await createPasangan(regency, root.individu_id, again.individu_id))
  assert.match(await read('budi', program, `tunai?desa=${DESA}`), /Ditahan: tercantum dua kali/)
  assert.doesNotMatch(await read('budi', program, `tunai?desa=${DESA_LAIN}`), /Ditahan/)
})

test('the village reads of a wish for delivery only with her consent: on the sheet, the page and the bank’s file', async () => {
  const her = await createFamily(regency, 'Mak Baring', DESA)
  const { anggaran_id, program } = await decreeFor(regency, 'rina', [her], {
    ...TERMS,
    nama_program: 'Tikar',
  })
  await post(['rina'], 'anggaran/openTahapDesa', { anggaran_id, nomor_tahap: 1 })
  const bank = { anggaran_id: randomUUID() }
  const terms = { ...TERMS, nama_program: 'Kasur', disalurkan: 'bank' }
  await post(['rina'], 'anggaran/createAnggaran', { ...terms, peristiwa_id: bank.anggaran_id })
  await post(['rina'], 'anggaran/uploadPenerima', {
    ...bank,
    tabel: `NIK,Bank,No Rekening\n${her.nik},BJB,009988776`,
  })
  const transfers = await signDraft(regency, 'rina', bank)
  await post(['rina'], 'anggaran/openTahapDesa', { ...bank, nomor_tahap: 1 })
  for (const isShared of [false, true]) {
    const entry = {
      akomodasi_id: randomUUID(),
      individu_id: her.individu_id,
      kode_kabkota: '3201',
      perkara_id: null,
    }
    await act(regency, 'budi', (a) =>
      recordNeeds(a, [{ ...entry, taraf: 'tetap', needs: ['di_rumah'], isShared }]),
    )
    const file = await get('rina', transfers.program, 'bank.csv')
    const sheet = readText((await get('rina', program, 'tanda-terima.pdf')).rawPayload).join(' ')
    for (const text of [sheet, await read('rina', program, 'tunai'), file.body]) {
      assert.match(text, /Mak Baring/)
      assert.equal(/Minta diantar|minta_antar/.test(text), isShared, text)
    }
  }
})

test('a copy keeps the account of its order after a decree has changed it, also for a file of an earlier release', async () => {
  await testDb.setJam('2026-12-27T09:00:00+07:00')
  const id = randomUUID()
  await post(['budi'], 'anggaran/createAnggaran', {
    ...TERMS,
    jumlah_tahap: 2,
    disalurkan: 'bank',
    peristiwa_id: id,
  })
  const { program } = (await testDb.owner.query('select program from anggaran where anggaran_id = $1', [id]))
    .rows[0]
  ids.set(program, id)
  const { nik, individu_id } = await createFamily(regency, 'Ganti Rekening', DESA)
  await take(['budi'], 'uploadPenerima', program, { tabel: `NIK,Bank,No Rekening\n${nik},BJB,111222333` })
  await decree(OFFICE, program)
  await take(OFFICE, 'openTahap', program, { nomor_tahap: 1 })
  const countOrders = async () =>
    (
      await testDb.owner.query('select from perintah where program = $1 and rekening_id is not null', [
        program,
      ])
    ).rowCount
  await readPage('budi', `/program/${program}`)
  assert.equal(await countOrders(), 0)
  assert.match((await get('budi', program, 'bank.csv')).body, /111222333/)
  await testDb.setJam('2026-12-28T09:00:00+07:00')
  await take(['budi'], 'changePenerima', program, {
    tercantum_id: individu_id,
    mulai_tahap: 2,
    nama_bank: 'BJB',
    nomor_rekening: '444555666',
  })
  await decree(OFFICE, program)
  assert.match((await get('budi', program, 'bank.csv')).body, /111222333.*Sudah ada/)
  await forgetOrders(testDb)
  assert.match((await get('budi', program, 'bank.csv')).body, /111222333.*Sudah ada/)
  assert.equal(await countOrders(), 1)
  await take(OFFICE, 'openTahap', program, { nomor_tahap: 2 })
  assert.match((await get('budi', program, 'bank.csv', '2026-12')).body, /444555666/)
  await testDb.owner.query('update perintah set rekening_id = null')
  assert.notEqual((await get('budi', program, 'bank.csv')).statusCode, 200)
  await forgetOrders(testDb)
  assert.equal((await get('budi', program, 'bank.csv')).statusCode, 200)
})

const later = async () =>
  testDb.setJam(
    (await testDb.owner.query(`select jam() + interval '1 minute' as next`)).rows[0].next.toISOString(),
  )

/** The last file that the programme's page offers to withdraw. */
async function findWithdrawal(nama: OfficerName, program: string, periode = '2026-11'): Promise<object> {
  const { body } = await ask(nama, 'GET', `/petugas/program/${program}?periode=${periode}`)
  const penerima_id =
    [...body.matchAll(/withdrawPerintah\?penerima_id=([\w-]+)/g)].at(-1)?.[1] ?? assert.fail()
  return { penerima_id, sebab_perintah: 'Hilang di jalan.' }
}

const WITHDRAW = 'penerima/withdrawPerintah'

test('a village looks at its sheet, withdraws a lost one, and two officers answer a tick that no sheet has', async () => {
  const [ani, bibah, cucu, dedeh, euis] = [
    await createFamily(regency, 'Ani', DESA),
    await createFamily(regency, 'Bibah', DESA),
    await createFamily(regency, 'Cucu', DESA),
    await createFamily(regency, 'Dedeh', DESA),
    await createFamily(regency, 'Euis', DESA),
  ]
  const terms = { ...TERMS, nama_program: 'Hilang' }
  const { anggaran_id, program } = await decreeFor(regency, 'rina', [ani, bibah, cucu, dedeh, euis], terms)
  ids.set(program, anggaran_id)
  await take(['rina'], 'openTahapDesa', program, { nomor_tahap: 1 })
  assert.match(await print('rina', program, '?guna_daftar=lihat'), /BUKAN UNTUK PEMBAYARAN.*5 bantuan/)
  await tick('rina', program, ani)
  assert.match(await print('rina', program), /4 bantuan, Rp1\.200\.000/)
  await tick('rina', program, bibah)
  assert.deepEqual(await sumUp(program), [600_000, 'tanpa_kabar'])

  const lost = await findWithdrawal('rina', program)
  await assert.rejects(post(['mimin'], WITHDRAW, lost), /perintah.tidak_ada/)
  const asked = { ...lost, peristiwa_id: randomUUID() }
  await post(['rina'], WITHDRAW, asked)
  await later()
  assert.match(await print('rina', program), /Ini salinan/)
  assert.match(
    await readPage('darma', '/usul_tindakan'),
    /Tiap salinannya.* 3 baris: Rp900\.000 .*dilaporkan 1/,
  )
  await assert.rejects(post(['darma'], WITHDRAW, asked), /diunduh_lagi/)
  const peristiwa_id = randomUUID()
  await post(['rina'], WITHDRAW, { ...lost, peristiwa_id })
  assert.equal((await postForm(app, 'darma', `/petugas/${WITHDRAW}`, { peristiwa_id })).statusCode, 303)
  assert.doesNotMatch(await readPage('rina', '/penerima'), /Daftar yang sudah diambil/)
  assert.match(
    await readPage('rina', `/program/${program}`),
    /Belum tersalur Rp900\.000 3 belum ada di daftar/,
  )
  const reminder = /Hilang[^:]*: serahkan lagi/
  assert.match(await readPage('rina', '/tugas'), reminder)

  await later()
  for (const one of [cucu, cucu, dedeh]) await tick('rina', program, one)
  assert.deepEqual(await sumUp(program), [600_000, 'tanpa_kabar', 'tanpa_perintah'])
  assert.match(await print('rina', program), /Euis.*1 bantuan, Rp300\.000/)
  assert.match(await print('rina', program), /Ini salinan.*1 bantuan, Rp300\.000/)
  assert.doesNotMatch(await readPage('rina', '/tugas'), reminder)
  for (const [jawaban_temuan, one] of Object.entries({ sesuai: cucu, ulang: dedeh }))
    await post(['rina', 'darma'], 'pembayaran/resolveTemuan', {
      program,
      periode: '2026-11',
      temuan_id: (await lineOf(program, one)).findings[0]?.temuan_id,
      jenis_temuan: 'tanpa_perintah',
      jawaban_temuan,
      keterangan_temuan: 'Sudah ditanyakan.',
    })
  assert.deepEqual(await sumUp(program), [900_000, 'tanpa_kabar'])
  await later()
  assert.match(await print('rina', program), /^(?!.*salinan).*Dedeh.*1 bantuan, Rp300\.000/)
  for (const one of [dedeh, euis]) await tick('rina', program, one, {}, { tanggal_serah: '2026-12-28' })
  assert.deepEqual(await sumUp(program), [1_500_000])
})

test("a regency's bank file is withdrawn, also the one that repeats a failed transfer", async () => {
  const bank = { anggaran_id: randomUUID() }
  const terms = { ...TERMS, nama_program: 'Nyasar', disalurkan: 'bank' }
  await post(['budi'], 'anggaran/createAnggaran', { ...terms, peristiwa_id: bank.anggaran_id })
  await post(['budi'], 'anggaran/uploadPenerima', {
    ...bank,
    tabel: `NIK,Bank,No Rekening\n${tono.nik},BJB,555666777`,
  })
  const { program } = await signDraft(regency, 'budi', bank)
  await post(OFFICE, 'anggaran/openTahap', { ...bank, nomor_tahap: 1 })
  const download = async (query = ''): Promise<Transfer[]> => {
    await later()
    return parse((await get('budi', program, `bank.csv${query}`)).body, { columns: true, bom: true })
  }
  const loseFile = async () => {
    assert.deepEqual(tell(await download()), ['Tono,300000,'])
    const lost = await findWithdrawal('hendra', program)
    await assert.rejects(post(['rina'], WITHDRAW, lost), /perintah.tidak_ada/)
    await post(['hendra', 'budi'], WITHDRAW, lost)
    assert.match(await readPage('hendra', '/penerima'), /Nyasar[^:]*: serahkan lagi/)
    assert.deepEqual(tell(await download()), ['Tono,300000,'])
    assert.doesNotMatch(await readPage('hendra', '/penerima'), /serahkan lagi/)
  }
  const look = await download('?guna_daftar=lihat')
  assert.deepEqual(tell(look), ['Tono,300000,BUKAN UNT'])
  await loseFile()
  await report({ ...look[0], sudah_keluar: '' }, 'retur', '2026-12-28')
  await assert.rejects(
    post(['hendra'], WITHDRAW, await findWithdrawal('hendra', program)),
    /perintah.tidak_ada/,
  )
  await carry('gagal', program)
  await loseFile()
  assert.deepEqual(tell(await download()), ['Tono,300000,Sudah ada'])
})

test('withdrawing the sheet of further unplanned aid leaves the first with its payer', async () => {
  const her = await createFamily(regency, 'Dua Lembar', DESA)
  for (const rupiah of [50_000, 20_000]) {
    await later()
    await grant(her, `471/${rupiah}`, rupiah)
    await get('budi', MENDADAK, 'tanda-terima.pdf', '2026-12')
  }
  const readSheets = async () =>
    (await readPage('hendra', `/program/${MENDADAK}?periode=2026-12`)).match(/\d+ baris: Rp[\d.]+/g) ?? []
  const both = ['1 baris: Rp50.000', '1 baris: Rp20.000']
  assert.deepEqual((await readSheets()).slice(-2), both)
  const asked = { ...(await findWithdrawal('hendra', MENDADAK, '2026-12')), peristiwa_id: randomUUID() }
  await post(['hendra'], WITHDRAW, asked)
  assert.match(await readPage('budi', '/usul_tindakan'), /diserahkan lagi 1 baris: Rp20\.000/)
  await post(['budi'], WITHDRAW, asked)
  assert.equal((await readSheets()).at(-1), both[0])
  const { rawPayload } = await get('budi', MENDADAK, 'tanda-terima.pdf', '2026-12')
  assert.match(readBoldText(rawPayload).join(' '), /1 bantuan, Rp20\.000/)
  assert.deepEqual((await readSheets()).slice(-2), both)
})

test('a village’s approval card reads the same whether its payees were sealed or have moved away', async () => {
  const tarno = await appointElsewhere(regency, 'tarno', '3301')
  const seal = (individu_id: string) =>
    post(['budi'], 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
  const move = async (individu_id: string) => {
    const [pindah_id, bukti] = [randomUUID(), 'Suratnya.']
    const to = { mulai: '2026-12-28', sekeluarga: false, kode_kabkota_tujuan: '3301' }
    await post(['budi'], 'individu/sendPindah', { peristiwa_id: pindah_id, individu_id, bukti, ...to })
    const answer = { pindah_id, bukti, setuju: true, kode_desa: '3301012001' }
    await sendOffice(regency, tarno, answerPindah, { peristiwa_id: randomUUID(), ...answer })
    await runPindah(regency.setara, actor('sistem'))
  }
  const cards: string[] = []
  for (const [mark, leave] of Object.entries({ Utara: seal, Selatan: move })) {
    const payees = [
      await createFamily(regency, `Tinggal ${mark}`, DESA),
      await createFamily(regency, `Sendiri ${mark}`, DESA),
      await createFamily(regency, `Istri ${mark}`, DESA, { others: [`Suami ${mark}`] }),
    ]
    const { anggaran_id, program } = await decreeFor(regency, 'rina', payees, {
      ...TERMS,
      nama_program: mark,
    })
    ids.set(program, anggaran_id)
    await take(['rina'], 'openTahapDesa', program, { nomor_tahap: 1 })
    const berkas_laporan_id = randomUUID()
    await take(['rina'], 'recordTunai', program, {
      peristiwa_id: berkas_laporan_id,
      periode: '2026-11',
      tanggal_serah: DAY,
      penerima_tunai: payees.map((one) => ({ tercantum_id: one.individu_id, hasil_tunai: 'diserahkan' })),
    })
    await post(['rina'], 'pembayaran/reverseLaporan', {
      program,
      berkas_laporan_id,
      sebab_batal_laporan: 'Salah mencentang.',
    })
    for (const one of payees.slice(1)) await leave(one.individu_id)
    const page = await readPage('darma', `/program/${program}`)
    const [card] = /Yang berubah bila disetujui.*?Bila keliru/.exec(page) ?? assert.fail(page)
    cards.push(card.replaceAll(mark, ''))
  }
  assert.match(cards.join(), /^(?!.*(Sendiri|Istri)).*Tinggal/)
  assert.equal(cards[0], cards[1])
})

test('no file leaves while the ledger differs from the public log', async () => {
  await testDb.owner.query(`update hak set kode_desa = $1 where program = $2`, [DESA_LAIN, BLT])
  assert.equal((await get('budi', BANK, 'bank.xlsx')).statusCode, new Problem('log.selisih').status)
})
