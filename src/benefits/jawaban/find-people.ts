import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { arrayOf } from '../../platform/db/insert-rows.ts'

/** Somebody in the register, as far as a row of an answer needs it. */
export interface Found {
  individu_id: string
  /** The family of today, or the last one: a list goes on naming a head who has died. */
  keluarga_id: string | null
  digabung_ke: string | null
  kode_desa: string
  /** Null for a sealed person. */
  nama_lengkap: string | null
  terdaftar_sejak: string | null
  isAlive: boolean
}

const FOUND = sql`i.individu_id, i.digabung_ke, i.kode_desa, i.nama_lengkap, i.terdaftar_sejak,
  i.status_hidup = 'hidup' as "isAlive"`
const LAST_FAMILY = sql`(select a.keluarga_id from anggota_keluarga a
  where a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota order by a.dari desc limit 1) as keluarga_id`

/** The records that have each of these NIKs. */
export async function findByNik(
  act: Act,
  kode_kabkota: string,
  nikList: readonly string[],
): Promise<Map<string, Found[]>> {
  const { hashes, numberOf } = hashAll(act, 'nik', nikList)
  const { rows } = await sql<Found & { hash: string }>`
    select encode(i.nik_bi, 'hex') as hash, ${FOUND}, ${LAST_FAMILY} from individu i
    where i.nik_bi = any (${hashes}) and i.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  return Map.groupBy(rows, ({ hash }) => numberOf.get(hash) ?? '')
}

/** The families that have each of these cards. */
export async function findByCard(
  act: Act,
  kode_kabkota: string,
  cards: readonly string[],
): Promise<Map<string, { keluarga_id: string }[]>> {
  if (cards.length === 0) return new Map()
  const { hashes, numberOf } = hashAll(act, 'no_kk', cards)
  const { rows } = await sql<{ hash: string; keluarga_id: string }>`
    select encode(no_kk_bi, 'hex') as hash, keluarga_id from keluarga
    where no_kk_bi = any (${hashes}) and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  return Map.groupBy(rows, ({ hash }) => numberOf.get(hash) ?? '')
}

function hashAll({ keystore }: Act, field: 'nik' | 'no_kk', numbers: readonly string[]) {
  const numberOf = new Map<string, string>()
  const hashes: Buffer[] = []
  for (const number of new Set(numbers))
    for (const hash of keystore.blindIndexes(field, number)) {
      hashes.push(hash)
      numberOf.set(hash.toString('hex'), number)
    }
  return { hashes: arrayOf('bytea', hashes), numberOf }
}

export async function findById(act: Act, kode_kabkota: string, ids: readonly string[]): Promise<Found[]> {
  const { rows } = await sql<Found>`select ${FOUND}, ${LAST_FAMILY} from individu i
    where i.individu_id = any (${ids}::uuid[]) and i.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  return rows
}

/** For each record that was merged into another one: the record that the person has now. */
export async function findMerged(act: Act, kode_kabkota: string): Promise<ReadonlyMap<string, Found>> {
  const { rows } = await sql<{ individu_id: string; digabung_ke: string }>`
    select individu_id, digabung_ke from individu where digabung_ke is not null and kode_kabkota = ${kode_kabkota}`.execute(
    act.tx,
  )
  const targets = await findById(
    act,
    kode_kabkota,
    rows.map(({ digabung_ke }) => digabung_ke),
  )
  const byId = new Map(targets.map((one) => [one.individu_id, one]))
  return new Map(
    rows.flatMap(({ individu_id, digabung_ke }) => {
      let now = byId.get(digabung_ke)
      for (let steps = 0; now?.digabung_ke && steps < rows.length; steps += 1) now = byId.get(now.digabung_ke)
      return now ? [[individu_id, now]] : []
    }),
  )
}

/** A living member of a unit, with what protects them from a stop and what makes them vulnerable. */
export interface Member extends Found {
  unit_id: string
  nama_norm: string | null
  tanggal_lahir: string | null
  hasNik: boolean
  isSealed: boolean
  isAdult: boolean
  lansia: boolean
  anak: boolean
  rentan: Buffer | null
}

const MEMBER: RawBuilder<unknown> = sql`${FOUND}, a.keluarga_id, i.nama_norm, i.tanggal_lahir, i.nik_bi is not null as "hasNik",
  i.protection_level = 'tersegel' as "isSealed",
  coalesce(i.tanggal_lahir <= jam() - interval '17 years', true) as "isAdult",
  coalesce(i.tanggal_lahir <= jam() - interval '70 years', false) as lansia,
  coalesce(i.tanggal_lahir > jam() - interval '6 years', false) as anak,
  uuid_send(i.individu_id) || i.rentan_enc as rentan`

/** The living people of these families, the head first; or each of these people alone. */
export async function findMembers(
  act: Act,
  { kode_kabkota, isFamily }: { kode_kabkota: string; isFamily: boolean },
  units: readonly string[],
): Promise<Map<string, Member[]>> {
  if (units.length === 0) return new Map()
  const unit = isFamily ? sql`a.keluarga_id` : sql`i.individu_id`
  const { rows } = await sql<Member>`
    select ${unit} as unit_id, ${MEMBER} from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where ${unit} = any (${units}::uuid[]) and i.kode_kabkota = ${kode_kabkota} and i.status_hidup = 'hidup'
      and i.digabung_ke is null
    order by a.hubungan_keluarga, i.tanggal_lahir, i.individu_id`.execute(act.tx)
  return Map.groupBy(rows, ({ unit_id }) => unit_id)
}
