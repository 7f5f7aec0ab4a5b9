import { langOf } from '../../../platform/lib/language.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import type { ListRowProps } from '../../../platform/web/office/row.tsx'
import { TaskDue, WORK_ICONS } from '../../../administration/tugas/pages/work-cards.tsx'
import { Doubts } from '../queue/bundle-parts.tsx'
import type { InboxRow } from './read-rows.ts'

/** What a row of the inbox shows. A family's further matters have no icon, and stand indented below its first. */
export function listRowParts(
  { task, matters, title, about, doubts, instructions }: InboxRow,
  now: Date,
): ListRowProps {
  const [first] = matters
  return {
    icon: first === task[0] ? WORK_ICONS[first.cost.kind] : undefined,
    tone: first.isUrgent ? 'bad' : '',
    title: <Marked text={title} />,
    hint: (about.length > 0 || doubts.length > 0) && (
      <>
        {about.map((text, n) => (
          <>
            {n > 0 && ' · '}
            <Marked text={text} />
          </>
        ))}{' '}
        {instructions.map((text) => (
          <span class="tag info" lang={langOf(text)}>
            {text}
          </span>
        ))}
        <Doubts doubts={doubts} />
      </>
    ),
    end: <TaskDue matters={matters} now={now} />,
  }
}
