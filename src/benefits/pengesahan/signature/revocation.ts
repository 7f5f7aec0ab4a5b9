import { constants, createHash, verify, X509Certificate } from 'node:crypto'
import { bodyOf, type Der, readDer, readDerList } from './der.ts'
import { HASHES, OCTETS, SEQUENCE } from './read-signature.ts'

const INTEGER = 0x02
const BITS = 0x03
const ENUMERATED = 0x0a
const TAGGED_0 = 0xa0
const REVOKED = 0xa1
/** SHA-1 too: a statement that only refuses a letter needs no strong hash. */
const ANY_HASH = ['sha1', ...Object.values(HASHES)]

/**
 * True when one of these revocation lists (RFC 5280) or OCSP answers (RFC 6960) says that the certificate, or an
 * authority above it, is revoked, whenever that was. Only what the certificate's own issuer signed counts.
 */
export function isRevoked(
  certificate: X509Certificate,
  authorities: readonly X509Certificate[],
  evidence: readonly Buffer[],
): boolean {
  const chain = new Set([certificate])
  for (const one of chain)
    for (const issuer of authorities.filter((by) => isIssuedBy(one, by))) {
      if (evidence.some((bytes) => saysRevoked(bytes, one, issuer))) return true
      chain.add(issuer)
    }
  return false
}

function isIssuedBy(one: X509Certificate, by: X509Certificate): boolean {
  return one.checkIssued(by) && one.verify(by.publicKey)
}

const partsOf = (value: Der | undefined) => readDerList(bodyOf(value, SEQUENCE))
const withoutVersion = (parts: Der[], tag: number) => (parts[0]?.tag === tag ? parts.slice(1) : parts)

function saysRevoked(bytes: Buffer, certificate: X509Certificate, issuer: X509Certificate): boolean {
  try {
    const [serial, , name] = withoutVersion(partsOf(partsOf(readDer(certificate.raw))[0]), TAGGED_0)
    const isSerial = (other: Der | undefined) => bodyOf(other, INTEGER).equals(bodyOf(serial, INTEGER))
    const statement = unwrap(partsOf(readDer(bytes)))
    const [said, , , attached] = statement
    const parts = partsOf(said)
    // a list begins with its version or algorithm, an answer with its version or responder, which are tagged
    if ((parts[0]?.tag ?? 0) < TAGGED_0) {
      const revoked = withoutVersion(parts, INTEGER)
        .slice(3)
        .find(({ tag }) => tag === SEQUENCE)
      const isListed = !!revoked && partsOf(revoked).some((entry) => isSerial(partsOf(entry)[0]))
      return isListed && isStatedBy(statement, issuer)
    }
    const names = ANY_HASH.map((hash) =>
      createHash(hash)
        .update(name?.bytes ?? '')
        .digest(),
    )
    const isNamed = partsOf(withoutVersion(parts, TAGGED_0)[2]).some((answer) => {
      const [id, status] = partsOf(answer)
      const [, nameHash, , number] = partsOf(id)
      return (
        status?.tag === REVOKED &&
        isSerial(number) &&
        names.some((one) => one.equals(bodyOf(nameHash, OCTETS)))
      )
    })
    const responders = (attached ? partsOf(readDer(attached.body)) : []).map(
      (one) => new X509Certificate(one.bytes),
    )
    const speakers = [issuer, ...responders.filter((one) => isIssuedBy(one, issuer))]
    return isNamed && speakers.some((one) => isStatedBy(statement, one))
  } catch {
    return false // neither a list nor an answer, so it says nothing
  }
}

/** An OCSP answer may come inside the response that carried it. */
function unwrap(parts: Der[]): Der[] {
  if (parts[0]?.tag !== ENUMERATED) return parts
  const [, answer] = partsOf(readDer(bodyOf(parts[1], TAGGED_0)))
  return partsOf(readDer(bodyOf(answer, OCTETS)))
}

function isStatedBy([said, , bits]: Der[], { publicKey: key }: X509Certificate): boolean {
  const signature = bodyOf(bits, BITS).subarray(1)
  const keys =
    key.asymmetricKeyType === 'rsa' ? [{ key }, { key, padding: constants.RSA_PKCS1_PSS_PADDING }] : [{ key }]
  return !!said && ANY_HASH.some((hash) => keys.some((one) => verify(hash, said.bytes, one, signature)))
}
