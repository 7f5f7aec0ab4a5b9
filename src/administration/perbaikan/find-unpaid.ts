import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { findReceives } from '../../core/kepesertaan/receives.ts'
import { HUBUNGAN } from '../../core/penduduk/keluarga/keluarga.ts'
import { findPenerima, lastPayeeBirth } from '../../core/penduduk/penerima.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { LACKS_NIK } from '../../records/padan/without-nik/refer-desa.ts'

/** Somebody without a NIK, in an aided family whose payment may depend on it. */
export interface Unpaid {
  individu_id: string
  /** Recorded aid is paid to them, whoever else in the family has a NIK. */
  isPayee: boolean
}

type Member = Record<'individu_id' | 'keluarga_id', string>

export async function findUnpaid(act: Act, kode_kabkota: string): Promise<Unpaid[]> {
  const members = await findPossiblePayees(act, kode_kabkota)
  if (members.length === 0) return []
  const keluargaIds = [...new Set(members.map((one) => one.keluarga_id))]
  const aid = (await findReceives(act, { kode_kabkota, keluargaIds })).filter(
    ({ status }) => status === 'ikut',
  )
  const aided = new Set(aid.map((one) => one.keluarga_id))
  // an own list has chosen its payee by its own rules
  const recorded = new Set(aid.flatMap((one) => (one.penerima_id ? [] : (one.keluarga_id ?? []))))
  const payees = await findPenerima(act, [...recorded])
  return members
    .filter((one) => aided.has(one.keluarga_id))
    .map(({ individu_id, keluarga_id }) => ({
      individu_id,
      isPayee: payees.get(keluarga_id)?.individu_id === individu_id,
    }))
}

/** Most people without a NIK live with a head who has one and is paid, so nothing more is read about them. */
async function findPossiblePayees({ tx, now }: Act, kode_kabkota: string): Promise<Member[]> {
  const here = sql`kode_kabkota = ${kode_kabkota}`
  const isHead = sql`hubungan_keluarga = ${sql.lit(HUBUNGAN.kepala_keluarga)}`
  const { rows } = await sql<Member>`
    select i.individu_id, coalesce(a.keluarga_id, i.individu_id) as keluarga_id from individu i
    left join lateral (select a.keluarga_id, a.hubungan_keluarga from anggota_keluarga a
      where a.individu_id = i.individu_id and a.${here} and a.sampai is null limit 1) a on true
    where i.${here} and ${LACKS_NIK} and i.status_hidup = 'hidup' and i.digabung_ke is null
      and (a.${isHead} or (
        select true from anggota_keluarga m join individu o using (individu_id, kode_kabkota)
        where m.keluarga_id = a.keluarga_id and m.${here} and m.sampai is null and m.${isHead}
          and o.nik_bi is not null and o.status_hidup = 'hidup' and o.protection_level = 'biasa'
          and o.tanggal_lahir <= ${lastPayeeBirth(periodeOf(now))}::date
          and (o.terdaftar_sejak is not null or i.terdaftar_sejak is null)
        limit 1) is null)`.execute(tx)
  return rows
}
