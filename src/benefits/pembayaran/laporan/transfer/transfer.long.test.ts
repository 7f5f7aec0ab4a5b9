import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { signDraft, termsOf } from '../../../../../test/support/aid/anggaran.ts'
import { createFamily } from '../../../../../test/support/aid/jawaban.ts'
import { createTestDatabase } from '../../../../../test/support/database.ts'
import { clientOf, createOfficeApp, doorsOf, postForm } from '../../../../../test/support/office-client.ts'
import { openBufferCounter } from '../../../../../test/support/operation/count-work.ts'
import { mainOf, textOf } from '../../../../../test/support/pages/visitor.ts'
import {
  act,
  createRegency,
  DESA,
  type OfficerName,
  runWithout,
} from '../../../../../test/support/regency.ts'
import { sealIndividu } from '../../../../records/individu/protection/seal-individu.ts'
import { compareReports } from '../../../log/compare/compare-reports.ts'
import { findPayments } from '../../payment-store.ts'
import { readTotals } from '../../reconcile/totals.ts'
import { readAccount } from './account-number.ts'

const testDb = await createTestDatabase({ hasRealPlans: true })
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
await testDb.setJam('2026-11-10T09:00:00+07:00')
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
const OFFICE: OfficerName[] = ['budi', 'hendra']
const HEAD = 'Rekening Debet;Rek. Tujuan(16);Nama Penerima(40);Amount;Tgl Transfer;Status'

const sari = await createFamily(regency, 'Sariyem Kusumaningrum', DESA)
const tono = await createFamily(regency, 'Tono', DESA)
const siti = await createFamily(regency, 'Siti Aminah', DESA)
const namesake = await createFamily(regency, 'SITI AMINAH', DESA)
const wati = await createFamily(regency, 'Wati Sembunyi', DESA)
type Family = typeof sari

async function post(officers: OfficerName[], path: string, input: object): Promise<string> {
  const sent = { peristiwa_id: randomUUID(), ...input }
  let answer = ''
  for (const nama of officers) {
    const { statusCode, body } = await ask(nama, 'POST', `/api/v1/${path}`, sent)
    if (statusCode >= 300) throw new Error(body)
    answer = body
  }
  return answer
}

let programs = 0

/** A programme whose November file is with the bank. */
async function order(...accounts: [Family, string][]) {
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  programs += 1
  const [anggaran_id, program] = [randomUUID(), `D3201_2026_${programs}`]
  const terms = { ...termsOf(2026), bulan_pertama: 11, jumlah_tahap: 2, disalurkan: 'bank' }
  await post(['budi'], 'anggaran/createAnggaran', {
    ...terms,
    nama_program: `Lansia ${programs}`,
    peristiwa_id: anggaran_id,
  })
  const tabel = ['NIK,Bank,No Rekening', ...accounts.map(([{ nik }, nomor]) => `${nik},BRI,${nomor}`)].join(
    '\n',
  )
  await post(['budi'], 'anggaran/uploadPenerima', { anggaran_id, tabel })
  await signDraft(regency, 'budi', { anggaran_id })
  const openRound = async (nomor_tahap: number): Promise<string> => {
    await post(OFFICE, 'anggaran/openTahap', { anggaran_id, nomor_tahap })
    return (await ask('budi', 'GET', `/petugas/program/${program}/tahap/2026-${10 + nomor_tahap}/bank.csv`))
      .body
  }
  return {
    program,
    openRound,
    file: await openRound(1),
    named: { 'semua.program': program, 'semua.periode': 'Tahap 1' },
  }
}

const row = (account: string, nama: string, status = 'BERHASIL', day = '10/11/2026'): string =>
  `0070001112223;${account};${nama};300.000,00;${day};${status}`
const put = (lines: string[]) => regency.setara.berkas.put(Buffer.from(lines.join('\n')), 'expires')
const send = async (lines: string[], bacaan: object = {}, nama: OfficerName = 'hendra') =>
  post([nama], 'pembayaran/recordPembayaran', {
    berkas_pembayaran: await put(lines),
    bacaan: { 'semua.ralat': 'tidak', ...bacaan },
  })
