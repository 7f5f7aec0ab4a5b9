import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import type { Kantor } from '../../../core/petugas/kantor-store.ts'
import { isWithin } from '../frame/queue-store.ts'

/** Proposals per page. */
export const PAGE = 25

/** Where a proposal is now, in the words of the village office. Each status belongs to exactly one of these. */
export const STAGES = {
  desa: ['diajukan', 'perlu_dilengkapi', 'daftar_awal', 'perlu_perbaikan', 'menunggu_nik'],
  dinas: [
    ...['daftar_akhir', 'terverifikasi_lapangan', 'usul_tidak_layak', 'perlu_verifikasi_ulang'],
    ...['layak', 'menunggu_pengesahan', 'lolos_daerah'],
  ],
  kementerian: ['disahkan', 'dikirim', 'padan', 'qa', 'lolos'],
  ditetapkan: ['ditetapkan', 'ditetapkan_daerah'],
  belum: ['tidak_disepakati', 'tidak_layak', 'tidak_ditetapkan', 'tidak_ditetapkan_daerah'],
  selesai: ['ditarik', 'duplikat'],
} as const satisfies Record<string, readonly string[]>
export type Stage = keyof typeof STAGES

/** The filters of the list. */
export interface DesaQuery {
  /** A name, or a part of it. */
  cari?: string
  tempat?: Stage
  periode?: string
  /** The last proposal of the previous page. */
  sesudah?: string
}

export interface UsulanRow {
  perkara_id: string
  individu_id: string
  kode_kabkota: string
  nama_lengkap: string
  lahir: string | null
  status: string
  jalur: string
  periode: string
  created_at: Date
}

/**
 * The proposals of the officer's villages, newest first; one more than fits on a page when there are more. People on
 * the special path and sealed people are never included. For all others, this is logged and they can read it.
 */
export async function listUsulanDesa(act: Act, query: DesaQuery): Promise<UsulanRow[]> {
  const { tugas } = act.actor
  const { rows } = await sql<UsulanRow>`
    select p.perkara_id, i.individu_id, p.kode_kabkota, i.nama_lengkap, left(i.tanggal_lahir::text, 4) as lahir, p.status,
      p.jalur, p.periode, p.created_at
    from perkara p join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where ${isWithin(tugas)} and p.kode_kabkota = any (${tugas.map((kode) => kode.slice(0, 4))}::text[])
      and p.jenis = 'usulan' and p.jalur <> 'khusus' and i.protection_level = 'biasa'
      and ${sql.join([sql`true`, ...narrow(query)], sql` and `)}
    order by p.created_at desc, p.perkara_id desc limit ${PAGE + 1}`.execute(act.tx)
  await recordAuditBulk(
    act,
    rows.slice(0, PAGE).map(({ individu_id: subject_id, perkara_id, kode_kabkota }) => ({
      ...{ jenis: 'individu.open', kode_kabkota, subject_id, perkara_id },
      isi: { keperluan: 'daftar_usulan' satisfies Keperluan },
    })),
  )
  return rows
}

/** How people reach the office of the operator's only village, or the newest office of several. */
export async function findOwnKantor({ tx, actor }: Act): Promise<(Kantor & { kode_desa: string }) | null> {
  const { rows } = await sql<Kantor & { kode_desa: string }>`
    select kode_desa, nama, alamat_kantor, jam_buka, nomor_telepon, whatsapp from kantor
    where kode_kabkota = any (${actor.tugas.map((kode) => kode.slice(0, 4))}::text[])
      and kode_desa like any (${actor.tugas.map((kode) => `${kode}%`)}::text[])
    order by waktu desc, kantor_id desc limit 1`.execute(tx)
  return rows[0] ?? null
}

function narrow({ cari = '', tempat, periode, sesudah }: DesaQuery): RawBuilder<unknown>[] {
  const words = normalizeNama(cari).tokens.map((word) => `%${word}%`)
  return [
    ...(words.length > 0 ? [sql`i.nama_norm like all (${words}::text[])`] : []),
    ...(tempat ? [sql`p.status = any (${STAGES[tempat]}::text[])`] : []),
    ...(periode ? [sql`p.periode = ${periode}`] : []),
    ...(sesudah
      ? [
          sql`(p.created_at, p.perkara_id) < (select l.created_at, l.perkara_id from perkara l
            where l.perkara_id = ${sesudah}::uuid and l.kode_kabkota = p.kode_kabkota)`,
        ]
      : []),
  ]
}
