import { formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Cell } from '../../core/perkara/look.ts'
import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'

/** The last day for some work, marked once it is over. */
export function dueCell({ now }: Pick<Act, 'now'>, tenggat: Date): Cell {
  const text = formatTanggal(dateOf(new Date(tenggat.getTime() - 1)))
  return tenggat <= now ? { text, tag: say('lihat_individu.terlambat'), tone: 'bad' } : text
}
