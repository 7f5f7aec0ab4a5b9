import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { eraseOldFoto } from '../../src/intake/usulan/foto-store.ts'
import { createCase, holderOf, step } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, actor, createRegency } from '../support/regency.ts'
import { assertGuard, constraint, DENIED, direct, policyPart, taken, unfit } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { perkara_id } = await createCase(regency, 'Siti Aminah', 'diajukan')
const rina = actor('rina')
const sistem = actor('sistem')

interface Try {
  urutan: number
  ukuran: number
  isi: Buffer | null
  dihapus: string | null
  petugas: string | null
  peran: string
  waktu: string | null
}

function insert(change: Partial<Try> = {}, foto_id = randomUUID()) {
  const { urutan, ukuran, isi, dihapus, petugas, peran, waktu }: Try = {
    ...{ urutan: 1, ukuran: 10, isi: Buffer.alloc(39), dihapus: null, waktu: null },
    ...{ petugas: rina.petugas_id, peran: rina.peran, ...change },
  }
  return [
    `insert into foto (foto_id, perkara_id, akar_id, urutan, sidik_bi, ukuran, isi_enc, dihapus_pada, petugas_id, peran,
       kode_kabkota, waktu)
     values ($1, $2, $2, $3, decode(md5('x'), 'hex'), $4, $5, $6, $7, $8, '3201', coalesce($9::timestamptz, jam()))`,
    ...[foto_id, perkara_id, urutan, ukuran, isi, dihapus, petugas, peran, waktu],
  ] as const
}
const put = (change: Partial<Try> = {}) => direct(testDb, rina, [insert(change)])

test('a photo is inserted completely, at the current time, and by the sender', async () => {
  assert.deepEqual(await put(), [1])
  const part = (text: RegExp) => policyPart(testDb, 'foto', 'buat', text)
  const name = await part(/\(NOT \(petugas_id IS DISTINCT FROM petugas_sesi\(\)\)\)/i)
  await assertGuard(testDb, () => put({ petugas: null }), DENIED, name)
  await assertGuard(
    testDb,
    () => put({ peran: 'pembuat' }),
    DENIED,
    await part(/\(peran = peran_sesi\(\)\)/i),
  )
  await assertGuard(testDb, () => put({ waktu: '2020-01-01' }), DENIED, await part(/baru_saja\(waktu\)/i))
  const whole = await part(/\(isi_enc IS NOT NULL\)/i)
  await assertGuard(testDb, () => put({ isi: null, dihapus: '2026-11-11' }), DENIED, whole)
})

test('the village office cannot see a photo, whoever added it, and neither can a stranger', async () => {
  const see = async (who = rina) => (await direct(testDb, who, [insert(), ['select from foto']]))[1]
  assert.equal(await see(), 0)
  const own = insert({ petugas: null, peran: 'pembuat' })
  assert.deepEqual(await direct(testDb, holderOf(perkara_id), [own, ['select from foto']]), [1, 1])
  await direct(testDb, rina, [insert({}, 'ffffffff-0000-4000-8000-000000000001')], { keep: true })
  assert.deepEqual(await direct(testDb, holderOf(randomUUID()), [['select from foto']]), [0])
  assert.deepEqual(await direct(testDb, actor('budi'), [['select from foto']]), [1])
  const { remove, restore } = await policyPart(
    testDb,
    'foto',
    'baca',
    /\(peran_sesi\(\) <> ALL \(ARRAY\[[^\]]*\]\)\)/,
  )
  for (const text of remove) await testDb.owner.query(text)
  assert.deepEqual(await direct(testDb, rina, [['select from foto']]), [1], 'with the guard away it would be')
  for (const text of restore) await testDb.owner.query(text)
  await testDb.owner.query('delete from foto')
})

test('at most six photos per case, each once, and not larger than declared', async () => {
  const three = [1, 2, 3].map((urutan) => insert({ urutan }))
  assert.deepEqual(await direct(testDb, rina, three), [1, 1, 1])
  const guard = (name: string) => constraint(testDb, 'foto', name)
  const most = 'foto_paling_banyak'
  await assertGuard(testDb, () => put({ urutan: 7 }), unfit(most), await guard(most))
  const twice = () => direct(testDb, rina, [insert(), insert()])
  await assertGuard(testDb, twice, taken('foto_urut'), await guard('foto_urut'))
  const short = () => put({ isi: Buffer.alloc(38) })
  await assertGuard(testDb, short, unfit('foto_utuh'), await guard('foto_utuh'))
})

test('nobody can change a picture; the system can only erase it, ninety days after the end of the case', async () => {
  const foto_id = randomUUID()
  await direct(testDb, rina, [insert({}, foto_id)], { keep: true })
  const erase = 'update foto set isi_enc = null, dihapus_pada = jam()'
  await assert.rejects(direct(testDb, rina, [[erase]]), DENIED)
  const old = () => act(regency, 'sistem', eraseOldFoto)
  await testDb.setJam('2027-03-01T09:00:00+07:00')
  assert.equal(await old(), 0, 'the case has not ended')
  await step(regency, perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  await testDb.setJam('2027-05-30T09:00:00+07:00')
  assert.equal(await old(), 0, 'it ended ninety days ago, to the second')
  await testDb.setJam('2027-05-30T09:00:01+07:00')
  assert.equal(await old(), 1)
  const change = () =>
    direct(testDb, sistem, [['update foto set isi_enc = $2 where foto_id = $1', foto_id, Buffer.alloc(39)]])
  assert.deepEqual(await change(), [0], 'what was erased stays so')
  await direct(testDb, rina, [insert({ urutan: 2 })], { keep: true })
  const other = () => direct(testDb, sistem, [['update foto set isi_enc = $1', Buffer.alloc(39)]])
  await assert.rejects(other, DENIED)
})
