import type { VNode } from 'preact'
import ICONS from './icons.json' with { type: 'json' }

export type OfficeIconName = keyof typeof ICONS

/** A word always goes with it, so screen readers skip it. */
export function OfficeIcon({ name }: { name: OfficeIconName }): VNode {
  return (
    <svg
      class="icon"
      viewBox="0 0 24 24"
      aria-hidden="true"
      dangerouslySetInnerHTML={{ __html: ICONS[name] }}
    />
  )
}
