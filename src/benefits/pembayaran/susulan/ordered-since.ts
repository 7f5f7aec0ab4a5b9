import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { listPeriod } from '../../../core/aturan/owed-months.ts'
import type { Cut } from '../../../core/kepesertaan/hak/entries.ts'
import type { Claim } from './claims.ts'

/** A line that was first ordered after its failure was reported has been sent again by that order. Nothing is left to decide. */
export async function dropFailuresBeforeOrder(
  { tx }: Act,
  { kode_kabkota, program }: Omit<Cut, 'periode'>,
  claims: readonly Claim[],
): Promise<void> {
  const failed = claims.filter(({ isLine, failure }) => isLine && failure?.waiting.length)
  if (failed.length === 0) return
  const periodOf = ({ periode }: Claim): string => listPeriod(program, periode)[0] ?? periode
  const { rows } = await sql<{ tempat_id: string; periode: string; waktu: Date }>`
    select o.tempat_id, o.periode, min(s.waktu) as waktu from perintah o
    join perintah_serah s on s.program = o.program and s.periode = o.periode and s.nomor = o.serah and s.kode_kabkota = o.kode_kabkota
    where o.kode_kabkota = ${kode_kabkota} and o.program = ${program} and o.periode = any (${[...new Set(failed.map(periodOf))]}::text[])
      and o.tempat_id = any (${uuidArray(new Set(failed.map(({ tempat_id }) => tempat_id)))})
    group by 1, 2`.execute(tx)
  const ordered = new Map(rows.map(({ tempat_id, periode, waktu }) => [`${tempat_id} ${periode}`, waktu]))
  for (const claim of failed) {
    const since = ordered.get(`${claim.tempat_id} ${periodOf(claim)}`)
    const reports = claim.shares.filter(({ ids }) => ids.some((id) => claim.failure?.waiting.includes(id)))
    if (since && reports.every(({ waktu }) => waktu < since)) claim.failure = undefined
  }
}
