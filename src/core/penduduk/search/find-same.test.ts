import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { orang } from '../../../../test/support/people.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { createKeystoreForTest } from '../../../../test/support/keystore.ts'
import { sealIndividu } from '../change-individu.ts'
import { findChosenBulk, findNamed, findSameBulk } from './find-same.ts'
import type { NewIndividu } from '../individu.ts'
import { createIndividuBulk } from '../individu-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const setara = { db: testDb.db, keystore: createKeystoreForTest() }
const sistem: Actor = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '3201', desa: '' }
const run = <T>(fn: (act: Act) => Promise<T>) => runAct(setara, sistem, fn)
const nik = (serial: number) => String(3201014101900000 + serial)

const siti = orang('Siti Aminah', { nik: nik(1), tanggal_lahir: '1990-05-15' })
const joko = orang('Joko Susilo', { tanggal_lahir: '1961-08-17' })
const twins = ['1', '2'].map((id) => ({
  ...orang('Made Wijaya', { tanggal_lahir: '2001-01-02' }),
  individu_id: `00000000-0000-4000-8000-00000000000${id}`,
}))
const sari = orang('Sari', { nik: nik(2), tanggal_lahir: '1985-03-04' })
await run(async (act) => {
  await createIndividuBulk(act, [siti, joko, ...twins, sari])
  await sealIndividu(act, { individu_id: sari.individu_id, sumber: 'warga', tanggal_sumber: '2026-11-02' })
})

/** Returns whom these facts identify, and by which match. */
async function meant(fakta: Partial<NewIndividu>): Promise<string | null> {
  const [sama] = await run((act) => findSameBulk(act, [{ ...orang('Tidak Ada'), ...fakta }]))
  const nama = [siti, joko, sari, ...twins].find((one) => one.individu_id === sama?.individu_id)?.nama_lengkap
  return sama ? `${nama}: ${sama.cocok}` : null
}

test('a NIK identifies a person together with the name or the birth date, never alone', async () => {
  assert.equal(await meant({ nik: siti.nik, nama_lengkap: 'SITI AMINAH' }), 'Siti Aminah: nik_nama')
  assert.equal(
    await meant({ nik: siti.nik, nama_lengkap: 'Aminah', tanggal_lahir: '1990-05-15' }),
    'Siti Aminah: nik_lahir',
  )
  assert.equal(await meant({ nik: siti.nik, nama_lengkap: 'Aminah', tanggal_lahir: '1990-05-16' }), null)
})

test('village, name and full birth date identify a person, if only one matches', async () => {
  const { nama_lengkap, tanggal_lahir } = joko
  assert.equal(await meant({ nama_lengkap, tanggal_lahir }), 'Joko Susilo: nama_lahir')
  assert.equal(await meant({ nama_lengkap, tanggal_lahir, presisi_tanggal: 'tahun' }), null)
  assert.equal(await meant({ nama_lengkap, tanggal_lahir, kode_desa: '3201012002' }), null)
  assert.equal(
    await meant({ nama_lengkap: 'Made Wijaya', tanggal_lahir: '2001-01-02' }),
    null,
    'two of a name',
  )
})

test('two merged records with one name are one person, and the remaining record is returned', async () => {
  const [one, two] = twins.map((twin) => twin.individu_id)
  await testDb.owner.query('alter table individu drop constraint if exists individu_penggabungan')
  await testDb.owner.query(
    'update individu set digabung_ke = $1, penggabungan_id = $1 where individu_id = $2',
    [one, two],
  )
  assert.equal(
    await meant({ nama_lengkap: 'Made Wijaya', tanggal_lahir: '2001-01-02' }),
    'Made Wijaya: nama_lahir',
  )
  const [sama] = await run((act) =>
    findSameBulk(act, [{ ...orang('Made Wijaya'), tanggal_lahir: '2001-01-02' }]),
  )
  assert.equal(sama?.individu_id, one)
})

test('a sealed person is found by NIK and birth date only, and cannot be chosen by an officer', async () => {
  assert.equal(await meant({ nik: sari.nik, tanggal_lahir: sari.tanggal_lahir }), 'Sari: nik_lahir')
  assert.equal(await meant({ nama_lengkap: 'Sari', tanggal_lahir: sari.tanggal_lahir }), null)
  const chosen = await run((act) => findChosenBulk(act, [sari.individu_id, joko.individu_id]))
  assert.deepEqual([...chosen.keys()], [joko.individu_id])
})

test('a name alone finds a person if it is unique in the village', async () => {
  const ask = (nama_lengkap: string, tanggal_lahir: string | null) =>
    run((act) => findNamed(act, { kode_desa: joko.kode_desa, nama_lengkap, tanggal_lahir }))
  assert.equal((await ask('joko susilo', null))?.individu_id, joko.individu_id)
  assert.equal(await ask('joko susilo', '1961-08-18'), null)
  assert.equal(await ask('Sari', null), null)
})
