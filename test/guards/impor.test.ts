import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createImporFiles } from '../../src/intake/impor/store/impor-files.ts'
import { type ImporInput, startImpor } from '../../src/intake/impor/run-impor.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { createTestDatabase } from '../support/database.ts'
import { actor, createRegency, DESA, type OfficerName } from '../support/regency.ts'
import { assertGuard, constraint, DENIED, direct, missingKey, policyPart, type Sql, unfit } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const deps = { ...regency.setara, wilayah: loadWilayah(), files: createImporFiles(testDb.db) }
const file = async function* () {
  yield Buffer.from(`nama_lengkap,kode_desa\nSiti Aminah,${DESA}\n`)
}
const send = (nama: OfficerName, input: Partial<ImporInput> = {}) =>
  startImpor(deps, actor(nama), { chunks: file(), nama_berkas: 'a.csv', ...input })
await send('rina')

const SEE = 'select from impor'
const CHANGE = `update impor set tahap = 'selesai'`
const reach = (nama: OfficerName) => direct(testDb, actor(nama), [[SEE], [CHANGE]])
const NOTHING = [0, 0]

test('only the sender and the regency’s admin can read an import, also by direct SQL', async () => {
  for (const nama of Object.keys(regency.petugas) as OfficerName[])
    assert.deepEqual(await reach(nama), ['rina', 'agus'].includes(nama) ? [1, 1] : NOTHING, nama)
})

test('the policy causes this', async () => {
  const [policy] = (await testDb.owner.query(`select qual from pg_policies where tablename = 'impor'`)).rows
  await testDb.owner.query('alter policy lingkup on impor using (dalam_lingkup(kode_kabkota, null))')
  assert.deepEqual(await reach('mimin'), [1, 1])
  await testDb.owner.query(`alter policy lingkup on impor using (${policy.qual})`)
  assert.deepEqual(await reach('mimin'), NOTHING)
})

test('a list of the ministry is stored when a second officer has signed: not without one, not in a borrowed name, not alone', async () => {
  const purpose = { tujuan: 'register', asal: 'DTKS', terdaftar_sejak: '2021-05' } as const
  const { impor_id, kode_kabkota } = await send('ratna', purpose)
  const { ratna, joko } = regency.petugas
  const sign = (petugas_id: string): Sql => [
    'insert into impor_setuju (impor_id, petugas_id, kode_kabkota) values ($1, $2, $3)',
    ...[impor_id, petugas_id, kode_kabkota],
  ]
  const store = (petugas_id: string | null): Sql => [
    `update impor set tahap = 'disimpan', disetujui_oleh = $2 where impor_id = $1`,
    ...[impor_id, petugas_id],
  ]
  const asRatna =
    (...statements: Sql[]) =>
    () =>
      direct(testDb, actor('ratna'), statements)
  const guard = (name: string) => constraint(testDb, 'impor', name)
  await assertGuard(testDb, asRatna(store(null)), unfit('impor_disetujui'), await guard('impor_disetujui'))
  await assertGuard(
    testDb,
    asRatna(store(joko)),
    missingKey('impor_penyetuju'),
    await guard('impor_penyetuju'),
  )
  const own = await policyPart(testDb, 'impor_setuju', 'buat', /petugas_id = petugas_sesi\(\)/)
  await assertGuard(testDb, asRatna(sign(joko), store(joko)), DENIED, own)
  const two = await guard('impor_dua_orang')
  await assertGuard(testDb, asRatna(sign(ratna), store(ratna)), unfit('impor_dua_orang'), two)
  await direct(testDb, actor('joko'), [sign(joko), store(joko)])
})
