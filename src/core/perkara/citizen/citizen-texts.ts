import { type Bahasa, findText, textOf } from '../../../platform/lib/words/words.ts'
import type { CitizenPage, OwnPart } from './citizen.ts'
import { TAKE_BACK } from '../undo/standing.ts'
import { findKind } from '../steps.ts'

/** The name of a status, and the text about what happens next. */
export interface StatusWords {
  nama: string
  berikutnya: string
}

interface Shown {
  jenis: string
  status: string
  isMinistrys?: boolean
  part?: OwnPart
}

/** The texts of a status as a citizen reads it. Throws when the kind has none. */
export function wordsOfStatus(bahasa: Bahasa, { jenis, status, isMinistrys, part }: Shown): StatusWords {
  for (const group of [part?.statusTexts ?? [], pageOf(jenis).statusTexts].flat()) {
    const nama = findText(bahasa, `${group}.${status}.nama`)
    const next = findText(bahasa, `${group}.${status}.berikutnya`)
    if (nama === undefined || next === undefined) continue
    const ministry = isMinistrys ? findText(bahasa, `kasus.perkara.kementerian.${status}`) : undefined
    return { nama, berikutnya: ministry ?? next }
  }
  throw new RangeError(`no texts ${pageOf(jenis).statusTexts[0]}.${status}.nama and .berikutnya`)
}

/** The line of an act in a citizen's history. Throws when the kind has none. */
export function wordsOfStep(bahasa: Bahasa, jenis: string, tindakan: string): string {
  if (tindakan === TAKE_BACK) return textOf(bahasa, 'bulan.langkahKata.takeBackStep')
  const key = `${pageOf(jenis).historyTexts}.${tindakan}`
  const text = findText(bahasa, key)
  if (text === undefined) throw new RangeError(`no text ${key}`)
  return text
}

/** Throws for a kind without tickets. */
export function pageOf(jenis: string): CitizenPage {
  const page = findKind(jenis)?.citizen
  if (!page) throw new RangeError(`${jenis} has no citizen's page`)
  return page
}
