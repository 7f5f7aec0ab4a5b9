import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { openAmounts, type Valued } from '../../../core/kepesertaan/hak/sealed-amount.ts'
import { type Asked, type Receives, receivesSql } from '../../../core/kepesertaan/receives.ts'
import { findAidArrivals } from '../../../core/kepesertaan/kepesertaan-store.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { MONTHS_IN } from '../../../core/aturan/owed-months.ts'
import type { Program } from '../../../core/aturan/program.ts'
import { readDecided } from '../../program/public.ts'
import { lastDayOf } from '../recorded-places.ts'
import type { Book, Period } from './book.ts'
import type { Place } from './find-places.ts'
import { findOwedDecisions } from '../../../core/kepesertaan/hak/owed-decisions.ts'

type Receiver = Pick<Receives, 'individu_id' | 'keluarga_id' | 'penerima_id' | 'kode_desa' | 'periode'>

/**
 * The places of these holders in periods that no round covers: a month before the ledger, one that is not decided yet, or one
 * whose recorded list nobody took. Whoever receives the programme then is expected to be paid. A mover's aid keeps its old
 * dates, so a period that ended before she came is expected only where `isNamed` says that a report or an officer asks
 * about it, or two officers have set its amount.
 */
export async function findExpected(
  act: Act,
  book: Book,
  asked: ReadonlyMap<Period, readonly string[]>,
  isNamed: (period: Period, id: string) => boolean,
): Promise<Place[]> {
  const all = [...new Set([...asked.values()].flat())]
  if (all.length === 0 || book.scheme.anggaran) return []
  const whose = { individuIds: all, keluargaIds: [...all, ...(await findFamilies(act, book, all))] }
  const arrivals = await findAidArrivals(act, book.scheme, whose.keluargaIds)
  const byDay = new Map<string, Receiver[]>()
  const places: Place[] = []
  for (const [period, own] of asked) {
    const receivers: Receiver[][] = []
    for (const hari of own.length > 0 ? listDays(book, period) : []) {
      const found = byDay.get(hari) ?? (await receiversSql(book, hari, whose).execute(act.tx)).rows
      byDay.set(hari, found)
      receivers.push(found)
    }
    const wanted = new Set(own)
    // the first month in which it had the place prices the period
    const first = new Map(
      receivers
        .toReversed()
        .flat()
        .map((one) => [holderOf(book, one), one]),
    )
    const theirs = [...first].filter(([id, one]) => wanted.has(id) || wanted.has(one.penerima_id ?? ''))
    const priceOf = await findPrices(
      act,
      book,
      period,
      theirs.map(([, one]) => one),
    )
    const decided = theirs.length > 0 ? await findDecidedAmounts(act, book, period) : null
    for (const [holder_id, one] of theirs) {
      const individu_id = one.penerima_id ?? one.individu_id
      const ids = individu_id === null || individu_id === holder_id ? [holder_id] : [holder_id, individu_id]
      const { keluarga_id, kode_desa } = one
      const arrived = arrivals.get(one.individu_id ?? holder_id) ?? arrivals.get(holder_id)
      const isEarlier = arrived !== undefined && lastDayOf(period.months.at(-1) ?? '') < dateOf(arrived)
      if (isEarlier && !decided?.has(holder_id) && !ids.some((id) => isNamed(period, id))) continue
      places.push({
        period,
        holder_id,
        keluarga_id,
        individu_id,
        kode_desa,
        source: 'tercatat',
        ids,
        owed: decided?.get(holder_id) ?? priceOf(one),
      })
    }
  }
  return places
}

/** By holder, what two officers have set a period to before any list had it. */
async function findDecidedAmounts(
  act: Act,
  { scheme }: Book,
  { periode }: Period,
): Promise<Map<string, number | null>> {
  const which = sql`program = ${scheme.program} and periode = ${periode}`
  const decisions = [...(await findOwedDecisions(act, scheme.kode_kabkota, which)).values()].flat()
  return new Map(decisions.map((one) => [scheme.isPersonal ? one.individu_id : one.keluarga_id, one.nilai]))
}

/** The days on which a period's recipients are read: the end of each month, and no later than today. */
export function listDays({ today }: Book, { months }: Period): string[] {
  return [...new Set(months.map(lastDayOf).map((day) => (day < today ? day : today)))]
}

