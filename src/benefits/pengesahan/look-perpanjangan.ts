import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { formatTanggal, calendarOf } from '../../core/periode/calendar.ts'
import { periodeOf } from '../../core/periode/periode.ts'
import { addDays } from '../../platform/lib/date.ts'
import type { Look } from '../../core/perkara/look.ts'

const NEWEST = 20

interface Letter {
  nomor_surat: string
  jendela: string
  periode: string
  dari: string
  sampai: string
  wilayah: string | null
}

/** The windows of this month, and the newest letters that extended one. */
export async function lookPerpanjangan(act: Act): Promise<Look> {
  const { rows } = await sql<Letter>`
    select p.nomor_surat, p.jendela, p.periode, p.dari, p.sampai, w.nama as wilayah
    from perpanjangan p left join wilayah w on w.kode = nullif(p.kode_wilayah, ${NASIONAL})
    order by p.waktu desc, p.perpanjangan_id limit ${NEWEST}`.execute(act.tx)
  const month = calendarOf(periodeOf(act.now), act.now, { kode_kabkota: null, perpanjangan: [] })
  return {
    sections: [
      {
        title: 'Masa bulan ini',
        columns: ['Masa', 'Hari pertama', 'Hari terakhir'],
        rows: month.map((row) => [
          row.nama,
          formatTanggal(row.hari_pertama),
          formatTanggal(row.hari_terakhir),
        ]),
      },
      {
        title: 'Perpanjangan',
        columns: ['Nomor surat', 'Masa', 'Periode', 'Hari pertama', 'Hari terakhir', 'Wilayah'],
        rows: rows.map(({ nomor_surat, jendela, periode, dari, sampai, wilayah }) => [
          ...[nomor_surat, jendela, periode, formatTanggal(dari), formatTanggal(addDays(sampai, -1))],
          wilayah ?? 'Seluruh Indonesia',
        ]),
      },
    ],
  }
}
