import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { assertGuard, constraint, DENIED, direct, policyPart, unfit } from '../../../test/guards/guard.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { createCase, sendOffice } from '../../../test/support/cases.ts'
import { act, actor, createCitizen, createRegency } from '../../../test/support/regency.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { budgetOf, deleteOldHours, MOST_OPENINGS } from '../../platform/audit/opening-budget.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { checkBukaan } from './check-bukaan.ts'
import { extendBukaan } from './extend-bukaan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const { individu_id } = await createCitizen(regency, 'Bu Sariyem')
const read = async (nama: Parameters<typeof ask>[0], url: string) =>
  (await ask(nama, 'GET', url)).body.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')

/** As if the officer had looked up other people in this hour. */
async function lookUp(nama: 'rina' | 'budi', orang: number): Promise<void> {
  const ids = Array.from({ length: orang }, (_, n) => uuidFrom('orang', String(n)))
  await testDb.owner.query(
    `update bukaan set orang = $1 where petugas_id = $2 and pukul = date_trunc('hour', jam())`,
    [ids, regency.petugas[nama]],
  )
}
const open = (nama: 'rina' | 'budi', keperluan = 'dilayani') =>
  ask(nama, 'GET', `/petugas/individu/${individu_id}?keperluan=${keperluan}`)
let n = 0
const extend = () =>
  sendOffice(regency, 'rina', extendBukaan, {
    peristiwa_id: uuidFrom('sebab', String((n += 1))),
    sebab_bukaan: 'pelayanan',
  })

test('an officer looks up people until the hour’s budget is used up; a reason gives as many again, three times', async () => {
  assert.equal((await open('rina')).statusCode, 200)
  await assert.rejects(extend(), { code: 'bukaan.belum_habis' })
  const most = budgetOf('operator_desa')
  await lookUp('rina', most - 1)
  assert.equal((await open('rina')).statusCode, 200, 'the last one of the budget')
  const { individu_id: other } = await createCitizen(regency, 'Pak Karto')
  const next = () => ask('rina', 'GET', `/petugas/individu/${other}?keperluan=dilayani`)
  const refused = await next()
  assert.equal(refused.statusCode, 429)
  assert.doesNotMatch(refused.body, /Karto/)
  assert.equal((await open('rina')).statusCode, 200, 'who was opened already is not counted twice')
  for (let times = 1; times <= 3; times += 1) {
    await extend()
    await lookUp('rina', most * (times + 1))
    assert.equal((await next()).statusCode, 429)
  }
  await assert.rejects(extend(), { code: 'bukaan.tunggu' })
  await testDb.setJam('2026-11-10T10:00:00+07:00')
  assert.equal((await next()).statusCode, 200, 'a new hour')
})

test('the data protection officer sees who opened too many and why, and says what it was', async () => {
  assert.match(await read('intan', '/petugas'), /Periksa petugas yang membuka data banyak orang · 1 /)
  assert.match(
    await read('intan', '/petugas/bukaan'),
    /rina operator desa 10 November 2026, 09.00 2000 .*Banyak warga/,
  )
  const { warga } = await createCase(regency, 'Pak Beni', 'diajukan')
  await testDb.owner.query('update bukaan set orang = orang || $1::uuid[] where penuh_pada is not null', [
    [individu_id, warga.individu_id],
  ])
  assert.match(await read('intan', '/petugas/bukaan'), /2002 1 punya kasus berjalan, 1 desa /)
  assert.doesNotMatch(await read('budi', '/petugas/bukaan'), /rina/)
  const bukaan_id = (await testDb.owner.query('select bukaan_id from bukaan where penuh_pada is not null'))
    .rows[0]?.bukaan_id
  const said = { peristiwa_id: uuidFrom('periksa'), bukaan_id, hasil_bukaan: 'wajar' }
  await sendOffice(regency, 'intan', checkBukaan, said)
  assert.match(await read('intan', '/petugas/bukaan'), /Wajar: sesuai tugasnya/)
  assert.doesNotMatch(await read('intan', '/petugas'), /Periksa petugas yang membuka data banyak orang/)
})

test('work on waiting cases is never refused, but far too much of it raises the alarm', async () => {
  const entries = Array.from({ length: MOST_OPENINGS - 1 }, () => ({
    ...{
      jenis: 'individu.open',
      kode_kabkota: '3201',
      subject_id: individu_id,
      isi: { keperluan: 'usulan' },
    },
  }))
  const alarms = async () =>
    (
      await testDb.owner.query('select from bukaan where penuh_pada is not null and peran = $1', [
        'verifikator',
      ])
    ).rowCount
  await act(regency, 'budi', (a) => recordAuditBulk(a, entries))
  assert.equal(await alarms(), 0)
  await act(regency, 'budi', (a) => recordAuditBulk(a, entries.slice(0, 1)))
  assert.equal(await alarms(), 1)
  assert.equal((await open('budi')).statusCode, 200)
  // a small office: the data protection officer is also a verifikator
  assert.match(await read('intan', '/petugas/bukaan'), /budi verifikator/)
  assert.doesNotMatch(await read('budi.dpo', '/petugas/bukaan'), /budi verifikator/)
  const { rows } = await testDb.owner.query(`select bukaan_id from bukaan where peran = 'verifikator'`)
  const said = { peristiwa_id: uuidFrom('diri'), bukaan_id: rows[0]?.bukaan_id, hasil_bukaan: 'wajar' }
  await assert.rejects(sendOffice(regency, actor('budi', 'dpo'), checkBukaan, said), {
    code: 'bukaan.tidak_ada',
  })
})

test('the database keeps alarms, and refuses a judgement about oneself or by another role', async () => {
  const intan = actor('intan')
  const text = `insert into bukaan_periksa (bukaan_id, tentang_id, petugas_id, hasil, kode_kabkota)
    select bukaan_id, petugas_id, $1, 'wajar', kode_kabkota from bukaan where peran = 'verifikator'`
  await direct(testDb, intan, [[text, intan.petugas_id]])
  const budi = actor('budi')
  const role = await policyPart(testDb, 'bukaan_periksa', 'buat', /\(peran_sesi\(\) = ANY [^)]+\)\)/)
  const other = await constraint(testDb, 'bukaan_periksa', 'bukaan_orang_lain')
  await assertGuard(testDb, () => direct(testDb, budi, [[text, budi.petugas_id]]), DENIED, {
    remove: [...role.remove, ...other.remove],
    restore: [...other.restore, ...role.restore],
  })
  const asDpo = { ...budi, peran: 'dpo' }
  await assertGuard(
    testDb,
    () => direct(testDb, asDpo, [[text, budi.petugas_id]]),
    unfit('bukaan_orang_lain'),
    other,
  )
  await testDb.setJam('2026-11-20T09:00:00+07:00')
  await act(regency, 'sistem', deleteOldHours)
  const { rows } = await testDb.owner.query('select distinct penuh_pada is not null as alarm from bukaan')
  assert.deepEqual(rows, [{ alarm: true }])
})
