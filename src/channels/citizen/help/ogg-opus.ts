/** Sound in the format Opus is a row of packets; Ogg (RFC 3533, RFC 7845) is the file around them. */

const MARK = 'OggS'
const HEAD_BYTES = 27
/** How many lengths of packets a page lists. At 60 ms each that is a second: a player waits for a whole page. */
const MOST_LENGTHS = 17
const SERIAL = 1
/** What an encoder needs to begin, in samples. Players skip it. */
const PRE_SKIP = 312
const SAMPLES_A_MS = 48

/** The sound of an Ogg file with a single Opus stream: its packets, without the two headers. */
export function readOpusPackets(file: Buffer): Buffer[] {
  const packets: Buffer[] = []
  let begun: Buffer[] = []
  for (let at = 0; at < file.length;) {
    if (file.toString('latin1', at, at + 4) !== MARK) throw new RangeError('not an Ogg page')
    const count = file.readUInt8(at + HEAD_BYTES - 1)
    const lengths = file.subarray(at + HEAD_BYTES, at + HEAD_BYTES + count)
    at += HEAD_BYTES + count
    for (const length of lengths) {
      begun.push(file.subarray(at, at + length))
      at += length
      // a packet ends with the first length under 255
      if (length === 255) continue
      packets.push(Buffer.concat(begun))
      begun = []
    }
  }
  return packets.slice(2)
}

/** One Ogg file that plays these packets in a row. */
export function writeOpus(packets: readonly Buffer[]): Buffer {
  const pages = [
    writePage([opusHead()], { at: 0, samples: 0, flags: 2 }),
    writePage([opusTags()], { at: 1, samples: 0 }),
  ]
  let [page, room, samples]: [Buffer[], number, number] = [[], MOST_LENGTHS, PRE_SKIP]
  for (const [n, packet] of packets.entries()) {
    const needs = lengthsOf(packet).length
    if (needs > room) {
      pages.push(writePage(page, { at: pages.length, samples }))
      page = []
      room = MOST_LENGTHS
    }
    page.push(packet)
    room -= needs
    samples += samplesOf(packet)
    if (n === packets.length - 1) pages.push(writePage(page, { at: pages.length, samples, flags: 4 }))
  }
  return Buffer.concat(pages)
}

function writePage(
  packets: readonly Buffer[],
  { at, samples, flags = 0 }: { at: number; samples: number; flags?: number },
): Buffer {
  const lengths = packets.flatMap(lengthsOf)
  const head = Buffer.alloc(HEAD_BYTES)
  head.write(MARK, 'latin1')
  head.writeUInt8(flags, 5)
  head.writeBigUInt64LE(BigInt(samples), 6)
  head.writeUInt32LE(SERIAL, 14)
  head.writeUInt32LE(at, 18)
  head.writeUInt8(lengths.length, HEAD_BYTES - 1)
  const page = Buffer.concat([head, Buffer.from(lengths), ...packets])
  page.writeUInt32LE(checksum(page), 22)
  return page
}

function lengthsOf({ length }: Buffer): number[] {
  return [...Array.from({ length: Math.floor(length / 255) }, () => 255), length % 255]
}

function opusHead(): Buffer {
  const head = Buffer.alloc(19)
  head.write('OpusHead', 'latin1')
  head.writeUInt8(1, 8)
  head.writeUInt8(1, 9) // one channel
  head.writeUInt16LE(PRE_SKIP, 10)
  head.writeUInt32LE(SAMPLES_A_MS * 1000, 12)
  return head
}

/** Without a maker's name and without comments. */
const opusTags = () => Buffer.concat([Buffer.from('OpusTags', 'latin1'), Buffer.alloc(8)])

/** How long a packet plays: its first byte says how long a frame is and how many there are (RFC 6716, 3.1). */
function samplesOf(packet: Buffer): number {
  const toc = packet[0] ?? 0
  const config = toc >> 3
  const frame_ms =
    config < 12
      ? [10, 20, 40, 60][config & 3]
      : config < 16
        ? [10, 20][config & 1]
        : [2.5, 5, 10, 20][config & 3]
  const frames = [1, 2, 2][toc & 3] ?? (packet[1] ?? 0) & 63
  return (frame_ms ?? 0) * frames * SAMPLES_A_MS
}

const POLYNOMIAL = 0x04c11db7
const TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let rest = byte << 24
  for (let bit = 0; bit < 8; bit++) rest = (rest << 1) ^ (rest < 0 ? POLYNOMIAL : 0)
  return rest
})

/** Ogg's own checksum: that of zlib reads the bits in the other order. */
function checksum(page: Buffer): number {
  let sum = 0
  for (const byte of page) sum = (sum << 8) ^ (TABLE[((sum >>> 24) ^ byte) & 255] ?? 0)
  return sum >>> 0
}
