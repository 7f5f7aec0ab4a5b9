import { sign, verify } from 'node:crypto'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { type SignatureKeys, signatureKeys } from '../../../platform/keys/signature.ts'

/** What the QR code of a letter says. The name itself is only on the paper. */
export interface SignedSurat {
  surat_id: string
  kode_kabkota: string
  /** The first letters of at most four words of the name. */
  inisial: string
  /** YYYY, or '' when nobody knows it. */
  tahun_lahir: string
  /** YYYY-MM-DD */
  terbit: string
  /** The last valid day, YYYY-MM-DD. */
  sampai: string
  /** Only on a copy whose holder asked for it: `3` or `6-10`, and the day of the ranking. */
  peringkat?: { desil: string; tanggal: string }
}

const MOST_INITIALS = 4
const SIGNED =
  /^([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})\.(\d{4})\.(\p{Lu}{1,4})\.(\d{4}|)\.(\d{4}-\d\d-\d\d)\.(\d{4}-\d\d-\d\d)(?:\.(\d\d?(?:-\d\d?)?)\.(\d{4}-\d\d-\d\d))?$/u

export function inisialOf(nama_lengkap: string): string {
  const letters = nama_lengkap.split(/[^\p{L}]+/u).flatMap((word) => [...word].slice(0, 1))
  return letters.slice(0, MOST_INITIALS).join('').toUpperCase()
}

export function suratKeys(keystore: Keystore): SignatureKeys {
  return signatureKeys(keystore, 'surat terdaftar')
}

/** The path of the page that checks a letter, with its text and the Ed25519 signature over exactly this text. */
export function writeSurat(isi: SignedSurat, { secret }: SignatureKeys): string {
  const { surat_id, kode_kabkota, inisial, tahun_lahir, terbit, sampai, peringkat } = isi
  const rank = peringkat ? [peringkat.desil, peringkat.tanggal] : []
  const text = [surat_id, kode_kabkota, inisial, tahun_lahir, terbit, sampai, ...rank].join('.')
  const tanda = sign(null, Buffer.from(text), secret).toString('base64url')
  return `/surat?${new URLSearchParams({ isi: text, tanda })}`
}

/** Reads a text that we have signed; null for any other. */
export function readSurat(text: string, tanda: string, { open }: SignatureKeys): SignedSurat | null {
  const [, surat_id, kode_kabkota, inisial, tahun_lahir, terbit, sampai, desil, tanggal] =
    SIGNED.exec(text) ?? []
  if (!surat_id || !kode_kabkota || !inisial || tahun_lahir === undefined || !terbit || !sampai) return null
  if (!verify(null, Buffer.from(text), open, Buffer.from(tanda, 'base64url'))) return null
  const isi = { surat_id, kode_kabkota, inisial, tahun_lahir, terbit, sampai }
  return desil && tanggal ? { ...isi, peringkat: { desil, tanggal } } : isi
}
