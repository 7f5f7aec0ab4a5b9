import type { ComponentChildren, VNode } from 'preact'
import { joinClass } from '../components/attributes.ts'

interface Props {
  /** The limit in a few words. */
  tag: string
  tone?: 'warn' | undefined
  children: ComponentChildren
}

/** A tag beside the figure that it limits. It opens to the whole of it, and is open on paper. */
export function CaveatTag({ tag, tone, children }: Props): VNode {
  return (
    <details class="caveat fold">
      <summary class={joinClass('tag', tone)}>{tag}</summary>
      <p>{children}</p>
    </details>
  )
}
