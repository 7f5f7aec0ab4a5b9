import { MAX_NAMA } from '../../../core/form/read-fields.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { readBirthBoxes } from '../../../platform/lib/text/typed-birth.ts'
import type { CheckQuestion } from '../../../core/penduduk/search/check-question.ts'

/** The four possible answers of the public check; there are no others. */
export const CHECK_ANSWERS = ['terdaftar', 'tidak_ditemukan', 'coba_lagi', 'gangguan'] as const
export type CheckAnswer = (typeof CHECK_ANSWERS)[number]

export const STATUS_OF: Readonly<Record<CheckAnswer, number>> = {
  terdaftar: 200,
  tidak_ditemukan: 200,
  coba_lagi: 429,
  gangguan: 503,
}

/** The fields of the form, as they were typed. */
export interface TypedCheck {
  kode_desa: string
  nama_lengkap: string
  hari: string
  bulan: string
  tahun: string
}

export type CheckFaults = {
  nama_lengkap?: 'namaGalat' | 'namaPanjangGalat'
  tanggal_lahir?: 'lahirKosong' | 'lahirKurang' | 'lahirTahun' | 'lahirGalat' | 'lahirDepan'
}

/**
 * Parses the form: returns the question, or the errors by field (keys of the word list). `today` is YYYY-MM-DD in
 * WIB. The caller has already checked the village.
 */
export function readCheck(
  isian: TypedCheck,
  today: string,
): { tanya: CheckQuestion } | { galat: CheckFaults } {
  const nama_norm = normalizeNama(isian.nama_lengkap).norm
  const lahir = readLahir(isian, today)
  const nama = nameFault(isian.nama_lengkap, nama_norm)
  if (nama !== undefined || !('tanggal' in lahir)) {
    return {
      galat: {
        ...(nama !== undefined && { nama_lengkap: nama }),
        ...('galat' in lahir && { tanggal_lahir: lahir.galat }),
      },
    }
  }
  return { tanya: { kode_desa: isian.kode_desa, nama_norm, tanggal_lahir: lahir.tanggal } }
}

function nameFault(typed: string, norm: string): CheckFaults['nama_lengkap'] {
  if (typed.length > MAX_NAMA) return 'namaPanjangGalat'
  return norm === '' ? 'namaGalat' : undefined
}

type Lahir = { tanggal: string } | { galat: NonNullable<CheckFaults['tanggal_lahir']> }

const BIRTH_FAULTS = {
  kosong: 'lahirKosong',
  kurang: 'lahirKurang',
  tahun: 'lahirTahun',
  kalender: 'lahirGalat',
  depan: 'lahirDepan',
} as const

function readLahir(isian: TypedCheck, today: string): Lahir {
  const birth = readBirthBoxes(isian, today)
  if (typeof birth === 'string') return { galat: BIRTH_FAULTS[birth] }
  return birth.presisi_tanggal === 'hari' ? { tanggal: birth.tanggal_lahir } : { galat: 'lahirKurang' }
}
