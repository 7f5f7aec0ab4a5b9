import type { ComponentChildren } from 'preact'
import { render } from 'preact-render-to-string'
import { langOf, type OfficeBahasa, showIn } from '../lib/language.ts'

/**
 * The attributes of an element whose content is in another language than the page around it. The content is rendered at
 * once, because Preact would call its components later, in the page's language.
 */
export function contentIn(bahasa: OfficeBahasa, content: ComponentChildren) {
  return { lang: bahasa, dangerouslySetInnerHTML: { __html: showIn(bahasa, () => render(<>{content}</>)) } }
}

/** A text that may be Indonesian on an English page: a name, a note, or words that have no English. */
export function Marked({ text }: { text: string }) {
  const lang = langOf(text)
  return lang ? <span lang={lang}>{text}</span> : text
}
