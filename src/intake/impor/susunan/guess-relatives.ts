import { oncePerCell } from '../../../platform/lib/formats/table/cell-values.ts'
import { wordKey } from '../../../core/penduduk/cells/cell.ts'
import { holdsNames } from '../../../core/table/table-likeness.ts'
import { hasNik } from '../../../core/table/table-tally.ts'
import { dropOwner, findRelatives, isNameHeading } from '../../../core/table/table-relatives.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import type { Column, ColumnContext } from './column.ts'

/** Whose a column is, by where it stands. `doubted`: it follows somebody else's name, as the person's own may. */
type Whose = 'own' | 'doubted' | 'other'

/** A longer text above the head, or one with a number or a colon, is a title. */
const GROUP = /^[^\d:]{1,40}$/
/** Lists put these names among the person's own columns. */
const AMONG_OWN = /kepala|(\b|_)(kk|krt|kep)\b|panggil|alias/i

/** For each column: does the text above it, or a second column of names, make it somebody else's? `kolom`: by headings and cells. */
export function guessRelatives(
  layout: Layout,
  columns: readonly Column[],
  kolom: Susunan['kolom'],
  context: ColumnContext,
): Whose[] {
  const { headings, names } = layout
  const groups = findGroups(layout)
  const named = findRelatives(headings.map((heading, n) => `${groups[n]} ${heading}`))
  const nik = kolom.indexOf('nik')
  const isName = (n: number): boolean => names[n] === 'nama_lengkap'
  const first = names.findIndex(
    (_, n) => isName(n) && !named[n] && (named[nik] || nik < 0 || groups[n] === groups[nik]),
  )
  const person = Math.max(first, kolom.indexOf('nama_lengkap'))
  const isSecond = (n: number): boolean =>
    (isName(n) || (kolom[n] === '' && isNameHeading(headings[n] ?? ''))) &&
    !AMONG_OWN.test(headings[n] ?? '') &&
    namesOthers(columns[n], columns[person])
  let whose: Whose = 'own'
  return columns.map((column, n): Whose => {
    const group = groups[n]
    if (group !== groups[n - 1]) {
      const hasName = groups.some((one, at) => one === group && isSecond(at))
      const isNamed =
        group !== groups[nik] && findRelatives(['nama', group ?? ''])[1] !== '' && named[n] !== ''
      whose = group && group !== groups[person] && (hasName || isNamed) ? 'other' : 'own'
    }
    if (whose === 'own' && n > person && isSecond(n))
      whose = isName(n) && n > Math.max(nik, person + 1) ? 'other' : 'doubted'
    const isSomebody = person >= 0 && kolom[n] === '' && names[n] === '' && mayBeSomebody(column, n < person)
    if (whose === 'own' && (isSomebody || (n < person && isSecond(n)))) whose = 'doubted'
    // a block before the person's ends at their name, or at a NIK that can only be theirs
    if (whose === 'doubted' && n <= person && (n === person || (n === nik && !names.includes('nik', n + 1))))
      whose = 'own'
    // nothing marks the end of an unmerged group, but the person's NIK shows their own birth
    const isOwnBirth =
      whose !== 'own' &&
      nik < n &&
      groups[nik] === groups[person] &&
      column.meaning(context, columns[nik]) === 'tanggal_lahir'
    if (isOwnBirth || kolom[n] === 'nama_ibu_kandung') whose = 'own'
    return whose
  })
}

/** The text over each column. Unless it is merged, it reaches to the next text, or until a heading comes again. */
function findGroups({ sheets, headings }: Layout): string[] {
  const groups = headings.map(() => '')
  for (const { head, sample, places } of sheets) {
    const row = head && sample.find(({ baris }) => baris === head.last - 1)
    if (!head || !row) continue
    for (const [n, place] of places.entries()) {
      const from = row.cells.findLastIndex((cell, at) => at <= n && cell.trim() !== '')
      const under = head.headings
        .slice(from, n + 1)
        .filter(Boolean)
        .map(wordKey)
      const end = row.spans?.find(([left]) => left === from)?.[1] ?? Infinity
      const text = row.cells[from]?.trim() ?? ''
      if (n <= end && new Set(under).size === under.length && GROUP.test(text)) groups[place] ||= text
    }
  }
  return groups
}

/** Under any heading, such as "Penjamin": names that hardly repeat, or NIKs before the person's name. */
function mayBeSomebody({ judul, cells, filled }: Column, isBefore: boolean): boolean {
  if (AMONG_OWN.test(judul) || isNameHeading(judul)) return false
  if (/nik|ktp/i.test(judul)) return isBefore && filled.some(hasNik)
  const words = [...Map.groupBy(filled, oncePerCell(wordKey))]
    .map(([text, same]) => ({ text, rows: same.length }))
    .toSorted((a, b) => b.rows - a.rows)
  return holdsNames({ judul: dropOwner(judul), words, rows: cells.length, filled: filled.length })
}

/** Do most of its names differ from the person's, and by more than a title or a last name? */
function namesOthers(column: Column | undefined, person: Column | undefined): boolean {
  if (!column || !person) return false
  const others = column.cells.filter((cell, n) => {
    const [one, own] = [wordKey(cell), wordKey(person.cells[n] ?? '')]
    return !one.includes(own) && !own.includes(one)
  })
  return others.length * 2 > column.filled.length
}
