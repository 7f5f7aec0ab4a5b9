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
/** A good password may well have a common word in it: four unrelated ones are strong. */
const MOST_PARTS = 2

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

/** What is left of a plain password without the two longest common passwords in it. */
export function withoutCommon(plain: string): string {
  let rest = plain
  for (let part = 0; part < MOST_PARTS; part += 1) rest = rest.replace(longestCommon(rest), '')
  return rest
}

function longestCommon(text: string): string {
  const common = findCommon()
  for (let length = text.length; length >= SHORTEST; length -= 1)
    for (let at = 0; at + length <= text.length; at += 1) {
      const part = text.slice(at, at + length)
      if (common.has(part)) return part
    }
  return ''
}
