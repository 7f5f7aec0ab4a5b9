import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { createSign, type Sign } from '../../../platform/audit/ledger.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { maxBy } from '../../../platform/lib/sum.ts'
import { findDeaths } from '../../../core/kepesertaan/payee/deaths.ts'
import { findMemberships } from '../../penetapan/public.ts'

/** Why what is unpaid of a place's period is no longer owed. */
export interface WriteOffCause {
  /** Two officers' row of `pembayaran_putusan`, or else the last death of a family. */
  waktu: Date
  /** Null: nobody of the family is left. */
  answer: WriteOffAnswer | null
  /** YYYY-MM-DD: when the last of them died. */
  diedOn?: string | undefined
}

interface WriteOffAnswer {
  temuan_id: string
  /** `gagal`: only what was reported failed or returned. `kurang`: all that was unpaid. */
  jenis: string
  /** When the first officer sent it. */
  sampai: Date
}

/** In rupiah; 0 where the amount is unknown. */
export interface WriteOff extends WriteOffCause {
  jumlah: number
  /** The part that was reported as paid afterwards, and so is an excess. */
  paidSince: number
  /** It went to a payer, who has not reported it failed or returned. */
  isUnreturned: boolean
}

/** A place's period with something unpaid. */
export interface UnpaidPlace {
  /** The period's first month. */
  periode: string
  /** The place, and its holder: an answer names the holder while no list has the place. */
  keys: readonly string[]
  payees: readonly string[]
  families: readonly string[]
}

interface Ledger {
  kode_kabkota: string
  program: string
}

export function signWriteOff(sign: Sign, program: string, periode: string, key: string): string {
  return sign('gugur', program, periode, key)
}

export async function hasDecidedWriteOffs(
  { tx }: Act,
  { kode_kabkota, program, periode }: Ledger & { periode: string },
): Promise<boolean> {
  const { rows } = await sql`select periode from pembayaran_putusan
    where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode} and hasil = 'gugur' limit 1`.execute(
    tx,
  )
  return rows.length > 0
}

/** Two officers' standing answers that these are no longer owed. In `SCOPE.reconciliation`. */
export async function findDecidedWriteOffs<T extends Pick<UnpaidPlace, 'periode' | 'keys'>>(
  act: Act,
  { kode_kabkota, program }: Ledger,
  places: readonly T[],
): Promise<Map<T, WriteOffCause>> {
  const { rows } = await sql<WriteOffAnswer & { periode: string; hasil: string; waktu: Date }>`
    select temuan_id, jenis, sampai, periode, hasil, waktu from pembayaran_putusan
    where kode_kabkota = ${kode_kabkota} and program = ${program} and hasil in ('gugur', 'dibuka')
      and temuan_id is not null and periode = any (${[...new Set(places.map(({ periode }) => periode))]}::text[])
    order by waktu, jenis`.execute(act.tx)
  const periods = new Set(rows.map(({ periode }) => periode))
  const answers = Map.groupBy(rows, ({ temuan_id }) => temuan_id)
  const sign = createSign(act.keystore)
  const found = new Map<T, WriteOffCause>()
  for (const place of places.filter(({ periode }) => periods.has(periode)))
    for (const key of place.keys) {
      const own = answers.get(signWriteOff(sign, program, place.periode, key)) ?? []
      // a reopening names no write-off, and undoes all that are not newer
      const reopened = own.findLast(({ hasil }) => hasil === 'dibuka')?.waktu
      const answer = own.findLast(({ hasil, waktu }) => hasil === 'gugur' && !(reopened && waktu <= reopened))
      if (answer) found.set(place, { waktu: answer.waktu, answer })
    }
  return found
}

/**
 * Those of which everybody is dead by two sources: the payee, and whoever has been in the family since the period began. Nothing
 * is stored, so a death that is taken back owes the money again. In `SCOPE.reconciliation`, which sees a sealed survivor.
 * A sealing must look like a move, so whoever has left counts as a survivor too, unless every reader can see where they live.
 * `isLocal`: a village reads the result, and sees nobody elsewhere.
 */
export async function findDiedOut<T extends UnpaidPlace>(
  act: Act,
  { kode_kabkota, isLocal }: { kode_kabkota: string; isLocal: boolean },
  places: readonly T[],
): Promise<Map<T, WriteOffCause>> {
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu where kode_kabkota = ${kode_kabkota}
      and individu_id = any (${uuidArray(new Set(places.flatMap(({ payees }) => payees)))})
      and (status_hidup = 'meninggal' or digabung_ke is not null)`.execute(act.tx)
  const doubted = new Set(rows.map(({ individu_id }) => individu_id))
  const bereaved = places.filter(({ payees }) => payees.every((id) => doubted.has(id)))
  const found = new Map<T, WriteOffCause>()
  if (bereaved.length === 0) return found
  const all = await findMemberships(act, kode_kabkota, [...new Set(bereaved.flatMap((one) => one.families))])
  const members = Map.groupBy(all, ({ id }) => id)
  const individuIds = [...new Set([...doubted, ...all.map(({ individu_id }) => individu_id)])]
  const deaths = await findDeaths(act, { kode_kabkota, individuIds })
  const visible = await findOpenResidents(act, kode_kabkota, isLocal ? [] : individuIds)
  for (const place of bereaved) {
    const kin = place.families
      .flatMap((id) => members.get(id) ?? [])
      .filter(
        ({ individu_id, sampai }) => !sampai || sampai >= `${place.periode}-01` || !visible.has(individu_id),
      )
    const people = [...place.payees, ...kin.map(({ individu_id }) => individu_id)]
    if (people.length === 0 || people.some((id) => !deaths.has(id))) continue
    const waktu = new Date(maxBy(people, (id) => deaths.get(id)?.waktu.getTime() ?? 0))
    const diedOn = people
      .flatMap((id) => deaths.get(id)?.tanggal ?? [])
      .toSorted()
      .at(-1)
    found.set(place, { waktu, answer: null, diedOn })
  }
  return found
}

async function findOpenResidents(
  { tx }: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Set<string>> {
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu where kode_kabkota = ${kode_kabkota} and individu_id = any (${uuidArray(ids)})
      and status_hidup = 'hidup' and protection_level = 'biasa'`.execute(tx)
  return new Set(rows.map(({ individu_id }) => individu_id))
}
