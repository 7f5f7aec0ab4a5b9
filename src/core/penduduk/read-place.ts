/** Where in a village an address lies. What it does not say is ''. */
export interface Place {
  dusun: string
  rw: string
  rt: string
}

const HAMLET =
  /\b(?:dusun|dsn|kampung|kp|kmp|lingkungan|lingk|dukuh|dk|banjar|br|jorong)\b[ .:]*(.+?)(?=[,;(]|\s+(?:rt|rw|no|nomor|jl|jalan|gg|gang)(?![a-z])|$)/i
/** "RT 02/05", "RT/RW 02/05", "RT.2/RW.5" */
const BOTH = /\brt(?: ?\/ ?rw)?[ .:]*(\d+) ?\/ ?(?:rw[ .:]*)?(\d+)/i
const RT = /\brt[ .:]*(\d+)/i
const RW = /\brw[ .:]*(\d+)/i
const ROMAN = ['i', 'ii', 'iii', 'iv', 'v', 'vi', 'vii', 'viii', 'ix', 'x', 'xi', 'xii']

/** The register keeps an address as one text. */
export function readPlace(alamat: string | null): Place {
  const text = (alamat ?? '').replace(/\s+/g, ' ')
  const [, rt = RT.exec(text)?.[1] ?? '', rw = RW.exec(text)?.[1] ?? ''] = BOTH.exec(text) ?? []
  return { dusun: foldHamlet(HAMLET.exec(text)?.[1] ?? ''), rw, rt }
}

/** One spelling for a hamlet's name: `Dusun II` is `2`. */
export function foldHamlet(text: string): string {
  const plain = text.replace(/[\s\p{Cc}]+/gu, ' ').trim()
  const name = plain.toLowerCase().replace(/^(dusun )+/, '')
  return ROMAN.includes(name) ? String(ROMAN.indexOf(name) + 1) : name
}

const BY_NUMBER = new Intl.Collator('id', { numeric: true })

/** The order of a walk through the village: RT 2 before RT 10, and what is not known last. */
export function comparePlaces(a: Place, b: Place): number {
  const compare = (part: keyof Place): number =>
    Number(a[part] === '') - Number(b[part] === '') || BY_NUMBER.compare(a[part], b[part])
  return compare('dusun') || compare('rw') || compare('rt')
}
