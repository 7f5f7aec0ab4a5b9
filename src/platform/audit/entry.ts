import { createHmac } from 'node:crypto'
import { canonicalJson, type JsonObject } from '../lib/codes/jcs.ts'

/** Region code for acts of the whole nation, which belong to no regency. */
export const NASIONAL = '0000'

/**
 * The content of an audit entry. With `subject_id` it is encrypted with that subject's key, otherwise it is stored in
 * clear text.
 */
export interface AuditEntry {
  audit_id?: string
  jenis: string
  kode_kabkota: string
  subject_id: string | null
  perkara_id?: string | null
  isi: JsonObject
  /** Shown on the page of a relative whom the officer asked for. Not stored: it only picks the hour's budget. */
  isRelative?: boolean
}

/** Who and when. This comes from the session, so an entry can't claim to be from somebody else. */
export interface AuditSource {
  petugas: string | null
  peran: string
  /** The decree that authorises an act of the system. */
  dasar: string | null
  waktu: Date
}

/**
 * The text that the commitment is calculated from: the act, its exact time, and its officer by
 * pseudonym.
 */
export function auditPayload(entry: AuditEntry, source: AuditSource): string {
  return canonicalJson({
    dasar: source.dasar,
    isi: entry.isi,
    jenis: entry.jenis,
    peran: source.peran,
    perkara: entry.perkara_id ?? null,
    petugas: source.petugas,
    subjek: entry.subject_id,
    waktu: source.waktu.toISOString(),
  })
}

/**
 * HMAC-SHA-256(salt, payload). Without the salt it reveals nothing, and with the salt it matches no other payload.
 */
export function commit(salt: Buffer, payload: string): Buffer {
  return createHmac('sha256', salt).update(payload).digest()
}

/** The kind of an entry about a step: `usulan` and `submitUsulan` make `usulan.submit_usulan`. */
export function jenisOf(perkara: string, tindakan: string): string {
  return `${perkara}.${tindakan.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)}`
}
