import { hash } from 'node:crypto'
import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { digestIds, findMiscounted, findStanding } from '../../../core/kepesertaan/laporan-batal.ts'
import { type Digest, digestsSql, signMeaning } from '../../../core/kepesertaan/laporan-sidik.ts'
import type { Differences } from './compare-rows.ts'

const NAMED = 20

/** Compares a regency's payment reports with the signed digests of their files, and of their reversals. */
export function compareReports(act: Act, kode_kabkota: string): Promise<Differences> {
  return withScope(act, SCOPE.allReports, () =>
    withPlan(act, 'bulk', async () => {
      const miscounted = await findMiscounted(act, kode_kabkota)
      const found = [
        ...(await compareSendings(act, kode_kabkota)),
        ...(await findUnsigned(act, kode_kabkota)),
        ...(await compareMeanings(act, kode_kabkota)),
        ...(await compareWithdrawals(act, kode_kabkota)),
        ...(await compareReversals(act, kode_kabkota)),
        ...miscounted.map(
          (one) => `pembayaran: ${one.pembayaran_id} ${one.berlaku ? 'dihitung lagi' : 'disembunyikan'}`,
        ),
      ].toSorted()
      const rest = `pembayaran: ${found.length} selisih (${hash('sha256', found.join())})`
      return found.length > NAMED ? [...found.slice(0, NAMED), rest] : found
    }),
  )
}

async function compareSendings({ tx }: Act, kode_kabkota: string): Promise<Differences> {
  const { rows: signed } = await sql<Digest & { berkas_id: string }>`
    select * from pembayaran_kiriman where kode_kabkota = ${kode_kabkota}`.execute(tx)
  const { rows } = await digestsSql(kode_kabkota, sql`kiriman_id is not null`).execute(tx)
  const stored = new Map(rows.map((row) => [row.kiriman_id, row]))
  const found = signed.flatMap(({ kiriman_id, berkas_id, jumlah, sidik }) => {
    const now = stored.get(kiriman_id)
    stored.delete(kiriman_id)
    if (now?.sidik === sidik) return []
    const more = (now?.jumlah ?? 0) - jumlah
    const how = more === 0 ? 'diubah' : more > 0 ? 'ditambah' : 'dihapus'
    return `pembayaran: baris dari berkas ${berkas_id} ${how} (${now?.sidik ?? kiriman_id})`
  })
  return [
    ...found,
    ...[...stored.values()].map((one) => `pembayaran: kiriman ${one.kiriman_id} ditambah (${one.sidik})`),
  ]
}

/**
 * An earlier release signs nothing, and stores its rows under a file of its own. Only a partner's file, which keeps its id when it
 * comes again, may have rows of both releases.
 */
async function findUnsigned({ tx }: Act, kode_kabkota: string): Promise<Differences> {
  const isUnsigned = sql`kode_kabkota = ${kode_kabkota} and kiriman_id is null`
  const { rows: used } = await sql<{ berkas_id: string }>`
    select distinct berkas_id from pembayaran where ${isUnsigned}`.execute(tx)
  const { rows: earlier } = await sql<{ berkas_id: string }>`select berkas_id from pembayaran_berkas
    where berkas_id = any (${used.map((one) => one.berkas_id)}::uuid[]) and (program is null or peran = 'mitra')`.execute(
    tx,
  )
  const { rows } = await sql<{ id: string }>`
    select pembayaran_id as id from pembayaran where ${isUnsigned}
      and (baris is not null or meralat is not null or berkas_id <> all (${earlier.map((one) => one.berkas_id)}::uuid[]))
    union all select lepas_id from pembayaran_lepas where ${isUnsigned}`.execute(tx)
  return rows.map(({ id }) => `pembayaran: ${id} ditambah`)
}

async function compareMeanings(act: Act, kode_kabkota: string): Promise<Differences> {
  const { rows } = await sql<Record<'pembayaran_id' | 'arti' | 'arti_tanda', string>>`
    select pembayaran_id, arti, arti_tanda from pembayaran
    where kode_kabkota = ${kode_kabkota} and arti is not null`.execute(act.tx)
  return rows
    .filter(({ pembayaran_id, arti, arti_tanda }) => arti_tanda !== signMeaning(act, pembayaran_id, arti))
    .map(({ pembayaran_id }) => `pembayaran: arti ${pembayaran_id} diubah`)
}

/** No digest has `meralat` of a row about nobody, but its signed id is made of it. */
async function compareWithdrawals({ tx }: Act, kode_kabkota: string): Promise<Differences> {
  const { rows } = await sql<{ lepas_id: string; meralat: string; kiriman_id: string | null }>`
    select lepas_id, meralat, kiriman_id from pembayaran_lepas where kode_kabkota = ${kode_kabkota} and meralat is not null`.execute(
    tx,
  )
  return rows
    .filter(({ lepas_id, meralat, kiriman_id }) => lepas_id !== uuidFrom(meralat, kiriman_id ?? ''))
    .map(({ meralat }) => `pembayaran: ${meralat} disembunyikan`)
}

async function compareReversals(act: Act, kode_kabkota: string): Promise<Differences> {
  const isReversed = sql`kode_kabkota = ${kode_kabkota} and batal_id is not null`
  const { rows } = await sql<{ batal_id: string; ids: string[] }>`
    select batal_id, array_agg(id::text) as ids from (
      select batal_id, pembayaran_id as id from pembayaran where ${isReversed} and not berlaku
      union all select batal_id, lepas_id from pembayaran_lepas where ${isReversed}) r
    group by batal_id`.execute(act.tx)
  const stored = new Map(rows.map(({ batal_id, ids }) => [batal_id, digestIds(ids)]))
  const signed = new Map(
    (await findStanding(act, kode_kabkota, sql`true`)).map((one) => [one.batal_id, one.sidik]),
  )
  const none = digestIds([])
  return [...new Set([...stored.keys(), ...signed.keys()])]
    .filter((id) => (stored.get(id) ?? none) !== (signed.get(id) ?? none))
    .map((id) => `pembayaran: baris dari pembatalan ${id} diubah (${stored.get(id) ?? none})`)
}
