import type { Values } from '../lib/words/message.ts'
import { type Bahasa, formatText, type TextKey } from '../lib/words/words.ts'

/** A text of the catalogue with its values, or a sentence that exists only in Indonesian. */
export type Message = readonly [key: TextKey, values?: Values] | string

/** Why the database can't be used, in words for the operator: what happened and what to do. */
export class LaunchProblem extends Error {
  readonly langkah: string
  readonly #messages: readonly Message[]

  constructor(pesan: Message, langkah: Message, cause?: unknown) {
    super(format('id', pesan), { cause })
    this.name = 'LaunchProblem'
    this.langkah = format('id', langkah)
    this.#messages = [pesan, langkah]
  }

  /** What happened and what to do, in the operator's language. */
  listLines(bahasa: Bahasa): string[] {
    return this.#messages.map((message) => format(bahasa, message))
  }
}

function format(bahasa: Bahasa, message: Message): string {
  return typeof message === 'string' ? message : formatText(bahasa, ...message)
}
