import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { IS_NO_BASELINE } from '../../core/kepesertaan/hak/rounds.ts'
import { addPeriode, periodeOf } from '../../core/periode/wib.ts'
import type { Aid } from '../penetapan/public.ts'
import { listMonthsFrom, listPeriod } from '../../core/aturan/owed-months.ts'
import type { OwnFamily } from '../program/public.ts'
import { findGonePayees } from './payees/gone-payees.ts'
import type { Claim } from './susulan/claims.ts'
import {
  countsMembers,
  findOwnBalances,
  listStillOwed,
  payeeOf,
  type ShownBalance,
  type StillOwed,
} from './susulan/still-owed.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { readReports } from './laporan/stored-reports.ts'
import { findDecidedWriteOffs } from './write-off/find-write-offs.ts'

/** What one programme owes a household for one period. An amount is null where it is unknown, or could tell of somebody who hides. */
export interface LedgerRow {
  program: string
  months: readonly string[]
  owed: number | null
  /** Missing where only the period's own reports say it. `paid` is net of what came back. */
  settled?: { paid: number | null; isPaid: boolean }
  /** YYYY-MM-DD */
  due?: string
  isWrittenOff?: boolean
  /** Two officers have set what it is owed. */
  isCorrected?: boolean
  /** Missing in a local programme. */
  writtenOffBy?: 'putusan' | 'meninggal'
  /** The families whose places it sums. */
  families?: readonly string[]
  /** How far its arrears are, if it has had any. */
  arrear?: StillOwed['keadaan'] | 'lunas'
}

export const MONTHS_SHOWN = 12

/** The last year's periods of this aid, and any older one with an arrear, newest first. `records`: the reader's own. */
export async function findPassbook(
  act: Act,
  family: OwnFamily,
  list: readonly Aid[],
  records: readonly string[],
): Promise<{ ledger: LedgerRow[]; arrears: StillOwed[] }> {
  const balances = await findOwnBalances(act, family, listShownMonths(act))
  const unlisted = await findUnlistedWriteOffs(act, family, list, balances, records)
  if (balances.length === 0) return { ledger: unlisted, arrears: [] }
  const claims = balances.flatMap((one) => one.claims)
  const isGone = await findGonePayees(act, family, claims.map(payeeOf))
  const mayRead = (claim: Claim): boolean => {
    const aid = list.find(({ program }) => program.program === claim.program)
    if (!aid || isGone(payeeOf(claim))) return false
    if (aid.program.unit === 'individu') return records.includes(claim.place.individu_id)
    if (isLeaversMonth(family, claim, claims)) return false
    if (!claim.isLine || claim.isPersonal || records.includes(claim.individu_id)) return true
    // not what a wife's former family got, nor what goes to a payee who has left
    return aid.whose.includes(claim.keluarga_id) && aid.alasan !== 'program.menunggu_penerima'
  }
  const ledger = await sumPeriods(act, family.kode_kabkota, balances, mayRead, [
    ...records,
    family.keluarga_id,
  ])
  return { ledger: [...ledger, ...unlisted], arrears: listStillOwed(balances, mayRead) }
}

/** The written-off periods of recorded aid that no list here has. */
async function findUnlistedWriteOffs(
  act: Act,
  { kode_kabkota, keluarga_id }: OwnFamily,
  list: readonly Aid[],
  balances: readonly ShownBalance[],
  records: readonly string[],
): Promise<LedgerRow[]> {
  const { rows: answered } = await withScope(act, SCOPE.reconciliation, () =>
    sql<{ program: string }>`select distinct program from pembayaran_putusan
      where kode_kabkota = ${kode_kabkota} and hasil = 'gugur'`.execute(act.tx),
  )
  const decidedPrograms = new Set(answered.map(({ program }) => program))
  const rows: LedgerRow[] = []
  for (const aid of list.filter((one) => decidedPrograms.has(one.program.program))) {
    const { program, isPersonal } = aid.program
    const booked = balances.flatMap((one) => (one.program === program ? one.months : []))
    const firsts = listShownMonths(act).flatMap((month) => listPeriod(program, month).slice(0, 1))
    const keys = isPersonal ? records : [keluarga_id, ...records]
    const periods = [...new Set(firsts)]
      .filter((one) => !booked.includes(one))
      .map((periode) => ({ periode, keys }))
    const decided = await withScope(act, SCOPE.reconciliation, () =>
      findDecidedWriteOffs(act, { kode_kabkota, program }, periods),
    )
    for (const [{ periode }, { waktu }] of decided) {
      const months = listPeriod(program, periode)
      const reports = [...(await readReports(act, { kode_kabkota, program }, keys, months)).values()].flat()
      const isPaidSince = reports.some(
        (one) => one.keadaan === 'dibayar' && one.waktu > waktu && months.includes(one.periode),
      )
      if (!isPaidSince)
        rows.push({ program, months, owed: null, isWrittenOff: true, writtenOffBy: 'putusan' })
    }
  }
  return rows
}

