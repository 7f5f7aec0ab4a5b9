import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { readPerkara } from '../../src/core/perkara/perkara-store.ts'
import { KODE_SANGGAHAN } from '../../src/oversight/sanggahan/alasan.ts'
import { lookSanggahan } from '../../src/oversight/sanggahan/look-sanggahan.ts'
import { continueSanggahan } from '../../src/oversight/sanggahan/sanggahan-jobs.ts'
import { sanggahan } from '../../src/oversight/sanggahan/steps.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { createTestDatabase } from '../support/database.ts'
import { objectTo } from '../support/citizen/sanggahan.ts'
import { act, actor, createRegency, createCitizen } from '../support/regency.ts'
import { IS_FULL } from '../support/pairwise.ts'

// A threat of SECURITY.md: powerful people in a village exclude opponents with many objections.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const TARGETS = [...'ABCDEFGHIJKLMNOPQRST'].map((huruf) => `Sasaran ${huruf}`)
for (const nama of TARGETS) await createCitizen(regency, nama)

/** All data about people and proposals that an objection must not change, and the number of notices. */
async function snapshot() {
  const { rows } = await testDb.owner.query(
    `select (select md5(string_agg(i::text, '' order by individu_id)) from individu i) as orang,
       (select md5(string_agg(a::text, '' order by individu_id)) from anggota_keluarga a) as anggota,
       (select count(*)::int from perkara where jenis <> 'sanggahan') as kasus,
       (select count(*)::int from kabar) as kabar`,
  )
  return rows[0]
}

/** Submits an objection from one of many accounts; false when the account has reached its limit. */
async function object(at: number, nama: string, penyanggah: number): Promise<boolean> {
  const alasan = KODE_SANGGAHAN[at % 12] ?? 'aset'
  const baru = {
    perkara_id: uuidFrom('massal', nama, String(at)),
    alasan,
    penyanggah: `Penyanggah ${penyanggah}`,
  }
  return objectTo(regency, nama, baru).then(
    () => true,
    (error: { code?: string }) => {
      assert.equal(error.code, 'sanggahan.terlalu_banyak')
      return false
    },
  )
}

/** Do the officers who open an objection to this person get the warning about many objections? */
async function isWarned(nama: string): Promise<boolean> {
  const { rows } = await testDb.owner.query<{ perkara_id: string }>(
    'select perkara_id from perkara where individu_id = $1 order by perkara_id limit 1',
    [uuidFrom('individu', nama)],
  )
  return act(regency, 'budi', async (a) => {
    const [perkara] = await readPerkara(a, sanggahan, [rows[0]?.perkara_id ?? ''])
    assert.ok(perkara)
    return /Banyaknya bukan bukti/.test(JSON.stringify(await lookSanggahan(a, perkara)))
  })
}

test('threat 1: hundreds of objections by 60 accounts against 20 people change nobody’s status, and every officer gets a warning', async () => {
  const before = await snapshot()
  let taken = 0
  for (let at = 0; at < (IS_FULL ? 500 : 240); at++)
    if (await object(at, TARGETS[at % 20] ?? '', at % 60)) taken += 1
  assert.equal(taken, 180, 'three each, whoever they are about')
  await continueSanggahan(regency.setara, actor('sistem'))
  assert.deepEqual(await snapshot(), before)
  const { rows } = await testDb.owner.query('select distinct status from perkara order by status')
  assert.deepEqual(
    rows.map((row) => row.status),
    ['diajukan', 'mengikuti'],
    'no objection has come further by its number',
  )
  for (const nama of TARGETS) assert.ok(await isWarned(nama), nama)
})

test('threat 1: two objections in a week give no warning, three do; after the week it disappears', async () => {
  await createCitizen(regency, 'Bu Tini')
  for (const at of [1, 2]) await object(at, 'Bu Tini', 100 + at)
  assert.equal(await isWarned('Bu Tini'), false)
  await object(3, 'Bu Tini', 103)
  assert.equal(await isWarned('Bu Tini'), true)
  await testDb.setJam('2026-11-17T09:00:00+07:00')
  assert.equal(await isWarned('Bu Tini'), false)
})
