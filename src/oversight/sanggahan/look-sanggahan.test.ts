import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createNamesakes, type SanggahanTest, objectTo } from '../../../test/support/citizen/sanggahan.ts'
import { act, createRegency, createCitizen, type OfficerName } from '../../../test/support/regency.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { readPerkara } from '../../core/perkara/perkara-store.ts'
import { lookSanggahan } from './look-sanggahan.ts'
import { screenSanggahan } from './screen-sanggahan.ts'
import { sanggahan } from './steps.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

async function submit(nama: string, key: string, options: Partial<SanggahanTest> = {}) {
  const baru = { cerita: `Ia punya dua mobil (${key}).`, penyanggah: `Tetangga Rahasia ${key}`, ...options }
  return (await objectTo(regency, nama, { perkara_id: uuidFrom('sanggahan', nama, key), ...baru })).id
}

const look = (who: OfficerName, id: string) =>
  act(regency, who, async (a) => {
    const [perkara] = await readPerkara(a, sanggahan, [id])
    assert.ok(perkara)
    return lookSanggahan(a, perkara)
  })

test('a verifier reads an objection’s text, its visitor only the reason, and neither who wrote it; opening it is logged', async () => {
  await createCitizen(regency, 'Bu Sariyem')
  const id = await submit('Bu Sariyem', 'satu')
  await submit('Bu Sariyem', 'dua')
  for (const who of ['budi', 'asep'] as const) {
    const seen = await look(who, id)
    assert.equal(seen.title, 'Bu Sariyem')
    const said =
      who === 'budi' ? /dua mobil \(satu\).*Disampaikan orang lain.*\(dua\)/ : /^(?!.*dua mobil).*Alamat/
    assert.match(JSON.stringify(seen), said)
    assert.doesNotMatch(JSON.stringify(seen), /Rahasia|web/)
  }
  const { rows } = await testDb.owner.query(
    "select count(*)::int as n from audit where jenis = 'sanggahan.open'",
  )
  assert.equal(rows[0].n, 2)
})

test('the village office, who are neighbours of both, can read nothing of it', async () => {
  await createCitizen(regency, 'Pak Karto')
  assert.deepEqual(await look('rina', await submit('Pak Karto', 'satu')), { sections: [] })
})

test('two objections that differ only in the objector look the same', async () => {
  const seen = []
  for (const [at, penyanggah] of ['Al', 'Raden Mas Panjang Sekali Namanya'].entries()) {
    await createCitizen(regency, `Sasaran ${'AB'[at]}`)
    const kanal = at === 0 ? 'loket' : 'sms'
    const id = await submit(`Sasaran ${'AB'[at]}`, 'sama', { penyanggah, kanal })
    seen.push(JSON.stringify(await look('budi', id)).replaceAll(/Sasaran [AB]/g, 'Sasaran'))
  }
  assert.equal(seen[0], seen[1])
})

test('when the form does not identify the person, the officer can choose from people with that name', async () => {
  const [one, twin] = await createNamesakes(regency, 'Bu Tini')
  const id = await submit('Bu Tini', 'satu')
  const { choices } = await look('budi', id)
  assert.deepEqual(
    choices?.['individu_id']?.map(({ value }) => value).toSorted(),
    [one.individu_id, twin.individu_id].toSorted(),
  )
  await act(regency, 'budi', (a) =>
    screenSanggahan.take(a, [{ perkara_id: id, peristiwa_id: uuidFrom(id, 'saring'), ke: 'disaring' }]),
  )
  assert.equal((await look('budi', id)).choices, undefined)
})
