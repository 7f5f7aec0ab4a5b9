import { type Static, Type } from 'typebox'
import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { findSeorangBulk } from '../../core/penduduk/merged-store.ts'
import { carryOwed } from './pindah/carry-places.ts'
import { arrivedIdOf } from '../../core/penduduk/leavers.ts'

/** What the job of moves gets when somebody is restored: the regency, the person, and the family that was examined. */
export const RestoredPerson = Type.Object({
  asal: Type.String(),
  dipulihkan: Type.String(),
  keluarga_id: Type.String(),
})

/** The place of somebody who is restored after moving away goes where the move would have taken it. */
export async function followRestored(
  act: Act,
  { asal, dipulihkan, keluarga_id }: Static<typeof RestoredPerson>,
): Promise<void> {
  const records = (await findSeorangBulk(act, [dipulihkan])).get(dipulihkan) ?? [dipulihkan]
  const last = await findLastRecord(act, records[0] ?? dipulihkan)
  if (!last || (records.includes(last.individu_id) && last.pindah_id === null)) return
  const moved = { from: asal, to: last.kode_kabkota, people: [{ records, individu_id: last.individu_id }] }
  await carryOwed(act, last.pindah_id === null ? moved : { ...moved, isOutside: true }, keluarga_id)
}

interface Located {
  individu_id: string
  kode_kabkota: string
  pindah_id: string | null
}

/** The record that somebody has after any number of moves on this installation. */
async function findLastRecord(act: Act, id: string): Promise<Located | undefined> {
  const { rows } = await sql<Located>`
    select individu_id, kode_kabkota, pindah_id from individu where individu_id = ${id}`.execute(act.tx)
  const [record] = rows
  return record?.pindah_id
    ? ((await findLastRecord(act, arrivedIdOf(record.pindah_id, id))) ?? record)
    : record
}
