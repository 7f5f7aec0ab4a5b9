import { wordsIn } from '../lib/words/words.ts'
import { EXIT } from './client/offline.ts'
import { Icon } from './icon.tsx'
import type { PageContext } from './page.tsx'

/** SAPA 129, the line of the ministry for women's empowerment and child protection. */
const HELPLINE = '129'

/** GOV.UK Frontend's "Exit this page". It is a link, so it needs no script; offline.js adds the Shift key. */
export function ExitThisPage({ context }: { context: PageContext }) {
  const { keluar, keluarSingkat } = wordsIn(context.bahasa).lindung
  return (
    <nav class="govuk-exit-this-page tak-cetak" aria-label={keluar}>
      <a href={EXIT.path} class="govuk-exit-this-page__button" rel="nofollow noreferrer" aria-label={keluar}>
        {keluarSingkat}
        <Icon name="close" />
      </a>
    </nav>
  )
}

export function Helpline({ context }: { context: PageContext }) {
  const { bahaya, sapa } = wordsIn(context.bahasa).lindung
  return (
    <p class="govuk-body">
      {bahaya}{' '}
      <a class="govuk-link tautan-besar" href={`tel:${HELPLINE}`}>
        {sapa}
      </a>
    </p>
  )
}

/** Whom to call, what the exit does, and what it can't do. */
export function SafetyNote({ context }: { context: PageContext }) {
  return (
    <aside class="aman tak-cetak" aria-label={wordsIn(context.bahasa).lindung.bahaya}>
      <Helpline context={context} />
      <p class="govuk-body">{wordsIn(context.bahasa).lindung.keluarKata}</p>
    </aside>
  )
}

/** For a form that opens something without a cookie: after an exit, the browser's history can't send it again. */
export function RoundField({ context }: { context: PageContext }) {
  return <input type="hidden" name="putaran" value={context.round ?? ''} />
}
