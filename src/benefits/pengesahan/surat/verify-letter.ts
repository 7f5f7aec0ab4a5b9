import type { X509Certificate } from 'node:crypto'
import type { LetterSignature, SignedLetter } from './berkas-surat.ts'
import { overlaps } from '../pdf/find-ink.ts'
import { isSignedBy, readSignature } from '../signature/read-signature.ts'
import { isRevoked } from '../signature/revocation.ts'
import { findChainFault, keyHashOf, type SignatureFault, type Trust } from '../signature/signature-fault.ts'
import { findDocumentStampTime, findStampTime, isStampOf } from '../signature/time-stamp.ts'
import { verifySignature } from '../signature/verify-signature.ts'

/**
 * `dicabut`: the signatory's certificate is revoked. `menutupi`: a signature's picture lies over the text or over
 * another one. `tambahan_asing`: a picture was added after the signatory's, by nobody whom we trust.
 */
export type VerifyFault = SignatureFault | 'dicabut' | 'menutupi' | 'tambahan_asing'

/** The fault of a letter or null, and when it was signed, if a time stamp proves that. */
export interface Verdict {
  fault: VerifyFault | null
  cap_waktu: Date | null
}

/** Checks the signatory's signature, and all that others added before and after it. `trust.at` is now. */
export async function verifyLetter(letter: SignedLetter, trust: Trust): Promise<Verdict> {
  const { signatures } = letter
  const signers = new Map(signatures.filter(({ isStamp }) => !isStamp).map((one) => [one, findSigner(one)]))
  const isIntact = (one: LetterSignature) => (one.isStamp ? isStampOf(one) : signers.get(one))
  if (!signatures.every(isIntact)) return { fault: 'rusak', cap_waktu: null }
  const [own, signer] = [...signers].findLast(([, by]) => by && keyHashOf(by) === trust.sidik_kunci) ?? []
  if (!own || !signer) return { fault: 'orang_lain', cap_waktu: null }
  const cap_waktu = await findTime(letter, own, trust)
  const fault = isWithdrawn(letter, signer, trust)
    ? 'dicabut'
    : await verifySignature(own, { ...trust, at: cap_waktu ?? trust.at })
  if (fault) return { fault, cap_waktu }
  if (isCovered(letter, own)) return { fault: 'menutupi', cap_waktu }
  for (const { revision, isSigned } of letter.appearances.filter((one) => one.revision > own.revision)) {
    const seal = signatures.find((one) => one.revision === revision)
    const by = seal && signers.get(seal)
    if (!isSigned || !by || !(await isTrusted(letter, seal, by, trust)))
      return { fault: 'tambahan_asing', cap_waktu }
  }
  return { fault: null, cap_waktu }
}

/** The certificate in a signature whose key made it. */
function findSigner({ signature, content }: LetterSignature): X509Certificate | undefined {
  const read = readSignature(signature)
  return read?.certificates.find((one) => isSignedBy(one, read.signer, content))
}

/** By the signature's own time stamp, or else by the first one of the whole document that came after it. */
async function findTime(
  letter: SignedLetter,
  signed: LetterSignature,
  { roots }: Trust,
): Promise<Date | null> {
  let at = await findStampTime(signed.signature, roots)
  for (const later of letter.signatures)
    if (later.isStamp && later.revision > signed.revision) at ??= await findDocumentStampTime(later, roots)
  return at
}

function isWithdrawn(letter: SignedLetter, signer: X509Certificate, { roots }: Trust): boolean {
  const all = letter.signatures.flatMap(({ signature }) => readSignature(signature) ?? [])
  const authorities = [...roots, ...all.flatMap(({ certificates }) => certificates.filter(({ ca }) => ca))]
  return isRevoked(signer, authorities, [...letter.evidence, ...all.flatMap(({ evidence }) => evidence)])
}

/**
 * The signatory's own picture is often larger than the room for it, so it may touch what is printed below the last
 * drawing, the frame of the check code. All facts of the list stand above.
 */
function isCovered({ appearances, ink }: SignedLetter, own: LetterSignature): boolean {
  const frame = Math.min(...ink.filter(({ isText }) => !isText).map(({ bottom }) => bottom))
  const facts = ink.filter(({ top }) => top >= frame)
  return appearances.some(({ box, revision, isSigned }) => {
    const printed = revision === own.revision && isSigned ? facts : ink
    const signed = revision > own.revision ? appearances.filter((one) => one.revision <= own.revision) : []
    return [...printed, ...signed.map((one) => one.box)].some((other) => overlaps(box, other))
  })
}

async function isTrusted(
  letter: SignedLetter,
  seal: LetterSignature,
  by: X509Certificate,
  trust: Trust,
): Promise<boolean> {
  const at = (await findTime(letter, seal, trust)) ?? trust.at
  const certificates = readSignature(seal.signature)?.certificates ?? []
  return findChainFault(by, certificates, { ...trust, at }) === null && !isWithdrawn(letter, by, trust)
}
