import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { inReach, isInReach } from '../../../platform/db/outage.ts'
import { requireRegions } from '../../../platform/db/reach.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { dateOf } from '../../periode/wib.ts'
import type { OrderPeriod } from './order-store.ts'

/** What a partner's newest permission says about paying. */
export interface PayerPermit {
  mitra_id: string
  program: readonly string[]
  /** Its regions in the regency that was asked about, as codes of four digits or more. */
  wilayah: readonly string[]
  /** All of the permission's regions. */
  regions: readonly string[]
  /** Null: it does not say. `lama`: its release could not. */
  membayar: 'ya' | 'tidak' | 'lama' | null
  /** It says that the partner does not pay, or does not show who is paid how much. */
  onlyReads: boolean
  /** It is in force, and the partner does not only read. */
  mayPay: boolean
  admitted: Date
  /** One of the partner's permissions has said that it pays. */
  hasDeclared: boolean
}

/** Of every partner that there has been. */
export async function findPayerPermits(
  { tx, now }: Pick<Act, 'tx' | 'now'>,
  kode_kabkota: string,
): Promise<PayerPermit[]> {
  const { rows } = await sql<Omit<PayerPermit, 'wilayah' | 'mayPay'> & { isInForce: boolean }>`
    select i.mitra_id, i.program, i.wilayah as regions, i.membayar, m.created_at as admitted, i.declared is true as "hasDeclared",
      not ('bantuan' = any (i.kolom) and coalesce(nullif(i.membayar, 'lama') = 'ya', i.kolom && array['nik', 'nama_lengkap'])) as "onlyReads",
      i.sampai > ${dateOf(now)}::date and (m.dihentikan >= i.waktu) is not true as "isInForce"
    from (select distinct on (mitra_id) *, bool_or(membayar = 'ya') over (partition by mitra_id) as declared
      from mitra_izin order by mitra_id, waktu desc) i
    join mitra m on m.mitra_id = i.mitra_id`.execute(tx)
  return rows.map(({ isInForce, ...row }) => ({
    ...row,
    mayPay: isInForce && !row.onlyReads,
    wilayah: row.regions
      .map((kode) => (kode_kabkota.startsWith(kode) ? kode_kabkota : kode))
      .filter((kode) => kode.startsWith(kode_kabkota)),
  }))
}

/** Those of these partners without an answer that have reported payments, or to which two officers have given orders. */
export async function findKnownPayers(
  { tx }: Pick<Act, 'tx'>,
  { kode_kabkota, program }: Omit<OrderPeriod, 'periode'>,
  unsaid: readonly PayerPermit[],
): Promise<Set<string>> {
  if (unsaid.length === 0) return new Set()
  const ids = unsaid.map(({ mitra_id }) => mitra_id)
  // a partner's files lie in one of its regencies, which an officer's session may not have
  const { rows: homes } = await sql<{ kode: string }>`select kode from wilayah
    where tingkat = 2 and kode ^@ any (${unsaid.flatMap(({ regions }) => regions.filter(Boolean).map((kode) => kode.slice(0, 4)))}::text[])`.execute(
    tx,
  )
  const { rows } = await withScope(
    { tx },
    SCOPE.alsoRegencies([NASIONAL, ...homes.map(({ kode }) => kode)]),
    () =>
      sql<{ mitra_id: string }>`
      select pengirim_id as mitra_id from pembayaran_berkas
      where pengirim_id = any (${ids}::uuid[]) and ${inReach(tx)} group by 1`.execute(tx),
  )
  const { rows: given } = await sql<{ mitra_id: string }>`
    select penyalur_id as mitra_id from perintah_serah
    where kode_kabkota = ${kode_kabkota} and program = ${program} and jenis = 'alih' and penyalur_id = any (${ids}::uuid[])
    group by 1`.execute(tx)
  const known = new Set([...given, ...rows].map(({ mitra_id }) => mitra_id))
  // during an outage, a guess could give a bank's places to a reader
  const regions = unsaid.flatMap((one) => (known.has(one.mitra_id) ? [] : one.regions))
  await requireRegions(tx, isInReach(tx, NASIONAL) ? regions.filter(Boolean) : regions)
  return known
}
