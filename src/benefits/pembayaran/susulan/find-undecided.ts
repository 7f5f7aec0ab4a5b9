import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { maxBy, sumBy } from '../../../platform/lib/sum.ts'
import { findDead } from '../../../core/kepesertaan/payee/dead-or-young.ts'
import { findWaitingUsul, ownKabkota, type Usul } from '../../../core/perkara/approval/usul-store.ts'
import type { Debt } from '../../penetapan/public.ts'
import { findOldDebts, type Waiting } from './decide-susulan.ts'
import { type Failure, findFailures } from './find-failures.ts'
import { findExcludedLines } from '../write-off/find-excluded.ts'

/** Why aid may still be owed: the payer's report, a debt from before the ledger, or the ministry's exclusion. */
export const CAUSES = ['gagal_omspan', 'dikembalikan', 'lama', 'dikeluarkan'] as const
export type Cause = (typeof CAUSES)[number]

/** What one `decideSusulan` would decide, however many months it is about. */
export interface Undecided extends Waiting, Record<'individu_id' | 'program' | 'dari' | 'sampai', string> {
  kode_desa: string
  /** When its newest report was stored. Null for a debt. */
  sejak: Date | null
  /** Rupiah that did not arrive, if known. */
  jumlah: number | null
  /** Null: it can't be decided with its round. */
  cause: Cause | null
}

/** What no waiting request covers, oldest month first. With `own`: what that request of a round was about, and still waits. */
export async function findUndecided(act: Act, program?: string, own?: Usul | null): Promise<Undecided[]> {
  const isMeant = (table: string): RawBuilder<unknown> =>
    program ? sql`${sql.ref(`${table}.program`)} = ${program}` : sql`true`
  const debts = Map.groupBy(await findOldDebts(act, isMeant('u')), keyOf)
  const failures = Map.groupBy(await findFailures(act, isMeant('p')), keyOf)
  const all = [...new Set([...debts.keys(), ...failures.keys()])].flatMap((key) =>
    describe(debts.get(key) ?? [], failures.get(key) ?? []),
  )
  return selectUnasked(act, all, own)
}

/** The same for those whom the ministry has excluded. Their finding is a verifier's, since the data may be wrong, so they are no work here. */
export async function findExcluded(
  act: Act,
  program: string,
  periode: string,
  own: Usul | null,
): Promise<Undecided[]> {
  const all = (await findExcludedLines(act, program, periode)).flatMap((one): Undecided[] => {
    const { individu_id, kode_desa, outstanding, reports } = one.line
    const payee = individu_id ?? reports.at(-1)?.of.disebut_id
    if (!payee) return []
    return [
      {
        individu_id: payee,
        program,
        dari: periode,
        sampai: periode,
        kode_desa: kode_desa ?? '',
        sejak: new Date(maxBy(reports, ({ of }) => of.waktu.getTime())),
        jumlah: outstanding || null,
        cause: 'dikeluarkan',
        debts: [],
        failures: [],
        lines: [one],
      },
    ]
  })
  return selectUnasked(act, all, own)
}

async function selectUnasked(act: Act, all: readonly Undecided[], own?: Usul | null): Promise<Undecided[]> {
  if (all.length === 0) return []
  const waiting = await findWaitingUsul(act, false, ['decideSusulan', 'decideSusulanBulk'])
  const others = waiting.filter((one) => !own || one.tindakan !== own.tindakan || one.waktu < own.waktu)
  return (await setApart(act, all)).filter(
    (one) => (!own || covers(own, one)) && !others.some((request) => covers(request, one)),
  )
}

function keyOf({ individu_id, program, dari }: Debt | Failure): string {
  return `${individu_id} ${program} ${dari}`
}

function describe(debts: Debt[], failures: Failure[]): Undecided[] {
  const first = failures[0] ?? debts[0]
  if (!first) return []
  const { individu_id, program, dari, kode_desa } = first
  const months = [...debts.map(({ sampai }) => sampai), ...failures.map(({ periode }) => periode)]
  const causes = new Set<string>([...debts.map(() => 'lama'), ...failures.map(({ keadaan }) => keadaan)])
  return [
    {
      individu_id,
      program,
      dari,
      kode_desa,
      sampai: months.toSorted().at(-1) ?? dari,
      sejak: failures.length > 0 ? new Date(maxBy(failures, ({ sejak }) => sejak.getTime())) : null,
      jumlah: sumBy(failures, ({ jumlah }) => jumlah ?? NaN) || null,
      cause: CAUSES.find((one) => causes.size === 1 && causes.has(one)) ?? null,
      debts,
      failures,
    },
  ]
}

/**
 * A payee who is dead, protected or gone needs a decision of their own. So does a report that two decisions share, or that a later
 * one calls paid.
 */
async function setApart(act: Act, all: readonly Undecided[]): Promise<Undecided[]> {
  const kode_kabkota = ownKabkota(act)
  const individuIds = all.map(({ individu_id }) => individu_id)
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu where individu_id = any (${individuIds}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and protection_level = 'biasa' and status_hidup = 'hidup' and dihapus_pada is null`.execute(act.tx)
  const dead = await findDead(act, { kode_kabkota, individuIds })
  const ordinary = new Set(rows.map(({ individu_id }) => individu_id)).difference(dead)
  const uses = Map.groupBy(all.flatMap(listReports), (id) => id)
  return all.map((one) => {
    const isShared = listReports(one).some((id) => uses.get(id)?.length !== 1)
    const isCalledPaid = one.failures.some(({ calledPaid }) => calledPaid)
    return ordinary.has(one.individu_id) && !isShared && !isCalledPaid ? one : { ...one, cause: null }
  })
}

function listReports({ failures }: Undecided): string[] {
  return [...new Set(failures.flatMap(({ reportIds }) => reportIds))]
}

/** No request covers a failure that was reported after it. */
function covers({ isi, waktu }: Usul, one: Undecided): boolean {
  const { individu_id, sebab_susulan, program, periode }: Readonly<Record<string, unknown>> = { ...isi }
  const isMeant = individu_id === one.individu_id || sebab_susulan === one.cause
  return isMeant && program === one.program && periode === one.dari && (one.sejak ?? waktu) <= waktu
}

/** The decisions of one programme, month and cause. */
export interface Round {
  program: string
  periode: string
  sebab_susulan: Cause
  rows: readonly Undecided[]
}

/** One that has no other in its round stays single. */
export function groupRounds(all: readonly Undecided[]): { rounds: Round[]; singles: Undecided[] } {
  const rounds: Round[] = []
  const singles: Undecided[] = []
  for (const rows of Map.groupBy(all, ({ program, dari, cause }) => `${program} ${dari} ${cause}`).values()) {
    const [first, second] = rows
    if (first?.cause && second)
      rounds.push({ program: first.program, periode: first.dari, sebab_susulan: first.cause, rows })
    else singles.push(...rows)
  }
  return { rounds, singles }
}
