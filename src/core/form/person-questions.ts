import { isWellFormed, readDigits } from '../../platform/lib/fields/nik.ts'
import { type Birth, readBirthBoxes } from '../../platform/lib/text/typed-birth.ts'
import { type GivenAnswer, type Question, readPage } from './journey.ts'
import { readLahir, readNama, readPhone, squeeze } from './read-fields.ts'

export const ASK_NAMA: Question = {
  nama: 'nama',
  isBeside: true,
  kendali: [{ kendali: 'teks', isian: 'nama_lengkap', autocomplete: 'off' }],
  isAsked: () => true,
  read: (typed) => readNama(typed, 'nama_lengkap'),
}

export const ASK_LAHIR: Question = {
  nama: 'lahir',
  isBeside: true,
  kendali: [
    { kendali: 'tanggal', isian: 'hari', bagian: ['hari', 'bulan', 'tahun'] },
    { kendali: 'teks', isian: 'umur', angka: true, pendek: true },
  ],
  isAsked: () => true,
  read: readLahir,
}

export const ASK_PHONE: Question = {
  nama: 'kabar',
  isBeside: true,
  // no autocomplete: a shared telephone would offer a secret number to whoever types next
  kendali: [{ kendali: 'teks', isian: 'telepon', angka: true }],
  isAsked: () => true,
  read: (typed) => readPhone(typed, 'telepon'),
}

interface TypedPerson {
  nama_lengkap: string
  nik: string | null
  tanggal_lahir: string | null
  presisi_tanggal: Birth['presisi_tanggal']
}

/**
 * Reads a form that an officer or a companion fills in for somebody, by the questions of the citizen's own form. The birth date and
 * the NIK may be empty; then the date has the precision `unknown`. `wrong` names the fields to correct, `hari` for the date.
 */
export function readPerson(
  typed: GivenAnswer,
  today: string,
  unknown: Birth['presisi_tanggal'],
): { person: TypedPerson; wrong: readonly string[] } {
  const birth = readBirthBoxes(typed, today)
  const nik = readDigits(typed['nik']?.trim() ?? '') || null
  const read = readPage([ASK_NAMA, ASK_PHONE, ...(birth === 'kosong' ? [] : [ASK_LAHIR])], typed, today)
  const wrong = 'galat' in read ? Object.keys(read.galat) : []
  if (nik !== null && !isWellFormed(nik)) wrong.push('nik')
  const { tanggal_lahir = null, presisi_tanggal = unknown } = typeof birth === 'string' ? {} : birth
  return {
    person: { nama_lengkap: squeeze(typed['nama_lengkap']), nik, tanggal_lahir, presisi_tanggal },
    wrong,
  }
}
