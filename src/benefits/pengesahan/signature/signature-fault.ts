import { createHash, type X509Certificate } from 'node:crypto'
import { isSignedBy, readSignature } from './read-signature.ts'

/** The parts of a signed letter: the signature (CMS, RFC 5652), and the bytes that it covers. */
export interface SignedParts {
  signature: Buffer
  content: Buffer
}

/** What a signature is verified against. */
export interface Trust {
  /**
   * Certificates of the authorities that this installation trusts. Certificates in the file never become trusted
   * roots.
   */
  roots: readonly X509Certificate[]
  /** SHA-256 of the signatory's public key, as it was recorded. */
  sidik_kunci: string
  /** When it was signed, as far as that is proved: by a time stamp, or else now. */
  at: Date
}

/**
 * `orang_lain`: the signatory's certificate is not in the file. `rusak`: the signature is not valid for these bytes.
 * `tidak_dikenal`: the certificate was not issued by a trusted authority. `kedaluwarsa`: a certificate was not valid
 * on that day.
 */
export type SignatureFault = 'orang_lain' | 'rusak' | 'tidak_dikenal' | 'kedaluwarsa'

/**
 * Checks a signature; returns its fault or null. This is the first of two verifiers (docs/decisions/0015). It accepts
 * only the one structure that a signed PDF needs, and uses Node's OpenSSL for the cryptography.
 */
export function findSignatureFault(parts: SignedParts, trust: Trust): SignatureFault | null {
  const read = readSignature(parts.signature)
  if (!read || read.own) return 'rusak'
  const signer = read.certificates.find((one) => keyHashOf(one) === trust.sidik_kunci)
  if (!signer) return 'orang_lain'
  return isSignedBy(signer, read.signer, parts.content)
    ? findChainFault(signer, read.certificates, trust)
    : 'rusak'
}

/** SHA-256 of a certificate's public key. A renewed certificate with the same key has the same hash. */
export function keyHashOf({ publicKey }: X509Certificate): string {
  return createHash('sha256')
    .update(publicKey.export({ type: 'spki', format: 'der' }))
    .digest('hex')
}

/** Maximum length of the chain: signer, issuing authority, and a few between it and the root. */
const MOST_STEPS = 5

/** Follows the certificates from the signer to a root that this installation trusts. */
export function findChainFault(
  signer: X509Certificate,
  others: readonly X509Certificate[],
  { roots, at }: Pick<Trust, 'roots' | 'at'>,
): SignatureFault | null {
  const isValid = ({ validFromDate, validToDate }: X509Certificate) =>
    validFromDate <= at && at <= validToDate
  let one: X509Certificate | undefined = signer
  for (let step = 0; step < MOST_STEPS && one; step++) {
    const below: X509Certificate = one
    const issued = (by: X509Certificate) => below.checkIssued(by) && below.verify(by.publicKey)
    if (!isValid(below)) return 'kedaluwarsa'
    const root = roots.find(issued)
    if (root) return isValid(root) ? null : 'kedaluwarsa'
    one = others.find((by) => by.ca && issued(by))
  }
  return 'tidak_dikenal'
}
