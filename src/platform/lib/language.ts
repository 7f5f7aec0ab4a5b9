import { AsyncLocalStorage } from 'node:async_hooks'
import type { Values } from './words/message.ts'
import { formatText, hasText, type TextKey } from './words/words.ts'

/** The languages of the officers' pages. */
export type OfficeBahasa = 'id' | 'en'

/** Only while a page is shown in English: the texts that were translated for it. */
const translated = new AsyncLocalStorage<Set<string> | undefined>()

/**
 * Reads and renders a page in a language. Never take an act inside: what it stores, prints or sends is Indonesian, whoever
 * pressed the button.
 */
export function showIn<T>(bahasa: OfficeBahasa, show: () => T): T {
  if (bahasa === bahasaShown()) return show()
  return translated.run(bahasa === 'en' ? new Set() : undefined, show)
}

/** Indonesian, except inside `showIn('en', ...)`. */
export function bahasaShown(): OfficeBahasa {
  return translated.getStore() ? 'en' : 'id'
}

/** The name of an officers' text: its key in the catalogues, without the first part `kantor.`. */
export type OfficeKey = TextKey extends infer K ? (K extends `kantor.${infer Rest}` ? Rest : never) : never

/** Refuses a literal that names no text. A key that is made at run time (`string`, `status.${string}`) passes. */
type Checked<K extends string> = K extends OfficeKey
  ? K
  : { [key: string]: never } extends Record<K, true>
    ? K
    : never

/**
 * An officers' text in the language of the page. Of several keys, the first that has a text is taken, so a specific one
 * comes before a general one; when none has, the last key is returned. What people wrote goes into `values`.
 */
export function say<K extends string>(keys: Checked<K> | readonly string[], values?: Values): string {
  return findWords(keys, values) ?? [keys].flat().at(-1) ?? ''
}

/** The same, or undefined when no key has a text. */
export function findWords(keys: string | readonly string[], values?: Values): string | undefined {
  const names = (typeof keys === 'string' ? [keys] : keys).map((one) => `kantor.${one}`)
  const key = names.find((one) => hasText('id', one))
  return key && sayText(key, values)
}

/** Arguments whose value is a code: `{peran}` is filled with the text `peran.<value>`. */
const CODED: readonly string[] = ['peran', 'pihak', 'jendela', 'status']

/** A text of any group, by its whole key. A missing value prints nothing: a page must not fail for it. */
export function sayText(key: TextKey, values: Values = {}): string {
  const filled = new Proxy(values, {
    has: () => true,
    get: (_, name: string) =>
      (CODED.includes(name) ? findWords(`${name}.${values[name]}`) : undefined) ?? values[name] ?? '',
  })
  const text = formatText(bahasaShown(), key, filled)
  return hasText('en', key) ? noteEnglish(text) : text
}

/** A code of the program as words: `menunggu_nik` is "menunggu nik", or "waiting for a NIK". */
export function sayCode(code: string): string {
  return findWords(`kode.${code.replaceAll(/\W+/g, '_')}`) ?? code.replaceAll('_', ' ')
}

/** Notes that a text is in the language of the page, so that `langOf` does not mark it. */
export function noteEnglish(text: string): string {
  translated.getStore()?.add(text)
  return text
}

/**
 * The `lang` attribute of a text on an English page: 'id' unless it, or a part of it between punctuation, was translated.
 * So names, notes and texts without English are marked. An English date or number does not make the words beside it English.
 */
export function langOf(text: string): 'id' | undefined {
  const known = translated.getStore()
  if (!known || known.has(text.trim())) return undefined
  const parts = text.split(/[.,:;] | · |\n| ?[()]/).filter((part) => /\p{L}{2}/u.test(part))
  const english = parts.filter((part) => known.has(part))
  return english.length === parts.length || english.some((part) => !/\d/.test(part)) ? undefined : 'id'
}
