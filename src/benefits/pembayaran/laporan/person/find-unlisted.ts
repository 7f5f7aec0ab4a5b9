import type { Act } from '../../../../platform/audit/act.ts'
import { regencyOfCode } from '../../../../core/kepesertaan/anggaran.ts'
import { type Asked, findReceives, type Receives } from '../../../../core/kepesertaan/receives.ts'
import { findHeldFiles } from '../../../../intake/impor/public.ts'
import type { Attributed, Report } from '../report-types.ts'
import { IN_LEDGER, keyOf } from '../store/note-served.ts'
import type { PaymentRow } from '../payment-row.ts'

/** Why somebody who was paid is no recipient. `menunggu`: a note waits for a second officer. `tiada`: nothing waits. */
export const UNLISTED = ['tiada', 'menunggu'] as const
export type Unlisted = (typeof UNLISTED)[number]

/** The paid rows whose person or family does not receive their programme today, as the sender sees the register. */
export async function findUnlisted(
  act: Act,
  rows: readonly Attributed[],
): Promise<Map<PaymentRow, Unlisted>> {
  // a local programme has its decree, and a finding for anybody else
  const paid = rows.flatMap(({ row, report, isTold, shown }) => {
    if (!isTold || !report || !shown || row.keadaan !== 'dibayar' || regencyOfCode(row.program)) return []
    return {
      ...report,
      one: shown,
      whose: shown === report.one ? report.whose : (report.apparent ?? report.whose),
    }
  })
  const unlisted = new Map<PaymentRow, Unlisted>()
  for (const [kode_kabkota, own] of Map.groupBy(paid, ({ one }) => one.kode_kabkota)) {
    const today = await findStatus(act, { kode_kabkota }, own)
    const others = own.filter((one) => today(one) !== 'ikut')
    if (others.length === 0) continue
    const heldFiles = [...(await findHeldFiles(act, kode_kabkota)).keys()]
    const later = await findStatus(act, { kode_kabkota, assumed: 'waiting', heldFiles }, others)
    for (const one of others) {
      const isNoted = !later(one) && !IN_LEDGER.includes(one.row.program) && !act.actor.isUnconfirmed
      unlisted.set(one.row, isNoted || later(one) === 'ikut' ? 'menunggu' : 'tiada')
    }
  }
  return unlisted
}

async function findStatus(
  act: Act,
  asked: Asked,
  reports: readonly Report[],
): Promise<(report: Report) => Receives['status'] | undefined> {
  const individuIds = reports.flatMap(({ whose }) => whose.individu_id ?? [])
  const keluargaIds = reports.flatMap(
    ({ whose, one }) => whose.keluarga_id ?? one.families.map((home) => home.keluarga_id),
  )
  const words = await findReceives(act, { ...asked, individuIds, keluargaIds })
  const known = new Map(words.map((word) => [keyOf(word.program, word), word.status]))
  return ({ row, whose }) => known.get(keyOf(row.program, whose))
}
