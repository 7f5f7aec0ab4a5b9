import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { OfficeCard } from '../../../platform/web/office/card.tsx'
import { ButtonRow, RowList } from '../../../platform/web/office/row.tsx'
import { listLate } from '../../../administration/tugas/inbox.ts'
import { inboxHref } from '../../../administration/tugas/pages/inbox-address.ts'
import type { RoleWork } from './other-roles.ts'
import { listRowParts } from './row-parts.tsx'

/** What waits for one of an officer's other roles. Each button takes that role, and opens its task. */
export function OtherRoleWork({ peran, tasks, rows, now }: RoleWork & { now: Date }): VNode {
  const terlambat = listLate(tasks, now).length
  const total = (
    <>
      {say('kotak_tugas.jumlah', { jumlah: tasks.length })}{' '}
      {terlambat > 0 && <span class="tag bad">{say('kotak_tugas.terlambat', { jumlah: terlambat })}</span>}
      {tasks.some(([first]) => first.isUrgent) && <span class="tag bad">{say('golongan.bahaya')}</span>}
    </>
  )
  return (
    <OfficeCard title={say('kotak_tugas.sebagai', { peran })} aside={total}>
      <TaskButtons peran={peran} rows={rows} now={now}>
        <ButtonRow name="ke" value={inboxHref()} title={say('beranda.semua_tugas')} />
      </TaskButtons>
    </OfficeCard>
  )
}

/** Rows that take a role, and open its task. */
export function TaskButtons(props: Omit<RoleWork, 'tasks'> & { now: Date; children?: VNode }): VNode | null {
  const { peran, rows, now, children } = props
  if (rows.length === 0 && !children) return null
  return (
    <form class="rows matters" method="post" action="/petugas/peran">
      <input type="hidden" name="peran" value={peran} />
      <RowList>
        {rows.map((row) => (
          <ButtonRow name="ke" value={row.href} {...listRowParts(row, now)} />
        ))}
        {children}
      </RowList>
    </form>
  )
}
