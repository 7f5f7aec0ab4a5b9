import { findIndikator, INDIKATOR, type Indikator, type KodeIndikator } from './indikator.ts'
import EN from './words/en.json' with { type: 'json' }
import ID from './words/id.json' with { type: 'json' }
import JV from './words/jv.json' with { type: 'json' }
import SU from './words/su.json' with { type: 'json' }

interface Texts {
  nama: string
  /** What is divided by what. */
  arti: string
  /** How it is counted, and what it can't tell. */
  cara: string
}

interface Catalogue {
  /** A figure that only explains an indicator has that one's method. */
  indikator: Record<KodeIndikator, Omit<Texts, 'cara'> & Partial<Texts>>
  label: typeof ID.label
}

type Bahasa = 'id' | 'en' | 'jv' | 'su'
const WORDS: Readonly<Record<Bahasa, Catalogue>> = { id: ID, en: EN, jv: JV, su: SU }

export function sayIndikator(bahasa: Bahasa, kode: KodeIndikator): Texts {
  const { indikator } = WORDS[bahasa]
  const main = INDIKATOR.find(({ nomor }) => nomor === findIndikator(kode)?.nomor)
  return { ...indikator[kode], cara: indikator[main?.kode ?? kode].cara ?? '' }
}

/** The name of a T, a group, channel or route ('' is everybody), a stage or a state. */
export function sayLabel(bahasa: Bahasa, key: string): string {
  const label: Readonly<Record<string, string>> = WORDS[bahasa].label
  return label[key === '' ? 'semua' : key] ?? key
}

/** How a figure is rounded before anybody sees it. */
export function sayAturan(bahasa: Bahasa, { aturan }: Pick<Indikator, 'aturan'>): string {
  const { label } = WORDS[bahasa]
  if (aturan === 'survei') return label['aturan.survei']
  const more = aturan === 'selisih' || aturan === 'tahap' ? ` ${label[`aturan.${aturan}`]}` : ''
  return label['aturan.umum'] + more
}
