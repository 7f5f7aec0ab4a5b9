import type { Act } from '../../platform/audit/act.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { say } from '../../platform/lib/language.ts'
import { kindsOf, type Declared } from '../../core/perkara/office/declared.ts'
import {
  type Waiting,
  type Turn,
  findTurns,
  findFirst,
  withCases,
} from '../../core/perkara/queue/queue-store.ts'
import { type OpenWork, byDue, countItems } from '../../core/work/read-work.ts'
import { MOST_COUNTED } from '../../core/petugas/home.ts'
import { findWorkName } from '../../core/perkara/queue/name-work.ts'
import { isHourly } from '../../core/perkara/due.ts'
import { VISIT_OF } from '../../benefits/verifikasi/kunjungan/visit-people.ts'
import { hrefOf } from '../../core/perkara/queue/queue-address.ts'
import { DECIDERS } from '../../intake/usulan/look-usulan.ts'

/** One kind of work that waits for an officer. */
export interface WorkRow extends Pick<Waiting, 'jumlah' | 'orang' | 'isMore'> {
  text: string
  href: string
  /** The page of its most urgent item, and when that is due. */
  first: string
  due: Date | null
  urgency: (typeof URGENCIES)[number]
}

const URGENCIES = ['danger', 'emergency', 'ordinary', 'upkeep'] as const

/** All that waits for an officer, cases and other work, the most urgent first. */
export async function listOwnWork(
  act: Act,
  deps: Pick<Declared, 'acts'>,
  { waiting, work }: { waiting: readonly Waiting[]; work: readonly OpenWork[] },
): Promise<WorkRow[]> {
  const rows = [...(await listCaseWork(act, deps, waiting)), ...work.map(rowOf)]
  return rows.sort((a, b) => URGENCIES.indexOf(a.urgency) - URGENCIES.indexOf(b.urgency) || byDue(a, b))
}

/** The statuses of every kind in which cases wait for this officer. */
export function findAllTurns(act: Act, { acts }: Pick<Declared, 'acts'>): Turn[] {
  return kindsOf(acts).flatMap((one) => findTurns(act, one.acts))
}

export function rowOf({ work, items }: OpenWork): WorkRow {
  const jumlah = Math.min(countItems(items), MOST_COUNTED)
  const href = items[0]?.href ?? work.href
  return {
    text: say(`tugas.${work.name}`),
    href,
    first: href,
    due: items[0]?.due ?? null,
    urgency: work.isUrgent ? 'danger' : work.isUpkeep ? 'upkeep' : 'ordinary',
    jumlah,
    orang: null,
    isMore: jumlah === MOST_COUNTED,
  }
}

async function listCaseWork(
  act: Act,
  deps: Pick<Declared, 'acts'>,
  waiting: readonly Waiting[],
): Promise<WorkRow[]> {
  const turns = withCases(findAllTurns(act, deps), waiting)
  const firsts = await findFirst(act, turns)
  return waiting.flatMap(({ jenis, status, ...count }): WorkRow[] => {
    const first = firsts.find((one) => one.jenis === jenis && one.status === status)
    const turn = turns.find((one) => one.kind.jenis === jenis && one.status === status)
    if (!first || !turn) return []
    return [
      {
        ...count,
        text: findWorkName(act.actor.peran, turn) ?? say(`jenis.${jenis}`),
        href: hrefOfTurn(act, turn),
        first: `/petugas/kasus/${first.perkara_id}`,
        due: first.tenggat,
        urgency: isEmergency(turn, first.tenggat, act.now) ? 'emergency' : 'ordinary',
      },
    ]
  })
}

/** Is a case of a status that can be due within hours due today? Somebody waits for a doctor, however late other work is. */
function isEmergency({ kind, status }: Turn, tenggat: Date, now: Date): boolean {
  const due = kind.tempo[status]
  const rules = typeof due === 'object' ? Object.values(due) : [due]
  return rules.some(isHourly) && tenggat.getTime() <= now.getTime() + DAY_MS
}

/** A queue has names only for who decides; others find them on their route, or on the page that takes an act for many. */
function hrefOfTurn({ actor }: Act, { kind: { jenis }, status, steps, acts = [] }: Turn): string {
  if (actor.peran in VISIT_OF && jenis === 'usulan') return '/petugas/rute'
  const [only, ...others] = new Set(steps.map(({ tindakan }) => tindakan))
  const isMany = others.length === 0 && acts.some(({ tindakan, bulk }) => tindakan === only && bulk)
  return isMany && !DECIDERS.includes(actor.peran) ? `/petugas/${jenis}/${only}` : hrefOf(jenis, { status })
}
