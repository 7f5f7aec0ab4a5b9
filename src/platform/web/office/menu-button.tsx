import type { ComponentChildren, VNode } from 'preact'
import { OfficeIcon, type OfficeIconName } from './office-icon.tsx'

interface Props {
  title: ComponentChildren
  icon?: OfficeIconName
  links?: readonly { href: string; text: ComponentChildren }[]
  /** Further links and buttons. A paragraph among them heads a group. */
  children?: ComponentChildren
}

/** A button that opens a list, without a script. Opening one closes the others. */
export function MenuButton({ title, icon, links = [], children }: Props): VNode | null {
  if (links.length === 0 && !children) return null
  return (
    <details class="menu-button" name="menu">
      <summary class="button quiet">
        {icon && <OfficeIcon name={icon} />}
        {title}
      </summary>
      <div class="options">
        {links.map(({ href, text }) => (
          <a href={href}>{text}</a>
        ))}
        {children}
      </div>
    </details>
  )
}
