import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { dateOf, lastOf } from '../../core/periode/wib.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { INBOX, withQuery } from '../../core/perkara/queue/queue-address.ts'
import { formatItemCount } from '../../core/work/capped-count.ts'
import { byDue, isLate, readWork } from '../../core/work/read-work.ts'
import { openNames } from '../../intake/impor/public.ts'
import { blockedAidWork, blockedBatchWork } from './blocked-work.ts'
import { BOARD, PAGE } from './board-store.ts'

export interface Blocked {
  section: Section
  jumlah: number
  terlambat: number
}

/** The most urgent faults that hold something up, if they are this officer's. Each name that is shown is logged. */
export async function lookBlocked(act: Act): Promise<Blocked | null> {
  const open = await readWork(act, [blockedAidWork, blockedBatchWork], 'owner')
  const items = open.flatMap((one) => one.items).toSorted(byDue)
  if (items.length === 0) return null
  const shown = items.slice(0, PAGE)
  const names = await openNames(
    act,
    shown.flatMap((one) => one.individu_id ?? []),
  )
  const rows = shown.map(({ individu_id, due, href = BOARD, ...size }): Cell[] => [
    {
      text: size.jumlah
        ? say('terhalang.jumlah', { jumlah: formatItemCount([size]) })
        : (names.get(individu_id ?? '')?.nama_lengkap ?? say('orang.dilindungi')),
      href,
    },
    due ? dateOf(lastOf(due)) : '',
  ])
  const next = { href: withQuery(INBOX, { golongan: blockedAidWork.cost.kind }), text: say('kotak_tugas') }
  const section = {
    title: say('tugas.terhalang'),
    columns: [say('kolom.nama'), say('kolom.tenggat')],
    rows,
    ...(items.length > PAGE && { next }),
  }
  return { section, jumlah: items.length, terlambat: items.filter((one) => isLate(one, act.now)).length }
}