const answer = (program: string, jawaban_temuan: string, jenis_temuan = 'rekening_lain') =>
  post(OFFICE, 'pembayaran/resolveTemuan', {
    program,
    periode: '2026-11',
    jenis_temuan,
    jawaban_temuan,
    keterangan_temuan: 'Sudah ditanyakan kepada bank.',
  })

async function preview(lines: string[], nama: OfficerName = 'hendra'): Promise<string> {
  const form = { peristiwa_id: randomUUID(), berkas_pembayaran: await put(lines) }
  const { body } = await postForm(app, nama, '/petugas/pembayaran/recordPembayaran', form)
  return textOf(mainOf(body), ' ')
}

/** A round's rupiah paid, and its open findings. */
async function sumUp(program: string, periode = '2026-11'): Promise<(number | string)[]> {
  const [totals] = await act(regency, 'hendra', (own) =>
    readTotals(own, sql`program = ${program} and periode = ${periode}`),
  )
  return [
    totals?.paid ?? -1,
    ...(totals?.open ?? []).map(({ jenis, count }) => `${jenis} ${count}`).toSorted(),
  ]
}

/** The statuses on a family's own page. */
async function readOwn({ keluarga_id }: Family, program: string): Promise<string[]> {
  const all = await act(regency, 'hendra', (own) =>
    findPayments(own, { ids: [keluarga_id], kode_kabkota: '3201' }),
  )
  return all.flatMap((one) => (one.program === program ? one.keadaan : []))
}

test('an account is read through separators, labels and masks, and never from a rounded number', () => {
  const cells = [
    "'0012-01-000123-50-1",
    '12345678.0',
    'BRI 0012345678 (IDR)',
    'xxxxxx5678',
    '1,23457E+14',
    '-',
  ]
  assert.deepEqual(
    cells.map((cell) => readAccount(cell)),
    ['001201000123501', '12345678', '0012345678', '*5678', '', ''],
  )
})

test('a report without NIKs is read as it comes, and money to another account is paid again only by two officers', async () => {
  const { program, openRound } = await order([sari, '0011000001'], [tono, '0011000002'], [siti, '0011000003'])
  await testDb.owner.query(
    `insert into sms_tujuan (individu_id, pengirim_bi, nomor_enc, kode_kabkota) values ($1, 'x', 'x', '3201')`,
    [tono.individu_id],
  )
  const countSms = async () =>
    (await testDb.owner.query(`select from kabar where kode = 'pembayaran.dibayar'`)).rowCount
  const rows = [
    row('11000001', 'SARIYEM KUSUMANI'),
    row('9988776655', 'TONO'),
    row('0011-0000-03', 'IBU SITI AMINAH', 'GAGAL'),
  ]
  const report = [
    'LAPORAN HASIL TRANSFER MASSAL',
    'Rekening Debet;0070001112223',
    '',
    HEAD,
    ...rows,
    'TOTAL;;;900.000,00;;',
  ]
  assert.match(
    await preview(report),
    /Dilaporkan dibayar Rp600\.000.*Rekening lain 1 Rp300\.000 6 .*Rek\. Tujuan/,
  )
  await send(report)
  assert.match(await send(report), /"pembayaran_dicatat":0,"sudah_tercatat":3/)
  await send([HEAD, row('0011000002', 'TONO')], { 'semua.ralat': 'ya' })
  assert.deepEqual(await sumUp(program), [300_000, 'gagal 1', 'rekening_lain 1'])
  assert.deepEqual(
    [await readOwn(sari, program), await readOwn(tono, program), await countSms()],
    [['dibayar'], [], 0],
  )
  const found = await ask(
    'budi',
    'GET',
    `/petugas/program/${program}/temuan?periode=2026-11&jenis=rekening_lain`,
  )
  assert.match(found.body, /Tono[^]*dikirim ke rekening lain[^]*…6655/)
  await answer(program, 'ulang')
  await testDb.setJam('2026-12-03T09:00:00+07:00')
  assert.equal((await openRound(2)).match(/Tono/g)?.length, 2)
  const his = row('11000002', 'TONO', 'Success', '03/12/2026')
  for (const more of [[], [row('11000001', 'SARIYEM K', 'SUKSES', '03/12/2026')]])
    await send([HEAD, his, his, ...more])
  assert.deepEqual(await sumUp(program), [600_000, 'gagal 1'])
  const account = textOf((await ask('melati', 'GET', `/petugas/program/${program}/laporan`)).body, ' ')
  assert.match(account, /rekening lain\s+1\s+300\.000.{0,200}3 Desember 2026: Dilaporkan dibayar/is)
  assert.deepEqual([await sumUp(program, '2026-12'), await countSms()], [[600_000, 'tanpa_kabar 1'], 1])
})

