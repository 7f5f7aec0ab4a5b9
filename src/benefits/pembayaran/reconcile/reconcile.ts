import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { findDeaths } from '../../../core/kepesertaan/payee/deaths.ts'
import { lastDayOf } from '../recorded-places.ts'
import { findPayeeDeaths, type PayeeDeath } from '../gone/date-first-reports.ts'
import { readReports, type StoredReport } from '../laporan/stored-reports.ts'
import type { Report } from '../susulan/settle.ts'
import type { Book, Period } from './book.ts'
import { findCeilings, findExpected } from './find-expected.ts'
import type { Evidence } from './find-findings.ts'
import { findPlaces, type Place } from './find-places.ts'
import type { Amounts, Line, PeriodReport } from './line.ts'
import { selectReports, settlePlace } from './settle-place.ts'
import { findUnmatched } from './unmatched.ts'
import { signFinding, writeLine, type Written } from './write-line.ts'
import { findUnsent, isOutstanding, markUnordered } from './match-orders.ts'
import { addGrants } from './hand-outs.ts'
import { addAmountClues } from './instalments.ts'
import { addFamilyMembers, findReportsPayee } from './paid-dead.ts'
import { markTransfers } from './late-records.ts'
import { writeOffPlaces } from '../write-off/write-off-lines.ts'

type Reports = Map<string, readonly StoredReport[]>
type Reported = Pick<Evidence, 'place' | 'reports'>

/**
 * Compares what these families and people are owed in the book's periods with what was reported about them. `ids` may also name
 * rows of `pembayaran_lepas`. It returns protected people's lines too: show only what `selectVisible` leaves.
 */
export function reconcile(
  act: Act,
  book: Book,
  ids: readonly string[],
  write = writeLine,
): Promise<Written[]> {
  return compare(act, book, ids, async (all) => {
    await addFamilyMembers(act, book, all)
    await addAmountClues(act, book, all)
    await addGrants(
      act,
      book,
      all.map(({ place }) => place),
    )
    const deaths = await findNamedDeaths(act, book, all)
    const ofDead = all.flatMap(({ place }) => (deaths.has(place.individu_id ?? '') ? place : []))
    await markTransfers(act, book, ofDead)
    await writeOffPlaces(
      act,
      book,
      all.filter(({ place }) => !hasOfficersWriteOff(book, place)),
    )
    const settled = all.map(({ place, reports }) => ({
      place,
      reports,
      amounts: settlePlace(place, reports),
    }))
    const open = settled.filter(({ place, amounts }) => isOutstanding(place, amounts))
    const unsent = await findUnsent(
      act,
      book,
      open.map(({ place }) => place),
    )
    return settled.map(({ place, reports, amounts }) =>
      write({ book, place, reports, deaths, amounts, unsent: unsent.get(place) }),
    )
  })
}

/** Two officers' own write-off of a local line stands, also when the family has died out. */
function hasOfficersWriteOff(book: Book, { period, holder_id, individu_id }: Place): boolean {
  if (!book.scheme.anggaran || !book.doubted.has(individu_id ?? '')) return false
  return (
    book.resolutions.get(signFinding(book, period.periode, 'gagal', holder_id))?.at(-1)?.hasil === 'gugur'
  )
}

/** A line's rupiah, which no finding or resolution changes. */
export type Settled = Pick<Amounts, 'owed' | 'paid' | 'excess'> &
  Pick<Line, 'periode' | 'holder_id' | 'isUnknown' | 'reports'>

/** The same lines as `reconcile`, without the cost of their findings. */
export function settleLines(act: Act, book: Book, ids: readonly string[]): Promise<Settled[]> {
  return compare(act, book, ids, (all) =>
    all.map(({ place, reports }) => {
      const { owed, paid, excess } = settlePlace(place, reports)
      return {
        owed,
        paid,
        excess,
        reports,
        periode: place.period.periode,
        holder_id: place.holder_id,
        isUnknown: place.owed === null,
      }
    }),
  )
}

