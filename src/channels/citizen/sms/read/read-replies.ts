import { readNama } from '../../../../core/form/read-fields.ts'
import { isWellFormed, nikBirth } from '../../../../platform/lib/fields/nik.ts'
import { isNone, isUnknown } from '../../../../platform/lib/text/everyday.ts'
import { splitRemark } from '../../../../core/form/name-remarks.ts'
import { shareOfEveryday } from '../../../../platform/lib/text/vocabulary.ts'
import { type Birth, findBirth, readBirth } from '../../../../platform/lib/text/typed-birth.ts'
import { isTalk } from './read-talk.ts'

const ME = '(?:saya|sy|sya|aku|kula|kulo|abdi|kuring)'
const KIN = `(?:ibu|bapak|bpk|ayah|emak|mama|mamah|nenek|kakek|mbah|simbah|anak|cucu|adik|kakak|suami|istri|mertua|tetangga|tatangga|tonggo|saudara|paman|bibi|teman|warga)`
const WHOSE = `(?:${KIN}(?:\\s+${ME}|ku)|tetangga|suami|istri|mertua|pun (?:biang|bapa|anak|lanceuk))`
const NAMED = `(?:(?:nama|nm|nami|jeneng|asma|wasta|ngaran)(?:nya|ny|ku|e|na|ne|ipun)?(?:\\s+lengkap(?:nya)?)?(?:\\s+(?:${WHOSE}|${ME}|beliau|dia))?(?:\\s+(?:adalah|yaitu))?|atas nama|a[./]n\\.?|an\\.|bernama|name is)`
/** What stands before a name, in this order. */
const NAME_LEADS = [
  `^.*\\b(?:namanya|namany|jenenge|namina|asmane|atas nama|bernama|name is)[\\s:,]+`,
  `^(?:(?:ya|iya|oh|ok|maaf|pak|bu|min|ini)[\\s,.]+)+(?=${NAMED}\\s|${ME}\\s)`,
  `^(?:(?:oh )?iya|oh ya|maaf)[\\s,.]+`,
  `^(?:(?:kalau|kalo|klo|nama) )?(?:di|sesuai|menurut) (?:ktp|kk)(?:nya)?[\\s:,]+(?!(?:atau|apa)\\b)`,
  `^(?:buat|bwt|untuk|utk|kanggo|kagem|kangge)\\s+`,
  `^(?:${NAMED}|${WHOSE}|(?:saya|sy|aku|kula|kulo)(?:\\s+(?:bernama|sendiri))?)[\\s:,]+`,
].map((pattern) => new RegExp(pattern, 'i'))
/** What follows a name: whose it is, what it is not, and the first words about a birth or a NIK. */
const NAME_END = new RegExp(
  `(?<!\\s)\\s*\\(.*|(?<![\\s,.])[\\s,.]+(?:${WHOSE}|bukan|bkn|sesuai|umur(?:nya|e)?|usia(?:nya)?|yuswa|lahir|lhr|lair|kelahiran|tgl|tanggal|ttl|nik|sekitar|kira)(?!\\p{L}).*|(?<![\\s,;:/-])[\\s,;:/-]+$`,
  'isu',
)
const POLITE_END =
  /(?<![\s,])(?:[\s,]+(?:pak|bu|min|kak|ya|yah|aja|saja|mas|mbak|nggih|makasih|mksh|trims|te?rima ?kasih|(?:hatur )?nuhun|(?:matur )?[ns]uwun|thanks)){1,3}[\s.!]*$/i
/** After this the name is taken as it is, for somebody whose name is also an everyday word. */
const AS_IT_IS = /^nama\s*:\s*/i
const CAPITALISED = /^\p{Lu}[\p{Ll}.']*(?:\s+\p{Lu}[\p{Ll}.']*)+$/u

/**
 * The name in a reply, without "nama saya" and without an age, illness or NIK after it; null for a question, a sentence or
 * a number. `isField`: it stood between two `#`, where one everyday word is a name too.
 */
export function readNameReply(text: string, today: string, isField = false): string | null {
  const typed = text.trim().replace(/\s+/g, ' ')
  const isExact = AS_IT_IS.test(typed)
  const nama = isExact ? typed.replace(AS_IT_IS, '') : cutName(typed, today)
  if (/\d/.test(nama) || typed.includes('?') || 'galat' in readNama({ nama }, 'nama')) return null
  if (isExact) return nama
  // a telephone capitalises only the first word, so more capitals were meant
  const isMeant = CAPITALISED.test(nama) || (isField && !nama.includes(' '))
  return isTalk(nama) || isUnknown(nama) || (!isMeant && shareOfEveryday(nama) > 0.5) ? null : nama
}

function cutName(typed: string, today: string): string {
  const { rest } = splitNik(typed)
  const before = findBirth(rest, today)?.before ?? rest
  const named = NAME_LEADS.reduce((left, lead) => left.replace(lead, ''), before.trim())
  return splitRemark(named.replace(NAME_END, '')).nama.replace(POLITE_END, '').trim()
}

