import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import type { IndividuVersi } from './individu.ts'
import { findFaktaBulk } from './open-individu.ts'

const LISTED = 'individu.find_listed'
const DAY = "date_trunc('day', jam() at time zone 'Asia/Jakarta') at time zone 'Asia/Jakarta'"

/**
 * The facts about people whose names stand in an officer's list of cases, without sealed people. Each person gets one
 * entry a day for each officer, however often the list is opened. `keperluan`: the purpose, as the person can read it.
 */
export async function findListedFakta(
  act: Act,
  people: readonly { individu_id: string; perkara_id: string }[],
  keperluan: Keperluan,
): Promise<ReadonlyMap<string, IndividuVersi>> {
  const ids = people.map((one) => one.individu_id)
  const { rows } = await sql<{ individu_id: string; kode_kabkota: string; is_known: boolean }>`
    select i.individu_id, i.kode_kabkota,
      exists (select from audit a where a.subject_id = i.individu_id and a.kode_kabkota = i.kode_kabkota
        and ${inRegency(act.tx, 'a')}
        and a.petugas_id = ${act.actor.petugas_id} and a.jenis = ${LISTED} and a.waktu >= ${sql.raw(DAY)}) as is_known
    from individu i
    where i.individu_id = any (${ids}::uuid[]) and i.protection_level = 'biasa' and ${inRegency(act.tx, 'i')}`.execute(
    act.tx,
  )
  const open = new Map(rows.map((row) => [row.individu_id, row]))
  const facts = await findFaktaBulk(act, [...open.keys()])
  await recordAuditBulk(
    act,
    people.flatMap(({ individu_id: subject_id, perkara_id }) => {
      const row = open.get(subject_id)
      if (!row || row.is_known || !facts.has(subject_id)) return []
      return [
        {
          jenis: LISTED,
          kode_kabkota: row.kode_kabkota,
          subject_id,
          perkara_id,
          isi: { keperluan },
        },
      ]
    }),
  )
  return facts
}
