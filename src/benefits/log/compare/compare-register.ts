import { type RawBuilder, sql } from 'kysely'
import type { Act, ActDeps } from '../../../platform/audit/act.ts'
import { SIGNED } from '../../../platform/audit/ledger.ts'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import { sum } from '../../../platform/lib/sum.ts'
import { nextPeriode, periodeOf, startOfDate } from '../../../core/periode/wib.ts'
import { listKeys } from './compare-list.ts'
import { compareSlice, findAdded, SLICE } from './compare-rows.ts'
import { type LedgerState, readLedgerState } from '../ledger-state.ts'
import { isUnlistedSql, NEAR_MS } from '../log-rows.ts'
import { findSequencer, unsequencedSql } from '../log-store.ts'
import {
  comparedOf,
  compareWhole,
  insuredOf,
  runComparison,
  recordedOf,
  type Result,
  runAsSystem,
  ledgerOf,
  kuasaOf,
  ordersOf,
  reportsOf,
} from '../require-logged.ts'
import { type Compared, listOpen } from './selisih-store.ts'

export const COMPARE_JOB = 'log.bandingkan'

/** Older rows of history that one night compares, beside the newest. */
const NIGHT_ROWS = 5_000_000
/** The slices and lists at the end are compared every night. */
const NEWEST = 2
/** In place of a slice: steps that have no fingerprint. */
const ADDED = 'tambahan'

/** Of older parts, one in `rounds` has its turn in a night. */
interface Turn {
  night: number
  rounds: number
}

/**
 * Job log.bandingkan, and `log periksa --register`: compares lists, recorded aid, steps and audit entries with the log. A night
 * takes what is new, what differed before, and its turn of the rest, so that its work does not grow with history. `budget`: rows of
 * that rest; Infinity compares everything.
 */
export async function compareRegister(deps: ActDeps, budget: number = NIGHT_ROWS): Promise<Result[]> {
  const { state, open, night } = await runAsSystem(deps, async (act) => ({
    state: await readLedgerState(act),
    open: await listOpen(act),
    night: Math.floor(act.now.getTime() / DAY_MS),
  }))
  const jumlah = typeof state === 'string' ? {} : state.jumlah
  const turn = { night, rounds: Math.max(1, Math.ceil(sum(Object.values(jumlah)) / budget)) }
  const wanted = [
    ...(await runAsSystem(deps, (act) => chooseAid(act, budget === Infinity, night))),
    ...chooseSlices(jumlah, turn),
    ...open,
  ]
  const results: Result[] = []
  for (const compared of new Map(
    wanted.map((one) => [`${one.hal} ${one.kode_wilayah} ${one.bagian}`, one]),
  ).values())
    results.push(await compareOne(deps, compared))
  for (const kode_wilayah of await runAsSystem(deps, (act) => findRegenciesWithAdded(act, turn)))
    if (!open.some((one) => one.kode_wilayah === kode_wilayah && one.bagian === ADDED))
      results.push(await compareOne(deps, { hal: 'peristiwa', kode_wilayah, bagian: ADDED }))
  return results
}

function compareOne(deps: ActDeps, compared: Compared): Promise<Result> {
  const { hal, kode_wilayah: kode_kabkota, bagian } = compared
  if (hal !== 'audit' && hal !== 'peristiwa') return compareWhole(deps, compared)
  return runComparison(deps, compared, async (act) => {
    const state = await readLedgerState(act)
    if (typeof state === 'string') return null
    return bagian === ADDED
      ? findAdded(act, 'peristiwa', sql`t.kode_kabkota = ${kode_kabkota} and ${await isPassedSql(act)}`)
      : compareSlice(act, state, { tabel: hal, kode_kabkota, slice: Number(bagian) })
  })
}

