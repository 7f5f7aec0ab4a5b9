import { phoneticTokens, sortedNama } from '../../platform/lib/text/name.ts'

/** The data that decide with whom a person is compared. */
export interface Candidate {
  individu_id: string
  kode_desa: string
  nama_norm: string
  /** YYYY-MM-DD */
  tanggal_lahir: string | null
  /** Keyed hashes of the words in the mother's name (hexadecimal). */
  ibu: readonly string[]
  /** There are new facts about this person. A pair is compared only if at least one of the two is new. */
  baru: boolean
}

/**
 * Larger blocks are skipped: a key that so many people share is weak evidence. Their pairs can still be found by
 * other keys.
 */
export const LARGEST_BLOCK = 60

/**
 * Keys for people born on the same day (day and month may be swapped) who share a word of the name by sound, or a
 * word of the mother's name.
 */
export function keysByLahir({ nama_norm, tanggal_lahir, ibu }: Candidate): string[] {
  if (tanggal_lahir === null) return []
  const [tahun = '', bulan = '', hari = ''] = tanggal_lahir.split('-')
  const lahir = [tahun, ...[bulan, hari].toSorted()].join('-')
  return [
    ...phoneticTokens(nama_norm).map((word) => `${lahir}/${word}`),
    ...ibu.map((bi) => `${lahir}//${bi}`),
  ]
}

/**
 * Key for people in one village whose whole names sound the same, in any order of the words. The birth dates may be
 * different.
 */
export function keysByNama({ nama_norm }: Candidate): string[] {
  return [sortedNama(phoneticTokens(nama_norm).join(' '))]
}

/** True when the two people will also be found by name within their village. */
export function isSameVillage(a: Candidate, b: Candidate): boolean {
  return a.kode_desa === b.kode_desa && keysByNama(a)[0] === keysByNama(b)[0]
}

/**
 * The pairs that share a key and include a new person, each once, as indexes; and the number of blocks that were too
 * large.
 */
export function pairUp(
  rows: readonly Candidate[],
  keysOf: (row: Candidate) => readonly string[],
): { pasangan: [number, number][]; skipped: number } {
  const blok = new Map<string, number[]>()
  for (const [at, row] of rows.entries())
    for (const key of new Set(keysOf(row))) {
      const members = blok.get(key)
      if (members) members.push(at)
      else blok.set(key, [at])
    }
  const seen = new Set<number>()
  let skipped = 0
  for (const members of blok.values())
    if (members.length > LARGEST_BLOCK) skipped += 1
    else
      for (const [i, a] of members.entries())
        for (const b of members.slice(i + 1))
          if (rows[a]?.baru || rows[b]?.baru) seen.add(a * rows.length + b)
  const pasangan = [...seen].map((pair): [number, number] => [
    Math.floor(pair / rows.length),
    pair % rows.length,
  ])
  return { pasangan, skipped }
}
