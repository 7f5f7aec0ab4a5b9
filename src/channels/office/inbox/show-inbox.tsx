import type { Act } from '../../../platform/audit/act.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { say } from '../../../platform/lib/language.ts'
import type { MenuLink } from '../../../core/perkara/office/pages.ts'
import { PAGE } from '../../../core/perkara/queue/queue-store.ts'
import { listInbox, listLate, type Task } from '../../../administration/tugas/inbox.ts'
import type { InboxQuery } from '../../../administration/tugas/pages/inbox-address.ts'
import type { OfficeFrame } from '../frame/frame-store.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { InboxPage } from './inbox-page.tsx'
import { readInboxRows } from './read-rows.ts'
import { dropSharedWork, type RoleWork } from './other-roles.ts'

interface Asked {
  frame: OfficeFrame
  query: InboxQuery
  /** The case that was saved just before. */
  saved: string | undefined
  /** The lists of each kind of case, and the forms that begin one. */
  queues: readonly MenuLink[]
  begin: readonly MenuLink[]
  roles: readonly RoleWork[]
}

/** All that waits for an officer, one row for a family or a batch. */
export async function showInbox(
  act: Act,
  deps: OfficeDeps,
  { frame, query, ...rest }: Asked,
): Promise<Shown> {
  const { golongan, lewat, desa, halaman = '1' } = query
  const { matters } = frame
  const all = listInbox(matters)
  const here = desa ? all.filter((task) => task.some(({ kode_desa }) => kode_desa === desa)) : all
  const ofKind = golongan ? listInbox(here.flat().filter(({ cost }) => cost.kind === golongan)) : here
  const tasks = lewat ? listLate(ofKind, act.now) : ofKind
  // the last page may have emptied since its link was made
  const page = Math.max(1, Math.min(Number(halaman), Math.ceil(tasks.length / PAGE)))
  const body = (
    <InboxPage
      {...rest}
      roles={dropSharedWork(matters, rest.roles)}
      query={{ golongan, lewat, desa }}
      matters={matters}
      here={here}
      tasks={tasks}
      rows={await readInboxRows(act, deps, tasks.slice((page - 1) * PAGE, page * PAGE))}
      page={page}
      villages={listVillages(all, desa)}
      wilayah={deps.wilayah}
      now={act.now}
    />
  )
  return { title: say('kotak_tugas'), body }
}

function listVillages(tasks: readonly Task[], chosen: string | undefined): string[] {
  const codes = [chosen, ...tasks.flat().map(({ kode_desa }) => kode_desa)]
  return [...new Set(codes.flatMap((kode) => (kode?.length === 10 ? kode : [])))].sort()
}
