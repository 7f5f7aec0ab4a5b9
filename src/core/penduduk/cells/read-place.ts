import { splitAddress } from './split-address.ts'

/** Where in a village an address lies. What it does not say is ''. */
export interface Place {
  dusun: string
  rw: string
  rt: string
}

const ROMAN = ['i', 'ii', 'iii', 'iv', 'v', 'vi', 'vii', 'viii', 'ix', 'x', 'xi', 'xii']

/** The register keeps an address as one text. */
export function readPlace(alamat: string | null): Place {
  const { dusun, rw, rt } = splitAddress(alamat)
  return { dusun: foldHamlet(dusun), rw, rt }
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
