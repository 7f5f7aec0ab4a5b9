import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { maxBy, sumBy } from '../../../platform/lib/sum.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Evidence, Found } from './find-findings.ts'
import type { Book } from './book.ts'
import { findPayeesDeath, findReportsPayee, isAfterDeath } from './paid-dead.ts'
import type { Place } from './find-places.ts'

/**
 * Local payments that are dated in their payee's lifetime, but were stored after it. Such a date is one officer's word, unless
 * a bank gives it for a transfer that was ordered here. Also those from a day on which another report had the payee dead, and in any
 * programme payments without a day that may have followed the death.
 */
export function judgeLateRecords(evidence: Evidence): Found[] {
  const { book, place, amounts, reports, deaths } = evidence
  if (deaths.size === 0 || amounts.paid === 0) return []
  const late = reports.flatMap((report) => {
    const { keadaan, tanggal, tanggal_ragu, waktu, ditandai } = report.of
    const isDated = tanggal_ragu !== 'kosong'
    if (ditandai === 'sebagian' || (isDated && !book.scheme.anggaran)) return []
    const death = keadaan === 'dibayar' && findPayeesDeath(evidence, report)
    if (!death || isAfterDeath(place, report.of, death)) return []
    const isBelieved = isDated && place.isTransfer && tanggal >= dateOf(place.period.opened)
    const isLate = dateOf(waktu) > death.tanggal && !isBelieved
    const wasReported = death.reportedFrom !== undefined && death.reportedFrom <= tanggal
    if (!isLate && !wasReported) return []
    return { report, known: Math.max(waktu.getTime(), death.waktu.getTime()) }
  })
  const last = late.at(-1)?.report
  if (!last) return []
  const reported = sumBy(late, ({ report }) => report.jumlah ?? 0)
  const sejak = new Date(maxBy(late, ({ known }) => known))
  return [
    {
      jenis: 'dicatat_meninggal',
      jumlah: Math.min(reported, amounts.paid),
      sejak,
      report: last,
      deceased_id: findReportsPayee(place, last),
    },
  ]
}

/** Notes which of these places last went out in a local programme's bank file. As the system. */
export async function markTransfers({ tx }: Act, { scheme }: Book, places: readonly Place[]): Promise<void> {
  if (scheme.anggaran?.lewat !== 'bank' || places.length === 0) return
  const { rows } = await sql<Record<'periode' | 'holder_id' | 'lewat', string>>`
    select periode, holder_id, lewat from anggaran_keluar
    where kode_kabkota = ${scheme.kode_kabkota} and program = ${scheme.program}
      and holder_id = any (${places.map(({ holder_id }) => holder_id)}::uuid[]) order by urutan`.execute(tx)
  const last = new Map(rows.map(({ periode, holder_id, lewat }) => [`${periode} ${holder_id}`, lewat]))
  for (const place of places)
    place.isTransfer = last.get(`${place.period.periode} ${place.holder_id}`) === 'bank'
}
