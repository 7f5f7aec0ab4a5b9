import type { FieldFaults } from './fields/field-fault.ts'
import { sayText } from './language.ts'
import { STATUS } from './problem-status.ts'
import { fill, listTextKeys, textOf, type TextKey } from './words/words.ts'

type CodeOf<Key> = Key extends `masalah.${infer Code}.pesan` ? Code : never

/** A failure that a caller may see. Codes are never reused. */
export type ProblemCode = CodeOf<TextKey> | keyof typeof STATUS

/** What happened, and what to do next. Write full sentences, blame nobody, and say that nothing was lost. */
export interface ProblemTexts {
  pesan: string
  langkah: string
}

const statuses: Readonly<Record<string, number>> = STATUS
const codes = new Set([
  ...Object.keys(STATUS),
  ...listTextKeys().flatMap((key) => /^masalah\.(.+)\.pesan$/.exec(key)?.[1] ?? []),
])

/** Every problem, with its status and its Indonesian texts: `masalah.<code>.pesan` and `.langkah` of id.json. */
export const PROBLEMS = Object.fromEntries(
  [...codes].map((code) => [
    code,
    { status: statuses[code] ?? 409, ...readTexts(code, (key) => textOf('id', key)) },
  ]),
) as Readonly<Record<ProblemCode, ProblemTexts & { status: number }>>

export function isProblemCode(code: string): code is ProblemCode {
  return codes.has(code)
}

/**
 * The texts of a problem in the language of an officer's page. A text that says more than the catalogue's, such as the
 * place in a file, stays as it is.
 */
export function describeProblem({
  code,
  pesan,
  langkah,
  data = {},
}: ProblemTexts & { code: ProblemCode; data?: Problem['data'] }): ProblemTexts {
  const said = readTexts(code, (key) => sayText(key, data), data)
  return {
    pesan: pesan === formatPesan(code, data) ? said.pesan : pesan,
    langkah: langkah === readIndonesian(code, data).langkah ? said.langkah : langkah,
  }
}

/** The Indonesian message, with the amount or number that it names. */
function formatPesan(code: ProblemCode, data: Problem['data']): string {
  const { pesan } = readIndonesian(code, data)
  const names = [...pesan.matchAll(/\{(\w+)/g)].map(([, name = '']) => name)
  return names.length > 0
    ? fill(pesan, Object.fromEntries(names.map((name) => [name, data[name] ?? ''])))
    : pesan
}

/** Not from PROBLEMS, which is read before a village's register gives the catalogue its own words. */
function readIndonesian(code: ProblemCode, data: Problem['data']): ProblemTexts {
  return readTexts(code, (key) => textOf('id', key), data)
}

/** With `data.habis_sejak` a credential has expired. That has texts of its own, under the code that programs know. */
function readTexts(code: string, read: (key: TextKey) => string, data: Problem['data'] = {}): ProblemTexts {
  const [pesan, langkah] = 'habis_sejak' in data ? ['pesan_habis', 'langkah_habis'] : ['pesan', 'langkah']
  const keyOf = (part: string) => `masalah.${code}.${part}` as TextKey
  return { pesan: read(keyOf(pesan)), langkah: read(keyOf(langkah)) }
}

/** A failure from the catalogue. `data` holds codes and counts for the caller, never personal data. */
export class Problem extends Error {
  readonly code: ProblemCode
  readonly status: number
  readonly langkah: string
  readonly data: Readonly<Record<string, string | number>>
  readonly fields: FieldFaults

  /** `data.isian` names the form field that the problem's message belongs to. */
  constructor(
    code: ProblemCode,
    data: Readonly<Record<string, string | number>> = {},
    cause?: unknown,
    fields: FieldFaults = {},
  ) {
    super(formatPesan(code, data), { cause })
    this.name = 'Problem'
    this.code = code
    this.status = PROBLEMS[code].status
    this.langkah = readIndonesian(code, data).langkah
    this.data = data
    this.fields = data.isian === undefined ? fields : { [data.isian]: `masalah.${code}` }
  }

  get pesan(): string {
    return this.message
  }
}
