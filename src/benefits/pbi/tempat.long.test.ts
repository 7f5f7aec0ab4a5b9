import assert from 'node:assert/strict'
import { after, before, beforeEach, test } from 'node:test'
import * as fc from 'fast-check'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { payFor } from '../../../test/support/aid/pbi.ts'
import { act, createCitizen, createRegency, type Regency } from '../../../test/support/regency.ts'
import { openDatabase } from '../../platform/db/pool.ts'
import { roleUrls } from '../../platform/db/prepare-database.ts'
import { runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import {
  confirmInsured,
  fitPlaces,
  insureBeside,
  readLedger,
  releasePlaces,
  replaceInsured,
  takePlaces,
} from './tempat.ts'

let testDb: TestDatabase
let regency: Regency
let people: string[]
const WRITERS = 24
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  people = []
  for (let n = 0; n < WRITERS; n += 1) people.push((await createCitizen(regency, `Warga ${n}`)).individu_id)
})
after(() => testDb.close())
beforeEach(async () => {
  await testDb.owner.query('delete from pbi_tempat')
})

const want = (individu_id: string) => ({ individu_id, perkara_id: null })
const ledger = async () => (await act(regency, 'hendra', readLedger))[0]
const take = (ids: readonly string[]) => act(regency, 'hendra', (a) => takePlaces(a, '3201', ids.map(want)))

test('who is insured already takes nobody’s place', async () => {
  await payFor(regency, 2)
  const [old = '', other = ''] = people
  await take([old, other])
  await act(regency, 'hendra', (a) => replaceInsured(a, '3201', old, want(other)))
  const { rows } = await testDb.owner.query('select individu_id from pbi_tempat order by nomor')
  assert.deepEqual(new Set(rows.map((row) => row.individu_id)), new Set([old, other]))
})

test('24 officers on 24 connections ask for 10 places at once: 10 people get one each, and nobody waits for another', async () => {
  await payFor(regency, 10)
  const wide = openDatabase(
    roleUrls((role) => testDb.url(role)),
    { petugas: WRITERS, pekerja: 1, publik: 1 },
  )
  const { keystore } = regency.setara
  let inside = 0
  const all = Promise.withResolvers<void>()
  const hendra = {
    petugas_id: regency.petugas.hendra,
    peran: 'kepala_opd',
    tugas: ['3201'],
    kabkota: '3201',
    desa: '',
  } satisfies Actor
  const results = await Promise.all(
    people.map((id) =>
      runAct({ db: wide, keystore }, hendra, async (a) => {
        const got = await takePlaces(a, '3201', [want(id)])
        // no transaction ends before all have asked: a lock that makes others wait would stop the test here
        inside += 1
        if (inside === WRITERS) all.resolve()
        await all.promise
        return got.size
      }),
    ),
  )
  await wide.close()
  assert.equal(
    results.reduce((sum, one) => sum + one, 0),
    10,
  )
  const { rows } = await testDb.owner.query(
    'select count(individu_id)::int as taken, count(distinct individu_id)::int as people, max(nomor) as last from pbi_tempat',
  )
  assert.deepEqual(rows, [{ taken: 10, people: 10, last: 10 }])
})

test('a smaller quota takes no place away, and none that becomes free is given again', async () => {
  await payFor(regency, 4)
  await take(people.slice(0, 4))
  await payFor(regency, 2)
  assert.deepEqual(await ledger(), {
    kode_kabkota: '3201',
    kuota: 4,
    bebas: 0,
    dipesan: 4,
    aktif: 0,
    kelahiran: 0,
    di_luar: 0,
  })
  await act(regency, 'hendra', (a) => releasePlaces(a, '3201', people.slice(0, 4)))
  assert.equal((await ledger())?.kuota, 2)
})

test('who was insured without a place gets the next free one before anybody new', async () => {
  await payFor(regency, 1)
  const [first = '', second = '', third = ''] = people
  await take([first])
  await act(regency, 'hendra', (a) => insureBeside(a, '3201', 'di_luar', [want(second)]))
  await act(regency, 'hendra', (a) => releasePlaces(a, '3201', [first]))
  assert.deepEqual([...(await take([third]))], [])
  const { rows } = await testDb.owner.query('select individu_id, kolom from pbi_tempat')
  assert.deepEqual(rows, [{ individu_id: second, kolom: 'kuota' }])
})

/** What may happen to the ledger, each with the number of a person. */
type Move = { what: 'take' | 'release' | 'birth' | 'again' | 'replace' | 'confirm' | 'decree'; who: number }

test('the ledger always adds up: nobody has two places, and the quota is what is free, taken and active', async () => {
  const move = fc.record<Move>({
    what: fc.constantFrom('take', 'release', 'birth', 'again', 'replace', 'confirm', 'decree'),
    who: fc.nat(7),
  })
  await fc.assert(
    fc.property(fc.array(move, { maxLength: 12 }), async (moves) => {
      await testDb.owner.query('delete from pbi_tempat')
      await act(regency, 'sistem', (a) => fitPlaces(a, '3201'))
      for (const { what, who } of moves) await play(what, who)
      const { rows } = await testDb.owner.query<{ people: number; insured: number; places: number }>(
        `select count(individu_id)::int as people, count(distinct individu_id)::int as insured, count(nomor)::int as places
         from pbi_tempat`,
      )
      const sum = await ledger()
      assert.ok(sum && rows[0])
      assert.equal(rows[0].people, rows[0].insured)
      assert.equal(sum.kuota, rows[0].places)
      assert.equal(sum.kuota, sum.bebas + sum.dipesan + sum.aktif)
      assert.equal(sum.kuota - sum.bebas + sum.kelahiran + sum.di_luar, rows[0].people)
    }),
    { numRuns: 40, seed: 13 },
  )
})

async function play(what: Move['what'], who: number): Promise<void> {
  const [id = '', other = ''] = [people[who], people[who + 8]]
  if (what === 'decree') return payFor(regency, who)
  await act(regency, 'sistem', async (a) => {
    if (what === 'take') await takePlaces(a, '3201', [want(id)])
    if (what === 'release') await releasePlaces(a, '3201', [id])
    if (what === 'birth') await insureBeside(a, '3201', 'kelahiran', [want(id)])
    if (what === 'again' && (await takePlaces(a, '3201', [want(id)])).size === 0)
      await insureBeside(a, '3201', 'di_luar', [want(id)])
    if (what === 'replace') await replaceInsured(a, '3201', id, want(other))
    if (what === 'confirm') await confirmInsured(a, '3201', [id], '2026-11-01')
  })
}
