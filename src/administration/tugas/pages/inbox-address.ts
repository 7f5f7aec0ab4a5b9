import { type Static, Type } from 'typebox'
import { INBOX, withQuery } from '../../../core/perkara/queue/queue-address.ts'
import { WORK_KINDS } from '../../../core/work/cost.ts'

/** The filters of the inbox. */
export const INBOX_QUERY = Type.Object({
  golongan: Type.Optional(Type.Enum([...WORK_KINDS])),
  lewat: Type.Optional(Type.Literal('ya')),
  desa: Type.Optional(Type.String({ pattern: '^([0-9]{10})?$' })),
  halaman: Type.Optional(Type.String({ pattern: '^[1-9][0-9]{0,3}$' })),
})
export type InboxQuery = {
  [Name in keyof Static<typeof INBOX_QUERY>]?: Static<typeof INBOX_QUERY>[Name] | undefined
}

export function inboxHref(query: InboxQuery = {}): string {
  return withQuery(INBOX, query)
}
