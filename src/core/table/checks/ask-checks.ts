import { PRESSED, type SheetButton, type SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import type { TableAnswers, TableQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { UNREAD } from '../table-columns.ts'
import { ALL_ROWS } from '../table-splits.ts'
import { hashWord } from '../table-words.ts'
import { DISMISSED } from './row-checks.ts'
import { SHAPE_ANSWER } from './shape-holds.ts'

/** With this answer a failed check holds its rows and the others are stored, as when an officer goes on from the sheet. */
export const HOLDING = { 'periksa.baris': 'tahan' } as const

export function isHolding(answers: TableAnswers = {}): boolean {
  return answers['periksa.baris'] === HOLDING['periksa.baris']
}

/** A sheet's failed checks as open questions, for a program. Each button is a choice, whose value holds its answers. */
export function askChecks(checks: readonly SheetCheck[], answers?: TableAnswers): TableQuestion[] {
  return checks
    .filter(({ state, holdsFile }) => state === 'gagal' && (holdsFile || !isHolding(answers)))
    .flatMap(askCheck)
}

/** Is this the parameter of such a question? */
export function isCheckQuestion(parameter: string): boolean {
  return parameter.startsWith(`${PRESSED}.`)
}

/** The answers, with those that a chosen button stands for. */
export function withButtons<V>(answers: Readonly<Record<string, V>>): Record<string, V | string> {
  const all = Object.entries(answers).flatMap(([parameter, value]): [string, V | string][] =>
    isCheckQuestion(parameter) && typeof value === 'string'
      ? [...new URLSearchParams(value)]
      : [[parameter, value]],
  )
  return Object.fromEntries(all)
}

/** A program that says "not read" of a column has answered the checks about it, unless it speaks of its values too. */
export function withUnreadSettled(answers: TableAnswers): TableAnswers {
  const given = Object.keys(answers)
  const implied = given.flatMap((parameter) => {
    const place = Number(/^kolom\.(\d+)$/.exec(parameter)?.[1] ?? -1)
    if (place < 0 || answers[parameter] !== UNREAD) return []
    const isFiltered = given.some((one) => one.startsWith(`saring.${place}.`))
    return [[SHAPE_ANSWER.column(place), DISMISSED], ...(isFiltered ? [] : [[`saring.${place}`, ALL_ROWS]])]
  })
  return { ...Object.fromEntries(implied), ...answers }
}

function askCheck(check: SheetCheck): TableQuestion[] {
  const { text, holdsFile, fields = [], toggles = [], parameters = [] } = check
  const open = { tentang: 'baris', bawaan: null, jawaban: null } as const
  const hold = holdsFile ? [] : [{ label: say('periksa_lembar.tahan'), sets: HOLDING }]
  const typed = [...parameters, ...fields.flatMap((one) => (one.pilihan.length === 0 ? one.parameter : []))]
  if (typed.length > 0) {
    const others = [...listButtons(check), ...hold].map((one) => `${formatSets(one)}: ${one.label}.`)
    return typed.map((parameter) => ({ ...open, parameter, teks: [text, ...others].join(' '), pilihan: [] }))
  }
  const pilihan = [...listButtons(check), ...hold].map((one) => ({
    nilai: formatSets(one),
    label: one.label,
  }))
  const columns = toggles.map(({ label }) => `"${label}"`).join(', ')
  const contoh = toggles.flatMap(({ buttons }) => buttons.map((one) => `${formatSets(one)}: ${one.label}`))
  return [
    {
      ...open,
      // the same question has the same parameter in every file
      parameter: `${PRESSED}.${hashWord(pilihan.map(({ nilai }) => nilai).join(' '))}`,
      teks: columns ? `${columns}: ${text}` : text,
      ...(contoh.length > 0 && { contoh }),
      pilihan,
    },
  ]
}

function listButtons({ buttons = [], fields = [] }: SheetCheck): SheetButton[] {
  const choices = fields.flatMap(({ parameter, pilihan }) =>
    pilihan.flatMap(({ nilai, label }) => (nilai ? { label, sets: { [parameter]: nilai } } : [])),
  )
  return [...buttons, ...choices]
}

function formatSets({ sets }: SheetButton): string {
  return String(new URLSearchParams(sets))
}
