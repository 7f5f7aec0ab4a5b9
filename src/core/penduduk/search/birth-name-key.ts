import type { Keystore } from '../../../platform/keys/keys.ts'
import { phoneticTokens, sortedNama } from '../../../platform/lib/text/name.ts'

export interface LahirNama {
  nama_norm: string
  /** YYYY-MM-DD */
  tanggal_lahir: string | null
  presisi_tanggal: string
}

/**
 * Keyed hash of a birth date and of the sound of the whole name, whatever the order of its words. It finds people in
 * different regencies who may be the same person (`individu.lahir_nama_bi`). Null when the exact day is unknown or
 * the name has no phonetic key.
 */
export function hashLahirNama(
  keystore: Keystore,
  { nama_norm, tanggal_lahir, presisi_tanggal }: LahirNama,
): Buffer | null {
  const bunyi = sortedNama(phoneticTokens(nama_norm).join(' '))
  if (tanggal_lahir === null || presisi_tanggal !== 'hari' || bunyi === '') return null
  return keystore.blindIndex('lahir_nama', `${tanggal_lahir}/${bunyi}`)
}
