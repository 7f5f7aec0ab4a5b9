import type { Service } from './page.tsx'
import { formatPeriode } from '../lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../lib/words/words.ts'

/** What stands beside the demo's figures: its earlier months are invented. '' in any other register. */
export function sayInvented(bahasa: Bahasa, demo: Service['demo']): string {
  if (!demo?.firstMonth) return ''
  return fill(wordsIn(bahasa).umum.percontohanAngka, { bulan: formatPeriode(bahasa, demo.firstMonth) })
}
