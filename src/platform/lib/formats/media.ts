/** A recording of sound or moving pictures. */
export interface Media {
  /** The MIME type, such as `audio/ogg`. */
  type: string
  bytes: Buffer
}

/**
 * Judges a file by its bytes; null for anything but sound or video in a format that telephones record. An MP4 loses its
 * tags, in which a camera notes where it stood.
 */
export function readMedia(bytes: Buffer): Media | null {
  if (bytes.length < SHORTEST_BYTES) return null
  if (bytes.toString('latin1', 4, 8) === 'ftyp') return readMp4(bytes)
  const type = findType(bytes)
  return type === null ? null : { type, bytes }
}

const SHORTEST_BYTES = 64
/** Ogg and WebM name their codecs within so many bytes. */
const HEAD_BYTES = 8_192
const EBML = 0x1a45_dfa3

function findType(bytes: Buffer): string | null {
  const head = bytes.toString('latin1', 0, HEAD_BYTES)
  if (head.startsWith('OggS')) return /^.{28,300}?(?:OpusHead|vorbis)/s.test(head) ? 'audio/ogg' : null
  if (bytes.readUInt32BE(0) === EBML) {
    if (/V_(?:VP8|VP9|AV1|MPEG4)/.test(head)) return 'video/webm'
    return /A_(?:OPUS|VORBIS)/.test(head) ? 'audio/webm' : null
  }
  if (head.startsWith('#!AMR')) return 'audio/amr'
  if (/^RIFF.{4}WAVE/s.test(head)) return 'audio/wav'
  if (head.startsWith('fLaC')) return 'audio/flac'
  return findFrameType(bytes)
}

/** MP3 and AAC have no container: a frame's header follows the ID3 tag, if there is one. */
function findFrameType(bytes: Buffer): string | null {
  const hasTag = bytes.toString('latin1', 0, 3) === 'ID3'
  const start = hasTag ? 10 + bytes.subarray(6, 10).reduce((size, byte) => size * 128 + byte, 0) : 0
  const [sync, layer = 0, rate = 0] = bytes.subarray(start, start + 3)
  if (sync !== 0xff) return null
  if ((layer & 0xf6) === 0xf0) return 'audio/aac'
  return (layer & 0xe6) === 0xe2 && rate < 0xf0 ? 'audio/mpeg' : null
}

/** A box of ISO/IEC 14496-12. `body` shares the file's memory. */
interface Box {
  name: string
  head: Buffer
  body: Buffer
}

const TAGS = new Set(['udta', 'meta', 'uuid'])
const MOST_BOXES = 10_000

/** Also QuickTime and 3GPP. A picture in the same container (HEIC) has no track. */
function readMp4(sent: Buffer): Media | null {
  const bytes = Buffer.from(sent)
  const top = listBoxes(bytes)
  const movie = listInside(top, 'moov')
  const tracks = listInside(movie, 'trak')
  const handlers = listInside(tracks, 'mdia')
    .filter(({ name }) => name === 'hdlr')
    .map(({ body }) => body.toString('latin1', 8, 12))
  const isVideo = handlers.includes('vide')
  if (!(isVideo || handlers.includes('soun')) || !top.some(({ name }) => name === 'mdat')) return null
  // the box keeps its size, because the tracks point to places in the file
  for (const { name, head, body } of [...top, ...movie, ...tracks])
    if (TAGS.has(name)) {
      head.write('free', 4, 'latin1')
      body.fill(0)
    }
  return { type: isVideo ? 'video/mp4' : 'audio/mp4', bytes }
}

function listInside(boxes: readonly Box[], parent: string): Box[] {
  return boxes
    .filter(({ name }) => name === parent)
    .slice(0, MOST_PARENTS)
    .flatMap(({ body }) => listBoxes(body))
}

const MOST_PARENTS = 16

/** A box that is cut off ends with the file. */
function listBoxes(bytes: Buffer): Box[] {
  const boxes: Box[] = []
  for (let at = 0; at + 8 <= bytes.length && boxes.length < MOST_BOXES;) {
    const short = bytes.readUInt32BE(at)
    const isLong = short === 1 && at + 16 <= bytes.length
    const size = isLong ? Number(bytes.readBigUInt64BE(at + 8)) : short || bytes.length - at
    const headBytes = isLong ? 16 : 8
    if (size < headBytes) break
    const name = bytes.toString('latin1', at + 4, at + 8)
    boxes.push({ name, head: bytes.subarray(at, at + 8), body: bytes.subarray(at + headBytes, at + size) })
    at += size
  }
  return boxes
}
