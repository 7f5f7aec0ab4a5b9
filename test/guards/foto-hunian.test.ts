import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { requireDuty } from '../../src/platform/audit/act.ts'
import { eraseOldFotoHunian } from '../../src/records/individu/hunian/foto-hunian.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, actor, createCitizen, createRegency } from '../support/regency.ts'
import { assertGuard, constraint, DENIED, direct, missingKey, policyPart, unfit } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { individu_id, keluarga_id } = await createCitizen(regency, 'Mbah Wiryo')
await act(regency, 'asep', async (a) => requireDuty(a, '3201'))
const asep = actor('asep')
const sistem = actor('sistem')

interface Try {
  foto_id: string
  isi: Buffer | null
  dihapus: string | null
  petugas: string | null
  peran: string
  waktu: string | null
  tugas: string
}

function insert(change: Partial<Try> = {}) {
  const { foto_id, isi, dihapus, petugas, peran, waktu, tugas }: Try = {
    ...{
      foto_id: randomUUID(),
      isi: Buffer.alloc(39),
      dihapus: null,
      waktu: null,
      tugas: asep.tugas[0] ?? '',
    },
    ...{ petugas: asep.petugas_id, peran: asep.peran, ...change },
  }
  return [
    `insert into foto_hunian (foto_id, keluarga_id, individu_id, sidik_bi, ukuran, isi_enc, dihapus_pada, petugas_id, peran, tugas,
       kode_kabkota, waktu)
     values ($1, $2, $3, decode(md5('x'), 'hex'), 10, $4, $5, $6, $7, $8, '3201', coalesce($9::timestamptz, jam()))`,
    ...[foto_id, keluarga_id, individu_id, isi, dihapus, petugas, peran, tugas, waktu],
  ] as const
}
const put = (change: Partial<Try> = {}) => direct(testDb, asep, [insert(change)])

test('a photo of a home is inserted whole, now, by the officer who was there', async () => {
  assert.deepEqual(await put(), [1])
  const part = (text: RegExp) => policyPart(testDb, 'foto_hunian', 'buat', text)
  await assertGuard(
    testDb,
    () => put({ waktu: '2026-11-10T01:00:00+07:00' }),
    DENIED,
    await part(/baru_saja\(waktu\)/i),
  )
  const whole = await part(/\(isi_enc IS NOT NULL\)/i)
  await assertGuard(testDb, () => put({ isi: null, dihapus: '2026-11-11' }), DENIED, whole)
  await assert.rejects(put({ petugas: actor('budi').petugas_id }), DENIED)
  const offDuty = () => put({ waktu: null, tugas: '3202' })
  const duty = 'foto_hunian_bertugas'
  await assertGuard(testDb, offDuty, missingKey(duty), await constraint(testDb, 'foto_hunian', duty))
  const short = () => put({ isi: Buffer.alloc(38) })
  await assertGuard(
    testDb,
    short,
    unfit('foto_hunian_utuh'),
    await constraint(testDb, 'foto_hunian', 'foto_hunian_utuh'),
  )
})

test('neighbours in the village office and citizens see no photo of a home', async () => {
  await direct(testDb, asep, [insert()], { keep: true })
  const see = (who: string) => direct(testDb, actor(who as 'rina'), [['select from foto_hunian']])
  assert.deepEqual(await see('rina'), [0])
  assert.deepEqual(await see('budi'), [1])
  const { remove, restore } = await policyPart(
    testDb,
    'foto_hunian',
    'baca',
    /\(peran_sesi\(\) = ANY \(ARRAY\[[^\]]*\]\)\)/,
  )
  for (const text of remove) await testDb.owner.query(text)
  assert.deepEqual(await see('rina'), [1], 'with the guard away she would')
  for (const text of restore) await testDb.owner.query(text)
})

test('the newest three photos are kept, for two years; nobody changes one', async () => {
  for (const hour of [10, 11, 12]) {
    await testDb.setJam(`2026-11-10T${hour}:00:00+07:00`)
    await direct(testDb, asep, [insert()], { keep: true })
  }
  const erase = () => act(regency, 'sistem', eraseOldFotoHunian)
  assert.equal(await erase(), 1, 'the one before them')
  const paint = ['update foto_hunian set isi_enc = $1', Buffer.alloc(39)] as const
  await assert.rejects(direct(testDb, asep, [paint]), DENIED)
  await assert.rejects(direct(testDb, sistem, [paint]), DENIED)
  await testDb.setJam('2028-11-10T10:00:00+07:00')
  assert.equal(await erase(), 0, 'two years, to the second')
  await testDb.setJam('2028-11-10T10:00:01+07:00')
  assert.equal(await erase(), 1)
})
