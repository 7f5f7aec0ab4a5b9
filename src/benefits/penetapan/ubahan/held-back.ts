import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Scope } from '../scope.ts'
import type { Difference } from './compare-changes.ts'
import { riseOf } from './effects.ts'
import { sealAmount, openAmount, type Valued } from '../../../core/kepesertaan/hak/sealed-amount.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { enqueueComparison } from '../../../core/penduduk/ubahan/ubahan.ts'
import type { Shown } from './shown-store.ts'
import { findEntries, type Entry } from '../../../core/kepesertaan/hak/entries.ts'
import { type Owed, oweArrears, worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import { listOwedMonths, listMonths } from '../owed-months.ts'
import { monthOf } from '../../../core/periode/wib.ts'

/** Keeps what this list does not give because these differences wait, and has them shown to a second officer. */
export async function recordHeldBack(
  act: Act,
  { kode_kabkota, periode }: Scope,
  differences: readonly Difference[],
): Promise<void> {
  if (differences.length === 0) return
  const rows = differences.flatMap(({ group, effects }) =>
    effects.flatMap((effect) => {
      const { program, before, after } = effect
      const [asal_id, rise, holder] = [after?.asal_id ?? null, riseOf(effect), before ?? after]
      if (!holder || !after || (asal_id === null && rise === 0)) return []
      const place = { keluarga_id: holder.keluarga_id, individu_id: holder.individu_id, program, periode }
      const nilai_enc = asal_id === null ? sealAmount(act, place, after.nilai) : null
      return { ...place, ubahan_id: group.marks.at(-1)?.ubahan_id, asal_id, nilai_enc, kode_kabkota }
    }),
  )
  await insertRows(act.tx, 'ubahan_tahan', rows)
  await enqueueComparison(act, kode_kabkota, 'all')
}

/** Backdates a confirmed note: each month that held a higher amount back is owed it, up to the rise that was confirmed. */
export async function oweHeldBack(
  act: Act,
  kode_kabkota: string,
  { changes, effects }: Shown,
): Promise<void> {
  const rises = effects.filter((effect) => riseOf(effect) > 0)
  // not the note: changes that are opened again get another
  const dasar_id = changes[0]?.ubahan_id
  if (rises.length === 0 || !dasar_id) return
  const { rows } = await sql<Valued & { nilai_enc: Buffer }>`
    select program, periode, keluarga_id, individu_id, nilai_enc from ubahan_tahan
    where ubahan_id = any (${changes.map(({ ubahan_id }) => ubahan_id)}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and nilai_enc is not null order by periode desc`.execute(act.tx)
  const entries = await findEntries(
    act,
    kode_kabkota,
    rows.map(({ keluarga_id }) => keluarga_id),
  )
  const owed = rows.flatMap((row): Owed[] => {
    const { program, periode, keluarga_id, individu_id } = row
    const effect = rises.find((one) => one.program === program && [keluarga_id, individu_id].includes(one.id))
    const cut = entries.filter((one) => one.program === program && one.periode <= periode)
    const newest = new Map(cut.map((one) => [one.tempat_id, one]))
    const place = [...newest.values()].find((one) => one.berjalan && one.individu_id === individu_id)
    if (!effect || !place) return []
    // the list may have paid more than the rule gave
    const unpaid = openAmount(act, row, row.nilai_enc) - (worthOf(act, place) ?? 0)
    const nilai = Math.min(unpaid, riseOf(effect))
    return nilai > 0 ? [{ ...place, periode, sebab: 'disetujui', dasar_id, nilai }] : []
  })
  await oweArrears(act, owed)
}

/** Backdates the places that this list gives to confirmed splits. What the old family was paid meanwhile offsets nothing. */
export async function oweHeldSplits(act: Act, { kode_kabkota, periode }: Scope): Promise<void> {
  const { rows } = await sql<Entry & { dari: string; dasar_id: string }>`
    select h.*, t.periode as dari, t.ubahan_id as dasar_id from ubahan_tahan t
    join ubahan u on u.ubahan_id = t.ubahan_id and u.kode_kabkota = t.kode_kabkota and u.pemutus_id is not null
    join hak h on h.keluarga_id = t.keluarga_id and h.program = t.program and h.kode_kabkota = t.kode_kabkota
    where t.kode_kabkota = ${kode_kabkota} and t.asal_id is not null
      and h.periode = ${periode} and h.sebab = 'pecah' order by t.periode`.execute(act.tx)
  const owed = rows.flatMap((place) =>
    listOwedMonths(place.program, listMonths(place.dari, periode), [monthOf(periode)])
      // until it split off, it was paid with the old family
      .filter((month) => month >= monthOf(place.dari))
      .map((month): Owed => ({ ...place, periode: month, sebab: 'tertunda', nilai: worthOf(act, place) })),
  )
  await oweArrears(act, owed)
}

/** The splits that a regency's last list held back. The next one can't tell them by the age of the family. */
export function heldSplitsSql({ kode_kabkota, lalu, daerah }: Scope): RawBuilder<unknown> {
  return sql`
    select t.keluarga_id, t.asal_id, t.kode_kabkota from ubahan_tahan t
    join fakta_keluarga k on k.keluarga_id = t.keluarga_id and k.kode_kabkota = t.kode_kabkota
    where t.kode_kabkota = ${kode_kabkota} and t.program = ${daerah} and t.periode = ${lalu} and t.asal_id is not null`
}
