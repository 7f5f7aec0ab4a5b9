import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { type Kolom, PLACES, REPEATABLE } from '../../../core/table/vocabulary/column-names.ts'
import { hasPlace, type Susunan, villageOf } from '../read/layout/susunan.ts'
import type { Asking } from './doubt.ts'
import { guessSusunan } from './guess-susunan.ts'

/** Answers that give filled columns the meanings which empty ones have taken or made needless. */
export function fillEmpty(asking: Asking): TableAnswers {
  const { guess, columns, kode_wilayah, tujuan } = asking
  const guessed = (asking.proposed ?? asking).susunan.kolom
  // a file without rows lacks nothing
  if (guess.columns.every(({ cells }) => cells.length === 0)) return {}
  const isEmpty = (at: number): boolean => guessed[at] !== '' && guess.columns[at]?.filled.length === 0
  const kolom = withPlaceNames(withoutEmpty(guessed, isEmpty, asking), asking)
  // further down, a long file may have its villages
  const isPlaceless =
    hasPlace(kolom) &&
    tujuan !== 'desil' &&
    kolom.every((one, at) => !hasPlace([one]) || (isEmpty(at) && !columns[at]?.isSample))
  const answers = kolom.flatMap((one, at) => {
    const meant = isPlaceless && hasPlace([one]) ? '' : one
    return meant === guessed[at] ? [] : [[`kolom.${at}`, meant]]
  })
  const kode_desa = isPlaceless && villageOf(kode_wilayah)
  return { ...Object.fromEntries(answers), ...(kode_desa && { kode_desa }) }
}

/** Guesses again, as if the empty columns had no headings. */
function withoutEmpty(
  guessed: Susunan['kolom'],
  isEmpty: (at: number) => boolean,
  asking: Asking,
): (Kolom | '')[] {
  const { layout, guess } = asking
  const kolom = [...guessed]
  if (!guessed.some((_, at) => isEmpty(at))) return kolom
  const headings = layout.headings.map((judul, at) => (isEmpty(at) ? '' : judul))
  const names = layout.names.map((one, at) => (isEmpty(at) ? '' : one))
  const other = guessSusunan({ ...layout, headings, names }, asking)
  for (const [at, one] of other?.susunan.kolom.entries() ?? []) {
    const rival = guessed.indexOf(one)
    // what an office has chosen to leave unread stays so
    const isFree =
      !guessed[at] && !guess.susunan.kolom[at] && guess.clues[at] !== 'layout' && !other?.isOthers[at]
    if (one === '' || !isFree || other?.columns[at]?.filled.length === 0) continue
    if (rival >= 0 && (!isEmpty(rival) || REPEATABLE.includes(one))) continue
    if (rival >= 0) kolom[rival] = ''
    kolom[at] = one
  }
  return kolom
}

/** The names of places stand in for a row's missing code. */
function withPlaceNames(kolom: (Kolom | '')[], { layout, guess, tujuan }: Asking): (Kolom | '')[] {
  const codes = guess.columns[kolom.indexOf('kode_desa')]
  if (tujuan === 'desil' || !codes || codes.filled.length === codes.cells.length) return kolom
  return kolom.map((one, at) => {
    const name = layout.names[at] ?? ''
    const isFirst = PLACES.includes(name) && layout.names.indexOf(name) === at && !kolom.includes(name)
    return one || (isFirst && !guess.isOthers[at] && guess.columns[at]?.filled.length ? name : '')
  })
}
