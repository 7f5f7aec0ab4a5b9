import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import { act, createRegency, type OfficerName } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { defineKind } from '../steps.ts'
import { findWaitingUsul } from './usul-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = clientOf(createOfficeApp(doorsOf(regency)))

/** Ratna proposes another amount for a programme, which the minister has to confirm. */
async function propose(jumlah: number): Promise<string> {
  const peristiwa_id = uuidFrom('angka', String(jumlah))
  const sent = { peristiwa_id, kode_program: 'BPNT', angka_baru: `jumlah: ${jumlah}`, periode: '2027-02' }
  const answer = await ask('ratna', 'POST', '/api/v1/program/publishProgram', { ...sent, dasar: 'SK 1/2026' })
  assert.equal(answer.statusCode, 200, answer.body)
  return peristiwa_id
}

const refuse = (who: OfficerName, usul_id: string, sebab_penolakan = 'Jumlahnya kelebihan satu nol.') =>
  ask(who, 'POST', '/api/v1/usul_tindakan/refuseUsul', {
    ...{ usul_id, sebab_penolakan, peristiwa_id: uuidFrom(who, usul_id, sebab_penolakan) },
  })
const confirm = (who: OfficerName, peristiwa_id: string) =>
  ask(who, 'POST', '/api/v1/program/publishProgram', { peristiwa_id })
const pageOf = async (who: OfficerName) => (await ask(who, 'GET', '/petugas/program')).body

test('the second officer refuses a proposal, the first reads why, and nobody can confirm it any more', async () => {
  const usul_id = await propose(2_000_000)
  assert.match(await pageOf('lestari'), /Tolak, dengan alasannya/)
  const form = await ask('lestari', 'GET', `/petugas/usul_tindakan/refuseUsul?usul_id=${usul_id}`)
  assert.match(form.body, /Ubah angka program: diusulkan/, 'what is refused, in words')
  assert.equal((await refuse('hendra', usul_id)).json().code, 'perkara.peran_lain')
  for (const n of [1, 2]) assert.equal((await refuse('lestari', usul_id)).statusCode, 200, `time ${n}`)
  assert.equal((await refuse('lestari', usul_id, 'Alasan lain.')).json().code, 'perkara.berubah')
  assert.match(await pageOf('ratna'), /Tidak dijalankan: Jumlahnya kelebihan satu nol\./)
  assert.doesNotMatch(await pageOf('lestari'), /Tolak, dengan alasannya|kelebihan satu nol/)
  for (const who of ['lestari', 'ratna'] as const)
    assert.equal((await confirm(who, usul_id)).json().code, 'perkara.usul_ditolak')
})

test('who proposed it takes it back, but can never confirm it, not even by SQL', async () => {
  const usul_id = await propose(210_000)
  assert.match(await pageOf('ratna'), /Tarik kembali/)
  const confirmAlone = act(regency, 'ratna', ({ tx }) =>
    sql`update usul_tindakan set diambil_pada = jam() where usul_id = ${usul_id}`.execute(tx),
  )
  await assert.rejects(confirmAlone, { code: '42501' })
  assert.equal((await refuse('ratna', usul_id, 'Salah bulan.')).statusCode, 200)
  assert.equal((await confirm('lestari', usul_id)).json().code, 'perkara.usul_ditolak')
})

test('the oldest and the newest request of a long backlog can both be answered', async () => {
  const ids: string[] = []
  for (let n = 0; n < 102; n += 1) ids.push(await propose(300_000 + n))
  const waiting = await act(regency, 'lestari', (own) => findWaitingUsul(own))
  assert.deepEqual(new Set(waiting.map(({ usul_id }) => usul_id)), new Set(ids))
  for (const id of [ids[0], ids.at(-1)]) assert.equal((await refuse('lestari', id ?? '')).statusCode, 200)
})

test('initials store no outcome, so a step of two officers may have only one', () => {
  const row = {
    dari: ['a'],
    tindakan: 'decide',
    oleh: { kepala_opd: 'x' },
    kedua: { verifikator: 'y' },
    ke: { b: '', c: '' },
  } as const
  const spec = {
    jalur: ['umum'],
    tempo: {},
    work: { kind: 'putusan', minutes: 5 },
    subject: 'perkara',
    citizen: null,
    details: async () => new Map(),
  } as const
  assert.throws(() => defineKind('uji', { ...spec, table: [row] }), /uji\/decide needs two officers/)
})
