import { say } from '../../../platform/lib/language.ts'
import { formatDay } from '../../../core/periode/clock.ts'
import { lastOf } from '../../../core/periode/wib.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { OpenWork } from '../../../core/work/read-work.ts'
import { groupMatters, listInbox } from '../../../administration/tugas/inbox.ts'
import { listItems } from '../../../administration/tugas/matters.ts'

/** What the family's row in this officer's inbox holds besides cases, which have their own table. */
export function lookFamilyWork(work: readonly OpenWork[], keluarga_id: string | null): Section[] {
  const own = work.flatMap(listItems).filter((one) => keluarga_id && one.keluarga_id === keluarga_id)
  const rows = groupMatters(listInbox(own).flat(), ({ name, href }) => `${name} ${href}`).map(
    ([{ text, href, due }]) => [{ text, href }, due ? formatDay(lastOf(due)) : ''],
  )
  const columns = [say('kotak_tugas.apa'), say('keluarga.tenggat')]
  return rows.length > 0 ? [{ title: say('kotak_tugas.urusan_lain'), columns, rows }] : []
}
