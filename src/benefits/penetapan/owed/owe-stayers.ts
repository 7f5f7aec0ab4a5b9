import type { Act } from '../../../platform/audit/act.ts'
import { type Owed, oweArrears } from '../../../core/kepesertaan/hak/arrears.ts'
import { findMonthsLines, newestEntriesSql } from '../../../core/kepesertaan/hak/entries.ts'
import { findRounds } from '../../../core/kepesertaan/hak/rounds.ts'

/**
 * A split's back pay goes to the part that did not collect meanwhile. Where the new place's payee was named for the old one, the
 * month is owed on top to those who stayed, with her new family as `dasar_id`. Returns the months that are the new places' own.
 */
export async function oweStayers<T extends Owed>(act: Act, backPay: readonly T[]): Promise<T[]> {
  const collected = new Set<T>()
  for (const own of Map.groupBy(backPay, ({ program, periode }) => `${program} ${periode}`).values()) {
    if (!own[0]) continue
    const { kode_kabkota, program, periode } = own[0]
    const list = { kode_kabkota, program, periode }
    if ((await findRounds(act, list)).every((round) => round.periode !== periode)) continue
    const lines = await findMonthsLines(
      act,
      list,
      own.map(({ individu_id }) => individu_id),
    )
    const ids = lines.map(({ tempat_id }) => tempat_id)
    const { rows: places } = await newestEntriesSql({ ...list, periode: '9999-12' }, ids).execute(act.tx)
    const owed: Owed[] = []
    for (const month of own) {
      const line = lines.find(({ individu_id }) => individu_id === month.individu_id)
      if (!line || line.tempat_id === month.tempat_id) continue
      collected.add(month)
      const stayed = places.find(({ tempat_id }) => tempat_id === line.tempat_id)
      if (stayed && stayed.individu_id !== month.individu_id)
        owed.push({ ...stayed, periode, sebab: 'disetujui', dasar_id: month.keluarga_id, nilai: month.nilai })
    }
    await oweArrears(act, owed)
  }
  return backPay.filter((month) => !collected.has(month))
}
