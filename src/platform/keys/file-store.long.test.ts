import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createKeystoreForTest } from '../../../test/support/keystore.ts'
import { openFileStore } from './file-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const keystore = createKeystoreForTest()
const berkas = openFileStore(testDb.db, keystore)
const storedAs = async (nama: string): Promise<Buffer[]> =>
  (await testDb.owner.query('select isi from berkas where nama = $1', [nama])).rows.map(({ isi }) => isi)

test('a file is encrypted, and its name can’t be guessed from its hash', async () => {
  const nama = await berkas.put(Buffer.from('Bu Sariyem'), 'nobody')
  assert.notEqual(nama, createHash('sha256').update('Bu Sariyem').digest('hex'))
  const [isi] = await storedAs(nama)
  assert.ok(isi && !isi.includes('Sariyem'))
  assert.equal((await berkas.get(nama))?.toString(), 'Bu Sariyem')
  await assert.rejects(openFileStore(testDb.db, createKeystoreForTest()).get(nama), /damaged/)
})

test('an unknown file is null; a name that is not a hash is refused, so that nobody reads an import with it', async () => {
  assert.equal(await berkas.get('0'.repeat(64)), null)
  await assert.rejects(berkas.get('impor/1'), RangeError)
})

test('the same bytes stored at the same time are one file, which nobody can change or delete', async () => {
  const bytes = Buffer.alloc(1 << 20, 7)
  const names = await Promise.all(Array.from({ length: 8 }, () => berkas.put(bytes, 'nobody')))
  const [nama = ''] = names
  assert.deepEqual(new Set(names), new Set([nama]))
  const { pekerja, petugas, nasional } = testDb.db.pools
  await assert.rejects(pekerja.query(`update berkas set isi = ''`), { code: '42501' })
  for (const pool of [petugas, nasional])
    await assert.rejects(pool.query('select from berkas'), { code: '42501' })
  assert.equal((await pekerja.query('delete from berkas')).rowCount, 0)
  assert.equal((await storedAs(nama)).length, 1)
})

test('a file that was changed in the database is not returned', async () => {
  const nama = await berkas.put(Buffer.from('surat'), 'nobody')
  await testDb.owner.query(`update berkas set isi = isi || 'x' where nama = $1`, [nama])
  await assert.rejects(berkas.get(nama), /damaged/)
})

test('a file that is read in pieces comes back whole', async () => {
  const bytes = Buffer.alloc(33_000_000, 'daftar lengkap')
  assert.ok((await berkas.get(await berkas.put(bytes, 'nobody')))?.equals(bytes))
})
