import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createJobs } from '../../src/main/assembly/job-list.ts'
import { orderTransfers } from '../support/aid/transfers.ts'
import { confirmChanges } from '../support/aid/catatan-bantuan.ts'
import { createFamily } from '../support/aid/jawaban.ts'
import { readPaymentList } from '../support/aid/payment-list.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { reportDeath } from '../support/records/kematian.ts'
import { eraseAll, Markers } from '../support/records/markers.ts'
import { act, createRegency, DESA, runWithout } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'
import { listOpen } from '../../src/benefits/log/compare/selisih-store.ts'

// Food aid and a local transfer were ordered for a woman who, it turns out, had died before. Then she is erased.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const markers = new Markers(regency)
const ask = createOfficeClient(regency)
const jobs = createJobs(createWholeApp(regency).whole)
const query = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows

await runWithout(regency)
const her = await createFamily(regency, markers.word('name'), DESA, { program: 'BPNT' })
const neighbour = await createFamily(regency, 'Karto', DESA, { program: 'BPNT' })
const transfers = await orderTransfers(regency, {
  [markers.keep('NIK', her.nik)]: markers.keep('account', '7310984265'),
  [neighbour.nik]: '111222333',
})
await readPaymentList(ask, 'BPNT')
await reportDeath(regency, her.individu_id, '2026-10-15')
await confirmChanges(regency)
await readPaymentList(ask, 'BPNT')

async function compareWithLog(): Promise<string[]> {
  for (const nama of ['log.susun', 'log.bandingkan']) await (jobs[nama] ?? assert.fail(nama)).run({}, nama)
  return (await act(regency, 'sistem', listOpen)).map(({ bagian }) => bagian)
}

test('erasure takes her name and account; her orders and their correction stay, and match the log', async () => {
  const count = () =>
    query(
      `select count(*)::int as orders, count(rekening_id)::int as accounts, count(hitungan_enc)::int as handovers,
         (select count(*)::int from hak_ralat where individu_id = $1) as corrections
       from perintah o join perintah_serah s using (kode_kabkota, program, periode)
       where individu_id = $1 and s.nomor = o.serah and batal = 0`,
      her.individu_id,
    )
  const stored = [{ orders: 2, accounts: 1, handovers: 2, corrections: 1 }]
  assert.deepEqual(await count(), stored)
  assert.deepEqual(await markers.findMissing(), [])
  assert.deepEqual(await compareWithLog(), [])
  await eraseAll(regency, [her.individu_id])
  assert.deepEqual(await markers.find(), [])
  assert.deepEqual(await count(), stored)
  assert.deepEqual(await compareWithLog(), [])
})

test('copies of both lists have only the neighbour, and the programmes’ pages open', async () => {
  assert.deepEqual(await readPaymentList(ask, 'BPNT'), [`Karto ${neighbour.nik}`])
  assert.match((await ask('budi', 'GET', transfers.file)).body, /111222333/)
  for (const url of [transfers.file, `/petugas/program/${transfers.program}`, '/petugas/program/BPNT']) {
    const { statusCode, body } = await ask('budi', 'GET', url)
    assert.deepEqual([statusCode, markers.in(body)], [200, []], url)
  }
})

for (const [table, change, bagian] of [
  ['perintah', 'individu_id = keluarga_id', 'perintah'],
  ['perintah', 'nilai_enc = null', 'perintah'],
  ['perintah', 'rekening_id = null', 'perintah'],
  ['perintah_serah', 'penyalur_id = berkas_id', 'perintah'],
  ['hak_ralat', `meninggal = '{}'`, 'hak'],
])
  test(`the log notices "${change}" in ${table}, until it is put back`, async () => {
    const [{ saved }] = await query(`select json_agg(t)::text as saved from ${table} t`)
    await query(`update ${table} set ${change}`)
    const found = await compareWithLog()
    await query(`delete from ${table}`)
    await query(`insert into ${table} select * from json_populate_recordset(null::${table}, $1)`, saved)
    assert.deepEqual([found, await compareWithLog()], [[bagian], []])
  })
