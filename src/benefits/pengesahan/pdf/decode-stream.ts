import { inflateSync } from 'node:zlib'
import { numberOf, Stream, type Value } from './value.ts'

/** Gives the decoded bytes of a stream. Throws RangeError for another value, filter, or too many bytes. */
export type Decode = (stream: Value) => Buffer

/** For all streams of one file together, so that a small file can't fill the memory. */
const MOST_DECODED_BYTES = 32 * 1024 * 1024
const FIRST_PNG_PREDICTOR = 10

/** A decoder for the streams of one file. */
export function createDecoder(): Decode {
  let left = MOST_DECODED_BYTES
  return (stream) => {
    if (!(stream instanceof Stream)) throw new RangeError('a stream was expected')
    const [filter, ...more] = [stream.head.get('Filter') ?? []].flat()
    if (filter === undefined) return stream.data
    if (filter !== 'FlateDecode' || more.length > 0) throw new RangeError('an unknown filter')
    const bytes = inflate(stream.data, left)
    left -= bytes.length
    const [parameters = null] = [stream.head.get('DecodeParms') ?? []].flat()
    if (parameters === null) return bytes
    if (!(parameters instanceof Map)) throw new RangeError('a dictionary was expected')
    const predictor = numberOf(parameters.get('Predictor') ?? 1)
    if (predictor === 1) return bytes
    const isBytes = (parameters.get('Colors') ?? 1) === 1 && (parameters.get('BitsPerComponent') ?? 8) === 8
    if (predictor < FIRST_PNG_PREDICTOR || !isBytes) throw new RangeError('an unknown predictor')
    return undoPrediction(bytes, numberOf(parameters.get('Columns') ?? 1))
  }
}

function inflate(data: Buffer, maxOutputLength: number): Buffer {
  try {
    return inflateSync(data, { maxOutputLength })
  } catch (cause) {
    throw new RangeError('a stream is damaged or too large', { cause })
  }
}

/** PNG's filters None, Sub and Up (RFC 2083, section 6), which are those used for cross-reference streams. */
function undoPrediction(bytes: Buffer, columns: number): Buffer {
  const rows = bytes.length / (columns + 1)
  if (columns < 1 || !Number.isInteger(columns) || !Number.isInteger(rows))
    throw new RangeError('a broken row')
  const plain = Buffer.alloc(rows * columns)
  for (let at = 0; at < plain.length; at++) {
    const row = Math.floor(at / columns)
    const left = at % columns === 0 ? 0 : plain[at - 1]
    const guess = [0, left, row === 0 ? 0 : plain[at - columns]][bytes.readUInt8(row * (columns + 1))]
    if (guess === undefined) throw new RangeError('an unknown predictor')
    plain[at] = bytes.readUInt8(at + row + 1) + guess
  }
  return plain
}
