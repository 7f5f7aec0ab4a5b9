import { isMasked, readMask } from '../../../platform/lib/fields/nik.ts'
import { type Ciri, soundOf } from './judge-person.ts'

const ALL_JUDGED = 30
/** One more than an officer is asked about at a time. */
const SAMPLE = 6
/** Of `measureGap`: more than a swap of two characters. */
const FAR = 3
const [SAME, UNKNOWN, LEVELS] = [4, 5, 6]

type Sampled<P> = P & { isSample?: boolean }

/**
 * Hundreds may share a name and a default birthday. Those who differ from a row in the same way get the same verdict, so a few
 * stand for all: `isSample`. Whoever alone has the row's number, mother or village, or nearly, is always returned.
 */
export function sampleNamesakes<P extends { stored: Ciri }>(
  people: readonly P[],
): (said: Ciri) => Sampled<P>[] {
  if (people.length <= ALL_JUDGED) return () => [...people]
  const mothers = people.map(({ stored }) => soundOf(stored.nama_ibu_kandung ?? ''))
  const sample = (said: Ciri): Sampled<P>[] => {
    const [nik, card] = [compareWith(said.nik), compareWith(said.no_kk)]
    const mother = compareWith(soundOf(said.nama_ibu_kandung ?? ''))
    const alike = Map.groupBy(people, ({ stored }, n) => {
      const clues = (nik(stored.nik) * LEVELS + card(stored.no_kk)) * LEVELS + mother(mothers[n])
      return clues * 2 + Number(stored.kode_desa === said.kode_desa)
    })
    return [...alike.values()].flatMap((all) =>
      all.slice(0, SAMPLE).map((one) => ({ ...one, isSample: all.length > SAMPLE })),
    )
  }
  const known = new Map<string, Sampled<P>[]>()
  return (said) => {
    const clues = JSON.stringify([said.nik, said.no_kk, said.nama_ibu_kandung, said.kode_desa])
    const some = known.get(clues) ?? sample(said)
    known.set(clues, some)
    return some
  }
}

function compareWith(said: string | null): (stored?: string | null) => number {
  const mask = said && isMasked(said) ? readMask(said) : null
  return (stored) => {
    if (!stored) return UNKNOWN
    if (said === stored || mask?.test(stored)) return SAME
    return said && !mask ? measureGap(said, stored) : FAR
  }
}

/** How much of the shorter text lies between the start and the end that both have. */
function measureGap(a: string, b: string): number {
  const length = Math.min(a.length, b.length)
  let [start, end] = [0, 0]
  while (start < length && a[start] === b[start]) start += 1
  while (start + end < length && a[a.length - 1 - end] === b[b.length - 1 - end]) end += 1
  return Math.min(FAR, length - start - end)
}