export function receiversSql(
  { scheme: { kode_kabkota, program } }: Book,
  hari: string,
  whose: Pick<Asked, 'individuIds' | 'keluargaIds'> = {},
): RawBuilder<Receiver> {
  return sql`select individu_id, keluarga_id, penerima_id, kode_desa, periode
    from (${receivesSql({ kode_kabkota, program, hari, ...whose })}) r where status = 'ikut'`
}

function holderOf({ scheme }: Book, { individu_id, keluarga_id, penerima_id }: Receiver): string {
  return (scheme.isPersonal ? (individu_id ?? penerima_id) : null) ?? keluarga_id ?? individu_id ?? ''
}

/** A list's lines are found by family. */
async function findFamilies(
  { tx }: Act,
  { scheme, hidden }: Book,
  ids: readonly string[],
): Promise<string[]> {
  // only a hidden payee's report stands under her own id in a programme for families
  const people = scheme.isPersonal ? ids : ids.filter((id) => hidden.has(id))
  if (people.length === 0) return []
  const { rows } = await sql<{ keluarga_id: string }>`select distinct keluarga_id from anggota_keluarga
    where kode_kabkota = ${scheme.kode_kabkota} and individu_id = any (${people}::uuid[])`.execute(tx)
  return rows.map(({ keluarga_id }) => keluarga_id)
}

/** The most that the rule gives any one place in each of these periods, where it has a limit. */
export async function findCeilings(
  act: Act,
  { scheme }: Book,
  periods: Iterable<Period>,
): Promise<Map<Period, number>> {
  const ceilings = new Map<Period, number>()
  for (const period of periods) {
    const rules = await readDecided(act, { kode_kabkota: scheme.kode_kabkota, periode: period.periode })
    const rule = rules.find((one) => one.program === scheme.program)
    if (rule) ceilings.set(period, Math.round(findMonthlyCeiling(rule) * period.months.length))
  }
  return ceilings
}

function findMonthlyCeiling({ komponen, file, isPersonal }: Program): number {
  if (komponen.length === 0) return file.jumlah ? file.jumlah.nilai / MONTHS_IN[file.jumlah.per] : Infinity
  const members = isPersonal ? 1 : (file.maks_anggota?.nilai ?? Infinity)
  return (Math.max(...komponen.map(({ jumlah }) => jumlah)) * members) / MONTHS_IN.tahun
}

/** An amount that depends on the members is known only from an own list. */
async function findPrices(
  act: Act,
  { scheme: { kode_kabkota, program } }: Book,
  { periode, months }: Period,
  receivers: readonly Receiver[],
): Promise<(one: Receiver) => number | null> {
  if (receivers.length === 0) return () => null
  const rule = (await readDecided(act, { kode_kabkota, periode })).find((one) => one.program === program)
  if (!rule) return () => 0
  const rate = rule.komponen.length === 0 ? rule.file.jumlah : undefined
  const listed = receivers.filter((one) => one.periode !== null)
  const { rows } =
    listed.length === 0
      ? { rows: [] }
      : await sql<Valued & { nilai_enc: Buffer }>`
        select program, periode, keluarga_id, individu_id, nilai_enc from penetapan_nilai
        where kode_kabkota = ${kode_kabkota} and program = ${program}
          and periode = any (${[...new Set(listed.map((one) => one.periode))]}::text[])
          and ${
            listed.every(({ keluarga_id }) => keluarga_id)
              ? sql`keluarga_id = any (${listed.map((one) => one.keluarga_id)}::uuid[])`
              : sql`individu_id = any (${listed.map((one) => one.penerima_id)}::uuid[])`
          }`.execute(act.tx)
  const amounts = rows.length > 0 ? openAmounts(act, rows) : []
  const own = new Map(rows.map((row, at) => [`${row.periode} ${row.individu_id}`, amounts[at]]))
  return (one) => {
    const nilai = own.get(`${one.periode} ${one.penerima_id}`) ?? rate?.nilai
    return nilai === undefined ? null : Math.round((nilai * months.length) / MONTHS_IN[rate?.per ?? 'tahun'])
  }
}
