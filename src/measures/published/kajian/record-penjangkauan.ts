import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { KodeDesa, Tanggal } from '../../../core/perkara/fields.ts'
import type { Look } from '../../../core/perkara/look.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import { VILLAGE_NAME, joinVillage } from '../../../core/wilayah/former-villages.ts'

const CARA = ['pertemuan', 'dari_rumah', 'layanan_keliling'] as const
const AUDIENCES = [
  'umum',
  'perempuan',
  'lansia',
  'disabilitas',
  'tanpa_nik',
  'tanpa_tempat_tinggal',
  'adat',
] as const
const MOST_SHOWN = 100

/**
 * Records that people in a village were told how to get into the register. The same event from a second officer counts once.
 * Problem masukan.tidak_sah: a day that has not come, or an unknown village.
 */
export const recordPenjangkauan = defineOfficeAct('penjangkauan', 'recordPenjangkauan', {
  correction: { final: 'catatan' },
  oleh: ['operator_desa', 'kepala_opd', 'admin_kabkota'],
  fields: {
    kode_desa: KodeDesa,
    tanggal: Tanggal,
    cara_jangkau: Type.Enum([...CARA]),
    untuk_kelompok: Type.Enum([...AUDIENCES]),
  },
  async run(act, { peristiwa_id: penjangkauan_id, kode_desa, tanggal, cara_jangkau, untuk_kelompok }) {
    const tugas = requireTugas(act, kode_desa)
    if (tanggal > todayOf(act))
      throw new Problem('masukan.tidak_sah', {}, undefined, { tanggal: 'galat.belum_terjadi' })
    if (loadWilayah().find(kode_desa) === null)
      throw new Problem('masukan.tidak_sah', {}, undefined, { kode_desa: 'galat.kode_di_sini' })
    const { petugas_id, peran } = act.actor
    const kode_kabkota = kode_desa.slice(0, 4)
    const isi = { penjangkauan_id, kode_desa, tanggal, cara: cara_jangkau, untuk: untuk_kelompok }
    const row = { ...isi, petugas_id, peran, tugas, kode_kabkota }
    if ((await insertRows(act.tx, 'penjangkauan', [row], sql`do nothing`)) === 0) return
    await recordAudit(act, { jenis: 'penjangkauan.record', kode_kabkota, subject_id: null, isi })
  },
})

/** The newest events in the officer's region. */
export async function lookPenjangkauan({ tx }: Act): Promise<Look> {
  const { rows } = await sql<{ tanggal: string; desa: string; cara: string; untuk: string }>`
    select j.tanggal::text, ${VILLAGE_NAME} as desa, j.cara, j.untuk
    from penjangkauan j ${joinVillage(sql`j.kode_desa`)}
    order by j.tanggal desc, j.kode_desa limit ${MOST_SHOWN}`.execute(tx)
  return {
    sections: [
      {
        title: 'Kegiatan terakhir',
        columns: ['Tanggal', 'Desa', 'Caranya', 'Untuk siapa'],
        rows: rows.map(({ tanggal, desa, cara, untuk }) => [
          tanggal,
          desa,
          say(`cara_jangkau.${cara}`),
          say(`untuk_kelompok.${untuk}`),
        ]),
      },
    ],
  }
}
