import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { IS_PUBLIC_FORM } from '../../../platform/db/protection.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { NikClaim } from '../nik-store.ts'

// An outside role does not see the claim of a protected person to her NIK, and must not learn that it is taken. So a
// record that such a role gives that NIK is stored without a claim, and counts as the NIK's owner for outside roles.
// The same holds for a public form, and in a village for those who have moved away from it (leavers.ts).

/** Job for records that have the NIK of somebody whom their maker can't see, or that may be somebody who is known. */
export const SECOND_HOLDER_JOB = 'pemadanan.nik_dilindungi'

/** Puts a new record before the verifiers beside that of the protected person who it may be, also without a NIK. */
export async function pairWithHidden(
  { tx }: Pick<Act, 'tx'>,
  isi: { individu: string; dilindungi: string; kode_kabkota: string },
): Promise<void> {
  await enqueue(tx, { nama: SECOND_HOLDER_JOB, isi, key: uuidFrom(isi.individu, isi.dilindungi) })
}

/** A row of `pasangan_ragu`. */
export interface Doubt {
  ditahan_id: string
  dikenal_id: string
  kode_kabkota: string
  /** The file's sender must not learn of it. */
  tersembunyi?: boolean
}

/** The doubt `r` holds, also before a job has made its pair. One that can't be judged any more holds nobody. */
export const IS_OPEN_DOUBT = sql`(select count(*) from pasangan t
    where t.individu_id = least(r.ditahan_id, r.dikenal_id) and t.individu_id_lain = greatest(r.ditahan_id, r.dikenal_id)
      and t.kode_kabkota = r.kode_kabkota and t.status in ('sama', 'beda')) = 0
  and (select count(*) from individu i
    where i.individu_id in (r.ditahan_id, r.dikenal_id) and i.kode_kabkota = r.kode_kabkota
      and num_nonnulls(i.digabung_ke, i.batal_id, i.dihapus_pada) > 0) = 0`

/** Puts new records before the verifiers, each beside somebody who it may be. From now on their aid waits for the judgement. */
export async function pairDoubted({ tx }: Pick<Act, 'tx'>, pairs: readonly Doubt[]): Promise<void> {
  for (const [kode_kabkota, own] of Map.groupBy(pairs, (one) => one.kode_kabkota)) {
    await insertRows(tx, 'pasangan_ragu', own, sql`do nothing`)
    const diragukan = own.map(({ ditahan_id, dikenal_id }) => `${ditahan_id}/${dikenal_id}`).join()
    await enqueue(tx, { nama: SECOND_HOLDER_JOB, isi: { diragukan, kode_kabkota }, key: uuidFrom(diragukan) })
  }
}

/** The oldest record with each of these hashes that the session sees, other than those of `except`. */
export async function findHolders(
  { tx }: Pick<Act, 'tx'>,
  hashes: readonly Buffer[],
  except: readonly string[] = [],
): Promise<NikClaim[]> {
  const { rows } = await sql<NikClaim>`
    select nik_bi, individu_id, kode_kabkota from individu
    where nik_bi = any (${hashes}::bytea[]) and individu_id <> all (${except}::uuid[]) and ${inRegency(tx)}
      and dalam_kolom('nik') and not (protection_level = 'tersegel' and ${IS_PUBLIC_FORM})
    order by created_at desc, individu_id desc`.execute(tx)
  return [...new Map(rows.map((row) => [row.nik_bi.toString('hex'), row])).values()]
}

/**
 * For claims that met one which the session can't see: the first record with each NIK passes, and a job tells the
 * officers. Returns the others, each with the record that came first.
 */
export async function admitSecondHolders(
  act: Pick<Act, 'tx'>,
  claims: readonly NikClaim[],
): Promise<Map<string, string>> {
  if (claims.length === 0) return new Map()
  const ids = claims.map(({ individu_id }) => individu_id)
  const earlier = await findHolders(
    act,
    claims.map(({ nik_bi }) => nik_bi),
    ids,
  )
  const firstOf = new Map(
    [...claims.toReversed(), ...earlier].map((one) => [one.nik_bi.toString('hex'), one.individu_id]),
  )
  const individu = ids.join()
  await enqueue(act.tx, { nama: SECOND_HOLDER_JOB, isi: { individu }, key: uuidFrom(individu) })
  return new Map(
    claims.flatMap(({ nik_bi, individu_id }) => {
      const first = firstOf.get(nik_bi.toString('hex')) ?? individu_id
      return first === individu_id ? [] : [[individu_id, first]]
    }),
  )
}