function compare<T extends Settled>(
  act: Act,
  book: Book,
  ids: readonly string[],
  write: (all: readonly Reported[]) => T[] | Promise<T[]>,
): Promise<(T | Written)[]> {
  if (ids.length === 0 || book.periods.length === 0) return Promise.resolve([])
  return withScope(act, SCOPE.reconciliation, () =>
    withPlan(act, 'byKeys', async () => {
      const booked = await findPlaces(act, book, ids)
      const reports = await addReports(act, book, listKnown(booked), [
        ...ids,
        ...booked.flatMap((one) => one.ids),
      ])
      const isReported = (period: Period, id: string): boolean =>
        selectReports(period, reports.get(id) ?? []).length > 0
      const expected = await findExpected(act, book, listUnbooked(book, booked, ids, isReported), isReported)
      await addReports(
        act,
        book,
        reports,
        expected.flatMap((one) => one.ids),
      )
      const places = [...booked, ...expected].filter((place) => !isNewRegencys(book, place))
      const placed = shareReports(places, reports)
      if (book.scheme.anggaran) await markUnordered(act, book, placed)
      const strays = findStrays(book, placed, ids, reports)
      const all = [...(await dropEmptied(act, book, placed)), ...strays]
      await limitUnknown(act, book, all)
      // another regency pays a mover's period
      const own = (await write(all)).filter(
        ({ owed, isUnknown, reports: said }) => owed > 0 || isUnknown || said.length > 0,
      )
      return [...own, ...(await findUnmatched(act, book, ids))]
    }),
  )
}

/** No list here has ordered it, and the holder's new regency pays it. What was paid here then counts for no place. */
function isNewRegencys({ paidElsewhere }: Book, { period, ids }: Place): boolean {
  return (
    paidElsewhere.size > 0 &&
    ids.some((id) => paidElsewhere.get(`${period.periode} ${id}`)?.twiceSince === null)
  )
}

/** The reports that the balances have read already. */
function listKnown(places: readonly Place[]): Reports {
  const known: Reports = new Map()
  for (const { ids, balance } of places) {
    const reports = balance?.claims[0]?.reports
    for (const id of reports ? ids : []) known.set(id, reports?.get(id) ?? [])
  }
  return known
}

async function addReports(
  act: Act,
  { scheme, periods }: Book,
  known: Reports,
  ids: readonly string[],
): Promise<Reports> {
  const missing = [...new Set(ids)].filter((id) => !known.has(id))
  const found = await readReports(
    act,
    scheme,
    missing,
    periods.flatMap(({ months }) => months),
  )
  for (const id of missing) known.set(id, found.get(id) ?? [])
  return known
}

/** By period, who may be expected. The ministry may have named somebody since a recorded list was taken. */
function listUnbooked(
  { periods }: Book,
  booked: readonly Place[],
  ids: readonly string[],
  isReported: (period: Period, id: string) => boolean,
): Map<Period, string[]> {
  const byPeriod = Map.groupBy(booked, ({ period }) => period)
  return new Map(
    periods
      .filter(({ ledger }) => ledger !== 'decided')
      .map((period) => {
        const held = new Set(byPeriod.get(period)?.flatMap((place) => place.ids))
        return [
          period,
          ids.filter((id) => !held.has(id) && (period.ledger === null || isReported(period, id))),
        ]
      }),
  )
}

/** Balances have divided their reports already. Otherwise a holder's report counts for one place only. */
function shareReports(places: readonly Place[], reports: Reports): Reported[] {
  const taken = new Map<Period, Set<string>>()
  return places.map((place) => {
    const others = taken.get(place.period) ?? new Set()
    const ids = place.balance ? place.ids : place.ids.filter((id) => !others.has(id))
    for (const id of ids) others.add(id)
    taken.set(place.period, others)
    return {
      place,
      reports: selectReports(
        place.period,
        ids.flatMap((id) => reports.get(id) ?? []),
      ),
    }
  })
}

/** Recorded aid has no end of its own when a family's last member dies or leaves. A death ends no period that was over. */
async function dropEmptied(act: Act, { scheme }: Book, placed: readonly Reported[]): Promise<Reported[]> {
  const isUnseen = ({ place, reports }: Reported): boolean =>
    place.source === 'tercatat' && place.kode_desa === null && reports.length === 0
  const ids = [...new Set(placed.filter(isUnseen).map(({ place }) => place.holder_id))]
  if (ids.length === 0) return [...placed]
  const { kode_kabkota } = scheme
  const isHere = sql`i.kode_kabkota = ${kode_kabkota} and i.status_hidup in ('hidup', 'meninggal') and i.digabung_ke is null`
  const person = sql`i.individu_id, i.status_hidup = 'hidup' as "isLiving"`
  const { rows } = await sql<{ id: string; individu_id: string; isLiving: boolean; sampai: string | null }>`
    select a.keluarga_id as id, ${person}, a.sampai from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${ids}::uuid[]) and (a.sampai is null or i.status_hidup = 'meninggal') and ${isHere}
    union all select i.individu_id, ${person}, null from individu i where i.individu_id = any (${ids}::uuid[]) and ${isHere}`.execute(
    act.tx,
  )
  const living = new Set(rows.flatMap(({ id, isLiving }) => (isLiving ? id : [])))
  const dead = rows.filter(({ id }) => !living.has(id))
  const deaths = await findDeaths(act, { kode_kabkota, individuIds: dead.map((one) => one.individu_id) })
  const members = Map.groupBy(dead, ({ id }) => id)
  const wasOutlived = ({ holder_id, period }: Place): boolean => {
    const end = lastDayOf(period.months.at(-1) ?? period.periode)
    return (members.get(holder_id) ?? []).some(({ individu_id, sampai }) => {
      // a death without a day may have come long before its report
      const death = deaths.get(individu_id)
      return death?.isDated && death.tanggal > end && (sampai === null || sampai > end)
    })
  }
  return placed.filter((one) => !isUnseen(one) || living.has(one.place.holder_id) || wasOutlived(one.place))
}

