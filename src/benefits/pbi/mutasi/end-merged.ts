import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Perkara } from '../../../core/perkara/perkara-store.ts'
import { noteInsured } from '../note-insured.ts'
import { releasePlaces } from '../tempat.ts'

/** A dead person may have been insured under a record that was merged into theirs. That ends with these cases too. */
export async function endMerged(
  act: Act,
  { kode_kabkota, tanggal }: { kode_kabkota: string; tanggal: string },
  cases: readonly Perkara[],
): Promise<void> {
  if (cases.length === 0) return
  const caseOf = new Map(cases.map((one) => [one.individu_id, one]))
  const { rows } = await sql<{ individu_id: string; digabung_ke: string }>`
    select o.individu_id, o.digabung_ke from individu o
    join individu i on i.individu_id = o.digabung_ke and i.kode_kabkota = o.kode_kabkota
    where o.kode_kabkota = ${kode_kabkota} and o.digabung_ke = any (${[...caseOf.keys()]}::uuid[])
      and i.status_hidup = 'meninggal'`.execute(act.tx)
  if (rows.length === 0) return
  await releasePlaces(
    act,
    kode_kabkota,
    rows.map(({ individu_id }) => individu_id),
  )
  const ended = rows.flatMap(({ individu_id, digabung_ke }) => {
    const perkara = caseOf.get(digabung_ke)
    return perkara ? { ...perkara, individu_id } : []
  })
  await noteInsured(act, { tanggal, ke: 'nonaktif' }, ended)
}
