import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFamily } from '../../../../test/support/aid/jawaban.ts'
import { act, createCitizen, createRegency, DESA } from '../../../../test/support/regency.ts'
import { findAuditBySubject, openAudit } from '../../../platform/audit/audit-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { findIndividuByNik } from '../../../core/penduduk/nik-store.ts'
import { recordBahasa } from '../../../core/penduduk/bahasa-store.ts'
import { eraseIndividu } from './erase-individu.ts'
import { openPerson } from '../open-person.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const erase = (individu_id: string) => act(regency, 'sistem', (a) => eraseIndividu(a, individu_id))

test('an erased person can’t be read from the register, its log or an older copy of the tables; the rows stay', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Sariyem')
  const said = { sumber: 'dukcapil', tanggal_sumber: '2026-11-01', fakta: { nik: '3201015505900001' } }
  await act(regency, 'budi', (a) => changeIndividu(a, { individu_id, ...said }))
  await act(regency, 'budi', (a) => openPerson(a, individu_id, 'dilayani'))
  await act(regency, 'budi', (a) => recordBahasa(a, [individu_id], 'jv'))
  const copy = (await testDb.owner.query('select * from individu where individu_id = $1', [individu_id]))
    .rows[0]
  const entries = () => act(regency, 'budi', (a) => findAuditBySubject(a, individu_id))
  const before = await entries()
  assert.equal((await erase(individu_id)).kunci, 2, 'her own key, and that of the family that was only hers')
  const { rows } = await testDb.owner.query('select * from individu where individu_id = $1', [individu_id])
  assert.doesNotMatch(JSON.stringify(rows), /[Ss]ariyem|1980-|"jv"/)
  assert.equal((await entries()).length, before.length)
  await act(regency, 'budi', async (a) => {
    for (const entry of await findAuditBySubject(a, individu_id))
      assert.equal(await openAudit(a, entry), null)
    assert.equal(await findIndividuByNik(a, '3201015505900001'), null)
  })
  // an older copy of the other tables has the ciphertext, but the key is gone
  await testDb.owner.query('update individu set fakta_enc = $1 where individu_id = $2', [
    copy.fakta_enc,
    individu_id,
  ])
  await assert.rejects(
    act(regency, 'budi', (a) => changeIndividu(a, { individu_id, ...said })),
    /no key/,
  )
})

test('nobody loses aid by erasure: who is listed or has an open case stays', async () => {
  const { warga } = await createCase(regency, 'Pak Karto', 'diajukan', 'langsung')
  await assert.rejects(erase(warga.individu_id), { code: 'individu.masih_dilayani' })
  const { individu_id } = await createCitizen(regency, 'Bu Tumini')
  await testDb.owner.query(`update individu set terdaftar_sejak = '2026-10' where individu_id = $1`, [
    individu_id,
  ])
  await assert.rejects(erase(individu_id), { code: 'individu.masih_dilayani' })
  await assert.rejects(erase(uuidFrom('nobody')), { code: 'individu.tidak_ada' })
})

test('nor is a recipient erased who is not listed, unless somebody else of the family can be paid', async () => {
  const alone = await createFamily(regency, 'Bu Inah', DESA, { program: 'BPNT' })
  await assert.rejects(erase(alone.individu_id), { code: 'individu.masih_dilayani' })
  const couple = await createFamily(regency, 'Pak Ujang', DESA, { program: 'BPNT', others: ['Bu Euis'] })
  await erase(couple.individu_id)
  await assert.rejects(erase(couple.others[0]?.individu_id ?? ''), { code: 'individu.masih_dilayani' })
})
