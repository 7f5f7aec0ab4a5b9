import type { FastifyRequest } from 'fastify'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { readCredential, requireActor } from '../../../platform/http/session.ts'
import { findInRole } from '../../../core/petugas/session-store.ts'
import { isOpportunity, listInbox, listLate } from '../../../administration/tugas/inbox.ts'
import { readMatters } from '../../../administration/tugas/matters.ts'
import type { OfficeDeps } from '../frame/office.ts'

/** The rows of the inbox of one role. */
export interface RoleCount {
  peran: string
  jumlah: number
  terlambat: number
  isUrgent: boolean
}

/** A transaction reads only what its role may, so each of the officer's other roles is counted in one of its own. */
export async function countOtherRoles(deps: OfficeDeps, request: FastifyRequest): Promise<RoleCount[]> {
  const { peran, roles = [] } = requireActor(request)
  const counts: RoleCount[] = []
  for (const other of roles.filter((one) => one !== peran)) {
    const actor = await findInRole(deps.db, readCredential(request), other)
    if (actor?.peran === other) counts.push(await runAct(deps, actor, (act) => countRole(act, deps)))
  }
  return counts
}

async function countRole(act: Act, { acts, work }: OfficeDeps): Promise<RoleCount> {
  const tasks = listInbox(await readMatters(act, { acts, work: work.filter((one) => !isOpportunity(one)) }))
  return {
    peran: act.actor.peran,
    jumlah: tasks.length,
    terlambat: listLate(tasks, act.now).length,
    isUrgent: tasks.some(([first]) => first.isUrgent),
  }
}
