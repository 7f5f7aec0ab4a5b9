import type { Act } from '../../../platform/audit/act.ts'
import { NATIONAL_ROLES } from '../../../platform/db/transaction.ts'
import { type AnyAct, findAbsence, type OfficeAct, takersOf } from '../act.ts'
import type { Peran } from '../steps.ts'
import { findWaitingUsul } from './usul-store.ts'
import type { ApprovalRequest } from './approval.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { createMemo } from '../../../platform/lib/memory/memoize.ts'

/** An office act that needs two officers, with the roles of each. */
export interface Approval {
  declared: OfficeAct
  first: readonly Peran[]
  second: readonly [Peran, ...Peran[]]
}

export interface OpenRequest extends ApprovalRequest, Approval {
  /** A party has joined or left since, so that the first officer's role no longer counts. */
  isOutdated?: boolean
  /** The act would refuse the reader as its second officer. */
  isBarred?: boolean
  sebab_penolakan?: string | null
}

const known = createMemo<readonly Approval[]>()

/** Those of these acts that need two officers: without these parties, or on any installation. */
export function listApprovals(acts: readonly AnyAct[], luar?: Act['luar']): readonly Approval[] {
  return known(acts, luar?.join() ?? 'any', () => deriveApprovals(acts, luar))
}

function deriveApprovals(acts: readonly AnyAct[], luar?: Act['luar']): Approval[] {
  return acts
    .filter((one): one is OfficeAct => 'oleh' in one)
    .filter((one) => !luar || !findAbsence(one, luar))
    .flatMap((declared): Approval[] => {
      if (declared.approval) return [{ declared, first: declared.oleh, second: declared.approval.second }]
      const ways = luar ? [takersOf(declared, luar)] : [declared, declared.instead ?? []].flat()
      return [...ways, ...(declared.pairs ?? [])].flatMap(({ oleh, kedua }) =>
        kedua ? { declared, first: [kedua], second: oleh } : [],
      )
    })
}

/** The requests for these acts that wait for a second officer, oldest first. */
export async function findRequests(act: Act, approvals: readonly Approval[]): Promise<OpenRequest[]> {
  if (approvals.length === 0) return []
  const needsNation = approvals.some(({ first }) => NATIONAL_ROLES.some((peran) => peran === first[0]))
  const names = approvals.map(({ declared }) => declared.tindakan)
  const stored = await findWaitingUsul(act, needsNation, names)
  const requests: OpenRequest[] = []
  for (const approval of approvals) {
    const { declared, first } = approval
    for (const one of stored.filter(({ tindakan }) => tindakan === declared.tindakan)) {
      const isOutdated = first[0] !== one.peran
      // with several pairs, it is another pair's
      if (!isOutdated || !declared.pairs) requests.push({ ...one, ...approval, isOutdated })
    }
    for (const one of (await declared.approval?.find(act)) ?? []) requests.push({ ...one, ...approval })
  }
  for (const one of requests) if (await isBarredFrom(act, one)) one.isBarred = true
  return requests.toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime())
}

async function isBarredFrom(act: Act, request: OpenRequest): Promise<boolean> {
  const { barsSecond } = request.declared
  if (!barsSecond || !mayAnswerRequest(act, request)) return false
  try {
    return await barsSecond(act, { ...request.isi }, request)
  } catch (error) {
    // a request that the register has overtaken stays a task, to be refused
    if (error instanceof Problem) return false
    throw error
  }
}

/** This officer's own that have lapsed. They are shown like refused ones. */
export async function findLapsedRequests(act: Act, approvals: readonly Approval[]): Promise<OpenRequest[]> {
  const requests: OpenRequest[] = []
  for (const approval of approvals.filter(({ first }) => first.some((peran) => peran === act.actor.peran)))
    for (const one of (await approval.declared.approval?.findLapsed?.(act)) ?? [])
      requests.push({ ...one, ...approval, sebab_penolakan: say('usul_lewat_waktu') })
  return requests
}

type Answered = Pick<OpenRequest, 'petugas_id' | 'second' | 'isOutdated' | 'isBarred'>

/** May this officer be the second of the two? */
export function mayConfirm(act: Pick<Act, 'actor'>, request: Answered): boolean {
  return mayAnswerRequest(act, request) && !request.isBarred && !act.actor.isUnconfirmed
}

/** Who has the second role reads a request and may refuse it, also where another must confirm it. */
export function mayAnswerRequest(
  { actor }: Pick<Act, 'actor'>,
  { petugas_id, second, isOutdated }: Answered,
): boolean {
  return petugas_id !== actor.petugas_id && second.some((peran) => peran === actor.peran) && !isOutdated
}
