import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { seal } from '../../../../test/support/aid/penyerahan.ts'
import { createCase, readCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { initialDifference } from '../../../../test/support/records/differences.ts'
import { act, createCitizen, createRegency, runWithout } from '../../../../test/support/regency.ts'
import { findTurns, readQueue } from '../../../core/perkara/queue/queue-store.ts'
import { endOfDate, startOfDate } from '../../../core/periode/wib.ts'
import { readWork } from '../../../core/work/read-work.ts'
import { acceptDifference, acceptMatch } from './accept-difference.ts'
import { weeklyDue } from './routine.ts'
import { WEEKLY_WORK } from './weekly-list.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

const caseOf = (value: string): string => value.split('.')[0] ?? ''
const create = async (nama: string): Promise<string> => (await createCitizen(regency, nama)).individu_id

test('the head signs routine differences at once; a death, another’s NIK and a sealed person stay in the queue', async () => {
  const { warga } = await createCase(regency, 'Bu Sariyem', 'perlu_perbaikan')
  await runWithout(regency, ['kementerian'])
  const routine = [
    await initialDifference(regency, warga.individu_id),
    await initialDifference(regency, await create('Pak Karto')),
    await initialDifference(regency, await create('Bu Ningsih'), 'belum_rekam'),
  ]
  const hidden = await create('Kak Rahasia')
  const single = [
    await initialDifference(regency, await create('Mbah Darmo'), 'meninggal'),
    await initialDifference(regency, await create('Pak Lain'), 'tidak_padan'),
    await initialDifference(regency, hidden),
  ]
  await seal(regency, hidden)
  const queued = await act(regency, 'hendra', (own) =>
    readQueue(own, findTurns(own, [acceptMatch, acceptDifference]), {}),
  )
  assert.deepEqual(new Set(queued.map(({ perkara_id }) => perkara_id)), new Set(single.map(caseOf)))
  const lists = await Promise.all(
    ['usulan', 'perbaikan'].map((jenis) => ask('hendra', 'GET', `/api/v1/${jenis}`)),
  )
  const listed = lists.flatMap((list) => list.json<{ perkara: { perkara_id: string }[] }>().perkara)
  assert.deepEqual(
    new Set(listed.map(({ perkara_id }) => perkara_id)),
    new Set([...routine, ...single].map(caseOf)),
    'a program still gets every case',
  )
  const [open] = await act(regency, 'hendra', (own) => readWork(own, WEEKLY_WORK, 'owner'))
  assert.deepEqual(
    open?.items.map(({ jumlah, due }) => [jumlah, due]),
    [[3, endOfDate('2026-11-13')]],
  )
  const { body } = await ask('hendra', 'GET', open?.items[0]?.href ?? '')
  assert.deepEqual(
    new Set([...body.matchAll(/value="([^"]+)" checked/g)].map(([, value]) => value)),
    new Set(routine),
  )
  assert.match(body, /Bu Sariyem.*?ibu.*?sri.*?Usulannya berlanjut/)
  const card = (await ask('hendra', 'GET', `/petugas/kasus/${caseOf(single[0] ?? '')}`)).body
  assert.match(card, /<dt>Mbah Darmo<\/dt><dd>[^<]+ → Diterima/)

  const sign = (perbedaan_dipilih: string[], peristiwa_id = randomUUID()) =>
    ask('hendra', 'POST', '/api/v1/usul_tindakan/acceptDifferences', { peristiwa_id, perbedaan_dipilih })
  for (const one of single) assert.equal((await sign([...routine, one])).json().code, 'perkara.berubah')
  const id = randomUUID()
  for (const again of [id, id]) assert.equal((await sign(routine.slice(0, 2), again)).statusCode, 200)
  const cases = await Promise.all(routine.map((value) => readCase(regency, caseOf(value))))
  assert.deepEqual(
    cases.map(({ status }) => status),
    ['padan', 'diterima', 'terbuka'],
  )
})

test('the list is due on Friday, or sooner for a case’s deadline or the month’s decision', () => {
  for (const [jenis, day, last, due] of [
    ['perbaikan', '2026-11-12', '2026-12-31', '2026-11-13'],
    ['perbaikan', '2026-11-20', '2026-12-31', '2026-11-27'],
    ['perbaikan', '2026-11-09', '2026-11-11', '2026-11-11'],
    ['usulan', '2026-11-20', '2026-12-31', '2026-11-22'],
    ['usulan', '2026-11-30', '2026-12-31', '2026-11-30'],
  ] as const)
    assert.deepEqual(weeklyDue({ jenis, waktu: startOfDate(day), tenggat: endOfDate(last) }), endOfDate(due))
})
