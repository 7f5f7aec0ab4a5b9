import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { openCase } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createRecipients, individuOf } from '../../../../test/support/aid/kelayakan.ts'
import { createFamily } from '../../../../test/support/records/kematian.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { orang } from '../../../../test/support/people.ts'
import { seal } from '../../../../test/support/aid/penyerahan.ts'
import {
  act,
  actor,
  createRegency,
  listCitizen,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { wordsOf } from '../../../../test/support/pages/small-office.ts'
import { renewPin } from '../../../administration/loket/give-pin.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { UNRANKED_JOB } from '../../../core/penduduk/unranked.ts'
import { dateOf, lastOf } from '../../../core/periode/wib.ts'
import { readItems } from '../../../core/work/read-work.ts'
import { askRankWork, rankingWork } from './look-unranked.ts'
import { runUnranked } from './unranked-store.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const citizens = createSampleApp({ cases: caseWeb(regency.setara) })
after(async () => {
  await citizens.close()
  await testDb.close()
})
const { owner } = testDb
const ask = createOfficeClient(regency)
const see = async (who: OfficerName, path: string) => wordsOf(await ask(who, 'GET', path))
const rank = (who: OfficerName, individu_id: string, desil: number, peristiwa_id = randomUUID()) =>
  ask(who, 'POST', '/api/v1/desil/rankKeluarga', { peristiwa_id, individu_id, desil, sumber_desil: 'DTSEN' })

// listed by November's decision: one without a family card; by a file: one without a family, a couple, and somebody sealed
await createRecipients(regency, ['Bu Banjir'])
await owner.query('delete from desil')
await testDb.setJam('2026-11-25T09:00:00+07:00')
const alone = orang('Pak Sendiri')
await act(regency, 'sistem', (a) => createIndividuBulk(a, [alone]))
const couple = await createFamily(regency, [
  { nama: 'Karto', hubungan_keluarga: 1 },
  { hubungan_keluarga: 3 },
])
const [hiding = ''] = (await createFamily(regency, [{ nama: 'Ningsih', hubungan_keluarga: 1 }])).ids
for (const id of [alone.individu_id, ...couple.ids, hiding]) await listCitizen(regency, id, '2026-10')
await seal(regency, hiding)
await runUnranked(regency.setara, actor('sistem'), { kode_kabkota: '3201' })

async function waiting(who: OfficerName, work = askRankWork): Promise<string[]> {
  const items = await act(regency, who, (own) => readItems(own, work))
  const [, jumlah] = /Terdaftar tanpa desil: (\d+)/.exec(await see(who, '/petugas/desil')) ?? []
  return items.map(({ due }) => `${jumlah} by ${due && dateOf(lastOf(due))}`)
}

async function readOwn(): Promise<string> {
  const { rows } = await owner.query('select perkara_id from perkara where individu_id = $1', [
    individuOf('Bu Banjir'),
  ])
  return wordsOf(await openCase(citizens, await act(regency, 'budi', (a) => renewPin(a, rows[0].perkara_id))))
}

test('the month’s list starts the job that finds them', async () => {
  const { rowCount } = await owner.query('select from graphile_worker.jobs where task_identifier = $1', [
    UNRANKED_JOB,
  ])
  assert.equal(rowCount, 1)
})

test('Pusdatin has them as one task with a date, and the citizen reads who acts by when', async () => {
  assert.deepEqual(await waiting('ratna', rankingWork), ['3 by 2026-12-31'])
  const page = await see('ratna', '/petugas/desil')
  for (const nama of ['Bu Banjir', 'Pak Sendiri', 'Karto'])
    assert.match(page, new RegExp(`${nama} 31 Des.*?Catat desil`))
  assert.doesNotMatch(page + (await see('agus', '/petugas/desil')), /Ningsih/)
  assert.doesNotMatch(await see('agus', '/petugas/desil'), /Banjir/)
  assert.match(await readOwn(), /Kementerian Sosial yang menghitungnya.*paling lambat ?: 31 Desember 2026/)
})

test('a decile needs no family card and no family, and a second one replaces it', async () => {
  assert.equal((await rank('budi', alone.individu_id, 1)).statusCode, 403)
  for (const desil of [9, 1])
    assert.equal((await rank('ratna', individuOf('Bu Banjir'), desil)).statusCode, 200)
  await rank('ratna', alone.individu_id, 2)
  assert.deepEqual(await waiting('ratna', rankingWork), ['1 by 2026-12-31'])
  const own = await readOwn()
  assert.match(own, /keluarga Anda: 1 dari 10/)
  assert.doesNotMatch(own, /yang menghitungnya/)
})

test('without the ministry the office asks once a month, two officers record it, and only the case team sees who is sealed', async () => {
  await runWithout(regency)
  await testDb.setJam('2027-01-02T09:00:00+07:00')
  assert.deepEqual(await waiting('sri'), ['1 by 2026-12-31'])
  await ask('sri', 'POST', '/api/v1/desil/askDesil', { peristiwa_id: randomUUID() })
  assert.deepEqual([await waiting('sri'), await waiting('budi')], [[], ['2 by 2026-12-31']])
  await testDb.setJam('2027-02-01T09:00:00+07:00')
  assert.deepEqual(await waiting('sri'), ['1 by 2027-02-28'])
  assert.doesNotMatch(await see('sri', '/petugas/desil'), /Ningsih/)
  assert.match(await see('budi', '/petugas/desil'), /Ningsih/)
  const peristiwa_id = randomUUID()
  await rank('sri', couple.ids[0] ?? '', 3, peristiwa_id)
  assert.match(await see('sri', '/petugas/desil'), /Karto/)
  assert.equal((await rank('hendra', couple.ids[0] ?? '', 3, peristiwa_id)).statusCode, 200)
  assert.doesNotMatch(await see('sri', '/petugas'), /tanpa desil/)
})
