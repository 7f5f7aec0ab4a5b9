import type { Keystore } from '../../../platform/keys/keys.ts'
import { normalizeNama, phoneticTokens } from '../../../platform/lib/text/name.ts'

/** Cache per keystore: few phonetic keys are shared by millions of names. */
const known = new WeakMap<Keystore, Map<string, Buffer>>()
const KNOWN_LIMIT = 50_000

/**
 * Keyed hashes of the phonetic keys of a mother's name. Used for blocking: people who share one may be compared. They
 * are sorted by hash and unique, so that they do not reveal the order of the words.
 */
export function hashIbu(keystore: Keystore, nama_ibu_kandung: string | null): Buffer[] {
  if (nama_ibu_kandung === null) return []
  const sounds = new Set(phoneticTokens(normalizeNama(nama_ibu_kandung).norm))
  return [...sounds].map((sound) => hashSound(keystore, sound)).sort((a, b) => a.compare(b))
}

function hashSound(keystore: Keystore, sound: string): Buffer {
  let hashes = known.get(keystore)
  if (!hashes || hashes.size >= KNOWN_LIMIT) known.set(keystore, (hashes = new Map()))
  const before = hashes.get(sound)
  if (before && !keystore.isOldIndex(before)) return before
  const hash = keystore.blindIndex('ibu', sound)
  hashes.set(sound, hash)
  return hash
}