/** A payee who left has taken this month of a flat rate along, and those who stayed are owed their own. */
function isLeaversMonth({ individuIds }: OwnFamily, line: Claim, claims: readonly Claim[]): boolean {
  if (!line.isLine || line.isPersonal || countsMembers(line) || individuIds.includes(line.individu_id))
    return false
  return claims.some(
    (one) =>
      one.tambahan &&
      one.sebab !== 'gagal' &&
      one.tempat_id === line.tempat_id &&
      one.program === line.program &&
      one.periode === line.periode &&
      individuIds.includes(one.individu_id),
  )
}

export function listShownMonths({ now }: Act): readonly string[] {
  return listMonthsFrom(addPeriode(periodeOf(now), 1 - MONTHS_SHOWN), MONTHS_SHOWN)
}

/** The periods of which the reader may know every claim, newest first. Each is one family's, by the first of the payees and families in `whose`. */
export async function sumPeriods(
  act: Act,
  kode_kabkota: string,
  balances: readonly ShownBalance[],
  mayRead: (claim: Claim) => boolean,
  whose: readonly string[],
): Promise<LedgerRow[]> {
  const firsts = await findFirstMonths(act, kode_kabkota)
  // an arrear that has followed her stands in the new regency's row
  const isOwed = ({ program, periode, isLine, keluar }: Claim): boolean =>
    isLine ? periode >= (firsts.get(program) ?? '9999-12') : keluar?.lewat !== 'pindah'
  const own = balances.filter(
    ({ claims, owed, cancelled, isWhole, writeOff }) =>
      isWhole &&
      (owed !== cancelled || writeOff || claims.some(isCorrected)) &&
      claims.some(isOwed) &&
      claims.every(mayRead),
  )
  const periods = Map.groupBy(
    own,
    (one) => `${listPeriod(one.program, one.months[0] ?? '')[0]} ${one.program}`,
  )
  return [...periods]
    .toSorted(([a], [b]) => b.localeCompare(a))
    .map(([, places]) => sumPlaces(selectFamily(places, whose)))
}

function isCorrected({ decision }: Claim): boolean {
  return decision?.batal === false
}

/** Two families that have joined each had a place before, and nobody was owed their sum. */
function selectFamily(places: readonly ShownBalance[], whose: readonly string[]): ShownBalance[] {
  const all = places.flatMap(({ claims }) => claims)
  const [first = all[0]] = whose.flatMap((id) =>
    all.filter((one) => one.individu_id === id || one.keluarga_id === id),
  )
  return places.filter(({ claims }) =>
    claims.some((one) => one.isPersonal || one.keluarga_id === first?.keluarga_id),
  )
}

/** By programme, the first month that the ledger owes anybody. */
async function findFirstMonths({ tx }: Act, kode_kabkota: string): Promise<Map<string, string>> {
  const { rows } = await sql<{ program: string; periode: string }>`
    select program, left(min(periode), 7) as periode from putaran
    where kode_kabkota = ${kode_kabkota} and ${sql.raw(IS_NO_BASELINE)} group by program`.execute(tx)
  return new Map(rows.map(({ program, periode }) => [program, periode]))
}

/** A household can have several places in a period, such as one for each pupil. */
function sumPlaces(places: readonly ShownBalance[]): LedgerRow {
  const mayTell = places.every(({ mayTellAmounts }) => mayTellAmounts)
  const isKnown = mayTell && places.every(({ owed }) => owed !== null)
  const paid = sumBy(places, (one) => one.paid - one.returned)
  const claims = places.flatMap((one) => one.claims)
  const isEmptied = claims.every(({ decision }) => decision?.nilai === 0)
  const writtenOff = places.flatMap(({ writeOff }) => writeOff ?? [])
  // the bank may have paid it all the same
  const isUnpaid = writtenOff.some(({ jumlah, paidSince }) => paidSince === 0 || paidSince < jumlah)
  const isWrittenOff = isUnpaid && places.every(({ outstanding }) => !outstanding)
  const hasArrear = claims.some(({ isLine, owed, decision }) => !isLine && !(decision && owed === 0))
  const isSettled = isKnown && !isEmptied ? places.every(({ outstanding }) => outstanding === 0) : paid > 0
  return {
    ...(isEmptied && paid === 0 && { isWrittenOff: true }),
    ...(isWrittenOff && {
      isWrittenOff,
      writtenOffBy: writtenOff.some(({ answer }) => answer) ? 'putusan' : 'meninggal',
    }),
    families: [...new Set(claims.map(({ keluarga_id }) => keluarga_id))],
    ...(!isWrittenOff && hasArrear && { arrear: listStillOwed(places)[0]?.keadaan ?? 'lunas' }),
    ...(claims.some(isCorrected) && { isCorrected: true }),
    program: places[0]?.program ?? '',
    months: [...new Set(places.flatMap(({ months }) => months))].toSorted(),
    owed: isKnown
      ? sumBy(places, ({ owed, cancelled }) => (owed ?? 0) - cancelled) +
        sumBy(writtenOff, ({ jumlah }) => jumlah)
      : null,
    settled: {
      paid: mayTell && paid > 0 ? paid : null,
      isPaid: !isWrittenOff && isSettled,
    },
  }
}
