import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { referUsulan } from '../../../intake/rujukan/open-rujukan.ts'

const PEOPLE_AT_ONCE = 500

/**
 * Opens referrals for the next people of a regency who have an open proposal, no NIK, and never had a referral. Nobody needs
 * to be asked for this, so it stores no answer. Returns their number. People without a proposal wait for `referDesa`.
 * `since`: looks only at those in whose cases a step was taken from then on.
 */
export async function referWithoutNik(act: Act, kode_kabkota: string, since: Date | null): Promise<number> {
  const people = since && (await findStepped(act, kode_kabkota, since))
  if (people?.length === 0) return 0
  const { rows } = await sql<{ individu_id: string; perkara_id: string }>`
    select distinct on (i.individu_id) i.individu_id, p.perkara_id from individu i
    join perkara p on p.individu_id = i.individu_id and p.kode_kabkota = i.kode_kabkota and p.jenis = 'usulan'
      and p.tenggat is not null
    where i.kode_kabkota = ${kode_kabkota} and i.nomor_sementara is not null and i.nik_bi is null
      and i.status_hidup = 'hidup' and i.digabung_ke is null
      and ${people ? sql`i.individu_id = any (${people}::uuid[])` : sql`true`}
      and not exists (select from perkara r
        where r.individu_id = i.individu_id and r.kode_kabkota = i.kode_kabkota and r.jenis = 'rujukan'
          and r.status <> 'ditarik')
    order by i.individu_id, p.jalur <> 'khusus', p.created_at, p.perkara_id limit ${PEOPLE_AT_ONCE}`.execute(
    act.tx,
  )
  await referUsulan(
    act,
    rows.map((row) => ({ ...row, bukti: [] })),
  )
  return rows.length
}

async function findStepped({ tx }: Act, kode_kabkota: string, since: Date): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select distinct p.individu_id from peristiwa e
    join perkara p on p.perkara_id = e.perkara_id and p.kode_kabkota = e.kode_kabkota
    where e.kode_kabkota = ${kode_kabkota} and e.waktu >= ${since} and p.individu_id is not null`.execute(tx)
  return rows.map(({ individu_id }) => individu_id)
}
