import type { FieldFault } from '../../../platform/lib/fields/field-fault.ts'
import { findWords, say } from '../../../platform/lib/language.ts'
import { describeProblem, isProblemCode, Problem } from '../../../platform/lib/problem.ts'
import { PROGRAMS } from '../../../benefits/program/load-programs.ts'
import { COLUMNS, type ColumnKey } from '../../../measures/bnba/columns.ts'
import { sayColumn } from '../../../measures/bnba/words.ts'

/** The text of a field's option. A programme is named by its own file, not by the catalogue, and a list's column by its heading. */
export function findOption(name: string, value: string): string | undefined {
  if (name === 'kolom_bnba' && Object.hasOwn(COLUMNS, value)) return sayColumn(value as ColumnKey, 'individu')
  const file = name === 'program' ? PROGRAMS.findLast(({ program }) => program === value) : undefined
  return findWords(`${name}.${value}`) ?? file?.nama
}

/** A programme's name on officers' pages. */
export function sayProgram(program: string): string {
  return findOption('program', program) ?? program
}

/** What a name in the program looks like, and no text of a person: `true`, `agak_sulit`, `verifyUsulan.layak`. */
const CODE = /^(true|false|[a-z]+([A-Z]|[_.]\w)[\w.]*)$/
const NOT_OPTIONS: readonly string[] = ['petunjuk', 'kosong', 'serahkan', 'tombol']

/** The value of a field as its form showed it: an option in words, and what somebody typed as it is. */
export function sayValue(name: string, value: string): string {
  if (NOT_OPTIONS.includes(value)) return value
  return findOption(name, value) ?? (CODE.test(value) ? say(value) : value)
}

/** The error text of a field: `galat.<keyword of its schema>`, or `masalah.<code>` when a rule refused it. */
export function sayFault(fault: FieldFault): string {
  const { key, tertulis, maksud = '' } = typeof fault === 'string' ? { key: fault, tertulis: '' } : fault
  const code = key.replace(/^masalah\./, '')
  return isProblemCode(code) ? describeProblem(new Problem(code)).pesan : say(key, { tertulis, maksud })
}
