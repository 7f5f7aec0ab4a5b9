import type { VNode } from 'preact'
import { parseMessage } from '../lib/words/message.ts'
import type { Bahasa } from '../lib/words/words.ts'

interface SentenceProps {
  bahasa: Bahasa
  text: string
  values: Readonly<Record<string, string | number | VNode>>
}

/** A whole message with markup among its values, such as a bold date or a link, wherever the translator puts them. */
export function Sentence({ bahasa, text, values }: SentenceProps): VNode {
  return <>{parseMessage(bahasa, text).format<VNode>(values)}</>
}
