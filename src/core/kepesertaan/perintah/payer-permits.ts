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
  /** It is in force, shows who is paid how much, and does not say that the partner only reads. */
  mayPay: boolean
  admitted: Date
  /** When it runs out, or was stopped. */
  ends: Date
  /** When a permission first said that the partner pays. */
  declared: Date | null
}

/** Of every partner that there has been. */
export async function findPayerPermits(
  { tx, now }: Pick<Act, 'tx' | 'now'>,
  kode_kabkota: string,
): Promise<PayerPermit[]> {
  const { rows } = await sql<Omit<PayerPermit, 'wilayah'>>`
    select i.mitra_id, i.program, i.wilayah as regions, i.membayar, m.created_at as admitted, i.declared,
      least(i.sampai::timestamp at time zone 'Asia/Jakarta', case when m.dihentikan >= i.waktu then m.dihentikan end) as ends,
      'bantuan' = any (i.kolom) and i.membayar is distinct from 'tidak'
        and (i.membayar is not distinct from 'ya' or i.kolom && array['nik', 'nama_lengkap'])
        and i.sampai > ${dateOf(now)}::date and (m.dihentikan >= i.waktu) is not true as "mayPay"
    from (select distinct on (mitra_id) *, min(waktu) filter (where membayar = 'ya') over (partition by mitra_id) as declared
      from mitra_izin order by mitra_id, waktu desc) i
    join mitra m on m.mitra_id = i.mitra_id`.execute(tx)
  return rows.map((row) => ({
    ...row,
    wilayah: row.regions
      .map((kode) => (kode_kabkota.startsWith(kode) ? kode_kabkota : kode))
      .filter((kode) => kode.startsWith(kode_kabkota)),
  }))
}

/** By partner, since when it is known to pay: it has said so, has reported payments, or two officers have given it orders. */
export async function findKnownPayers(
  { tx }: Pick<Act, 'tx'>,
  { kode_kabkota, program }: Omit<OrderPeriod, 'periode'>,
  permits: readonly PayerPermit[],
): Promise<Map<string, Date>> {
  const known = new Map(
    permits.flatMap(({ mitra_id, declared }) => (declared ? [[mitra_id, declared] as const] : [])),
  )
  const unsaid = permits.filter(({ declared }) => declared === null)
  if (unsaid.length === 0 || permits.length === 1) return known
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
      sql<{ mitra_id: string; waktu: Date }>`
      select pengirim_id as mitra_id, min(waktu) as waktu from pembayaran_berkas
      where pengirim_id = any (${ids}::uuid[]) and ${inReach(tx)} group by 1`.execute(tx),
  )
  const { rows: given } = await sql<{ mitra_id: string; waktu: Date }>`
    select penyalur_id as mitra_id, min(waktu) as waktu from perintah_serah
    where kode_kabkota = ${kode_kabkota} and program = ${program} and jenis = 'alih' and penyalur_id = any (${ids}::uuid[])
    group by 1`.execute(tx)
  for (const { mitra_id, waktu } of [...given, ...rows]) known.set(mitra_id, waktu)
  // during an outage, a guess could give a bank's places to a reader
  const regions = unsaid.flatMap((one) => (one.mayPay && !known.has(one.mitra_id) ? one.regions : []))
  await requireRegions(tx, isInReach(tx, NASIONAL) ? regions.filter(Boolean) : regions)
  return known
}
