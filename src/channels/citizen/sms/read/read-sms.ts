import { readTiket } from '../../../../platform/lib/codes/crockford.ts'
import { fold, splitWords, wordSet } from '../../../../platform/lib/text/everyday.ts'
import { isPin } from '../../../../core/perkara/citizen/tiket.ts'
import type { Bahasa } from '../../../../platform/lib/words/words.ts'

/** What a sender can ask for with a keyword. */
export type SmsCommand =
  'bantuan' | 'status' | 'cek' | 'cair' | 'usul' | 'rahasia' | 'lupa' | 'stop' | 'bahasa' | 'petugas'

/** A recognised keyword: its command, its language (null: any), and the text after it. */
export interface ReadCommand {
  command: SmsCommand
  bahasa: Bahasa | null
  sisa: string
  /** It was typed with an error, or is another word. */
  isGuess?: true
}

// biome-ignore format: one command, one line
const KEYWORDS: readonly (readonly [SmsCommand, Bahasa | null, string])[] = [
  ['bantuan', 'id', 'bantuan bantu tolong menu info'], ['bantuan', 'en', 'help'], ['bantuan', 'jv', 'tulung pitulungan'], ['bantuan', 'su', 'pitulung pitulungna'],
  ['status', null, 'status kasus tiket'],
  ['cair', null, 'cair'],
  ['cek', 'id', 'cek periksa'], ['cek', 'en', 'check'], ['cek', 'jv', 'priksa mriksa'], ['cek', 'su', 'pariksa'],
  ['usul', 'id', 'usul usulan daftar ajukan'], ['usul', 'en', 'apply propose'], ['usul', 'jv', 'ngusul ngusulake ngusulaké'], ['usul', 'su', 'ngusulkeun ngajukeun'],
  ['rahasia', null, 'rahasia rahasiakan dirahasiakan'], ['rahasia', 'en', 'secret'], ['rahasia', 'jv', 'wados'], ['rahasia', 'su', 'rusiah'],
  ['lupa', 'id', 'lupa hilang'], ['lupa', 'en', 'lost forgot'], ['lupa', 'jv', 'supe kesupen lali'], ['lupa', 'su', 'hilap poho'],
  ['stop', null, 'stop setop stopp sotp stpo unreg unsub unsubscribe'], ['stop', 'id', 'keluar batal berhenti selesai'], ['stop', 'en', 'quit cancel'], ['stop', 'jv', 'mandeg metu'], ['stop', 'su', 'eureun kaluar'],
  ['petugas', null, 'petugas patugas'], ['petugas', 'en', 'officer'],
  ['bahasa', 'id', 'indonesia'], ['bahasa', 'en', 'english inggris'], ['bahasa', 'jv', 'jawa'], ['bahasa', 'su', 'sunda'],
]
const LIST = KEYWORDS.flatMap(([command, bahasa, words]) =>
  words.split(' ').map((kata) => ({ command, bahasa, kata })),
)
/** Shorter words are too similar to other words for correcting typing errors. */
const GUESS_LETTERS = 4
/** `stok`, `bakal` and `kelar` are words of their own. */
const STOP_GUESS_LETTERS = 6

/**
 * The command at the start of a message; case, spaces and punctuation don't matter. When the sender is answering a
 * question, only an exact keyword counts, alone or followed by fields: the text may be somebody's name.
 */
export function readCommand(text: string, isAnswer: boolean): ReadCommand | null {
  const [, word = '', sisa = ''] = /^[^\p{L}\p{N}]*([\p{L}]+)[.!?,:;\s]*(.*)$/su.exec(text) ?? []
  const folded = fold(word)
  const exact = LIST.find(({ kata }) => fold(kata) === folded)
  // "USUL RAHASIA" names no village
  const second = exact?.command === 'usul' ? readCommand(sisa, false) : null
  if (second?.command === 'rahasia') return second
  // "stop bantuan sy knp" and "keluar?" ask about aid, and must not end the news
  const isAlone = !/[\p{L}\p{N}]/u.test(sisa) && !text.includes('?')
  if (exact?.command === 'stop' && !isAlone) return null
  if (isAnswer) {
    const isPlain =
      sisa.trim() === '' ||
      sisa.includes('#') ||
      exact?.command === 'rahasia' ||
      (exact?.command === 'status' && readStatus(sisa))
    return exact && isPlain ? { ...exact, sisa } : null
  }
  const found = exact ?? guess(folded)
  const isDoubtful = !exact && found?.command === 'stop' && (!isAlone || folded.length < STOP_GUESS_LETTERS)
  return found && !isDoubtful ? { ...found, sisa, ...(!exact && { isGuess: true }) } : null
}

