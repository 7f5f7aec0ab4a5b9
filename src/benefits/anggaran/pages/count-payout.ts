import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { type Anggaran, listRounds } from '../../../core/kepesertaan/anggaran.ts'
import { listLines } from '../../../core/kepesertaan/keputusan.ts'
import { findGuardians } from '../../../core/kepesertaan/payee/guardians.ts'
import { findKeptVersions } from '../../../core/penduduk/identitas-penerima.ts'
import type { State } from '../own-anggaran.ts'
import { type Asked, type Payable, type Payout, readPayout } from '../read-payable.ts'
import { type Roster, narrowState } from './read-roster.ts'
import { findRevived } from '../../../core/penduduk/find-notes.ts'
import { groupEvidence } from '../../pembayaran/public.ts'

/** Up to so many names, every line is read. */
const FEW = 100

/** What a page needs to say what is to be paid. */
export type CountPayout = (asked: Pick<Asked, 'tahap' | 'isApart'>) => Promise<Payout>

/**
 * `readPayout`, only for counting. In a large programme one line stands, repeated, for all whose evidence is alike, so
 * never name or pay anybody by it. Answers to findings count as of the stored totals.
 */
export function createPayoutCounter(act: Act, state: State, roster: Roster): CountPayout {
  if (roster.rowsOf.size <= FEW || state.anggaran.mendadak) return (asked) => readPayout(act, state, asked)
  const carried = roster.groups.flatMap(({ dibawa, ids }) => (dibawa ? ids : []))
  return async (asked) => {
    const { tahap, isApart } = asked
    const alone = new Set([...roster.unnamed, ...roster.moved, ...(isApart ? [] : carried)])
    const weights =
      tahap === null || isApart
        ? new Map<string, number>()
        : await weighAlike(act, state, roster, tahap, alone)
    const payees = new Set([...alone, ...weights.keys()])
    if (payees.size === 0) return { lines: [], unnamed: 0 }
    // a second place is found only beside the first
    const narrowed = narrowState(state, payees.union(roster.unusual))
    const { lines, unnamed } = await readPayout(act, narrowed, { ...asked, payees })
    const weightOf = (line: Payable): number =>
      line.tahap === tahap ? (weights.get(line.signed.individu_id) ?? 1) : 1
    return { lines: lines.flatMap((line) => Array<Payable>(weightOf(line)).fill(line)), unnamed }
  }
}

/** One payee of each kind in the round, with how many there are. */
async function weighAlike(
  act: Act,
  state: State,
  roster: Roster,
  tahap: number,
  alone: ReadonlySet<string>,
): Promise<Map<string, number>> {
  const { anggaran, signed } = state
  const [periode = ''] = listRounds(anggaran)[tahap - 1] ?? []
  const counted = roster.groups.filter((one) => one.periode === periode)
  const unpaid = new Set(counted.flatMap(({ belum, ids }) => (belum ? ids : [])))
  const isOpen = (id: string): boolean => counted.length === 0 || unpaid.has(id)
  const marks = new Map<string, string>()
  for (const [at, ids] of [
    ...counted.map((one) => one.ids),
    ...(await groupEvidence(act, anggaran, periode)),
    roster.young,
    await findUnguarded(
      act,
      anggaran,
      roster.young.filter((id) => isOpen(id) && !alone.has(id)),
    ),
  ].entries())
    for (const id of ids) marks.set(id, `${marks.get(id) ?? ''} ${at}`)
  const doubted = await findDoubted(act, anggaran, roster)
  const firsts = new Map<string, string>()
  const weights = new Map<string, number>()
  for (const [holder, { individu_id: id, versi, rekening_enc, sk_id }] of listLines(
    anggaran,
    signed,
    tahap,
  )) {
    if (alone.has(id)) continue
    // a transfer needs the NIK of the signed version, which only decrypting shows
    const isOutdated = rekening_enc !== null && (roster.changed.get(id) ?? versi) !== versi
    const isUnusual =
      isOutdated || roster.unusual.has(id) || doubted.has(id) || roster.rowsOf.get(id)?.length !== 1
    const isSingle = isUnusual && isOpen(id)
    const kind = isSingle
      ? id
      : `${sk_id} ${isUnusual} ${rekening_enc === null} ${marks.get(id)} ${marks.get(holder)}`
    const first = firsts.get(kind) ?? id
    firsts.set(kind, first)
    weights.set(first, (weights.get(first) ?? 0) + 1)
  }
  return weights
}

/** The children for whom nobody can be paid. */
async function findUnguarded(
  act: Act,
  { kode_kabkota }: Anggaran,
  individuIds: readonly string[],
): Promise<string[]> {
  if (individuIds.length === 0) return []
  const guardians = await withScope(act, SCOPE.handovers(false), () =>
    findGuardians(act, { kode_kabkota, individuIds }),
  )
  return individuIds.filter((id) => guardians.get(id) === null)
}

/** Whose life or age counts otherwise than their record says, until a second officer has answered. */
function findDoubted(act: Act, { kode_kabkota }: Anggaran, { changed }: Roster): Promise<Set<string>> {
  return withScope(act, SCOPE.decrees, async () => {
    const revived = await findRevived(act, kode_kabkota)
    const kept = await findKeptVersions(act, [...changed.keys()])
    return new Set([...revived, ...kept.keys()])
  })
}
