import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { addPeriode } from '../../../core/periode/wib.ts'
import type { Owed } from '../../../core/kepesertaan/hak/arrears.ts'
import type { Cut } from '../../../core/kepesertaan/hak/entries.ts'
import { listMonths } from '../../../core/aturan/owed-months.ts'
import { findBalances } from './balance.ts'
import type { KodeKeadaan } from '../keadaan.ts'
import type { Claim } from './claims.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { IS_WAITING_FAILURE, meansCalledPaid } from '../meaning/meaning.ts'
import type { StoredReport } from '../laporan/stored-reports.ts'

/** A month whose payment, or a part of it, was reported failed or returned, as it would be owed again. */
export interface Failure extends Owed {
  /** The first month that the report names. */
  dari: string
  reportIds: string[]
  /** When its report was stored. */
  sejak: Date
  /** Whether the money came back, or its transfer failed. */
  keadaan: KodeKeadaan
  /** Rupiah that did not arrive, if known. */
  jumlah: number | null
  /** A later report that calls it paid, and does not count. */
  calledPaid: StoredReport | undefined
}

/** The waiting reports about the same months of a programme. */
interface Reported extends Cut {
  months: number
  ids: string[]
  holders: string[]
  /** In the order of `ids`. */
  times: Date[]
  states: string[]
}

/** What the reports `p` leave to `decideSusulan`: lines and arrears that no later report calls paid. `withWrittenOff`: also those that need no decision. */
export async function findFailures(
  act: Act,
  which: RawBuilder<unknown> = sql`true`,
  withWrittenOff = false,
): Promise<Failure[]> {
  const { rows } = await sql<Reported>`
    select kode_kabkota, program, periode, coalesce(jumlah_bulan, 1) as months, array_agg(pembayaran_id::text) as ids,
      array_agg(coalesce(individu_id, keluarga_id)::text) as holders, array_agg(waktu) as times, array_agg(coalesce(arti, keadaan)) as states
    from pembayaran p
    where kode_kabkota = any (${act.actor.kabkota.split(',')}::text[]) and ${IS_WAITING_FAILURE} and ${which}
    group by 1, 2, 3, 4 order by 3, 2, 1, 4`.execute(act.tx)
  const failures: Failure[] = []
  for (const reported of rows) {
    const places = new Map(reported.ids.map((id, at) => [id, at]))
    const months = listMonths(reported.periode, addPeriode(reported.periode, reported.months))
    for (const { claims } of await findBalances(act, { ...reported, ids: reported.holders, months }))
      for (const claim of claims) {
        const failure = (withWrittenOff && claim.writeOff?.failure) || claim.failure
        const at = failure?.waiting.flatMap((id) => places.get(id) ?? []).at(-1) ?? -1
        const [sejak, keadaan] = [reported.times[at], reported.states[at]]
        if (failure && sejak && keadaan && hasGoneOut(claim))
          failures.push({
            ...oweAgain(claim, failure, claims),
            dari: reported.periode,
            sejak,
            keadaan: keadaan === 'dikembalikan' ? keadaan : 'gagal_omspan',
            calledPaid: findCalledPaid(claim, failure.waiting),
          })
      }
  }
  return failures
}

function findCalledPaid({ reports, shares }: Claim, waiting: readonly string[]): StoredReport | undefined {
  const failed = shares.findLast(({ ids }) => ids.some((id) => waiting.includes(id)))?.of
  if (!failed) return undefined
  return reports
    .get(failed.pemilik_id)
    ?.findLast(
      (one) => meansCalledPaid(one) && one.periode === failed.periode && one.tanggal >= failed.tanggal,
    )
}

export function hasGoneOut({ isLine, keluar }: Claim): boolean {
  return Boolean(isLine ?? keluar?.berkas_id) || keluar?.lewat === 'dibayar'
}

/** A month that failed as a whole is replaced. Otherwise only what failed is owed again, on top: the rest may have arrived. */
export function oweAgain(
  claim: Claim,
  { jumlah, isWhole, waiting }: NonNullable<Claim['failure']>,
  others: readonly Claim[],
): Omit<Failure, 'dari' | 'sejak' | 'keadaan' | 'calledPaid'> {
  const { keluarga_id, individu_id } = claim.keluar ?? claim
  const again = { ...claim, keluarga_id, individu_id, jumlah, reportIds: waiting }
  const dasar_id = uuidFrom(claim.susulan_id, ...waiting)
  const isShared = others.some((one) => one !== claim && one.periode === claim.periode && !one.tambahan)
  if (!isWhole || claim.tambahan || isShared)
    return { ...again, sebab: 'gagal', tambahan: true, nilai: jumlah && jumlah * claim.months, dasar_id }
  return claim.isLine ? { ...again, dasar_id } : { ...again, sebab: 'ulang', dasar_id: claim.susulan_id }
}
