import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import pg from 'pg'
import { createTestDatabase } from '../../../test/support/database.ts'
import { orang } from '../../../test/support/people.ts'
import type { Role } from '../../platform/db/schema/roles.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { runAct } from '../../platform/audit/act.ts'
import { createKeystoreForTest } from '../../../test/support/keystore.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { changeIndividu } from './change-individu.ts'
import { createIndividuBulk } from './individu-store.ts'

/** Which people row-level security shows, tested by direct SQL with the officers' role. */
const testDb = await createTestDatabase()
const setara = { db: testDb.db, keystore: createKeystoreForTest() }
const sistem: Actor = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '' }
const homes = { Siti: '3201012001', Joko: '3201012002', Asep: '3202012001', Made: '5171011001' }
await runAct(setara, sistem, (act) =>
  createIndividuBulk(
    act,
    Object.entries(homes).map(([nama, kode_desa]) => orang(nama, { kode_desa })),
  ),
)

const connect = async (role: Role) => {
  const client = new pg.Client({ connectionString: testDb.url(role) })
  await client.connect()
  return client
}
const petugas = await connect('setara_petugas')
const nasional = await connect('setara_nasional')
after(async () => {
  await petugas.end()
  await nasional.end()
  await testDb.close()
})

const select = 'select nama_lengkap from individu order by nama_lengkap'
async function seen(kabkota: string | null, desa = '', client = petugas): Promise<string> {
  await client.query('begin')
  await client.query(`set local citus.propagate_set_commands = 'local'`)
  if (kabkota !== null) {
    await client.query(`set local app.kabkota = '${kabkota}'`)
    await client.query(`set local app.desa = '${desa}'`)
    await client.query(`set local app.peran = 'verifikator'`)
  }
  const { rows } = await client.query<{ nama_lengkap: string }>(select)
  await client.query('commit')
  return rows.map((row) => row.nama_lengkap).join(' ')
}

test('without a scope, nobody is visible', async () => assert.equal(await seen(null), ''))
test('one regency', async () => assert.equal(await seen('3201'), 'Joko Siti'))
test('two regencies', async () => assert.equal(await seen('3201,3202'), 'Asep Joko Siti'))
test('the nation, for officers of the ministry only', async () => {
  assert.equal(await seen('*', '', nasional), 'Asep Joko Made Siti')
  assert.equal(await seen('*'), '')
})
test('a village', async () => assert.equal(await seen('3201', '{[3201012001,3201012001]}'), 'Siti'))
test('a district and a village elsewhere', async () => {
  const desa = '{[3201010000,3201019999],[5171011001,5171011001]}'
  assert.equal(await seen('3201,5171', desa), 'Joko Made Siti')
})
test('a village of a regency that is not in scope', async () => {
  assert.equal(await seen('3201', '{[5171011001,5171011001]}'), '')
})
test('an empty scope, and one that is not a valid code', async () => {
  for (const scope of ['', ' ', '**', '32', '%', '3201 '])
    for (const client of [petugas, nasional]) assert.equal(await seen(scope, '', client), '')
})
test('after the transaction the scope is gone', async () => {
  assert.equal(await seen('3201'), 'Joko Siti')
  assert.equal(await seen(null), '')
  const { rows } = await petugas.query(select)
  assert.deepEqual(rows, [])
})

test('a person cannot be moved out of scope, and nobody can be moved into it', async () => {
  const village: Actor = {
    ...{ petugas_id: uuidFrom('Rina'), peran: 'operator_desa', tugas: ['3201012001'] },
    ...{ kabkota: '3201', desa: '{[3201012001,3201012001]}' },
  }
  const move = (nama: string, kode_desa: string) =>
    runAct(setara, village, (act) =>
      act.tx.updateTable('individu').set({ kode_desa }).where('nama_lengkap', '=', nama).executeTakeFirst(),
    )
  await assert.rejects(move('Siti', '3201012002'), { code: '42501' })
  assert.equal((await move('Joko', '3201012001')).numUpdatedRows, 0n)
})

test('rows that belong to a person are hidden together with the person', async () => {
  for (const nama of ['Siti', 'Asep'])
    await runAct(setara, sistem, (act) => {
      const { individu_id } = orang(nama)
      const said = { individu_id, sumber: 'dukcapil', tanggal_sumber: '2026-11-18' }
      return changeIndividu(act, { ...said, fakta: { alamat: 'Jl. Melati' } })
    })
  for (const table of ['individu_versi', 'keys.subject_key']) {
    await petugas.query('begin')
    await petugas.query(`set local citus.propagate_set_commands = 'local'`)
    await petugas.query(`set local app.kabkota = '3202'`)
    await petugas.query(`set local app.peran = 'verifikator'`)
    const { rows } = await petugas.query(`select distinct kode_kabkota from ${table}`)
    await petugas.query('commit')
    assert.deepEqual(rows, [{ kode_kabkota: '3202' }], table)
  }
})

test('the policy causes this: without it the same session sees everybody', async () => {
  await testDb.owner.query('alter table individu disable row level security')
  assert.equal(await seen('3201'), 'Asep Joko Made Siti')
  await testDb.owner.query('alter table individu enable row level security')
  assert.equal(await seen('3201'), 'Joko Siti')
})
