import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFamily, type Family } from '../../../../test/support/jawaban.ts'
import { reportDeath } from '../../../../test/support/kematian.ts'
import { send } from '../../../../test/support/ministry.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { readPaymentList } from '../../../../test/support/payment-list.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { sealIndividu } from '../../../records/individu/seal-individu.ts'
import { recordPembayaran } from '../record-pembayaran.ts'
import { findFailures } from '../susulan/find-failures.ts'
import { openBook } from './book.ts'
import { findStale } from './find-stale.ts'
import { reconcile } from './reconcile.ts'
import { runRecount } from './recount.ts'
import { findScheme } from './scheme.ts'
import { readTotals } from './totals.ts'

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

test('money that comes back from an overpayment is a refund, and nothing is owed again', async () => {
  await report('2026-11-14', [
    ['Lipat', 'dikembalikan', 1_800_000],
    ['Asing', 'dikembalikan', 200_000],
  ])
  const { paid, excess, outstanding, state, findings } = await findLine('Lipat')
  assert.deepEqual([paid, excess, outstanding, state, findings], [200_000, 0, 0, 'dibayar', []])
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
