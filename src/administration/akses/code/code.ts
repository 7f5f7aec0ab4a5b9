import type { Actor } from '../../../platform/db/transaction.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'

export const CODE_JOB = 'masuk.kode'
export const CODE_CLEAN_JOB = 'masuk.hapus'

export const CODE_MINUTES = 30
/** Wrong codes for one request, and for one person in a day. The table checks the first. */
export const MOST_WRONG = 5
/** Codes for one person, and to one telephone. */
export const MOST_CODES = { day: 3, month: 10 }

/** One request for a code. Only the page that asked knows its id. */
export interface CodeRequest {
  kode_masuk_id: string
  kode_kabkota: string
}

/** Six digits that can't be calculated without the keystore. */
export function codeOf(keystore: Keystore, { kode_masuk_id }: CodeRequest): string {
  const drawn = keystore.blindIndex('pin', `kode/${kode_masuk_id}`).readUInt32BE(0)
  return String(drawn % 1_000_000).padStart(6, '0')
}

/** Who asks is nobody yet, so the system acts. Its scope is the nation, because a telephone belongs to no regency. */
export const SISTEM: Actor = {
  petugas_id: null,
  peran: 'sistem',
  tugas: [],
  kabkota: '*',
  desa: '',
  dasar: 'UU 27/2022 Pasal 7',
}
