// What phone and server say to each other (docs/reference/lapangan.md). The phone's bundle imports this file.
import type { Isian } from './instrumen/check-answers.ts'
import type { Jawaban, Pilihan, Titik, Tujuan } from './instrumen/instrumen.ts'

/** Under /petugas, because the session's cookie counts only there. */
export const API = '/petugas/lapangan/api'

/** One officer on one phone. `kunci`: 32 bytes for AES-GCM, in base64. */
export interface Ponsel {
  ponsel_id: string
  petugas_id: string
  nama: string
  kunci: string
}

/** What a submission is about. The phone copies it from the task and changes nothing. */
export interface Sasaran {
  tujuan: Tujuan
  /** A village; for a disaster its regency. */
  kode_wilayah: string
  keluarga_id?: string
  /** The waiting cases, each with the last step that the phone has seen. */
  perkara?: readonly { perkara_id: string; urutan: number }[]
  kunjungan_id?: string
  kejadian_id?: string
  survei_id?: string
  blok?: number
  /** It is no id of the survey. */
  tawaran_id?: string
}

/** A family to visit. An area to list and a disaster take any number of submissions. */
export interface Tugas {
  tugas_id: string
  /** Changes when anything else here changes. */
  cap: string
  sasaran: Sasaran
  judul: string
  /** The name of the village or regency. */
  wilayah: string
  alamat: string | null
  telepon: string | null
  /** Earlier attempts, and what to ask besides. */
  pesan: readonly string[]
  /** Those of `pesan` that say how somebody is to be met, and what was arranged. They are shown first. */
  arahan?: readonly string[]
  /** The number's owner takes no calls. */
  isWrittenOnly?: true
  /** The office has switched the questions for DTSEN off. */
  isWithoutDtsen?: true
  /** Where an earlier visit found the house. */
  titik: Titik | null
  /** What the register has. It becomes an answer only when the officer confirms it. Empty for a second interview. */
  awal: Jawaban
  /** `lewati`: questions that can't be about this member. `akomodasi`: the needs that were asked for. No disability or illness is here. */
  anggota: readonly {
    individu_id: string
    nama: string
    keterangan: string
    awal: Jawaban
    /** What is known of their questions for DTSEN. */
    dtsen?: Jawaban
    lewati?: readonly string[]
    akomodasi?: readonly string[]
  }[]
  /** The options of a question of the kind `desa`. */
  desa: readonly Pilihan[]
}

export interface Daftar {
  daftar_id: string
  /** The server's day, the last day of this list, and the last day of this month's proposals. */
  hari: string
  berlaku_sampai: string
  tutup: string
  /** All tasks in the order of the route. Those that are not in `tugas` are unchanged: the phone has them. */
  urutan: readonly string[]
  tugas: readonly Tugas[]
  /** For who may propose: a task in each regency that takes any number of families, and slips to give them. */
  usulan?: { tugas: readonly Tugas[]; slip: readonly Slip[] }
}

/** A ticket and PIN for a family, before its proposal has arrived. The ticket begins with its regency's code. */
export interface Slip {
  tiket: string
  pin: string
}

/** It never changes. A correction is a new one that names it in `mengganti`. */
export interface Kiriman extends Isian {
  kiriman_id: string
  /** Counts from 1 for each `ponsel_id`; 0 on the plain page. */
  nomor: number
  versi: number
  daftar_id: string
  sasaran: Sasaran
  /** The day of the visit, as the officer confirmed it. */
  tanggal: string
  /** How long the form was open, by a clock that can't be set. */
  lama_detik?: number
  /** `label`: the name of the question. `sidik`: SHA-256 of the picture's bytes, in hex. */
  foto: readonly { label: string; sidik: string }[]
  mengganti?: string
  /** What the family of a proposal was given. */
  slip?: Slip
}

/**
 * With every status the server has stored it. `diterima`: not judged yet. `ditahan`: a part waits for a person, who
 * attaches it as evidence, returns it or sets it aside, unless a correction replaces it.
 */
export type StatusKiriman =
  'diterima' | 'diterapkan' | 'ditahan' | 'dilampirkan' | 'dikembalikan' | 'disisihkan' | 'diganti'

export interface TandaTerima {
  kiriman_id: string
  /** SHA-256 of the bytes that arrived, in hex. */
  sidik: string
  status: StatusKiriman
  /** Why it is held, or what was said when it was settled. */
  pesan: readonly string[]
  /** How many photos it announced, and the hashes of those that have arrived. */
  foto: { jumlah: number; diterima: readonly string[] }
  /** For the people of a disaster list or a proposal, once they are registered. */
  tiket: readonly { nama_lengkap: string; tiket: string; pin: string | null }[]
  /** Those of the tickets that the family need not be given, because its first opens their cases too. */
  ikut?: readonly string[]
}

/** An officer's own submission with its task, for a correction to begin from. */
export interface Reopened {
  tugas: Tugas
  /** Its photos are those that have arrived. */
  kiriman: Kiriman
  /** The day on which its list was taken. */
  since?: string
}

export interface TandaTerimaFoto {
  kiriman_id: string
  sidik: string
  /** `rusak`: it arrived whole and is no picture. Sending it again does not help. */
  status: 'diterima' | 'rusak'
}

/** The first line of a rescue file, which has one JSON object on each line. */
export interface RescueHead {
  jenis: 'setara-lapangan'
  ponsel_id: string
}

/** Each further line. `isi`: iv (12 bytes), ciphertext and tag under the phone's key, in base64. */
export interface RescueLine {
  jenis: 'kiriman' | 'foto'
  kiriman_id: string
  isi: string
}
