import type { Need } from '../../form/need-question.ts'

/** Ways that no box names, and what rules out a box's usual way. */
const OTHER_WAY = new RegExp(
  [
    'brail+e?|ta[ck]til|(?:buta|netra)[ -]*(?:dan )?(?:tuli|rungu)|(?:tuli|rungu)[ -]*(?:dan )?(?:buta|netra)|deaf[ -]*(?:and )?blind',
    'isyarat (?:\\w+ )?(?:raba|sentuh|rumah|keluarga|sendiri|kampung)|kata kolok|home sign|telapak tangan|palm of|(?:baca|gerak) bibir|lip[ -]?read',
    'papan (?:huruf|gambar|komunikasi)|letter board|pembaca layar|screen reader|(?:tidak|tak|gak?|belum) (?:bisa|paham) (?:bahasa )?isyarat',
  ]
    .map((ways) => `\\b(?:${ways})`)
    .join('|'),
  'i',
)
/** What is about a need only beside a ticked box. */
const ABOUT_NEED =
  /isyarat|bisindo|\bsibi\b|juru bahasa|penerjemah|\b(?:(?:mem|di)?baca|(?:me|di)?[nt]ulis|(?:ber)?bicara|ngomong|huruf|pelan|kursi roda|ketuk|sign|interpret|read|writ|speak|slowly|wheelchair|knock)/i
/** A reason beside a need may be an illness, or an accusation. */
const CLAUSE_END =
  /(?<=[.!?,;])\s|\n|\b(?:karena|krn|karna|sebab|soalnya|sejak|tapi|tetapi|because|since|but)\b/i
/** With its quotation marks it fits the note's field in the officers' form. */
const MOST_CHARACTERS = 197

/**
 * The clauses of a story that say how its writer is to be met, as a quotation; or ''. The rest stays on the case,
 * because a visitor's list is carried into the house.
 */
export function quoteNeedWords(story: string, needs: readonly Need[]): string {
  // why she wants to be alone is what the house must not read
  if (needs.includes('sendirian')) return ''
  const text = story
    .split(CLAUSE_END)
    .filter((one) => namesOtherWay(one) || (needs.length > 0 && ABOUT_NEED.test(one)))
    .map((one) => one.trim())
    .join(' ')
    .replace(/[,;]$/, '')
  if (text === '') return ''
  return `“${text.slice(0, MOST_CHARACTERS).toWellFormed()}${text.length > MOST_CHARACTERS ? '…' : ''}”`
}

export function namesOtherWay(text: string): boolean {
  return OTHER_WAY.test(text)
}