test('money in another account lowers the budget until it comes back, which takes nothing from the payee', async () => {
  const { program, openRound, named } = await order([sari, '0077000001'], [tono, '0077000002'])
  const read = async (path: string) =>
    textOf(mainOf((await ask('hendra', 'GET', `/petugas/program/${program}${path}`)).body), ' ').replaceAll(
      /\s+/g,
      ' ',
    )
  const readSums = async () => {
    const account = await read('/laporan')
    const rupiah = (label: string) =>
      Number(new RegExp(`${label} ([\\d.]+)`).exec(account)?.[1]?.replaceAll('.', '') ?? 0)
    return {
      spent: rupiah('Anggaran') - rupiah('Sisa anggaran'),
      paid: rupiah('Dibayar'),
      elsewhere: rupiah('Terkirim ke rekening lain'),
    }
  }
  await send([HEAD, row('77000001', 'SARIYEM'), row('9977665544', 'TONO')], named)
  assert.deepEqual(await readSums(), { spent: 600_000, paid: 300_000, elsewhere: 300_000 })
  const [stored] = await act(regency, 'hendra', (own) => readTotals(own, sql`program = ${program}`))
  assert.equal(stored?.misdirected, 300_000, 'a large programme’s page reads the stored totals')
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  await answer(program, 'ulang')
  assert.match(await read(''), /Tono .{0,80}Rekening lain/)
  assert.match(await read(''), /\b1 sudah dijawab/)
  assert.doesNotMatch(await read('/laporan'), /Gagal atau dikembalikan/)
  await testDb.setJam('2026-12-03T09:00:00+07:00')
  await openRound(2)
  await send([HEAD, row('77000002', 'TONO', 'BERHASIL', '03/12/2026')], { ...named, 'semua.ralat': 'tidak' })
  assert.deepEqual(await readSums(), { spent: 900_000, paid: 600_000, elsewhere: 300_000 })
  assert.match(await read('/laporan'), /Rekening lain 1 300\.000 Tidak dibayar: kirim uangnya/)
  assert.doesNotMatch(await read('/laporan'), /Gagal atau dikembalikan/)
  await testDb.setJam('2026-12-09T09:00:00+07:00')
  await send([HEAD, row('9977665544', 'TONO', 'RETUR', '03/12/2026')], { ...named, 'semua.ralat': 'ya' })
  assert.deepEqual(await readSums(), { spent: 600_000, paid: 600_000, elsewhere: 0 })
  assert.deepEqual(
    [await sumUp(program), await readOwn(tono, program)],
    [[600_000, 'disetor 1'], ['dibayar']],
  )
})

test('a return from another account before the answer neither settles the finding nor stops the second transfer', async () => {
  const { program, openRound, named } = await order([sari, '0088000001'], [tono, '0088000002'])
  const back = row('9988112233', 'TONO', 'RETUR')
  await send([HEAD, row('88000001', 'SARIYEM'), row('9988112233', 'TONO'), back], named)
  assert.deepEqual(await sumUp(program), [300_000, 'disetor 1', 'rekening_lain 1'])
  await answer(program, 'ulang')
  await testDb.setJam('2026-12-03T09:00:00+07:00')
  assert.equal((await openRound(2)).match(/Tono/g)?.length, 2)
})

