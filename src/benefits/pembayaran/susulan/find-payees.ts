import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { type Member, type Belonging, transferPlace } from '../../../core/kepesertaan/hak/transfer.ts'
import { isListableSql } from '../../../core/penduduk/awaited.ts'
import type { ArrearsList, Payee, StoredArrear } from './susulan-store.ts'
import { type Balance, findBalances } from './balance.ts'
import { findUnpayable } from '../../../core/kepesertaan/payee/unpayable.ts'
import type { People } from '../../../core/kepesertaan/payee/dead-or-young.ts'
import { findGuardians } from '../../../core/kepesertaan/payee/guardians.ts'
import type { Kuasa } from '../../../core/kepesertaan/payee/kuasa.ts'
import { isForPupils } from '../pupils.ts'
import { withPlan } from '../../../platform/db/plans.ts'

/** A living person, with their family and village of today. */
interface Person extends Payee, Member {
  isSealed: boolean
  /** The move by which they have left the regency. */
  pindah_id: string | null
}

/** An arrear with the person whom a list would name for it today. */
export interface Payable extends Balance {
  payee: Person
  /** Who is paid for a child. */
  guardian?: Kuasa | null | undefined
}

/**
 * Those of a regency's arrears for which somebody lives. That is the payee in the place's newest entry. If they are gone,
 * a running place waits for its next round, and otherwise the arrear goes where `transferPlace` would take the place.
 */
export async function findPayees(act: Act, balances: readonly Balance[]): Promise<Payable[]> {
  const kode_kabkota = balances[0]?.kode_kabkota
  if (kode_kabkota === undefined) return []
  const named = await findLiving(
    act,
    kode_kabkota,
    balances.map(({ place }) => place.individu_id),
  )
  const isHere = ({ place }: Balance): boolean => named.get(place.individu_id)?.pindah_id === null
  const families = balances.flatMap((one) => (one.isPersonal || isHere(one) ? [] : one.place.keluarga_id))
  const { rows } = await sql<Belonging & { dari: string; sampai: string | null }>`
    select keluarga_id, individu_id, dari, sampai from anggota_keluarga
    where kode_kabkota = ${kode_kabkota} and keluarga_id = any (${families}::uuid[])`.execute(act.tx)
  const others = await findLiving(
    act,
    kode_kabkota,
    rows.map(({ individu_id }) => individu_id),
  )
  const byFamily = Map.groupBy(rows, ({ keluarga_id }) => keluarga_id)
  return balances.flatMap((one): Payable[] => {
    const { place } = one
    const first = named.get(place.individu_id)
    // not under a family that she has joined since, whose own payments would settle it
    if (first && isHere(one)) return [{ ...one, payee: { ...first, keluarga_id: place.keluarga_id } }]
    const members = (one.isPersonal ? [] : (byFamily.get(place.keluarga_id) ?? []))
      .filter(({ dari, sampai }) => dari <= dateOf(one.waktu) && (sampai === null || sampai >= one.periode))
      .flatMap(({ individu_id }) => others.get(individu_id) ?? [])
      .toSorted((a, b) => Number(a.isSealed) - Number(b.isSealed) || (b.umur ?? 0) - (a.umur ?? 0))
    const people = first ? [first, ...members] : members
    const heir = transferPlace(place, people)
    const payee = people.find(({ keluarga_id }) => keluarga_id === heir)
    return payee && (payee.pindah_id !== null || !place.berjalan) ? [{ ...one, payee }] : []
  })
}

/** By record; a merged one stands for the record that remains. */
async function findLiving(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Map<string, Person>> {
  if (ids.length === 0) return new Map()
  const query = sql<Person & { record_id: string }>`
    select r.individu_id as record_id, i.individu_id, coalesce(a.keluarga_id, i.individu_id) as keluarga_id, i.kode_desa,
      date_part('year', age(${dateOf(act.now)}::date, i.tanggal_lahir))::int as umur,
      i.protection_level = 'tersegel' as "isSealed", i.pindah_id
    from individu r
    join individu i on i.individu_id = coalesce(r.digabung_ke, r.individu_id) and i.kode_kabkota = r.kode_kabkota
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where r.kode_kabkota = ${kode_kabkota} and r.individu_id = any (${ids}::uuid[]) and i.dihapus_pada is null
      and (i.status_hidup = 'pindah' or ${isListableSql('i', { kode_kabkota })})`
  const { rows } = await withPlan(act, 'byKeys', () => query.execute(act.tx))
  return new Map(rows.map(({ record_id, ...person }) => [record_id, person]))
}

/** Those of a regency's arrears that a list may carry today. */
export async function findPayable(act: Act, arrears: readonly StoredArrear[]): Promise<Payable[]> {
  const open = (await findBalances(act, arrears)).filter(
    ({ outstanding, isDue }) => isDue && outstanding !== 0,
  )
  const payable: Payable[][] = []
  for (const [paysPupils, own] of Map.groupBy(await findPayees(act, open), (one) =>
    isForPupils(one.program),
  )) {
    const guardians = await findGuardians(act, payeesOf(paysPupils ? [] : own))
    const unpayable = await findUnpayable(act, { ...payeesOf(own), guardians })
    const paid = own.filter(({ payee }) => !unpayable.has(payee.individu_id))
    payable.push(paid.map((one) => ({ ...one, guardian: guardians.get(one.payee.individu_id) })))
  }
  return payable.flat()
}

export function payeesOf(arrears: readonly Payable[]): People {
  return {
    kode_kabkota: arrears[0]?.kode_kabkota ?? '',
    individuIds: arrears.map(({ payee }) => payee.individu_id),
  }
}

/** What has been the head's stays so, also when the seal is lifted. */
export function listOf({ payee, guardian, keluar }: Payable): ArrearsList {
  const isSealed = payee.isSealed || guardian?.byFamily === 'hidden'
  return isSealed || keluar?.lewat === 'susulan_dilindungi' ? 'susulan_dilindungi' : 'susulan'
}
