import type { ComponentChildren } from 'preact'
import { Icon, type IconName } from '../../../../platform/web/icon.tsx'

/** A part of the page behind its title. `isFolded` false shows the part as it is. */
export function Fold(props: {
  title: string
  icon?: IconName
  isFolded?: boolean
  isOpen?: boolean
  children: ComponentChildren
}) {
  const { title, icon, isFolded = true, isOpen = false, children } = props
  if (!isFolded) return <>{children}</>
  return (
    <details class="tindakan" open={isOpen}>
      <summary>
        {icon && <Icon name={icon} />}
        {title}
      </summary>
      <div class="tindakan__isi">{children}</div>
    </details>
  )
}
