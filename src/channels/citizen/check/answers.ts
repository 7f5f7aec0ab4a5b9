import type { Answer } from '../../../platform/http/answer.ts'
import { packAround } from '../../../platform/http/equal-answer.ts'
import { VARY } from '../../../platform/http/headers.ts'
import type { PageContext } from '../../../platform/web/page.tsx'
import { CHECK_ANSWERS, type CheckAnswer, STATUS_OF } from './check.ts'
import { ASKED, renderAnswer } from './answer-page.tsx'

const CLASS_BYTES = 256
/** Each language with and without style sheet and compression, and one change of what all pages show. */
const MOST_KEPT = 32

/** An answer without the question, and the bytes that it lacks to the longest of the four. */
interface PackedAnswer {
  around: ReturnType<typeof packAround>
  shorter: number
}

type Packed = ReadonlyMap<CheckAnswer, PackedAnswer>

/**
 * The answers of the public check as they are sent. For one question, language and encoding all four have the same
 * number of bytes, so that somebody who sees only the encrypted traffic learns nothing. They are rendered once and
 * cached; only what was asked is put into them, so that every answer takes the same time.
 */
export class AnswerList {
  readonly #kept = new Map<string, Packed>()

  /** `asked` is the HTML that repeats the question. */
  get(context: PageContext, jawaban: CheckAnswer, isGzip: boolean, asked: string): Answer {
    const kept = this.#find(context, isGzip).get(jawaban)
    if (!kept) throw new Error(`no page for ${jawaban}`)
    const pack = kept.around(asked)
    const largest = pack.least + kept.shorter
    const headers = {
      'content-type': 'text/html; charset=utf-8',
      'cache-control': 'no-store',
      vary: VARY,
      ...(isGzip && { 'content-encoding': 'gzip' }),
    }
    const body = pack.to(Math.ceil(largest / CLASS_BYTES) * CLASS_BYTES)
    return { status: STATUS_OF[jawaban], headers, body }
  }

  /** Renders the pages of a language in advance, so that the first answer is not slower either. */
  prepare(context: PageContext): void {
    for (const hasStyle of [true, false])
      for (const isGzip of [true, false]) this.#find({ ...context, hasStyle }, isGzip)
  }

  #find(context: PageContext, isGzip: boolean): Packed {
    const key = JSON.stringify([{ ...context, path: '' }, isGzip])
    const kept = this.#kept.get(key) ?? packAnswers(context, isGzip)
    if (this.#kept.size > MOST_KEPT) this.#kept.clear()
    this.#kept.set(key, kept)
    return kept
  }
}

function packAnswers(context: PageContext, isGzip: boolean): Packed {
  const list = CHECK_ANSWERS.map((jawaban) => {
    const [before = '', after = ''] = renderAnswer(context, jawaban).split(ASKED)
    const around = packAround(before, after, isGzip)
    return { jawaban, around, least: around('').least }
  })
  const largest = Math.max(...list.map(({ least }) => least))
  return new Map(list.map(({ jawaban, around, least }) => [jawaban, { around, shorter: largest - least }]))
}
