import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { addPeriode, readPeriode } from '../../../core/periode/wib.ts'
import { worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import { type Cut, holderOf, newestEntriesSql } from '../../../core/kepesertaan/hak/entries.ts'
import type { Program } from '../../program/program.ts'
import { FOR_PEOPLE } from '../../program/load-programs.ts'
import { readPrograms } from '../../program/published-store.ts'
import { listMonths, MONTHS_IN, listPeriod } from '../../penetapan/owed-months.ts'
import { FAILED } from '../keadaan.ts'
import type { Payee } from './susulan-store.ts'
import { findPeriodStates } from './whole-period.ts'
import { type Priced, type Report, type Settled, settle, isAbout, isSince } from './settle.ts'
import { findHistories, pricePeriod } from '../../penetapan/period-price.ts'
import { sumBy } from '../../../platform/lib/sum.ts'

/** A month that a place is owed, with what was reported about its payment. */
export interface Claim extends Priced, Settled {
  isPersonal: boolean
  /** Its newest entry in the ledger. */
  place: Payee & { berjalan: boolean }
  /** False while a month's own list may still pay it. */
  isDue: boolean
  /** How many months the amounts of its programme's lists are for. */
  months: number
  /** Of a part that is issued again: rupiah of the whole month, if known. */
  whole: number | null
  /** Reported as paid to its holder for its month, and due to none of the claims that were asked for. */
  surplus: number
}

type Unsettled = Omit<Claim, keyof Settled | 'surplus'>

/** Of one regency. Top-ups take their reports first, and the lists' own lines last. */
export async function settleClaims(act: Act, asked: readonly Omit<Priced, 'owed'>[]): Promise<Claim[]> {
  const kode_kabkota = asked[0]?.kode_kabkota ?? ''
  const rules = new Map<string, Program[]>()
  for (const periode of new Set(asked.map((one) => one.periode)))
    rules.set(periode, await readPrograms(act, periode))
  const claims: Claim[][] = []
  for (const [program, own] of Map.groupBy(asked, (one) => one.program)) {
    const isPersonal = FOR_PEOPLE.includes(program)
    const cut = { kode_kabkota, program, periode: '9999-12' }
    const ids = own.map((one) => one.tempat_id)
    const { rows } = await newestEntriesSql(cut, ids).execute(act.tx)
    const places = new Map(rows.map((row) => [row.tempat_id, row]))
    const states = await findPeriodStates(act, cut, own)
    const histories = await findHistories(act, cut, own.filter(isReissuedPart))
    const priced = own.map((one): Unsettled => {
      const rule = rules.get(one.periode)?.find((each) => each.program === program)
      const rate = rule?.komponen.length === 0 ? rule.file.jumlah : undefined
      const months = MONTHS_IN[rate?.per ?? 'tahun']
      const state = states.get(one.susulan_id)
      const nilai = state === 'paid' ? 0 : (worthOf(act, one) ?? rate?.nilai)
      const owed = nilai === undefined ? null : shareOf(nilai, months, one.periode)
      const place = places.get(one.tempat_id) ?? { ...one, berjalan: false }
      const history = histories.get(one.tempat_id) ?? []
      const price =
        isReissuedPart(one) && (pricePeriod(act, history, listPeriod(program, one.periode)) ?? rate?.nilai)
      const whole = price ? shareOf(price, months, one.periode) : null
      return { ...one, isPersonal, place, months, owed, whole, isDue: state !== 'open' }
    })
    claims.push(shareReports(priced, await findReports(act, cut, priced)))
  }
  return claims.flat()
}

function shareReports(claims: readonly Unsettled[], reports: readonly Report[]): Claim[] {
  const byKey = Map.groupBy(reports, ({ pemilik_id, periode }) => `${pemilik_id} ${periode}`)
  const reportsOf = (claim: Unsettled): Report[] =>
    holdersOf(claim)
      .flatMap((id) => byKey.get(`${id} ${claim.periode}`) ?? [])
      .toSorted((a, b) => a.tanggal.localeCompare(b.tanggal) || a.waktu.getTime() - b.waktu.getTime())
  const inTurn = [
    ...claims.filter((one) => one.tambahan).toReversed(),
    ...claims.filter((one) => !one.tambahan && !one.isLine),
    ...claims.filter((one) => one.isLine),
  ]
  // a failure without an amount is about all that went out last
  const lastOut = new Map<Report, string | undefined>()
  const settled = inTurn.map((claim) => {
    const { berkas_id } = claim.keluar ?? {}
    const own = withoutRest(claim, reportsOf(claim)).filter(
      (one) => !lastOut.has(one) || lastOut.get(one) === berkas_id,
    )
    for (const one of own)
      if (berkas_id && one.jumlah === null && isSince(claim, one) && isAbout(claim, one))
        lastOut.set(one, berkas_id)
    return { ...claim, ...settle(claim, own), surplus: 0 }
  })
  for (const claim of settled.toReversed())
    for (const report of reportsOf(claim).filter((one) => one.keadaan === 'dibayar' && isAbout(claim, one))) {
      claim.surplus += report.left
      report.left = 0
    }
  return settled.toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime())
}

