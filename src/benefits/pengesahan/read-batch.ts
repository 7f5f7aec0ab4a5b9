import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { BATCH_KINDS } from './batch-kinds.ts'
import { mayLeave } from './izin-store.ts'
import type { PengesahanRow } from './pengesahan-store.ts'
import type { Signed } from './require-signed.ts'

/** Names of the people who took part in a batch. Null when the step is not done yet, or was done by the system. */
export interface BatchPeople {
  dibekukan: string | null
  penandatangan: string | null
  pembanding: string | null
  disahkan: string | null
}

export async function findBatchPeople(act: Act, { pengesahan_id }: PengesahanRow): Promise<BatchPeople> {
  const name = (column: string) =>
    sql`(select nama from petugas where petugas_id = ${sql.ref(`b.${column}`)})`
  const { rows } = await sql<BatchPeople>`
    select ${name('dibekukan_oleh')} as dibekukan, ${name('pembanding_id')} as pembanding,
      ${name('disahkan_oleh')} as disahkan, s.nama as penandatangan
    from pengesahan b left join penandatangan s
      on s.penandatangan_id = b.penandatangan_id and s.kode_kabkota = b.kode_kabkota
    where b.pengesahan_id = ${pengesahan_id}`.execute(act.tx)
  return rows[0] ?? { dibekukan: null, penandatangan: null, pembanding: null, disahkan: null }
}

/** A signed letter that a verifikator uploaded, and that the head of the office has not endorsed yet. */
export interface SentLetter extends Signed {
  usul_id: string
  petugas_id: string
  nama: string
  waktu: Date
}

/** The newest uploaded signed letter of this batch, or null. */
export async function findSentLetter(
  act: Act,
  { pengesahan_id, kode_kabkota }: PengesahanRow,
): Promise<SentLetter | null> {
  const { rows } = await sql<SentLetter>`
    select u.usul_id, u.petugas_id, p.nama, u.waktu, u.berkas, u.isi ->> 'tanda_tangan' as tanda_tangan,
      u.isi ->> 'kode_cek' as kode_cek
    from usul_tindakan u join petugas p on p.petugas_id = u.petugas_id
    where u.tindakan = 'recordPengesahan' and u.tentang_id = ${pengesahan_id} and u.kode_kabkota = ${kode_kabkota}
      and u.diambil_pada is null order by u.waktu desc, u.usul_id limit 1`.execute(act.tx)
  return rows[0] ?? null
}

/**
 * A case in a list about a batch. It has no name and no path, because a list must not reveal how people are checked,
 * or that they are sealed.
 */
export interface BatchCase {
  perkara_id: string
  kode_desa: string
  status: string
  /** When the case got this status. */
  waktu: Date
  /** The month of the case. */
  periode: string
}
export interface SomeCases {
  jumlah: number
  /** The newest of them, at most MOST. */
  cases: readonly BatchCase[]
}

const MOST = 50

/** Cases that were in the batch and have left it, for example because the person withdrew them. */
export function findGone(
  act: Act,
  { pengesahan_id, kegiatan, kode_kabkota }: PengesahanRow,
): Promise<SomeCases> {
  return findCases(
    act,
    { kode_kabkota, kegiatan },
    sql`p.status = any (${BATCH_KINDS[kegiatan].keluar}::text[]) and exists (select from pengesahan_butir b
      where b.pengesahan_id = ${pengesahan_id} and b.perkara_id = p.perkara_id and b.kode_kabkota = p.kode_kabkota)`,
  )
}

/**
 * Cases that could be in such a letter but are in none: they became ready after the freeze, or belong to a later
 * month.
 */
export function findLeftOut(
  act: Act,
  { kegiatan, kode_kabkota }: Pick<PengesahanRow, 'kegiatan' | 'kode_kabkota'>,
): Promise<SomeCases> {
  const { siap, jalur } = BATCH_KINDS[kegiatan]
  const ready = sql`p.status = ${siap} and p.tenggat is not null and p.jalur = any (${jalur}::text[])`
  const free = act.luar.includes('kementerian') ? sql`${ready} and ${mayLeave}` : ready
  return findCases(act, { kode_kabkota, kegiatan }, free)
}

async function findCases(
  act: Act,
  { kode_kabkota, kegiatan }: Pick<PengesahanRow, 'kode_kabkota' | 'kegiatan'>,
  where: RawBuilder<unknown>,
): Promise<SomeCases> {
  const { rows } = await sql<BatchCase & { jumlah: number }>`
    select p.perkara_id, p.kode_desa, p.status, p.periode, e.waktu, count(*) over ()::int as jumlah
    from perkara p join peristiwa e
      on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and e.urutan = p.urutan
    where p.jenis = ${BATCH_KINDS[kegiatan].jenis} and p.kode_kabkota = ${kode_kabkota} and ${where}
    order by e.waktu desc, p.perkara_id limit ${MOST}`.execute(act.tx)
  return { jumlah: rows[0]?.jumlah ?? 0, cases: rows }
}

/** Number of cases in a batch by district, or by village of the given district. */
export async function countPlaces(
  act: Act,
  { pengesahan_id, kode_kabkota }: PengesahanRow,
  kecamatan: string,
): Promise<{ kode: string; jumlah: number }[]> {
  const length = kecamatan === '' ? 6 : 10
  const { rows } = await sql<{ kode: string; jumlah: number }>`
    select left(p.kode_desa, ${length}::int) as kode, count(*)::int as jumlah
    from pengesahan_butir b join perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
    where b.pengesahan_id = ${pengesahan_id} and b.kode_kabkota = ${kode_kabkota}
      and starts_with(p.kode_desa, ${kecamatan})
    group by 1 order by 1`.execute(act.tx)
  return rows
}

/** The cases of a batch in one village, with their short codes. */
export async function findInVillage(
  act: Act,
  { pengesahan_id, kode_kabkota }: PengesahanRow,
  kode_desa: string,
): Promise<Pick<BatchCase, 'perkara_id' | 'status'>[]> {
  const { rows } = await sql<Pick<BatchCase, 'perkara_id' | 'status'>>`
    select p.perkara_id, p.status
    from pengesahan_butir b join perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
    where b.pengesahan_id = ${pengesahan_id} and b.kode_kabkota = ${kode_kabkota} and p.kode_desa = ${kode_desa}
    order by right(p.perkara_id::text, 6), p.perkara_id`.execute(act.tx)
  return rows
}

/** Notes that this officer looks at the batch, and returns when they did before; null for the first time. */
export async function noteLook(
  act: Act,
  { pengesahan_id, kode_kabkota }: Pick<PengesahanRow, 'pengesahan_id' | 'kode_kabkota'>,
): Promise<Date | null> {
  // computed here: Citus refuses `- interval` in `do update`
  const isNew = sql`l.pukul < ${new Date(act.now.getTime() - 3_600_000)}`
  const { rows } = await sql<{ sebelumnya: Date | null }>`
    insert into pengesahan_dilihat as l (pengesahan_id, petugas_id, pukul, kode_kabkota)
    values (${pengesahan_id}, ${act.actor.petugas_id}, ${act.now}, ${kode_kabkota})
    on conflict (pengesahan_id, petugas_id, kode_kabkota) do update set
      sebelumnya = case when ${isNew} then l.pukul else l.sebelumnya end,
      pukul = case when ${isNew} then excluded.pukul else l.pukul end
    returning sebelumnya`.execute(act.tx)
  return rows[0]?.sebelumnya ?? null
}
