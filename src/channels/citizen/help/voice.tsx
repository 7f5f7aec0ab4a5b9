import type { VNode } from 'preact'
import type { PageContext } from '../../../platform/web/page.tsx'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { type AudioLanguage, spokenOn } from './audio.ts'
import { speechOf } from './sentences.ts'

/** The sentences of a page in the order in which a voice reads them. Those that nobody recorded are left out. */
export type ReadOut = (bahasa: AudioLanguage) => readonly string[]

/** Reads a page's questions aloud. It stands before the heading, and is shown beside that or the link back. */
export function Voice({ context, read }: { context: PageContext; read: ReadOut }) {
  const spoken = spokenOn(context.bahasa)
  const suara = speechOf(spoken, read(spoken))
  return suara === null ? null : <ListenButton context={context} src={suara} />
}

/**
 * Plays a recording; nothing is loaded before. The label says when the voice speaks another language. Without
 * read-aloud.js the button unfolds the browser's player.
 */
export function ListenButton({ context, src }: { context: PageContext; src: string }): VNode {
  const { dengar, dengarSingkat, dengarGagal } = wordsIn(context.bahasa).bantuan
  return (
    <details class="suara" data-gagal={dengarGagal}>
      <summary class="dengar">{dengarSingkat}</summary>
      <audio controls preload="none" src={src} aria-label={dengar} />
    </details>
  )
}
