import { sql } from 'kysely'
import type { Act } from '../../audit/act.ts'
import { addPeriode, periodeOf, startOfDate } from '../../periode/wib.ts'
import { isWithin } from '../queue-store.ts'
import type { Month, OpenCases } from './bulan.ts'

/** This month in a regency, with its open cases of all months. */
export async function readMonth({ tx, now }: Act, kode_kabkota: string): Promise<Month> {
  const { rows: open } = await sql<OpenCases>`
    select jenis, jalur, status, periode, count(*)::int as jumlah, min(tenggat) as tenggat from perkara
    where kode_kabkota = ${kode_kabkota} and tenggat is not null group by jenis, jalur, status, periode`.execute(
    tx,
  )
  return { kode_kabkota, periode: periodeOf(now), open }
}

/** Steps have no index by time, so they are found by their cases: open ones, and those of the last months. */
const MONTHS_BACK = 6

/** On how many cases each act was taken since the month began, by `<kind> <act>`. */
export async function countTaken(
  { tx }: Act,
  { kode_kabkota, periode }: Month,
): Promise<ReadonlyMap<string, number>> {
  const { rows } = await sql<{ jenis: string; tindakan: string; jumlah: number }>`
    select e.jenis, e.tindakan, count(distinct e.perkara_id)::int as jumlah from perkara p
    join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and ${isWithin([kode_kabkota])}
      and (p.tenggat is not null or p.periode >= ${addPeriode(periode, -MONTHS_BACK)}) and e.waktu >= ${startOfDate(`${periode}-01`)}
    group by e.jenis, e.tindakan`.execute(tx)
  return new Map(rows.map(({ jenis, tindakan, jumlah }) => [`${jenis} ${tindakan}`, jumlah]))
}
