import type { CodeList } from '../../../platform/lib/formats/table/named-layout.ts'
import type { Disabilitas } from '../../../core/penduduk/disabilitas.ts'
import { splitHeading } from '../../../core/table/table-relatives.ts'
import { type Column, MOST_OF } from './column.ts'

// The Washington Group asks one question for each kind of difficulty. "A lot" and "cannot at all" count as a disability.

type Cells = Pick<Column, 'judul' | 'filled'>

/** The first that a heading names is its kind: a question goes on with examples. */
const KINDS: readonly (readonly [RegExp, Disabilitas])[] = [
  [/\b(me|peng)?lihat(an)?\b|\b(see|seeing|vision)\b/, 'melihat'],
  [/\b(men|pen)?dengar(an)?\b|\bhear(ing)?\b/, 'mendengar'],
  [/\bberjalan\b|(?<=sulit(an)? )jalan\b|\b(walk(ing)?|mobility|mobilitas)\b/, 'berjalan'],
  [/\b(meng)?ingat\b|\b(ber)?konsentrasi\b|\b(remember(ing)?|cognition)\b/, 'mengingat'],
  [/\b(me)?(rawat|ngurus|urus) diri\b|\bself ?care\b|\bmandi\b/, 'merawat_diri'],
  [/\b(ber)?(bicara|komunikasi)\b|\bcommunicat/, 'bicara'],
  [/\b(tangan|jari|hands|fingers)\b/, 'tangan'],
  [/\b(belajar|intelektual|learning)\b/, 'belajar'],
  [/\b(perilaku|behaviou?r)\b/, 'perilaku'],
]
const DIFFICULTY = /sulit|gangguan|hambatan|difficult|disabil|difabel|\bwg/
/** Such a question is about the family, and not about the row's person. */
const ANYBODY =
  /\b(ada|adakah|jumlah|berapa) (\w+ )?(anggota|art|orang)\b|\banggota (keluarga|rumah tangga)\b|\bany(one| member)/
/** What stands before the kind in such a question. "Kesulitan air untuk mandi" is about water. */
const LEADING = new RegExp(`(^[\\d ]*|(${DIFFICULTY.source})\\w* ((untuk|dalam|in|with|menggunakan) )?)$`)
const NONE = 'tidak ada'

/** In this order: "sedikit kesulitan, tidak butuh bantuan" has a "tidak" too. */
const SCALE: readonly (readonly [RegExp, boolean])[] = [
  [/\b(tidak|tdk|tak) (bisa|dapat|mampu)\b|cannot|can t\b|unable|^(ya )?(sulit |kesulitan )?total$/, true],
  [/^(\d+ )?(sama sekali )?(tidak|tdk|tak|tanpa|no)\b.*(sulit|gangguan|hambatan|difficult)/, false],
  [/\b(sedikit|agak|beberapa|ringan|some)\b/, false],
  [/\b(banyak|sangat|berat|parah|a lot)\b/, true],
]
/** A long file may have these only further down. */
const USUAL = [
  ...['Tidak ada kesulitan', 'Tidak mengalami kesulitan', 'Sedikit kesulitan', 'Ya, sedikit kesulitan'],
  ...['Banyak kesulitan', 'Ya, banyak kesulitan', 'Tidak bisa sama sekali', 'Sama sekali tidak bisa'],
  ...['No difficulty', 'Some difficulty', 'A lot of difficulty', 'Cannot do at all', 'Ya', 'Tidak'],
]

/** Is this such a question, and is it `plain`: about the row's own person, and answered in words? */
export function judgeDifficulty({ judul, filled }: Cells): 'plain' | 'possible' | null {
  const found = findKind(judul)
  if (!found || filled.length === 0) return null
  const isMost = (test: (cell: string) => boolean): boolean =>
    filled.filter(test).length >= MOST_OF * filled.length
  const isNamed =
    DIFFICULTY.test(wordsOf(judul)) || filled.some((cell) => /sulit|difficult|sama.sekali/i.test(cell))
  if (!isNamed) return null
  const words = wordsOf(judul)
  const isOwn = LEADING.test(words.slice(0, found.at)) && !ANYBODY.test(words)
  if (isMost((cell) => readAnswer(cell) !== null)) return isOwn ? 'plain' : 'possible'
  return isMost((cell) => /^\d$/.test(cell) || readAnswer(cell) !== null) ? 'possible' : null
}

/** What each answer under this heading means; null when the heading names no kind. */
export function listDifficultyCodes({ judul, filled }: Cells): CodeList | null {
  const kind = findKind(judul)?.kind.replace('_', ' ')
  if (!kind) return null
  const isTicked = filled.every((cell) => /^[01]$/.test(cell))
  const codes = [...new Set([...USUAL, ...filled])].flatMap((cell) => {
    // forms number the steps in both directions, so the sender is asked for each
    if (/^\d$/.test(cell)) return [[cell, isTicked ? (cell === '1' ? kind : NONE) : `${kind} kode ${cell}`]]
    const has = readAnswer(cell)
    return has === null ? [] : [[cell, has ? kind : NONE]]
  })
  return Object.fromEntries(codes)
}

function findKind(judul: string): { at: number; kind: Disabilitas } | undefined {
  const words = wordsOf(judul)
  const named = KINDS.map(([pattern, kind]) => ({ at: words.search(pattern), kind })).filter(
    ({ at }) => at >= 0,
  )
  return named.toSorted((a, b) => a.at - b.at)[0]
}

function readAnswer(cell: string): boolean | null {
  const words = cell
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, ' ')
    .trim()
  if (/^(ya|iya|yes|tidak|tdk|no|tidak ada)$/.test(words)) return /^i?y/.test(words)
  return SCALE.find(([pattern]) => pattern.test(words))?.[1] ?? null
}

function wordsOf(judul: string): string {
  return splitHeading(judul).join(' ')
}
