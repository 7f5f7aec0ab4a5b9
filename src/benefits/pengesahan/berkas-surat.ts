import type { SignedParts } from './signature-fault.ts'

/** Why an uploaded file is not the signed letter. */
export type LetterFault = 'bukan_pdf' | 'bukan_awalan' | 'terkunci' | 'byterange'

const BYTE_RANGE = /\/ByteRange\s*\[\s*0\s+(\d{1,10})\s+(\d{1,10})\s+(\d{1,10})\s*\]/

/**
 * Finds the signature of an electronically signed letter and the bytes that it covers, or returns the fault. The file
 * must be a PDF that begins with exactly the bytes of the original and has something appended. It must have exactly
 * one ByteRange, `[0 b c d]`, which covers the whole file except one string of hex digits after the original.
 * verify-signature.ts checks who signed it and whether the signature is valid.
 */
export function readSignedLetter(signed: Buffer, original: Buffer): SignedParts | LetterFault {
  if (!startsWith(signed, Buffer.from('%PDF-'))) return 'bukan_pdf'
  if (signed.length <= original.length || !startsWith(signed, original)) return 'bukan_awalan'
  const added = signed.subarray(original.length).toString('latin1')
  if (added.includes('/Encrypt')) return 'terkunci'
  return readOnlyRange(signed, original.length, added) ?? 'byterange'
}

function readOnlyRange(signed: Buffer, originalLength: number, added: string): SignedParts | null {
  const names = signed.toString('latin1').split('/ByteRange').length - 1
  const [, b, c, d] = BYTE_RANGE.exec(added) ?? []
  if (names !== 1 || b === undefined) return null
  const [gapFrom, gapTo, rest] = [Number(b), Number(c), Number(d)]
  if (gapFrom < originalLength || gapFrom >= gapTo || gapTo + rest !== signed.length) return null
  const gap = signed.subarray(gapFrom, gapTo).toString('latin1')
  if (!/^<(?:[0-9A-Fa-f]{2})+>$/.test(gap)) return null
  return {
    signature: Buffer.from(gap.slice(1, -1), 'hex'),
    content: Buffer.concat([signed.subarray(0, gapFrom), signed.subarray(gapTo)]),
  }
}

function startsWith(bytes: Buffer, head: Buffer): boolean {
  return bytes.subarray(0, head.length).equals(head)
}
