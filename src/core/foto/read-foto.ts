import { FOTO_MASUK_BYTES, type FotoGalat } from './foto.ts'
import { recodeFoto, shrinkFoto } from './recode-foto.ts'

/** A re-encoded picture, and a small version of it. */
export interface NewFoto {
  jpeg: Buffer
  kecil: Buffer | null
}

/** Re-encodes a picture, or says what is wrong with it. */
export async function readFoto(bytes: Uint8Array): Promise<NewFoto | { galat: FotoGalat }> {
  if (bytes.length === 0) return { galat: 'kosong' }
  if (bytes.length > FOTO_MASUK_BYTES) return { galat: 'terlalu_besar' }
  const made = await recodeFoto(bytes)
  if (made === null) return { galat: 'bukan_foto' }
  return typeof made === 'string' ? { galat: made } : { jpeg: made, kecil: await shrinkFoto(made) }
}
