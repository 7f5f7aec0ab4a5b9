import type { ComponentChildren } from 'preact'

/** A part of the page behind its title. `isFolded` false shows the part as it is. */
export function Fold(props: {
  title: string
  isFolded?: boolean
  isOpen?: boolean
  children: ComponentChildren
}) {
  const { title, isFolded = true, isOpen = false, children } = props
  if (!isFolded) return <>{children}</>
  return (
    <details class="tindakan" open={isOpen}>
      <summary>{title}</summary>
      <div class="tindakan__isi">{children}</div>
    </details>
  )
}