const PLACE_LEAD = new RegExp(
  `^(?:(?:${ME}|rumah(?:nya)?|alamat(?:nya)?|desanya|tinggal|tgl|tnggal|manggon|linggih|di|ing|teng|ti|dari|dr|warga|orang|org|ya|iya|pak|bu)[\\s:,]+)+`,
  'i',
)
const BEFORE_PLACE =
  /^.*\b(?:di|d|ke|ka|ing|teng|ten|neng|nang|ning|ti|dari|dr|saking|in|skrg|sekarang|ayeuna|saiki)\s+/is
const BUT = /\b(?:tapi|tp|tetapi|cuma|namun|mung|but)\b/i
const FORMER_PLACE = /\b(?:ktp|kk|asal|asli|aslinya|dulu|lahir)\b/i

/** What may be the place in a reply, the likeliest first: without "saya tinggal di", and without where one came from. */
export function readPlaceReplies(text: string): string[] {
  const clauses = text.split(BUT)
  const now = clauses.find((clause) => !FORMER_PLACE.test(clause)) ?? text
  const whole = now
    .trim()
    .replace(PLACE_LEAD, '')
    .replace(/\b(kecamatan|kabupaten|kelurahan)(?:nya|e|na)\b/gi, '$1')
    .replace(/\bkc\b/gi, 'kec')
    .replace(POLITE_END, '')
  return [...new Set([whole, whole.replace(BEFORE_PLACE, '')])]
}

/** A date, a year or an age; `unknown` when the sender says that they don't know; null for anything else. */
export function readBirthReply(text: string, today: string): Birth | 'unknown' | null {
  const birth = readBirth(text, today)
  if (birth !== null) return typeof birth === 'string' ? null : birth
  const isLost = /\d|\?|\b(?:pin|tiket|maksud\w*|mksd\w*|cara\w*|paham|faham)\b/i.test(text)
  const isEmpty = /^\S+(?:\s+\S+)?$/.test(text.trim()) && isNone(text)
  // "nik lupa" says nothing about the birth
  const isOfNik = /\bnik/i.test(text) && !/lahir|umur|tgl|tanggal|dua/i.test(text)
  return !isLost && !isOfNik && (isEmpty || isUnknown(text)) ? 'unknown' : null
}

const WHOLE_NIK = /(?<!\d)\d{16}(?!\d)/
const GROUPED_NIK =
  /(?<!\d)(?:\d{4}(?:[ .-]\d{4}){3}|\d{6}[ .-]\d{6}[ .-]\d{4}|(?:\d\d[ .]){3}\d{6}[ .]\d{4})(?!\d)/

/** The NIK in a text, and the text without it. `isBroken`: a long number that is none. */
export function splitNik(text: string): { nik: string | null; isBroken: boolean; rest: string } {
  const [typed] = WHOLE_NIK.exec(text) ?? GROUPED_NIK.exec(text) ?? []
  const nik = typed?.replace(/\D/g, '') ?? ''
  if (typed === undefined || !isWellFormed(nik))
    return { nik: null, isBroken: /\d{13}/.test(text), rest: text }
  return { nik, isBroken: false, rest: text.replace(typed, ' ') }
}

/** The birth date that a NIK holds, in the latest century that fits. */
export function readBirthOfNik(nik: string, today: string): Birth | null {
  const born = nikBirth(nik)
  const birth = born && readBirth(`${born.hari}-${born.bulan}-${nik.slice(10, 12)}`, today)
  return typeof birth === 'string' ? null : birth
}

export type Field = 'desa' | 'nama' | 'lahir' | 'nik'

const FIELD_WORDS: readonly (readonly [Field, string])[] = [
  ['desa', 'd[eé]sa|ds|kelurahan|alamat|village'],
  ['nama', 'nama|nami|jeneng|name'],
  ['lahir', '(?:t(?:an)?g(?:ga)?l\\.? )?(?:lahir|lair|lhr)|tanggal|umur|usia|yuswa|born|birth|age'],
  ['nik', 'nik'],
]
const IS_WRONG =
  '(?:(?:maaf|eh|ubah|ganti|gantos|gentos|ralat|change|salah|keliru|kliru|kl[eè]ntu|lepat|wrong|is|pak|bu|yg|yang|benar|bener|betul|leres|harusnya|seharusnya|jadi)(?![\\p{L}])[\\s,.:]*)*'
const CORRECTIONS = FIELD_WORDS.map(([field, words]) => {
  const pattern = `^${IS_WRONG}(?:${words})(?:nya|ny|e|na|ne|ipun)?(?![\\p{L}])(?:\\s+${ME}\\b)?[\\s,.:]*${IS_WRONG}(.*)$`
  return [field, new RegExp(pattern, 'isu')] as const
})

/** The field that a reply names first, and its new value, which may be empty: `namanya salah, Siti`. */
export function readCorrection(text: string): { field: Field; value: string } | null {
  for (const [field, pattern] of CORRECTIONS) {
    const value = pattern.exec(text.trim())?.[1]
    // without a number, Age is the first word of a name
    if (value && (field === 'lahir' || field === 'nik') && !/\d/.test(value)) continue
    if (value !== undefined) return { field, value: AS_IT_IS.test(text.trim()) ? text : value }
  }
  return null
}
