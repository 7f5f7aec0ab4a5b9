import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { PLAN_ONCE } from '../../platform/db/statements/plan-once.ts'
import { hidesPerson } from '../../core/perkara/secret.ts'

/** Data that only proposals have. */
export interface Usulan {
  jenis_usulan: 'masuk_dtks' | 'bansos'
  sumber_usulan: 'musdes' | 'warga' | 'pendamping' | 'dinsos' | 'kemensos'
  program: string | null
  /**
   * An older open case of the same person and kind. If the two are merged, the older one continues. Never one on the special path and
   * one that the village knows: whoever made the other one would hear of it.
   */
  kembaran: string | null
}

interface Row extends Omit<Usulan, 'kembaran'> {
  perkara_id: string
  individu_id: string
  jalur: string
  tak_rahasia: boolean
  created_at: Date
}
const ROW = sql`p.perkara_id, p.individu_id, p.jalur, p.tak_rahasia, p.created_at, u.jenis_usulan, u.sumber_usulan, u.program
  from perkara p join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota`

/** Reads the data that only proposals have, for all cases at once. */
export async function readUsulan(act: Act, ids: readonly string[]): Promise<ReadonlyMap<string, Usulan>> {
  const { rows } =
    await sql<Row>`${PLAN_ONCE} select ${ROW} where p.perkara_id = any (${ids}::uuid[]) and ${inRegency(act.tx, 'p')}`.execute(
      act.tx,
    )
  const people = rows.map((row) => row.individu_id)
  const { rows: open } = await sql<Row>`${PLAN_ONCE} select ${ROW}
    where p.individu_id = any (${people}::uuid[]) and p.tenggat is not null and ${inRegency(act.tx, 'p')}
    order by p.created_at, p.perkara_id`.execute(act.tx)
  const openOf = Map.groupBy(open, (row) => row.individu_id)
  return new Map(
    rows.map((row) => {
      const { perkara_id, jenis_usulan, sumber_usulan, program } = row
      const older = openOf
        .get(row.individu_id)
        ?.find((one) => isSameWish(one, row) && isOlder(one, row) && hidesPerson(one) === hidesPerson(row))
      return [perkara_id, { jenis_usulan, sumber_usulan, program, kembaran: older?.perkara_id ?? null }]
    }),
  )
}

/** A request for PKH is no duplicate of one for BPNT. */
function isSameWish(one: Row, other: Row): boolean {
  return (
    one.jenis_usulan === other.jenis_usulan &&
    (one.jenis_usulan !== 'bansos' || one.program === other.program)
  )
}

function isOlder(one: Row, other: Row): boolean {
  const later = one.created_at.getTime() - other.created_at.getTime()
  return later < 0 || (later === 0 && one.perkara_id < other.perkara_id)
}
