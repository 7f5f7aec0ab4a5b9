import { findKriteriaBlt, type KriteriaBlt } from '../../../core/kepesertaan/kriteria-blt.ts'

const PATTERNS: readonly (readonly [KriteriaBlt, RegExp])[] = [
  ['kehilangan_nafkah', /hilang(an|nya)? (mata )?(pencah?arian|pekerjaan|nafkah)|\bphk\b/],
  ['sakit_disabilitas', /menahun|kronis|disabilitas|difabel/],
  [
    'tanpa_pkh',
    /\b(tidak|tdk|belum|bukan|non|tanpa) ?((menerima|penerima|dapat|mendapat) )?(bantuan sosial |bansos )?(pkh|program keluarga harapan)\b/,
  ],
  ['lansia_tunggal', /\blansia\b|lanjut usia/],
  ['perempuan_kepala', /(perempuan|wanita) kepala|kepala keluarga (perempuan|wanita)|\bpekka\b/],
]
const ALONE = /tunggal|sendiri|sebatang/
const DENIAL = /\b(tidak|tdk|tak|belum|bukan|non|tanpa)\b/

/** The criterion that a list's cell names. Undefined if it names none or several, or denies one. */
export function readKriteriaCell(cell: string): KriteriaBlt | undefined {
  const code = findKriteriaBlt(cell)
  if (code) return code
  const words = cell.toLowerCase().replaceAll(/\P{L}+/gu, ' ')
  const [first, second] = PATTERNS.filter(([, pattern]) => pattern.test(words))
  if (second) return undefined
  if (first?.[0] === 'tanpa_pkh') return first[0]
  if (DENIAL.test(words) || (first?.[0] === 'lansia_tunggal' && !ALONE.test(words))) return undefined
  // the regulation's other criteria speak of poverty too, so poverty counts only alone
  return first?.[0] ?? readPoverty(words)
}

/** "Miskin / miskin ekstrem" does not say that it is extreme. */
function readPoverty(words: string): KriteriaBlt | undefined {
  const rest = words.replaceAll(/miskin(an)? e[kx]s?tr[ei]me?/g, '')
  if (/\b(rentan|hampir)\b/.test(words)) return undefined
  if (rest.includes('miskin')) return 'miskin'
  return rest === words ? undefined : 'miskin_ekstrem'
}
