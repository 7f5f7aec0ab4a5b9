import { wordKey } from '../../core/penduduk/cells/cell.ts'
import {
  CODE_WORDS,
  educationReader,
  jenisKelaminReader,
  marriageReader,
  occupationReader,
  type Reader,
} from '../../core/penduduk/cells/code-tables.ts'
import { readTypedPhone } from '../../platform/lib/fields/phone-number.ts'
import { readBirth } from '../../platform/lib/text/typed-birth.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import { isWellFormed, readDigits } from '../../platform/lib/fields/nik.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'

/** The facts of the register that a person can have corrected. */
const KOLOM_FAKTA = [
  ...['nama_lengkap', 'tanggal_lahir', 'jenis_kelamin', 'nik', 'nama_ibu_kandung', 'alamat', 'telepon'],
  ...['status_kawin', 'pendidikan', 'pekerjaan'],
] as const satisfies readonly (keyof IndividuFakta)[]
/** What is no single fact. `ditandai`: flagged as dead, as well off, or for a transaction. `hapus`: erase me. */
const KOLOM_LAPORAN = [
  'keluarga',
  'pindah',
  'desil',
  'pembayaran',
  'nik_dipakai',
  'ditandai',
  'hapus',
  'lainnya',
] as const
/** What a person can say is wrong. */
export const KOLOM_PERUBAHAN = [...KOLOM_FAKTA, ...KOLOM_LAPORAN] as const
export type KolomFakta = (typeof KOLOM_FAKTA)[number]
export type KolomLaporan = (typeof KOLOM_LAPORAN)[number]
export type KolomPerubahan = KolomFakta | KolomLaporan

export function isFakta(kolom: KolomPerubahan): kolom is KolomFakta {
  return KOLOM_FAKTA.some((one) => one === kolom)
}

const SMALL: readonly KolomPerubahan[] = ['alamat', 'telepon', 'pendidikan', 'pekerjaan']

/**
 * Is this a small difference, which the village settles alone? The address, the telephone, schooling and the job are; and a name
 * that stays the same name by the rules for names (`Muhamad`, `Mohammad`).
 */
export function isSmall(kolom: KolomPerubahan, known: string | null, right: string): boolean {
  if (kolom !== 'nama_lengkap') return SMALL.includes(kolom)
  return known !== null && normalizeNama(known).norm === normalizeNama(right).norm
}

const CODES: Partial<Record<KolomFakta, Reader>> = {
  status_kawin: marriageReader(),
  pendidikan: educationReader(),
  pekerjaan: occupationReader(),
}
const readSex = jenisKelaminReader()

/**
 * The fact that a person wrote, as the register stores it. An empty text clears it: nobody knows it, or it should not be there.
 * Null when the text can't be read, or when this fact can't be empty. `today` is YYYY-MM-DD.
 */
export function readNilai(kolom: KolomFakta, text: string, today: string): Partial<IndividuFakta> | null {
  const typed = text.trim()
  if (typed === '') return clear(kolom)
  const codes = CODES[kolom]
  if (codes) return found(kolom, codes(wordKey(typed)))
  if (kolom === 'tanggal_lahir') return readLahir(typed, today)
  if (kolom === 'jenis_kelamin') {
    const sex = readSex(typed)
    return sex > 0 ? { jenis_kelamin: sex === 1 ? 'L' : 'P' } : null
  }
  if (kolom === 'nik') {
    const nik = readDigits(typed).replaceAll(/\D/g, '')
    return isWellFormed(nik) ? { nik } : null
  }
  if (kolom === 'nama_lengkap' && normalizeNama(typed).norm === '') return null
  if (kolom !== 'telepon') return { [kolom]: typed }
  const telepon = readTypedPhone(typed)
  return telepon === null ? null : { telepon: telepon || null }
}

function clear(kolom: KolomFakta): Partial<IndividuFakta> | null {
  if (kolom === 'nama_lengkap') return null
  return { [kolom]: null, ...(kolom === 'tanggal_lahir' && { presisi_tanggal: 'perkiraan' }) }
}

function found(kolom: KolomFakta, code: number): Partial<IndividuFakta> | null {
  return code > 0 ? { [kolom]: code } : null
}

function readLahir(typed: string, today: string): Partial<IndividuFakta> | null {
  const birth = readBirth(typed, today)
  // an age would give another date on each day that it is read
  if (birth === null || typeof birth === 'string' || birth.age) return null
  return { tanggal_lahir: birth.tanggal_lahir, presisi_tanggal: birth.presisi_tanggal }
}

/** The words for a code, to choose from; undefined for a fact that is typed. */
export function wordsOfKolom(kolom: KolomPerubahan): readonly string[] | undefined {
  return kolom in CODE_WORDS ? CODE_WORDS[kolom as keyof typeof CODE_WORDS] : undefined
}
