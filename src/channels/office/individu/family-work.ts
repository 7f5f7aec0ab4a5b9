import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import type { OpenWork } from '../../../core/work/read-work.ts'
import { groupMatters, listInbox } from '../../../administration/tugas/inbox.ts'
import { listItems } from '../../../administration/tugas/matters.ts'
import type { RecordRow } from './history.ts'
import { formatCaseDue } from './look-cases.ts'

/** What the family's row in this officer's inbox holds besides cases. */
export function lookFamilyWork(act: Act, work: readonly OpenWork[], keluarga_id: string | null): RecordRow[] {
  const own = work.flatMap(listItems).filter((one) => keluarga_id && one.keluarga_id === keluarga_id)
  return groupMatters(listInbox(own).flat(), ({ name, href }) => `${name} ${href}`).map(
    ([{ text, href, due }]) => ({
      icon: 'inbox',
      text,
      href,
      notes: [say('kotak_tugas.urusan_lain')],
      end: due ? formatCaseDue(act, [{ tenggat: due }]) : '',
    }),
  )
}
