import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFive } from '../../../../test/support/records/family-of-five.ts'
import { NOVEMBER } from '../../../../test/support/aid/kelayakan.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { playMonth, prepareMonth, send, writeLists } from '../../../../test/support/aid/ministry.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { act, createRegency } from '../../../../test/support/regency.ts'
import { readSheets } from '../../../../test/support/files/sheets.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { determineMonth } from '../../penetapan/month/determine-month.ts'
import { recordKuota } from '../../penetapan/record-kuota.ts'
import { recordPembayaran } from '../laporan/record-pembayaran.ts'
import { findBalances } from './balance.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const family = await createFive(regency, 'Saldo', { desil: 1 })
await testDb.owner.query('update individu set nik_bi = sha256(individu_id::text::bytea)')
const kuota = { program: 'PKH', kode_kabkota: '3201', periode: '2026-11', jumlah: 5, dasar: 'SK 9/2026' }
await send(regency, 'ratna', recordKuota, kuota)

type Row = Record<'acuan' | 'periode' | 'jumlah', string>

let now = Date.parse('2026-11-21T09:00:00+07:00')
async function nextDay(): Promise<string> {
  const day = new Date((now += DAY_MS)).toISOString()
  await testDb.setJam(day)
  return day.slice(0, 10)
}

async function take(program: string, periode: string, isi_daftar = 'susulan'): Promise<Row[]> {
  await nextDay()
  const sent = { peristiwa_id: randomUUID(), program, periode, isi_daftar, bentuk: 'csv' }
  await ask('hendra', 'POST', '/api/v1/penerima/takePenerima', sent)
  const { statusCode, body } = await ask('hendra', 'GET', `/petugas/penerima/${sent.peristiwa_id}/daftar.csv`)
  assert.equal(statusCode, 200, body)
  return parse<Row>(body, { bom: true, columns: true })
}

const toPay = async (program: string, periode: string): Promise<string[]> =>
  (await take(program, periode)).map((row) => `${row.periode} ${row.jumlah}`)

let acuan = ''
async function report(
  program: string,
  keadaan: string,
  jumlah: number | '',
  periode = '2026-11',
): Promise<void> {
  const table = `nik,program,periode,keadaan,tanggal,jumlah\n${acuan},${program},${periode},${keadaan},${await nextDay()},${jumlah}\n`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await send(regency, 'agus', recordPembayaran, { berkas_pembayaran })
}

