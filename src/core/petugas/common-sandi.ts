import { createRequire } from 'node:module'
import type * as Common from '@zxcvbn-ts/language-common'

const require = createRequire(import.meta.url)

/** Words that everybody here would try first. */
const OURS = [
  'setara',
  'kemensos',
  'dinsos',
  'bansos',
  'pusdatin',
  'kabupaten',
  'petugas',
  'admin',
  'operator',
]
/** Everyday words, cities and football clubs of Indonesia that the package's list lacks. */
const INDONESIAN = `merdeka 170845 semangat sukses sahabat sayangkamu terserah manusia jomblo melati kelinci monyet
  bangsat jancok kampret rizki hendra pratama satria sagitarius palembang semarang persib aremania milanisti`
const SEQUENCES = ['01234567890', '09876543210', 'abcdefghijklmnopqrstuvwxyz']
const LONGEST_RUN = 12
const SHORTEST = 5
/** No common password is longer. */
const LONGEST = 32
/** A good password may well have a common word in it: four unrelated ones are strong. */
const MOST_PARTS = 2
/** Bounds the search in a long password. */
const MOST_TRIED = 12

let known: ReadonlySet<string> | undefined

function findCommon(): ReadonlySet<string> {
  if (known) return known
  // Loaded on first use: unpacking the list would slow down the start of every command.
  const { dictionary } = require('@zxcvbn-ts/language-common') as typeof Common
  const listed = dictionary['passwords-common'].map(plainSandi)
  known = new Set([...listed, ...listRuns(), ...INDONESIAN.split(/\s+/), ...OURS])
  return known
}

/** Sequences and repeats such as 654321 and 121212, which the package leaves out of its list. */
function listRuns(): string[] {
  const pairs = Array.from({ length: 100 }, (_, n) => String(n).padStart(2, '0'))
  const units = [...pairs, ...'abcdefghijklmnopqrstuvwxyz'.split(''), '123', '1234']
  const runs: string[] = []
  for (const text of [...SEQUENCES, ...units.map((unit) => unit.repeat(LONGEST_RUN))])
    for (let length = SHORTEST; length <= LONGEST_RUN; length += 1)
      for (let at = 0; at + length <= text.length; at += 1) runs.push(text.slice(at, at + length))
  return runs
}

/** Capitals and signs make a common password hardly stronger. */
export function plainSandi(text: string): string {
  return text.toLowerCase().replace(/[^a-z0-9]/g, '')
}

/** The least that is left of a plain password without two common passwords in it. */
export function withoutCommon(plain: string, parts = MOST_PARTS): string {
  if (parts === 0) return plain
  // The longest part is not always the best: "d123456" would break up "sword" before it.
  return findParts(plain)
    .map((part) => withoutCommon(plain.replace(part, ''), parts - 1))
    .reduce((least, rest) => (rest.length < least.length ? rest : least), plain)
}

/** The longest common passwords in a text, the longest first. */
function findParts(text: string): string[] {
  const common = findCommon()
  const parts = new Set<string>()
  for (
    let length = Math.min(text.length, LONGEST);
    length >= SHORTEST && parts.size < MOST_TRIED;
    length -= 1
  )
    for (let at = 0; at + length <= text.length; at += 1) {
      const part = text.slice(at, at + length)
      if (common.has(part)) parts.add(part)
    }
  return [...parts].slice(0, MOST_TRIED)
}
