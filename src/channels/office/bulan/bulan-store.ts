import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { countedFamilySql } from '../../../core/perkara/bundle.ts'
import {
  BATCH_KINDS,
  type BatchAsk,
  ENDORSED_USULAN,
  isForMinistry,
  isReadySql,
  isSignatory,
  isUnaskedSql,
  isUndelivered,
  mayLeave,
  UNFINISHED,
} from '../../../benefits/pengesahan/public.ts'
import { isWithin } from '../../../core/perkara/queue/queue-store.ts'
import { findRefusalsIn } from '../../../benefits/verifikasi/public.ts'
import { hidesPersonSql } from '../../../core/perkara/secret.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { isAnswerTimeOverSql } from '../../../benefits/kelayakan/public.ts'
import { isOwnWishSql } from '../../../benefits/pbi/details.ts'

/** Where a case stands on its way through the month. */
export type Phase =
  (typeof UNFINISHED)[number]['name'] | 'izin' | 'siap' | 'beku' | 'sah' | 'dikirim' | 'diterima' | 'ditolak'

type Condition = RawBuilder<unknown>

const isIn = (statuses: readonly string[]): Condition =>
  sql`p.tenggat is not null and p.status = any (${statuses}::text[])`

/** What puts case `p` into each phase. Until a case is in a list, it belongs to the present month. */
function listPhases(act: Act, list: BatchAsk): [Phase, Condition][] {
  const isUsulan = BATCH_KINDS[list.kegiatan].jenis === 'usulan'
  const isByHand = act.luar.includes('kementerian')
  const ofMonth = sql`p.periode = ${list.periode}`
  const unlisted = list.periode === periodeOf(act.now) ? sql`true` : ofMonth
  const only: Partial<Record<Phase, Condition>> = {
    daftar_awal: sql`p.jalur = 'desa'`,
    kunjungi: sql`not (p.jalur = 'desa' and p.status = 'diajukan')`,
    tegaskan: isUsulan ? sql`true` : sql`not ${isAnswering(act.tx)}`,
    menjawab: isUsulan ? sql`false` : isAnswering(act.tx),
  }
  const endorsed = sql`${ofMonth} and ${isIn(isUsulan ? ENDORSED_USULAN : ['disahkan'])}`
  const unsent = sql`(p.jenis = 'usulan' and p.status = 'disahkan')`
  const answer = isUsulan ? sql`p.status` : ANSWER
  return [
    ...UNFINISHED.map(({ name, statuses }): [Phase, Condition] => [
      name,
      sql`${unlisted} and ${isIn(statuses)} and ${only[name] ?? sql`true`}`,
    ]),
    ['izin', sql`${unlisted} and ${isUnaskedSql(act, list)}`],
    ['siap', sql`${unlisted} and ${isReadySql(act, list)}`],
    ['beku', sql`${ofMonth} and ${isIn(['menunggu_pengesahan'])}`],
    // a protected person who has not agreed waits neither for the hand-over nor for an answer
    ['sah', sql`${endorsed} and ${isByHand ? sql`${isUndelivered} and ${mayLeave}` : unsent}`],
    ['dikirim', sql`${endorsed} and not ${isByHand ? sql`${isUndelivered} and ${isForMinistry}` : unsent}`],
    ['diterima', sql`${ofMonth} and ${answer} in ('ditetapkan', 'dikecualikan')`],
    [
      'ditolak',
      sql`${ofMonth} and ${answer} in ${isUsulan ? sql`('tidak_ditetapkan')` : sql`('ditolak', 'aktif', 'layak')`}`,
    ],
  ]
}

/** The status that the ministry gave case `p`, which may have moved on since. */
const ANSWER = sql`(select e.ke from peristiwa e where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
  and e.tindakan in ('determine', 'takeBackDecision') order by e.urutan desc limit 1)`

/** `own`: those that the officer may count. `shared`: the regency's, without protected people, whoever asks. */
type Whose = 'own' | 'shared'

function casesSql(act: Act, { kegiatan, kode_kabkota }: BatchAsk, whose: Whose = 'own'): RawBuilder<unknown> {
  const { jenis, jalur } = BATCH_KINDS[kegiatan]
  const isShared = whose === 'shared'
  return sql`perkara p where p.kode_kabkota = ${kode_kabkota} and p.jenis = ${jenis} and p.jalur = any (${jalur}::text[])
    and ${isShared || act.actor.desa === '' ? sql`true` : isWithin(act.actor.tugas)}
    and ${isShared || isSignatory(act) ? sql`p.segel = 0 and not ${hidesPersonSql()}` : sql`true`}`
}

export const ENDORSED: readonly Phase[] = ['sah', 'dikirim', 'diterima', 'ditolak']

