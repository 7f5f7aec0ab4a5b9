import { looseKey, saysNone, wordKey } from '../../penduduk/cells/cell.ts'
import { UNKNOWN } from '../../penduduk/cells/code-tables.ts'
import { ASSETS } from '../../penduduk/hunian/rumah.ts'

/**
 * The answers of the Regsosek form, each list from code 1 on: first as the form has it, then other spellings. Bare
 * numbers are not read: every older form has its own.
 */
export const DWELLING_WORDS = {
  lantai: [
    'marmer/granit|marmer|granit',
    'keramik',
    'parket/vinil/karpet|parket|vinil|vinyl|karpet|permadani',
    'ubin/tegel/teraso|ubin|tegel|teraso',
    'kayu/papan|kayu|papan|papan kualitas tinggi|papan kualitas rendah|kayu kualitas rendah|kayu murahan',
    'semen/bata merah|semen|bata|bata merah|plester|plesteran',
    'bambu',
    'tanah',
    'lainnya',
  ],
  dinding: [
    'tembok|bata|batu bata|bata merah|batako|beton|tembok tanpa plester',
    'plesteran anyaman bambu/kawat|plesteran|plesteran anyaman bambu|plesteran anyaman|kawat',
    'kayu/papan/gypsum/GRC/calciboard|kayu|papan|gypsum|gipsum|grc|calciboard|triplek',
    'anyaman bambu|anyaman|bilik|bilik bambu|gedek|gedeg',
    'batang kayu|batang',
    'bambu',
    'lainnya',
  ],
  atap: [
    'beton|dak|cor',
    'genteng|genting|genteng tanah liat|genteng keramik|genteng metal',
    'seng',
    'asbes',
    'kayu/sirap|kayu|sirap',
    'bambu',
    'jerami/ijuk/daun-daunan/rumbia|jerami|ijuk|daun|daun-daunan|rumbia',
    'lainnya',
  ],
  air: [
    'air kemasan bermerek|kemasan|kemasan bermerk',
    'air isi ulang|galon isi ulang',
    'leding|ledeng|pam|pdam|leding meteran|leding eceran|ledeng meteran|ledeng eceran|perpipaan',
    'sumur bor/pompa|sumur bor|sumur pompa|bor|pompa',
    'sumur terlindung|sumur terlindungi',
    'sumur tak terlindung|sumur tak terlindungi',
    'mata air terlindung|mata air terlindungi',
    'mata air tak terlindung|mata air tak terlindungi',
    'air permukaan|sungai|danau|waduk|kolam|irigasi',
    'air hujan|penampungan air hujan|tadah hujan',
    'lainnya',
  ],
  penerangan: [
    'listrik PLN dengan meteran|pln dengan meteran|pln meteran|listrik pln meteran|listrik pln|pln',
    'listrik PLN tanpa meteran|pln tanpa meteran|pln non meteran',
    'listrik non-PLN|non pln|listrik bukan pln|genset|tenaga surya',
    'bukan listrik|non listrik|tanpa listrik|tidak ada listrik|tidak ada|lampu minyak|pelita|petromak|lilin|obor',
  ],
  jamban: [
    'sendiri|milik sendiri|punya sendiri|pribadi|ada, digunakan hanya anggota keluarga sendiri|ada, digunakan hanya ART sendiri',
    'bersama|milik bersama|ada, digunakan bersama anggota keluarga dari keluarga tertentu|ada, digunakan bersama ART rumah tangga tertentu',
    'MCK komunal|komunal|ada, di MCK komunal',
    'MCK umum|umum|ada, di MCK umum|siapapun menggunakan',
    'ada, tidak digunakan|ada, anggota keluarga tidak menggunakan|ada, ART tidak menggunakan',
    'tidak ada fasilitas|tidak ada|tidak punya|tidak memiliki|tidak ada jamban|tidak punya jamban|sungai|kebun',
  ],
  kepemilikan: [
    'milik sendiri|sendiri|milik',
    'kontrak/sewa|kontrak|sewa',
    'bebas sewa|menumpang|numpang',
    'dinas|rumah dinas',
    'lainnya',
  ],
  bahan_bakar: [
    'listrik',
    'elpiji 5,5 kg|gas elpiji 5,5 kg|gas elpiji 5,5 kg/blue gaz',
    'elpiji 12 kg|gas elpiji 12 kg|gas 12 kg|lpg 12 kg',
    'elpiji 3 kg|gas elpiji 3 kg|gas 3 kg|lpg 3 kg',
    'gas kota|gas kota/meteran PGN',
    'biogas',
    'minyak tanah',
    'briket',
    'arang',
    'kayu bakar|kayu',
    'lainnya',
    'tidak memasak|tidak memasak di rumah',
  ],
  kloset: [
    'leher angsa',
    'plengsengan dengan tutup',
    'plengsengan tanpa tutup',
    'cemplung/cubluk|cemplung|cubluk',
  ],
  pembuangan: [
    'tangki septik|septic tank',
    'IPAL',
    'kolam/sawah/sungai/danau/laut|kolam|sawah|sungai|danau|laut',
    'lubang tanah',
    'pantai/tanah lapang/kebun|pantai|tanah lapang|kebun',
    'lainnya',
  ],
} as const

