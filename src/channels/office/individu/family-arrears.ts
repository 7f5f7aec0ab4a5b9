import type { Act } from '../../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { say, bahasaShown } from '../../../platform/lib/language.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { findStillOwed } from '../../../benefits/pembayaran/susulan/still-owed.ts'
import { type Family, peopleOf } from '../../../records/individu/open-family.ts'
import { formatProgram } from './family-aid.ts'

/** What the family is still owed. It would tell neighbours in the village office of an appeal or a removal. */
export async function lookArrears(act: Act, family: Family): Promise<Section[]> {
  if (NEIGHBOURS.includes(act.actor.peran)) return []
  const individuIds = peopleOf(family).flatMap(({ records }) => records)
  const rows = (await findStillOwed(act, { ...family, individuIds })).map(
    ({ program, months, jumlah, keadaan }) => [
      formatProgram(program),
      months.map(formatPeriode).join(', '),
      jumlah === null ? '' : `Rp${formatAngka(bahasaShown(), jumlah)}`,
      say(`susulan.keadaan.${keadaan}`),
    ],
  )
  const columns = [say('label.program'), say('periode'), say('lihat_pembayaran.jumlah'), say('label.keadaan')]
  return rows.length > 0 ? [{ title: say('susulan.terutang'), columns, rows }] : []
}
