import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { requireDuty } from '../../src/platform/audit/act.ts'
import { kejadian } from '../../src/intake/kejadian/steps.ts'
import type { Step } from '../../src/core/perkara/steps.ts'
import { createCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { beginCase } from '../support/acts/first-case.ts'
import { act, actor, createRegency, DESA } from '../support/regency.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  missingKey,
  pelaku,
  policyPart,
  type Sql,
  stepOf,
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const kejadian_id = await beginCase(regency, kejadian, kejadian.steps[0] as Step, 'Banjir Cibinong')
await act(regency, 'asep', async (a) => requireDuty(a, '3201'))

/** A field officer lists somebody on the spot, outside all windows. */
function listed(acuan: string | null): Sql[] {
  const perkara_id = randomUUID()
  const place = { kode_desa: DESA, kode_kabkota: '3201' }
  const step = stepOf({ tindakan: 'submitPendataan', peran: 'petugas_lapangan' })
  const { petugas_id } = actor('asep')
  const row = {
    ...{ ...step, ...place, perkara_id, akar_id: perkara_id, urutan: 1, periode: '2026-11', acuan },
    ...{ peristiwa_id: randomUUID(), petugas_id, tugas: '3201' },
  }
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  return [
    [
      `insert into perkara (perkara_id, akar_id, jenis, jalur, status, urutan, periode, kanal, kode_desa, kode_kabkota)
       values ($1, $1, 'usulan', 'kemensos', 'diajukan', 1, '2026-11', 'kertas', $2, '3201')`,
      ...[perkara_id, DESA],
    ],
    pelaku({ akar_id: perkara_id, kode_kabkota: '3201' }, petugas_id ?? '', step.kelas),
    [`insert into peristiwa (${Object.keys(row)}) values (${marks})`, ...Object.values(row)],
  ]
}

test('outside all windows people are listed only for an event', async () => {
  const bare = () => direct(testDb, actor('asep'), listed(null))
  await assertGuard(
    testDb,
    bare,
    unfit('peristiwa_pendataan'),
    await constraint(testDb, 'peristiwa', 'peristiwa_pendataan'),
  )
  await direct(testDb, actor('asep'), listed(kejadian_id))
})

test('nobody has one distribution of a programme twice', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Dua', 'diajukan', 'kemensos')
  const listing = "insert into kejadian_orang (perkara_id, kejadian_id, kode_kabkota) values ($1, $2, '3201')"
  await testDb.owner.query(listing, [perkara_id, kejadian_id])
  const grant = "insert into kejadian_bantuan values ($1, $2, 1, gen_random_uuid(), '3201')"
  await testDb.owner.query(grant, [perkara_id, kejadian_id])
  await assert.rejects(testDb.owner.query(grant, [perkara_id, kejadian_id]), {
    constraint: 'kejadian_bantuan_sekali',
  })
  await assert.rejects(direct(testDb, actor('budi'), [[grant, perkara_id, randomUUID()]]), DENIED)
})

test('only the ministry opens an event, and people are on the list of one that exists in their regency', async () => {
  const { perkara_id } = await createCase(regency, 'Mak Iyah', 'diajukan', 'kemensos')
  const add = (id: string) => (): Promise<number[]> =>
    direct(testDb, actor('asep'), [
      [
        "insert into kejadian_orang (perkara_id, kejadian_id, kode_kabkota) values ($1, $2, '3201')",
        ...[perkara_id, id],
      ],
    ])
  const key = await constraint(testDb, 'kejadian_orang', 'kejadian_orang_kejadian')
  await assertGuard(testDb, add(randomUUID()), missingKey('kejadian_orang_kejadian'), key)
  const open: Sql = [
    `insert into kejadian (perkara_id, nomor_kejadian, jenis_kejadian, nama, dasar, berlaku_sampai, kode_kabkota)
     values ($1, 'B-2', 'bencana', 'Banjir lain', 'SK 1', '2027-12-31', '3201')`,
    perkara_id,
  ]
  const ministry = await policyPart(testDb, 'kejadian', 'buat', "(peran_sesi() = 'pusdatin'::text)")
  await assertGuard(testDb, () => direct(testDb, actor('lestari'), [open]), DENIED, ministry)
})
