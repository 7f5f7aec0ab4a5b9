import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { addPeriode, readPeriode } from '../../../core/periode/wib.ts'
import { worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import { type Cut, holderOf, newestEntriesSql } from '../../../core/kepesertaan/hak/entries.ts'
import type { Program } from '../../program/program.ts'
import { SERVED } from '../../program/load-programs.ts'
import { readPrograms } from '../../program/published-store.ts'
import { listMonths, MONTHS_IN, listPeriod } from '../../penetapan/owed-months.ts'
import { type KodeKeadaan, FAILED } from '../keadaan.ts'
import type { Payee, StoredArrear } from './susulan-store.ts'
import { findPeriodStates } from './whole-period.ts'

/** One month of one place, in rupiah: owed = paid + outstanding. Null: nobody here knows the amount. */
export interface Balance extends StoredArrear {
  isPersonal: boolean
  /** Its newest entry in the ledger. */
  place: Payee & { berjalan: boolean }
  owed: number | null
  /** False while a month's own list may still pay it. */
  isDue: boolean
  /** Reported as paid, and not returned since. */
  paid: number
  outstanding: number | null
  /** After it had left, the last report says that none of it arrived. */
  hasFailed: boolean
  /** The last report, if it says so, whenever it came. */
  failure: Report | undefined
}

/** One month's part of a payment report. */
interface Report {
  pemilik_id: string
  keadaan: KodeKeadaan
  jumlah: number | null
  tanggal: string
  waktu: Date
  periode: string
  /** It names no number of months, so about a month's own line it speaks of the whole quarter or year. */
  isOpenEnded: boolean
  /** Those of its rows that wait for the head. */
  waiting: string[] | null
  /** The head says that what failed was paid in another way. */
  isMadeGood: boolean | null
  /** What no other arrear has taken of it. */
  left: number
}

/** The balances of arrears of one regency. A reported rupiah settles one arrear, of its own holder and month. */
export async function findBalances(act: Act, arrears: readonly StoredArrear[]): Promise<Balance[]> {
  const kode_kabkota = arrears[0]?.kode_kabkota
  if (kode_kabkota === undefined) return []
  const rules = new Map<string, Program[]>()
  for (const periode of new Set(arrears.map((one) => one.periode)))
    rules.set(periode, await readPrograms(act, periode))
  const balances: Balance[] = []
  for (const [program, own] of Map.groupBy(arrears, (one) => one.program)) {
    const isPersonal = SERVED.some((one) => one.program === program && one.isPersonal)
    const cut = { kode_kabkota, program, periode: '9999-12' }
    const { rows } = await newestEntriesSql(
      cut,
      own.map((one) => one.tempat_id),
    ).execute(act.tx)
    const places = new Map(rows.map((row) => [row.tempat_id, row]))
    const holdersOf = (one: StoredArrear): string[] => [
      ...new Set(
        [one, one.keluar ?? one].flatMap((terms) => [holderOf(isPersonal, terms), terms.individu_id]),
      ),
    ]
    const reports = await findReports(act, cut, own.flatMap(holdersOf))
    const states = await findPeriodStates(act, cut, own)
    for (const arrear of own) {
      const state = states.get(arrear.susulan_id)
      const owed =
        state === 'paid'
          ? 0
          : priceMonth(
              act,
              arrear,
              rules.get(arrear.periode)?.find((one) => one.program === program),
            )
      const months = arrear.sebab === 'gagal' ? listPeriod(program, arrear.periode) : [arrear.periode]
      const said = holdersOf(arrear).flatMap((id) =>
        months.flatMap((month) => reports.get(`${id} ${month}`) ?? []),
      )
      const place = places.get(arrear.tempat_id) ?? { ...arrear, berjalan: false }
      balances.push({
        ...arrear,
        isPersonal,
        place,
        owed,
        isDue: state !== 'open',
        ...settle(arrear, owed, said),
      })
    }
  }
  return balances
}

/** By holder and month. News that was sent again with its months is one. */
async function findReports(
  { tx }: Act,
  { kode_kabkota, program }: Cut,
  ids: readonly string[],
): Promise<Map<string, Report[]>> {
  const { rows } = await sql<Omit<Report, 'left'> & { months: number }>`
    select coalesce(individu_id, keluarga_id) as pemilik_id, periode, keadaan, jumlah, tanggal, min(waktu) as waktu,
      coalesce(max(jumlah_bulan), 1) as months, max(jumlah_bulan) is null as "isOpenEnded",
      array_agg(pembayaran_id::text) filter (where putusan_susulan = 'menunggu') as waiting,
      bool_or(putusan_susulan = 'dibayar') as "isMadeGood"
    from pembayaran where kode_kabkota = ${kode_kabkota} and program = ${program}
      and keadaan = any (${['dibayar', ...FAILED]}::text[])
      and (individu_id = any (${ids}::uuid[]) or keluarga_id = any (${ids}::uuid[]))
    group by 1, 2, 3, 4, 5`.execute(tx)
  const parts = rows.flatMap((row) => {
    const months = Math.max(row.months, 1)
    return listMonths(row.periode, addPeriode(row.periode, months)).map((periode) => {
      const jumlah = row.jumlah === null ? null : shareOf(row.jumlah, months, periode)
      return { ...row, periode, jumlah, left: jumlah ?? 0 }
    })
  })
  return Map.groupBy(parts, ({ pemilik_id, periode }) => `${pemilik_id} ${periode}`)
}

function priceMonth(act: Act, arrear: StoredArrear, rule: Program | undefined): number | null {
  const rate = rule?.komponen.length === 0 ? rule.file.jumlah : undefined
  const nilai = worthOf(act, arrear) ?? rate?.nilai
  return nilai === undefined ? null : shareOf(nilai, MONTHS_IN[rate?.per ?? 'tahun'], arrear.periode)
}

/** Rounded so that the months add up to the amount. */
function shareOf(amount: number, months: number, periode: string): number {
  const { tahun, bulan } = readPeriode(periode)
  const before = (tahun * MONTHS_IN.tahun + bulan - 1) % months
  return Math.round((amount * (before + 1)) / months) - Math.round((amount * before) / months)
}

function settle(
  arrear: StoredArrear,
  owed: number | null,
  reports: readonly Report[],
): Pick<Balance, 'paid' | 'outstanding' | 'hasFailed' | 'failure'> {
  const { keluar, tambahan, keluarga_id, individu_id } = arrear
  const isSince = ({ waktu }: Report): boolean => keluar !== null && waktu >= new Date(keluar.waktu)
  // the month's own payment settles no top-up, nor the arrear of somebody who has joined that family since
  const isAbout = (one: Report): boolean =>
    tambahan
      ? (isSince(one) || (arrear.sebab === 'ulang' && one.waktu >= arrear.waktu)) && one.jumlah === owed
      : isSince(one) || [keluarga_id, individu_id].includes(one.pemilik_id)
  const isFailure = ({ keadaan, jumlah }: Report): boolean =>
    FAILED.includes(keadaan) && (jumlah === null || jumlah >= (owed ?? 0))
  const own = reports
    .filter(isAbout)
    .filter((one) => one.periode === arrear.periode || (one.isOpenEnded && !isSince(one)))
    .toSorted((a, b) => a.tanggal.localeCompare(b.tanggal) || a.waktu.getTime() - b.waktu.getTime())
  let paid = 0
  for (const report of own.slice(own.findLastIndex(isFailure) + 1)) {
    const taken = report.keadaan === 'dibayar' ? Math.min(report.left, (owed ?? Infinity) - paid) : 0
    if (owed !== null) report.left -= taken
    paid += taken
  }
  const last = own.at(-1)
  const failure = last && isFailure(last) ? last : undefined
  const hasFailed = failure !== undefined && isSince(failure)
  if (hasFailed && failure.isMadeGood)
    return { paid: owed ?? 0, outstanding: 0, hasFailed: false, failure: undefined }
  const outstanding = owed === null && paid === 0 ? null : (owed ?? paid) - paid
  return { paid, outstanding, hasFailed, failure }
}
