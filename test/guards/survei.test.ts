import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { cacahIdOf } from '../../src/measures/survei/survei-store.ts'
import { createTestDatabase } from '../support/database.ts'
import { actor, createRegency } from '../support/regency.ts'
import { playSurvei } from '../support/measures/survei.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  grant,
  policyPart,
  type Sql,
  taken,
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await playSurvei({ regency, periode: 'terbit' }, 8)
const survei_id = await playSurvei({ regency, periode: 'ditelaah sekali' }, 6)
const ANSWERS: Sql = ['select miskin from survei_jawaban']

test('neither the system, which writes the lists, nor the ministry can read an answer', async () => {
  for (const [who, role] of [
    ['sistem', 'setara_pekerja'],
    ['ratna', 'setara_nasional'],
  ] as const) {
    const attempt = () => direct(testDb, actor(who), [ANSWERS])
    await assertGuard(testDb, attempt, DENIED, grant('select (miskin)', 'survei_jawaban', role))
  }
})

test('an officer who decides sees no answer, and a researcher no offer', async () => {
  const OFFERS: Sql = ['select from tawaran']
  assert.deepEqual(await direct(testDb, actor('ayu'), [ANSWERS, OFFERS]), [2, 0])
  assert.deepEqual(await direct(testDb, actor('budi'), [ANSWERS, OFFERS]), [0, 1])
  const { remove, restore } = await policyPart(testDb, 'survei_jawaban', 'lingkup', 'oleh_peneliti()')
  for (const text of remove) await testDb.owner.query(text)
  assert.deepEqual(await direct(testDb, actor('budi'), [ANSWERS]), [2])
  for (const text of restore) await testDb.owner.query(text)
})

const head = uuidFrom('orang', 'Penerima PKH terbit')
const keluarga_id = uuidFrom('keluarga', head)
const WRITES: Readonly<Record<string, Sql>> = {
  individu: [`update individu set tanggal_lahir = '1950-01-01' where individu_id = $1`, head],
  keluarga: ['update keluarga set serumah_id = keluarga_id where keluarga_id = $1', keluarga_id],
  anggota_keluarga: [`update anggota_keluarga set sampai = '2026-11-01' where individu_id = $1`, head],
  hunian: [
    `insert into hunian (hunian_id, keluarga_id, versi, sumber, tanggal_sumber, lantai_tanah, kode_kabkota)
     values ($1, $1, 1, 'survei', '2026-11-01', false, '3201')`,
    keluarga_id,
  ],
  kepesertaan: [
    `insert into kepesertaan (kepesertaan_id, program, status, keluarga_id, sumber, tanggal_sumber, petugas_id, kode_kabkota)
     values ($1, 'PKH', 'berhenti', $2, 'impor', '2026-11-01', petugas_sesi(), '3201')`,
    uuidFrom('berhenti'),
    keluarga_id,
  ],
}

for (const [table, statement] of Object.entries(WRITES))
  test(`who can read answers writes nothing into ${table}`, async () => {
    const name = `${table}_bukan_survei`
    await assert.rejects(direct(testDb, actor('wayan'), [statement]), unfit(name))
    const attempt = () => direct(testDb, actor('ayu'), [statement])
    await assertGuard(testDb, attempt, unfit(name), await constraint(testDb, table, name))
  })

const SECOND: Sql = [
  `insert into survei_telaah (cacah_id, urutan, giliran, survei_id, putusan, petugas_id, kode_kabkota)
   values ($1, 1, 2, $2, 'tidak_ada', petugas_sesi(), '3201')`,
  cacahIdOf({ survei_id }, 1, 1),
  survei_id,
]

test('the second judgement on a link is another human’s', async () => {
  const [other, confirmed] = ['survei_telaah_dua_orang', 'survei_telaah_diakui']
  const again = () => direct(testDb, actor('ayu'), [SECOND])
  await assertGuard(testDb, again, taken(other), await constraint(testDb, 'survei_telaah', other))
  const unconfirmed = () => direct(testDb, { ...actor('bayu'), isUnconfirmed: true }, [SECOND])
  await assertGuard(
    testDb,
    unconfirmed,
    unfit(confirmed),
    await constraint(testDb, 'survei_telaah', confirmed),
  )
})
