import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import { dateOf } from '../../core/periode/wib.ts'
import {
  isFoundShort,
  type Keluar,
  type Line,
  meansFailed,
  meansUncollected,
  type StoredReport,
} from '../pembayaran/public.ts'

/** The report by which a line's money is with the office again, unless the line has gone out since. */
export function findFailure(
  { reports }: Line,
  keluar: readonly Keluar[],
  lewat: Anggaran['lewat'],
): StoredReport | undefined {
  const [report, last] = [reports.at(-1)?.of, keluar.at(-1)]
  if (!report || keluar.some(({ laporan_id }) => report.ids.includes(laporan_id ?? ''))) return undefined
  // late news of the attempt before says nothing about this one
  if (last && (report.waktu < last.waktu || (last.laporan_id && report.tanggal < dateOf(last.waktu))))
    return undefined
  // a transfer that nobody has withdrawn lies in the payee's account
  const isUncollected = lewat === 'tunai' && meansUncollected(report)
  return isFoundShort(report) || meansFailed(report) || isUncollected ? report : undefined
}
