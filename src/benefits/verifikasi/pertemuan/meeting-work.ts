import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import type { Need } from '../../../core/form/need-question.ts'
import { findNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { hasHeldStepSql } from '../../../core/perkara/approval/held-steps.ts'
import { hidesPerson } from '../../../core/perkara/secret.ts'
import { standsSql } from '../../../core/perkara/undo/standing.ts'
import { findOwnRegency, isWithin } from '../../../core/perkara/queue/queue-store.ts'
import { defineWork, dueAfter, type Work } from '../../../core/work/work.ts'
import { STATUSES, WAITING } from '../kunjungan/visit-villages.ts'
import { findUnmet, FROM_HER } from './unmet-needs.ts'

/** A case that waits because of its person's needs. */
export interface Awaited {
  perkara_id: string
  /** Null for a private case, which is not named and joins no family's row. */
  individu_id: string | null
  due: Date
  href: string
}

const PAGE = '/petugas/kunjungan'
const ARRANGE_DAYS = 3
const MEET_DAYS = 7

/** Somebody else must come along, or stay away. */
const ARRANGED: readonly Need[] = ['isyarat', 'pendamping', 'sendirian']

export const arrangeWork: Work = defineWork('janji', {
  cost: { kind: 'kunjungan', class: 'task', unit: 'family', minutes: 10 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: PAGE,
  waiting: listUnarranged,
})

export const unmetWork: Work = defineWork('belum_terpenuhi', {
  cost: { kind: 'kunjungan', class: 'task', unit: 'family', minutes: 10 },
  owners: ['kepala_opd', 'petugas_lapangan'],
  whenLate: [],
  href: PAGE,
  waiting: listUnmet,
})

export function meetingAddress(perkara_id: string): string {
  return `${PAGE}/recordPertemuan?perkara_id=${perkara_id}`
}

function awaitedOf({ actor }: Act, row: Row, days: number): Awaited {
  const { perkara_id, jenis, sejak } = row
  const individu_id = hidesPerson(row) ? null : row.individu_id
  // a field officer has no step in a case of health insurance, and can't open its page
  const isClosed = jenis === 'pbi' && actor.peran === 'petugas_lapangan'
  const href = isClosed ? meetingAddress(perkara_id) : `/petugas/kasus/${perkara_id}`
  return { perkara_id, individu_id, due: dueAfter(sejak, days), href }
}

/** The visits that need arranging. One arrangement serves all of a person's proposals that are visited together. */
export async function listUnarranged(act: Act): Promise<Awaited[]> {
  const rows = await readCases(
    act,
    sql`${isAmongSql({ usulan: STATUSES })} and p.status || ' ' || p.jalur = any (${WAITING}::text[])`,
  )
  if (rows.length === 0) return []
  const known = await findNeeds(
    act,
    rows.map(({ individu_id }) => individu_id),
  )
  const visits = Map.groupBy(rows, (one) => (one.jalur === 'khusus' ? one.perkara_id : one.individu_id))
  const arranged = await findArranged(act, rows)
  return [...visits.values()].flatMap((own) => {
    if (own.some(({ perkara_id }) => arranged.has(perkara_id))) return []
    const asking = own.find(({ perkara_id, individu_id }) =>
      known.of(individu_id, [perkara_id]).needs.some((need) => ARRANGED.includes(need)),
    )
    return asking ? awaitedOf(act, asking, ARRANGE_DAYS) : []
  })
}

/** The cases with an arrangement since their last visit. */
async function findArranged({ tx }: Act, cases: readonly Row[]): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ perkara_id: string; tindakan: string }>`
    select e.perkara_id, e.tindakan from peristiwa e
    where e.perkara_id = any (${cases.map(({ perkara_id }) => perkara_id)}::uuid[]) and ${inRegency(tx, 'e')}
      and e.tindakan in ('arrangeVisit', 'recordVerifikasiLapangan') and ${standsSql('e', tx)} order by e.urutan`.execute(
    tx,
  )
  const last = new Map(rows.map(({ perkara_id, tindakan }) => [perkara_id, tindakan]))
  return new Set([...last].flatMap(([id, tindakan]) => (tindakan === 'arrangeVisit' ? id : [])))
}

/** By kind, the statuses from which somebody may be refused or removed, and no first visit is awaited. */
export const AT_STAKE: Readonly<Record<string, readonly string[]>> = {
  usulan: ['terverifikasi_lapangan', 'usul_tidak_layak', 'perlu_verifikasi_ulang'],
  kelayakan: ['diperiksa', 'diusulkan_tidak_layak'],
  pbi: ['penghapusan_diusulkan', 'usul_ditolak'],
}

