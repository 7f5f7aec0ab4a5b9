import type { FieldFault } from '../../../platform/lib/field-fault.ts'
import {
  addPhrases,
  bahasaShown,
  fillText,
  noteEnglish,
  phrase,
  type Values,
} from '../../../platform/lib/language.ts'
import { PROBLEMS } from '../../../platform/lib/problem.ts'
import { listWordKeys, textOf } from '../../../platform/lib/words/words.ts'
import { COLUMNS } from '../../../benefits/penyerahan/columns.ts'
import { PROGRAMS } from '../../../benefits/program/load-programs.ts'
import { INPUT_WORDS } from '../../../measures/rencana/inputs.ts'
import ENGLISH from './words.en.json' with { type: 'json' }
import WORDS from './words.json' with { type: 'json' }

/** With the name of each programme, as its file has it, of each column of a hand-over, and of the planner's inputs. */
const words: Readonly<Record<string, string>> = {
  ...Object.fromEntries(PROGRAMS.map(({ program, nama }) => [`program.${program}`, nama])),
  ...Object.fromEntries(Object.entries(COLUMNS).map(([name, text]) => [`isi_kolom.${name}`, text])),
  ...INPUT_WORDS,
  ...WORDS,
}
const english: Readonly<Record<string, string>> = ENGLISH

// the reasons and problems that citizens read too are translated once, for them
addPhrases(
  listWordKeys()
    .filter((key) => /^(alasan|masalah)\./.test(key))
    .map((key) => [textOf('id', key), textOf('en', key)]),
)

/**
 * The text of the first key that has one, so a specific text comes before a general one. Keys are made of names in
 * the program: `verifyUsulan.layak`, `alasan.mampu`, `status.layak`. In a text, `{peran}` is replaced by the text of
 * `peran.<value>`. On an English page it is the English of the same key, if words.en.json has it.
 */
export function findWords(keys: string | readonly string[], values: Values = {}): string | undefined {
  const key = [keys].flat().find((one) => Object.hasOwn(words, one))
  if (key === undefined) return undefined
  const translation = bahasaShown() === 'en' ? english[key] : undefined
  const text = fillText(translation ?? words[key] ?? '', (name) => {
    const inner = `${name}.${values[name]}`
    return (translation && english[inner]) ?? words[inner] ?? values[name]
  })
  return translation === undefined ? text : noteEnglish(text)
}

/** The same; when no key has a text, returns the last key. */
export function say(keys: string | readonly string[], values: Values = {}): string {
  return findWords(keys, values) ?? [keys].flat().at(-1) ?? ''
}

/** What a name in the program looks like, and no text of a person: `true`, `agak_sulit`, `verifyUsulan.layak`. */
const CODE = /^(true|false|[a-z]+([A-Z]|[_.]\w)[\w.]*)$/
const NOT_OPTIONS: readonly string[] = ['petunjuk', 'kosong', 'serahkan', 'tombol']

/** The value of a field as its form showed it: an option in words, and what somebody typed as it is. */
export function sayValue(name: string, value: string): string {
  if (NOT_OPTIONS.includes(value)) return value
  return findWords([`${name}.${value}`, ...(CODE.test(value) ? [value] : [])]) ?? value
}

const said: Readonly<Record<string, { pesan: string }>> = PROBLEMS

/** The error text of a field: `galat.<keyword of its schema>`, or `masalah.<code>` when a rule refused it. */
export function sayFault(fault: FieldFault): string {
  const { key, tertulis, maksud = '' } = typeof fault === 'string' ? { key: fault, tertulis: '' } : fault
  const problem = said[key.replace(/^masalah\./, '')]
  return problem ? phrase(problem.pesan) : say(key, { tertulis, maksud })
}
