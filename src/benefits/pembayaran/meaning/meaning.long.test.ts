import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test, type TestContext } from 'node:test'
import { sql } from 'kysely'
import type { Family } from '../../../../test/support/aid/jawaban.ts'
import { createMitra, createMitraApp } from '../../../../test/support/aid/mitra.ts'
import { createOffice } from '../../../../test/support/aid/paying-office.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { act, actor } from '../../../../test/support/regency.ts'
import { compareReports } from '../../log/compare/compare-reports.ts'
import { runRecount } from '../reconcile/recount.ts'
import { readTotals } from '../reconcile/totals.ts'
import { findUndecided } from '../susulan/find-undecided.ts'
import { runArrears } from '../susulan/follow-arrears.ts'
import { statusWordWork } from './ask-meaning.ts'
import { giveMeanings } from './give-meanings.ts'

const [program, periode] = ['BPNT', '2026-12']
const keterangan_temuan = 'Suratnya sudah dilihat.'
const FAILURES = [
  'RETUR',
  'GAGAL',
  'Rekening Tutup',
  'FAILED',
  'RETUR BANK',
  'REK. TIDAK AKTIF',
  'Gagal Salur',
]

type Row = [Family, string, (number | '')?, string?]

function tableOf(rows: readonly Row[]): string {
  const lines = rows.map(
    ([{ nik }, keadaan, jumlah = 200_000, tanggal = '2026-12-28']) =>
      `${nik},${program},${periode},${keadaan},${tanggal},${jumlah}`,
  )
  return ['nik,program,periode,keadaan,tanggal,jumlah', ...lines].join('\n')
}

async function createDesk(t: TestContext) {
  const office = await createOffice(t, 'BPNT', true)
  const { regency, post, ask } = office
  const upload = async (table: string, bacaan: object = {}) => {
    const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
    const sent = { peristiwa_id: randomUUID(), berkas_pembayaran, bacaan }
    return ask('agus', 'POST', '/api/v1/pembayaran/recordPembayaran', sent)
  }
  return {
    ...office,
    upload,
    async byTwo(path: string, fields: object, pair = ['hendra', 'budi'] as ('hendra' | 'budi')[]) {
      const peristiwa_id = randomUUID()
      for (const who of pair)
        await post(who, path, { program, periode, keterangan_temuan, ...fields, peristiwa_id })
    },
    async report(...rows: Row[]): Promise<void> {
      const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(tableOf(rows)), 'expires')
      await post('agus', 'pembayaran/recordPembayaran', { berkas_pembayaran })
    },
    countUndecided: async () => (await act(regency, 'hendra', (own) => findUndecided(own))).length,
    /** After the night's jobs: paid, outstanding, cancelled and excess in thousands. */
    async sumUp(): Promise<number[]> {
      await giveMeanings(regency.setara, actor('sistem'))
      await runArrears(regency.setara, actor('sistem'), {})
      await runRecount(regency.setara, actor('sistem'), {})
      const [totals = assert.fail()] = await act(regency, 'hendra', (own) =>
        readTotals(own, sql`program = ${program} and periode = ${periode}`),
      )
      return [totals.paid, totals.outstanding, totals.cancelled, totals.excess].map((one) => one / 1000)
    },
  }
}

test('for each word of failure, the living are paid again once, and the account of the dead closes', async (t) => {
  const { regency, add, decide, take, report, byTwo, sumUp, countUndecided, upload } = await createDesk(t)
  const [living, dead]: [Row[], Row[]] = [[], []]
  for (const [n, word] of FAILURES.entries()) {
    living.push([await add(`Hidup ${'abcdefg'[n]}`), word])
    dead.push([await add(`Wafat ${'abcdefg'[n]}`), word])
  }
  const all = 200 * FAILURES.length
  await decide(periode)
  await take()
  await report(...living, ...dead)
  assert.equal(await countUndecided(), 2 * FAILURES.length)
  for (const [one] of dead) await reportDeath(regency, one.individu_id, '2026-12-20')
  assert.deepEqual(await sumUp(), [0, all, all, 0])
  assert.equal(await countUndecided(), FAILURES.length)

  for (const [{ individu_id }] of living)
    await byTwo('penerima/decideSusulan', { individu_id, putusan_susulan: 'terutang' })
  const again = await take('susulan')
  assert.deepEqual(
    again.map((row) => row['jumlah']),
    FAILURES.map(() => '200000'),
  )
  const retyped = living.map(([one, word]): Row => [one, word.startsWith('RETUR') ? 'Returned' : 'Ditolak'])
  await report(...retyped)
  assert.equal(await countUndecided(), 0, 'the same failures in other words')
  await report(...living.map(([one]): Row => [one, 'BERHASIL']))
  assert.deepEqual(await sumUp(), [all, 0, all, 0])

  // the bank's first export comes once more
  assert.equal((await upload(tableOf([...living, ...dead]))).json().hasil.pembayaran_dicatat, 0)
  assert.deepEqual(await sumUp(), [all, 0, all, 0])
  assert.equal(await countUndecided(), 0)
  assert.deepEqual(await act(regency, 'sistem', (own) => compareReports(own, '3201')), [])
})

