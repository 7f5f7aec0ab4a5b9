import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { endOfDate, nextPeriode, periodeOf } from '../../../core/periode/wib.ts'
import { findWaitingUsul, ownKabkota } from '../../../core/perkara/approval/usul-store.ts'
import { defineWork, type Work, type WorkItem } from '../../../core/work/work.ts'
import { findGone } from './find-gone.ts'
import { NAMES_SHOWN } from './look-gone.ts'
import { reportMutasi } from './report-mutasi.ts'

/** Of the month after the oldest death or move. */
const DUE_DAY = 10

/** One item a month. Who dies after the month's list was made goes with the next. */
export const mutasiWork: Work = defineWork('mutasi_bpjs', {
  cost: { kind: 'bulan', class: 'batch', unit: 'round', minutes: 1 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: '/petugas/peserta',
  waiting: (act) => findUnreported(act, ownKabkota(act)),
})

async function findUnreported(act: Act, kode_kabkota: string): Promise<WorkItem[]> {
  const gone = await findGone(act, kode_kabkota)
  if (!gone[0] || (await hasMonthsList(act, kode_kabkota))) return []
  const due = endOfDate(`${nextPeriode(periodeOf(gone[0].sejak))}-${DUE_DAY}`)
  return [{ due, jumlah: gone.length, drawn: Math.min(gone.length, NAMES_SHOWN), subject: 'BPJS' }]
}

/** It has been made, or waits for the head. */
async function hasMonthsList(act: Act, kode_kabkota: string): Promise<boolean> {
  const { rows } = await sql`select p.perkara_id from pbi d
    join perkara p on p.perkara_id = d.perkara_id and p.kode_kabkota = d.kode_kabkota
    where d.kode_kabkota = ${kode_kabkota} and d.perubahan = 'hapus' and p.kanal = 'sistem'
      and p.periode = ${periodeOf(act.now)} limit 1`.execute(act.tx)
  if (rows.length > 0) return true
  return (await findWaitingUsul(act, false)).some(({ tindakan }) => tindakan === reportMutasi.tindakan)
}
