import type { PageContext } from './page.tsx'
import { addressOf } from '../lib/words/words.ts'

/** Links to other pages below each other, large enough for a finger. */
export function LinkList(props: {
  context: Pick<PageContext, 'bahasa'>
  links: readonly (readonly [path: string, text: string])[]
}) {
  return (
    <ul class="govuk-list deret">
      {props.links.map(([path, text]) => (
        <li>
          <a class="govuk-link tautan-besar" href={addressOf(props.context.bahasa, path)}>
            {text}
          </a>
        </li>
      ))}
    </ul>
  )
}
