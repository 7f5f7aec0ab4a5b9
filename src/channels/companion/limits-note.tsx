import { fill, textOf, wordsIn } from '../../platform/lib/words/words.ts'
import { InsetText } from '../../platform/web/components/inset-text/inset-text.tsx'
import type { PageContext } from '../../platform/web/page.tsx'
import type { Limits } from '../../fieldwork/pendamping/client/limits-store.ts'

/** How many families the companion may still enter, so that nobody is interviewed in vain. */
export function LimitsNote({ context: { bahasa }, limits }: { context: PageContext; limits: Limits }) {
  const { sehari, terbuka, sisa, met } = limits
  const { batas } = wordsIn(bahasa).pendamping.baru
  return (
    <>
      <p class="govuk-body">{fill(batas, { sehari, terbuka, sisa })}</p>
      {met && (
        <InsetText>
          {textOf(bahasa, `masalah.${met}.pesan`)} {textOf(bahasa, `masalah.${met}.langkah`)}
        </InsetText>
      )}
    </>
  )
}
