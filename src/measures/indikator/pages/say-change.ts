import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { type Change, riseOf } from '../change.ts'
import { rangeOf } from '../find-indikator.ts'

/** A change in words, without a full stop. Only one that is proved has a size. */
export function sayChange(bahasa: Bahasa, { before, now, kind }: Change): string {
  const { t } = wordsIn(bahasa).angka
  const bulan = formatPeriode(bahasa, before.periode)
  const untold = { same: t.tetap, unsure: t.kabur, mix: t.campuran, redefined: t.lainCara }
  if (kind !== 'up' && kind !== 'down') return fill(untold[kind], { bulan })
  const [low, high] = (kind === 'up' ? [before, now] : [now, before]).map(rangeOf)
  if (!low || !high) return fill(t.kabur, { bulan })
  const { least, likely } = riseOf(low, high)
  if (low.nilai === null || high.nilai === null)
    return fill(kind === 'up' ? t.naikRentang : t.turunRentang, { poin: Math.floor(least), bulan })
  return fill(kind === 'up' ? t.naik : t.turun, { poin: Math.round(likely), bulan })
}