const ANSWERED: readonly Phase[] = ['diterima', 'ditolak']

/** The phases in which any case waits. It counts none. */
export function findPhases(act: Act, list: BatchAsk): Promise<Set<Phase>> {
  return probePhases(act, list, 'own', (phase) => !ANSWERED.includes(phase))
}

/** The same for the cases that set the month's step. `among`: no case waits in any other phase. */
export function findSharedPhases(act: Act, list: BatchAsk, among?: ReadonlySet<Phase>): Promise<Set<Phase>> {
  return probePhases(act, list, 'shared', (phase) => among?.has(phase) ?? !ANSWERED.includes(phase))
}

/** Whether the ministry has decided any of those cases. */
export async function hasAnswer(act: Act, list: BatchAsk): Promise<boolean> {
  const answered = listPhases(act, list).flatMap(([phase, holds]) => (ANSWERED.includes(phase) ? holds : []))
  const first = sql`select from ${casesSql(act, list, 'shared')} and (${sql.join(answered, sql` or `)}) limit 1`
  return (await readAs(act, 'shared', first)).length > 0
}

async function probePhases(
  act: Act,
  list: BatchAsk,
  whose: Whose,
  isAsked: (phase: Phase) => boolean,
): Promise<Set<Phase>> {
  const probes = listPhases(act, list)
    .filter(([phase]) => isAsked(phase))
    .map(
      ([phase, holds]) =>
        sql`(select ${sql.lit(phase)} as phase from ${casesSql(act, list, whose)} and ${holds} limit 1)`,
    )
  if (probes.length === 0) return new Set()
  const query = sql<{ phase: Phase }>`${sql.join(probes, sql` union all `)}`
  const rows = await withPlan(act, 'byKeys', () => readAs(act, whose, query))
  return new Set(rows.map(({ phase }) => phase))
}

function readAs<Row>(act: Act, whose: Whose, query: RawBuilder<Row>): Promise<Row[]> {
  const read = async (): Promise<Row[]> => (await query.execute(act.tx)).rows
  const seesLess = act.actor.desa !== '' || isSignatory(act)
  return whose === 'shared' && seesLess ? withScope(act, SCOPE.allCases, read) : read()
}

export interface MonthCase {
  perkara_id: string
  individu_id: string
  family: string
  status: string
  periode: string
  /** Null: it has left the way to the list. */
  phase: Phase | null
  /** A relative was refused for a reason that concerns the household. Freezing leaves such a case out. */
  isHeld?: boolean
}

function phaseSql(phases: readonly [Phase, Condition][]): RawBuilder<unknown> {
  const branches = phases.map(([phase, holds]) => sql`when ${holds} then ${sql.lit(phase)}`)
  return sql`case ${sql.join(branches, sql` `)} end`
}

/** The cases of a month's list, in one pass. */
export async function readCases(act: Act, list: BatchAsk): Promise<MonthCase[]> {
  const early = [...UNFINISHED.flatMap(({ statuses }) => statuses), BATCH_KINDS[list.kegiatan].siap]
  const { rows } = await withPlan(act, 'onePass', () =>
    sql<MonthCase>`
      select p.perkara_id, coalesce(p.individu_id, p.perkara_id) as individu_id, ${countedFamilySql(act)} as family,
        p.status, p.periode, ${phaseSql(listPhases(act, list))} as phase
      from ${casesSql(act, list)} and (p.periode = ${list.periode} or ${isIn(early)})`.execute(act.tx),
  )
  const refused = await findRefusalsIn(act, list.kode_kabkota, ['layak', 'menunggu_pengesahan'])
  for (const row of rows) row.isHeld = refused.has(row.perkara_id)
  return rows.filter(({ phase, periode }) => phase !== null || periode === list.periode)
}

/** How many people of a month's list are in each phase after its letter. */
export async function countEndorsed(act: Act, list: BatchAsk): Promise<Map<Phase | null, number>> {
  const phases = listPhases(act, list).filter(([phase]) => ENDORSED.includes(phase))
  const { rows } = await sql<{ phase: Phase | null; jumlah: number }>`
    select ${phaseSql(phases)} as phase, count(distinct p.individu_id)::int as jumlah
    from ${casesSql(act, list)} and p.periode = ${list.periode} group by 1`.execute(act.tx)
  return new Map(rows.map(({ phase, jumlah }) => [phase, jumlah]))
}

/** Of `perkara p`. Who leaves by their own wish has nothing to answer. */
function isAnswering(tx: Act['tx']) {
  return sql`case when p.status in ('diusulkan_tidak_layak', 'penghapusan_diusulkan') and p.jalur <> 'keinginan_sendiri'
    then not ${isOwnWishSql()}
      and not ${isAnswerTimeOverSql(tx)}
    else false end`
}
