import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test, type TestContext } from 'node:test'
import { sql } from 'kysely'
import { createFamily, type Family } from '../../../../test/support/aid/jawaban.ts'
import { createMitra, createMitraApp } from '../../../../test/support/aid/mitra.ts'
import { createOffice } from '../../../../test/support/aid/paying-office.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { act, actor, DESA, DESA_LAIN } from '../../../../test/support/regency.ts'
import { isOpenQuestion, type TableQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { compareReports } from '../../log/compare/compare-reports.ts'
import { runRecount } from '../reconcile/recount.ts'
import { readTotals } from '../reconcile/totals.ts'
import { findUndecided, groupRounds } from '../susulan/find-undecided.ts'
import { decideAddress } from '../susulan/look-susulan.ts'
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

function listOpen({ body }: { body: string }): string[] {
  const { pertanyaan = [] }: { pertanyaan?: TableQuestion[] } = JSON.parse(body)
  return pertanyaan.filter(isOpenQuestion).map(({ parameter }) => parameter)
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
    async takeFirstVillage(): Promise<void> {
      const list = { program, periode, wilayah: DESA, isi_daftar: 'semua', bentuk: 'csv' }
      const id = await post('hendra', 'penerima/takePenerima', list)
      await ask('hendra', 'GET', `/petugas/penerima/${id}/daftar.csv`)
    },
    async byTwo(path: string, fields: object, pair = ['hendra', 'budi'] as ('hendra' | 'budi')[]) {
      const peristiwa_id = randomUUID()
      for (const who of pair)
        await post(who, path, { program, periode, keterangan_temuan, ...fields, peristiwa_id })
    },
    async report(...rows: Row[]): Promise<void> {
      const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(tableOf(rows)), 'expires')
      await post('agus', 'pembayaran/recordPembayaran', {
        berkas_pembayaran,
        bacaan: { 'semua.ralat': 'tidak' },
      })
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

test('one failure in any two wordings is sent again once', async (t) => {
  const { regency, add, decide, take, report, byTwo, sumUp, countUndecided } = await createDesk(t)
  // each code and each meaning, beside words of its own kind and of every other
  const words = ['RETUR', 'RETUR BANK', 'GAGAL OMSPAN', 'GAGAL', 'Ditolak']
  const pairs: [Family, string, string][] = []
  for (const first of words)
    for (const second of words.filter((one) => one !== first))
      pairs.push([await add(`Ganda ${String.fromCharCode(97 + pairs.length)}`), first, second])
  await decide(periode)
  await take()
  await report(...pairs.map(([one, first]): Row => [one, first, 200_000, '2026-12-20']))
  const decided = await act(regency, 'hendra', (own) => findUndecided(own))
  for (const [sebab_susulan, own] of Map.groupBy(decided, ({ cause }) => cause))
    await byTwo('penerima/decideSusulanBulk', {
      sebab_susulan,
      jumlah_susulan: own.length,
      putusan_susulan: 'terutang',
    })
  assert.equal((await take('susulan')).length, pairs.length)
  const reworded = (day: string): Row[] => pairs.map(([one, , second]) => [one, second, 200_000, day])
  const areReturns = (n: number) => pairs[n]?.slice(1).every((word) => String(word).startsWith('RETUR'))
  const history = pairs.map(([one, first]): Row => [one, first, 200_000, '2026-12-20'])
  for (const rows of [
    reworded('2026-12-20'),
    // two returns in one file are two sums
    [...history, ...reworded('2026-12-20').filter((_, n) => !areReturns(n))],
    // the money of a failed transfer comes back some days later, though before anybody has sent it again
    reworded('2026-12-22').filter((_, n) => !areReturns(n)),
  ]) {
    await report(...rows)
    assert.equal(await countUndecided(), 0)
  }
  await report(...pairs.map(([one]): Row => [one, 'dibayar']))
  await report(...reworded(''))
  assert.deepEqual(await sumUp(), [200 * pairs.length, 0, 0, 0])
})

test('BERHASIL is paid only for a row that has gone out', async (t) => {
  const { regency, add, decide, take, takeFirstVillage, sumUp, upload } = await createDesk(t)
  const near = await add('Dekat')
  const far = await createFamily(regency, 'Jauh', DESA_LAIN, { program })
  await decide(periode)
  await takeFirstVillage()
  const table = tableOf([
    [near, 'BERHASIL'],
    [far, 'BERHASIL'],
  ])
  const key = await createMitra(regency, { kode_mitra: 'bank-lapor', membayar: 'ya' }, true)
  const headers = { authorization: `Bearer ${key}`, 'content-type': 'text/csv' }
  const sent = { method: 'POST', url: '/mitra/pembayaran', headers, payload: table } as const
  const answer = await createMitraApp(regency).inject(sent)
  assert.equal(answer.statusCode, 200, answer.body)
  assert.deepEqual(await sumUp(), [200, 200, 0, 0])
  assert.match((await upload(table)).json().hasil.peringatan_laporan, /Baris 3 .* tidak dihitung dibayar/)
  assert.deepEqual(await sumUp(), [200, 200, 0, 0])
  assert.equal((await take()).find((row) => row['nik'] === far.nik)?.['jumlah'], '200000')
})

test('a failure stays the head’s task beside a later word without an amount', async (t) => {
  const { regency, add, decide, take, report, byTwo, ask } = await createDesk(t)
  const [opened, ...others] = [await add('Buka'), await add('Tutup'), await add('Pasif')]
  await decide(periode)
  await take()
  await report(...[opened, ...others].map((one): Row => [one, 'Rekening tutup', 200_000, '2026-12-20']))
  await report([opened, 'BERHASIL', '', '2026-12-22'])
  const { rounds, singles } = groupRounds(await act(regency, 'hendra', (own) => findUndecided(own)))
  assert.deepEqual([rounds[0]?.rows.length, singles.length], [2, 1])
  const form = await ask('hendra', 'GET', decideAddress(singles[0] ?? assert.fail()))
  assert.match(textOf(form.body, ' '), /22 Desember 2026.*BERHASIL/)
  await byTwo('penerima/decideSusulan', { individu_id: opened.individu_id, putusan_susulan: 'terutang' })
  const again = await take('susulan')
  assert.deepEqual(
    again.map((row) => [row['nik'], row['jumlah']]),
    [[opened.nik, '200000']],
  )
})

test('an undated failure of money that was sent again is a repeat or a second one, as its sender says', async (t) => {
  const { add, decide, take, report, byTwo, upload, countUndecided } = await createDesk(t)
  const [same, reworded] = [await add('Sama'), await add('Lain')]
  await decide(periode)
  await take()
  await report([same, 'GAGAL', 200_000, '2026-12-20'], [reworded, 'GAGAL', 200_000, '2026-12-20'])
  const table = tableOf([
    [same, 'GAGAL', 200_000, ''],
    [reworded, 'RETUR', 200_000, ''],
  ])
  const round = { sebab_susulan: 'gagal_omspan', jumlah_susulan: 2, putusan_susulan: 'terutang' }
  await byTwo('penerima/decideSusulanBulk', round)
  assert.equal((await upload(table)).statusCode, 200, 'nothing has gone out again')
  await take('susulan')
  assert.deepEqual(listOpen(await upload(table)), ['semua.cicilan'])
  await upload(table, { 'semua.cicilan': 'tidak' })
  assert.equal(await countUndecided(), 0)
  for (const added of [2, 0])
    assert.equal((await upload(table, { 'semua.cicilan': 'ya' })).json().hasil.pembayaran_dicatat, added)
  assert.equal(await countUndecided(), 2)
})

test('an officer’s program is asked what her page asks, and nothing is stored until it answers', async (t) => {
  const { add, decide, take, report, sumUp, upload } = await createDesk(t)
  const [one, other] = [await add('Tanya'), await add('Kedua')]
  await decide(periode)
  await take()
  await report([one, 'dibayar', 200_000, '2026-12-20'])
  const redated = tableOf([
    [one, 'dibayar', 200_000, '2026-12-21'],
    [other, 'dibayar'],
  ])
  assert.deepEqual(listOpen(await upload(redated)), ['semua.ralat'])
  assert.deepEqual(await sumUp(), [200, 200, 0, 0])
  await upload(redated, { 'semua.ralat': 'ya' })
  assert.deepEqual(await sumUp(), [400, 0, 0, 0])

  const rows: Row[] = [
    [one, 'dibayar', 200_000, '2026-12-21'],
    [other, 'dibayar'],
  ]
  await report(...rows, [other, 'dibayar'])
  assert.deepEqual(listOpen(await upload(tableOf(rows.toReversed()))), ['semua.ralat'], 'it omits an excess')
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
  const desk = await createDesk(t)
  const { regency, add, decide, take, report, byTwo, sumUp, countUndecided, upload } = desk
  const { owner } = regency.testDb
  const [stuck, repaid, gone] = [await add('Macet'), await add('Lunas'), await add('Gugur')]
  const [fine, undated, said] = [await add('Beres'), await add('Tanpa Hari'), await add('Katanya')]
  const retried = await createFamily(regency, 'Diulang', DESA_LAIN, { program })
  await decide(periode)
  await desk.takeFirstVillage()
  // stored with its amount, and not as paid
  await report([retried, 'BERHASIL'])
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
  await report([repaid, 'dibayar'], [undated, 'dibayar'], [retried, 'GAGAL', 200_000, '2026-12-20'])
  await report([undated, 'GAGAL', '', ''], [repaid, 'dibayar'])
  await asEarlier('tertahan')
  await byTwo('penerima/decideSusulan', { individu_id: gone.individu_id, putusan_susulan: 'gugur' })
  await asEarlier(null)

  for (const _ of ['first', 'second']) {
    assert.deepEqual(await sumUp(), [400, 800, 200, 0])
    const waiting = await act(regency, 'hendra', (own) => findUndecided(own))
    assert.deepEqual(
      waiting.map(({ individu_id }) => individu_id).toSorted(),
      [stuck.individu_id, said.individu_id].toSorted(),
    )
  }
  const repeated = await upload(tableOf([[undated, 'GAGAL', 200_000, '']]))
  assert.equal(repeated.json().hasil.pembayaran_dicatat, 0)
  await byTwo('penerima/decideSusulan', { individu_id: stuck.individu_id, putusan_susulan: 'terutang' })
  assert.deepEqual([(await take('susulan')).length, await countUndecided()], [1, 1])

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
  const sendOn = (day: string, more = {}) => upload(table, { 'semua.tanggal': `2027-01-0${day}`, ...more })
  const send = async (day: string, more = {}) => (await sendOn(day, more)).json().hasil
  await send('4')
  assert.equal((await send('4')).peringatan_laporan, undefined)
  assert.deepEqual(listOpen(await sendOn('6')), ['semua.cicilan'])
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
