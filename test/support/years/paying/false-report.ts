import type { Line } from '../../../../src/benefits/pembayaran/reconcile/line.ts'
import { sumBy } from '../../../../src/platform/lib/sum.ts'
import type { Office } from '../office.ts'
import { noteFault } from '../story.ts'
import { uploadReport } from './doors.ts'
import { listFindings } from './judge-money.ts'
import { rateIn } from './owed.ts'
import { formatPaid } from './payer.ts'
import type { Tale } from './tale.ts'

/** One administrator calls her arrears paid, before any list has carried them. */
export async function sendFalseReport(office: Office, { story, falseReport }: Tale): Promise<void> {
  if (!falseReport) return
  const rows = falseReport.months.map((periode) => ({
    acuan: story.people[0]?.nik ?? '',
    program: 'BPNT' as const,
    periode,
    jumlah_bulan: 1,
    jumlah: rateIn(periode, office.hasMinistry),
  }))
  falseReport.berkas_id = await uploadReport(office, 'agus', formatPaid(rows, office.today))
}

/** It must be a finding that settles nothing. Two officers who see one reverse the file, and the arrears are due again. */
export async function answerFalseReport(office: Office, tale: Tale, lines: readonly Line[]): Promise<void> {
  const { story, falseReport } = tale
  if (!falseReport) return
  delete tale.falseReport
  for (const periode of falseReport.months) {
    const own = lines.filter((line) => line.periode === periode)
    const said = `BPNT ${periode}: "paid" without an order`
    if (!listFindings(own).includes('tanpa_perintah')) noteFault(story, `${said} is no finding`)
    if (sumBy(own, ({ outstanding }) => outstanding) !== rateIn(periode, office.hasMinistry))
      noteFault(story, `${said} settles the arrear`)
  }
  if (!listFindings(lines).includes('tanpa_perintah')) return
  const reversal = {
    peristiwa_id: office.newId(),
    berkas_laporan_id: falseReport.berkas_id,
    sebab_batal_laporan: 'Bank tidak pernah membayar baris ini.',
  }
  await office.post('budi', 'pembayaran/reverseLaporan', reversal)
  await office.post('hendra', 'pembayaran/reverseLaporan', reversal)
  story.diary.push(`${office.today} two officers reverse the report`)
}
