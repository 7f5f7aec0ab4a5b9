import { lastOf } from '../../../core/periode/wib.ts'
import { formatMoment } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'

/** By when a person answers; without `due`, that nobody can be promised. */
export function formatPromise(bahasa: Bahasa, due: Date | undefined): string {
  const { petugas } = wordsIn(bahasa).sms
  if (!due) return petugas.tanpaJanji
  const tanggal = formatMoment(bahasa, lastOf(due), {
    day: 'numeric',
    month: 'short',
    timeZone: 'Asia/Jakarta',
  })
  return fill(petugas.balas, { tanggal })
}
