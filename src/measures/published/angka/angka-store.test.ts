import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { playMonth } from '../../../../test/support/aid/ministry.ts'
import { act, type Citizen, createCitizen, createRegency } from '../../../../test/support/regency.ts'
import { createPasangan, mergePasangan } from '../../../../test/support/records/pasangan.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { UPDATED_MAY_2021 } from './angka.ts'
import { countAngka, findFirstPeriode } from './angka-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

test('a person with two records is counted from the older record, and as updated when either record was', async () => {
  await testDb.setJam('2026-10-05T09:00:00+07:00')
  const [lama] = [await createCitizen(regency, 'Sariyem'), await createCitizen(regency, 'Made')]
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const said = { sumber: 'warga', tanggal_sumber: '2026-11-09' } as const
  const baru = await createCitizen(regency, 'Sarijem')
  await act(regency, 'rina', (a) =>
    changeIndividu(a, { ...said, individu_id: lama.individu_id, fakta: { alamat: 'Kp. Babakan' } }),
  )
  await testDb.owner.query(`update individu set nik_bi = 'nik' where individu_id = $1`, [baru.individu_id])
  const pasangan_id = await createPasangan(regency, lama.individu_id, baru.individu_id)
  await mergePasangan(regency, pasangan_id)
  const merged = await testDb.owner.query('select individu_id from individu where digabung_ke is not null')
  assert.deepEqual(merged.rows, [{ individu_id: lama.individu_id }])
  await testDb.setJam('2026-12-01T00:30:00+07:00')
  const { jumlah } = await act(regency, 'sistem', (a) => countAngka(a, '2026-11', '3201'))
  const { individu_awal, diperbarui } = jumlah
  assert.deepEqual({ individu_awal, diperbarui }, { individu_awal: 2, diperbarui: 1 })
})

test('the update rate follows from real events only: of 21 people four were checked, which is 19.05 percent, as in May 2021', async () => {
  const kode_desa = '3301012001'
  const people: Citizen[] = []
  for (let n = 1; n <= 21; n += 1) people.push(await createCitizen(regency, `Orang ${n}`, kode_desa))
  await testDb.setJam('2027-01-10T09:00:00+07:00')
  const touch = (sumber: string, list: typeof people) =>
    act(regency, 'sistem', async (a) => {
      const said = { sumber, tanggal_sumber: '2027-01-09', fakta: { alamat: 'Kp. Babakan' } }
      for (const { individu_id } of list) await changeIndividu(a, { ...said, individu_id })
    })
  await touch('impor', people)
  await touch('kunjungan', people.slice(0, 4))
  // a second import doesn't take the visit away
  await touch('impor', people.slice(3, 6))
  await testDb.setJam('2027-02-01T00:30:00+07:00')
  const { jumlah } = await act(regency, 'sistem', (a) => countAngka(a, '2027-01', '3301'))
  const { individu_awal, diperbarui } = jumlah
  assert.deepEqual({ individu_awal, diperbarui }, { individu_awal: 21, diperbarui: 4 })
  assert.equal(((diperbarui / individu_awal) * 100).toFixed(2), UPDATED_MAY_2021.toFixed(2))
})

test('a register that was imported has figures from its first decided month on, also without a proposal', async () => {
  assert.equal(await act(regency, 'sistem', findFirstPeriode), null)
  await playMonth(regency, { periode: '2026-12', benih: 'padi menguning', dasar: 'SK 1/2026', kuota: 1 })
  assert.equal(await act(regency, 'sistem', findFirstPeriode), '2026-12')
})
