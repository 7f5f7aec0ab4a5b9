import { IntlMessageFormat } from 'intl-messageformat'

export type Values = Readonly<Record<string, string | number>>

/** Parsed messages by language and text. Only the catalogues' texts come here, so it cannot grow without end. */
const parsed = new Map<string, Map<string, IntlMessageFormat>>()

/** Formats an ICU message by the plural rules and digits of its language. Throws when a value is missing. */
export function formatMessage(bahasa: string, text: string, values: Values = {}): string {
  return /[{']/.test(text) ? String(parseMessage(bahasa, text).format(values)) : text
}

export function parseMessage(bahasa: string, text: string): IntlMessageFormat {
  const known = parsed.get(bahasa) ?? new Map<string, IntlMessageFormat>()
  const message = known.get(text) ?? new IntlMessageFormat(text, bahasa, undefined, { ignoreTag: true })
  parsed.set(bahasa, known.set(text, message))
  return message
}