/** The head reads the amount that failed, and says that it is owed. */
async function oweAgain(amount: string): Promise<void> {
  await nextDay()
  const { body } = await ask('hendra', 'GET', '/petugas/penerima')
  assert.equal(/Rp([\d.]+) dilaporkan gagal/.exec(body)?.[1], amount)
  const link = new URLSearchParams(/decideSusulan\?([^"]+)/.exec(body)?.[1]?.replaceAll('&amp;', '&'))
  const sent = { ...Object.fromEntries(link), peristiwa_id: randomUUID(), putusan_susulan: 'terutang' }
  await ask('hendra', 'POST', '/api/v1/penerima/decideSusulan', sent)
  assert.doesNotMatch((await ask('hendra', 'GET', '/petugas/penerima')).body, /dilaporkan gagal/)
  assert.equal((await ask('budi', 'POST', '/api/v1/penerima/decideSusulan', sent)).statusCode, 200)
}

const readPage = async (): Promise<string> =>
  textOf(
    (await ask('hendra', 'GET', `/petugas/keluarga/${family.keluarga_id}?keperluan=diperiksa`)).body,
    ' ',
  )

/** Owed, excess, paid, returned and outstanding, in thousands. */
async function readBalance(program: string, month = '2026-11'): Promise<number[]> {
  const asked = { kode_kabkota: '3201', ids: [family.keluarga_id], months: [month], program }
  const all = await act(regency, 'hendra', (own) => findBalances(own, asked))
  return all
    .filter(({ months }) => months.includes(month))
    .flatMap((one) => [one.owed, one.excess, one.paid, one.returned, one.outstanding])
    .map((jumlah) => (jumlah ?? NaN) / 1000)
}

test('two approvals of a month at once make one round, which is outstanding until it is reported', async () => {
  await prepareMonth(regency, NOVEMBER)
  const month = { periode: NOVEMBER.periode, dasar: NOVEMBER.dasar }
  await send(regency, 'ratna', determineMonth, month)
  const answers = await Promise.allSettled([1, 2].map(() => send(regency, 'lestari', determineMonth, month)))
  for (const one of answers) assert.ok(one.status === 'fulfilled' || one.reason instanceof Problem)
  await writeLists(regency)
  assert.equal((await testDb.owner.query(`select from putaran where program = 'BPNT'`)).rowCount, 1)
  acuan = (await take('BPNT', '2026-11', 'semua'))[0]?.acuan ?? ''
  assert.deepEqual(await readBalance('BPNT'), [200, 0, 0, 0, 200])
  assert.deepEqual(await toPay('BPNT', '2026-11'), [])
})

test('of a payment that comes back in parts only those are owed again, as often as they fail', async () => {
  await report('BPNT', 'dibayar', 200_000)
  await report('BPNT', 'dikembalikan', 50_000)
  await report('BPNT', 'dikembalikan', 30_000)
  assert.deepEqual(await readBalance('BPNT'), [200, 0, 200, 80, 80])
  await oweAgain('80.000')
  assert.deepEqual(await toPay('BPNT', '2026-11'), ['2026-11 80000'])
  await report('BPNT', 'gagal_omspan', '')
  await oweAgain('80.000')
  assert.deepEqual(await toPay('BPNT', '2026-12'), ['2026-11 80000'])
  assert.deepEqual(await readBalance('BPNT'), [200, 0, 200, 80, 80])
  assert.match(await readPage(), /masih terutang.*November 2026 Rp80\.000 Ada di daftar/)
  await report('BPNT', 'dibayar', 80_000)
  assert.doesNotMatch(await readPage(), /masih terutang/)
  await report('BPNT', 'dibayar', 200_000)
  assert.deepEqual(await readBalance('BPNT'), [200, 200, 480, 80, 0])
  assert.match(
    await readPage(),
    /Hak dan pembayarannya.* November 2026 Rp200\.000 Rp480\.000 Rp80\.000 Rp0 Rp200\.000/,
  )
})

test('a part of a quarter that comes back is owed once, and nothing for the rest, of which nobody has spoken', async () => {
  const [row] = await take('PKH', '2026-11', 'semua')
  const quarter = Number(row?.jumlah) / 4000
  // the transfer that failed and the one that came back are the same money
  await report('PKH', 'gagal_omspan', 450_000)
  await report('PKH', 'dikembalikan', 450_000)
  await oweAgain('450.000')
  assert.deepEqual(await toPay('PKH', '2026-11'), ['2026-10 150000', '2026-11 150000', '2026-12 150000'])
  await report('PKH', 'dibayar', quarter * 1000 - 450_000)
  assert.deepEqual(await readBalance('PKH'), [quarter, 0, quarter - 450, 0, 450])
})

test("the auditor's account of the minister's signed lists has their decree, and each row's balance", async () => {
  for (const program of ['BPNT', 'PKH']) {
    const file = await ask('melati', 'GET', `/petugas/program/${program}/laporan-nama.xlsx?tahun=2026`)
    assert.equal(file.statusCode, 200, file.body)
    const { Penerima: [row, summed = row] = [], Keputusan: [decree] = [] } = await readSheets(file.rawPayload)
    const [owed = 0, excess, paid = 0, returned = 0, outstanding] = await readBalance(program)
    assert.match(String(row?.['Nama']), /Saldo/)
    assert.deepEqual(
      ['Hak', 'Kelebihan bayar', 'Dibayar', 'Belum dibayar'].map((name) => Number(summed?.[name]) / 1000),
      [owed, excess, paid - returned, outstanding],
    )
    assert.equal(decree?.['Nomor'], NOVEMBER.dasar)
  }
})

test('the excess of one month settles no other', async () => {
  await playMonth(regency, { ...NOVEMBER, periode: '2027-01', benih: 'padi baru', kuota: null })
  now = Date.parse('2027-01-21T09:00:00+07:00')
  assert.deepEqual(await readBalance('BPNT', '2026-12'), [200, 0, 0, 0, 200])
})

test('arrears of PKH show their amount, unless it counts a sealed member', async () => {
  assert.match(await readPage(), /\(PKH\) Oktober 2026, November 2026, Desember 2026 Rp450\.000/)
  await send(regency, 'budi', sealIndividu, { individu_id: family.of('Sulung'), diminta_oleh: 'diri' })
  const page = await readPage()
  assert.match(page, /\(PKH\) Oktober 2026, November 2026, Desember 2026 Ada di daftar/)
  assert.doesNotMatch(page, /Hak dan pembayarannya/)
})

test('an arrear whose row an earlier release has handed out after a rollback goes on no list', async () => {
  await reportDeath(regency, family.of('Bapak'))
  await take('BPNT', '2027-01', 'semua')
  await take('BPNT', '2027-01', 'dilindungi')
  // as that release stores the head's download
  await testDb.owner.query('update penerima_unduhan set dilindungi = null, tempat = $1 where waktu = $2', [
    [family.keluarga_id],
    new Date(now),
  ])
  await playMonth(regency, { ...NOVEMBER, periode: '2027-02', benih: 'padi muda', kuota: null })
  now = Date.parse('2027-02-21T09:00:00+07:00')
  assert.deepEqual(await toPay('BPNT', '2027-02'), ['2026-12 200000'])
  assert.match(await readPage(), /Desember 2026, Januari 2027 Rp400\.000 Ada di daftar/)
})

test('a late report of the half that arrived does not settle the half that came back', async () => {
  acuan = (await take('BPNT', '2027-02', 'semua'))[0]?.acuan ?? ''
  await report('BPNT', 'dikembalikan', 100_000, '2027-02')
  await oweAgain('100.000')
  await report('BPNT', 'dibayar', 100_000, '2027-02')
  now += 7 * DAY_MS
  assert.deepEqual(await toPay('BPNT', '2027-03'), ['2027-02 100000'])
  assert.match(await readPage(), /Februari 2027 Rp500\.000 Ada di daftar/)
  await report('BPNT', 'dibayar', 100_000, '2027-02')
  assert.match(await readPage(), /Januari 2027 Rp400\.000 Ada di daftar/)
  assert.deepEqual(await readBalance('BPNT', '2027-02'), [200, 0, 200, 0, 0])
})

test('an arrear that a wrong report closed is owed again once that is reversed, and a decided failure stays', async () => {
  await playMonth(regency, { ...NOVEMBER, periode: '2027-04', benih: 'padi tua', kuota: null })
  now = Date.parse('2027-04-21T09:00:00+07:00')
  acuan = (await take('BPNT', '2027-04', 'semua'))[0]?.acuan ?? ''
  const reverse = async (keadaan: string) => {
    const { rows } = await testDb.owner.query(
      `select pembayaran_id as laporan_id from pembayaran where periode = '2027-04' and keadaan = $1`,
      [keadaan],
    )
    const sent = { ...rows[0], peristiwa_id: randomUUID(), sebab_batal_laporan: 'Baris dari bank keliru.' }
    await ask('budi', 'POST', '/api/v1/pembayaran/reverseLaporan', sent)
    return (await ask('hendra', 'POST', '/api/v1/pembayaran/reverseLaporan', sent)).body
  }
  const isListed = async (list: string) => (await toPay('BPNT', list)).includes('2027-04 200000')
  await report('BPNT', 'gagal_omspan', 200_000, '2027-04')
  await oweAgain('200.000')
  assert.match(await reverse('gagal_omspan'), /galat\.laporan_diputus/)
  await report('BPNT', 'dibayar', 200_000, '2027-04')
  assert.equal(await isListed('2027-04'), false)
  await reverse('dibayar')
  now += 7 * DAY_MS
  assert.equal(await isListed('2027-05'), true)
  assert.deepEqual(await readBalance('BPNT', '2027-04'), [200, 0, 0, 0, 200])
})
