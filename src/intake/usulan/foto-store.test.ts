import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { actOn, createCase, step, type Who } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createRegency } from '../../../test/support/regency.ts'
import { getRow } from '../../core/perkara/perkara-store.ts'
import { addFoto, listFoto, openFoto, readFoto } from './foto-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { perkara_id } = await createCase(regency, 'Siti Aminah', 'diajukan', 'langsung')
const add = (words: string) =>
  actOn(regency, perkara_id, 'warga', async (a) =>
    addFoto(a, await getRow(a, perkara_id), { jpeg: Buffer.from(words), kecil: null }),
  )
const list = (who: Who = 'warga') => actOn(regency, perkara_id, who, (a) => listFoto(a, perkara_id))

test('a picture sent several times is one photo; three photos are the maximum', async () => {
  assert.deepEqual(await Promise.all([add('lantai'), add('lantai'), add('dinding')]), ['ada', 'ada', 'ada'])
  assert.equal((await list()).length, 2)
  assert.deepEqual([await add('atap'), await add('dapur'), await add('lantai')], ['ada', 'cukup', 'ada'])
  assert.equal((await list()).length, 3)
})

test('the maker sees the photo as it was sent; an officer’s access is recorded for the person', async () => {
  const [first] = await list()
  const foto_id = first?.foto_id ?? ''
  const own = await actOn(regency, perkara_id, 'warga', (a) => readFoto(a, perkara_id, foto_id))
  const seen = await actOn(regency, perkara_id, 'budi', (a) => openFoto(a, foto_id, 'foto'))
  assert.ok(own.equals(seen))
  const { rowCount } = await testDb.owner.query("select from audit where jenis = 'usulan.open_foto'")
  assert.equal(rowCount, 1)
  await assert.rejects(
    actOn(regency, perkara_id, 'rina', (a) => openFoto(a, foto_id, 'foto')),
    { code: 'foto.tidak_ada' },
  )
})

test('a case that has ended accepts no photos', async () => {
  await step(regency, perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  await assert.rejects(add('terlambat'), { code: 'perkara.langkah_salah' })
  assert.equal(await add('lantai'), 'ada', 'what is there is there')
})
