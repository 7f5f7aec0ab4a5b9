import { createSecretKey, hkdfSync, type KeyObject } from 'node:crypto'

/** A key for one purpose, which `info` names. */
export function derive(key: KeyObject, info: string): KeyObject {
  return createSecretKey(Buffer.from(hkdfSync('sha256', key, '', info, 32)))
}

/** Derives each key once. */
export function remember<T = KeyObject>(make: (name: string) => T): (name: string) => T {
  const made = new Map<string, T>()
  return (name) => {
    const key = made.get(name) ?? make(name)
    made.set(name, key)
    return key
  }
}
