import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { uuidArray } from '../../platform/db/statements/by-ids.ts'
import { findReceives, type OwnList, type Receives } from '../../core/kepesertaan/receives.ts'
import { HUBUNGAN } from '../../core/penduduk/keluarga/keluarga.ts'
import { findPenerima, lastPayeeBirth } from '../../core/penduduk/penerima.ts'
import { FOR_PEOPLE } from '../../core/aturan/load-programs.ts'
import { isPaidByNik } from '../../core/aturan/paid-by-nik.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { isWithin } from '../../core/perkara/queue/queue-store.ts'
import { LACKS_NIK } from '../../records/padan/public.ts'

/** Somebody without a NIK, on whom their own or their family's payment may depend. */
export interface Unpaid {
  individu_id: string
  /** Aid is paid to them, whoever else in the family has a NIK. */
  isPayee: boolean
}

type Member = Record<'individu_id' | 'keluarga_id', string>

export async function findUnpaid(
  act: Act,
  kode_kabkota: string,
  lists: readonly OwnList[],
  only?: readonly string[],
): Promise<Unpaid[]> {
  const people = await findPeopleWithoutNik(act, kode_kabkota, only)
  const members = people.filter(({ mayBePayee }) => mayBePayee)
  return [
    ...(await keepAided(act, kode_kabkota, lists, members)),
    ...(await keepPaidThemselves(act, kode_kabkota, lists, people)),
  ]
}

async function keepAided(
  act: Act,
  kode_kabkota: string,
  lists: readonly OwnList[],
  members: readonly Member[],
): Promise<Unpaid[]> {
  if (members.length === 0) return []
  const keluargaIds = [...new Set(members.map((one) => one.keluarga_id))]
  const aid = (await findReceives(act, { kode_kabkota, keluargaIds, lists })).filter(
    ({ status }) => status === 'ikut',
  )
  const aided = new Set(aid.map((one) => one.keluarga_id))
  // an own list has chosen its payee by its own rules
  const recorded = new Set(aid.flatMap((one) => (one.penerima_id ? [] : (one.keluarga_id ?? []))))
  const payees = await findPenerima(act, [...recorded])
  const listed = new Set(aid.filter(({ program }) => isPaidByNik(program)).map((one) => one.penerima_id))
  return members
    .filter((one) => aided.has(one.keluarga_id))
    .map(({ individu_id, keluarga_id }) => ({
      individu_id,
      isPayee: listed.has(individu_id) || payees.get(keluarga_id)?.individu_id === individu_id,
    }))
}

/** A pupil is paid under his own NIK, whoever heads his family. */
async function keepPaidThemselves(
  act: Act,
  kode_kabkota: string,
  lists: readonly OwnList[],
  people: readonly Member[],
): Promise<Unpaid[]> {
  if (people.length === 0) return []
  const individuIds = people.map((one) => one.individu_id)
  const keluargaIds = [...new Set(people.map((one) => one.keluarga_id))]
  const aid: Receives[] = []
  for (const program of new Set(FOR_PEOPLE.filter(isPaidByNik)))
    aid.push(...(await findReceives(act, { kode_kabkota, program, individuIds, keluargaIds, lists })))
  return aid.flatMap(({ status, individu_id }) =>
    status === 'ikut' && individu_id ? [{ individu_id, isPayee: true }] : [],
  )
}

/** Most of them live with a head who has a NIK and is paid, so that their family's aid need not be read. */
async function findPeopleWithoutNik(
  { tx, now, actor }: Act,
  kode_kabkota: string,
  only: readonly string[] | undefined,
): Promise<(Member & { mayBePayee: boolean })[]> {
  const here = sql`kode_kabkota = ${kode_kabkota}`
  const isHead = sql`hubungan_keluarga = ${sql.lit(HUBUNGAN.kepala_keluarga)}`
  // An array of ids reads each page once. `not in` and `is true` make hash tables, where a join would expect ten rows and loop.
  const paidFamilies = (head: RawBuilder<unknown>): RawBuilder<unknown> =>
    sql`select keluarga_id from kepala where (individu_id in (select individu_id from dibayar where ${head})) is true`
  const { rows } = await sql<Member & { mayBePayee: boolean }>`
    with tanpa_nik as materialized (
      select i.individu_id from individu i
      where i.${here} and ${LACKS_NIK} and i.status_hidup = 'hidup' and i.digabung_ke is null
        and ${actor.desa === '' ? sql`true` : isWithin(actor.tugas, 'i')}
        ${only ? sql`and i.individu_id = any (${uuidArray(only)})` : sql``}),
    anggota as materialized (
      select individu_id, keluarga_id, hubungan_keluarga from anggota_keluarga
      where individu_id = any (array(select individu_id from tanpa_nik)) and ${here} and sampai is null),
    kepala as materialized (
      select individu_id, keluarga_id from anggota_keluarga
      where keluarga_id = any (array(select keluarga_id from anggota where (${isHead}) is not true))
        and ${here} and sampai is null and ${isHead}),
    dibayar as materialized (
      select individu_id, terdaftar_sejak from individu
      where individu_id = any (array(select individu_id from kepala)) and ${here}
        and nik_bi is not null and status_hidup = 'hidup' and protection_level = 'biasa'
        and tanggal_lahir <= ${lastPayeeBirth(periodeOf(now))}::date),
    sisa as materialized (
      select * from anggota where ${isHead} or keluarga_id not in (${paidFamilies(sql`terdaftar_sejak is not null`)})),
    terdaftar as materialized (
      select individu_id from individu
      where individu_id = any (array(select individu_id from sisa where (${isHead}) is not true))
        and ${here} and terdaftar_sejak is not null),
    mungkin as materialized (
      select individu_id from sisa
      where ${isHead} or keluarga_id not in (${paidFamilies(sql`terdaftar_sejak is null`)})
        or individu_id in (select individu_id from terdaftar))
    select individu_id, keluarga_id, individu_id in (select individu_id from mungkin) as "mayBePayee" from anggota
    union all
    select individu_id, individu_id, true from tanpa_nik where individu_id not in (select individu_id from anggota)`.execute(
    tx,
  )
  return rows
}
