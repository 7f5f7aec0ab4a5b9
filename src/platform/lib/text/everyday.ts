/** Words as people type them on a telephone, in Indonesian, Javanese and Sundanese. */

/** Lower case, without accents. */
export function fold(text: string): string {
  return text
    .normalize('NFKD')
    .replace(/[\u0300-\u036f]/g, '')
    .toLowerCase()
}

/** The words of a text, folded. A drawn-out letter counts once: `tolooong`. */
export function splitWords(text: string): string[] {
  const plain = fold(text).replace(/(\p{L})\1{2,}/gu, '$1')
  return plain.match(/\p{L}+|\d+/gu) ?? []
}

/** Words separated by white space, as a set. */
export function wordSet(list: string): ReadonlySet<string> {
  return new Set(list.trim().split(/\s+/))
}

export const NOT = wordSet(`tidak tdk tida tak tk gak ga gk g gx kaga kagak nggak ngga ngak ngk enggak engga
  ndak nda belum blm blum belom blom lom ora ra rak mboten boten durung drg urung dereng teu te henteu hente
  can acan teuacan no not dont`)
const FORGOT = wordSet('lupa lp lpa lali kelalen supe kesupen hilap poho forgot forget forgotten')

const KNOW = wordSet(`tahu tau tw tao ingat inget ingt paham faham jelas yakin hafal hapal apal ngerti ngertos
  mangertos mengerti weruh ruh eruh reti eling kelingan emut kemutan terang nyaho uninga diketahui pasti
  know sure remember`)
const UNKNOWN = wordSet(`gatau gtau gktau gaktau gatahu gtw gatw tdktau tidaktahu taktau entah ntah embuh
  mbuh duka teuing unknown`)
const NONE = wordSet(`gapunya gakpunya gpunya gada gaada gakada tdkada tiada tanpa kosong nihil none nil
  raduwe ranono teboga teuboga teuaya euweuh rusak hilang ilang`)

/** Does the text say "I don't know" or "I forgot"? */
export function isUnknown(text: string): boolean {
  const words = splitWords(text)
  const isDenied = words.some(
    (word) => NOT.has(word) || word === 'kurang' || word === 'krg' || word === 'kirang',
  )
  return words.some((word) => FORGOT.has(word) || UNKNOWN.has(word) || (isDenied && KNOW.has(word)))
}

/** Does the text say "there is none"? A dash or a zero does too. */
export function isNone(text: string): boolean {
  if (/^[\s\-–—_.0x]*$/i.test(text)) return true
  if (/\d/.test(text)) return false
  return isUnknown(text) || splitWords(text).some((word) => NOT.has(word) || NONE.has(word))
}
