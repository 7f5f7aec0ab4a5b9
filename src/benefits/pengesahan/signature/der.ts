/** One DER value (X.690): its tag byte, its content, and all of its bytes. */
export interface Der {
  tag: number
  body: Buffer
  bytes: Buffer
}

const NUMBER_ABOVE_30 = 0x1f
const LONG = 0x80
/** Lengths of up to 3 bytes (16 MB): more than any file that we accept. */
const MOST_LENGTH_BYTES = 3

/**
 * Reads one value at the start of `bytes`. Accepts only what DER allows: a definite length, in as few bytes as
 * possible. Throws RangeError for anything else.
 */
export function readDer(bytes: Buffer): Der {
  const tag = bytes.readUInt8(0)
  const first = bytes.readUInt8(1)
  const lengthBytes = first < LONG ? 0 : first - LONG
  const isTooLong = lengthBytes > MOST_LENGTH_BYTES || first === LONG
  if ((tag & NUMBER_ABOVE_30) === NUMBER_ABOVE_30 || isTooLong) throw new RangeError('not DER')
  const length = lengthBytes === 0 ? first : bytes.readUIntBE(2, lengthBytes)
  const from = 2 + lengthBytes
  const isShortest = lengthBytes === 0 || length >= Math.max(LONG, 256 ** (lengthBytes - 1))
  if (!isShortest || from + length > bytes.length) throw new RangeError('not DER')
  return { tag, body: bytes.subarray(from, from + length), bytes: bytes.subarray(0, from + length) }
}

/** Reads consecutive values until the end of `bytes`. */
export function readDerList(bytes: Buffer): Der[] {
  const list: Der[] = []
  for (let at = 0; at < bytes.length; at += list.at(-1)?.bytes.length ?? 0)
    list.push(readDer(bytes.subarray(at)))
  return list
}

/** The content of a value with this tag. Throws RangeError for another one. */
export function bodyOf(value: Der | undefined, tag: number): Buffer {
  if (value?.tag !== tag) throw new RangeError('another value was expected')
  return value.body
}
