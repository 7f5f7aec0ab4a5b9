import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFamily } from '../../../../test/support/aid/jawaban.ts'
import { createMitra, createMitraApp } from '../../../../test/support/aid/mitra.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import { act, createRegency, DESA, runWithout } from '../../../../test/support/regency.ts'
import { findPayments } from '../payment-store.ts'

// A bank's export is sent again as its statuses advance, in parts, and in any order.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await runWithout(regency)
await testDb.setJam('2026-11-21T09:00:00+07:00')
const app = createOfficeApp(doorsOf(regency))
const partner = createMitraApp(regency)
const ask = clientOf(app)
after(async () => {
  await Promise.all([app.close(), partner.close()])
  await testDb.close()
})

let count = 0
const nextNik = () => `3201010909${680_000 + (count += 1)}`

async function addPayee() {
  const nik = nextNik()
  const family = await createFamily(regency, `Penerima ${count}`, DESA, { program: 'BPNT', head: { nik } })
  const ids = [family.keluarga_id, family.individu_id]
  return {
    nik,
    row: (status = 'SUDAH SALUR', jumlah = 200_000) => `${nik},BPNT,2026-11,${status},${jumlah}`,
    /** What her family's page has. */
    async read(...statuses: string[]) {
      const found = await act(regency, 'hendra', (own) => findPayments(own, { ids, kode_kabkota: '3201' }))
      return found
        .filter(({ keadaan }) => statuses.length === 0 || statuses.includes(keadaan))
        .map(({ keadaan, tanggal, jumlah }) => `${tanggal.slice(8)} ${keadaan} ${jumlah}`)
        .toSorted()
    },
  }
}

const HEAD = 'nik,program,periode,status,jumlah'

async function send(lines: string[], bacaan: object) {
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(lines.join('\n')), 'expires')
  const input = {
    peristiwa_id: randomUUID(),
    berkas_pembayaran,
    bacaan: { 'semua.ralat': 'tidak', 'semua.cicilan': 'tidak', ...bacaan },
  }
  const sent = await ask('agus', 'POST', '/api/v1/pembayaran/recordPembayaran', input)
  assert.equal(sent.statusCode, 200, sent.body)
  return sent.json().hasil
}

/** An export without a column of dates, for which the clerk gives this day of November. */
const upload = (day: number, rows: string[], more = {}) =>
  send([HEAD, ...rows], { 'semua.tanggal': `2026-11-${day}`, ...more })
const uploadDated = (day: number, rows: string[]) =>
  send([`${HEAD},tanggal`, ...rows.map((row) => `${row},2026-11-${day}`)], {})
const listKinds = (hasil: { daftar_temuan?: { jenis: string }[] }) =>
  (hasil.daftar_temuan ?? []).map(({ jenis }) => jenis).filter((jenis) => jenis !== 'tanpa_kabar')

test('an export without dates is uploaded again as its statuses advance, and pays each once', async () => {
  const [ani, budi, cici] = [await addPayee(), await addPayee(), await addPayee()]
  await upload(12, [ani.row(), budi.row('SI'), cici.row('SI')])
  const again = await upload(16, [ani.row(), budi.row(), cici.row('SI')])
  assert.deepEqual([again.pembayaran_dicatat, again.sudah_tercatat, listKinds(again)], [1, 2, []])
  assert.deepEqual(await ani.read(), ['12 dibayar 200000'])
  assert.deepEqual(await budi.read('dibayar'), ['16 dibayar 200000'])
})

test('equal undated rows of one file are two payments, also beside a stored one', async () => {
  const ani = await addPayee()
  await upload(12, [ani.row()])
  assert.deepEqual(listKinds(await upload(14, [ani.row(), ani.row()])), ['dua_kali'])
  assert.equal((await upload(16, [ani.row(), ani.row()])).pembayaran_dicatat, 0)
  assert.deepEqual(await ani.read(), ['12 dibayar 200000', '14 dibayar 200000'])
})