/** Is the message only the name of this language? Any other keyword may be typed on a borrowed telephone, or by habit. */
export function namesBahasa(text: string, bahasa: Bahasa): boolean {
  const read = readCommand(text, true)
  return read?.command === 'bahasa' && read.bahasa === bahasa
}

/** The command that is one typing error away; undefined when there are several. */
function guess(word: string) {
  // `cari` is a word of its own
  const near = LIST.filter(
    ({ kata }) => kata.length >= GUESS_LETTERS && kata !== 'cair' && isOneSlip(fold(kata), word),
  )
  return new Set(near.map(({ command }) => command)).size === 1 ? near[0] : undefined
}

/** Is the difference one letter added, removed or replaced, or two letters swapped? */
function isOneSlip(one: string, other: string): boolean {
  if (Math.abs(one.length - other.length) > 1) return false
  const [short, long] = one.length <= other.length ? [one, other] : [other, one]
  let at = 0
  while (at < short.length && short[at] === long[at]) at += 1
  if (short.slice(at) === long.slice(at + 1)) return true
  if (short.length !== long.length) return false
  if (short.slice(at + 1) === long.slice(at + 1)) return true
  return (
    short[at] === long[at + 1] && short[at + 1] === long[at] && short.slice(at + 2) === long.slice(at + 2)
  )
}

const PIN_DIGITS = 6

/** Ticket and PIN, with any grouping; null when one of them is missing. */
export function readStatus(text: string): { tiket: string; pin: string } | null {
  const letters = text
    .toUpperCase()
    .replace(/\b(TIKET|PIN)\b/g, '')
    .replace(/[^A-Z0-9]/g, '')
  const pin = letters.slice(-PIN_DIGITS)
  const tiket = readTiket(letters.slice(0, -PIN_DIGITS))
  return tiket !== null && pin.length === PIN_DIGITS && /^\d+$/.test(pin) ? { tiket, pin } : null
}

/** Ticket and PIN, also with a sentence around them. */
export function findStatus(text: string): { tiket: string; pin: string } | null {
  const words = text.split(/[^\p{L}\p{N}-]+/u)
  const pins = words.filter((word) => /^\d{6}$/.test(word))
  const tiket = words.map((word) => (/^\d{4}/.test(word) ? readTiket(word) : null)).find(Boolean)
  const [pin] = pins
  return readStatus(text) ?? (tiket && pin && pins.length === 1 ? { tiket, pin } : null)
}

/** Village, name and birth with commas or on lines. */
const LISTED = /^([^#*|]+)[,\n]([^#*|,\n\d]+)[,\n]\s*(\d[^#*|,\n]{3,})$/

/** The fields of `desa#nama#17-8-1975#NIK`. Only fields at the end may be left out. */
export function readIsian(sisa: string): string[] {
  if (sisa.trim() === '') return []
  const [, ...listed] = LISTED.exec(sisa.trim()) ?? []
  return (listed.length > 0 ? listed : sisa.split(/[#*|]/)).map((part) => part.trim())
}

/** What may stand around a PIN. Any other word may deny it, or call it a date. */
const AROUND_PIN =
  wordSet(`pin pinnya pinny pine pinna pinku nya ny e na saya sy aku kulo kula abdi ku my is ini itu ya
  iya ok oke baik nggih muhun sudah sdh udah benar bener betul leres pak bu min kak mas mbak aja saja wae mawon deh pakai
  pake pilih baru kode nomor nomer no angka angkanya adalah makasih terima kasih`)

/** Six digits that are not easy to guess, and not the birth date; otherwise null. */
export function readPin(text: string, tanggal_lahir: string): string | null {
  const words = splitWords(text.replace(/\d+/g, ' '))
  const pin = text.replace(/\D/g, '')
  if (/[?/]/.test(text) || !words.every((word) => AROUND_PIN.has(word)) || !isPin(pin)) return null
  const [tahun = '', bulan = '', hari = ''] = tanggal_lahir.split('-')
  const dates = [
    hari + bulan + tahun.slice(2),
    tahun.slice(2) + bulan + hari,
    bulan + hari + tahun.slice(2),
    hari + tahun,
    tahun + hari,
    bulan + tahun,
    tahun + bulan,
  ]
  return dates.includes(pin) ? null : pin
}
