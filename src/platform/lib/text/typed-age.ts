import { addDays, daysInMonth } from '../date.ts'
import { fold } from './everyday.ts'

/** An age as somebody said it. */
export interface Age {
  count: number
  unit: 'tahun' | 'bulan' | 'minggu' | 'hari'
}

const OLDEST_YEARS = 130
const UNITS: Readonly<Record<Age['unit'], string>> = {
  tahun: 'tahunan|tahun|taunan|taun|thun|thn|th|taon|warsa|years?|yrs?',
  bulan: 'bulanan|bulan|blan|bln|bl|wulan|sasih|sasi|months?',
  minggu: 'mingguan|minggu|mnggu|mggu|mgg|mg|pekan|weeks?',
  hari: 'harian|hari|hri|hr|dinten|dina|dino|po[eé]|days?',
}
const DAYS: Readonly<Record<Age['unit'], number>> = { tahun: 365.25, bulan: 30.4375, minggu: 7, hari: 1 }

const ONES = [
  ...['satu siji setunggal hiji', 'dua loro rong kalih', 'tiga telu telung tigang tilu'],
  ...['empat papat patang sekawan opat', 'lima limo limang gangsal', 'enam enem nem genep'],
  ...['tujuh pitu pitung', 'delapan lapan wolu wolung dalapan', 'sembilan sanga songo sangang salapan'],
]
const NUMBERS: ReadonlyMap<string, number> = new Map([
  ...ONES.flatMap((words, at) => words.split(' ').map((word) => [word, at + 1] as const)),
  ...Object.entries({ sepuluh: 10, sapuluh: 10, sedasa: 10, sebelas: 11, sabelas: 11, sewelas: 11 }),
  ...Object.entries({ rolas: 12, telulas: 13, patbelas: 14, limolas: 15, nembelas: 16, pitulas: 17 }),
  ...Object.entries({ wolulas: 18, selawe: 25, salawe: 25, seket: 50, sewidak: 60, sawidak: 60 }),
  ...Object.entries({ seratus: 100, saratus: 100, satus: 100, setengah: 0.5, satengah: 0.5 }),
])
const NUMBER_WORD = [...NUMBERS.keys(), 'puluh', 'belas', 'welas'].join('|')
const COUNT = `\\d{1,3}(?:[.,]\\d|\\s+1/2|\\s*½|\\s+s[ae]tengah)?(?:\\s*-?an)?|(?:(?:${NUMBER_WORD})\\s*){1,4}|s[ae](?=\\p{L})`
const UNIT = Object.values(UNITS).join('|')
const ONE = `(${COUNT})\\s*(${UNIT})(?!\\p{L})\\.?`

/** Finds an age with its unit: `65 thn`, `1,5 tahun`, `1 tahun 3 bulan`, `dua minggu`, `setahun`. */
export const AGE = new RegExp(
  `(?<![\\p{L}\\d/]|\\d[.,-])${ONE}(?:\\s*(?:lebih\\s+)?${ONE}|\\s+(s[ae]tengah))?`,
  'iu',
)

/** The age in a match of `AGE`; null when nobody is that old, or when its two parts don't belong together. */
export function ageOf(match: readonly (string | undefined)[]): Age | null {
  const [, count = '', word = '', more, smaller, half] = match
  const unit = unitOf(word)
  const first = countOf(count) + (half ? 0.5 : 0)
  if (more === undefined && Number.isInteger(first)) return checkAge({ count: first, unit })
  const second = unitOf(smaller ?? '')
  if (more !== undefined && DAYS[second] >= DAYS[unit]) return null
  const days = first * DAYS[unit] + (more === undefined ? 0 : countOf(more) * DAYS[second])
  const finer = unit === 'tahun' ? 'bulan' : 'hari'
  return checkAge({ count: Math.round(days / DAYS[finer]), unit: finer })
}

const ABOUT =
  /(?<!\p{L})(?:se?ki?ta?r(?:an)?|kira(?:[ -]?kira|2|["”²])?|(?:kurang|krg)\s+(?:lebih|lbh)|kurleb|lebih|lbh|(?:ke|di)\s?atas|hampir|mungkin|mgkn|kaya[kx]?nya|kinten(?:[ -]kinten|2)?|udakara|about|around|over)(?!\p{L})|[±~+]\/?-?|(?<=\d|puluh|belas|seket|widak)\s?-?an(?!\p{L})/giu
const FILLER =
  /(?<!\p{L})(?:umur\p{L}*|usia\p{L}*|yuswa|sudah|sdh|udah|udh|wis|sampun|tos|saya|sy|dia|ya|lah|kali|sih|deh|pak|bu|tahun|taun|thn|th)(?!\p{L})|(?<![.!])[.!]+$/giu
const YEARS = new RegExp(`^(?:\\d{1,3}|(?:(?:${NUMBER_WORD})\\s*){1,4})$`, 'iu')

/** A whole answer that is a rough age in years: `50an`, `sekitar 60`, `lima puluhan`. Null for bare digits, which may be a year of birth. */
export function readRoughAge(text: string): Age | null {
  const plain = text.replace(ABOUT, ' ').replace(FILLER, ' ').replace(/\s+/g, ' ').trim()
  const isRough = !/\d/.test(plain) || text.search(ABOUT) >= 0
  const count = isRough && YEARS.test(plain) ? countOf(plain) : 0
  return count >= 1 ? checkAge({ count, unit: 'tahun' }) : null
}

/** The same age, or null when nobody is that old. */
export function checkAge(age: Age): Age | null {
  return age.count * DAYS[age.unit] <= OLDEST_YEARS * DAYS.tahun ? age : null
}

function unitOf(word: string): Age['unit'] {
  const isUnit = (unit: Age['unit']) => new RegExp(`^(?:${UNITS[unit]})$`, 'iu').test(word)
  return (['tahun', 'bulan', 'minggu'] as const).find(isUnit) ?? 'hari'
}

function countOf(text: string): number {
  if (/^\d/.test(text))
    return Number.parseFloat(text.replace(',', '.')) + (/1\/2|½|tengah/i.test(text) ? 0.5 : 0)
  const words = fold(text).match(new RegExp(`(?:${NUMBER_WORD})(?=\\s*(?:${NUMBER_WORD}|$))`, 'g'))
  if (!words) return 1
  return words.reduce((sum, word) => {
    if (word === 'puluh') return sum * 10
    return sum + (NUMBERS.get(word) ?? 10)
  }, 0)
}

/** The birth date that fits an age on `today`, both YYYY-MM-DD. For whole years it is 1 January. */
export function bornOn({ count, unit }: Age, today: string): string {
  const [year = 0, month = 1, day = 1] = today.split('-').map(Number)
  if (unit === 'tahun') return `${year - count}-01-01`
  if (unit !== 'bulan') return addDays(today, -count * DAYS[unit])
  const first = new Date(Date.UTC(year, month - 1 - count, 1))
  const last = daysInMonth(first.getUTCFullYear(), first.getUTCMonth() + 1)
  return addDays(first.toISOString().slice(0, 10), Math.min(day, last) - 1)
}
