import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFamily, type Family } from '../../../../test/support/aid/jawaban.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { send } from '../../../../test/support/aid/ministry.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { readPaymentList } from '../../../../test/support/aid/payment-list.ts'
import {
  act,
  actor,
  appointElsewhere,
  createRegency,
  DESA,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { sendOffice } from '../../../../test/support/cases.ts'
import { arrivedIdOf } from '../../../core/penduduk/leavers.ts'
import { answerPindah, sendPindah } from '../../../records/individu/pindah/move-regency.ts'
import { tellKematian } from '../../../records/padan/kematian/settle-kematian.ts'
import { runPindah } from '../../pbi/move-insured.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'
import { recordPembayaran } from '../laporan/record-pembayaran.ts'
import { findFailures } from '../susulan/find-failures.ts'
import { openBook } from './book.ts'
import { findStale } from './find-stale.ts'
import { reconcile } from './reconcile.ts'
import { runRecount } from './recount.ts'
import { findScheme } from './scheme.ts'
import { readTotals } from './totals.ts'
import { readItems } from '../../../core/work/read-work.ts'
import type { WorkItem } from '../../../core/work/work.ts'
import { feature } from '../feature.ts'

// A regency without the ministry. November has a round, and December has none.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const ask = createOfficeClient(regency)

const NAMES = ['Lunas', 'Almarhum', 'Ganda', 'Lipat', 'Kurang', 'Sepi', 'Kartu', 'Diam', 'Retur', 'Sembunyi']
const families = new Map<string, Family>()
for (const nama of NAMES) families.set(nama, await createFamily(regency, nama, DESA, { program: 'BPNT' }))
families.set('Asing', await createFamily(regency, 'Asing', DESA))
const familyOf = (nama: string) => families.get(nama) ?? assert.fail(nama)

let minutes = 0
const setDay = (day: string) =>
  testDb.setJam(new Date(Date.parse(`${day}T01:00:00Z`) + (minutes += 1) * 60_000).toISOString())

async function report(day: string, rows: [string, string, number?][], periode = '2026-11') {
  await setDay(day)
  const lines = rows.map(([nama, keadaan, jumlah = '']) =>
    [familyOf(nama).nik, 'BPNT', periode, keadaan, day, jumlah].join(),
  )
  const table = ['nik,program,periode,keadaan,tanggal,jumlah', ...lines].join('\n')
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await send(regency, 'agus', recordPembayaran, { berkas_pembayaran })
}

const recountAll = () => runRecount(regency.setara, actor('sistem'), {})
const findTotals = (reader: OfficerName, periode = '2026-11') =>
  act(regency, reader, (own) => readTotals(own, sql`program = 'BPNT' and periode = ${periode}`))
const totalsOf = async (reader: OfficerName, periode?: string) =>
  (await findTotals(reader, periode))[0] ?? assert.fail()
const nameOf = (id: string) => [...families.values()].find(({ keluarga_id }) => keluarga_id === id)?.nama

/** The open findings as `kind name`, and checks that the sums balance. */
async function readOpen(reader: OfficerName = 'hendra', periode = '2026-11') {
  const totals = await totalsOf(reader, periode)
  assert.equal(totals.owed + totals.excess, totals.paid + totals.outstanding + totals.cancelled)
  return totals.open.flatMap(({ jenis, holders }) => holders.map((id) => `${jenis} ${nameOf(id)}`)).toSorted()
}

async function findLine(nama: string, periode = '2026-11') {
  return act(regency, 'hendra', async (own) => {
    const book = await openBook(own, (await findScheme(own, '3201', 'BPNT')) ?? assert.fail(), [periode])
    return (await reconcile(own, book, [familyOf(nama).keluarga_id]))[0] ?? assert.fail(nama)
  })
}

async function resolve(input: object, officers: OfficerName[] = ['budi', 'hendra']) {
  const sent = {
    peristiwa_id: randomUUID(),
    program: 'BPNT',
    periode: '2026-11',
    jawaban_temuan: 'dibawa',
    keterangan_temuan: 'Bank sudah disurati.',
    ...input,
  }
  for (const nama of officers) {
    const { statusCode, body } = await ask(nama, 'POST', '/api/v1/pembayaran/resolveTemuan', sent)
    assert.ok(statusCode < 300, body)
  }
}

const close = () =>
  ask('hendra', 'POST', '/api/v1/pembayaran/closeTahap', {
    peristiwa_id: randomUUID(),
    program: 'BPNT',
    periode: '2026-11',
  })

test('a list that has gone out is outstanding, and silence is no finding before its reports are due', async () => {
  await setDay('2026-11-05')
  await readPaymentList(ask, 'BPNT')
  await recountAll()
  const { owed, outstanding, places } = await totalsOf('hendra')
  assert.deepEqual([owed, outstanding, places], [2_000_000, 2_000_000, 10])
  assert.deepEqual(await readOpen(), [])
  assert.deepEqual(await findTotals('hendra', '2026-10'), [], 'nobody took a list of the month before')
  assert.equal((await close()).json().code, 'pembayaran.belum_dilaporkan')
})

test('a report shows who was dead, not owed, or paid twice, too much or too little', async () => {
  await setDay('2026-11-10')
  await reportDeath(regency, familyOf('Almarhum').individu_id, '2026-11-08')
  const paid = ['Lunas', 'Almarhum', 'Ganda', 'Asing', 'Retur'].map((nama): [string, string, number] => [
    nama,
    'dibayar',
    200_000,
  ])
  await report('2026-11-12', [
    ...paid,
    ['Lipat', 'dibayar', 2_000_000],
    ['Kurang', 'dibayar', 150_000],
    ['Kartu', 'KKS belum didistribusikan'],
    ['Diam', 'tidak transaksi'],
  ])
  await report('2026-11-13', [
    ['Ganda', 'dibayar', 200_000],
    ['Retur', 'dikembalikan', 200_000],
  ])
  assert.deepEqual(await readOpen(), [
    'dua_kali Ganda',
    'gagal Retur',
    'kartu Kartu',
    'kurang Kurang',
    'lebih Lipat',
    'meninggal Almarhum',
    'tanpa_hak Asing',
    'tanpa_kabar Sembunyi',
    'tanpa_kabar Sepi',
  ])
  const { paid: rupiah, excess, outstanding, returned } = await totalsOf('hendra')
  assert.deepEqual([rupiah, excess, outstanding, returned], [3_150_000, 2_200_000, 1_050_000, 200_000])
})

test('money that comes back from an overpayment is a refund that two officers check, and nothing is owed again', async () => {
  await report('2026-11-14', [
    ['Lipat', 'dikembalikan', 1_800_000],
    ['Asing', 'dikembalikan', 200_000],
  ])
  const { paid, excess, outstanding, state, findings } = await findLine('Lipat')
  assert.deepEqual([paid, excess, outstanding, state], [200_000, 0, 0, 'dibayar'])
  assert.equal(findings[0]?.jumlah, 1_800_000)
  assert.deepEqual(
    (await readOpen()).filter((one) => /Lipat|Asing/.test(one)),
    ['disetor Asing', 'disetor Lipat'],
  )
  await resolve({ jenis_temuan: 'disetor', jawaban_temuan: 'sesuai' })
  const failures = await act(regency, 'hendra', findFailures)
  assert.deepEqual(
    failures.map(({ keluarga_id }) => nameOf(keluarga_id)),
    ['Retur'],
  )
  assert.ok((await readOpen()).every((one) => !/Lipat|Asing/.test(one)))
})

test('the job counts a period again only when something has changed, or its day has come', async () => {
  await recountAll()
  assert.deepEqual(await act(regency, 'sistem', (own) => findStale(own, '3201')), [])
  await setDay('2026-12-11')
  await recountAll()
  assert.ok(!(await readOpen()).includes('tidak_dipakai Diam'))
  await setDay('2026-12-12')
  await recountAll()
  assert.ok((await readOpen()).includes('tidak_dipakai Diam'))
})

test("a sealed payee is in the head's findings and sums, and in no outside role's", async () => {
  const sealing = { individu_id: familyOf('Sembunyi').individu_id, diminta_oleh: 'diri' }
  await send(regency, 'budi', sealIndividu, sealing)
  await recountAll()
  assert.ok((await readOpen('hendra')).includes('tanpa_kabar Sembunyi'))
  assert.ok(!(await readOpen('agus')).includes('tanpa_kabar Sembunyi'))
  assert.equal((await totalsOf('hendra')).owed - (await totalsOf('agus')).owed, 200_000)
  assert.deepEqual(await findTotals('rina'), [])
})

test('two officers resolve a finding, and new evidence opens it again', async () => {
  const temuan_id = (await findLine('Ganda')).findings[0]?.temuan_id
  await resolve({ jenis_temuan: 'dua_kali', temuan_id })
  assert.ok(!(await readOpen()).includes('dua_kali Ganda'))
  assert.equal((await findLine('Ganda')).excess, 200_000)
  await report('2026-12-13', [['Ganda', 'dibayar', 200_000]])
  assert.ok((await readOpen()).includes('dua_kali Ganda'))
})

test('a period is closed once every finding is answered, and a later report is an adjustment', async () => {
  assert.equal((await close()).json().code, 'pembayaran.temuan_terbuka')
  for (const jenis_temuan of ['dua_kali', 'kartu', 'kurang', 'meninggal', 'tanpa_kabar', 'tidak_dipakai'])
    await resolve({ jenis_temuan })
  assert.deepEqual(await readOpen(), ['gagal Retur'])
  await report('2026-12-14', [['Retur', 'dibayar', 200_000]])
  assert.equal((await close()).statusCode, 200)
  await report('2026-12-15', [['Sepi', 'dibayar', 200_000]])
  const { closed, adjusted } = await totalsOf('hendra')
  assert.deepEqual([closed?.slice(0, 10), adjusted], ['2026-12-14', 200_000])
})

test('without a round, whoever receives the programme is expected, and a payment makes no recipient', async () => {
  await report(
    '2026-12-16',
    [
      ['Lunas', 'dibayar', 600_000],
      ['Asing', 'dibayar', 600_000],
    ],
    'Des 2026 - Feb 2027',
  )
  const { source, owed, state } = await findLine('Lunas', '2027-01')
  assert.deepEqual([source, owed, state], ['tercatat', 200_000, 'dibayar'])
  assert.deepEqual(await readOpen('hendra', '2027-01'), ['tanpa_hak Asing'])
  const december = await readOpen('hendra', '2026-12')
  assert.ok(december.includes('tanpa_kabar Sepi') && december.every((one) => !one.includes('Almarhum')))
  const temuan_id = (await findLine('Asing', '2027-01')).findings[0]?.temuan_id
  await resolve({ periode: '2027-01', jenis_temuan: 'tanpa_hak', temuan_id }, ['hendra', 'budi'])
  assert.ok(
    !(await readOpen('hendra', '2026-12')).includes('tanpa_hak Asing'),
    'one answer for all months of the report',
  )
})

test('a payment for a time of which the register knows nothing is not called wrong', async () => {
  await report('2026-12-17', [['Asing', 'dibayar', 200_000]], '2026-03')
  const { isUnknown, paid, findings } = await findLine('Asing', '2026-03')
  assert.deepEqual([isUnknown, paid, findings], [true, 200_000, []])
})

const JANUARY = '2027-01'
const HEAD = 'nik,program,periode,keadaan,tanggal,jumlah,jumlah_bulan,nik_pengganti'

async function addFamilies(names: string[], program = 'BPNT') {
  for (const nama of names) families.set(nama, await createFamily(regency, nama, DESA, { program }))
}

const AS_WRITTEN: object = { 'periksa.keadaan': 'lewati' }

/** Each row is a name and the cells after the NIK. */
async function upload(day: string, rows: string[], who: OfficerName = 'agus', bacaan = AS_WRITTEN) {
  await setDay(day)
  const lines = rows.map((row) => row.replace(/^\w+/, (nama) => families.get(nama)?.nik ?? nama))
  const table = [HEAD, ...lines.map((line) => line + ','.repeat(8 - line.split(',').length))].join('\n')
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  const sent = {
    peristiwa_id: randomUUID(),
    berkas_pembayaran,
    bacaan: { 'semua.ralat': 'tidak', ...bacaan },
  }
  const { statusCode, body } = await ask(who, 'POST', '/api/v1/pembayaran/recordPembayaran', sent)
  assert.equal(statusCode, 200, body)
  return sent.peristiwa_id
}

async function byTwo(tindakan: string, input: object) {
  const sent = { peristiwa_id: randomUUID(), ...input }
  for (const nama of ['agus', 'hendra'] as const) {
    const { statusCode, body } = await ask(nama, 'POST', `/api/v1/pembayaran/${tindakan}`, sent)
    assert.ok(statusCode < 300, body)
  }
  return sent.peristiwa_id
}

const reverse = (berkas_laporan_id: string) =>
  byTwo('reverseLaporan', { berkas_laporan_id, sebab_batal_laporan: 'Berkas dari bank keliru.' })
const kindsOf = async (nama: string, periode = JANUARY) =>
  (await findLine(nama, periode)).findings.map(({ jenis, jumlah }) => `${jenis} ${jumlah}`)
const listFailed = async () =>
  (await act(regency, 'hendra', findFailures)).map(({ keluarga_id }) => nameOf(keluarga_id))
const decisionOf = (nama: string, putusan_susulan = 'terutang') => ({
  peristiwa_id: randomUUID(),
  individu_id: familyOf(nama).individu_id,
  program: 'BPNT',
  periode: JANUARY,
  putusan_susulan,
})
const decide = async (who: OfficerName, sent: object) =>
  (await ask(who, 'POST', '/api/v1/penerima/decideSusulan', sent)).statusCode

test('even in such a time, more than the flat rate is too much', async () => {
  await upload('2026-12-18', ['Lipat,BPNT,2026-06,dibayar,2026-06-12,2000000'])
  assert.deepEqual(await kindsOf('Lipat', '2026-06'), ['lebih 1800000'])
})

test('a correction or reversal after the closing is an adjustment by what it changes', async () => {
  await upload('2026-12-19', ['Kurang,BPNT,2026-11,dibayar,2026-11-12,200000'], 'agus', {
    'semua.ralat': 'ya',
  })
  assert.equal((await totalsOf('hendra')).adjusted, 250_000)
  const { reports } = await findLine('Lunas')
  await byTwo('reverseLaporan', {
    laporan_id: reports[0]?.of.ids[0],
    sebab_batal_laporan: 'Tidak pernah cair.',
  })
  assert.equal((await totalsOf('hendra')).adjusted, 50_000)
  await report('2026-12-19', [['Lipat', 'dibayar', 30_000]])
  assert.equal((await totalsOf('hendra')).adjusted, 80_000, 'what came back before the closing is none')
})

test('an answer for all of a kind covers nobody who had no such finding then', async () => {
  assert.ok((await readOpen()).includes('tanpa_kabar Lunas'))
  assert.ok(!(await readOpen()).includes('tanpa_kabar Sembunyi'))
})

test('a second payment that failed is owed to nobody, and a second attempt that came back is owed again', async () => {
  await addFamilies(['Dobel', 'Ulang', 'Sendiri', 'Endap', 'Proses', 'Ganti'])
  await setDay('2027-01-05')
  await readPaymentList(ask, 'BPNT', JANUARY)
  await upload('2027-01-09', [
    'Dobel,BPNT,2027-01,dibayar,2027-01-06,200000',
    'Dobel,BPNT,2027-01,dibayar,2027-01-07,200000',
    'Dobel,BPNT,2027-01,gagal_omspan,2027-01-08,',
    'Ulang,BPNT,2027-01,dibayar,2027-01-06,200000',
    'Ulang,BPNT,2027-01,gagal_omspan,2027-01-07,200000',
  ])
  const [first, spare] = [decisionOf('Ulang'), decisionOf('Ulang')]
  for (const sent of [first, spare]) await decide('hendra', sent)
  assert.equal(await decide('budi', first), 200)
  const peristiwa_id = randomUUID()
  const arrears = { peristiwa_id, program: 'BPNT', periode: JANUARY, isi_daftar: 'susulan', bentuk: 'csv' }
  await ask('hendra', 'POST', '/api/v1/penerima/takePenerima', arrears)
  assert.match((await ask('hendra', 'GET', `/petugas/penerima/${peristiwa_id}/daftar.csv`)).body, /Ulang/)
  await upload('2027-01-12', [
    'Ulang,BPNT,2027-01,dibayar,2027-01-10,200000',
    'Ulang,BPNT,2027-01,dikembalikan,2027-01-11,200000',
  ])
  assert.equal(await decide('budi', spare), 422, 'it was proposed before this failure')
  assert.deepEqual(await listFailed(), ['Ulang'])
  assert.deepEqual(await kindsOf('Dobel'), [])
})

test('the head alone neither pays a failed transfer again nor calls it paid', async () => {
  await upload('2027-01-13', ['Sendiri,BPNT,2027-01,gagal_omspan,2027-01-12,200000'], 'hendra')
  const paid = { ...decisionOf('Sendiri', 'dibayar'), keterangan_temuan: 'Tunai di kantor pos.' }
  for (const sent of [decisionOf('Sendiri'), paid, paid]) assert.ok((await decide('hendra', sent)) < 300)
  assert.deepEqual(await kindsOf('Sendiri'), ['gagal 200000'])
  const direct = await act(regency, 'hendra', ({ tx }) =>
    sql`update pembayaran set putusan_susulan = 'dibayar'`.execute(tx),
  )
  assert.equal(direct.numAffectedRows, 0n)
  assert.match(
    (await ask('budi', 'GET', '/petugas/usul_tindakan')).body,
    /Sendiri.*Rp200\.000.*Sudah, dengan cara lain/s,
  )
  assert.equal(await decide('budi', paid), 200)
  const { state, findings } = await findLine('Sendiri', JANUARY)
  assert.deepEqual(
    [state, findings.map(({ putusan }) => putusan?.keterangan)],
    ['dibayar', ['Tunai di kantor pos.']],
  )
})

test('a bank’s second attempt after a payment in another way is a double payment', async () => {
  await upload('2027-01-13', ['Sendiri,BPNT,2027-01,dibayar,2027-01-13,200000'])
  const { paid, excess } = await findLine('Sendiri', JANUARY)
  assert.deepEqual([paid, excess], [400_000, 200_000])
  assert.ok((await readOpen('hendra', JANUARY)).includes('dua_kali Sendiri'))
})

test('money in an account whose card was never handed out has not arrived, and a transfer under way has not failed', async () => {
  await upload('2027-01-14', [
    'Endap,BPNT,2027-01,dibayar,2027-01-06,200000',
    'Endap,BPNT,2027-01,KKS belum didistribusikan,2027-01-14,',
    'Proses,BPNT,2027-01,Dalam proses,2027-01-13,',
    'Proses,BPNT,2027-01,SUDAH SI,2027-01-14,',
  ])
  assert.deepEqual(
    [await kindsOf('Endap'), await kindsOf('Proses')],
    [['kartu 200000'], ['tanpa_kabar 200000']],
  )
})

test('one officer cannot make a payment to somebody without a place vanish by correcting it', async () => {
  await addFamilies(['Liar'], '')
  await upload('2027-01-15', ['Liar,BPNT,2027-01,dibayar,2027-01-15,200000'])
  await upload('2027-01-15', ['Liar,BPNT,2027-01,tidak transaksi,2027-01-15,'], 'agus', {
    'semua.ralat': 'ya',
  })
  assert.ok((await readOpen('hendra', JANUARY)).includes('diralat Liar'))
})

test('nor a double payment, by a failure dated between the two', async () => {
  await addFamilies(['Sisip'])
  await upload(
    '2027-01-15',
    ['10', '12'].map((day) => `Sisip,BPNT,2027-01,dibayar,2027-01-${day},200000`),
  )
  await upload('2027-01-15', ['Sisip,BPNT,2027-01,gagal_omspan,2027-01-11,'])
  assert.deepEqual(await kindsOf('Sisip'), ['disetor 200000'])
})

test('a replacement that a later file names corrects the payment to the first family', async () => {
  const row = 'Ganti,BPNT,2027-01,dibayar,2027-01-16,200000'
  await upload('2027-01-16', [row])
  const replaced = [`${row},,${familyOf('Liar').nik}`]
  await upload('2027-01-17', replaced)
  assert.equal((await findLine('Ganti', JANUARY)).paid, 200_000, 'without an answer it is an addition')
  await upload('2027-01-17', replaced, 'agus', { 'semua.ralat': 'ya' })
  assert.deepEqual(
    [(await findLine('Ganti', JANUARY)).paid, (await findLine('Liar', JANUARY)).paid],
    [0, 200_000],
  )
})

test('a row about nobody counts once, also when a reversed file and its successor both have it', async () => {
  const { paid } = await totalsOf('hendra', JANUARY)
  const row = '3201015708619999,BPNT,2027-01,dibayar,2027-01-18,200000'
  const batal_id = await reverse(await upload('2027-01-18', [row]))
  await upload('2027-01-18', [row, 'Proses,BPNT,2027-01,si,2027-01-18,'])
  await byTwo('restoreLaporan', { batal_id, sebab_pulih_laporan: 'Berkasnya ternyata benar.' })
  assert.equal((await totalsOf('hendra', JANUARY)).paid - paid, 200_000)
})

test("a quarter's instalments of an unknown amount are not paid twice, unless a month is", async () => {
  await addFamilies(['Cicil'], 'PKH')
  const findKinds = () =>
    act(regency, 'hendra', async (own) => {
      const book = await openBook(own, (await findScheme(own, '3201', 'PKH')) ?? assert.fail(), ['2026-11'])
      const lines = await reconcile(own, book, [familyOf('Cicil').keluarga_id])
      return lines.flatMap(({ findings }) => findings.map(({ jenis, jumlah }) => `${jenis} ${jumlah}`))
    })
  await upload(
    '2027-01-19',
    ['10', '11', '12'].map((month) => `Cicil,PKH,2026-${month},dibayar,2026-${month}-20,250000,1`),
  )
  assert.deepEqual(await findKinds(), [])
  await upload('2027-01-19', [
    'Cicil,PKH,2026-12,dibayar,2026-12-21,250000,1',
    'Cicil,PKH,2026-12,dikembalikan,2026-12-22,50000,1',
  ])
  assert.deepEqual(await findKinds(), ['dua_kali 200000'])
  await upload('2027-01-19', ['Cicil,PKH,2026-12,dikembalikan,2026-12-23,200000,1'])
  assert.deepEqual(await findKinds(), ['disetor 200000'])
})

test('PKH of an unknown amount is too much above what the largest family can get', async () => {
  await addFamilies(['Besar', 'Ratus'], 'PKH')
  await upload('2027-01-19', [
    'Besar,PKH,2026-10,dibayar,2026-12-20,3000000,3',
    'Ratus,PKH,2026-10,dibayar,2026-12-20,22500000,3',
  ])
  const [totals] = await act(regency, 'hendra', (own) => readTotals(own, sql`program = 'PKH'`))
  const found = totals?.open.find(({ jenis }) => jenis === 'lebih')
  assert.deepEqual([found?.holders.map(nameOf), totals?.excess], [['Ratus'], 19_500_000])
})

test('a booked month whose reports an earlier release stored raises no work', async () => {
  await testDb.owner.query(`update pembayaran set baris = null where program = 'BPNT'`)
  assert.deepEqual(
    (await findLine('Almarhum')).findings.map(({ due }) => due),
    [null],
  )
})

test("the findings page calls no widow dead, and keeps the sender's words", async () => {
  await setDay('2027-06-02')
  const late = await createFamily(regency, 'Mendiang', DESA, { program: 'BPNT', others: ['Janda'] })
  families.set('Mendiang', late)
  await reportDeath(regency, late.individu_id, '2027-06-01')
  await readPaymentList(ask, 'BPNT', '2027-06')
  await report(
    '2027-06-10',
    [
      ['Mendiang', 'dibayar', 200_000],
      ['Kartu', 'KKS belum dibagikan'],
      ['Diam', 'tidak transaksi'],
    ],
    '2027-06',
  )
  const read = async (jenis: string) =>
    (
      await ask(
        'hendra',
        'GET',
        `/petugas/program/BPNT/temuan?periode=2027-06&kode_kabkota=3201&jenis=${jenis}`,
      )
    ).body
  assert.match(await read('meninggal'), /Keluarga Janda/)
  assert.match(await read('kartu'), /10 Juni 2027: KKS belum dibagikan/)
  await setDay('2027-07-20')
  await recountAll()
  assert.match(await read('tidak_dipakai'), /10 Juni 2027: belum diambil/)
  assert.match(await read('kartu'), /Juni 2027, ada kartu yang belum dibagikan/)
  const listKinds = async (name: string): Promise<string[]> =>
    (await listWork('budi', name, '2027-06')).flatMap(
      ({ href = '' }) => href.match(/kartu|tidak_dipakai/) ?? [],
    )
  assert.deepEqual(
    [await listKinds('tanya_penyalur'), await listKinds('temuan_bayar')],
    [['kartu'], ['tidak_dipakai']],
  )
})

test('a death that her new regency records later is a finding where she was paid after it', async () => {
  await setDay('2027-08-02')
  await addFamilies(['Rantau'])
  await readPaymentList(ask, 'BPNT', '2027-08')
  const { individu_id } = familyOf('Rantau')
  const [pindah_id, bukti] = [randomUUID(), 'Ada suratnya.']
  const tarno = await appointElsewhere(regency, 'tarno', '3301')
  const warno = await appointElsewhere(regency, 'warno', '3301')
  await report('2027-08-20', [['Rantau', 'dibayar', 200_000]], '2027-08')
  const move = { individu_id, sekeluarga: true, kode_kabkota_tujuan: '3301', mulai: '2027-08-03', bukti }
  await sendOffice(regency, 'budi', sendPindah, { ...move, peristiwa_id: pindah_id })
  const arrival = { pindah_id, setuju: true, kode_desa: '3301012001', bukti }
  await sendOffice(regency, tarno, answerPindah, { ...arrival, peristiwa_id: randomUUID() })
  await runPindah(regency.setara, actor('sistem'))
  await recountAll()
  assert.deepEqual(await kindsOf('Rantau', '2027-08'), [])
  const death = {
    individu_id: arrivedIdOf(pindah_id, individu_id),
    arah: 'meninggal',
    tanggal_meninggal: '2027-08-10',
    bukti,
  }
  await sendOffice(regency, tarno, tellKematian, { ...death, peristiwa_id: randomUUID(), sumber: 'desa' })
  await sendOffice(regency, warno, tellKematian, { ...death, peristiwa_id: randomUUID(), sumber: 'keluarga' })
  await recountAll()
  assert.ok((await readOpen('hendra', '2027-08')).includes('meninggal Rantau'))
  assert.deepEqual(await kindsOf('Rantau', '2027-08'), ['meninggal 200000'])
})

test('a bare number under the heading of a quarter is no month', async () => {
  const table = `nik,program,TRIWULAN,tahun,keadaan,tanggal,jumlah\n${familyOf('Besar').nik},PKH,3,2027,dibayar,2027-08-01,600000`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await send(regency, 'agus', recordPembayaran, { berkas_pembayaran, bacaan: { 'kolom.2': 'periode' } })
  const { rows } = await testDb.owner.query(
    `select periode, jumlah_bulan from pembayaran where tanggal = '2027-08-01'`,
  )
  assert.deepEqual(rows, [{ periode: '2027-07', jumlah_bulan: 3 }])
})

const SEPTEMBER = '2027-09'
const FAILING = Array.from({ length: 33 }, (_, n) => `Gagal${n + 10}`)

async function listWork(who: OfficerName, name: string, periode = SEPTEMBER): Promise<WorkItem[]> {
  const work = feature.work?.find((one) => one.name === name) ?? assert.fail(name)
  const items = await act(regency, who, (own) => readItems(own, work))
  return items.filter(({ href }) => href?.includes(periode) && href.includes('BPNT'))
}

const fail = (day: string, names: string[], keadaan = 'gagal_omspan'): Promise<string> =>
  upload(
    day,
    names.map((nama) => `${nama},BPNT,${SEPTEMBER},${keadaan},${day},200000`),
  )

test('a round’s failures are one item for each cause, a sealed payee’s is a task, and a lone dead one’s is none', async () => {
  await addFamilies([...FAILING, 'Balik', 'Pulang', 'Tiada', 'Aman', 'Telat'])
  await setDay('2027-09-05')
  await readPaymentList(ask, 'BPNT', SEPTEMBER)
  await fail('2027-09-09', [...FAILING, 'Tiada', 'Aman'])
  await fail('2027-09-09', ['Balik', 'Pulang'], 'dikembalikan')
  await reportDeath(regency, familyOf('Tiada').individu_id, '2027-09-08')
  await send(regency, 'budi', sealIndividu, {
    individu_id: familyOf('Aman').individu_id,
    diminta_oleh: 'diri',
  })
  const rounds = await listWork('hendra', 'susulan_tahap')
  assert.deepEqual(rounds.map(({ jumlah, drawn }) => `${drawn} of ${jumlah}`).toSorted(), [
    '2 of 2',
    '30 of 33',
  ])
  assert.deepEqual(
    new Set((await listWork('hendra', 'susulan_lama')).map(({ individu_id }) => individu_id)),
    new Set([familyOf('Aman').individu_id]),
  )
  const { body } = await ask('hendra', 'GET', rounds.find(({ jumlah }) => jumlah === 33)?.href ?? '')
  assert.deepEqual(body.match(/Gagal\d\d|Tiada|Aman\b|Balik/g)?.toSorted(), FAILING)
  assert.match(body, /Rp6\.600\.000/)
})

test('two officers owe a round again, without who was decided alone, paid meanwhile or reported later', async () => {
  const sent = {
    peristiwa_id: randomUUID(),
    program: 'BPNT',
    periode: SEPTEMBER,
    sebab_susulan: 'gagal_omspan',
    jumlah_susulan: 32,
    putusan_susulan: 'terutang',
    keterangan_temuan: 'Bank tidak akan mengulang.',
  }
  const sign = (who: OfficerName): ReturnType<typeof ask> =>
    ask(who, 'POST', '/api/v1/penerima/decideSusulanBulk', sent)
  const listOwed = async (): Promise<string[]> => {
    const { rows } = await testDb.owner.query('select keluarga_id from susulan where periode = $1', [
      SEPTEMBER,
    ])
    return rows.flatMap(({ keluarga_id }) => nameOf(keluarga_id) ?? []).toSorted()
  }
  // the same failure in another month belongs to another round
  await report('2027-09-09', [['Diam', 'gagal_omspan', 200_000]], JANUARY)
  assert.match((await sign('hendra')).body, /susulan_bertambah/)
  await decide('hendra', { ...decisionOf('Gagal10', 'dibayar'), periode: SEPTEMBER })
  for (const _ of [1, 2]) assert.ok((await sign('hendra')).statusCode < 300)
  assert.deepEqual(await listOwed(), [])
  assert.equal((await listWork('hendra', 'susulan_tahap')).length, 1)
  await fail('2027-09-10', ['Telat'])
  await report('2027-09-10', [['Gagal11', 'dibayar', 200_000]], SEPTEMBER)
  const { body } = await ask('budi', 'GET', '/petugas/usul_tindakan')
  assert.equal(new Set(body.match(/Gagal(?!10)\d\d/g)).size, 30)
  assert.match(body, /Rp6\.200\.000/)
  for (const _ of [1, 2]) assert.equal((await sign('budi')).statusCode, 200)
  assert.deepEqual(await listOwed(), FAILING.slice(2))
  assert.ok((await listFailed()).includes('Diam'))
  assert.equal((await listWork('hendra', 'susulan_lama')).length, 2)
})

test('unreported payments are one question to the payer, and a payment to the dead is that person’s task', async () => {
  await setDay('2027-11-01')
  await recountAll()
  const silent = (await readOpen('budi', SEPTEMBER)).filter((one) => one.startsWith('tanpa_kabar'))
  const questions = await listWork('budi', 'tanya_penyalur')
  assert.ok(silent.length > 1)
  assert.deepEqual(
    questions.map(({ jumlah }) => jumlah),
    [silent.length],
  )
  assert.match(
    (await ask('budi', 'GET', questions[0]?.href ?? '')).body,
    /Mohon kirim laporan.*September 2027/,
  )
  const tasks = await listWork('budi', 'temuan_bayar', '2027-08')
  assert.deepEqual(
    tasks.map(({ individu_id }) => individu_id),
    [familyOf('Rantau').individu_id],
  )
})
