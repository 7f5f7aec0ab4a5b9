import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { openRujukan, referUsulan } from '../../intake/rujukan/open-rujukan.ts'
import { IS_UNPROTECTED } from './daftar-padan.ts'

const PEOPLE_AT_ONCE = 500

/**
 * Opens referrals for the next people of a regency who have no NIK and never had a referral: those with an open proposal,
 * and those in the register. Nobody needs to be asked for this, so it stores no answer. Returns their number.
 */
export async function referWithoutNik(act: Act, kode_kabkota: string): Promise<number> {
  const { rows } = await sql<{ individu_id: string; perkara_id: string | null }>`
    select i.individu_id, u.perkara_id from individu i
    left join lateral (
      select p.perkara_id from perkara p
      where p.individu_id = i.individu_id and p.kode_kabkota = i.kode_kabkota and p.jenis = 'usulan'
        and p.tenggat is not null
      order by p.jalur <> 'khusus', p.created_at, p.perkara_id limit 1) u on true
    where i.kode_kabkota = ${kode_kabkota} and i.nomor_sementara is not null and i.nik_bi is null
      and i.status_hidup = 'hidup' and i.digabung_ke is null
      and (u.perkara_id is not null or i.terdaftar_sejak is not null and ${IS_UNPROTECTED})
      and not exists (select from perkara r
        where r.individu_id = i.individu_id and r.kode_kabkota = i.kode_kabkota and r.jenis = 'rujukan')
    limit ${PEOPLE_AT_ONCE}`.execute(act.tx)
  const proposed = rows.flatMap(({ individu_id, perkara_id }) =>
    perkara_id === null ? [] : [{ individu_id, perkara_id, bukti: [] }],
  )
  await referUsulan(act, proposed)
  const listed = rows
    .filter(({ perkara_id }) => perkara_id === null)
    .map(({ individu_id }) => ({
      perkara_id: uuid7(act.now),
      peristiwa_id: uuid7(act.now),
      ke: 'dibuka' as const,
      individu_id,
    }))
  await openRujukan.take(act, listed)
  return rows.length
}
