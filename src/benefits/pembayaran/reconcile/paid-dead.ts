import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import type { Death } from '../../../core/kepesertaan/payee/deaths.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { PayeeDeath } from '../gone/date-first-reports.ts'
import type { StoredReport } from '../laporan/stored-reports.ts'
import type { Claim } from '../susulan/claims.ts'
import type { Book } from './book.ts'
import type { Evidence } from './find-findings.ts'
import type { Place } from './find-places.ts'
import type { PeriodReport } from './line.ts'
import { meansFailed } from '../meaning/meaning.ts'

/** Whom the orders of a place with arrears name. */
export interface OrderedPayees {
  /** Of the period's own list, if that had the place. */
  first: string | undefined
  /** `most`: the largest payment that can be about it. */
  arrears: { individu_id: string; waktu: Date; most: number }[]
}

export interface FamilyMember {
  individu_id: string
  sampai: string | null
}

export function listOrderedPayees(claims: readonly Claim[]): OrderedPayees | undefined {
  if (claims.every(({ keluar }) => !keluar)) return undefined
  const topUps = sumBy(claims, ({ tambahan, owed }) => (tambahan ? (owed ?? Infinity) : 0))
  const arrears = claims.flatMap(({ keluar, tambahan }) => {
    if (!keluar) return []
    return {
      individu_id: keluar.individu_id,
      waktu: new Date(keluar.waktu),
      most: tambahan ? topUps : Infinity,
    }
  })
  return {
    first: claims.find(({ isLine, sebab, tambahan }) => isLine || (sebab === 'gagal' && !tambahan))
      ?.individu_id,
    arrears: arrears.toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime()),
  }
}

/** A row with a family's reference names nobody, so it is about the payee of the last order before it. */
export function findReportsPayee(
  { ordered, individu_id }: Place,
  { of, jumlah }: PeriodReport,
): string | null {
  if (of.disebut_id || !ordered) return of.disebut_id ?? individu_id
  const arrear = ordered.arrears.findLast(
    ({ waktu, most }) =>
      waktu <= of.waktu &&
      (of.tanggal_ragu === 'kosong' || dateOf(waktu) <= of.tanggal) &&
      (jumlah ?? 0) <= most,
  )
  return arrear?.individu_id ?? ordered.first ?? individu_id
}

/** Gives their members to the families whose payment names a collector or a replacement. */
export async function addFamilyMembers(
  { tx }: Act,
  { scheme }: Book,
  all: readonly Pick<Evidence, 'place' | 'reports'>[],
): Promise<void> {
  const places = all.flatMap(({ place, reports }) =>
    reports.some(({ of }) => of.pengambil_id || of.ditandai === 'pengganti') ? place : [],
  )
  if (scheme.isPersonal || places.length === 0) return
  const { rows } = await sql<FamilyMember & { keluarga_id: string }>`
    select keluarga_id, individu_id, sampai from anggota_keluarga
    where kode_kabkota = ${scheme.kode_kabkota}
      and keluarga_id = any (${places.flatMap(({ keluarga_id }) => keluarga_id ?? [])}::uuid[])`.execute(tx)
  const byFamily = Map.groupBy(rows, ({ keluarga_id }) => keluarga_id)
  for (const place of places) place.members = byFamily.get(place.keluarga_id ?? '')
}

/** The death of whom a report names, unless a living member of the family has collected the family's aid. */
export function findPayeesDeath({ place, deaths }: Evidence, report: PeriodReport): PayeeDeath | undefined {
  const { pengambil_id, tanggal } = report.of
  const heir = place.members?.find(
    ({ individu_id, sampai }) => individu_id === pengambil_id && tanggal <= (sampai ?? tanggal),
  )
  const death = deaths.get(findReportsPayee(place, report) ?? '')
  return death && heir ? deaths.get(heir.individu_id) : death
}

/** A payment without a day is surely after a death only if that came before its period and its list. */
export function isAfterDeath({ period }: Place, of: StoredReport, { tanggal }: Death): boolean {
  if (of.tanggal_ragu !== 'kosong') return tanggal < of.tanggal
  return tanggal < `${period.periode}-01` && tanggal < dateOf(period.opened)
}

/** The payments to somebody who had died, each with the rupiah that have not come back. */
export function listPaidToDead(evidence: Evidence): PeriodReport[] {
  const paid: PeriodReport[] = []
  for (const report of evidence.deaths.size > 0 ? evidence.reports : []) {
    const { of, jumlah } = report
    const death = findPayeesDeath(evidence, report)
    if (!death) continue
    if (of.keadaan === 'dibayar' && isAfterDeath(evidence.place, of, death)) paid.push({ of, jumlah })
    let back = meansFailed(of) ? (jumlah ?? paid.at(-1)?.jumlah ?? 0) : 0
    for (const payment of back > 0 ? paid.toReversed() : []) {
      const taken = Math.min(back, payment.jumlah ?? 0)
      payment.jumlah = (payment.jumlah ?? 0) - taken
      back -= taken
    }
  }
  return paid.filter(({ jumlah }) => jumlah !== 0)
}

/** A replacement is an heir where her own family has a place, and had lost a member by then. */
export function isPaidToHeir({ place, deaths }: Evidence, { of }: PeriodReport): boolean {
  if (place.source === 'laporan') return false
  const day = of.tanggal_ragu === 'kosong' ? dateOf(of.waktu) : of.tanggal
  return (place.members ?? []).some(({ individu_id }) => {
    const death = deaths.get(individu_id)
    return death !== undefined && death.tanggal <= day
  })
}
