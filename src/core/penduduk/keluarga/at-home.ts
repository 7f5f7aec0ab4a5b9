import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { ADULT_YEARS } from './find-children.ts'

export const ALONE_JOB = 'keluarga.pengasuhan'

/** Who was born on this day or earlier is an adult. */
export function lastAdultBirth(now: Date): RawBuilder<string> {
  return sql`((${now}::timestamptz at time zone 'Asia/Jakarta') - make_interval(years => ${sql.lit(ADULT_YEARS)}))::date`
}

/** A family that has changed, and the one that a member has left it for. */
export interface HomeChange {
  keluarga_id: string
  joined?: string
  kode_kabkota: string
}

/** Has a job look for children who are left alone. Who made the change may not see all members, and learns nothing. */
export async function checkHomes({ tx }: Pick<Act, 'tx'>, changes: readonly HomeChange[]): Promise<void> {
  for (const [kode_kabkota, own] of Map.groupBy(changes, (one) => one.kode_kabkota)) {
    const pairs = own.map(({ keluarga_id, joined = keluarga_id }) => `${keluarga_id} ${joined}`).join()
    await enqueue(tx, { nama: ALONE_JOB, isi: { kode_kabkota, pairs }, key: uuidFrom(pairs) })
  }
}

/** Those of these people who are abroad, in prison or otherwise away for long, by the last word on any of their records. */
export async function findAwayBulk(
  act: Act,
  individuIds: readonly string[],
  kode_kabkota: string,
): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ id: string; record: string; person: string; isi_enc: Buffer }>`
    select p.peristiwa_penting_id as id, i.individu_id as record, coalesce(i.digabung_ke, i.individu_id) as person, p.isi_enc
    from individu i join peristiwa_penting p on p.individu_id = i.individu_id and p.kode_kabkota = i.kode_kabkota
    where (i.individu_id = any (${individuIds}::uuid[]) or i.digabung_ke = any (${individuIds}::uuid[]))
      and i.kode_kabkota = ${kode_kabkota} and not exists (select from peristiwa_penting b
        where b.membatalkan_id = p.peristiwa_penting_id and b.kode_kabkota = p.kode_kabkota)
    order by p.mulai, p.waktu, p.peristiwa_penting_id desc`.execute(act.tx)
  const keys = await openSubjectKeys(act, [...new Set(rows.map(({ record }) => record))])
  const away = new Set<string>()
  for (const { id, record, person, isi_enc } of rows) {
    const key = keys.get(record)
    if (!key) continue
    const { jenis }: { jenis: string } = JSON.parse(
      act.keystore.decryptField(key, peristiwaCell(id), isi_enc),
    )
    if (jenis === 'kepergian') away.add(person)
    if (jenis === 'kepulangan') away.delete(person)
  }
  return away
}

/** Where the encrypted part of an event in somebody's life stands. */
export function peristiwaCell(id: string): { table: string; column: string; id: string } {
  return { table: 'peristiwa_penting', column: 'isi_enc', id }
}
