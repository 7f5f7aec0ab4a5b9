import { createHash } from 'node:crypto'
import { codeReader } from '../../platform/lib/formats/table/named-layout.ts'
import {
  askQuestion,
  type TableAnswers,
  type TableQuestion,
} from '../../platform/lib/formats/table/table-question.ts'
import { say } from '../../platform/lib/language.ts'
import { oncePerCell } from '../../platform/lib/formats/table/cell-values.ts'
import { wordKey } from '../penduduk/cells/cell.ts'
import { UNREAD } from './table-columns.ts'
import type { Chosen } from './table-reading.ts'

/** Of each column, so many unknown words are asked; the others stay unknown. */
const MOST_ASKED = 20
const LONGEST_WORD = 100
const HASH_DIGITS = 10

/** A question for each word that is not known. Without an answer it stays as it is, or means what a layout says. */
export function askWords({ wanted, columns, answers }: Chosen, mayGuess: boolean): TableQuestion[] {
  const names = columns.map(({ sebagai }) => sebagai)
  const all = columns.flatMap(({ sebagai, judul, codes, words: seen }) => {
    const words = wanted.words?.[sebagai]
    if (!words || words.isRead?.(names) === false) return []
    const readCode = codeReader(codes)
    const key = `tabel.${wanted.door}.biarkan`
    const left = {
      nilai: UNREAD,
      label: say([`${key}.${sebagai}`, key, `tabel.biarkan.${sebagai}`, 'tabel.biarkan']),
    }
    const pilihan = words.choices.length === 0 ? [] : [...words.choices, left]
    const unknown = seen.filter(({ text }) => text.length <= LONGEST_WORD && !words.isKnown(text))
    const questions = unknown.map(({ text, rows }) => {
      const parameter = wordParameter(sebagai, text)
      const teks = say('tabel.tanya.kata', { kata: text, judul, jumlah: rows })
      const guessed = mayGuess ? words.guess?.(text, judul) : null
      const bawaan = words.isKnown(readCode(text)) ? readCode(text) : (guessed ?? UNREAD)
      return askQuestion({ tentang: 'kata', parameter, teks, pilihan, bawaan }, answers)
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

/** Returns a function that gives a word as the sender has mapped it. */
export function wordReader(answers: TableAnswers): (column: string, word: string) => string {
  const isMeant = ([name, value]: [string, string]) => name.startsWith('kata.') && value !== UNREAD
  const mapped = new Map(Object.entries(answers).filter(isMeant))
  const hashOf = oncePerCell(hashWord)
  return (column, word) => (mapped.size > 0 && word && mapped.get(`kata.${column}.${hashOf(word)}`)) || word
}
