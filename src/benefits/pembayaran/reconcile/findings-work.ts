import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { defineWork, type Work, type WorkItem } from '../../../core/work/work.ts'
import { PROGRAM_PAGE } from '../../program/look-program.ts'
import type { FindingKind, Owner } from './line.ts'
import { readTotals } from './totals.ts'

/** The page that lists a period's findings of one kind. */
export function findingsAddress(program: string, periode: string, jenis: FindingKind): string {
  return `${PROGRAM_PAGE}/${program}/temuan?${new URLSearchParams({ periode, jenis })}`
}

export const FINDINGS_WORK: readonly Work[] = [
  defineWork('temuan_bayar', {
    owners: ['verifikator'],
    whenLate: ['kepala_opd'],
    href: PROGRAM_PAGE,
    waiting: (act) => findWaiting(act, 'verifikator'),
  }),
  defineWork('temuan_desa', {
    owners: ['operator_desa'],
    whenLate: ['camat', 'verifikator'],
    href: PROGRAM_PAGE,
    waiting: (act) => findWaiting(act, 'operator_desa'),
  }),
  defineWork('temuan_warga', {
    owners: ['kepala_opd'],
    whenLate: [],
    href: PROGRAM_PAGE,
    waiting: (act) => findWaiting(act, 'kepala_opd'),
  }),
]

async function findWaiting(act: Act, owner: Owner): Promise<WorkItem[]> {
  const isOwn = sql`kode_kabkota = any (${act.actor.kabkota.split(',')}::text[]) and tenggat is not null
    and isi -> 'open' @> ${JSON.stringify([{ owner }])}::jsonb`
  return (await readTotals(act, isOwn)).flatMap(({ program, periode, open }) =>
    open.flatMap(({ jenis, count: jumlah, due, ...one }) =>
      one.owner === owner && due !== null
        ? { due: new Date(due), jumlah, href: findingsAddress(program, periode, jenis) }
        : [],
    ),
  )
}
