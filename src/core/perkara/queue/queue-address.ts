import type { QueueRow } from './queue-store.ts'

/** The filters of a queue, as in its URL. */
export interface QueueQuery {
  status?: string | undefined
  /** `semua`: all open cases, also those that wait for others. */
  bagian?: string | undefined
  wilayah?: string | undefined
  /** Only people with this mark. */
  siapa?: string | undefined
  /** Another order than by due date. */
  urut?: string | undefined
  /** The last case of the previous page. */
  sesudah?: string | undefined
}

/** The one page for the waiting cases of every kind. */
export const INBOX = '/petugas/tugas'

/** The inbox with these filters. Without `jenis` it has every kind. */
export function hrefOf(jenis: string | undefined, query: QueueQuery & { baru?: string } = {}): string {
  return withQuery(INBOX, { jenis, ...query })
}

/** An address with these parameters, without the empty ones. */
export function withQuery(path: string, query: Readonly<Record<string, string | undefined>>): string {
  const said = Object.entries(query).flatMap(([name, value]) => (value ? [[name, value]] : []))
  return said.length === 0 ? path : `${path}?${new URLSearchParams(said)}`
}

/** The page of a case. Its next one is looked for in the same part of the queue. */
export function caseHref(perkara_id: string, { wilayah, siapa, urut }: QueueQuery): string {
  return withQuery(`/petugas/kasus/${perkara_id}`, { wilayah, siapa, urut })
}

/** The cursor of a queue, for the URL of the next page. */
export function keyOf({ tenggat, perkara_id }: Pick<QueueRow, 'tenggat' | 'perkara_id'>): string {
  return `${tenggat.toISOString()}_${perkara_id}`
}