test('reversing a return from another account adjusts nothing in a closed round', async () => {
  const { program, openRound, named } = await order([sari, '0099000001'], [tono, '0099000002'])
  const back = row('9999112233', 'TONO', 'RETUR')
  await send([HEAD, row('99000001', 'SARIYEM'), row('9999112233', 'TONO'), back], named)
  await answer(program, 'ulang')
  await testDb.setJam('2026-12-03T09:00:00+07:00')
  await openRound(2)
  await send([HEAD, row('99000002', 'TONO', 'BERHASIL', '03/12/2026')], { ...named, 'semua.ralat': 'tidak' })
  await answer(program, 'sesuai', 'disetor')
  await testDb.setJam('2026-12-09T09:00:00+07:00')
  const { rows } = await testDb.owner.query(
    `select pembayaran_id from pembayaran where program = $1 and keadaan = 'dikembalikan'`,
    [program],
  )
  await post(OFFICE, 'pembayaran/reverseLaporan', {
    laporan_id: rows[0].pembayaran_id,
    sebab_batal_laporan: 'Uangnya belum kembali.',
  })
  const [totals] = await act(regency, 'hendra', (own) =>
    readTotals(own, sql`program = ${program} and periode = '2026-11'`),
  )
  assert.deepEqual(
    {
      closed: totals?.closed?.slice(0, 10),
      paid: totals?.paid,
      misdirected: totals?.misdirected,
      adjusted: totals?.adjusted,
    },
    { closed: '2026-12-03', paid: 600_000, misdirected: 300_000, adjusted: 0 },
  )
})

test('our own file asks nothing, and another account beside a NIK takes back a payment stored without one', async () => {
  const { program, file, named } = await order([sari, '0022000001'], [tono, '0022000002'])
  const filled = file.replaceAll(/"?300000"?,[^,]*,[^,]*/g, '300000,BERHASIL,2026-11-10')
  assert.match(await preview([filled]), /Berkas bank dari Setara.*Rp600\.000.*Tidak ada temuan/)
  await send(['nik,status,tanggal,jumlah', `${tono.nik},dibayar,2026-11-10,300000`], named)
  await send([filled.replace('0022000002', '5544332211')])
  await send([HEAD, row('22000002', 'TONO', 'GAGAL')], { 'semua.ralat': 'ya' })
  assert.deepEqual(
    [await sumUp(program), await readOwn(tono, program)],
    [[300_000, 'rekening_lain 1'], ['lain']],
  )
  await answer(program, 'sesuai')
  assert.deepEqual(await sumUp(program), [600_000])
  assert.ok((await readOwn(tono, program)).includes('dibayar'))
})

test('nobody is guessed among namesakes or on a shared account, and a NIK on that row settles it', async () => {
  const { program, named } = await order(
    [sari, '0033000001'],
    [tono, '0033000001'],
    [siti, '0033000003'],
    [namesake, '0033000004'],
  )
  const shared = row('33000001', 'TONO')
  const report = [HEAD, shared, shared, row('7700000000', 'SITI AMINAH'), row('******0004', 'SITI AMINAH')]
  assert.match(await send(report, named), /tidak menunjuk tepat satu penerima/)
  assert.deepEqual(await sumUp(program), [1_200_000, 'tanpa_hak 3', 'tanpa_kabar 3'])
  await send(
    report.map((line, at) => `${line};${['NIK', '', tono.nik, siti.nik][at] ?? ''}`).toSpliced(1, 1),
    named,
  )
  assert.deepEqual(await sumUp(program), [900_000, 'rekening_lain 1', 'tanpa_hak 1', 'tanpa_kabar 1'])
})

