import canonicalize from 'canonicalize'

export type JsonValue = string | number | boolean | null | JsonValue[] | JsonObject
export interface JsonObject {
  [key: string]: JsonValue
}

/**
 * Canonical JSON (RFC 8785): sorted keys, no spaces. Throws TypeError for a value that JSON can't represent (NaN,
 * undefined).
 */
export function canonicalJson(value: JsonValue): string {
  const text = canonicalize(value)
  if (text === undefined) throw new TypeError('value has no canonical JSON')
  return text
}
