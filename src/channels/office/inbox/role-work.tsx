import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { listLate } from '../../../administration/tugas/inbox.ts'
import { inboxHref } from '../../../administration/tugas/pages/inbox-address.ts'
import { TaskDue } from '../../../administration/tugas/pages/work-cards.tsx'
import type { RoleWork } from './other-roles.ts'
import { Marked } from '../../../platform/web/in-language.tsx'

/** What waits for one of an officer's other roles. Each button takes that role, and opens its task. */
export function OtherRoleWork({ peran, tasks, rows, now }: RoleWork & { now: Date }): VNode {
  const terlambat = listLate(tasks, now).length
  return (
    <form class="card" method="post" action="/petugas/peran">
      <h2>{say('kotak_tugas.sebagai', { peran })}</h2>
      <p class="row">
        <button class="plain" name="ke" value={inboxHref()}>
          {say('kotak_tugas.jumlah', { jumlah: tasks.length })}
        </button>
        {terlambat > 0 && <span class="tag bad">{say('kotak_tugas.terlambat', { jumlah: terlambat })}</span>}
        {tasks.some(([first]) => first.isUrgent) && <span class="tag bad">{say('golongan.bahaya')}</span>}
      </p>
      <TaskButtons peran={peran} rows={rows} now={now} />
    </form>
  )
}

/** The content of a form to /petugas/peran. */
export function TaskButtons({ peran, rows, now }: Omit<RoleWork, 'tasks'> & { now: Date }): VNode {
  return (
    <>
      <input type="hidden" name="peran" value={peran} />
      {rows.map(({ task, title, href, reasons }) => (
        <p class="row">
          <button class="plain" name="ke" value={href}>
            <Marked text={title} />
          </button>
          <span>{reasons.map(({ text }) => text).join(' · ')}</span>
          <TaskDue matters={task} now={now} />
        </p>
      ))}
    </>
  )
}
