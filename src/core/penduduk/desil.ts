import { saysNone, wordKey } from './cells/cell.ts'

/**
 * A family's welfare tenth as a source tells it. For a range such as 6-10, `desil` is its lowest tenth, which is what
 * programme rules see, and `desil_sampai` its highest. `desil` null: the source has not ranked the family.
 */
export interface Rank {
  desil: number | null
  desil_sampai: number | null
}

const HIGHEST = 10
/** `Desil 3`, `D3`; but not the d of `s.d.` */
const WORD = /(?<!s[./] ?)\b(?:desil|des|d)[ .:-]*(?=[\d<>≥≤])/g
const UNRANKED = /^(belum (ada |di)?(ber)?(peringkat|desil|pemeringkatan)|(tidak ada|tanpa) desil)$/
const ONE = /^(\d{1,2})(?:[.,]0+)?$/
const RANGE = /^(\d{1,2}) ?(?:[-‐‑–—−~]|s[./]? ?d\.?|sampai(?: dengan)?|hingga) ?(\d{1,2})$/
const FROM = /^(?:>=|≥) ?(\d{1,2})$|^(\d{1,2}) ?(?:\+|ke ?atas)$/
const ABOVE = /^(?:>|di ?atas|lebih dari) ?(\d{1,2})$/

/** Reads `3`, `Desil 3`, `6-10`, `6 s.d. 10`, `>5`, and an empty cell as "not ranked". Null for anything else. */
export function readDesilCell(cell: string): Rank | null {
  const whole = wordKey(cell.trim())
  // 0 may be a source's mark for "not ranked", or for the very poorest
  if (whole === '' || UNRANKED.test(whole) || (whole !== '0' && saysNone(whole)))
    return { desil: null, desil_sampai: null }
  const [desil, last] = boundsOf(whole.replace(WORD, '').replace(/^desil /, ''))
  const isRank = desil >= 1 && desil <= last && last <= HIGHEST && last - desil < HIGHEST - 1
  return isRank ? { desil, desil_sampai: last > desil ? last : null } : null
}

function boundsOf(text: string): [number, number] {
  const range = RANGE.exec(text)
  if (range) return [Number(range[1]), Number(range[2])]
  const from = FROM.exec(text)
  if (from) return [Number(from[1] ?? from[2]), HIGHEST]
  const above = ABOVE.exec(text)
  if (above) return [Number(above[1]) + 1, HIGHEST]
  const one = Number(ONE.exec(text)?.[1])
  return [one, one]
}

/** `3`, `6-10`, or '' without a rank. `readDesilCell` reads it again. */
export function tellDesil({ desil, desil_sampai }: Rank): string {
  return [desil, desil_sampai].filter((tenth) => tenth !== null).join('-')
}