test('BERHASIL is paid only beside an amount whose list has gone out', async (t) => {
  const { regency, add, decide, take, report, sumUp, upload } = await createDesk(t)
  const [paid, opened] = [await add('Cair'), await add('Burekol')]
  await decide(periode)
  assert.equal((await upload(tableOf([[paid, 'BERHASIL']]))).statusCode, 422)
  await take()
  await report([paid, 'BERHASIL'], [opened, 'BERHASIL', ''])
  assert.deepEqual(await sumUp(), [200, 200, 0, 0])
  await upload(tableOf([[opened, 'BERHASIL']]).replace(`,${periode},`, ',2026-11,'))
  const { rows } = await regency.testDb.owner.query(
    `select keadaan, arti from pembayaran where periode = '2026-11'`,
  )
  assert.deepEqual(rows, [{ keadaan: 'lain', arti: 'disebut_dibayar' }], 'no list of that month has gone out')
})

test('a failure from before the list is sent again by that list alone', async (t) => {
  const { add, decide, take, report, countUndecided } = await createDesk(t)
  const [worded, coded] = [await add('Dini'), await add('Awal')]
  await decide(periode)
  await report([worded, 'GAGAL', 200_000, '2026-12-10'], [coded, 'RETUR', 200_000, '2026-12-10'])
  assert.equal((await take()).length, 2)
  assert.equal(await countUndecided(), 0)
  await report([worded, 'GAGAL'])
  assert.equal(await countUndecided(), 1)
})

test('returns in any words add up, and a corrected early payment stays off the list', async (t) => {
  const { add, decide, take, report, sumUp, upload } = await createDesk(t)
  const [back, early] = [await add('Kembali'), await add('Dahulu')]
  await decide(periode)
  await report([early, 'dibayar', 200_000, '2026-12-20'])
  const readEarly = async () => (await take()).find((row) => row['nik'] === early.nik)?.['jumlah']
  assert.equal(await readEarly(), '0')
  await report([back, 'dibayar', 200_000, '2026-12-20'])
  await report([back, 'RETUR BANK', 100_000, '2026-12-21'], [back, 'RETUR BANK', 100_000, '2026-12-22'])
  for (const [jumlah, rest] of [
    [200_000, '0'],
    [50_000, '150000'],
  ] as const) {
    await upload(tableOf([[early, 'dibayar', jumlah, '2026-12-19']]), { 'semua.ralat': 'ya' })
    assert.equal(await readEarly(), rest)
  }
  assert.deepEqual(await sumUp(), [50, 350, 0, 0])
})

test('the head is asked once about a partner’s unknown word, and can change her answer', async (t) => {
  const { regency, add, decide, take, sumUp, ask, post, countUndecided } = await createDesk(t)
  const [first, second, third] = [await add('Satu'), await add('Dua'), await add('Tiga')]
  await decide(periode)
  await take()
  const key = await createMitra(regency, { kode_mitra: 'bank-lapor', membayar: 'ya' }, true)
  const send = async (...rows: Row[]) => {
    const headers = { authorization: `Bearer ${key}`, 'content-type': 'text/csv' }
    const sent = { method: 'POST', url: '/mitra/pembayaran', headers, payload: tableOf(rows) } as const
    const answer = await createMitraApp(regency).inject(sent)
    assert.equal(answer.statusCode, 200, answer.body)
  }
  const countAsked = () =>
    act(regency, 'hendra', async (own) => {
      const items = await statusWordWork.waiting(own, 'owner')
      return Array.isArray(items) ? (items[0]?.jumlah ?? 0) : assert.fail()
    })
  const explain = async (word: string, arti_keadaan: string) => {
    const { body } = await ask('hendra', 'GET', '/petugas/pembayaran')
    const [, kata_id] = new RegExp(`${word}.*?kata_id=([0-9a-f-]{36})`, 's').exec(body) ?? assert.fail(body)
    const form = await ask('hendra', 'GET', `/petugas/pembayaran/explainKeadaan?kata_id=${kata_id}`)
    assert.ok(textOf(form.body, ' ').includes(word))
    await post('hendra', 'pembayaran/explainKeadaan', { kata_id, arti_keadaan })
  }
  await send([first, 'RC 51'], [third, 'SETTLED'])
  assert.deepEqual([await countAsked(), await countUndecided()], [2, 0])

  await explain('RC 51', 'gagal')
  await explain('SETTLED', 'dibayar')
  assert.deepEqual(await sumUp(), [0, 600, 0, 0], 'no stored row becomes paid')
  assert.deepEqual([await countAsked(), await countUndecided()], [0, 1])
  await send([first, 'RC 51'], [second, 'rc 51'], [third, 'SETTLED'])
  assert.deepEqual([await countAsked(), await countUndecided()], [0, 2])
  assert.deepEqual(await sumUp(), [200, 400, 0, 0])

  await explain('51', 'diproses')
  await sumUp()
  assert.equal(await countUndecided(), 0)
  const other = await ask('budi', 'POST', '/api/v1/pembayaran/explainKeadaan', {
    peristiwa_id: randomUUID(),
    kata_id: randomUUID(),
    arti_keadaan: 'dibayar',
  })
  assert.equal(other.statusCode, 403)

  await regency.testDb.owner.query(`insert into pembayaran_kata (kata_id, petugas_id, tanda, nomor, arti, kode_kabkota)
    select kata_id, petugas_id, tanda, 3, 'gagal', kode_kabkota from pembayaran_kata where nomor = 2`)
  await sumUp()
  assert.equal(await countUndecided(), 0, 'an answer that Setara did not sign is none')
})

