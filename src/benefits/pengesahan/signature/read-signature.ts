import { constants, createHash, verify, X509Certificate } from 'node:crypto'
import { convertBer } from './ber.ts'
import { bodyOf, type Der, readDer, readDerList } from './der.ts'

/** A signature (CMS, RFC 5652), as it is in a file. */
export interface Signature {
  /** The signed bytes, if the signature has them inside. */
  own: Buffer | null
  certificates: readonly X509Certificate[]
  signer: Signer
  /** The revocation lists and OCSP answers that it carries. */
  evidence: Buffer[]
}

export interface Signer {
  hash: string
  /** RSA with the padding of RFC 8017, section 8.1; otherwise the padding follows from the key. */
  isPss: boolean
  /** The signed bytes, which include the hash of the content. */
  attributes: Buffer
  digest: Buffer
  signature: Buffer
  /** A time stamp over the signature (RFC 3161, RFC 5126 section 6.1.1), or null. */
  stamp: Buffer | null
}

const MESSAGE_DIGEST = '2a864886f70d010904'
/** SHA-256 and stronger, by the identifier in the signature. */
export const HASHES: Readonly<Record<string, string>> = {
  '608648016503040201': 'sha256',
  '608648016503040202': 'sha384',
  '608648016503040203': 'sha512',
}
const RSA_PSS = '2a864886f70d01010a'
export const SEQUENCE = 0x30
const SET = 0x31
export const OCTETS = 0x04
const TAGGED_0 = 0xa0
const TAGGED_1 = 0xa1
const TIME_STAMP = '2a864886f70d010910020e'
/** Attributes with revocation data: Adobe's (ISO 32000-1, section 12.8.3.3.2) and that of CAdES (RFC 5126, 6.3.4). */
const REVOCATION_DATA = ['2a864886f72f010108', '2a864886f70d0109100218']

/**
 * Parses a signature in BER or DER with one signer and certificates, followed only by the zeros that fill the reserved space.
 * Otherwise null.
 */
export function readSignature(bytes: Buffer): Signature | null {
  try {
    const { der, length } = convertBer(bytes)
    const whole = readDer(der)
    if (bytes.subarray(length).some((byte) => byte !== 0)) return null
    const [, wrapped] = readDerList(whole.body)
    const [, , content, certificates, ...rest] = readDerList(readDer(bodyOf(wrapped, TAGGED_0)).body)
    const [signer, ...others] = readDerList(bodyOf(rest.at(-1), SET))
    const [, own] = readDerList(bodyOf(content, SEQUENCE))
    if (others.length > 0) return null
    return {
      own: own ? bodyOf(readDer(bodyOf(own, TAGGED_0)), OCTETS) : null,
      certificates: readDerList(bodyOf(certificates, TAGGED_0))
        .filter(({ tag }) => tag === SEQUENCE)
        .map(readCertificate),
      signer: readSigner(bodyOf(signer, SEQUENCE)),
      evidence: [...rest.slice(0, -1).flatMap(readLists), ...readArchived(bodyOf(signer, SEQUENCE))],
    }
  } catch {
    return null // not BER, or another structure: not accepted as a signature
  }
}

function readCertificate({ bytes }: Der): X509Certificate {
  const certificate = new X509Certificate(bytes)
  // the key is decoded only when it is used, and a damaged one throws then
  certificate.publicKey.export({ type: 'spki', format: 'der' })
  return certificate
}

/** The field `crls`: lists, and OCSP answers after the name of their format (RFC 5940). */
function readLists({ body }: Der): Buffer[] {
  return readDerList(body)
    .flatMap((one) => (one.tag === SEQUENCE ? one : (readDerList(one.body)[1] ?? [])))
    .map(({ bytes }) => bytes)
}

function readArchived(signer: Buffer): Buffer[] {
  const inside = ({ body }: Der) => readDerList(body)
  return readDerList(signer)
    .filter(({ tag }) => tag === TAGGED_0 || tag === TAGGED_1)
    .flatMap(inside)
    .map(inside)
    .filter(([name]) => REVOCATION_DATA.includes(name?.body.toString('hex') ?? ''))
    .flatMap(([, values]) => readDerList(bodyOf(values, SET)))
    .flatMap(inside)
    .filter(({ tag }) => tag === TAGGED_0 || tag === TAGGED_1)
    .flatMap(inside)
    .flatMap(inside)
    .map(({ bytes }) => bytes)
}

function readSigner(bytes: Buffer): Signer {
  const [, , algorithm, attributes, scheme, signature, unsigned] = readDerList(bytes)
  const [oid] = readDerList(bodyOf(algorithm, SEQUENCE))
  const [schemeOid] = readDerList(bodyOf(scheme, SEQUENCE))
  const hash = HASHES[oid?.body.toString('hex') ?? '']
  const digests = readDerList(bodyOf(attributes, TAGGED_0))
    .map(({ body }) => readDerList(body))
    .filter(([name]) => name?.body.toString('hex') === MESSAGE_DIGEST)
  const [digest] = readDerList(bodyOf(digests[0]?.[1], SET))
  if (!hash || !attributes || digests.length !== 1) throw new RangeError('not one hash of the content')
  return {
    hash,
    isPss: schemeOid?.body.toString('hex') === RSA_PSS,
    // the signature covers the attributes encoded as a SET, but the file has them in a tagged field, so the tag is
    // replaced
    attributes: Buffer.concat([Buffer.of(SET), attributes.bytes.subarray(1)]),
    digest: bodyOf(digest, OCTETS),
    signature: bodyOf(signature, OCTETS),
    stamp: unsigned ? findStamp(bodyOf(unsigned, TAGGED_1)) : null,
  }
}

function findStamp(attributes: Buffer): Buffer | null {
  const stamps = readDerList(attributes)
    .map(({ body }) => readDerList(body))
    .filter(([name]) => name?.body.toString('hex') === TIME_STAMP)
  return stamps.length === 1 ? bodyOf(stamps[0]?.[1], SET) : null
}

/** Did this certificate's key sign these bytes? */
export function isSignedBy({ publicKey }: X509Certificate, signer: Signer, content: Buffer): boolean {
  const { hash, isPss, attributes, digest, signature } = signer
  if (!createHash(hash).update(content).digest().equals(digest)) return false
  // other kinds of key take no hash, and throw
  if (!['rsa', 'rsa-pss', 'ec', 'dsa'].includes(publicKey.asymmetricKeyType ?? '')) return false
  if (!isPss) return verify(hash, attributes, publicKey, signature)
  const key = {
    key: publicKey,
    padding: constants.RSA_PKCS1_PSS_PADDING,
    saltLength: constants.RSA_PSS_SALTLEN_DIGEST,
  }
  return publicKey.asymmetricKeyType?.startsWith('rsa') === true && verify(hash, attributes, key, signature)
}
