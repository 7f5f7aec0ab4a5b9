import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import type { Family } from '../../../records/individu/public.ts'
import { findGoneReportsOfRecords } from '../../../benefits/pembayaran/public.ts'
import type { RecordRow } from './history.ts'

/** A row for each member whose death or move is reported, while it has not taken effect. */
export async function lookReportedDeaths(act: Act, { members, kode_kabkota }: Family): Promise<RecordRow[]> {
  const recordsOf = new Map(
    members.map(({ individu_id, records }) => [individu_id, [individu_id, ...records]]),
  )
  const reports = await findGoneReportsOfRecords(act, kode_kabkota, recordsOf)
  return members.flatMap(({ individu_id, fakta }): RecordRow[] => {
    const report = reports.get(individu_id)
    if (!report) return []
    const tag = say(`dilaporkan.menunggu.${report.awaits}`)
    const text = say(`keluarga.kabar_${report.hal}`)
    return [{ icon: 'triangle-alert', text, notes: [{ text: `${shownName(fakta)} `, tag, tone: 'warn' }] }]
  })
}
