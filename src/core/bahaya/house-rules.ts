import { compilePhrases } from '../../platform/lib/text/phrases.ts'

// Who asks for a repair tells of a fire or a collapse too. Each function takes a text after `respell`.

const FIRE = compilePhrases(
  '(?<!pernah |korban |bekas |pemadam )(?:kebakaran|terbakar|kobong|kahuruan|on fire)(?! (?:\\w+ ){0,2}(?:lalu|dulu))',
)
const FALL = '(?:ambruk|collapsed)'
const FALLS = compilePhrases(FALL)
const BUILDING =
  '(?:rumah|rmh|omah|imah|atap|genteng|plafon|tembok|dinding|dapur|bangunan|pagar|jembatan|pohon|tiang|roof|house|wall)\\w*'
const PERSON =
  '(?:saya|dia|beliau|bapak|ayah|ibu|emak|anak|adik|kakak|suami|istri|nenek|kakek|mbah|orang|he|she)(?:nya|ku)?'
/** In "rumah ibu saya ambruk" the house falls, and in "di rumah ibu saya ambruk" the mother. */
const PERSON_FALLS = compilePhrases(
  `(?<!(?<!\\b(?:di|ke|sampai|depan|perbaiki|benerin) )${BUILDING} (?:${PERSON} )?)${PERSON} (?:(?!${BUILDING}|takut|k\\w+atir)\\w+ ){0,3}${FALL}`,
)
const HAS_BUILDING = compilePhrases(BUILDING)
const IS_ACUTE = compilePhrases(
  'barusan|baru saja|tadi|just|api\\w*|asap\\w*|(?:ter|ke)(?:timpa|tindih|jepit|luka)|(?:me)?nimpa|luka\\w*|di ?dalam|trapped|inside',
)
const IS_AFTERWARDS = compilePhrases(
  `\\w*renovasi|bedah rumah|rutilahu|rtlh|layak huni|\\w*perbaik\\w+|repair\\w*|(?:se)?(?:bulan|bln|tahun|thn|minggu) (?:yang |yg )?lalu
  tidak ~(?:dapat|dpt|\\w*erima|mendapat\\w*) bantuan|(?:mau|akan|hampir|rawan|takut|k\\w+atir) ${FALL}`,
)
const ROOF_FALLS = compilePhrases(
  `(?:atap|genteng|plafon|pagar|roof)\\w* ~${FALL}|${FALL} (?:atap|genteng|plafon)\\w*`,
)
const CRIES = compilePhrases(
  '^(?:tolong|tlg|tulung|help) ~(?:kebakaran|terbakar)|(?:sedang|lagi|sekarang|skrg) ~(?:kebakaran|terbakar)',
)

export function tellsOfFire(plain: string): boolean {
  return FIRE.test(plain) && (!IS_AFTERWARDS.test(plain) || IS_ACUTE.test(plain) || CRIES.test(plain))
}

export function tellsOfCollapse(plain: string): boolean {
  if (!FALLS.test(plain)) return false
  if (!HAS_BUILDING.test(plain) || PERSON_FALLS.test(plain) || IS_ACUTE.test(plain)) return true
  return !IS_AFTERWARDS.test(plain) && !ROOF_FALLS.test(plain)
}
