import { looseKey, saysNone, wordKey } from '../../../../core/penduduk/cells/cell.ts'
import { readSpaced } from './spaced-answers.ts'
import { DISABILITAS, type Disabilitas } from '../../../../core/penduduk/disabilitas.ts'

/** The numbers of SIAK and OpenSID. */
const NUMBERS: ReadonlyMap<number, readonly Disabilitas[]> = new Map([
  [0, []],
  [1, ['fisik']],
  [2, ['melihat']],
  [3, ['mendengar', 'bicara']],
  [4, ['mental']],
  [5, ['fisik', 'mental']],
  [6, ['lainnya']],
  [7, []],
])

/** Besides our own codes; without spaces, and without `cacat`, `tuna` and the like before them. */
const WORDS: Readonly<Partial<Record<Disabilitas, string>>> = {
  fisik: 'daksa tubuh lumpuh amputasi',
  melihat: 'netra buta penglihatan lowvision',
  mendengar: 'rungu tuli pendengaran',
  bicara: 'wicara bisu berbicara',
  mental: 'jiwa odgj psikososial mantanpenderitagangguanjiwa',
  belajar: 'intelektual grahita mentalretardasi retardasimental downsyndrome',
  perilaku: 'laras',
  lainnya: 'lain lainlain ganda ya iya ada cacat disabilitas difabel penyandangdisabilitas',
}

const CODE_OF: ReadonlyMap<string, Disabilitas> = new Map(
  DISABILITAS.flatMap((kode) =>
    [looseKey(kode), ...(WORDS[kode]?.split(' ') ?? [])].map((word) => [word, kode]),
  ),
)
const NONE =
  /^((tidak|tdk|tak|bukan|non|tanpa)(ada|mengalami)?(penyandang)?(cacat|kecacatan|disabilitas|difabel|kelainan|gangguan|kesulitan)|normal|sehat|t|n|false)$/
const GENERAL = /^(penyandang)?(cacat|tuna|disabilitas|difabel|gangguan|kesulitan)?(sensorik)?/
/** Forms letter their answers: `B - Tuna rungu`, `c1. Grahita`. */
const LETTER_IN_FRONT = /(?<=^|[,;] ?)\(?[a-z]\d? ?[-–.):=] ?(?=\p{L}{3})/gu
const BETWEEN = /[,;+&/()]| dan |(?<=rungu|bisu|tuli|fisik)[ -](?=wicara|tuli|bisu|mental)/

/** The difficulties that a cell names; none for "not disabled". Null when any part of it is not understood. */
export function readDisabilitas(cell: string): readonly Disabilitas[] | null {
  const text = cell && wordKey(cell).replace(LETTER_IN_FRONT, '')
  if (text === '' || saysNone(text) || NONE.test(looseKey(text))) return []
  const parts = text
    .split(BETWEEN)
    .filter((part) => part.trim() !== '')
    .map((part) => readPart(part) ?? readSpacedKinds(part))
  if (parts.length === 0 || parts.includes(null)) return null
  return [...new Set(parts.flatMap((part) => part ?? []))]
}

/** In "ada cacat fisik" and "tuna netra 1", the general word and the number are no answers of their own. */
function readSpacedKinds(part: string): Disabilitas[] | null {
  if (/\d/.test(part) && /\p{L}/u.test(part)) return null
  return readSpaced(part, (answer) => {
    const kinds = readPart(answer)
    return kinds?.includes('lainnya') && !/^(lain|\d)/.test(answer) ? null : kinds
  })
}

function readPart(part: string): readonly Disabilitas[] | null {
  if (/^ ?\d+ ?$/.test(part)) return NUMBERS.get(Number(part)) ?? null
  const key = looseKey(part.trim())
  const kode = CODE_OF.get(key) ?? CODE_OF.get(key.replace(GENERAL, ''))
  return kode ? [kode] : null
}
