import type { ComponentChildren, VNode } from 'preact'
import { joinClass } from '../components/attributes.ts'
import { OfficeIcon, type OfficeIconName } from './office-icon.tsx'

/** None of the parts holds a link: the row is one. */
export interface ListRowProps {
  title: ComponentChildren
  hint?: ComponentChildren
  /** At the right: a tag or a figure. */
  end?: ComponentChildren
  icon?: OfficeIconName | undefined
  /** The icon's colour. */
  tone?: 'good' | 'warn' | 'bad' | 'info' | '' | undefined
}

export function RowList({ children }: { children: ComponentChildren }): VNode {
  return <ul class="rows">{children}</ul>
}

/** With `href` the whole row is one link. */
export function ListRow({ href, ...parts }: ListRowProps & { href?: string | null | undefined }): VNode {
  return (
    <li>
      {href ? (
        <a class="item" href={href}>
          <RowParts {...parts} />
        </a>
      ) : (
        <div class="item">
          <RowParts {...parts} />
        </div>
      )}
    </li>
  )
}

/** The whole row sends its form, with this value. */
export function ButtonRow({ name, value, ...parts }: ListRowProps & { name: string; value: string }): VNode {
  return (
    <li>
      <button class="item" name={name} value={value}>
        <RowParts {...parts} />
      </button>
    </li>
  )
}

/** A section that is folded to one line. On paper it is open. */
export function FoldRow(
  props: ListRowProps & { id?: string | undefined; isOpen?: boolean; children: ComponentChildren },
): VNode {
  const { id, isOpen, children, ...parts } = props
  return (
    <li>
      <details class="fold" open={isOpen}>
        <summary class="item">
          <RowParts {...parts} />
        </summary>
        <div id={id}>{children}</div>
      </details>
    </li>
  )
}

function RowParts({ title, hint, end, icon, tone }: ListRowProps): VNode {
  return (
    <>
      {icon && (
        <span class={joinClass('badge', tone)}>
          <OfficeIcon name={icon} />
        </span>
      )}
      <span class="what">
        <b>{title}</b> {hint && <span class="hint">{hint}</span>}
      </span>{' '}
      {end && <span class="end">{end}</span>}
    </>
  )
}
