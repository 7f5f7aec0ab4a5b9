import { createHash } from 'node:crypto'
import { codeReader, type FoundLayout } from '../../platform/lib/formats/named-layout.ts'
import {
  askQuestion,
  type TableAnswers,
  type TableQuestion,
} from '../../platform/lib/formats/table-question.ts'
import { say } from '../../platform/lib/language.ts'
import type { ChosenColumn } from '../../platform/lib/formats/table-reading.ts'
import { wordKey } from '../penduduk/cell.ts'
import { type Columns, UNREAD } from './table-columns.ts'

/** Of each column, so many unknown words are asked; the others stay unknown. */
const MOST_ASKED = 20
const LONGEST_WORD = 100
const HASH_DIGITS = 10

/** A question for each word that is not known. Without an answer it stays as it is, or means what a layout says. */
export function askWords<C extends string>(
  { wanted, columns }: { wanted: Columns<C>; columns: readonly ChosenColumn<C>[] },
  layouts: readonly (FoundLayout | null)[],
  answers: TableAnswers,
): TableQuestion[] {
  const names = columns.map(({ sebagai }) => sebagai)
  const all = columns.flatMap(({ sebagai, judul, place, words: seen }) => {
    const words = sebagai === '' ? undefined : wanted.words?.[sebagai]
    if (!words || words.isRead?.(names) === false) return []
    const found = layouts.map((layout) => layout?.columns[place]).find((one) => one?.as === sebagai)
    const readCode = codeReader(found?.codes ?? {})
    const unknown = seen.filter(({ text }) => text.length <= LONGEST_WORD && !words.isKnown(text))
    const questions = unknown.map(({ text, rows }) => {
      const left = {
        nilai: UNREAD,
        label: say([
          `tabel.${wanted.door}.biarkan.${sebagai}`,
          `tabel.${wanted.door}.biarkan`,
          'tabel.biarkan',
        ]),
      }
      const question = {
        tentang: 'kata' as const,
        parameter: wordParameter(sebagai, text),
        teks: say('tabel.tanya.kata', { kata: text, judul, jumlah: rows }),
        pilihan: words.choices.length === 0 ? [] : [...words.choices, left],
        bawaan: words.isKnown(readCode(text)) ? readCode(text) : UNREAD,
      }
      return askQuestion(question, answers)
    })
    return questions.filter(({ jawaban, bawaan }, n) => n < MOST_ASKED || (jawaban ?? bawaan) !== UNREAD)
  })
  return [...new Map(all.map((question) => [question.parameter, question])).values()]
}

/** A cell may name somebody, so the parameter has its hash: the same for the same word in every file. */
export function wordParameter(column: string, word: string): string {
  return `kata.${column}.${hashWord(word)}`
}

export function hashWord(word: string): string {
  return createHash('sha256').update(wordKey(word)).digest('hex').slice(0, HASH_DIGITS)
}

const MOST_REMEMBERED = 10_000

/** Returns a function that gives a word as the sender has mapped it. */
export function wordReader(answers: TableAnswers): (column: string, word: string) => string {
  const isMeant = ([name, value]: [string, string]) => name.startsWith('kata.') && value !== UNREAD
  const mapped = new Map(Object.entries(answers).filter(isMeant))
  const known = new Map<string, string>()
  return (column, word) => {
    if (mapped.size === 0 || word === '') return word
    const key = `${column} ${word}`
    const meant = known.get(key) ?? (mapped.get(wordParameter(column, word)) || word)
    if (known.size < MOST_REMEMBERED) known.set(key, meant)
    return meant
  }
}
