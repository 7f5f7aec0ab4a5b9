import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { act, createRegency } from '../../../test/support/regency.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { requireTanda } from './tanda-kunci.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const content = { peristiwa_id: uuidFrom('tetapkan'), tindakan: 'determineMonth' }

test('in a register of real people nobody takes an act that reaches far without a passkey, also no program', async () => {
  const sign = () => act(regency, 'lestari', (a) => requireTanda(a, content))
  await sign()
  await testDb.owner.query(`update installation set jenis = 'nyata'`)
  await assert.rejects(sign(), { code: 'petugas.perlu_tanda' })
  await act(regency, 'sistem', (a) => requireTanda(a, content))
})

test('a signature counts for one act, one content and one officer', async () => {
  const { petugas } = regency
  const refused = async (who: 'lestari' | 'ratna', what: object) =>
    act(regency, who, (a) => requireTanda(a, { ...content, ...what })).then(
      () => null,
      (problem) => Buffer.from(problem.data.sidik, 'hex'),
    )
  const sidik = await refused('lestari', {})
  assert.ok(sidik)
  await testDb.owner.query(`
    insert into petugas_undangan (kode_hash, petugas_id, kode_wilayah, jenis, kedaluwarsa)
      values (decode(repeat('01', 32), 'hex'), '${petugas.lestari}', '', 'operator', jam() + interval '1 day');
    insert into petugas_kunci (kunci_id, petugas_id, kode_wilayah, urutan, perangkat, kunci_publik, penghitung,
        kode_hash, jenis, kode_kedaluwarsa)
      select 'k', petugas_id, '', 1, 'Uji', 'x', 0, kode_hash, jenis, kedaluwarsa from petugas_undangan`)
  await testDb.owner.query(
    `insert into tanda_kunci (tanda_id, peristiwa_id, petugas_id, kunci_id, sidik, acak, tanda)
      values (gen_random_uuid(), $1, $2, 'k', $3, decode(repeat('02', 16), 'hex'), '{}')`,
    [content.peristiwa_id, petugas.lestari, sidik],
  )
  assert.equal(await refused('lestari', {}), null)
  assert.ok(await refused('lestari', { periode: '2026-12' }), 'another content')
  assert.ok(await refused('lestari', { peristiwa_id: uuidFrom('lain') }), 'another act')
  assert.ok(await refused('ratna', {}), 'another officer')
})
