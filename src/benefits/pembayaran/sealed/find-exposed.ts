import { type RawBuilder, sql } from 'kysely'
import { addPeriode, monthOf, periodeOf } from '../../../core/periode/wib.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { listMonthsFrom, listPeriod } from '../../../core/aturan/owed-months.ts'
import { meansSql } from '../meaning/meaning.ts'

/** Money of a sealed person's place that went to a payer whom she may be unable to reach. */
export interface ExposedOrder {
  individu_id: string
  keluarga_id: string
  program: string
  periode: string
  /** The list that carried it. */
  daftar: string
  waktu: Date
  isArrear: boolean
}

interface Report extends Pick<ExposedOrder, 'program' | 'periode' | 'waktu'> {
  holder_id: string
  jumlah_bulan: number | null
  denied: string[] | null
}

/** Reaches last year's order of a programme that pays once a year. */
const MONTHS_BACK = 24

/** The live orders and sent arrears of a regency's sealed people of which neither the payer nor she has said anything. */
export async function findExposedOrders(act: Act, kode_kabkota: string): Promise<ExposedOrder[]> {
  const { rows: orders } = await ordersSql(act, kode_kabkota).execute(act.tx)
  if (orders.length === 0) return []
  const ids = [...new Set(orders.flatMap((one) => [one.individu_id, one.keluarga_id]))]
  // a failure is work of its own
  const { rows } = await sql<Report>`
    select coalesce(individu_id, keluarga_id) as holder_id, program, periode, jumlah_bulan, waktu, bulan_disangkal as denied
    from pembayaran
    where kode_kabkota = ${kode_kabkota} and ${meansSql('dibayar', 'gagal', 'dikembalikan')}
      and (individu_id = any (${ids}::uuid[]) or keluarga_id = any (${ids}::uuid[]))`.execute(act.tx)
  const reports = Map.groupBy(rows, ({ holder_id }) => holder_id)
  return orders.filter(
    (order) =>
      ![order.individu_id, order.keluarga_id]
        .flatMap((id) => reports.get(id) ?? [])
        .some((report) => isAbout(report, order)),
  )
}

/** Also an order in the name of a member who stayed: earlier releases made him the payee. */
function ordersSql({ now }: Act, kode_kabkota: string): RawBuilder<ExposedOrder> {
  const months = listMonthsFrom(addPeriode(periodeOf(now), -MONTHS_BACK), MONTHS_BACK + 2)
  const isOpen = (waktu: RawBuilder<unknown>): RawBuilder<unknown> =>
    sql`n.kode_kabkota = ${kode_kabkota} and (n.uang_aman is null or ${waktu} > n.uang_aman)`
  return sql<ExposedOrder>`
    select n.individu_id, o.keluarga_id, o.program, o.periode, s.daftar, s.waktu, false as "isArrear" from penanggung n
    join hak h on h.individu_id = n.individu_id and h.kode_kabkota = n.kode_kabkota
    join perintah o on o.tempat_id = h.tempat_id and o.program = h.program and o.kode_kabkota = h.kode_kabkota
      and o.periode = any (${months}::text[]) and o.batal = 0 and (o.individu_id = n.individu_id or o.keluarga_id = n.ditanya_id)
    join perintah_serah s on s.nomor = o.serah and s.program = o.program and s.periode = o.periode and s.kode_kabkota = o.kode_kabkota
    where ${isOpen(sql`s.waktu`)} and not s.dilindungi
    union
    select n.individu_id, k.keluarga_id, u.program, u.periode, k.periode, k.waktu, true from penanggung n
    join susulan_keluar k on k.individu_id = n.individu_id and k.kode_kabkota = n.kode_kabkota
    join susulan u on u.susulan_id = k.susulan_id and u.kode_kabkota = k.kode_kabkota
    where ${isOpen(sql`k.waktu`)} and k.lewat = 'susulan' and k.berkas_id is not null
    order by program, periode`
}

/** An arrear may rest on an earlier report, and may be reported under the month of its list. */
function isAbout(report: Report, { program, periode, daftar, waktu, isArrear }: ExposedOrder): boolean {
  if (report.program !== program || (isArrear && report.waktu < waktu)) return false
  const months = [periode, monthOf(daftar), ...listPeriod(program, periode)]
  return listMonthsFrom(report.periode, report.jumlah_bulan ?? 1).some(
    (month) => months.includes(month) && !report.denied?.includes(month),
  )
}
