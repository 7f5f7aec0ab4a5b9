import { readMatters } from '../../../src/administration/tugas/matters.ts'
import { DECLARED } from '../../../src/main/assembly/features.ts'
import type { Who } from '../cases.ts'
import { act, type Regency } from '../regency.ts'

/** The address of each matter in this officer's inbox. */
export async function listInboxLinks(regency: Regency, who: Who): Promise<string[]> {
  return (await act(regency, who, (own) => readMatters(own, DECLARED))).map(({ href }) => href)
}

/** Does their inbox lead to the case or request with this id? */
export async function isInInbox(regency: Regency, who: Who, id: string): Promise<boolean> {
  return (await listInboxLinks(regency, who)).some((href) => href.includes(id))
}
