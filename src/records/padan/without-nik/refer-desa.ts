import { type RawBuilder, sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { lockIndividuBulk } from '../../../core/penduduk/open-individu.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { KodeDesa } from '../../../core/perkara/fields.ts'
import { openRujukan } from '../../../intake/rujukan/open-rujukan.ts'
import { IS_UNPROTECTED } from '../berkas/daftar-padan.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { hidesPersonSql } from '../../../core/perkara/secret.ts'

export const LACKS_NIK = sql`i.nomor_sementara is not null and i.nik_bi is null`

const HELPS = sql`r.jenis = 'rujukan' and r.status not in ('selesai', 'ditarik') or r.jenis = 'usulan' and r.tenggat is not null`

/** For a person `i` without a NIK. A proposal opens its own referral, and whoever has declined one is not asked again. */
export const IS_HELPED = sql`exists (select from perkara r where r.individu_id = i.individu_id and r.kode_kabkota = i.kode_kabkota
  and (${HELPS}))`

const NEEDS_NIK = sql`${LACKS_NIK} and i.status_hidup = 'hidup' and i.digabung_ke is null`
export const IS_UNREFERRED = sql`${NEEDS_NIK} and ${IS_UNPROTECTED} and not ${IS_HELPED}`

/** The office takes up a village: opens a referral for everybody there who has no NIK and no help yet. */
export const referDesa = defineOfficeAct('anomali', 'referDesa', {
  oleh: ['operator_desa', 'verifikator'],
  isFromRow: true,
  correction: { by: 'rujukan/closeRujukan' },
  fields: { kode_desa: KodeDesa },
  hands: Type.Object({ dirujuk: Type.Integer() }),
  async run(act, { peristiwa_id, kode_desa }) {
    requireTugas(act, kode_desa)
    // asked twice, because another officer may have taken up the village while this one waited for the lock
    await lockIndividuBulk(act, await findUnreferred(act, kode_desa))
    await referPeople(act, peristiwa_id, kode_desa, await findUnreferred(act, kode_desa))
    return { dirujuk: await countOpened(act, peristiwa_id, kode_desa) }
  },
})

/** Opens the referrals of one decision about a village. */
export async function referPeople(
  act: Act,
  peristiwa_id: string,
  kode_desa: string,
  ids: readonly string[],
): Promise<void> {
  const steps = ids.map((individu_id) => {
    const perkara_id = uuidFrom(peristiwa_id, individu_id)
    return { perkara_id, peristiwa_id: perkara_id, ke: 'dibuka' as const, individu_id }
  })
  await openRujukan.take(act, steps)
  const isi = { kode_desa, dirujuk: steps.length }
  await recordAudit(act, {
    jenis: 'rujukan.refer_desa',
    kode_kabkota: kode_desa.slice(0, 4),
    subject_id: null,
    isi,
  })
}

async function findUnreferred({ tx }: Act, kode_desa: string): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`select i.individu_id from individu i
    where i.kode_desa = ${kode_desa} and i.kode_kabkota = ${kode_desa.slice(0, 4)} and ${IS_UNREFERRED}`.execute(
    tx,
  )
  return rows.map((row) => row.individu_id)
}

/** By their ids, so that a form that is sent twice says the same number. */
export async function countOpened({ tx }: Act, peristiwa_id: string, wilayah: string): Promise<number> {
  const { rows } = await sql<{
    perkara_id: string
    individu_id: string
  }>`select perkara_id, individu_id from perkara
    where kode_desa between ${wilayah.padEnd(10, '0')} and ${wilayah.padEnd(10, '9')}
      and kode_kabkota = ${wilayah.slice(0, 4)} and jenis = 'rujukan' and tenggat is not null`.execute(tx)
  return rows.filter(({ perkara_id, individu_id }) => perkara_id === uuidFrom(peristiwa_id, individu_id))
    .length
}

export interface UnreferredDesa {
  kode_desa: string
  jumlah: number
  /** Those on the list, who may lose aid for want of a NIK. */
  terdaftar: number
}

/** The officer's villages that wait for `referDesa`, those with the most listed people first. */
export async function listUnreferred(act: Act): Promise<UnreferredDesa[]> {
  // `IS_UNREFERRED`, with everybody's cases read in one pass over their index
  const { rows } = await sql<UnreferredDesa>`
    with tanpa_nik as materialized (
      select i.individu_id, i.kode_desa, i.terdaftar_sejak, i.kode_kabkota from individu i
      where ${inReach(act)} and ${NEEDS_NIK} and i.protection_level = 'biasa'),
    diurus as materialized (
      select r.individu_id, r.kode_kabkota from perkara r
      where r.individu_id = any (array(select individu_id from tanpa_nik)) and r.individu_id is not null
        and ${inRegency(act.tx, 'r')} and (${HELPS} or ${hidesPersonSql('r')}))
    select i.kode_desa, count(*)::int as jumlah, count(i.terdaftar_sejak)::int as terdaftar
    from tanpa_nik i where (i.individu_id, i.kode_kabkota) not in (select individu_id, kode_kabkota from diurus)
    group by i.kode_desa order by 3 desc, 2 desc, 1`.execute(act.tx)
  return rows
}

/** The people `i` who wait for this officer's `referDesa`. It ends in a condition. */
export function unreferredSql(act: Act): RawBuilder<unknown> {
  return sql`individu i where ${inReach(act)} and ${IS_UNREFERRED}`
}

/** A whole regency needs no range of villages, so its plan can be kept. Nobody for a role that can't open referrals. */
function inReach({ actor: { tugas, peran } }: Act): RawBuilder<unknown> {
  if (!referDesa.oleh.some((one) => one === peran)) return sql`false`
  const ranges = tugas.map((kode) =>
    kode.length === 4
      ? sql`i.kode_kabkota = ${kode}`
      : sql`i.kode_kabkota = ${kode.slice(0, 4)} and i.kode_desa between ${kode.padEnd(10, '0')} and ${kode.padEnd(10, '9')}`,
  )
  return sql`(${sql.join(ranges, sql` or `)})`
}
