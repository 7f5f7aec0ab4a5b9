import { createHash, type X509Certificate } from 'node:crypto'
import { bodyOf, readDer, readDerList } from './der.ts'
import { HASHES, isSignedBy, OCTETS, readSignature, SEQUENCE } from './read-signature.ts'
import { findChainFault, type SignedParts } from './signature-fault.ts'

/** The only purpose for which the certificate of a time-stamping authority may be used (RFC 3161, section 2.3). */
const TIME_STAMPING = '1.3.6.1.5.5.7.3.8'
const TIME = 0x18

/**
 * When a letter was signed, by the time stamp in its signature. Null when there is none, or when one of the two
 * verifiers does not accept it: then nothing proves the time.
 */
export async function findStampTime(
  signature: Buffer,
  roots: readonly X509Certificate[],
): Promise<Date | null> {
  const signer = readSignature(signature)?.signer
  return signer?.stamp
    ? findDocumentStampTime({ signature: signer.stamp, content: signer.signature }, roots)
    : null
}

/** When these bytes existed, by a time stamp over them. Null unless both verifiers accept it. */
export async function findDocumentStampTime(
  { signature, content }: SignedParts,
  roots: readonly X509Certificate[],
): Promise<Date | null> {
  const at = readStamp(signature, content, roots)
  const other = at && (await askPkijs(signature, content, roots))
  return other && other.getTime() === at.getTime() ? at : null
}

/** True when this is a time stamp over these bytes, whoever made it. */
export function isStampOf({ signature, content }: SignedParts): boolean {
  const own = readSignature(signature)?.own
  const said = own && readSaid(own)
  return !!said && createHash(said.hash).update(content).digest().equals(said.digest)
}

/** The first verifier: the stamp is over this signature, and an authority that we trust signed it at that time. */
function readStamp(stamp: Buffer, stamped: Buffer, roots: readonly X509Certificate[]): Date | null {
  const read = readSignature(stamp)
  const said = read?.own && readSaid(read.own)
  if (!read?.own || !said || !createHash(said.hash).update(stamped).digest().equals(said.digest)) return null
  const { own, certificates, signer } = read
  const clock = certificates.find(
    (one) => one.keyUsage?.includes(TIME_STAMPING) && isSignedBy(one, signer, own),
  )
  return clock && findChainFault(clock, certificates, { roots, at: said.at }) === null ? said.at : null
}

/** What a stamp says: the hash of the stamped bytes, and the time (RFC 3161, section 2.4.2). */
function readSaid(own: Buffer): { hash: string; digest: Buffer; at: Date } | null {
  try {
    const [, , imprint, , time] = readDerList(bodyOf(readDer(own), SEQUENCE))
    const [algorithm, digest] = readDerList(bodyOf(imprint, SEQUENCE))
    const [oid] = readDerList(bodyOf(algorithm, SEQUENCE))
    const hash = HASHES[oid?.body.toString('hex') ?? '']
    const iso = bodyOf(time, TIME)
      .toString('latin1')
      .replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d(?:\.\d{1,6})?)Z$/, '$1-$2-$3T$4:$5:$6Z')
    const at = new Date(iso)
    return hash && !Number.isNaN(at.getTime()) ? { hash, digest: bodyOf(digest, OCTETS), at } : null
  } catch {
    return null // not DER, or another structure
  }
}

/** The second verifier. It compares the stamp with the stamped bytes, and checks the certificates at its time. */
async function askPkijs(
  stamp: Buffer,
  stamped: Buffer,
  roots: readonly X509Certificate[],
): Promise<Date | null> {
  const { Certificate, ContentInfo, SignedData } = await import('pkijs')
  try {
    const signed = new SignedData({ schema: ContentInfo.fromBER(new Uint8Array(stamp)).content })
    const { signatureVerified, date } = await signed.verify({
      ...{ signer: 0, data: new Uint8Array(stamped).buffer, checkChain: true, extendedMode: true },
      trustedCerts: roots.map(({ raw }) => Certificate.fromBER(new Uint8Array(raw))),
    })
    return (signatureVerified && date) || null
  } catch {
    return null // PKI.js throws when a check fails
  }
}
