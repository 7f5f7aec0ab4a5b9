import { type Bahasa, findText, wordsIn } from '../../platform/lib/words/words.ts'
import { findIndikator, INDIKATOR, type Indikator, type KodeIndikator } from './indikator.ts'

interface Texts {
  nama: string
  /** What is divided by what. */
  arti: string
  /** How it is counted, and what it can't tell. */
  cara: string
}

export function sayIndikator(bahasa: Bahasa, kode: KodeIndikator): Texts {
  const { nama, arti } = wordsIn(bahasa).indikator[kode]
  // a figure that only explains an indicator has that one's method
  const main = INDIKATOR.find(({ nomor }) => nomor === findIndikator(kode)?.nomor)
  return { nama, arti, cara: findText(bahasa, `indikator.${main?.kode ?? kode}.cara`) ?? '' }
}

/** The name of a T, a group, channel or route ('' is everybody), a stage or a state. */
export function sayLabel(bahasa: Bahasa, key: string): string {
  return findText(bahasa, `indikator.label.${key || 'semua'}`) ?? key
}

/** How a figure is rounded before anybody sees it. */
export function sayAturan(bahasa: Bahasa, { aturan }: Pick<Indikator, 'aturan'>): string {
  const rules = wordsIn(bahasa).indikator.label.aturan
  if (aturan === 'survei') return rules.survei
  return aturan === 'selisih' || aturan === 'tahap' ? `${rules.umum} ${rules[aturan]}` : rules.umum
}
