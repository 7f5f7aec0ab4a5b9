import { type RawBuilder, sql } from 'kysely'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import type { OrderPeriod } from '../../../core/kepesertaan/perintah/order-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { sealedPayeesSql } from './sealed-orders.ts'
import type { HandedFile } from './taken-files.ts'

// An order is for all of a holder's month, while each grant of unplanned aid may go out on a sheet of its own.

/** A month's lines. Each has carried the rupiah from `earlier` up to `jumlah`. */
function linesSql({ kode_kabkota, program, periode }: OrderPeriod): RawBuilder<unknown> {
  return sql`select kode_kabkota, holder_id, urutan, nama_id, laporan_id, waktu, jumlah::float8,
      coalesce(sebelumnya, case when laporan_id is null and lag(jumlah) over w < jumlah then lag(jumlah) over w end, 0)::float8 as earlier
    from anggaran_keluar where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode}
    window w as (partition by kode_kabkota, holder_id order by urutan)`
}

/** By holder, the aid that had gone out before this sheet. */
export async function findCarriedBefore(
  { tx }: Act,
  file: HandedFile,
  periode: string,
): Promise<Map<string, number>> {
  const { rows } = await sql<Pick<SheetLine, 'holder_id' | 'earlier'>>`
    select holder_id, min(earlier) as earlier from (${linesSql({ ...file, periode })}) k where waktu = ${file.waktu} group by 1`.execute(
    tx,
  )
  return new Map(rows.map(({ holder_id, earlier }) => [holder_id, earlier]))
}

interface SheetLine {
  berkas_id: string
  holder_id: string
  earlier: number
  jumlah: number
  /** The kind of change that has ended its order. */
  ended: string | null
  /** Its decree's row replaces those before it. */
  isAmended: boolean
}

interface Carried {
  berkas_id: string
  rupiah: number
  /** Its order has passed to a later sheet. */
  isFollowed: boolean
}

/** What each sheet has carried for each holder, less what went out again or was dropped by a decree. As the system. */
export async function findSheetAmounts(
  { tx }: Act,
  anggaran: Anggaran,
  periode: string,
  withSealed: boolean,
): Promise<Carried[]> {
  const { kode_kabkota, program, unit } = anggaran
  const { rows } = await sql<SheetLine>`
    select distinct on (k.holder_id, k.urutan) s.berkas_id, k.holder_id, k.earlier, k.jumlah, e.jenis as ended,
      n.ganti_id is not null and k.laporan_id is null as "isAmended"
    from perintah o
    join perintah_serah s on s.program = o.program and s.periode = o.periode and s.nomor = o.serah and s.kode_kabkota = o.kode_kabkota
    join (${linesSql({ kode_kabkota, program, periode })}) k on k.waktu = s.waktu and k.kode_kabkota = o.kode_kabkota
      and k.holder_id = o.${sql.ref(unit === 'individu' ? 'individu_id' : 'keluarga_id')}
    join anggaran_nama n on n.nama_id = k.nama_id and n.kode_kabkota = k.kode_kabkota
    left join perintah_serah e on e.program = o.program and e.periode = o.periode and e.nomor = o.batal and e.kode_kabkota = o.kode_kabkota
    where o.kode_kabkota = ${kode_kabkota} and o.program = ${program} and o.periode = ${periode}
      and ${withSealed ? sql`true` : sql`o.individu_id <> all (${sealedPayeesSql(kode_kabkota)})`}
    order by k.holder_id, k.urutan desc, s.nomor desc`.execute(tx)
  const carried: Carried[] = []
  for (const newestFirst of Map.groupBy(rows, ({ holder_id }) => holder_id).values()) {
    const later: Range[] = []
    for (const { berkas_id, earlier, jumlah, ended, isAmended } of newestFirst) {
      if (ended === 'lepas') break
      const rupiah = sumUncovered({ earlier, jumlah }, later)
      if (rupiah > 0) carried.push({ berkas_id, rupiah, isFollowed: ended !== null })
      later.push({ earlier, jumlah: isAmended ? Infinity : jumlah })
    }
  }
  return carried
}

type Range = Pick<SheetLine, 'earlier' | 'jumlah'>

/** The rupiah of a line that none of these has carried again. */
function sumUncovered({ earlier, jumlah }: Range, later: readonly Range[]): number {
  let [at, sum] = [earlier, 0]
  for (const one of later.toSorted((a, b) => a.earlier - b.earlier)) {
    sum += Math.max(Math.min(one.earlier, jumlah) - at, 0)
    at = Math.max(at, one.jumlah)
  }
  return sum + Math.max(jumlah - at, 0)
}
