import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createRegency } from '../../../../test/support/regency.ts'
import { createPendampingForTest } from '../../../../test/support/citizen/pendamping.ts'
import { runTx } from '../../../platform/db/transaction.ts'
import { readKode } from '../../../platform/keys/one-time-code.ts'
import { closeLembaga, addPendamping } from '../pendamping-command.ts'
import { createSesi, endSesi, findSesi } from './session-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { setara } = regency
const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
const NOBODY = { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: '', desa: '' }
const begin = () => runTx(testDb.db, NOBODY, (tx) => createSesi(tx, ningsih.pendamping_id))

test('a token identifies its companion until the session ends, and only its hash is stored', async () => {
  const token = await begin()
  assert.deepEqual(await findSesi(testDb.db, token), {
    pendamping_id: ningsih.pendamping_id,
    nama: 'Bu Ningsih',
    petugas_id: null,
    lembaga_id: ningsih.lembaga_id,
    koordinator: false,
    lembaga: 'Rumah Singgah Melati',
    kode_kabkota: '3201',
    kecamatan: ['320101'],
  })
  const { rows } = await testDb.owner.query('select t::text as teks from pendamping_sesi t')
  assert.equal(
    rows.some((row) => row.teks.includes(token)),
    false,
  )
  for (const wrong of ['', 'x', `${token}x`, token.replace(/./, (first) => (first === 'A' ? 'B' : 'A'))])
    assert.equal(await findSesi(testDb.db, wrong), null)
  await endSesi(testDb.db, token)
  await endSesi(testDb.db, token)
  assert.equal(await findSesi(testDb.db, token), null)
})

test('a lost device: the old passkeys and sessions end, and a new code is created', async () => {
  const token = await begin()
  const added = await addPendamping(setara, {
    nama: 'bu ningsih',
    lembaga: 'Rumah Singgah Melati',
    tanggal_kode_etik: '2026-01-05',
    ganti: true,
  })
  assert.equal(added.pendamping_id, ningsih.pendamping_id, 'one human, one entry')
  assert.notEqual(added.kode, ningsih.kode)
  assert.equal(await findSesi(testDb.db, token), null)
})

test('a code has letters and digits, may be typed with small letters and hyphens, and is not stored in the database', async () => {
  assert.match(ningsih.kode, /^[0-9A-Z]{17}$/)
  const spaced = ningsih.kode.toLowerCase().replace(/(.{4})/g, '$1-')
  assert.deepEqual(readKode(spaced), readKode(ningsih.kode))
  assert.equal(readKode(ningsih.kode.slice(1)), null)
  const { rows } = await testDb.owner.query(
    'select t::text as teks from pendamping_daftar t union all select coalesce(isi, $1) from audit',
    [''],
  )
  const text = rows.map((row) => row.teks).join()
  assert.equal(text.includes(ningsih.kode), false)
  assert.doesNotMatch(text, /Ningsih/, 'in the public log a companion stands by pseudonym')
  assert.match(text, /Rumah Singgah Melati/, 'and the organisation by name')
})

test("when an accreditation ends, its companions can't sign in from that day on", async () => {
  const token = await begin()
  await closeLembaga(setara, { nama: 'Rumah Singgah Melati', dasar: 'SK 9/2026', sampai: '2026-11-11' })
  assert.ok(await findSesi(testDb.db, token))
  await testDb.owner.query(`update lembaga set mulai = '2026-01-01'`)
  await closeLembaga(setara, { nama: 'Rumah Singgah Melati', dasar: 'SK 9/2026', sampai: '2026-11-10' })
  assert.equal(await findSesi(testDb.db, token), null)
  assert.equal(await findSesi(testDb.db, await begin()), null, 'nor by coming in again')
  await assert.rejects(closeLembaga(setara, { nama: 'Lain', dasar: 'SK', sampai: '2026-11-10' }), {
    code: 'pendamping.tidak_ada',
  })
})
