import type { FastifyRequest } from 'fastify'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { readCredential, requireActor } from '../../../platform/http/session.ts'
import { findInRole } from '../../../core/petugas/session-store.ts'
import { isOpportunity, listInbox, type Task } from '../../../administration/tugas/inbox.ts'
import { type Matter, readMatters } from '../../../administration/tugas/matters.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { showAsChosen } from '../../../platform/http/office-language.ts'
import { type InboxRow, readInboxRows } from './read-rows.ts'

/** The inbox of one of an officer's other roles. `rows` are its first tasks in words. */
export interface RoleWork {
  peran: string
  tasks: readonly Task[]
  rows: readonly InboxRow[]
}

/**
 * A transaction reads only what its role may, so each of the officer's other roles is read in one of its own. Only the
 * `mostRows` first tasks of a role are opened for their names.
 */
export async function readOtherRoles(
  deps: OfficeDeps,
  request: FastifyRequest,
  mostRows: number,
): Promise<RoleWork[]> {
  const { peran, roles = [] } = requireActor(request)
  const found: RoleWork[] = []
  for (const other of roles.filter((one) => one !== peran)) {
    const actor = await findInRole(deps.db, readCredential(request), other)
    if (actor?.peran === other && !actor.isWaiting)
      found.push(
        await runAct(deps, actor, (act) => showAsChosen(request, () => readRole(act, deps, mostRows))),
      )
  }
  return found
}

async function readRole(act: Act, deps: OfficeDeps, mostRows: number): Promise<RoleWork> {
  const { acts, work } = deps
  const tasks = listInbox(await readMatters(act, { acts, work: work.filter((one) => !isOpportunity(one)) }))
  const rows = mostRows > 0 ? await readInboxRows(act, deps, tasks.slice(0, mostRows)) : []
  return { peran: act.actor.peran, tasks, rows }
}

/** The roles that have work beyond `own`, each with that work. What waits for two roles stands under the first. */
export function dropSharedWork(own: readonly Matter[], roles: readonly RoleWork[]): RoleWork[] {
  const keyOf = ({ name, href }: Matter): string => `${name} ${href}`
  const seen = new Set(own.map(keyOf))
  return roles.flatMap(({ peran, tasks: all, rows }) => {
    const tasks = all.filter((task) => task.some((one) => !seen.has(keyOf(one))))
    for (const one of tasks.flat()) seen.add(keyOf(one))
    return tasks.length > 0 ? { peran, tasks, rows: rows.filter(({ task }) => tasks.includes(task)) } : []
  })
}
