import type { ComponentChildren, VNode } from 'preact'
import { OfficeIcon, type OfficeIconName } from './office-icon.tsx'

interface Props {
  title?: ComponentChildren
  /** A few words beside the title. */
  aside?: ComponentChildren
  id?: string | undefined
  children: ComponentChildren
}

export function OfficeCard({ title, aside, id, children }: Props): VNode {
  return (
    <section class="card" id={id}>
      {title && (
        <header>
          <h2>{title}</h2> {aside}
        </header>
      )}
      {children}
    </section>
  )
}

/** In place of a list without rows: that there is nothing, and what would bring something. */
export function EmptyState(props: {
  icon: OfficeIconName
  title: string
  children?: ComponentChildren
}): VNode {
  return (
    <p class="empty">
      <OfficeIcon name={props.icon} />
      <b>{props.title}</b> {props.children}
    </p>
  )
}
