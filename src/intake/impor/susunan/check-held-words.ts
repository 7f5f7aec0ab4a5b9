import { joinButtons, type SheetButton, type SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import { DISMISSED } from '../../../core/table/checks/row-checks.ts'
import { isUnknownStatus, listShapeHolds, SHAPE_ANSWER } from '../../../core/table/checks/shape-holds.ts'
import { quoteWords } from '../../../core/table/table-choose.ts'
import { speaksPlainlyAgainst, suggestKind } from '../../../core/table/table-titles.ts'
import { hashWord } from '../../../core/table/table-words.ts'
import { saysCame } from '../../../core/table/vocabulary/gone-remarks.ts'
import { readTitle } from '../read/layout/titles.ts'
import { choicesOf, type UnknownWord } from '../read/values/words.ts'
import { wordField } from './apply-answers.ts'
import type { Asking } from './doubt.ts'

const STATUS = 'status_dasar'
/** The next words get their buttons once these are answered. */
const MOST_ANSWERED = 3
const MOST_QUOTED = 8

/** The unknown words whose rows wait: each status, and the relations that the sheet doubts. */
export function listHeldWords({ account, susunan }: Asking): UnknownWord[] {
  const hashes = listShapeHolds(susunan.jawaban ?? {}).flatMap((one) =>
    isUnknownStatus(one) ? one.about : [],
  )
  return account.words.filter(
    ({ kolom, kata }) =>
      kolom === STATUS || (kolom === 'hubungan_keluarga' && hashes.includes(hashWord(kata))),
  )
}

/** A line for each column with such words, with their meanings as buttons. */
export function checkHeldWords(asking: Asking): SheetCheck[] {
  return [...Map.groupBy(listHeldWords(asking), ({ kolom }) => kolom)].map(([kolom, words]) => {
    const kata = quote(...words)
    const kept = {
      label: say('isi_lembar.kata.kosong', { kata }),
      sets: { [SHAPE_ANSWER.statuses]: DISMISSED },
    }
    const buttons =
      kolom === STATUS
        ? [...offerAllStatuses(words), ...words.slice(0, MOST_ANSWERED).flatMap(offerMeanings)]
        : [...words.slice(0, 1).flatMap(offerMeanings), kept]
    const text = say('isi_lembar.kata.menunggu', { kata })
    return { state: 'gagal', text, column: asking.susunan.kolom.indexOf(kolom), buttons }
  })
}

function offerMeanings(word: UnknownWord): SheetButton[] {
  return choicesOf(word.kolom).flatMap(({ value }) => (value === '-' ? [] : offerMeaning(word, value)))
}

function offerMeaning(word: UnknownWord, meaning: string): SheetButton {
  return { label: `${quote(word)}: ${meaning}`, sets: { [wordField(word.kolom, word.kata)]: meaning } }
}

/** One press for the words that plainly say that somebody has come, or has left. */
function offerAllStatuses(words: readonly UnknownWord[]): SheetButton[] {
  const each = words.flatMap((word) => {
    const { kata } = word
    if (saysCame([kata], [''])) return offerMeaning(word, 'hidup')
    const isMove =
      speaksPlainlyAgainst(kata) && suggestKind(kata) === 'pergi' && readTitle(kata) !== 'meninggal'
    return isMove ? offerMeaning(word, 'pindah') : []
  })
  return each.length > 1 && each.length <= MOST_QUOTED ? [joinButtons(each)] : []
}

function quote(...words: readonly UnknownWord[]): string {
  return quoteWords(
    words.map(({ kata, jumlah }) => ({ text: kata, rows: jumlah })),
    MOST_QUOTED,
  )
}
