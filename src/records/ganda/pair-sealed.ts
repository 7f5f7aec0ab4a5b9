import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import { hashLahirNama } from '../../core/penduduk/search/birth-name-key.ts'
import type { OpenModel } from '../linkage/score-online.ts'
import { putPasangan } from './pasangan-store.ts'
import { type Both, pairOf, weighPasangan } from './weigh-pasangan.ts'

interface Made {
  individu_id: string
  created_at: Date
}

/**
 * A file's sender must not learn that a row means a sealed person, so the row makes a second record. Her NIK pairs the two
 * at once. This pairs those with none or a wrong one, made since `sejak` (null: ever), if the model takes them for her.
 */
export async function pairSealed(
  act: Act,
  padan: OpenModel,
  { kode_kabkota, sejak }: { kode_kabkota: string; sejak: Date | null },
): Promise<void> {
  const isCurrent = sql`kode_kabkota = ${kode_kabkota} and status_hidup = 'hidup' and digabung_ke is null and batal_id is null`
  const { rows: sealed } = await sql<Made>`
    select individu_id, created_at from individu where ${isCurrent} and protection_level = 'tersegel'`.execute(
    act.tx,
  )
  if (sealed.length === 0) return
  const facts = await findFaktaBulk(
    act,
    sealed.map((one) => one.individu_id),
  )
  const wanted = sealed.flatMap((one) => {
    const fakta = facts.get(one.individu_id)
    if (!fakta) return []
    const nama_norm = normalizeNama(fakta.nama_lengkap).norm
    return { ...one, nama_norm, hash: hashLahirNama(act.keystore, { ...fakta, nama_norm }) }
  })
  const { rows: imported } = await sql<Made & { nama_norm: string; hash: string | null }>`
    select individu_id, created_at, nama_norm, encode(lahir_nama_bi, 'hex') as hash from individu
    where ${isCurrent} and sumber = 'impor' and nama_norm is not null
      and (nik_bi is null or lahir_nama_bi = any (${wanted.flatMap(({ hash }) => hash ?? [])}::bytea[]))
      and created_at >= ${sejak ?? '-infinity'}::timestamptz`.execute(act.tx)
  const byName = Map.groupBy(imported, (one) => one.nama_norm)
  const byBirth = Map.groupBy(imported, (one) => one.hash)
  const pairs = wanted.flatMap(({ individu_id: pemilik_id, created_at, nama_norm, hash }): Both[] => {
    const alike = new Set([
      ...(byName.get(nama_norm) ?? []),
      ...(byBirth.get(hash?.toString('hex') ?? '') ?? []),
    ])
    return [...alike]
      .filter((one) => one.created_at > created_at)
      .map(({ individu_id }) => pairOf('ganda', { individu_id, pemilik_id, kode_kabkota }))
  })
  if (pairs.length === 0) return
  const weighed = await weighPasangan(act, padan, pairs)
  await putPasangan(
    act,
    weighed.filter(({ isHeavy }) => isHeavy),
  )
}
