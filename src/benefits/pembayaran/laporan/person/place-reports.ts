import type { Act } from '../../../../platform/audit/act.ts'
import { mapPaced } from '../../../../platform/lib/memory/pace.ts'
import { findHiddenPayees } from '../../payees/find-hidden-payees.ts'
import { findShared } from '../../payees/find-recipients.ts'
import { reportIdOf } from '../decide/report-id.ts'
import type { Report, Placed } from '../report-types.ts'

export async function placeReports(act: Act, reports: readonly Report[]): Promise<Placed[]> {
  if (reports.length === 0) return []
  const shared = await findShared(
    act,
    reports.map(({ one }) => one),
  )
  const payeeOf = await findHiddenPayees(
    act,
    reports.flatMap(({ whose }) => whose.keluarga_id ?? []),
  )
  const held = await mapPaced(reports, (report): Placed => {
    const { row, one, whose, apparent } = report
    // on the page of the family that she has left behind, news under her NIK would tell of her
    const isApart = one.isSealed && shared.has(whose.keluarga_id ?? '')
    const own = (isApart ? one.individu_id : (whose.individu_id ?? whose.keluarga_id)) ?? ''
    const named = one.individu_id ?? row.nik
    const payee = isApart
      ? undefined
      : payeeOf({ ...whose, program: row.program, periode: row.periode, tanggal: row.tanggal, named })
    // the id that the row would have without her, so that the sender's counts tell nothing
    const apparentId = apparent?.individu_id ?? apparent?.keluarga_id ?? own
    const plainId = reportIdOf(act, apparentId, row)
    return {
      report,
      isApart,
      payee,
      plainId,
      apparentId,
      holder_id: payee?.isShared ? payee.individu_id : own,
    }
  })
  // others first: whether a member of the family is protected changes no count
  const rankOf = ({ report }: Placed): number =>
    2 * Number(report.one.isSealed) + Number(report.doubt !== null)
  return held.toSorted((a, b) => rankOf(a) - rankOf(b))
}
