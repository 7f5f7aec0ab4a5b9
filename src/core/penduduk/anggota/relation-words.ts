import { fold, wordSet } from '../../../platform/lib/text/everyday.ts'
import { isState } from '../../form/name-remarks.ts'
import { HUBUNGAN } from '../keluarga/keluarga.ts'

/** How families name their members. A space in a phrase is written as `_`. */
const WORDS: Readonly<Record<keyof typeof HUBUNGAN, string>> = {
  kepala_keluarga: 'kepala_keluarga kep_keluarga kepala_rumah_tangga kepala kk',
  suami: 'suami swami misua salaki caroge bojo_lanang husband',
  istri: 'istri isteri bini pamajikan bojo_wadon bojo_wedok wife',
  anak: 'anak ank putra putri putera puteri yoga lare budak murangkalih child son daughter',
  menantu: 'menantu mantu minantu anak_mantu anak_menantu',
  cucu: 'cucu putu wayah incu grandchild grandson granddaughter',
  orang_tua: `orang_tua orangtua ortu ayah ibu bapak bpk bapa emak mak mama mamah ema indung abah simbok mbok
    biyung rama wong_tuwa tiyang_sepuh kolot father mother parent`,
  mertua: 'mertua mitoha maratuwa morotuo moro_tuo ibu_mertua bapak_mertua ayah_mertua',
  famili_lain: `famili_lain family_lain famili saudara sodara sdr dulur sedulur sederek kakak kaka adik adek ade
    adi adhi rayi lanceuk raka abang teteh mbakyu kakang kakek nenek mbah simbah embah eyang aki nini buyut cicit
    paman bibi om tante pakde bude paklik bulik uwa uwak mamang keponakan ponakan kemenakan alo suan sepupu misan
    ipar kakak_ipar adik_ipar besan brother sister`,
  pembantu: 'pembantu art',
  lainnya: 'lainnya teman',
}
/** These say "husband or wife", so the relation stays open. */
const SPOUSE = 'bojo garwa garwo pasangan'
const RELATIONS: ReadonlyMap<string, number | null> = new Map([
  ...Object.entries(HUBUNGAN).flatMap(([name, kode]) =>
    [...wordSet(WORDS[name as keyof typeof HUBUNGAN])].map((word) => [word, kode] as const),
  ),
  ...[...wordSet(SPOUSE)].map((word) => [word, null] as const),
])
/** Also names, or titles before a name: a relation only where they stand by themselves. */
const NAMES_TOO =
  wordSet(`putra putri putera puteri yoga putu ade adi adhi rama raka rayi nini aki ema mama mamah
  kaka alo suan misan son art bini lare`)
/** Only these lead to a name: `istri Siti`. `Ibu Siti` and `Cucu Sumiati` are names. */
const LEADING = wordSet('anak ank istri isteri suami menantu mertua keponakan ponakan adik kakak')
/** `anak tetangga` and `ibu kos` are no child and no mother. */
const STRANGERS = wordSet('tetangga tonggo tatangga majikan kos kost kontrakan rt rw')
const MINE = wordSet('saya sy aku kami kula kulo abdi kuring')
const MORE =
  wordSet(`kandung tiri angkat sambung pertama kedua ketiga keempat kelima sulung bungsu tunggal cikal
  mbarep ragil laki perempuan lanang wadon wedok jaler estri lalaki awewe pameget l p lk pr yatim piatu`)

/** Who a line names. */
export interface NamedRelation {
  nama: string
  hubungan: number | null
  /** How many relations the line names. */
  relations: number
  /** The parts that are neither name nor relation. */
  others: string[]
}

/** Finds name and relation among the parts of a line, in any order and with or without a comma between them. */
export function splitRelation(typed: readonly string[]): NamedRelation {
  const parts = typed
    .map((part) => part.split(/\s+/).filter((word) => /[\p{L}&+]/u.test(word)))
    .filter((words) => words.length > 0)
  const [first = [], ...later] = parts
  const reads = later.map((words) => (isState(words.join(' ')) ? null : readLeading(words)))
  const found = reads.filter((read) => read !== null)
  const others = later.flatMap((words, at) => {
    const rest = reads[at]?.rest ?? words.filter((word) => !MORE.has(keyOf(word)))
    return rest.length > 0 ? [rest.join(' ')] : []
  })
  const [own] = found
  if (own) return { nama: nameOf(first), hubungan: own.hubungan, relations: found.length, others }
  const leading = readLeading(first)
  if (
    leading?.rest.length === 0 &&
    !NAMES_TOO.has(keyOf(first[0])) &&
    (others.length > 0 || !isAlsoName(first))
  )
    return {
      nama: nameOf(others.slice(0, 1)),
      hubungan: leading.hubungan,
      relations: 1,
      others: others.slice(1),
    }
  const one = splitOne(first, leading)
  return { ...one, others: [...one.others, ...others] }
}

/** `Cucu, 30 tahun` names a person. */
function isAlsoName(words: readonly string[]): boolean {
  return words.length === 1 && keyOf(words[0]) === 'cucu'
}

/** Name and relation without a comma: `Ujang anak`, `anak saya Ujang`. A relation in small letters ends the name, whatever follows. */
function splitOne(words: readonly string[], leading: Leading | null): NamedRelation {
  const isBalinese = keyOf(words[0]) === 'anak' && keyOf(words[1]) === 'agung'
  const isLed = LEADING.has(keyOf(words[0])) || MINE.has(keyOf(words[1]))
  if (leading && isLed && !isBalinese)
    return { nama: nameOf(leading.rest), hubungan: leading.hubungan, relations: 1, others: [] }
  for (let at = 1; at < words.length; at += 1) {
    const read = NAMES_TOO.has(keyOf(words[at])) ? null : readLeading(words.slice(at))
    if (!read || (read.rest.length > 0 && /\p{Lu}/u.test(words[at] ?? ''))) continue
    const others = read.rest.length > 0 ? [read.rest.join(' ')] : []
    return { nama: nameOf(words.slice(0, at)), hubungan: read.hubungan, relations: 1, others }
  }
  return { nama: nameOf(words), hubungan: null, relations: 0, others: [] }
}

interface Leading {
  hubungan: number | null
  rest: readonly string[]
}

/** The relation that the words start with, and the words after it. `anak adik` is somebody else's child. */
function readLeading(words: readonly string[]): Leading | null {
  for (const length of [3, 2, 1]) {
    const phrase = words.slice(0, length).map(keyOf).join('_')
    const key = RELATIONS.has(phrase) ? phrase : phrase.replace(/(?<=.{3})(?:ku|nya|ne|na|e)$/, '')
    const hubungan = words.length < length ? undefined : RELATIONS.get(key)
    if (hubungan === undefined) continue
    const rest = words.slice(length).filter((word) => !MINE.has(keyOf(word)) && !MORE.has(keyOf(word)))
    const isOthers = rest
      .map(keyOf)
      .some((word) => STRANGERS.has(word) || (RELATIONS.has(word) && !NAMES_TOO.has(word)))
    return { hubungan: isOthers ? null : hubungan, rest }
  }
  return null
}

/** `laki-laki` is `laki`. */
function keyOf(word = ''): string {
  return /\p{L}+/u.exec(fold(word))?.[0] ?? ''
}

function nameOf(words: readonly string[]): string {
  return words.join(' ').replace(/^[^\p{L}]+|(?<![-–])[-–]+$|(?<=\p{L}{4})\.$/gu, '')
}
