import type { FastifyInstance } from 'fastify'
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { RateLimit } from '../../../src/platform/http/rate-limit.ts'
import { addDciRoutes } from '../../../src/benefits/mitra/dci/dci-routes.ts'
import { COST_A_MINUTE, openMitraDoor } from '../../../src/benefits/mitra/find-mitra.ts'
import { addMitraRoutes } from '../../../src/benefits/mitra/mitra-routes.ts'
import { recordMitra } from '../../../src/benefits/mitra/record-mitra.ts'
import { addMitraListRoutes } from '../../../src/benefits/pembayaran/list/mitra-list-routes.ts'
import type { Verdict } from '../../../src/core/perkara/take.ts'
import { send } from './ministry.ts'
import { createOfficeApp } from '../office-client.ts'
import { type Regency, runWithout } from '../regency.ts'

/** A permission as two officers write it; each test changes what it is about. */
export const IZIN = {
  ...{ nama_mitra: 'Bank Contoh', kode_mitra: 'bank-contoh', tujuan_data: 'Menyalurkan bantuan sembako' },
  ...{ dasar: 'PKS 7/2026', program_mitra: ['BPNT'], wilayah_mitra: 'Kabupaten Bogor' },
  kolom_mitra: ['nik', 'nama_lengkap', 'tanggal_lahir', 'kode_desa', 'desil', 'keluarga', 'bantuan'],
  hari_terakhir: '2027-06-30',
  batas_semenit: 6000,
  cara_tanda: 'tanpa',
  membayar: 'ya',
}

/** Ratna proposes a permission and Joko confirms it; without the ministry, Budi and Hendra. Returns the new partner's key. */
export async function createMitra(regency: Regency, change: object = {}, isStandIn = false): Promise<string> {
  const { membayar, ...permit } = { ...IZIN, ...change }
  const input = { ...permit, ...(membayar && permit.kolom_mitra.includes('bantuan') && { membayar }) }
  if (isStandIn) await runWithout(regency)
  await send(regency, isStandIn ? 'budi' : 'ratna', recordMitra, input)
  const [done] = await send(regency, isStandIn ? 'hendra' : 'joko', recordMitra, input)
  return keyIn(done)
}

/** A new partner, by its code. */
export async function idOfMitra(regency: Regency, kode_mitra: string, isStandIn = false): Promise<string> {
  const { rows: now } = await regency.testDb.owner.query<{ hari: string }>(
    `select to_char(jam(), 'YYYY-MM-DD') as hari`,
  )
  await createMitra(regency, { kode_mitra, hari_terakhir: now[0]?.hari }, isStandIn)
  const { rows } = await regency.testDb.owner.query<{ mitra_id: string }>(
    'select mitra_id from mitra where kode = $1',
    [kode_mitra],
  )
  return rows[0]?.mitra_id ?? ''
}

/** The key that an act has handed to its second officer. */
export function keyIn(verdict: Verdict | undefined): string {
  const { kunci_mitra } = (verdict?.hasil ?? {}) as { kunci_mitra?: string }
  return kunci_mitra ?? ''
}

/** The routes for other systems, as the program has them. */
export function createMitraApp({ setara }: Regency): FastifyInstance {
  const limit = new RateLimit({ most: COST_A_MINUTE, window_ms: 60_000 })
  const findMitra = openMitraDoor({ db: setara.db, limit })
  return createOfficeApp(
    (app) => addMitraRoutes(app, { findMitra }),
    (app) => addDciRoutes(app, { ...setara, findMitra }),
    (app) => addMitraListRoutes(app, { ...setara, findMitra }),
  )
}

/** A message of the standard, as a partner's program writes it. */
export function messageOf(action: string, message: object, header: object = {}) {
  return {
    header: {
      ...{ version: '1.0.0', message_id: randomUUID(), message_ts: new Date().toISOString(), action },
      ...{ sender_id: 'bank-contoh', receiver_id: 'setara', total_count: 1, ...header },
    },
    message: { transaction_id: randomUUID(), ...message },
  }
}

/** One search in a message. */
export function searchOf(search_criteria: object): object {
  return { search_request: [{ reference_id: '1', timestamp: new Date().toISOString(), search_criteria }] }
}

/** The names that a partner finds by searching all its people, each with the programmes that their record names. */
export async function searchNames(
  app: FastifyInstance,
  kunci: string,
  sender_id = 'bank-contoh',
): Promise<string[]> {
  const criteria = { response_entity: 'Member', query_type: 'predicate', query: 'person.age >= 0' }
  const answer = await app.inject({
    method: 'POST',
    url: '/registry/sync/search',
    headers: { authorization: `Bearer ${kunci}` },
    payload: messageOf('search', searchOf(criteria), { sender_id }),
  })
  const records: Searched[] | undefined = answer.json().message?.search_response?.[0]?.data?.reg_records
  assert.ok(records, answer.body)
  return records
    .map(({ demographic_info, additional_attributes = [] }) =>
      [demographic_info.name.given_name, ...additional_attributes.map(({ value }) => value)].join(' '),
    )
    .toSorted()
}

interface Searched {
  demographic_info: { name: { given_name: string } }
  additional_attributes?: { value: string }[]
}
