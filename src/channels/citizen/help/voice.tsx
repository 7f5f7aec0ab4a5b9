import type { PageContext } from '../../../platform/web/page.tsx'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { type AudioLanguage, spokenOn } from './audio.ts'
import { speechOf } from './sentences.ts'

/** The sentences of a page in the order in which a voice reads them. Those that nobody recorded are left out. */
export type ReadOut = (bahasa: AudioLanguage) => readonly string[]

/**
 * Reads a page's questions aloud; nothing is loaded before it is played. The label says when the voice speaks another
 * language. Where the browser has a voice of its own, a script puts that in its place.
 */
export function Voice({ context, read }: { context: PageContext; read: ReadOut }) {
  const { dengar, dengarSingkat } = wordsIn(context.bahasa).bantuan
  const spoken = spokenOn(context.bahasa)
  const suara = speechOf(spoken, read(spoken))
  if (suara === null) return null
  return (
    <figure class="suara">
      <figcaption class="govuk-body">{dengarSingkat}</figcaption>
      <audio controls preload="none" src={suara} aria-label={dengar} />
    </figure>
  )
}