test('a corrected file withdraws the excess that it omits, for two officers to check or reverse', async () => {
  const { program, named } = await order([sari, '0044000001'], [tono, '0044000002'], [siti, '0044000003'])
  const right = [HEAD, row('44000001', 'SARIYEM'), row('44000002', 'TONO'), row('44000003', 'SITI AMINAH')]
  const undue = `${row('4455555555', 'SITI AMINAH')};${namesake.nik}`
  await send(
    [
      `${HEAD};NIK`,
      ...[...right.slice(1), row('44000002', 'TONO'), row('4499999999', 'ORANG ASING')].map(
        (line) => `${line};`,
      ),
      undue,
    ],
    named,
  )
  const before = [1_800_000, 'dua_kali 1', 'tanpa_hak 2']
  await send(right.slice(0, 2), { 'semua.ralat': 'ya' })
  assert.deepEqual(await sumUp(program), before)
  assert.match(await preview(right), /3 baris berbeda.*Sekarang tidak ada lagi/)
  const peristiwa_id = randomUUID()
  const correction = { peristiwa_id, berkas_pembayaran: await put(right), bacaan: { 'semua.ralat': 'ya' } }
  await post(['hendra'], 'pembayaran/recordPembayaran', correction)
  assert.deepEqual(
    [await sumUp(program), await readOwn(tono, program)],
    [[900_000, 'diralat 3'], ['dibayar']],
  )
  assert.deepEqual(await act(regency, 'sistem', (own) => compareReports(own, '3201')), [])
  await post(OFFICE, 'pembayaran/reverseLaporan', {
    berkas_laporan_id: peristiwa_id,
    sebab_batal_laporan: 'Ralatnya bukan dari bank.',
  })
  assert.deepEqual(await sumUp(program), before)
})

test('to an administrator a sealed payee’s transfer reads as a stranger’s, and it still counts for her', async () => {
  const { program } = await order([sari, '0055000001'], [wati, '0055000002'])
  const sealing = { peristiwa_id: randomUUID(), individu_id: wati.individu_id, diminta_oleh: 'diri' }
  await act(regency, 'budi', (own) => sealIndividu.call(own, sealing))
  const reportOf = (account: string, nama: string) => [HEAD, row('55000001', 'SARIYEM'), row(account, nama)]
  const read = async (account: string, nama: string) =>
    (await preview(reportOf(account, nama), 'agus')).replaceAll(account, '').replaceAll(nama, '')
  const strangers = await read('55000009', 'WULAN ASING')
  assert.match(strangers, /baris 3 tidak menunjuk/)
  for (const account of ['55000002', '55000008'])
    assert.equal(await read(account, 'WATI SEMBUNYI'), strangers)
  await send(reportOf('55000002', 'WATI SEMBUNYI'), {}, 'agus')
  assert.deepEqual(await sumUp(program), [600_000])
})

test('a sealed payee’s transfer is no finding about her namesake', async () => {
  const [open, hidden] = [
    await createFamily(regency, 'Darmi', DESA),
    await createFamily(regency, 'DARMI', DESA),
  ]
  const { program, named } = await order([sari, '0066000001'], [open, '0066000002'], [hidden, '0066000003'])
  const sealing = { peristiwa_id: randomUUID(), individu_id: hidden.individu_id, diminta_oleh: 'diri' }
  await act(regency, 'budi', (own) => sealIndividu.call(own, sealing))
  await send([HEAD, row('66000001', 'SARIYEM'), row('66000003', 'DARMI')], named, 'agus')
  assert.deepEqual(await sumUp(program), [600_000, 'tanpa_kabar 1'])
  assert.deepEqual(await readOwn(open, program), [])
})

test('the database reads as much for each unknown account in a long report as in a short one', async () => {
  const [few, many] = [await order([sari, '0011000001']), await order([sari, '0011000001'])]
  const listUnknown = (count: number): string[] => [
    HEAD,
    ...Array.from({ length: count }, (_, n) => row(String(7_700_000_000 + n), 'ORANG LAIN')),
  ]
  // a register's first such report meets a table without statistics
  await testDb.owner.query('alter table pembayaran_lepas set (autovacuum_enabled = false)')
  const countBuffers = await openBufferCounter(testDb.owner)
  const short = await countBuffers(() => send(listUnknown(300), few.named))
  const long = await countBuffers(() => send(listUnknown(1200), many.named))
  assert.ok(long < short * 8, `${short}, then ${long}`)
  assert.deepEqual(await sumUp(many.program), [360_000_000, 'tanpa_hak 1200'])
})