export const DWELLING_COLUMNS = [
  'lantai',
  'dinding',
  'atap',
  'air',
  'penerangan',
  'daya',
  'jamban',
  'luas_lantai',
  'kepemilikan',
  'bahan_bakar',
  'kloset',
  'pembuangan',
] as const
export type DwellingColumn = (typeof DWELLING_COLUMNS)[number]

/** The sizes of PLN's household connections, in VA. */
export const POWERS: readonly number[] = [450, 900, 1300, 2200, 3500, 4400, 5500, 6600, 7700, 11_000]
const ABOVE_2200 = 3500
const LARGEST_M2 = 2_000
const POWER =
  /^(?:\d\. )?(?:listrik |pln |r-?1\/?)*(>|≥|di atas )? ?(\d{1,2}[.,]?\d{3}|\d{3}) ?(?:va|watt|w)?(?: \(?(?:non[ -]?)?subsidi\)?| ke atas)?$/
const AREA = /^(\d+(?:[.,]\d{1,2})?)(?: ?m? ?[x×*] ?(\d+(?:[.,]\d{1,2})?))? ?(?:m2|m|meter(?: persegi)?)?$/

const CODES: ReadonlyMap<string, number> = new Map(
  Object.entries(DWELLING_WORDS).flatMap(([kolom, answers]) =>
    answers.flatMap((answer, at) => answer.split('|').map((word) => [`${kolom}/${keyOf(word)}`, at + 1])),
  ),
)

/** The code, VA or m² in a cell; 0 when it says nothing, else UNKNOWN. */
export function readDwellingCell(kolom: DwellingColumn, cell: string): number {
  if (cell === '') return 0
  if (kolom === 'daya') return readPower(wordKey(cell))
  if (kolom === 'luas_lantai') return readArea(wordKey(cell))
  const codeOf = (word: string) => CODES.get(`${kolom}/${keyOf(word)}`)
  // several words count only when they all mean the same
  const parts = new Set(
    cell
      .split(/[/(),]/)
      .filter((part) => part.trim() !== '')
      .map(codeOf),
  )
  return codeOf(cell) ?? (parts.size === 1 ? [...parts][0] : undefined) ?? UNKNOWN
}

export const NO_ASSETS = 'tidak punya'
const ASSET_OF: ReadonlyMap<string, string> = new Map(
  Object.keys(ASSETS).map((kode) => [looseKey(kode), kode]),
)

/** All that a family owns, by a cell that lists it. Null when it is empty, or a part is not understood. */
export function readAssets(cell: string): string[] | null {
  const parts = cell.split(/[,;]/).map((part) => looseKey(part.trim()))
  const owned = parts.filter((key) => key !== looseKey(NO_ASSETS) && key !== 'tidakada')
  return owned.every((key) => ASSET_OF.has(key))
    ? [...new Set(owned.flatMap((key) => ASSET_OF.get(key) ?? []))]
    : null
}

function keyOf(word: string): string {
  return looseKey(word.trim())
    .replace(/^(lantai|dinding|atap|air|jamban|wc|toilet)(?=.)/, '')
    .replace(/tidak|tdk/, 'tak')
}

function readPower(text: string): number {
  if (saysNone(text) || text === 'tanpa meteran') return 0
  const [, above, digits = ''] = POWER.exec(text) ?? []
  const power = Number(digits.replace(/[.,]/, ''))
  if (above !== undefined) return power === 2200 && above !== '≥' ? ABOVE_2200 : UNKNOWN
  return POWERS.includes(power) ? power : UNKNOWN
}

function readArea(text: string): number {
  if (saysNone(text)) return 0
  const [, length = '', width = '1'] = AREA.exec(text) ?? []
  const area = Math.round(Number(length.replace(',', '.')) * Number(width.replace(',', '.')))
  return area > 0 && area <= LARGEST_M2 ? area : UNKNOWN
}
