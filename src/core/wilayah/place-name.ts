/** A place's name for comparison: small letters without accents and without the word for its kind. */
export function foldPlace(text: string): string {
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036f'’`]/g, '')
    .replace(/[^a-z0-9]+/g, ' ')
    .trim()
    .replace(/^(desa|kelurahan|kel|ds|kecamatan|kec) (?=.)/, '')
}

/** Words that people write between the names: "Ds. Sukamaju, Kec. Jonggol, Kab. Bogor". */
const KINDS = new Set(['desa', 'ds', 'kelurahan', 'kel', 'kecamatan', 'kec', 'kabupaten', 'kab', 'provinsi'])

const SHORT: ReadonlyMap<string, string> = new Map([
  ['kp', 'kampung'],
  ['kmp', 'kampung'],
  ['kampong', 'kampung'],
  ['sei', 'sungai'],
  ['sungei', 'sungai'],
  ['tj', 'tanjung'],
  ['tjg', 'tanjung'],
  ['tanjong', 'tanjung'],
  ['gn', 'gunung'],
  ['gunong', 'gunung'],
  ['pd', 'padang'],
  ['pdk', 'pondok'],
  ['sp', 'simpang'],
  ['pulo', 'pulau'],
])

/** The words of a place's name as they are searched: without the words for its kind, and with short forms written out. */
export function placeWords(text: string): string[] {
  const words = foldPlace(text).split(' ').filter(Boolean)
  const names = words.filter((word) => !KINDS.has(word))
  return (names.length > 0 ? names : words).map((word) => SHORT.get(word) ?? word)
}
