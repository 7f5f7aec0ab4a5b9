import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { JENIS_PENGADUAN } from '../../../oversight/pengaduan/details.ts'
import type { submitPengaduan } from '../../../oversight/pengaduan/submit-pengaduan.ts'
import type { Answers, Question } from '../../../core/form/journey.ts'
import { readPicked, readTyped, readVillage } from '../../../core/form/read-fields.ts'

const always = () => true
const MOST_CHARACTERS = 8_000

/**
 * The complaint, one question per page: the subject, the place, and what happened. The form does not ask for a name.
 */
export const PENGADUAN_FORM: readonly Question[] = [
  {
    nama: 'jenis',
    kendali: [{ kendali: 'pilih', isian: 'jenis', pilihan: JENIS_PENGADUAN }],
    isAsked: always,
    read: (typed) => readPicked(typed, 'jenis', JENIS_PENGADUAN),
  },
  { nama: 'tempat', kendali: [], isAsked: always, read: readVillage },
  {
    nama: 'cerita',
    kendali: [{ kendali: 'panjang', isian: 'cerita' }],
    isAsked: always,
    read: (typed) =>
      typed['cerita']?.trim() ? readTyped(typed, 'cerita', MOST_CHARACTERS) : { galat: { cerita: 'cerita' } },
  },
]

type Complaint = Parameters<typeof submitPengaduan.take>[1][number]

/** Turns the applicable answers of a complete form into a complaint. */
export function complaintOf(perkara_id: string, answers: Answers): Complaint {
  const jenis_pengaduan = JENIS_PENGADUAN.find((one) => one === answers['jenis']?.['jenis'])
  if (!jenis_pengaduan) throw new RangeError('an answer of the form is missing')
  return {
    ...{ perkara_id, peristiwa_id: uuidFrom(perkara_id, 'submitPengaduan'), ke: 'diterima', kanal: 'web' },
    jenis_pengaduan,
    kode_desa: answers['tempat']?.['kode_desa'] ?? '',
    isi: answers['cerita']?.['cerita'] ?? '',
  }
}
