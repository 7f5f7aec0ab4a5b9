import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { type Owed, oweArrears, worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import { type Entry, findEntries, placesSql } from '../../../core/kepesertaan/hak/entries.ts'
import { isCorrection, monthOf, nextPeriode, previousPeriode } from '../../../core/periode/wib.ts'
import { listMonths, listOwedMonths } from '../owed-months.ts'
import { ofList } from '../programs.ts'
import type { Scope } from '../scope.ts'

/** The entry that ended a place, and the change that waited. */
type Ending = Entry & { ubahan_id: string }

/** The endings of the places whose last member died while an heir's joining waited, as it still did at the last list. */
export async function findHeldHeirs(act: Pick<Act, 'tx'>, scope: Scope): Promise<Ending[]> {
  const { kode_kabkota, lalu } = scope
  if (lalu === null) return []
  const { rows } = await sql<Pick<Ending, 'keluarga_id' | 'program' | 'ubahan_id'>>`
    select keluarga_id, program, ubahan_id from ubahan_tahan
    where kode_kabkota = ${kode_kabkota} and periode = ${lalu} and asal_id = keluarga_id
      and ${await ofList(act, scope, 'program')} order by 1, 2`.execute(act.tx)
  if (rows.length === 0) return []
  const families = rows.map(({ keluarga_id }) => keluarga_id)
  const entries = (await findEntries(act, kode_kabkota, families)).filter(({ periode }) => periode <= lalu)
  return rows.flatMap(({ keluarga_id, program, ubahan_id }) => {
    const last = entries.findLast((one) => one.program === program && one.keluarga_id === keluarga_id)
    return last?.sebab === 'meninggal' ? { ...last, ubahan_id } : []
  })
}

/** Those of them whose family is among this list's facts again: the joining is confirmed. */
export async function findConfirmedHeirs(act: Pick<Act, 'tx'>, scope: Scope): Promise<Ending[]> {
  const held = await findHeldHeirs(act, scope)
  if (held.length === 0) return []
  const { rows } = await sql<Pick<Entry, 'keluarga_id'>>`
    select keluarga_id from fakta_keluarga where kode_kabkota = ${scope.kode_kabkota}
      and keluarga_id = any (${held.map(({ keluarga_id }) => keluarga_id)}::uuid[])`.execute(act.tx)
  return held.filter((one) => rows.some(({ keluarga_id }) => keluarga_id === one.keluarga_id))
}

/** Backdates the places that this list gives back to them. An heir who brought a place of her own was paid by that. */
export async function oweHeldHeirs(act: Act, scope: Scope): Promise<void> {
  const { kode_kabkota, periode } = scope
  for (const ending of await findConfirmedHeirs(act, scope)) {
    const cut = { kode_kabkota, program: ending.program, periode }
    const { rows } = await placesSql(cut, [ending.tempat_id]).execute(act.tx)
    // what ends by a correction ends with the next month
    const first = isCorrection(ending.periode) ? nextPeriode(ending.periode) : ending.periode
    const had = [previousPeriode(first), monthOf(periode)]
    const owed = rows.flatMap((place) =>
      listOwedMonths(place.program, listMonths(first, periode), had).map(
        (month): Owed => ({
          ...place,
          periode: month,
          sebab: 'tertunda',
          dasar_id: ending.ubahan_id,
          nilai: worthOf(act, place),
        }),
      ),
    )
    await oweArrears(act, owed)
  }
}
