import type { Actor } from '../../platform/db/transaction.ts'
import { scopeOf } from '../../core/petugas/petugas.ts'

/** What a partner can be allowed to see of a person, besides a pseudonym. */
export const KOLOM_MITRA = [
  'nik',
  'no_kk',
  'nama_lengkap',
  'tanggal_lahir',
  'jenis_kelamin',
  'kode_desa',
  'alamat',
  'telepon',
  'status_kawin',
  'pendidikan',
  'pekerjaan',
  'disabilitas',
  'desil',
  'keluarga',
  'bantuan',
] as const
export type KolomMitra = (typeof KOLOM_MITRA)[number]

export function isKolomMitra(text: string): text is KolomMitra {
  return KOLOM_MITRA.some((one) => one === text)
}

/** How messages are signed: as OpenSPP does, over canonical JSON (RFC 8785), or not at all. */
export const CARA_TANDA = ['tanpa', 'openspp', 'jcs'] as const
export type CaraTanda = (typeof CARA_TANDA)[number]

/** Another system that may ask the register, with its permission of today. */
export interface Mitra {
  mitra_id: string
  /** The permission in force. */
  izin_id: string
  /** How it names itself in its messages. */
  kode: string
  nama: string
  /** What it does with the data, in words that people read. */
  tujuan: string
  program: readonly string[]
  /** Codes of regions of any level; '' is the whole nation. */
  wilayah: readonly string[]
  /** The regencies of the provinces among them. */
  kabkota: readonly string[]
  kolom: readonly KolomMitra[]
  batas_semenit: number
  cara_tanda: CaraTanda
  /** PEM */
  kunci_publik: string | null
  /** Where we may send answers. */
  alamat_balik: readonly string[]
}

/** What somebody wants to see for a partner. */
export interface Sight {
  program?: string
  /** A code of any level. */
  kode_wilayah?: string
  kolom?: KolomMitra
}

/**
 * May the partner see all of this? A route that refuses it answers with Problem mitra.di_luar_izin. Who may not see in which village
 * people live can't ask village by village either, only by regency or by the regions of the permission.
 */
export function maySee(mitra: Mitra, { program, kode_wilayah, kolom }: Sight): boolean {
  return (
    (program === undefined || mitra.program.includes(program)) &&
    (kode_wilayah === undefined ||
      mitra.wilayah.some(
        (kode) =>
          kode_wilayah.startsWith(kode) &&
          (kode === kode_wilayah || kode_wilayah.length <= 4 || mitra.kolom.includes('kode_desa')),
      )) &&
    (kolom === undefined || mitra.kolom.includes(kolom))
  )
}

/** What the database must know of a partner. */
export type MitraScope = Pick<Mitra, 'mitra_id' | 'wilayah' | 'kabkota' | 'program' | 'kolom'>

/**
 * The partner as actor. The database shows it the people of its regions, nobody who is protected, and only what is about its own
 * programmes.
 */
export function mitraActor({ mitra_id, wilayah, kabkota, program, kolom }: MitraScope): Actor {
  const places = wilayah.map((kode_wilayah) => ({
    kode_wilayah,
    kabkota: kode_wilayah.length === 2 ? kabkota.filter((kode) => kode.startsWith(kode_wilayah)) : null,
  }))
  return {
    ...{ petugas_id: null, peran: 'mitra', tugas: [...wilayah], program, mitra: { mitra_id, kolom } },
    ...scopeOf(places),
  }
}