/** Of each regency its ledger, reports, recorded aid and health insurance, the newest lists of each programme, and one older list. */
async function chooseAid(act: Act, isAll: boolean, night: number): Promise<Compared[]> {
  const tables = ['penetapan_kabkota', 'daftar_daerah', 'log_daftar', ...SIGNED]
  const { rows } = await sql<{ kode_kabkota: string }>`${sql.join(
    tables.map((name) => sql`select distinct kode_kabkota from ${sql.table(name)}`),
    sql` union `,
  )}`.execute(act.tx)
  const state = await readLedgerState(act)
  const counted = typeof state === 'string' ? [] : Object.keys(state.jumlah).map((stream) => stream.slice(-4))
  const chosen: Compared[] = []
  for (const kode_kabkota of new Set([...rows.map((row) => row.kode_kabkota), ...counted])) {
    const byProgram = [...Map.groupBy(await listKeys(act, kode_kabkota), (key) => key.program).values()]
    const older = byProgram.flatMap((keys) => keys.slice(NEWEST))
    const due = older.filter((_, n) => isAll || n === night % older.length)
    chosen.push(
      recordedOf(kode_kabkota),
      insuredOf(kode_kabkota),
      kuasaOf(kode_kabkota),
      ledgerOf(kode_kabkota),
      ordersOf(kode_kabkota),
      reportsOf(kode_kabkota),
      ...[...byProgram.flatMap((keys) => keys.slice(0, NEWEST)), ...due].map(comparedOf),
    )
  }
  return chosen
}

function chooseSlices(jumlah: LedgerState['jumlah'], { night, rounds }: Turn): Compared[] {
  return Object.entries(jumlah).flatMap(([stream, rows]) => {
    const [hal, kode_wilayah = ''] = stream.split(' ')
    if (hal !== 'audit' && hal !== 'peristiwa') return []
    const count = Math.ceil(rows / SLICE)
    // by the regency's code, so that the first slices of all regencies don't fall on one night
    const isDue = (slice: number) =>
      slice >= count - NEWEST || (slice + Number(kode_wilayah)) % rounds === night % rounds
    return Array.from({ length: count }, (_, slice) => slice)
      .filter(isDue)
      .map((slice) => ({ hal, kode_wilayah, bagian: String(slice) }))
  })
}

/** Looks for steps that were put in without an audit entry: of a large register this month's, and one other month's. */
async function findRegenciesWithAdded(act: Act, { night, rounds }: Turn): Promise<string[]> {
  const state = await readLedgerState(act)
  if (typeof state === 'string' || state.tahap !== 'siap') return []
  const starts: Date[] = []
  for (let month = state.sejak; month <= periodeOf(act.now); month = nextPeriode(month))
    starts.push(startOfDate(`${month}-01`))
  const at = night % starts.length
  const inTurn = sql`t.waktu >= ${starts.at(-1)} or (t.waktu >= ${starts[at - 1] ?? '-infinity'} and t.waktu < ${starts[at]})`
  const { rows } = await sql<{ kode_kabkota: string }>`
    select distinct t.kode_kabkota from peristiwa t
    where (${rounds === 1 || starts.length === 0 ? sql`true` : inTurn}) and ${await isPassedSql(act)}
      and ${isUnlistedSql('peristiwa')}`.execute(act.tx)
  return rows.map((row) => row.kode_kabkota)
}

/** The step `t` can't belong to an audit entry that still waits for the sequencer. */
async function isPassedSql(act: Act): Promise<RawBuilder<unknown>> {
  const sequencer = await findSequencer(act)
  if (!sequencer) return sql`false`
  const { rows } = await sql<{ waktu: Date | null }>`
    select min(waktu) as waktu from audit t
    where ${unsequencedSql(sequencer)} and (perkara_id is not null or jenis = 'perkara.seal_steps')
      and ${isUnlistedSql('audit')}`.execute(act.tx)
  const first = rows[0]?.waktu
  return first ? sql`t.waktu < ${new Date(first.getTime() - NEAR_MS)}` : sql`true`
}
