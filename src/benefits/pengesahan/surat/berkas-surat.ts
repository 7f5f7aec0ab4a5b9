import { catalogueOf, createComparison, isSameLetter, pagesOf } from '../pdf/compare-revisions.ts'
import { createDecoder, type Decode } from '../pdf/decode-stream.ts'
import { type Box, findInk, type Ink } from '../pdf/find-ink.ts'
import { type Field, readFields } from '../pdf/read-fields.ts'
import { readRevisions, type Revision } from '../pdf/read-revisions.ts'
import { type Dictionary, dictionaryOf, listOf, numberOf, resolve, Text, type Value } from '../pdf/value.ts'
import type { SignedParts } from '../signature/signature-fault.ts'

/**
 * Why an uploaded file is not the signed letter. `byterange`: what was appended can't be read, or has no signature
 * that covers all bytes before its end. `diubah`: it adds or changes more than signing does.
 */
export type LetterFault = 'bukan_pdf' | 'bukan_awalan' | 'terkunci' | 'byterange' | 'diubah'

/** A signature, or a time stamp of the whole document, with the number of the revision that added it. */
export interface LetterSignature extends SignedParts {
  revision: number
  isStamp: boolean
}

/** The picture of a signature field, with the last revision that changed it. */
export interface Appearance {
  box: Box
  revision: number
  isSigned: boolean
}

/** What was appended to a letter. Nothing of it is verified yet. */
export interface SignedLetter {
  /** The oldest first. */
  signatures: LetterSignature[]
  appearances: Appearance[]
  /** Revocation lists and OCSP answers from the validation data (DSS) of all revisions. */
  evidence: Buffer[]
  /** Where the letter itself is printed. */
  ink: Ink[]
}

/**
 * Reads an electronically signed letter, or returns the fault. The file must begin with exactly the bytes of the
 * original. Each appended revision may only add a signature, a signature field or validation data.
 * verify-letter.ts checks the signatures and where they are drawn.
 */
export function readSignedLetter(signed: Buffer, original: Buffer): SignedLetter | LetterFault {
  if (!startsWith(signed, Buffer.from('%PDF-'))) return 'bukan_pdf'
  if (signed.length <= original.length || !startsWith(signed, original)) return 'bukan_awalan'
  try {
    return readAppended(signed)
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    return signed.includes('/Encrypt', original.length) ? 'terkunci' : 'byterange'
  }
}

function startsWith(bytes: Buffer, head: Buffer): boolean {
  return bytes.subarray(0, head.length).equals(head)
}

function readAppended(signed: Buffer): SignedLetter | LetterFault {
  const decode = createDecoder()
  const [letter, ...appended] = readRevisions(signed, decode)
  if (!letter) return 'bukan_pdf'
  const signatures: LetterSignature[] = []
  const appearances = new Map<number, Appearance>()
  let known: Field[] = []
  for (const [revision, after] of appended.entries()) {
    const before = appended[revision - 1] ?? letter
    if (after.trailer.has('Encrypt')) return 'terkunci'
    const fields = isSameLetter(letter, after) && readFields(letter, after)
    const changed = fields && findChanged(known, fields, () => createComparison(letter, before, after))
    if (!changed || (changed.length === 0 && !addsValidation(letter, before, after))) return 'diubah'
    const [signature, ...others] = new Set(changed.flatMap((field) => field.signature ?? []))
    if (others.length > 0) return 'byterange'
    if (signature) signatures.push({ ...readRange(signed, signature, before, after), revision })
    for (const { reference, box, signature: own } of changed)
      if (box) appearances.set(reference.id, { box, revision, isSigned: own !== null })
    known = fields
  }
  if (signatures.every(({ isStamp }) => isStamp)) return 'byterange'
  const { objects } = letter
  return {
    signatures,
    appearances: [...appearances.values()],
    evidence: readEvidence(appended, decode),
    ink: pagesOf(letter).flatMap((page) => findInk(objects, dictionaryOf(objects, page), decode)),
  }
}

/** The fields that are new, or were empty and have changed. Null when one is gone, moved, or changed after signing. */
function findChanged(
  known: readonly Field[],
  fields: readonly Field[],
  compare: () => (one: Value, other: Value) => boolean,
): Field[] | null {
  const changed = new Set(fields)
  for (const old of known) {
    const field = fields.find(({ reference }) => reference.id === old.reference.id)
    if (!field || JSON.stringify([old.box, old.pages]) !== JSON.stringify([field.box, field.pages]))
      return null
    if (compare()(old.reference, field.reference)) changed.delete(field)
    else if (old.signature) return null
  }
  return [...changed]
}

function storeOf(revision: Revision): Value {
  return resolve(revision.objects, catalogueOf(revision).get('DSS'))
}

function addsValidation(letter: Revision, before: Revision, after: Revision): boolean {
  const [old, store] = [storeOf(before), storeOf(after)]
  return store !== null && (store !== old || !createComparison(letter, before, after)(old, store))
}

/** A signature must cover all bytes up to the end of its revision, except exactly its own digits. */
function readRange(signed: Buffer, signature: Dictionary, before: Revision, { objects, end }: Revision) {
  const contents = resolve(objects, signature.get('Contents'))
  const range = listOf(objects, signature.get('ByteRange')).map(numberOf)
  const [start, gapFrom = 0, gapTo = 0, rest = 0] = range
  const [least, most] = end
  const to = gapTo + rest
  const isWhole = start === 0 && range.length === 4 && to >= least && to <= most
  // only a later revision may follow, not even white space alone
  const hasTail = most === signed.length && to < most
  const isGap = contents instanceof Text && contents.place?.[0] === gapFrom && contents.place[1] === gapTo
  if (!isWhole || hasTail || !isGap || gapFrom < before.end[0]) throw new RangeError('not the whole revision')
  return {
    signature: contents.bytes,
    content: Buffer.concat([signed.subarray(0, gapFrom), signed.subarray(gapTo, to)]),
    isStamp: resolve(objects, signature.get('SubFilter')) === 'ETSI.RFC3161',
  }
}

/** From every revision, so that a later one can't take a revocation away (ETSI EN 319 142-1, section 5.4.2). */
function readEvidence(revisions: readonly Revision[], decode: Decode): Buffer[] {
  const streams = revisions.flatMap((revision) => {
    const { objects } = revision
    const store = dictionaryOf(objects, storeOf(revision))
    const related = [...dictionaryOf(objects, store.get('VRI')).values()].map((one) => resolve(objects, one))
    return [store, ...related.filter((one) => one instanceof Map)]
      .flatMap((part) => ['CRLs', 'OCSPs', 'CRL', 'OCSP'].flatMap((key) => listOf(objects, part.get(key))))
      .map((one) => resolve(objects, one))
  })
  return [...new Set(streams)].map((stream) => decode(stream))
}
