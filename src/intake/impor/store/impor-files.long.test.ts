import assert from 'node:assert/strict'
import { createHash, createSecretKey, randomBytes } from 'node:crypto'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createImporFiles } from './impor-files.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const key = createSecretKey(randomBytes(32))
const files = createImporFiles(testDb.db)

async function* inChunks(text: string, size = 100_000): AsyncGenerator<Buffer> {
  const bytes = Buffer.from(text)
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size)
}
async function read(id: string, other = key): Promise<string> {
  const pieces: Buffer[] = []
  for await (const piece of files.read(id, other)()) pieces.push(piece)
  return Buffer.concat(pieces).toString()
}
const change = (id: string, what: string, which = 'true') =>
  testDb.owner.query(`${what} where nama = $1 and ${which}`, [`impor/${id}`])

test('a file of any length is read back unchanged, and is stored encrypted', async () => {
  const piece = 256 * 1024
  for (const length of [0, 1, piece - 1, piece, piece + 1, 3 * piece, 17 * piece]) {
    const text = 'nik 3204015505900001\n'.repeat(220_000).slice(0, length)
    const hash = await files.keep(`impor-${length}`, key, inChunks(text))
    assert.ok(hash.equals(createHash('sha256').update(text).digest()))
    assert.equal(await read(`impor-${length}`), text)
  }
  const { rows } = await testDb.owner.query<{ isi: Buffer }>('select isi from berkas')
  assert.ok(rows.every(({ isi }) => !isi.includes('3204015505900001')))
})

test('a changed byte, a missing piece, another import or another key: reading fails', async () => {
  const text = 'x'.repeat(700_000)
  for (const id of ['utuh', 'lain', 'terpotong', 'rusak']) await files.keep(id, key, inChunks(text))
  await assert.rejects(read('utuh', createSecretKey(randomBytes(32))))
  await change('utuh', 'delete from berkas')
  await change('lain', `update berkas set nama = 'impor/utuh'`)
  await change('terpotong', 'delete from berkas', 'urutan = 2')
  await change('rusak', `update berkas set isi = set_byte(isi, 100, get_byte(isi, 100) # 1)`)
  for (const id of ['utuh', 'terpotong', 'rusak', 'tidak ada']) await assert.rejects(read(id), id)
})

test('an interrupted upload leaves no file; a file without an import is found after a day', async () => {
  const broken = async function* (): AsyncGenerator<Buffer> {
    yield* inChunks('x'.repeat(300_000))
    throw new Error('the line broke')
  }
  await assert.rejects(files.keep('putus', key, broken()), /the line broke/)
  await assert.rejects(read('putus'))
  await files.keep('lama', key, inChunks('nik'))
  const noon = '2026-11-21T12:00:00Z'
  await change('lama', `update berkas set waktu = '${noon}'`)
  const dayAfter = Date.parse(noon) + 86_400_000
  assert.ok(!(await files.listOld(new Date(dayAfter))).includes('lama'))
  assert.ok((await files.listOld(new Date(dayAfter + 1))).includes('lama'))
  await files.remove('lama')
  await assert.rejects(read('lama'))
})
