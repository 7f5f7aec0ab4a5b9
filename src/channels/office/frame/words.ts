import { PROBLEMS } from '../../../platform/lib/problem.ts'
import { COLUMNS } from '../../../benefits/penyerahan/columns.ts'
import { PROGRAMS } from '../../../benefits/program/load-programs.ts'
import { INPUT_WORDS } from '../../../measures/rencana/inputs.ts'
import WORDS from './words.json' with { type: 'json' }

/** With the name of each programme, as its file has it, of each column of a hand-over, and of the planner's inputs. */
const words: Readonly<Record<string, string>> = {
  ...Object.fromEntries(PROGRAMS.map(({ program, nama }) => [`program.${program}`, nama])),
  ...Object.fromEntries(Object.entries(COLUMNS).map(([name, text]) => [`isi_kolom.${name}`, text])),
  ...INPUT_WORDS,
  ...WORDS,
}
type Values = Readonly<Record<string, string | number>>

/**
 * The text of the first key that has one, so a specific text comes before a general one. Keys are made of names in
 * the program: `verifyUsulan.layak`, `alasan.mampu`, `status.layak`. In a text, `{peran}` is replaced by the text of
 * `peran.<value>`.
 */
export function findWords(keys: string | readonly string[], values: Values = {}): string | undefined {
  const found = [keys]
    .flat()
    .map((key) => words[key])
    .find((text) => text !== undefined)
  return found?.replace(
    /\{(\w+)\}/g,
    (_, name: string) => words[`${name}.${values[name]}`] ?? String(values[name] ?? ''),
  )
}

/** The same; when no key has a text, returns the last key. */
export function say(keys: string | readonly string[], values: Values = {}): string {
  return findWords(keys, values) ?? [keys].flat().at(-1) ?? ''
}

const said: Readonly<Record<string, { pesan: string }>> = PROBLEMS

/**
 * The error text of a field: `galat.<keyword of its schema>`, or `masalah.<code>` when a rule refused it. `=` stands
 * before what was typed and what may be meant: `galat.desa_mirip=Sukamju=Sukamaju`.
 */
export function sayFault(fault: string): string {
  const [key = '', tertulis = '', maksud = ''] = fault.split('=')
  return said[key.replace(/^masalah\./, '')]?.pesan ?? say(key, { tertulis, maksud })
}
