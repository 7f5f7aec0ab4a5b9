import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isDatedAhead } from '../../../platform/lib/date.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Sumber } from '../individu.ts'
import { KRITERIA_262, type Kriteria262, tickedKriteria } from '../keluarga/keluarga.ts'
import { DWELLING, isOutdated } from './rumah.ts'
import { insertHunian } from './hunian-store.ts'

/** The answers to the criteria of Kepmensos 262/HUK/2022, as seen at a family's dwelling on a given day. */
export interface Hunian262 extends Kriteria262, Sumber {
  keluarga_id: string
  kode_kabkota: string
}

type Version = Hunian262 & { hunian_id: string; versi: number }

const FACTS = [...KRITERIA_262, ...DWELLING]
/** Sources of a proposal. Nobody has seen what it says, so a visit replaces all its criteria, whatever the day. */
const UNSEEN = ['musdes', 'warga', 'pendamping', 'dinsos', 'kemensos']

/**
 * Adds a new version of families' dwellings. Earlier versions stay, and what a visit did not ask keeps its last value
 * unless the visit contradicts it.
 * The highest version is always the newest observation: an older one that arrives later is stored, and the newer one
 * again after it. Returns the dwellings' ids by family. If members of one family are visited at the same time, the
 * second call waits and continues from the first one's version. Errors: a family that occurs twice.
 */
export async function recordHunian262(
  act: Act,
  seen: readonly Hunian262[],
): Promise<ReadonlyMap<string, string>> {
  const ids = seen.map(({ keluarga_id }) => keluarga_id)
  for (const kode_kabkota of new Set(seen.map((hunian) => hunian.kode_kabkota)))
    await sql`select from keluarga where keluarga_id = any(${ids}::uuid[]) and kode_kabkota = ${kode_kabkota}
      order by keluarga_id for no key update`.execute(act.tx)
  const { rows } = await sql<Version>`
    select distinct on (keluarga_id, kode_kabkota) hunian_id, keluarga_id, versi, sumber, tanggal_sumber, kode_kabkota,
      ${sql.join(FACTS.map((name) => sql.ref(name)))}
    from hunian where keluarga_id = any(${ids}::uuid[]) order by keluarga_id, kode_kabkota, versi desc`.execute(
    act.tx,
  )
  const lastOf = new Map(rows.map((row) => [row.keluarga_id, row]))
  const written = seen.flatMap((hunian) => nextVersions(hunian, lastOf.get(hunian.keluarga_id), act.now))
  await insertHunian(act, written)
  return new Map(written.map((row) => [row.keluarga_id, row.hunian_id]))
}

function nextVersions(hunian: Hunian262, last: Version | undefined, now: Date): Version[] {
  const hunian_id = last?.hunian_id ?? uuidFrom('hunian', hunian.keluarga_id)
  const next = { ...hunian, hunian_id, versi: (last?.versi ?? 0) + 1 }
  if (!last) return [fillGaps(next, {})]
  if (UNSEEN.includes(last.sumber)) return [fillGaps(next, { ...last, ...tickedKriteria([]) })]
  if (last.tanggal_sumber <= hunian.tanggal_sumber || isDatedAhead(last.tanggal_sumber, now))
    return [fillGaps(next, last)]
  return [fillGaps(next, {}), fillGaps({ ...last, versi: next.versi + 1 }, hunian)]
}

/** A version with every fact: its own, else the older one's if it can still be true, else null. */
function fillGaps(version: Version, older: object): Version {
  const [own, known] = [new Map(Object.entries(version)), new Map(Object.entries(older))]
  const kept = (name: string): unknown => (isOutdated(name, known.get(name), own) ? null : known.get(name))
  return {
    ...version,
    ...Object.fromEntries(FACTS.map((name) => [name, own.get(name) ?? kept(name) ?? null])),
  }
}
