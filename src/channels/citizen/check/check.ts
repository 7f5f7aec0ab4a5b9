import { normalizeNama } from '../../../platform/lib/text/name.ts'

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

/** The same, parsed. `tanggal_lahir` is YYYY-MM-DD. */
export interface CheckQuestion {
  kode_desa: string
  nama_norm: string
  tanggal_lahir: string
}

export type CheckFaults = {
  nama_lengkap?: 'namaGalat' | 'namaPanjangGalat'
  tanggal_lahir?: 'lahirKosong' | 'lahirKurang' | 'lahirTahun' | 'lahirGalat' | 'lahirDepan'
}

const MAX_NAME_CHARACTERS = 100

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
  if (typed.length > MAX_NAME_CHARACTERS) return 'namaPanjangGalat'
  return norm === '' ? 'namaGalat' : undefined
}

type Lahir = { tanggal: string } | { galat: NonNullable<CheckFaults['tanggal_lahir']> }

function readLahir({ hari, bulan, tahun }: TypedCheck, today: string): Lahir {
  const parts = [tahun, bulan, hari].map((part) => part.trim())
  if (parts.every((part) => part === '')) return { galat: 'lahirKosong' }
  if (parts.includes('')) return { galat: 'lahirKurang' }
  const [year = '', month = '', day = ''] = parts
  if (/^\d{1,3}$/.test(year)) return { galat: 'lahirTahun' }
  if (!/^\d{4}$/.test(year) || !/^\d{1,2}$/.test(month) || !/^\d{1,2}$/.test(day))
    return { galat: 'lahirGalat' }
  const tanggal = `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`
  const read = new Date(`${tanggal}T00:00:00Z`)
  const exists = !Number.isNaN(read.getTime()) && read.toISOString().startsWith(tanggal)
  if (!exists || Number(year) < 1880) return { galat: 'lahirGalat' }
  return tanggal > today ? { galat: 'lahirDepan' } : { tanggal }
}