function isReissuedPart({ tambahan, sebab }: Omit<Priced, 'owed'>): boolean {
  return tambahan && sebab === 'gagal'
}

/** A payment that completes what never failed is about that, also when the reissued part is just as large. */
function withoutRest({ whole, owed }: Unsettled, reports: Report[]): Report[] {
  if (whole === null || owed === null) return reports
  return reports.filter((report, at) => {
    const sumUntil = (keadaan: Report['keadaan']): number =>
      sumBy(reports.slice(0, at + 1), (one) => (one.keadaan === keadaan && one.jumlah) || 0)
    const unreported = whole - Math.max(owed, sumUntil('dikembalikan')) - sumUntil('dibayar')
    // a month's share of a quarter is rounded
    return report.keadaan !== 'dibayar' || Math.abs(unreported) > 1
  })
}

function holdersOf(claim: Unsettled): string[] {
  const terms = [claim, claim.keluar ?? claim]
  return [...new Set(terms.flatMap((one) => [holderOf(claim.isPersonal, one), one.individu_id]))]
}

/** Month by month. One that names no number of months speaks of the whole quarter or year, unless it is about an arrear. */
async function findReports(
  { tx }: Act,
  { kode_kabkota, program }: Cut,
  claims: readonly Unsettled[],
): Promise<Report[]> {
  const held = Map.groupBy(
    claims.flatMap((claim) => holdersOf(claim).map((id) => ({ id, claim }))),
    ({ id }) => id,
  )
  const ids = [...held.keys()]
  const { rows } = await sql<Report & { months: number | null }>`
    select coalesce(individu_id, keluarga_id) as pemilik_id, periode, keadaan, jumlah, tanggal, min(waktu) as waktu,
      max(jumlah_bulan) as months, array_agg(pembayaran_id::text order by pembayaran_id) as ids,
      coalesce(max(nullif(putusan_susulan, 'menunggu')), max(putusan_susulan)) as putusan
    from pembayaran where kode_kabkota = ${kode_kabkota} and program = ${program}
      and keadaan = any (${['dibayar', ...FAILED]}::text[])
      and (individu_id = any (${ids}::uuid[]) or keluarga_id = any (${ids}::uuid[]))
    group by 1, 2, 3, 4, 5 order by 3`.execute(tx)
  return rows.flatMap((row) => {
    const period = row.months === null ? listPeriod(program, row.periode) : []
    const near = (held.get(row.pemilik_id) ?? [])
      .map(({ claim }) => claim)
      .filter((one) => period.includes(one.periode) && one.owed !== 0 && isAbout(one, row))
    const isOfLine = (one: Priced): boolean => one.sebab === 'gagal' && !one.tambahan && !isSince(one, row)
    const isSpread = near.some(isOfLine) && near.every((one) => one.periode !== row.periode || isOfLine(one))
    const months = isSpread ? period : listMonths(row.periode, addPeriode(row.periode, row.months ?? 1))
    return months.map((periode) => {
      const jumlah = row.jumlah === null ? null : shareOf(row.jumlah, months.length, periode)
      return { ...row, periode, jumlah, left: jumlah ?? Infinity }
    })
  })
}

/** Rounded so that the months add up to the amount. */
function shareOf(amount: number, months: number, periode: string): number {
  const { tahun, bulan } = readPeriode(periode)
  const before = (tahun * MONTHS_IN.tahun + bulan - 1) % months
  return Math.round((amount * (before + 1)) / months) - Math.round((amount * before) / months)
}
