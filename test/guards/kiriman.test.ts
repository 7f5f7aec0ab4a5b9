import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { randomUUID } from 'node:crypto'
import { storeKiriman } from '../../src/fieldwork/kiriman/kiriman-store.ts'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, actor, createRegency } from '../support/regency.ts'
import { LAPANGAN_INPUTS } from '../support/field/lapangan.ts'
import { assertGuard, constraint, DENIED, direct, unfit } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

async function store(who: Actor): Promise<string> {
  const arrival = { kiriman_id: randomUUID(), bytes: Buffer.from('{'), ponsel: null, dari_berkas: false }
  return (await act(regency, who, (own) => storeKiriman(own, arrival))).terima_id
}

const settle = (who: Actor, terima_id: string) => () =>
  direct(testDb, who, [
    [
      `update kiriman set status = 'disisihkan', isi_enc = null, tenggat = null, selesai_pada = jam(), penyelesai_id = $2
       where terima_id = $1`,
      terima_id,
      who.petugas_id,
    ],
  ])

test('nobody in the office settles their own work, and a field officer settles none', async () => {
  const own = await store(actor('yanto', 'petugas_lapangan'))
  const guard = await constraint(testDb, 'kiriman', 'kiriman_orang_lain')
  await assertGuard(testDb, settle(actor('yanto', 'verifikator'), own), unfit('kiriman_orang_lain'), guard)
  await assert.rejects(settle(actor('yanto', 'petugas_lapangan'), own), DENIED)
  assert.deepEqual(await settle(actor('asep'), own)(), [0])
  assert.deepEqual(await settle(actor('budi'), own)(), [1])
})

test('office and researchers never read each other’s inbox, and the village office reads only its own', async () => {
  const [office, research] = [await store(actor('asep')), await store(actor('wayan'))]
  const seen = (who: Actor) =>
    direct(
      testDb,
      who,
      [office, research].map((id) => ['select from kiriman where terima_id = $1', id] as const),
    )
  assert.deepEqual(await seen(actor('budi')), [1, 0])
  assert.deepEqual(await seen(actor('ayu')), [0, 1])
  assert.deepEqual(await seen(actor('rina')), [0, 0])
})

test('a finding is ended by another verifikator, refused only with a reason, and never read by the village', async () => {
  const occasion = { regency, periode: '2026-11', hari: '2026-11-10', isStandIn: false }
  const { tindak_lanjut_id } = Object(await LAPANGAN_INPUTS['settleTindakLanjut']?.(occasion))
  const end = (who: Actor, status: string) => () =>
    direct(testDb, who, [
      [
        `update tindak_lanjut set status = $2, isi_enc = null, tenggat = null, selesai_pada = jam(), penyelesai_id = $3
         where tindak_lanjut_id = $1`,
        tindak_lanjut_id,
        status,
        who.petugas_id,
      ],
    ])
  assert.deepEqual(await direct(testDb, actor('rina'), [['select from tindak_lanjut']]), [0])
  assert.deepEqual(await end(actor('dewi'), 'tercatat')(), [0])
  for (const [who, status, name] of [
    [actor('budi'), 'ditolak', 'tindak_lanjut_beralasan'],
    [{ ...actor('budi'), petugas_id: regency.petugas.asep }, 'tercatat', 'tindak_lanjut_orang_lain'],
  ] as const)
    await assertGuard(testDb, end(who, status), unfit(name), await constraint(testDb, 'tindak_lanjut', name))
})
