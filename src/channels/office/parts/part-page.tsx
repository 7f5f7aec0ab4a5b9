import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { PartView } from './part.ts'
import { ApprovalCard } from '../../../core/perkara/approval/approval-card.tsx'

/** What exists of one subject, with the acts that can be begun and those that wait for a second officer. */
export function PartPage({ name, view }: { name: string; view: PartView }): VNode {
  const {
    title,
    acts = [],
    hint,
    body,
    find,
    kept = {},
    sections = [],
    usulList = [],
    pages = [],
    footer,
  } = view
  return (
    <>
      <PageHeading title={title}>
        {acts.map(({ href, text }, n) => (
          <a class={n === 0 ? 'button' : 'button quiet'} href={href}>
            {text}
          </a>
        ))}
        {view.menus}
      </PageHeading>
      {hint && <p class="dim">{hint}</p>}
      {body}
      {find !== undefined && (
        <form class="row" role="search" action={`/petugas/${name}`} aria-label={`${say('cari')}: ${title}`}>
          {Object.entries(kept).map(
            ([field, value]) => value && <input type="hidden" name={field} value={value} />,
          )}
          <label for={`cari-${name}`}>{say('cari')}</label>
          <div>
            <input name="cari" id={`cari-${name}`} value={find} />
          </div>
          <button class="send">{say('tampilkan')}</button>
        </form>
      )}
      <div class={usulList.length > 0 && sections.some(({ rows }) => rows.length > 0) ? 'two' : ''}>
        <div>
          <Sections sections={sections} isAlone={!body && usulList.length === 0} />
        </div>
        <div>
          {usulList.map((usul) => (
            <ApprovalCard {...usul} />
          ))}
        </div>
      </div>
      {pages.length > 0 && (
        <p class="row">
          {pages.map(({ href, text }) => (
            <a href={href}>{text}</a>
          ))}
        </p>
      )}
      {footer}
    </>
  )
}
