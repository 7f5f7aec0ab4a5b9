import assert from 'node:assert/strict'
import type { ChildProcess } from 'node:child_process'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { test } from 'node:test'
import { deflateSync } from 'node:zlib'
import sharp from 'sharp'
import { beginsAsFoto, FOTO_KEPT_BYTES, FOTO_SISI_PX } from './foto.ts'
import { FotoRecoder, recodeFoto } from './recode-foto.ts'
import { IS_FULL } from '../../../test/support/pairwise.ts'

// Malicious uploads (docs/panduan/kunjungan.md).

/** A picture that compresses as badly as a real photo. */
function noise(width: number, height: number) {
  const data = Buffer.alloc(width * height * 3)
  let state = 7
  for (let at = 0; at < data.length; at += 1) {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0
    data[at] = state >>> 24
  }
  return sharp(data, { raw: { width, height, channels: 3 } })
}

const HOUSE = await noise(1600, 1200)
  .withExif({
    IFD0: { Make: 'KAMERA-RAHASIA', Copyright: 'Bu Sariyem' },
    IFD3: {
      GPSLatitudeRef: 'S',
      GPSLatitude: '6/1 35/1 42/1',
      GPSLongitudeRef: 'E',
      GPSLongitude: '106/1 48/1 0/1',
    },
  })
  .withMetadata({ orientation: 6 })
  .jpeg({ quality: 95 })
  .toBuffer()

async function made(bytes: Uint8Array): Promise<Buffer> {
  const jpeg = await recodeFoto(bytes)
  assert.ok(Buffer.isBuffer(jpeg))
  return jpeg
}

test('keeps only the pixels: no place, camera, name, profile or comment; upright and small', async () => {
  const before = await sharp(HOUSE).metadata()
  assert.ok(before.exif && HOUSE.includes('KAMERA-RAHASIA'), 'the test proves nothing without')
  const jpeg = await made(HOUSE)
  const after = await sharp(jpeg).metadata()
  assert.deepEqual(
    [after.exif, after.icc, after.xmp, after.iptc, after.comments, after.orientation],
    [undefined, undefined, undefined, undefined, undefined, undefined],
  )
  assert.ok(!jpeg.includes('KAMERA-RAHASIA') && !jpeg.includes('Exif') && !jpeg.includes('Sariyem'))
  assert.deepEqual([after.width, after.height], [960, FOTO_SISI_PX], 'it was lying on its side')
  assert.ok(jpeg.length <= FOTO_KEPT_BYTES, `${jpeg.length} bytes`)
})

test('removes data after the end of the picture: a script, an archive, a second file', async () => {
  const tail = Buffer.from('PK\u0003\u0004<script>alert(1)</script><?php system($_GET[0]) ?>')
  const jpeg = await made(Buffer.concat([HOUSE, tail]))
  assert.ok(!jpeg.includes('<script>') && !jpeg.includes('<?php'))
})

test('accepts PNG and WebP, makes transparent parts white, and does not enlarge small pictures', async () => {
  const clear = sharp({
    create: { width: 40, height: 30, channels: 4, background: { r: 0, g: 0, b: 0, alpha: 0 } },
  })
  for (const bytes of [await clear.clone().png().toBuffer(), await clear.clone().webp().toBuffer()]) {
    const jpeg = await made(bytes)
    const { data, info } = await sharp(jpeg).raw().toBuffer({ resolveWithObject: true })
    assert.deepEqual([info.width, info.height], [40, 30])
    assert.ok((data[0] ?? 0) > 250)
  }
})

/** A PNG whose header claims this size, but which contains only one empty row. */
function pngOf(width: number, height: number): Buffer {
  const chunk = (type: string, data: Buffer) => {
    const head = Buffer.concat([Buffer.from(type), data])
    const crc = Buffer.alloc(4)
    let c = 0xffffffff
    for (const byte of head) {
      c ^= byte
      for (let k = 0; k < 8; k += 1) c = c & 1 ? (c >>> 1) ^ 0xedb88320 : c >>> 1
    }
    crc.writeUInt32BE((c ^ 0xffffffff) >>> 0)
    const length = Buffer.alloc(4)
    length.writeUInt32BE(data.length)
    return Buffer.concat([length, head, crc])
  }
  const ihdr = Buffer.alloc(13)
  ihdr.writeUInt32BE(width, 0)
  ihdr.writeUInt32BE(height, 4)
  ihdr.set([8, 2, 0, 0, 0], 8)
  return Buffer.concat([
    Buffer.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]),
    chunk('IHDR', ihdr),
    chunk('IDAT', deflateSync(Buffer.alloc(3 * 1000 + 1))),
    chunk('IEND', Buffer.alloc(0)),
  ])
}

