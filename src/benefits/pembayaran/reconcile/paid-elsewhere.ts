import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { FOR_PEOPLE } from '../../../core/aturan/load-programs.ts'
import { listMonthsFrom, listPeriod, MONTHS_IN } from '../../../core/aturan/owed-months.ts'
import { isPaidSql } from '../../../core/kepesertaan/denied-reports.ts'
import { findPresent } from '../../../core/kepesertaan/payee/present-records.ts'
import { arrivedIdOf } from '../../../core/penduduk/leavers.ts'
import { addPeriode } from '../../../core/periode/wib.ts'
import { findCutOff } from '../../../records/individu/public.ts'

/** A period that is reported as paid here to a holder who has left, and that her new regency pays too. */
export interface PaidElsewhere {
  holder_id: string
  program: string
  /** The period's first month. */
  periode: string
  /** When the payment there was stored, if a list here had ordered this one. Null: none had, so it was not owed here. */
  twiceSince: Date | null
}

/** An order, arrear or payment of one period. */
interface Trace extends Omit<PaidElsewhere, 'twiceSince'> {
  kind: 'order' | 'arrear' | 'payment'
  /** Of a payment. */
  waktu: Date | null
}

/** One programme's periods, by their first months. */
interface AskedPeriods {
  program: string
  periods: readonly string[]
}

/** Of all programmes and periods, unless some are asked. For sessions that see protected people. */
export async function findPaidElsewhere(
  act: Act,
  kode_kabkota: string,
  asked?: AskedPeriods,
): Promise<PaidElsewhere[]> {
  const leavers = await findLeavers(act, kode_kabkota)
  const here = await findTraces(act, kode_kabkota, leavers, asked)
  const paid = leavers.filter((one) => here(one).some(({ kind }) => kind === 'payment'))
  const ids = paid.map(({ individu_id }) => individu_id)
  const cutOff = await findCutOff(act, kode_kabkota, ids)
  const present = await findPresent(
    act,
    kode_kabkota,
    ids.filter((id) => !cutOff.has(id)),
  )
  const moved = paid.flatMap((old) => {
    const today = present.get(old.individu_id)?.today
    // the family as which she arrived: one that she has joined since had aid of its own
    const keluarga_id = arrivedIdOf(old.pindah_id, 'keluarga')
    return today && today.kode_kabkota !== kode_kabkota ? { old, ...today, keluarga_id } : []
  })
  const found = new Map<string, PaidElsewhere>()
  for (const [kode, movers] of Map.groupBy(moved, (one) => one.kode_kabkota))
    await withScope(act, SCOPE.movedTo(kode), async () => {
      const there = await findTraces(act, kode, movers, asked)
      for (const mover of movers)
        for (const one of compareTraces(here(mover.old), there(mover)))
          found.set(`${one.holder_id} ${one.program} ${one.periode}`, one)
    })
  return [...found.values()]
}

type Person = { individu_id: string; keluarga_id: string | null }

type Leaver = Person & { pindah_id: string }

/** Who has left the regency, with their last family if nobody of it has stayed. A sealed member counts as gone. */
async function findLeavers({ tx }: Act, kode_kabkota: string): Promise<Leaver[]> {
  const { rows } = await sql<Leaver>`
    select distinct on (i.individu_id) i.individu_id, i.pindah_id, a.keluarga_id from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota
    where i.kode_kabkota = ${kode_kabkota} and i.pindah_id is not null order by i.individu_id, a.dari desc`.execute(
    tx,
  )
  if (rows.length === 0) return []
  const { rows: stayed } = await sql<{ keluarga_id: string }>`
    select a.keluarga_id from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.kode_kabkota = ${kode_kabkota} and a.sampai is null and i.status_hidup = 'hidup' and i.protection_level = 'biasa'
      and a.keluarga_id = any (${rows.flatMap(({ keluarga_id }) => keluarga_id ?? [])}::uuid[])`.execute(tx)
  const kept = new Set<string | null>(stayed.map(({ keluarga_id }) => keluarga_id))
  return rows.map((one) => (kept.has(one.keluarga_id) ? { ...one, keluarga_id: null } : one))
}

/** Returns a function that gives what one regency has for a person and their family. */
async function findTraces(
  { tx }: Act,
  kode_kabkota: string,
  people: readonly Person[],
  asked: AskedPeriods | undefined,
): Promise<(person: Person) => Trace[]> {
  if (people.length === 0) return () => []
  const idsOf = ({ individu_id, keluarga_id }: Person): string[] => [individu_id, keluarga_id ?? []].flat()
  const ids = people.flatMap(idsOf)
  const own = sql`kode_kabkota = ${kode_kabkota} and ${asked ? isAskedSql(asked) : sql`true`}
    and (keluarga_id = any (${ids}::uuid[]) or individu_id = any (${ids}::uuid[]))`
  const holder = sql`case when program = any (${FOR_PEOPLE}::text[]) then individu_id else keluarga_id end`
  const { rows } = await sql<Trace & { months: number | null }>`
    select 'payment' as kind, coalesce(individu_id, keluarga_id) as holder_id, program, periode, jumlah_bulan as months, waktu
      from pembayaran b where ${own} and ${isPaidSql('b')}
    union all select 'order', ${holder}, program, periode, 1, null from perintah where ${own} and batal = 0
    union all select 'arrear', ${holder}, program, periode, 1, null from susulan where ${own}`.execute(tx)
  const traces = rows.flatMap(({ months, ...row }) =>
    listMonthsFrom(row.periode, months ?? 1).map((month) => ({
      ...row,
      periode: listPeriod(row.program, month)[0] ?? month,
    })),
  )
  const byHolder = Map.groupBy(traces, ({ holder_id }) => holder_id)
  return (person) => idsOf(person).flatMap((id) => byHolder.get(id) ?? [])
}

/** A sum for several months may begin a year before. A month without a rule has no period, and stands alone. */
function isAskedSql({ program, periods }: AskedPeriods): RawBuilder<unknown> {
  const months = periods.flatMap((periode) => [periode, ...listPeriod(program, periode)]).toSorted()
  const [first = '', last] = [months[0], months.at(-1)]
  return sql`program = ${program} and periode between ${addPeriode(first, 1 - MONTHS_IN.tahun)} and ${last}`
}

function compareTraces(here: readonly Trace[], there: readonly Trace[]): PaidElsewhere[] {
  return here.flatMap(({ kind, holder_id, program, periode }) => {
    const isOfPeriod = (one: Trace): boolean => one.program === program && one.periode === periode
    const own = here.filter(isOfPeriod).map((one) => one.kind)
    const other = there.filter(isOfPeriod)
    // an arrear from here follows her, and is rightly paid there
    if (kind !== 'payment' || own.includes('arrear') || other.length === 0) return []
    const twiceSince = own.includes('order') ? other.find((one) => one.kind === 'payment')?.waktu : null
    return twiceSince === undefined ? [] : { holder_id, program, periode, twiceSince }
  })
}
