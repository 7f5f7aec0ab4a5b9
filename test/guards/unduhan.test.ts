import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createTestDatabase } from '../support/database.ts'
import { actor, createRegency, type OfficerName } from '../support/regency.ts'
import { assertGuard, constraint, DENIED, direct, policyPart, type Sql, unfit } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

const fileOf = (nama: OfficerName): Sql => [
  `insert into unduhan (unduhan_id, urutan, pengambil_id, peran, jumlah, terakhir, isi_enc, kode_kabkota)
   values ($1, 0, $2, $3, 0, false, '', '3201')`,
  randomUUID(),
  regency.petugas[nama],
  actor(nama).peran,
]
const OWN = '(pengambil_id = petugas_sesi())'

test('a list is taken as a file only by a role that may, and in one’s own name', async () => {
  const send = (nama: OfficerName, as: OfficerName) => () => direct(testDb, actor(nama), [fileOf(as)])
  await assertGuard(
    testDb,
    send('asep', 'asep'),
    unfit('unduhan_peran'),
    await constraint(testDb, 'unduhan', 'unduhan_peran'),
  )
  await assertGuard(testDb, send('sri', 'budi'), DENIED, await policyPart(testDb, 'unduhan', 'buat', OWN))
})

test('no colleague reads which list an officer took', async () => {
  await direct(testDb, actor('budi'), [fileOf('budi')], { keep: true })
  const see = async () => assert.deepEqual(await direct(testDb, actor('sri'), [['select from unduhan']]), [1])
  await assertGuard(testDb, see, { code: 'ERR_ASSERTION' }, await policyPart(testDb, 'unduhan', 'baca', OWN))
})
