import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'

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
const SHORTEST = 5
/** A good password may well have a common word in it: four unrelated ones are strong. */
const MOST_PARTS = 2

let known: ReadonlySet<string> | undefined

function findCommon(): ReadonlySet<string> {
  const path = join(import.meta.dirname, '..', '..', '..', 'data', 'sandi-umum.txt.gz')
  known ??= new Set([...gunzipSync(readFileSync(path)).toString('utf8').trimEnd().split('\n'), ...OURS])
  return known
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