test('quickly refuses decompression bombs, other formats, and damaged or incomplete files', async () => {
  const svg = Buffer.from(
    '<svg xmlns="http://www.w3.org/2000/svg" width="10" height="10"><image href="file:///etc/passwd"/></svg>',
  )
  const gif = Buffer.from('GIF89a\u0001\u0000\u0001\u0000', 'latin1')
  const hostile: Readonly<Record<string, Buffer>> = {
    empty: Buffer.alloc(0),
    svg,
    'svg behind the first bytes of a JPEG': Buffer.concat([Buffer.from([0xff, 0xd8, 0xff]), svg]),
    gif,
    'gif behind the first bytes of a PNG': Buffer.concat([
      Buffer.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]),
      gif,
    ]),
    html: Buffer.from('<!doctype html><script>alert(1)</script>'),
    pdf: Buffer.from('%PDF-1.7\n'),
    zip: Buffer.from('PK\u0003\u0004'),
    tiff: await noise(20, 20).tiff().toBuffer(),
    'cut off': HOUSE.subarray(0, 20_000),
    'nothing but a head': HOUSE.subarray(0, 4),
  }
  // a limit beyond the test's own, so that each refusal is the decoder's and not the timer's
  const recoder = new FotoRecoder()
  for (const [what, bytes] of Object.entries(hostile))
    assert.equal(await recoder.recode(bytes, 24 * 3_600_000), null, what)
  for (const bomb of [pngOf(16_000, 16_000), pngOf(65_500, 800)])
    assert.equal(await recoder.recode(bomb, 24 * 3_600_000), 'terlalu_rinci')
})

test("a phone's photo of 50 or 108 megapixels is taken; one that must be held whole only up to 50", async () => {
  const createFoto = (width: number, height: number, progressive: boolean) =>
    sharp({ create: { width, height, channels: 3, background: 'grey' } })
      .jpeg({ progressive, optimiseCoding: false })
      .toBuffer()
  const recoder = new FotoRecoder()
  const recode = async (bytes: Promise<Buffer>) => recoder.recode(await bytes, 24 * 3_600_000)
  assert.ok(Buffer.isBuffer(await recode(createFoto(8192, 6144, true))))
  assert.ok(Buffer.isBuffer(await recode(createFoto(12_000, 9000, false))))
  assert.equal(await recode(createFoto(8400, 6144, true)), 'terlalu_rinci')
})

test('random bytes, and a photo with changed bytes, give a picture or a refusal', async () => {
  for (let seed = 1; seed <= 40; seed += IS_FULL ? 1 : 3) {
    const bytes = Buffer.from(HOUSE.subarray(0, 40_000 + seed * 997))
    for (let k = 0; k < seed; k += 1) bytes[(seed * 7919 * (k + 1)) % bytes.length] = (seed * 31 + k) & 255
    const jpeg = await recodeFoto(bytes)
    assert.ok(jpeg === null || (Buffer.isBuffer(jpeg) && beginsAsFoto(jpeg)))
  }
})

test('a limited number of pictures wait; further ones are asked to try again later', async () => {
  const small = await noise(64, 64).jpeg().toBuffer()
  const results = await Promise.all(Array.from({ length: 40 }, () => recodeFoto(small)))
  assert.equal(results.filter((one) => Buffer.isBuffer(one)).length, 31)
  assert.equal(results.filter((one) => one === 'ramai').length, 9)
  assert.ok(Buffer.isBuffer(await recodeFoto(small)), 'and then there is room again')
})

test('a picture that takes too long is stopped together with its process, and the next one gets a new process', async (t) => {
  const children: ChildProcess[] = []
  const note = (said: unknown) => children.push((said as { process: ChildProcess }).process)
  subscribe('child_process', note)
  t.after(() => unsubscribe('child_process', note))
  const recoder = new FotoRecoder()
  const [slow, next] = await Promise.all([recoder.recode(HOUSE, 1), recoder.recode(HOUSE, 300_000)])
  assert.equal(slow, null)
  assert.deepEqual(
    children.map(({ signalCode }) => signalCode),
    ['SIGKILL', null],
  )
  assert.ok(Buffer.isBuffer(next))
})
