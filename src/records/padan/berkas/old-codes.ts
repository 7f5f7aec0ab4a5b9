import type { StatusPadan } from '../pemadanan.ts'

/** The source name of these old answers: part of a person's history, but without effect today. */
export const OLD_SOURCE = 'mk2021'

/** The meaning of a code of the ministry's tool of 2021 (MK), as text and as a current status. */
export interface OldCode {
  arti: string
  status: StatusPadan
}

/**
 * Codes about a person's matching give the result at that time. Codes about the progress of a household in the tool,
 * and codes that only say that nobody had confirmed the person, contain no answer of the registry: `belum_dicek`.
 */
export const OLD_CODES: Readonly<Record<string, OldCode>> = {
  P0: { arti: 'prelist awal', status: 'belum_dicek' },
  P1: { arti: 'dikirim koordinator wilayah', status: 'belum_dicek' },
  P2: { arti: 'dikirim koordinator kabupaten', status: 'belum_dicek' },
  P3: { arti: 'dikirim kepada petugas', status: 'belum_dicek' },
  M1: { arti: 'disimpan pengumpul data', status: 'belum_dicek' },
  M2: { arti: 'dalam proses MK', status: 'belum_dicek' },
  M4: { arti: 'rumah tangga terkonfirmasi', status: 'belum_dicek' },
  M4a: { arti: 'rumah tangga tidak terkonfirmasi', status: 'belum_dicek' },
  MK: { arti: 'terkonfirmasi, padan', status: 'padan' },
  MKa: { arti: 'terkonfirmasi, tidak padan', status: 'tidak_padan' },
  MKb: { arti: 'tidak terkonfirmasi', status: 'belum_dicek' },
  Q1: { arti: 'tidak padan, dalam perbaikan', status: 'tidak_padan' },
  Q1a: { arti: 'tidak terkonfirmasi, dalam perbaikan', status: 'belum_dicek' },
  Q1b: { arti: 'lolos pemeriksaan kabupaten, tidak terkonfirmasi', status: 'belum_dicek' },
  Q2: { arti: 'padan', status: 'padan' },
  Q2a: { arti: 'tidak padan', status: 'tidak_padan' },
  Q2b: { arti: 'tidak terkonfirmasi, padan', status: 'padan' },
}

const BY_CASE = new Map(Object.keys(OLD_CODES).map((kode) => [kode.toLowerCase(), kode]))

/** Looks up a code, in capital or small letters; undefined when it is unknown. */
export function readOldCode(text: string): string | undefined {
  return BY_CASE.get(text.trim().toLowerCase())
}
