import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { addPeriode } from '../../../core/periode/wib.ts'
import { type Owed, worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import { type Cut, findMonthsLines } from '../../../core/kepesertaan/hak/entries.ts'
import { sealAmount, openAmount } from '../../../core/kepesertaan/hak/sealed-amount.ts'
import { listMonths, listPeriod, listOwedMonths } from '../../penetapan/owed-months.ts'
import { findLastRound } from './arrears-list.ts'
import { type Balance, findBalances } from './balance.ts'
import { type StoredArrear, findArrears } from './susulan-store.ts'

/** No further lists are read once so many months wait. */
const MOST = 400

/** A month whose payment was reported failed or returned, as it would be owed again. */
interface Failure extends Owed {
  /** The first month that the report names. */
  dari: string
  reportIds: string[]
}

/** The waiting reports about the same months of a programme. */
interface Reported extends Cut {
  months: number
  ids: string[]
  holders: string[]
}

/** What the reports `p` leave to `decideSusulan`: lines and arrears that no later report calls paid. Only the head has any. */
export async function findFailures(act: Act, which: RawBuilder<unknown> = sql`true`): Promise<Failure[]> {
  if (act.actor.peran !== 'kepala_opd') return []
  const { rows } = await sql<Reported>`
    select kode_kabkota, program, periode, coalesce(jumlah_bulan, 1) as months, array_agg(pembayaran_id::text) as ids,
      array_agg(coalesce(individu_id, keluarga_id)::text) as holders
    from pembayaran p
    where kode_kabkota = any (${act.actor.kabkota.split(',')}::text[]) and putusan_susulan = 'menunggu' and ${which}
    group by 1, 2, 3, 4 order by 3, 2, 1, 4`.execute(act.tx)
  const failures: Failure[] = []
  for (const reported of rows) {
    if (failures.length >= MOST) break
    const ids = new Set(reported.ids)
    for (const one of await findFailed(act, reported)) {
      const reportIds = one.failure?.waiting ?? []
      const dasar_id = reportIds.find((id) => ids.has(id))
      if (dasar_id === undefined) continue
      const month = { ...one, nilai: worthOf(act, one), dasar_id, dari: reported.periode, reportIds }
      const { keluarga_id, individu_id } = one.keluar ?? one
      failures.push(
        one.keluar ? { ...month, keluarga_id, individu_id, sebab: 'ulang', dasar_id: one.susulan_id } : month,
      )
    }
  }
  return failures
}

async function findFailed(act: Act, reported: Reported): Promise<Balance[]> {
  const { kode_kabkota, program, periode, holders } = reported
  const months = listMonths(periode, addPeriode(periode, reported.months))
  const lines = await findLines(act, reported, months)
  const arrears = await findArrears(
    act,
    kode_kabkota,
    sql`s.program = ${program} and (s.tempat_id = any (${lines.map((one) => one.tempat_id)}::uuid[])
      or k.keluarga_id = any (${holders}::uuid[]) or k.individu_id = any (${holders}::uuid[]))`,
  )
  // a month that is an arrear was on no line
  const owed = new Set(arrears.filter((one) => !one.tambahan).map(keyOf))
  const gone = arrears.filter(({ keluar }) => keluar?.berkas_id || keluar?.lewat === 'dibayar')
  const balances = await findBalances(act, [...gone, ...lines.filter((line) => !owed.has(keyOf(line)))])
  const ofArrears = new Set(
    balances.filter((one) => one.hasFailed && one.keluar?.berkas_id).map((one) => one.failure),
  )
  return balances.filter((one) => (one.keluar ? one.hasFailed : !ofArrears.has(one.failure)))
}

function keyOf({ tempat_id, periode }: Pick<Owed, 'tempat_id' | 'periode'>): string {
  return `${tempat_id} ${periode}`
}

/** Each month that the holders' lines were to pay, in the shape of an arrear, so that one balance serves both. */
async function findLines(act: Act, reported: Reported, months: readonly string[]): Promise<StoredArrear[]> {
  const last = (await findLastRound(act, reported)) ?? ''
  const unstored = { susulan_id: '', dasar_id: '', tanda: '', tambahan: false, waktu: act.now, keluar: null }
  const lines = new Map<string, StoredArrear>()
  for (const month of listOwedMonths(reported.program, months, []).filter((one) => one <= last))
    for (const line of await findMonthsLines(act, { ...reported, periode: month }, reported.holders))
      for (const periode of listPeriod(line.program, month)) {
        const own = { ...line, ...unstored, periode }
        const nilai_enc = line.nilai_enc && sealAmount(act, own, openAmount(act, line, line.nilai_enc))
        if (!lines.has(keyOf(own))) lines.set(keyOf(own), { ...own, sebab: 'gagal', nilai_enc })
      }
  return [...lines.values()]
}
