import sharp from 'sharp'
import { FOTO_KEPT_BYTES, type Recoded } from './foto.ts'

/**
 * A picture with more pixels is refused before decoding. A camera's baseline JPEG is shrunk while it is read, so the
 * largest of phones costs little; other pictures may be held whole. "50 megapixels" are up to 8192 by 6144.
 */
const MOST_PIXELS = { baseline: 201_000_000, other: 51_000_000 } as const
const QUALITIES = [80, 65, 50, 35]
// allow only these decoders, whatever format the file claims to have
sharp.block({ operation: ['VipsForeignLoad'] })
sharp.unblock({
  operation: ['VipsForeignLoadJpegBuffer', 'VipsForeignLoadPngBuffer', 'VipsForeignLoadWebpBuffer'],
})
sharp.concurrency(1)
sharp.cache(false)

// The separate process of recode-foto.ts: it receives a picture and returns it re-encoded, or null.
process.on(
  'message',
  ({ bytes, sisi_px }: { bytes: Uint8Array; sisi_px: number }) =>
    void recode(bytes, sisi_px).then((made) => process.send?.({ made })),
)
process.once('disconnect', () => process.exit(0))

async function recode(bytes: Uint8Array, sisi_px: number): Promise<Recoded> {
  try {
    const head = await sharp(bytes, { limitInputPixels: false }).metadata()
    const most = MOST_PIXELS[head.format === 'jpeg' && !head.isProgressive ? 'baseline' : 'other']
    if (head.width * head.height > most) return 'terlalu_rinci'
    const raw = await sharp(bytes, {
      limitInputPixels: most,
      failOn: 'truncated',
      sequentialRead: true,
    })
      .autoOrient()
      .resize(sisi_px, sisi_px, { fit: 'inside', withoutEnlargement: true })
      .flatten({ background: '#ffffff' })
      .toColourspace('srgb')
      .raw()
      .toBuffer({ resolveWithObject: true })
    const { width, height, channels } = raw.info
    for (const quality of QUALITIES) {
      const jpeg = await sharp(raw.data, { raw: { width, height, channels } }).jpeg({ quality }).toBuffer()
      if (jpeg.length <= FOTO_KEPT_BYTES) return jpeg
    }
    return null
  } catch {
    // The file is damaged, incomplete or malicious. The sender gets the same answer in each case, and nothing is
    // stored.
    return null
  }
}
