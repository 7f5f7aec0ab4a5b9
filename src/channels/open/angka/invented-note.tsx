import type { VNode } from 'preact'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { sayInvented } from '../../../platform/web/say-invented.ts'

/** In the demo: which of the months on this page have no cases behind them. */
export function InventedNote({ context }: { context: PageContext }): VNode | null {
  const said = sayInvented(context.bahasa, context.service?.demo)
  return said === '' ? null : <InsetText>{said}</InsetText>
}