test('after a return, an undated payment is a second try, unless its file is the old one or has the return too', async () => {
  const ani = await addPayee()
  await upload(10, [ani.row()])
  await upload(12, [ani.row('RETUR')])
  await upload(13, [ani.row()])
  await upload(14, [ani.row(), ani.row('RETUR')])
  assert.deepEqual(await ani.read(), ['10 dibayar 200000', '12 dikembalikan 200000'])
  await upload(16, [ani.row('TERSALURKAN')])
  await upload(18, [ani.row('DIBAYARKAN')])
  assert.deepEqual(await ani.read('dibayar'), ['10 dibayar 200000', '16 dibayar 200000'])
  await upload(20, [ani.row('DIKEMBALIKAN')])
  assert.deepEqual(
    await ani.read('dikembalikan'),
    ['12 dikembalikan 200000'],
    'an old export takes nothing back',
  )
})

test('a report with dates repeats the undated one, and the other way round, but not for a later day', async () => {
  const [ani, budi] = [await addPayee(), await addPayee()]
  await upload(20, [ani.row()])
  await uploadDated(11, [ani.row(), budi.row()])
  await upload(21, [ani.row(), budi.row()])
  assert.deepEqual([await ani.read(), await budi.read()], [['20 dibayar 200000'], ['11 dibayar 200000']])
  assert.deepEqual(listKinds(await uploadDated(21, [ani.row()])), ['dua_kali'])
})

test('the same file as a correction changes the date that was given for it', async () => {
  const ani = await addPayee()
  await upload(12, [ani.row()])
  await upload(11, [ani.row()], { 'semua.ralat': 'ya' })
  assert.deepEqual(await ani.read(), ['11 dibayar 200000'])
})

test('an undated row about nobody is kept once', async () => {
  const [ani, unknown] = [await addPayee(), `${nextNik()},BPNT,2026-11,SUDAH SALUR,123000`]
  await upload(12, [unknown])
  await upload(14, [unknown, ani.row()])
  assert.equal((await testDb.owner.query('select from pembayaran_lepas where jumlah = 123000')).rowCount, 1)
})

test('in parts, twice and in any order, no payment is doubled or lost', async () => {
  const file = fc.record({
    day: fc.integer({ min: 10, max: 20 }),
    rows: fc.subarray([0, 1, 2], { minLength: 1 }),
  })
  const property = fc.property(
    fc.array(fc.record({ file, isDated: fc.boolean() }), { minLength: 2, maxLength: 4 }),
    fc.array(fc.integer({ min: 10, max: 20 }), { minLength: 3, maxLength: 3 }),
    async (sendings, paidOn) => {
      const payees = [await addPayee(), await addPayee(), await addPayee()]
      for (const { file: one, isDated } of sendings) {
        const isPaid = (n: number) => (paidOn[n] ?? 0) <= one.day
        const rows = one.rows.map((n) => payees[n]?.row(isPaid(n) ? 'SUDAH SALUR' : 'SI') ?? '')
        const dated = one.rows.map((n, at) => `${rows[at]},${isPaid(n) ? `2026-11-${paidOn[n]}` : ''}`)
        await (isDated ? send([`${HEAD},tanggal`, ...dated], {}) : upload(one.day, rows))
      }
      for (const [n, payee] of payees.entries()) {
        const wasReported = sendings.some(
          ({ file: one }) => one.rows.includes(n) && (paidOn[n] ?? 0) <= one.day,
        )
        assert.equal((await payee.read('dibayar')).length, Number(wasReported))
      }
    },
  )
  await fc.assert(property, { numRuns: 8 })
})

test('a partner’s export without dates is counted once too, and another partner’s is other money', async () => {
  const ani = await addPayee()
  const post = async (kode_mitra: string, days: number[]) => {
    const key = await createMitra(regency, { kode_mitra }, true)
    const headers = { authorization: `Bearer ${key}`, 'content-type': 'text/csv' }
    await partner.inject({
      url: '/mitra/penerima/daftar.csv?program=BPNT&periode=2026-11&wilayah=3201',
      headers,
    })
    for (const day of days) {
      const url = `/mitra/pembayaran?semua.tanggal=2026-11-${day}`
      const payload = [HEAD, ani.row(), `${nextNik()},BPNT,2026-11,SI,`].join('\n')
      assert.equal((await partner.inject({ method: 'POST', url, headers, payload })).statusCode, 200)
    }
  }
  await post('bank-satu', [12, 14])
  assert.deepEqual(await ani.read(), ['12 dibayar 200000'])
  await post('bank-dua', [16])
  assert.deepEqual(await ani.read(), ['12 dibayar 200000', '16 dibayar 200000'])
})