/** A condition on the case `p`. */
export function isAtStakeSql(tx: Act['tx']): RawBuilder<unknown> {
  return sql`(${isAmongSql(AT_STAKE)} or ${IS_UNHEARD} or ${isHeldInVillageSql(tx)})`
}

/** The refusal by the village's meeting waits. */
function isHeldInVillageSql(tx: Act['tx']): RawBuilder<unknown> {
  return sql`${isAmongSql({ usulan: ['daftar_awal'] })} and ${hasHeldStepSql(tx)}`
}

/** The village's meeting has refused case `p` on her word or her absence, while a need of hers was on record. */
const IS_UNHEARD = sql`p.jenis = 'usulan' and p.status = 'tidak_disepakati' and exists (select from peristiwa e
  join individu s on s.individu_id = p.individu_id and s.kode_kabkota = e.kode_kabkota
  join individu r on r.kode_kabkota = s.kode_kabkota
    and (r.individu_id in (s.individu_id, s.digabung_ke) or r.digabung_ke = s.individu_id)
  join akomodasi a on a.individu_id = r.individu_id and a.kode_kabkota = r.kode_kabkota and a.waktu <= e.waktu
  where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and e.ke = p.status
    and e.alasan = any (${FROM_HER}::text[]))`

export async function isUnheard(
  { tx }: Act,
  { perkara_id, status, kode_kabkota }: PerkaraRow,
): Promise<boolean> {
  if (status !== 'tidak_disepakati') return false
  const { rows } = await sql`select from perkara p
    where p.perkara_id = ${perkara_id} and p.kode_kabkota = ${kode_kabkota} and ${IS_UNHEARD}`.execute(tx)
  return rows.length > 0
}

/** The cases that an unmet need keeps from a refusal or a removal, and those that a village has refused without knowing of it. */
export async function listUnmet(act: Act): Promise<Awaited[]> {
  // closed cases have no index by status, so these are found from the few people with needs
  const hasNeeds = sql`p.individu_id = any (array(select unnest(array[a.individu_id, r.digabung_ke, o.individu_id]) from akomodasi a
    join individu r on r.individu_id = a.individu_id and r.kode_kabkota = a.kode_kabkota
    left join individu o on o.digabung_ke = a.individu_id and o.kode_kabkota = a.kode_kabkota
    where ${inRegency(act.tx, 'a')}))`
  const rows = await readCases(
    act,
    isAmongSql(AT_STAKE),
    sql`${hasNeeds} and (${IS_UNHEARD} or ${isHeldInVillageSql(act.tx)})`,
  )
  if (rows.length === 0) return []
  const unmet = await findUnmet(act, rows)
  return rows.filter(({ perkara_id }) => unmet.has(perkara_id)).map((one) => awaitedOf(act, one, MEET_DAYS))
}

function isAmongSql(statuses: Readonly<Record<string, readonly string[]>>): RawBuilder<unknown> {
  const kinds = Object.entries(statuses).map(
    ([jenis, own]) =>
      sql`p.jenis = ${sql.lit(jenis)} and p.status in (${sql.join(own.map((one) => sql.lit(one)))})`,
  )
  return sql`(${sql.join(kinds, sql` or `)}) and p.tenggat is not null`
}

interface Row extends Pick<PerkaraRow, 'perkara_id' | 'jenis' | 'jalur' | 'tak_rahasia'> {
  individu_id: string
  /** When it reached its status. */
  sejak: Date
}

/** The cases that meet any condition, of living people of whom something about needs is stored, also under a merged record. */
async function readCases(act: Act, ...conditions: readonly RawBuilder<unknown>[]): Promise<Row[]> {
  const { tx, actor } = act
  const regency = findOwnRegency(act)
  // with a range of villages, every home page would plan the statement again
  const isHere = regency === null ? isWithin(actor.tugas) : sql`p.kode_kabkota = ${regency}`
  const select = (condition: RawBuilder<unknown>): RawBuilder<Row> => sql`
    select p.perkara_id, p.jenis, p.jalur, p.individu_id, p.tak_rahasia, p.created_at, (select max(e.waktu) from peristiwa e
      where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and ${inRegency(tx, 'e')} and e.dari <> e.ke) as sejak
    from perkara p join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where ${condition} and ${inRegency(tx, 'p')} and ${isHere}
      and i.status_hidup not in ('meninggal', 'pindah')
      and exists (select from akomodasi a
        join individu r on r.individu_id = a.individu_id and r.kode_kabkota = a.kode_kabkota
        where a.kode_kabkota = p.kode_kabkota and ${inRegency(tx, 'a')}
          and coalesce(r.digabung_ke, r.individu_id) = coalesce(i.digabung_ke, i.individu_id))`
  const { rows } = await sql<Row>`${sql.join(conditions.map(select), sql` union all `)}
    order by created_at, perkara_id`.execute(tx)
  return rows
}
