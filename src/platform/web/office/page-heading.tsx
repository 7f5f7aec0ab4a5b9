import type { ComponentChildren, VNode } from 'preact'

interface Props {
  title: ComponentChildren
  /** One line below the title. */
  lead?: ComponentChildren
  /** The page's buttons and menus. At most one is filled. */
  children?: ComponentChildren
}

export function PageHeading({ title, lead, children }: Props): VNode {
  return (
    <div class="heading">
      <div>
        <h1>{title}</h1>
        {lead && <p>{lead}</p>}
      </div>
      {children}
    </div>
  )
}
