import { DAY_MS } from '../../../platform/lib/duration.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { type ClientCase, listClientCases } from '../../../fieldwork/pendamping/client/client-store.ts'
import type { Pendamping } from '../../../fieldwork/pendamping/pendamping.ts'
import { type ClientStanding, isListedCase, readClientStandings } from './standing.ts'

export type ListedClient = ClientCase & ClientStanding

/** The list's filters. The report counts by the same. `today` is YYYY-MM-DD. */
export const CLIENT_FILTERS = {
  semua: () => true,
  kami: ({ turn, keperluan }) => turn?.party === 'anda' && keperluan.includes('melengkapi'),
  terlambat: ({ turn }, today) =>
    turn !== null && turn.party !== 'anda' && turn.until !== null && turn.until < today,
  ditolak: ({ isRefused }) => isRefused,
  terdaftar: (one) => isListedCase(one),
  menerima: ({ stage }) => stage === 'menerima',
} as const satisfies Record<string, (one: ListedClient, today: string) => boolean>
export type ClientFilter = keyof typeof CLIENT_FILTERS

export function keepClients<T extends ListedClient>(
  list: readonly T[],
  filter: ClientFilter,
  today: string,
): T[] {
  return list.filter((one) => CLIENT_FILTERS[filter](one, today))
}

/** Whole days from one date to a later one. */
export function countDays(from: string, to: string): number {
  return Math.round((Date.parse(to) - Date.parse(from)) / DAY_MS)
}

export function findMedian(values: readonly number[]): number | null {
  const sorted = values.toSorted((a, b) => a - b)
  const [low, high] = [sorted[Math.floor((sorted.length - 1) / 2)], sorted[Math.floor(sorted.length / 2)]]
  return low === undefined || high === undefined ? null : Math.round((low + high) / 2)
}

/** From the sending to the listing, for each who is listed. */
export function listDaysToListing(list: readonly ListedClient[]): number[] {
  return list.flatMap((one) =>
    isListedCase(one) && one.decided ? countDays(dateOf(one.created_at), dateOf(one.decided)) : [],
  )
}

/** All that she may read: our turn, then what is late at an office, then the rest; in each the earliest day first. */
export async function readClientList(act: Act, pendamping: Pendamping): Promise<ListedClient[]> {
  const today = dateOf(act.now)
  const list = await readClientStandings(act, await listClientCases(act, pendamping))
  const keyed = list.map((one) => {
    const isFirst = [CLIENT_FILTERS.kami(one), CLIENT_FILTERS.terlambat(one, today), one.turn !== null, true]
    return { one, key: `${isFirst.indexOf(true)} ${one.turn?.until ?? 'z'}` }
  })
  const newestFirst = (a: ListedClient, b: ListedClient): number =>
    b.created_at.getTime() - a.created_at.getTime() || (a.tiket < b.tiket ? -1 : 1)
  return keyed
    .toSorted((a, b) => (a.key === b.key ? newestFirst(a.one, b.one) : a.key < b.key ? -1 : 1))
    .map(({ one }) => one)
}
