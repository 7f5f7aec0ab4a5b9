import type { ComponentChildren, VNode } from 'preact'

interface Props {
  label: string
  value: ComponentChildren
  /** The value is a few words, such as "not yet known", and stands smaller than a figure. */
  isWords?: boolean
  hint?: ComponentChildren
  /** Makes the whole tile a link. */
  href?: string | undefined
  /** A meter, or a tag that limits the figure. */
  children?: ComponentChildren
}

export function FigureTiles({ children }: { children: ComponentChildren }): VNode {
  return <div class="tiles">{children}</div>
}

export function FigureTile({ label, value, isWords, hint, href, children }: Props): VNode {
  return (
    <div class="card">
      {href ? <a href={href}>{label}</a> : <span>{label}</span>}
      <b class={isWords ? 'words' : undefined}>{value}</b>
      {hint && <span class="hint">{hint}</span>}
      {children}
    </div>
  )
}
