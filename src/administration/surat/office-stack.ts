import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { codesWhere, NEWS } from '../../core/kabar/kabar-rules.ts'
import { isOvertakenSql } from '../../core/kabar/overtaken.ts'
import { defineWork, dueAfter, type Work } from '../../core/work/work.ts'
import { type Cetakan, MOST_PRINTS } from './cetakan-store.ts'
import { countSurat, pickNotices, readNotices, type Surat } from './surat.ts'
import { IS_BY_OFFICE, IS_OPEN, IS_SHUT, LETTER_DAYS, letterIdSql, NOTICES, PRINTERS } from './waiting.ts'

// The decisions that the social office prints and folds shut, for the village to carry. They wait for that even when the
// village has handed over its own letter, or an SMS has gone: neither has the amount, and the telephone may be the village's.
// Whoever pays out must not be able to keep the amount from a family.

/** An older decision is no news any more. */
const STACK_DAYS = 90
/** As in the index kabar_keputusan. */
const IS_INDEXED = sql`k.kanal <> 'halaman' and k.kode not like 'pembayaran.%'`

export const officeLettersWork: Work = defineWork('surat_keputusan', {
  cost: { kind: 'surat', class: 'batch', unit: 'village', minutes: 1.5 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: '/petugas/kabar',
  async waiting(act) {
    const { rows } = await sql<{ created_at: Date }>`
      select k.created_at from ${NOTICES} where ${isUnprinted(act)} order by k.dicetak_dinas, k.created_at limit 1`.execute(
      act.tx,
    )
    const [oldest] = rows
    return oldest
      ? [{ due: dueAfter(oldest.created_at, LETTER_DAYS), jumlah: await countUnprinted(act) }]
      : []
  },
})

export interface OfficeStack {
  /** Letters to print, up to MOST_COUNTED. */
  jumlah: number
  /** The newest prints, which can be fetched again. */
  prints: readonly Omit<Cetakan, 'jumlah'>[]
}

export async function readOfficeStack(act: Act): Promise<OfficeStack> {
  if (!PRINTERS.includes(act.actor.peran)) return { jumlah: 0, prints: [] }
  const { rows: prints } = await sql<OfficeStack['prints'][number]>`
    select k.cetakan_dinas_id as cetakan_id, min(k.dicetak_dinas) as dicetak_pada from ${NOTICES}
    where ${isLatelyPrinted(act)} group by 1 order by 2 desc, 1 limit ${MOST_PRINTS}`.execute(act.tx)
  return { jumlah: await countUnprinted(act), prints }
}

/** The notices of this print; for a new id, those of the next letters. */
export async function findOfficePrint(act: Act, cetakan_id: string): Promise<Surat[]> {
  if (!PRINTERS.includes(act.actor.peran)) return []
  const again = await pickNotices(act, sql`${isLatelyPrinted(act)} and k.cetakan_dinas_id = ${cetakan_id}`)
  const ids = again.length > 0 ? again : await pickNotices(act, isUnprinted(act))
  return readNotices(act, ids, letterIdSql(sql`${cetakan_id}`))
}

function countUnprinted(act: Act): Promise<number> {
  return countSurat(act, { which: isUnprinted(act), isPrinted: sql`false` })
}

function isUnprinted(act: Act): RawBuilder<unknown> {
  return sql`${isDecision(act)} and k.dicetak_dinas is null and k.created_at >= ${daysAgo(act, STACK_DAYS)}`
}

function isLatelyPrinted(act: Act): RawBuilder<unknown> {
  return sql`${isDecision(act)} and k.dicetak_dinas >= ${daysAgo(act, LETTER_DAYS)}`
}

/** Of the notices about amounts, all but a fall are forecasts. A letter in her own form may be here whatever it says. */
function isDecision({ actor }: Act): RawBuilder<unknown> {
  return sql`k.kode_kabkota in (${sql.join(actor.kabkota.split(','))}) and ${IS_OPEN} and ${IS_INDEXED}
    and k.status <> 'batal' and i.status_hidup = 'hidup' and i.dihapus_pada is null
    and (k.kode = any (${codesWhere(({ closed }) => closed !== undefined)}::text[])
        and coalesce(k.alasan = 'nilai.turun' or k.alasan not like 'nilai.%', true)
      or ${IS_SHUT} and k.kode <> all (${NEWS}::text[]))
    and not ${IS_BY_OFFICE} and not ${isOvertakenSql('k')}`
}

function daysAgo({ now }: Act, days: number): Date {
  return new Date(now.getTime() - days * DAY_MS)
}
