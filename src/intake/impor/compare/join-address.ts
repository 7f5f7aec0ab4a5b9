import { splitAddress } from '../../../core/penduduk/cells/split-address.ts'
import type { Susunan } from '../read/layout/susunan.ts'

const LABELS = /\b(?:jl|jln|jalan|kp|kmp|kampung|dsn|dusun|dk|dukuh|gg|gang|no|nomor|desa|ds)\b/g

/** The address with all that both say: `stored` itself if `said` adds nothing, and null if they contradict each other. */
export function joinAddress(stored: string, said: string): string | null {
  const [old, fresh] = [splitAddress(stored), splitAddress(said)]
  const parts = ['rt', 'rw'] as const
  if (parts.some((part) => old[part] && fresh[part] && Number(old[part]) !== Number(fresh[part]))) return null
  const isKnown = covers(old.tanpa_rt_rw, fresh.tanpa_rt_rw)
  const isCovered = covers(fresh.tanpa_rt_rw, old.tanpa_rt_rw)
  if (!isKnown && !isCovered) return null
  // the stored words may have the hamlet's name without saying that it is one
  const gainsHamlet = old.dusun === '' && fresh.dusun !== ''
  // a text without the hamlet's label would lose the hamlet
  const isKept = !(gainsHamlet && isCovered) && (isKnown || (old.dusun !== '' && fresh.dusun === ''))
  const [text, fuller, other] = isKept ? ([stored, old, fresh] as const) : ([said, fresh, old] as const)
  const lacking = parts.filter((part) => other[part] && !fuller[part])
  const hamlet = gainsHamlet && isKept ? [fresh.dusun_tertulis] : []
  return [text, ...hamlet, ...lacking.map((part) => `${part.toUpperCase()} ${other[part]}`)].join(' ')
}

/** A file without a column of streets says nothing about the street, so its address gets the stored one. */
export function withStreet(stored: string, said: string, susunan: Susunan | null): string {
  if (!susunan || susunan.blok || susunan.kolom.includes('alamat') || joinAddress(stored, said) !== null)
    return said
  const old = splitAddress(stored)
  if (!old.dusun || !splitAddress(said).dusun) return `${old.tanpa_rt_rw} ${said}`.trim()
  // a hamlet that can't be told from the street gives way with it
  return old.jalan === old.tanpa_rt_rw ? said : `${old.jalan} ${said}`.trim()
}

/** Whether a text has each word of another, as often, and its numbers in the same order. */
function covers(text: string, other: string): boolean {
  const [has, needed] = [listWords(text), listWords(other)]
  const count = (words: readonly string[], word: string): number => words.filter((one) => one === word).length
  let next = 0
  const isInOrder = needed.filter(Number).every((number) => (next = has.indexOf(number, next) + 1) > 0)
  return (
    has.join('') === needed.join('') ||
    (isInOrder && needed.every((word) => count(needed, word) <= count(has, word)))
  )
}

function listWords(text: string): string[] {
  return (
    text
      .toLowerCase()
      .replace(LABELS, '')
      .match(/\p{L}+|[1-9]\d*/gu) ?? []
  )
}
