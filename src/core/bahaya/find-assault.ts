import { compilePhrases } from '../../platform/lib/text/phrases.ts'
import {
  ASSAULTS,
  ATTACKERS,
  BODY,
  FILLERS,
  HABITS,
  HARDSHIPS,
  HARMLESS_AFTER,
  SELF,
  VICTIMS,
} from './assault-words.ts'
import { respell } from './spellings.ts'
import { compileVerbs, type Verb } from './verb-forms.ts'

const readVerb = compileVerbs(Object.values(ASSAULTS).flatMap((stems) => [...stems]))
/** Words on each side of a verb that are looked at. */
const REACH = 8
/** "pukul2" is doubled; "pukul 2" and "pukul2.30" are times. */
const DOUBLED = /(?<=\p{L})[2²](?![.:]?\d)(?:in|i|kan|x)?/giu
/** A passive that runs into the next word: "dihajarsuami". */
const RUN_ON = new RegExp(`\\bdi(?:${[...ASSAULTS.plain].join('|')}|cekik|tusuk|sekap)(?!rata)\\w{4}`)
const HOUR =
  /^(?:\d+|satu|dua|tiga|empat|lima|enam|tujuh|delapan|sembilan|sepuluh|sebelas|setengah|be?ra?pa?|segitu|tersebut|sekian)\b/
/** The number counts blows or people. */
const COUNT =
  /^\w+ (?:kali|x|orang|org|anak|preman|keluarga|mati|(?:hari|hr|minggu|bulan|tahun) (?:lalu|yang|yg|berturut))\b/
/** A thing that is thrown or pressed: "lempar piring ke kepala saya". */
const WEAPON = /^(?:piring|gelas|batu|kursi|botol|rokok|pisau)$/
const PASSIVE_WORD = /^(?:di?|dipun|ken[ao]|keuna|dapa|baku)$/
const BY = /^(?:oleh|sama|sm|ama|karo|kalih|saya)$/
/** Hajar is a woman's name too, and Rante and Karaban are places. */
const NAME =
  /\b(?:(?:ibu|bu|nenek|mbah) hajar|(?:tinggal|alamat|lahir) di \w+|di (?:pasungan|karaba[ni]|kerantai))$/
/** The person after the verb is addressed, or begins the next clause. */
const ONLY_SHAKEN =
  compilePhrases(`^(?:ter\\w+|pukulan) (?:banget |bgt |pak |bu )*(?:anak|keluarga|bapak|bpk|ibu|dan)
  ^\\w+ ~(?:meninggal|wafat|mati|sakit|tiada|tidak|phk|dipecat|dicoret|pergi|(?:me)?nganggur)`)

/** Does a text tell that somebody is hurt, in any form of a verb? `plain` is the text after `respell`. */
export function tellsOfAssault(text: string, plain: string): boolean {
  if (RUN_ON.test(plain)) return true
  if (!plain.split(' ').some(readVerb)) return false
  const words = respell(text.replaceAll(DOUBLED, ' ')).split(' ')
  return words.some((word, at) => {
    const verb = readVerb(word)
    if (!verb) return false
    const isOther = (one: string): boolean => readVerb(one)?.stem !== verb.stem
    const before = words
      .slice(Math.max(0, at - REACH), at)
      .filter(isOther)
      .toReversed()
    const after = words.slice(at + 1, at + 1 + REACH).filter(isOther)
    const place = { word, before, after }
    return !isHarmless(place) && isAssault(verb, place)
  })
}

/** A verb with the words on each side, the nearest first. */
interface Place {
  word: string
  before: readonly string[]
  after: readonly string[]
}

function isHarmless({ word, before, after }: Place): boolean {
  const rest = after.join(' ')
  if (/^(?:di?)?pu?kul$/.test(word) && HOUR.test(rest)) {
    const isPassive = word.startsWith('d') || before[0] === 'di'
    return !(
      COUNT.test(rest) &&
      (isPassive || ATTACKERS.has(before[0] ?? '') || /^\w+ (?:kali|x)\b/.test(rest))
    )
  }
  return NAME.test(`${before[1]} ${before[0]} ${word}`) || HARMLESS_AFTER.test(`${word} ${rest}`)
}

function isAssault(verb: Verb, place: Place): boolean {
  const { stem, voice } = verb
  const [previous = ''] = place.before
  if (voice === 'passive' || (voice !== 'active' && PASSIVE_WORD.test(previous)))
    return !ASSAULTS.everyday.has(stem) || isSuffered(place)
  if (voice !== 'accidental') return isDone(verb, place)
  return isSuffered(place) && !ONLY_SHAKEN.test([place.word, ...place.after].join(' '))
}

/** Somebody suffers it from somebody: "saya diinjak suami", "sama suami saya diinjak". */
function isSuffered({ before, after }: Place): boolean {
  const [subject = '', earlier = ''] = dropFillers(before)
  const [object = '', further = ''] = dropFillers(after)
  if (subject !== '' && !VICTIMS.has(subject)) return false
  if (object === '') return ATTACKERS.has(earlier) && BY.test(before[before.indexOf(earlier) + 1] ?? '')
  // Sundanese "ku", by, is respelt as "saya"
  return ATTACKERS.has(SELF.has(object) ? further : object)
}

/** Judges an active verb or a bare stem. */
function isDone({ stem, voice }: Verb, { word, before, after }: Place): boolean {
  const [subject = '', earlier = ''] = dropFillers(before)
  const [object = '', further = '', beyond = ''] = dropFillers(after).filter((one) => !WEAPON.test(one))
  const isLast =
    subject === '' && SELF.has(object) && ATTACKERS.has(further) && (beyond === '' || SELF.has(beyond))
  const hasAttacker = ATTACKERS.has(subject) || (SELF.has(subject) && ATTACKERS.has(earlier)) || isLast
  const isFirst = ATTACKERS.has(subject) && SELF.has(earlier) && object === ''
  const hasVictim = VICTIMS.has(object) || word.endsWith('ku') || isFirst
  if (hasAttacker && hasVictim) return true
  if (ASSAULTS.everyday.has(stem)) return false
  if (HARDSHIPS.has(before[0] ?? '') && /^(?:cek.k|siksa)$/.test(stem)) return false
  if (BODY.has(object) && SELF.has(further)) return true
  const isHabit = (HABITS.has(before[0] ?? '') && before[0] !== 'mau') || before[0] === 'main'
  if (!ASSAULTS.plain.has(stem)) {
    const isPersonal = hasVictim && !before.some((one) => HARDSHIPS.has(one))
    return (hasAttacker && isHabit && object === '') || (voice === 'active' && isPersonal)
  }
  if (word === 'hajar')
    return (
      hasAttacker && (isHabit || object.startsWith('samp') || (HABITS.has(after[0] ?? '') && object === ''))
    )
  if (voice === 'active' || word.startsWith(`${stem}i`) || hasVictim) return true
  return isHabit || hasAttacker
}

function dropFillers(words: readonly string[]): string[] {
  return words.filter((word) => !FILLERS.has(word) && !/^\d$/.test(word))
}
