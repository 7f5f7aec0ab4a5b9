import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import type { CaseAct } from '../../core/perkara/act.ts'
import { findInvited, type Invited } from '../../core/petugas/penelaah-store.ts'
import { REVIEW } from '../kantor/stuck/invite-penelaah.ts'
import { findStuck, type Stuck, type Officer } from '../kantor/stuck/stuck-store.ts'
import type { LateRow } from './late-work.ts'
import { linkHandOver, remedyOfMissing, formatAwaited, formatLate, formatRoles } from './awaited.ts'
import { hrefOf } from '../../core/perkara/queue/queue-address.ts'
import { findWorkName } from '../../core/perkara/queue/name-work.ts'
import { type Declared, kindsOf } from '../../core/perkara/office/declared.ts'
import { countWaiting, openStatuses, type Waiting } from '../../core/perkara/queue/queue-store.ts'
import { isLate } from '../../core/work/read-work.ts'

/** For the head: the cases that are late with other officers, and those that no officer who is here may go on with. */
export async function listLateCases(act: Act, deps: Declared): Promise<LateRow[]> {
  const acts = deps.acts.filter((one): one is CaseAct => 'kind' in one)
  const isOwn = ({ petugas_id, peran }: Officer): boolean =>
    petugas_id === act.actor.petugas_id && peran === act.actor.peran && !act.actor.isUnconfirmed
  const stuck = (await findStuck(act, acts)).filter(
    ({ missing, awaited }) => missing.length > 0 || (awaited.length > 0 && !awaited.some(isOwn)),
  )
  const reviews = stuck.filter(isReview).map(({ perkara_id }) => perkara_id)
  const invited = reviews.length === 0 ? [] : await findInvited(act, reviews)
  // a reviewer is invited for one appeal
  const groups = Map.groupBy(stuck, (one) =>
    isReview(one)
      ? one.perkara_id
      : [one.jenis, one.missing.length > 0 ? nameOf(one) : one.status, one.missing].join(),
  )
  const open = await countOpen(
    act,
    deps,
    stuck.filter(({ missing }) => missing.length === 0),
  )
  return [...groups.values()].flatMap((same): LateRow[] => {
    const [first] = same
    if (!first) return []
    const { jenis, status, perkara_id, missing } = first
    const queue = open.find((one) => missing.length === 0 && one.jenis === jenis && one.status === status)
    const jumlah = queue?.jumlah ?? sumBy(same, (one) => one.jumlah)
    const late = queue?.bundles.filter(({ tenggat }) => isLate({ due: tenggat }, act.now))
    const awaited = same.flatMap((one) => one.awaited).filter(({ sampai }) => sampai || missing.length === 0)
    const remedy = awaited.length > 0 ? linkHandOver(act, awaited) : remedyOfMissing(missing)
    return [
      {
        text: [...new Set(same.map(nameOf))].join('; '),
        href: jumlah === 1 ? `/petugas/kasus/${perkara_id}` : hrefOf(jenis, { status, bagian: 'semua' }),
        jumlah: late ? formatLate(late.length, jumlah) : say('beranda.kasus', { jumlah }),
        due: first.tenggat,
        awaited: awaited.length > 0 ? formatAwaited(awaited) : formatMissing(deps, same),
        remedy: isReview(first) ? linkReviewer(perkara_id, invited) : remedy,
      },
    ]
  })
}

/** All families in the statuses of these cases: the rows that the head's link opens. */
function countOpen(act: Act, { acts }: Declared, late: readonly Stuck[]): Promise<Waiting[]> {
  const turns = kindsOf(acts).flatMap(({ kind }) => openStatuses(kind))
  return countWaiting(
    act,
    turns.filter(({ kind, status }) => late.some((one) => one.jenis === kind.jenis && one.status === status)),
  )
}

function nameOf({ jenis, status, steps }: Stuck): string {
  return findWorkName(steps[0]?.peran ?? '', { kind: { jenis }, status, steps }) ?? say(`jenis.${jenis}`)
}

function isReview({ steps, missing }: Stuck): boolean {
  return missing.includes('verifikator') && steps.some(({ tindakan }) => tindakan === REVIEW)
}

function formatMissing({ wilayah }: Declared, same: readonly Stuck[]): string {
  const [first = '', ...others] = new Set(same.map(({ kode_desa }) => kode_desa))
  const nama = wilayah.nama(first)
  return say('buntu.perlu', {
    desa: others.length === 0 ? nama : say('dan_lain', { nama, jumlah: others.length }),
    siapa: formatRoles(same.flatMap(({ missing }) => missing)),
  })
}

function linkReviewer(perkara_id: string, all: readonly Invited[]): LateRow['remedy'] {
  const href = `/petugas/penelaah/invitePenelaah?perkara_id=${perkara_id}`
  const invited = all.find((one) => one.perkara_id === perkara_id)
  if (!invited) return { text: say('invitePenelaah'), href }
  const state = say(invited.hasKunci ? 'penelaah.ditunggu' : 'penelaah.belum_masuk', { nama: invited.nama })
  return { text: `${say('penelaah.ganti')} (${state})`, href }
}
