import { createHash } from 'node:crypto'
import { checkCharacter, crockford } from '../../platform/lib/codes/crockford.ts'
import type { JsonObject } from '../../platform/lib/codes/jcs.ts'
import type { Bahasa } from '../../platform/lib/words/words.ts'

export type PresisiTanggal = 'hari' | 'bulan' | 'tahun' | 'perkiraan'
export type ProtectionLevel = 'biasa' | 'tersegel'

/**
 * What a source says about a person: the facts of the register. Each may be unknown (null). Codes as in SIAK
 *, dates YYYY-MM-DD.
 */
export interface IndividuFakta {
  nama_lengkap: string
  /** The name by which they want to be addressed (`shownName`). Most have none. */
  nama_pilihan?: string | null
  /** 16 digits, or null: a person without a NIK gets a `nomor_sementara`. */
  nik: string | null
  nama_ibu_kandung: string | null
  tempat_lahir: string | null
  tanggal_lahir: string | null
  presisi_tanggal: PresisiTanggal
  jenis_kelamin: 'L' | 'P' | null
  telepon: string | null
  alamat: string | null
  kode_desa: string
  status_kawin: number | null
  pendidikan: number | null
  pekerjaan: number | null
  disabilitas: string[] | null
  /** Something is impossible for them, so they need help every day. Older records don't say. */
  disabilitas_berat?: boolean | null
  /** They need treatment all the time. Never what for. Older records don't say. */
  sakit_menahun?: boolean | null
  hamil_sampai: string | null
  /** The year in which they were in class 1, counted from the class that was told. Older records don't say. */
  mulai_sekolah?: number | null
}

/** Facts that no short form asks for. */
export const NOT_ASKED = {
  tempat_lahir: null,
  status_kawin: null,
  pendidikan: null,
  pekerjaan: null,
  disabilitas: null,
  hamil_sampai: null,
} as const satisfies Partial<IndividuFakta>

/** The source of facts (`musdes`, `warga`, `impor`, `dukcapil` ...) and the day on which they were true. */
export interface Sumber {
  sumber: string
  tanggal_sumber: string
}

export type NewIndividu = IndividuFakta &
  Sumber & {
    individu_id: string
    protection_level?: ProtectionLevel
    /** The month in which the ministry listed the person; it moves with them from another regency. */
    terdaftar_sejak?: string | null
    /** Two people with different names have this NIK. It is stored as written and belongs to neither. */
    nik_diragukan?: boolean
    /** The language of their notices, if it is known. */
    bahasa?: Bahasa | undefined
  }

/** The facts that one source gave, with their version number. */
export type IndividuVersi = IndividuFakta & Sumber & { individu_id: string; versi: number }

/** Only the facts, as a value for canonical JSON. */
export function faktaOf(row: IndividuFakta): IndividuFakta & JsonObject {
  return {
    nama_lengkap: row.nama_lengkap,
    ...(row.nama_pilihan && { nama_pilihan: row.nama_pilihan }),
    nik: row.nik,
    nama_ibu_kandung: row.nama_ibu_kandung,
    tempat_lahir: row.tempat_lahir,
    tanggal_lahir: row.tanggal_lahir,
    presisi_tanggal: row.presisi_tanggal,
    jenis_kelamin: row.jenis_kelamin,
    telepon: row.telepon,
    alamat: row.alamat,
    kode_desa: row.kode_desa,
    status_kawin: row.status_kawin,
    pendidikan: row.pendidikan,
    pekerjaan: row.pekerjaan,
    disabilitas: row.disabilitas,
    disabilitas_berat: row.disabilitas_berat ?? null,
    ...(row.sakit_menahun && { sakit_menahun: true }),
    hamil_sampai: row.hamil_sampai,
    mulai_sekolah: row.mulai_sekolah ?? null,
  }
}

/**
 * The provisional number `T-XXXX-XXXX-XXXX-C` of a person without NIK: 60 bits derived from the person's id, and a
 * check character that detects typing errors. With the T, letters and hyphens it can't be confused with a NIK. The
 * same id always gives the same number.
 */
export function nomorSementara(individu_id: string): string {
  for (let round = 0; ; round++) {
    const body = crockford(
      createHash('sha256').update(`nomor_sementara\0${individu_id}\0${round}`).digest(),
      60,
    )
    const check = checkCharacter(body)
    if (/[0-9A-Z]/.test(check) && check !== 'U') return `T-${body.replace(/.{4}/g, '$&-')}${check}`
  }
}

/**
 * Reads the number as a person typed it: any case, with or without hyphens, O for 0, I and L for 1. Null when the
 * check character is wrong.
 */
export function readNomorSementara(typed: string): string | null {
  const text = typed
    .toUpperCase()
    .replace(/[\s-]/g, '')
    .replace(/^T/, '')
    .replaceAll('O', '0')
    .replace(/[IL]/g, '1')
  const body = text.slice(0, -1)
  if (!/^[0-9A-HJKMNP-TV-Z]{12}$/.test(body) || checkCharacter(body) !== text.slice(-1)) return null
  return `T-${body.replace(/.{4}/g, '$&-')}${text.slice(-1)}`
}

/**
 * The name for pages and letters. What goes to the civil registry, the ministry, a bank or the insurer, and what is
 * compared with a card, has `nama_lengkap`.
 */
export function shownName(fakta: Pick<IndividuFakta, 'nama_lengkap' | 'nama_pilihan'>): string {
  return fakta.nama_pilihan ?? fakta.nama_lengkap
}

/** The birth date as far as it is known: the day, or only the year. */
export function birthOf({
  tanggal_lahir,
  presisi_tanggal,
}: Pick<IndividuFakta, 'tanggal_lahir' | 'presisi_tanggal'>): string | null {
  return presisi_tanggal === 'hari' ? tanggal_lahir : (tanggal_lahir?.slice(0, 4) ?? null)
}
