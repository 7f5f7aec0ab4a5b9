import { LIMITS } from '../../platform/lib/limits.ts'

/** Maximum number of photos per case from each side: the ticket's holders, and officers. */
export const MAX_FOTO = 3
/** Upload limit. A phone's photo has 2 to 6 MB, and up to three times that at its full resolution. */
export const FOTO_MASUK_BYTES = LIMITS.fotoBytes
/** The longer side of a stored picture: enough to see a floor, a wall, a roof. */
export const FOTO_SISI_PX = 1280
/** The longer side of the small picture beside a decision. */
export const FOTO_SMALL_PX = 160
/** Maximum size of a stored picture. */
export const FOTO_KEPT_BYTES = 300_000
/**
 * Roles that may see the photos of cases in their region: officers who visit or decide. Village officers may not,
 * because they are neighbours.
 */
export const PERAN_FOTO: readonly string[] = ['petugas_lapangan', 'verifikator', 'kepala_opd', 'pusdatin']

/** What is wrong with a photo: keys of the page's messages. */
export type FotoGalat = 'kosong' | 'bukan_foto' | 'terlalu_besar' | 'terlalu_rinci' | 'cukup' | 'ramai'

/** A re-encoded picture; or it has too many pixels; or null, it is none. */
export type Recoded = Buffer | 'terlalu_rinci' | null

const STARTS: readonly (readonly [at: number, bytes: readonly number[]])[][] = [
  [[0, [0xff, 0xd8, 0xff]]],
  [[0, [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]]],
  [
    [0, [0x52, 0x49, 0x46, 0x46]],
    [8, [0x57, 0x45, 0x42, 0x50]],
  ],
]

/** Whether the bytes begin like a JPEG, a PNG or a WebP. The file name and the type sent with it are ignored. */
export function beginsAsFoto(bytes: Uint8Array): boolean {
  return STARTS.some((parts) =>
    parts.every(([at, wanted]) => wanted.every((byte, index) => bytes[at + index] === byte)),
  )
}
