const LETTERS = 'qpzry9x8gf2tvdw0s3jn54khce6mua7l'
const GENERATOR = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3]
const CHECKSUM = 6
const NOTHING = [0, 0, 0, 0, 0, 0]

/**
 * Bytes as text that people can copy by hand (Bech32, BIP 173): no letters that look alike, and a checksum that finds
 * up to four wrong ones.
 */
export function toBech32(prefix: string, bytes: Uint8Array): string {
  const data = regroup([...bytes], 8, 5, true)
  const sum = polymod([...spread(prefix), ...data, ...NOTHING]) ^ 1
  const check = Array.from({ length: CHECKSUM }, (_, n) => (sum >>> (5 * (CHECKSUM - 1 - n))) & 31)
  return `${prefix}1${[...data, ...check].map((value) => LETTERS[value]).join('')}`
}

/** The bytes of a text with this prefix; null when it has another prefix, or a letter is wrong. */
export function fromBech32(prefix: string, text: string): Buffer | null {
  const lower = text.toLowerCase()
  if (!lower.startsWith(`${prefix}1`)) return null
  const data = [...lower.slice(prefix.length + 1)].map((letter) => LETTERS.indexOf(letter))
  if (data.length < CHECKSUM || data.includes(-1) || polymod([...spread(prefix), ...data]) !== 1) return null
  return Buffer.from(regroup(data.slice(0, -CHECKSUM), 5, 8, false))
}

function polymod(values: readonly number[]): number {
  let sum = 1
  for (const value of values) {
    const top = sum >>> 25
    sum = ((sum & 0x1ffffff) << 5) ^ value
    for (const [n, part] of GENERATOR.entries()) if ((top >>> n) & 1) sum ^= part
  }
  return sum >>> 0
}

function spread(prefix: string): number[] {
  const codes = [...Buffer.from(prefix)]
  return [...codes.map((code) => code >> 5), 0, ...codes.map((code) => code & 31)]
}

/** Groups of `from` bits as groups of `to` bits. `pad` fills up the last one; otherwise a rest is left out. */
function regroup(values: readonly number[], from: number, to: number, pad: boolean): number[] {
  const result: number[] = []
  let [held, bits] = [0, 0]
  for (const value of values) {
    held = ((held << from) | value) & 0xfff
    bits += from
    for (; bits >= to; bits -= to) result.push((held >> (bits - to)) & ((1 << to) - 1))
  }
  if (pad && bits > 0) result.push((held << (to - bits)) & ((1 << to) - 1))
  return result
}
