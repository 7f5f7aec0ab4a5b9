import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { DTKS } from '../../core/kepesertaan/program-bantuan.ts'
import { inListSql, type ListKey } from '../penetapan/public.ts'
import { blur } from './leaves.ts'
import { PAGE } from './log-rows.ts'
import { append, dropKnown, lockSequencer, readPlace } from './log-store.ts'
import { comparedOf, compareWhole, runAsSystem } from './require-logged.ts'
import { buildLineTree, LINE_COLUMNS, type LineRow } from './statements.ts'

export const LINES_JOB = 'log.daftar'

const Key = Type.Object({ kode_kabkota: Type.String(), periode: Type.String(), program: Type.String() })

export function enqueueLines({ tx }: Act, { kode_kabkota, periode, program }: ListKey): Promise<void> {
  const key = `${kode_kabkota} ${periode} ${program}`
  return enqueue(tx, { nama: LINES_JOB, isi: { kode_kabkota, periode, program }, key })
}

/**
 * Job log.daftar: logs a tree over each village's lines of a list, from which a family gets the proof of its own. It reads outside
 * the sequencer's lock, so that tickets don't wait for a large list.
 */
export async function runLogLines(deps: ActDeps, sistem: Actor, step: number, list: unknown): Promise<void> {
  if (!Value.Check(Key, list)) return
  if (!(await compareWhole(deps, comparedOf(list))).isUsable) return
  const leaves = await runAsSystem(deps, (act) => readLeaves(act, list))
  await runAct(deps, sistem, async (act) => {
    const state = await lockSequencer(act)
    if (state?.tempat !== (await readPlace(act))) throw new Problem('log.tertahan')
    const entries = await dropKnown(act, leaves)
    if (entries.length > 0) await append(act, state, blur(entries, step))
  })
}

/** Holds one village in memory at a time. */
async function readLeaves(act: Act, list: ListKey): Promise<Buffer[]> {
  await sql`declare baris no scroll cursor for select ${LINE_COLUMNS} from penetapan_butir b
    where ${await inListSql(act, list)} and b.program <> ${DTKS} order by b.kode_desa collate "C"`.execute(
    act.tx,
  )
  const leaves: Buffer[] = []
  let village: LineRow[] = []
  for (let hasMore = true; hasMore;) {
    const { rows } = await sql<LineRow>`fetch ${sql.lit(PAGE)} from baris`.execute(act.tx)
    for (const line of rows) {
      if (village[0] && village[0].kode_desa !== line.kode_desa) {
        leaves.push(buildLineTree(act, list, village).leaf)
        village = []
      }
      village.push(line)
    }
    hasMore = rows.length === PAGE
  }
  return village.length === 0 ? leaves : [...leaves, buildLineTree(act, list, village).leaf]
}
