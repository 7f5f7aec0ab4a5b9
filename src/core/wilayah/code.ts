export type Tingkat = 1 | 2 | 3 | 4

const LENGTHS: Readonly<Record<number, Tingkat>> = { 2: 1, 4: 2, 6: 3, 10: 4 }

/**
 * Converts a Kemendagri code as people write it, with dots (`32.01.01.2001`) or without, to plain digits. Returns
 * null when it does not have the number of digits of a province (2), regency (4), district (6) or village (10).
 * Spaces, dots and hyphens between digits are dropped (KODE.md, "Reading a cell"). It does not check whether the
 * region exists: see `WilayahList`.
 */
export function readKode(text: string): string | null {
  const plain = text
    .normalize('NFKC')
    .trim()
    .replace(/(?<=\d)[ .-]+(?=\d)/g, '')
  return /^\d+$/.test(plain) && plain.length in LENGTHS ? plain : null
}

/** The level of a plain code, from its length. Throws RangeError for any other length. */
export function tingkatOf(kode: string): Tingkat {
  const tingkat = LENGTHS[kode.length]
  if (!tingkat) throw new RangeError(`no region level has ${kode.length} digits`)
  return tingkat
}

/** The code of the region that contains this one; null for a province. */
export function kodeInduk(kode: string): string | null {
  const tingkat = tingkatOf(kode)
  return tingkat === 1 ? null : kode.slice(0, tingkat === 4 ? 6 : kode.length - 2)
}

/** The code as officials print it: `3201012001` becomes `32.01.01.2001`. */
export function formatKode(kode: string): string {
  const induk = kodeInduk(kode)
  return induk === null ? kode : `${formatKode(induk)}.${kode.slice(induk.length)}`
}