/** What was paid to these holders and counts for none of their places. */
function findStrays(
  book: Book,
  placed: readonly Reported[],
  ids: readonly string[],
  reports: Reports,
): Reported[] {
  const byPeriod = Map.groupBy(placed, ({ place }) => place.period)
  const reported = ids.filter((id) => reports.get(id)?.length)
  return book.periods.flatMap((period) => {
    const held = new Map<string, Place[]>()
    for (const { place } of reported.length > 0 ? (byPeriod.get(period) ?? []) : [])
      for (const id of place.ids) held.set(id, [...(held.get(id) ?? []), place])
    return reported.flatMap((holder_id): Reported[] => {
      const own = reports.get(holder_id) ?? []
      const places = held.get(holder_id) ?? []
      if (places.some(({ balance }) => !balance)) return []
      const left = withoutTaken(selectReports(period, own), places)
      // one officer may have corrected a payment away
      if (
        left.every(
          ({ of, jumlah }) =>
            (of.keadaan !== 'dibayar' || jumlah === 0) && of.ditandai !== 'ralat' && !of.isHeld,
        )
      )
        return []
      const individu_id = left.findLast(({ of }) => of.disebut_id)?.of.disebut_id ?? null
      const keluarga_id = book.scheme.isPersonal || individu_id === holder_id ? null : holder_id
      const whose = {
        holder_id,
        keluarga_id,
        individu_id: keluarga_id ? individu_id : holder_id,
        kode_desa: null,
      }
      return [
        {
          place: { ...whose, period, source: 'laporan', ids: [holder_id], owed: period.isKnown ? 0 : null },
          reports: left,
        },
      ]
    })
  })
}

/** Even where nobody knows the amount, or who receives, nobody is owed more than the rule can give. */
async function limitUnknown(act: Act, book: Book, all: readonly Reported[]): Promise<void> {
  const unknown = all.filter(
    ({ place, reports }) => place.owed === null && !place.period.isOld && reports.length > 0,
  )
  const ceilings = await findCeilings(act, book, new Set(unknown.map(({ place }) => place.period)))
  for (const { place } of unknown) place.most = ceilings.get(place.period)
}

function withoutTaken(reports: PeriodReport[], places: readonly Place[]): PeriodReport[] {
  if (places.length === 0) return reports
  const shares = new Set<Report>()
  for (const { balance } of places)
    for (const claim of balance?.claims ?? []) for (const share of claim.shares) shares.add(share)
  const taken = new Map<StoredReport, number>()
  for (const { of, jumlah, left } of shares) taken.set(of, (taken.get(of) ?? 0) + (jumlah ?? 0) - left)
  return reports.flatMap(({ of, jumlah }) => {
    const rest = (jumlah ?? 0) - (taken.get(of) ?? 0)
    return of.keadaan === 'dibayar' && rest > 0 ? { of, jumlah: rest } : []
  })
}

/** Of the people who were paid, and in a local programme of all payees: no download withholds their lines. */
function findNamedDeaths(
  act: Act,
  { scheme, doubted: known }: Book,
  all: readonly Reported[],
): Promise<Map<string, PayeeDeath>> {
  const { anggaran } = scheme
  const named = new Set<string>()
  const add = (id: string | null): unknown => id !== null && known.has(id) && named.add(id)
  for (const { place, reports } of all) {
    if (anggaran) add(place.individu_id)
    for (const { individu_id } of place.members ?? []) add(individu_id)
    for (const report of reports) if (report.of.keadaan === 'dibayar') add(findReportsPayee(place, report))
  }
  return findPayeeDeaths(act, scheme, [...named])
}
