import type { Act } from '../../../platform/audit/act.ts'
import type { Choice, FindChoices } from '../../../core/perkara/look.ts'
import { listColumns } from '../columns.ts'
import { filterQuery } from '../filter.ts'
import { sayColumn, sayFilter } from '../words.ts'
import { filterOf } from './unduhan.ts'

/** The options of the form that takes a list. Its filter comes from the list's page, and is shown in words. */
export const UNDUHAN_CHOICES: Readonly<Record<string, FindChoices>> = {
  async saringan_bnba(act: Act, chosen = ''): Promise<Choice[]> {
    const filter = filterOf(chosen, act.actor)
    return [{ value: chosen || filterQuery(filter), text: sayFilter(filter).join('; ') }]
  },
  kolom_bnba: async ({ actor }) =>
    listColumns(actor).map((value) => ({ value, text: sayColumn(value, 'individu') })),
}
