import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import {
  type CaseMember,
  countFamilies,
  type Family,
  groupFamilies,
  recordShown,
} from '../../../core/perkara/families.ts'
import { isWithin } from '../../../core/perkara/queue/queue-store.ts'
import { describeTypedUsulan, findUsulanRequests, type UsulanRequest } from '../../../intake/usulan/public.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

/** Families per page. */
const PAGE = 25

/** Where a proposal is now, in the words of the village office. Each status belongs to exactly one of these. */
export const STAGES = {
  desa: ['diajukan', 'perlu_dilengkapi', 'daftar_awal', 'perlu_perbaikan', 'menunggu_nik'],
  dinas: [
    ...['daftar_akhir', 'terverifikasi_lapangan', 'usul_tidak_layak', 'perlu_verifikasi_ulang'],
    ...['layak', 'menunggu_pengesahan', 'lolos_daerah'],
  ],
  kementerian: ['diketik', 'disahkan', 'dikirim', 'padan', 'qa', 'lolos'],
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
  /** A proposal of the last family of the previous page. */
  sesudah?: string
}

export interface UsulanRow extends CaseMember {
  jalur: string
  periode: string
  program: string | null
  created_at: Date
  /** They stay in the row of the family with which they were proposed. */
  isDead: boolean
  /** The name fits the search. */
  isFound: boolean
}

/** One page of the village's list. */
export interface DesaList {
  /** Of all pages. */
  jumlah: string
  /** Each family with its proposals of one month. */
  families: readonly Family<UsulanRow>[]
  hasMore: boolean
  /** By case: what became of a proposal that was typed into SIKS-NG. */
  typed: ReadonlyMap<string, string>
  /** By case, in a village's own register. */
  requests: ReadonlyMap<string, UsulanRequest>
}

/**
 * The proposals of the officer's villages by family, newest first. People on the special path and sealed people are never
 * included or counted. For all others on the page, this is logged and they can read it.
 */
export async function listUsulanDesa(act: Act, query: DesaQuery): Promise<DesaList> {
  const { tugas } = act.actor
  const words = normalizeNama(query.cari ?? '').tokens.map((word) => `%${word}%`)
  const { rows } = await sql<UsulanRow>`
    select p.perkara_id, i.individu_id, p.kode_desa, p.kode_kabkota, i.nama_lengkap as nama,
      left(i.tanggal_lahir::text, 4) as lahir, p.status, p.jalur, p.periode, p.created_at, u.program,
      coalesce(a.keluarga_id, case when i.status_hidup = 'meninggal' then p.keluarga_id end, p.perkara_id) as family,
      a.hubungan_keluarga as hubungan, i.status_hidup = 'meninggal' as "isDead",
      i.nama_norm like all (${words}::text[]) as "isFound"
    from perkara p join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    left join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    left join anggota_keluarga a on a.individu_id = p.individu_id and a.kode_kabkota = p.kode_kabkota and a.sampai is null
    where ${isWithin(tugas)} and p.kode_kabkota = any (${tugas.map((kode) => kode.slice(0, 4))}::text[])
      and p.jenis = 'usulan' and p.jalur <> 'khusus'
      and ${sql.join([sql`true`, ...narrow(query)], sql` and `)}
    order by p.created_at desc, p.perkara_id desc`.execute(act.tx)
  const all = groupFamilies(rows, ({ family, periode }) => `${family} ${periode}`).filter((family) =>
    family.some(({ isFound }) => isFound),
  )
  const start = all.findIndex((family) => family.some(({ perkara_id }) => perkara_id === query.sesudah)) + 1
  const families = all.slice(start, start + PAGE)
  await recordShown(act, families.flat(), 'daftar_usulan')
  const typed = await describeTypedUsulan(act, families.flat())
  const ids = isVillageRegister(act) ? families.flat().map(({ perkara_id }) => perkara_id) : []
  const requests = await findUsulanRequests(act, ids)
  return { jumlah: countFamilies(all.flat()), families, hasMore: all.length > start + PAGE, typed, requests }
}

function narrow({ tempat, periode }: DesaQuery): RawBuilder<unknown>[] {
  return [
    ...(tempat ? [sql`p.status = any (${STAGES[tempat]}::text[])`] : []),
    ...(periode ? [sql`p.periode = ${periode}`] : []),
  ]
}
