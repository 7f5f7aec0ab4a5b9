import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { OutsideSection } from '../place/outside-pages.tsx'
import type { OwnCase } from './own-case.ts'

/** In place of the status of a case that nobody here decides. */
export function OutsideCase(props: { context: PageContext; outside: NonNullable<OwnCase['outside']> }) {
  const { context, outside } = props
  const { luar } = wordsIn(context.bahasa)
  return (
    <>
      {outside.jawaban !== null && (
        <InsetText>
          <strong>{luar.jawaban}:</strong> <span lang="id">{outside.jawaban}</span>
        </InsetText>
      )}
      <OutsideSection context={context} daerah={outside.daerah} first={luar.tersimpan} />
    </>
  )
}