test('stored failures become tasks, unless they are answered or repaid; a forged meaning is found', async (t) => {
  const { regency, add, decide, take, report, byTwo, sumUp, countUndecided, upload } = await createDesk(t)
  const { owner } = regency.testDb
  const [stuck, repaid, gone] = [await add('Macet'), await add('Lunas'), await add('Gugur')]
  const [fine, undated, said] = [await add('Beres'), await add('Tanpa Hari'), await add('Katanya')]
  const retried = await add('Diulang')
  await decide(periode)
  await take()
  // as an earlier release counted them
  const asEarlier = (arti: string | null) =>
    owner.query(
      `update pembayaran set arti = $1::text, arti_tanda = case when $1::text is not null then pembayaran_id end,
        kata_id = null, putusan_susulan = null where keadaan = 'lain'`,
      [arti],
    )
  await report([fine, 'GAGAL'])
  await asEarlier('tertahan')
  await byTwo('pembayaran/resolveTemuan', { jenis_temuan: 'gagal', jawaban_temuan: 'sesuai' }, [
    'budi',
    'hendra',
  ])
  await report(
    [stuck, 'GAGAL'],
    [repaid, 'GAGAL'],
    [gone, 'GAGAL'],
    [said, 'GAGAL'],
    [said, 'SUDAH SALUR', ''],
  )
  await report([repaid, 'dibayar'], [undated, 'dibayar'], [retried, 'GAGAL'], [retried, 'BERHASIL', ''])
  await report([undated, 'GAGAL', '', ''], [repaid, 'dibayar'])
  await asEarlier('tertahan')
  await byTwo('penerima/decideSusulan', { individu_id: gone.individu_id, putusan_susulan: 'gugur' })
  await asEarlier(null)

  for (const _ of ['first', 'second']) {
    assert.deepEqual(await sumUp(), [400, 800, 200, 0])
    const waiting = await act(regency, 'hendra', (own) => findUndecided(own))
    assert.deepEqual(
      waiting.map(({ individu_id }) => individu_id),
      [stuck.individu_id],
    )
  }
  const repeated = await upload(tableOf([[undated, 'GAGAL', 200_000, '']]))
  assert.equal(repeated.json().hasil.pembayaran_dicatat, 0)
  await byTwo('penerima/decideSusulan', { individu_id: stuck.individu_id, putusan_susulan: 'terutang' })
  assert.deepEqual([(await take('susulan')).length, await countUndecided()], [1, 0])

  const compare = () => act(regency, 'sistem', (own) => compareReports(own, '3201'))
  assert.deepEqual(await compare(), [])
  await owner.query(`update pembayaran set arti = 'gagal' where arti = 'tanpa_jumlah'`)
  assert.match((await compare()).join(), /^pembayaran: arti \S+ diubah$/)
})

test('an undated payment that is still owed again is a repeat or a second instalment, as its sender says', async (t) => {
  const { regency, add, decide, take, sumUp, upload } = await createDesk(t)
  const [half, whole] = [await add('Separuh'), await add('Penuh')]
  await decide(periode)
  await take()
  await regency.testDb.setJam('2027-01-10T09:00:00+07:00')
  const table = `nik,program,periode,keadaan,jumlah
${half.nik},BPNT,${periode},dibayar,100000
${whole.nik},BPNT,${periode},dibayar,200000`
  const send = async (day: string, more = {}) =>
    (await upload(table, { 'semua.tanggal': `2027-01-0${day}`, ...more })).json().hasil
  await send('4')
  assert.equal((await send('4')).peringatan_laporan, undefined)
  assert.match((await send('6')).peringatan_laporan, /^1 baris tanpa tanggal.*semua\.cicilan=ya/)
  assert.equal((await send('6', { 'semua.cicilan': 'tidak' })).peringatan_laporan, undefined)
  assert.deepEqual(await sumUp(), [300, 100, 0, 0])
  for (const [day, added] of [
    ['6', 1],
    ['6', 0],
    ['8', 0],
  ] as const)
    assert.equal((await send(day, { 'semua.cicilan': 'ya' })).pembayaran_dicatat, added)
  assert.deepEqual(await sumUp(), [400, 0, 0, 0])
})
