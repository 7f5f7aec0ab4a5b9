import type { VNode } from 'preact'
import { addressOf } from '../lib/words/words.ts'
import { joinClass } from './components/attributes.ts'
import { Icon, type IconName } from './icon.tsx'
import type { PageContext } from './page.tsx'

export interface RowLink {
  /** Without the language. */
  path: string
  text: string
  icon: IconName
  /** A few words below the link. */
  hint?: string
}

interface Props {
  context: Pick<PageContext, 'bahasa'>
  links: readonly RowLink[]
  /** In place of plain rows: tiles side by side, or the page's main way. */
  look?: 'ubin' | 'utama'
}

/** Links as cards with a drawing each. The whole card can be pressed. */
export function RowLinks({ context, links, look }: Props): VNode {
  return (
    <ul class={joinClass('pilihan', look && `pilihan--${look}`)}>
      {links.map(({ path, text, icon, hint }) => (
        <li>
          <Icon name={icon} />
          <a class="pilihan__tautan" href={addressOf(context.bahasa, path)}>
            {text}
          </a>
          {hint && <p>{hint}</p>}
        </li>
      ))}
    </ul>
  )
}
