import { isDeepStrictEqual } from 'node:util'
import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { isLostWorker } from '../../../platform/db/outage.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { enqueueRecount } from '../../../core/kepesertaan/enqueue-recount.ts'
import { openBook } from './book.ts'
import { findStale, listRegencies } from './find-stale.ts'
import type { Scheme } from './scheme.ts'
import type { Totals } from './totals.ts'
import { correctLedger, followCorrections } from '../../penetapan/public.ts'
import { followComplaints } from './follow-complaints.ts'
import { adoptDownloads } from '../perintah/adopt-downloads.ts'
import { type PayeeGroup, groupPayees, storePayeeGroups } from './payee-groups.ts'
import { closeIfPaid } from './close-paid.ts'
import { listToNote, type Noted, noteFindings } from './noted-findings.ts'
import { type Counted, countPeriods, type Visit } from './count-periods.ts'

const Region = Type.Object({ kode_kabkota: Type.String() })
/** Up to so many families or entries, an act waits for the count. */
const SMALL = 1000
/** A report for three months is read once for all of them. */
const PERIODS_AT_ONCE = 3

/**
 * Job pembayaran.rekonsiliasi, for one regency or for all. A step that fails stops no other. The job then fails at its end, so
 * that the queue tries again and the status page shows it.
 */
export async function runRecount(deps: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  const failures: unknown[] = []
  const note = (error: unknown): undefined => {
    // each further step would wait for that worker too
    if (isLostWorker(error)) throw error
    failures.push(error)
  }
  const attempt = <T>(step: (act: Act) => Promise<T>): Promise<T | undefined> =>
    runAct(deps, sistem, step).catch(note)
  await adoptDownloads(deps)
  const regencies = Value.Check(Region, isi) ? [isi] : await runAct(deps, sistem, listRegencies)
  for (const { kode_kabkota } of regencies) {
    await attempt((act) => correctLedger(act, kode_kabkota))
    await attempt((act) => followCorrections(act, kode_kabkota))
    await followComplaints(deps, sistem, kode_kabkota).catch(note)
    for (const { scheme, sources } of (await attempt((act) => findStale(act, kode_kabkota))) ?? []) {
      const periods = [...sources.keys()].toSorted()
      for (let at = 0; at < periods.length; at += PERIODS_AT_ONCE)
        await attempt((act) => recount(act, scheme, periods.slice(at, at + PERIODS_AT_ONCE), sources))
    }
  }
  if (failures.length > 0) throw failures[0]
}

/** Call it after changing what a programme owes or has paid in these months. A large one is left to the job: false. */
export async function refreshTotals(
  act: Act,
  scheme: Scheme,
  months: Iterable<string>,
  visit?: Visit,
): Promise<boolean> {
  const { kode_kabkota, program, anggaran } = scheme
  const counted = anggaran ? sql`hak where program = ${program} and` : sql`keluarga where`
  const { rows } = await withScope(act, SCOPE.reconciliation, () =>
    sql`select kode_kabkota from ${counted} kode_kabkota = ${kode_kabkota} limit ${sql.lit(SMALL + 1)}`.execute(
      act.tx,
    ),
  )
  const isLarge = rows.length > SMALL
  if (isLarge) await enqueueRecount(act, kode_kabkota)
  else await recount(act, scheme, months, new Map(), visit)
  return !isLarge
}

/** Counts the periods of these months, and stores their totals. `sources`: by period, the digest of `findStale`. */
export async function recount(
  act: Act,
  scheme: Scheme,
  months: Iterable<string>,
  sources: ReadonlyMap<string, string> = new Map(),
  visit?: Visit,
): Promise<Counted[]> {
  const { kode_kabkota, program, anggaran } = scheme
  // who comes second must count what the first has stored
  await sql`select pg_advisory_xact_lock(hashtextextended(${`rekonsiliasi ${kode_kabkota} ${program}`}, 0))`.execute(
    act.tx,
  )
  const groups = new Map<string, PayeeGroup>()
  const found: Noted[][] = []
  const book = await openBook(act, scheme, months)
  const counted = await countPeriods(act, book, (lines) => {
    if (anggaran) groupPayees(groups, lines)
    found.push(lines.flatMap(listToNote))
    visit?.(lines)
  })
  const periods = counted.map(({ period }) => period.periode)
  for (const one of counted) await closeIfPaid(act, book, one)
  await withScope(act, SCOPE.reconciliation, async () => {
    await noteFindings(act, book, found.flat())
    if (anggaran) await storePayeeGroups(act, anggaran, periods, groups.values())
    await storeTotals(act, scheme, counted, sources)
  })
  return counted
}

/** Replaces each period's two rows: the whole totals (`lengkap`), and those for outside roles. */
async function storeTotals(
  act: Act,
  { kode_kabkota, program, anggaran }: Scheme,
  counted: readonly Counted[],
  sources: ReadonlyMap<string, string>,
): Promise<void> {
  const { rows: before } = await sql<{ periode: string; lengkap: boolean; isi: Totals; waktu: Date }>`
    delete from rekonsiliasi where kode_kabkota = ${kode_kabkota} and program = ${program}
      and periode = any (${counted.map(({ period }) => period.periode)}::text[])
    returning periode, lengkap, isi, waktu`.execute(act.tx)
  const rows = counted.flatMap((one) => {
    const { periode } = one.period
    const whole = {
      program,
      periode,
      lengkap: true,
      tenggat: findFirstDue(one.inside),
      berlaku_sampai: one.changesOn,
      sumber: sources.get(periode) ?? null,
      waktu: act.now,
      isi: one.inside,
      kode_desa: anggaran?.kode_desa ?? null,
      kode_kabkota,
    }
    if (!anggaran && !isSeenOutside(one)) return [whole]
    // a new time alone would tell outside roles and the public that something happened to a protected person
    const old = before.find((row) => row.periode === periode && !row.lengkap)
    const waktu = old && isDeepStrictEqual(old.isi, one.outside) ? old.waktu : act.now
    return [whole, { ...whole, lengkap: false, tenggat: findFirstDue(one.outside), waktu, isi: one.outside }]
  })
  await insertRows(act.tx, 'rekonsiliasi', rows)
}

function findFirstDue({ open, handover, carried = {} }: Totals): string | null {
  const dated = [...open, ...Object.values(carried)].flatMap(({ due }) => due ?? [])
  return [...dated, ...Object.values(handover ?? {})].toSorted()[0] ?? null
}

/** A period that only protected people have is none for an outside role. */
function isSeenOutside({ period, outside }: Counted): boolean {
  return Object.keys(outside.states).length > 0 && (period.isSeen || outside.places > outside.expected)
}
