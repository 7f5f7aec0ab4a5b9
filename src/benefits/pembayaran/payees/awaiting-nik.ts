import { sql } from 'kysely'
import { isPaidByNik } from '../../../core/aturan/paid-by-nik.ts'
import { findGuardians } from '../../../core/kepesertaan/payee/guardians.ts'
import { findKuasa } from '../../../core/kepesertaan/payee/kuasa.ts'
import { findReceives, type Receives } from '../../../core/kepesertaan/receives.ts'
import { findApparentPenerima } from '../../../core/penduduk/penerima.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { Aid } from '../../penetapan/public.ts'
import { isForPupils } from './pupils.ts'

interface Reader {
  kode_kabkota: string
  isSealed: boolean
}

/**
 * Those of a household's programmes that are granted to somebody who collects without a NIK. Their rows still go out, because a payer
 * may pay by `acuan`; where it has just done so, nothing waits. The head pays sealed people by hand.
 */
export async function findAwaitingNik(
  act: Act,
  { kode_kabkota, isSealed }: Reader,
  list: readonly Aid[],
): Promise<Set<string>> {
  const awaiting = new Set<string>()
  const paid = list.filter(({ isReceiving, program }) => isReceiving && isPaidByNik(program.program))
  if (isSealed || paid.length === 0) return awaiting
  const ids = [...new Set(paid.flatMap(({ whose }) => whose))]
  const lacking = await findMembersWithoutNik(act, kode_kabkota, ids)
  if (lacking.size === 0) return awaiting
  for (const place of await findReceives(act, { kode_kabkota, keluargaIds: ids, individuIds: ids })) {
    const holder_id = place.individu_id ?? place.keluarga_id ?? ''
    const aid = paid.find(({ program }) => program.program === place.program)
    if (place.status !== 'ikut' || !aid?.whose.includes(holder_id)) continue
    const payee_id = await findPayeeOfPlace(act, place)
    if (!payee_id || !lacking.has(await findCollector(act, kode_kabkota, place, payee_id))) continue
    if (!(await wasLastPaid(act, kode_kabkota, place, payee_id))) awaiting.add(place.program)
  }
  return awaiting
}

/** Among these people, and the members of these families. */
async function findMembersWithoutNik(
  { tx }: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Set<string>> {
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu
    where kode_kabkota = ${kode_kabkota} and nik_bi is null and status_hidup = 'hidup' and protection_level = 'biasa'
      and digabung_ke is null and individu_id = any (array(select unnest(${ids}::uuid[]) union all
        select individu_id from anggota_keluarga
        where keluarga_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota} and sampai is null))`.execute(
    tx,
  )
  return new Set(rows.map(({ individu_id }) => individu_id))
}

async function findPayeeOfPlace(act: Act, place: Receives): Promise<string | undefined> {
  const named = place.penerima_id ?? place.individu_id
  if (named || !place.keluarga_id) return named ?? undefined
  return (await findApparentPenerima(act, [place.keluarga_id])).get(place.keluarga_id)?.individu_id
}

/** The guardian or collector, or else the payee. A sealed guardian counts as none. */
async function findCollector(
  act: Act,
  kode_kabkota: string,
  { program }: Receives,
  payee_id: string,
): Promise<string> {
  const people = { kode_kabkota, individuIds: [payee_id] }
  const guardian = isForPupils(program) ? null : (await findGuardians(act, people)).get(payee_id)
  const kuasa = guardian?.byFamily === 'plain' ? guardian : (await findKuasa(act, people)).get(payee_id)
  return kuasa?.wakil?.individu_id ?? payee_id
}

/** The place's newest report is a payment to this payee, or by the family's reference. One to an earlier payee proves nothing. */
async function wasLastPaid(
  { tx }: Act,
  kode_kabkota: string,
  { program, individu_id, keluarga_id }: Receives,
  payee_id: string,
): Promise<boolean> {
  const holder = individu_id ? sql`individu_id = ${individu_id}` : sql`keluarga_id = ${keluarga_id}`
  const { rows } = await sql<{ keadaan: string; disebut_id: string | null }>`
    select keadaan, disebut_id from pembayaran
    where kode_kabkota = ${kode_kabkota} and program = ${program} and ${holder}
    order by tanggal desc, waktu desc, pembayaran_id limit 1`.execute(tx)
  const [newest] = rows
  return newest?.keadaan === 'dibayar' && (newest.disebut_id ?? payee_id) === payee_id
}
