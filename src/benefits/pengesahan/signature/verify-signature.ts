import { X509Certificate } from 'node:crypto'
import {
  findSignatureFault,
  keyHashOf,
  type SignatureFault,
  type SignedParts,
  type Trust,
} from './signature-fault.ts'

/**
 * Checks the signature on a letter; returns its fault, or null when two independent verifiers accept it. When only
 * one accepts it, the result is `rusak`.
 */
export async function verifySignature(parts: SignedParts, trust: Trust): Promise<SignatureFault | null> {
  return findSignatureFault(parts, trust) ?? ((await isTrueToPkijs(parts, trust)) ? null : 'rusak')
}

/** The second verifier: PKI.js, with its own parser and its own rules for the certificate chain (RFC 5280). */
export async function isTrueToPkijs({ signature, content }: SignedParts, trust: Trust): Promise<boolean> {
  const { Certificate, ContentInfo, SignedData } = await import('pkijs')
  try {
    const signed = new SignedData({ schema: ContentInfo.fromBER(new Uint8Array(signature)).content })
    // revocation.ts reads them: PKI.js refuses a valid chain unless each of its certificates has a list of that day
    delete signed.crls
    delete signed.ocsps
    const { signatureVerified, signerCertificate } = await signed.verify({
      ...{ signer: 0, data: new Uint8Array(content).buffer, checkChain: true, checkDate: trust.at },
      ...{ trustedCerts: trust.roots.map(({ raw }) => Certificate.fromBER(new Uint8Array(raw))) },
      extendedMode: true,
    })
    if (!signatureVerified || !signerCertificate) return false
    const raw = Buffer.from(signerCertificate.toSchema().toBER())
    return keyHashOf(new X509Certificate(raw)) === trust.sidik_kunci
  } catch {
    return false // PKI.js throws when a check fails
  }
}
