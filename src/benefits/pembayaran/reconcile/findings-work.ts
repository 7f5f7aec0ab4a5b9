import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { regencyOfCode } from '../../../core/kepesertaan/anggaran.ts'
import { defineWork, type Work, type WorkItem } from '../../../core/work/work.ts'
import { PROGRAM_PAGE, programAddress } from '../../program/look-program.ts'
import type { FindingKind, Owner } from './line.ts'
import { readTotals } from './totals.ts'

/** The page that lists a period's open findings of one kind. An officer of one regency needs no `kode_kabkota`. */
export function findingsAddress(
  program: string,
  periode: string,
  jenis: FindingKind,
  kode_kabkota = '',
): string {
  return `${answeredAddress(program, periode, kode_kabkota)}&jenis=${jenis}`
}

/** The page that lists a period's answered findings. */
export function answeredAddress(program: string, periode: string, kode_kabkota = ''): string {
  return `${PROGRAM_PAGE}/${program}/temuan?${new URLSearchParams({ periode, ...(kode_kabkota && { kode_kabkota }) })}`
}

export const FINDINGS_WORK: readonly Work[] = [
  defineWork('temuan_bayar', {
    cost: { kind: 'pembayaran', class: 'task', unit: 'family', minutes: 6 },
    owners: ['verifikator'],
    whenLate: ['kepala_opd'],
    href: PROGRAM_PAGE,
    waiting: (act) => findWaiting(act, 'verifikator'),
  }),
  defineWork('temuan_desa', {
    cost: { kind: 'pembayaran', class: 'task', unit: 'family', minutes: 6 },
    owners: ['operator_desa'],
    whenLate: ['camat', 'verifikator'],
    href: PROGRAM_PAGE,
    waiting: (act) => findWaiting(act, 'operator_desa'),
  }),
  defineWork('temuan_warga', {
    cost: { kind: 'pembayaran', class: 'task', unit: 'family', minutes: 6 },
    owners: ['kepala_opd'],
    whenLate: [],
    href: PROGRAM_PAGE,
    waiting: (act) => findWaiting(act, 'kepala_opd'),
  }),
]

async function findWaiting(act: Act, owner: Owner): Promise<WorkItem[]> {
  const isOwn = sql`kode_kabkota = any (${act.actor.kabkota.split(',')}::text[]) and tenggat is not null
    and isi -> 'open' @> ${JSON.stringify([{ owner }])}::jsonb`
  const hasSeveral = act.actor.kabkota.includes(',')
  return (await readTotals(act, isOwn)).flatMap(({ program, periode, open, kode_kabkota }) =>
    open.flatMap(({ jenis, count: jumlah, due, ...one }) =>
      one.owner === owner && due !== null
        ? {
            due: new Date(due),
            jumlah,
            // an office that pays by itself finds the file, the sheet and the ticks on the programme's page
            href:
              jenis === 'tanpa_kabar' && regencyOfCode(program)
                ? programAddress(program, { periode })
                : findingsAddress(program, periode, jenis, hasSeveral ? kode_kabkota : ''),
          }
        : [],
    ),
  )
}
