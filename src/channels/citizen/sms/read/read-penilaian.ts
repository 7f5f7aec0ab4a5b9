import type { Bahasa } from '../../../../platform/lib/words/words.ts'
import type { Question } from '../../../../measures/indikator/penilaian.ts'

const KEYWORDS = new Map<string, Bahasa>([
  ['nilai', 'id'],
  ['rate', 'en'],
  ['biji', 'jv'],
  ['peunteun', 'su'],
])

/** The word that starts a rating, with its language and what follows it. */
export function readKeyword(text: string): { bahasa: Bahasa; sisa: string } | null {
  const [, word = '', sisa = ''] = /^[^\p{L}\p{N}]*(\p{L}+)[.!?,:;\s]*(.*)$/su.exec(text) ?? []
  const bahasa = KEYWORDS.get(word.toLowerCase())
  return bahasa ? { bahasa, sisa: sisa.trim() } : null
}

const YES = 'ya y iya iyah yes betul benar inggih nggih injih iyo muhun sumuhun leres enya'
const NO =
  'tidak tdk tak gak ga gk nggak ngga enggak engga belum blm belom no not never mboten boten ora dereng durung henteu teu acan'
const KNOW = 'tahu tau ingat yakin know sure ngertos mangertos ngerti sumerep terang apal nyaho'
const UNSURE = 'unsure lupa entah embuh duka kesupen hilap'

/**
 * Each question has words of its own. An operator without message ids can't tell a second "ya" from the first one sent again, so the
 * questions ask for these.
 */
const OWN: Readonly<Record<Question, { good: string; bad: string }>> = {
  sampai: { good: 'sudah sdh udah sampai cair arrived sampun wis dumugi parantos tos atos dugi', bad: '' },
  utuh: {
    good: 'utuh penuh lengkap all full wetah wutuh gembleng pinuh',
    bad: 'kurang kirang dipotong dipunpotong potong potongan less cut',
  },
  tepat_waktu: { good: 'tepat pas time', bad: 'telat terlambat lambat late kasep elat' },
  berguna: { good: 'bisa bs berguna usable saged iso tiasa', bad: 'rusak busuk bosok risak unusable' },
}

/** Yes, no, null for "I don't know"; undefined when it is not understood or could mean both: "tidak, dipotong", "tidak dipotong". */
export function readReply(question: Question, text: string): boolean | null | undefined {
  const words = wordsOf(text)
  const has = (list: string) => list.split(' ').some((word) => words.includes(word))
  const { good, bad } = OWN[question]
  const isDenied = has(NO) || /\b(do|did|could|ca|was|has)n['’]?t\b/i.test(text)
  if (has(UNSURE) || (has(KNOW) && (isDenied || has('kurang kirang')))) return null
  if (text.includes('?')) return undefined
  if (has(bad)) return isDenied ? undefined : false
  if (!isDenied) return has(good) || has(YES) ? true : undefined
  // "sudah, tidak lama" denies something else
  return `${YES} ${good}`.split(' ').includes(words[0] ?? '') ? undefined : false
}

export interface Rated {
  program: string
  nama: string
}

/** The one programme that the text names by its code, or by a word that only its name has. */
export function readProgram(text: string, programs: readonly Rated[]): Rated | undefined {
  const names = programs.map(({ program, nama }) => wordsOf(`${program} ${nama}`))
  const named = wordsOf(text).flatMap((word) => {
    const own = programs.filter((_, at) => names[at]?.includes(word))
    return own.length === 1 && !['bantuan', 'program'].includes(word) ? own : []
  })
  return new Set(named).size === 1 ? named[0] : undefined
}

function wordsOf(text: string): string[] {
  return (
    text
      .normalize('NFKD')
      .replace(/\p{M}/gu, '')
      .toLowerCase()
      .match(/[a-z]+/g) ?? []
  )
}
