import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { KODE_SANGGAHAN, type KodeAlasanSanggahan } from '../../../oversight/sanggahan/alasan.ts'
import type { submitSanggahan } from '../../../oversight/sanggahan/submit-sanggahan.ts'
import {
  lahirOf,
  readLahir,
  readNama,
  readPhone,
  readPicked,
  readTyped,
  readVillage,
} from '../../../core/form/read-fields.ts'
import type { Reading, Answers, GivenAnswer, Question } from '../../../core/form/journey.ts'
import { ASK_NAMA } from '../../../core/form/person-questions.ts'
import { sayBirth } from '../../../platform/lib/words/say-birth.ts'
import { formatText } from '../../../platform/lib/words/words.ts'

const MAX_STORY = 2_000
const always = () => true

/** Reasons that are offered as one, and told apart by a second question. */
const GROUPS: Readonly<Record<string, readonly KodeAlasanSanggahan[]>> = {
  mampu: ['asn_tni_polri', 'pensiunan', 'upah_di_atas_ump', 'punya_usaha_besar', 'aset', 'pendamping_sosial'],
  data_keliru: ['tidak_ditemukan', 'ganda', 'salah_identitas'],
}
const FIRST_CHOICES = [
  'meninggal',
  'pindah',
  ...Object.keys(GROUPS),
  'belum_masuk',
  'keliru_dikeluarkan',
  'lainnya',
]

/** The objection, on two pages: why; then against whom, what was seen and who objects. The objector's name stays encrypted. */
export const SANGGAHAN_FORM: readonly Question[] = [
  {
    nama: 'alasan',
    isAtStart: true,
    kendali: [{ kendali: 'pilih', isian: 'alasan', pilihan: FIRST_CHOICES }],
    isAsked: always,
    read: (typed) => readPicked(typed, 'alasan', [...FIRST_CHOICES, ...KODE_SANGGAHAN]),
  },
  {
    nama: 'tempat',
    kendali: [{ kendali: 'teks', isian: 'alamat' }],
    isAsked: always,
    read: readPlace,
  },
  ASK_NAMA,
  {
    nama: 'lahir',
    isBeside: true,
    kendali: [{ kendali: 'tanggal', isian: 'hari', bagian: ['hari', 'bulan', 'tahun'] }],
    isAsked: always,
    read: readLahirIfKnown,
  },
  ...Object.entries(GROUPS).map(([group, pilihan]) => askWhich(group, pilihan)),
  {
    nama: 'cerita',
    isBeside: true,
    kendali: [{ kendali: 'panjang', isian: 'cerita' }],
    isAsked: always,
    read: (typed) => readTyped(typed, 'cerita', MAX_STORY),
  },
  {
    nama: 'pelapor',
    isBeside: true,
    kendali: [
      { kendali: 'teks', isian: 'nama_pelapor', autocomplete: 'name' },
      { kendali: 'teks', isian: 'telepon', angka: true, autocomplete: 'tel' },
    ],
    isAsked: always,
    read: readReporter,
  },
]

function askWhich(group: string, pilihan: readonly string[]): Question {
  return {
    nama: 'tepatnya',
    isBeside: true,
    kendali: [{ kendali: 'pilih', isian: 'tepatnya', pilihan }],
    isAsked: (jawaban) => jawaban['alasan']?.['alasan'] === group,
    isOutdated: ({ tepatnya = '' }) => !pilihan.includes(tepatnya),
    read: (typed) => readPicked(typed, 'tepatnya', pilihan),
  }
}

function readPlace(typed: GivenAnswer): Reading {
  const desa = readVillage(typed)
  if ('galat' in desa) return desa
  const alamat = readTyped(typed, 'alamat', 200)
  return 'galat' in alamat ? alamat : { jawaban: { ...desa.jawaban, ...alamat.jawaban } }
}

/** A neighbour rarely knows the birth day: a year, or nothing, is a valid answer. */
function readLahirIfKnown(typed: GivenAnswer, today: string): Reading {
  const isEmpty = ['hari', 'bulan', 'tahun'].every((part) => (typed[part] ?? '').trim() === '')
  return isEmpty ? { jawaban: { hari: '', bulan: '', tahun: '' } } : readLahir(typed, today)
}

function readReporter(typed: GivenAnswer): Reading {
  const nama = readNama(typed, 'nama_pelapor')
  const telepon = readPhone(typed, 'telepon')
  const galat = { ...('galat' in nama && nama.galat), ...('galat' in telepon && telepon.galat) }
  if (Object.keys(galat).length > 0) return { galat }
  return {
    jawaban: { ...('jawaban' in nama && nama.jawaban), ...('jawaban' in telepon && telepon.jawaban) },
  }
}

type NewSanggahan = Parameters<typeof submitSanggahan.take>[1][number]

/** Turns the applicable answers of a complete form into an objection. `today` is YYYY-MM-DD in WIB. */
export function sanggahanOf(perkara_id: string, jawaban: Answers, today: string): NewSanggahan {
  const said = (pertanyaan: string, isian = pertanyaan) => jawaban[pertanyaan]?.[isian] ?? ''
  const alasan_sanggahan = KODE_SANGGAHAN.find((kode) => kode === (said('tepatnya') || said('alasan')))
  if (!alasan_sanggahan) throw new RangeError('an answer of the form is missing')
  const alamat = said('tempat', 'alamat')
  const lahir = jawaban['lahir'] ?? {}
  return {
    ...{ perkara_id, peristiwa_id: uuidFrom(perkara_id, 'submitSanggahan'), ke: 'diajukan', kanal: 'web' },
    alasan_sanggahan,
    sasaran: {
      nama_lengkap: said('nama', 'nama_lengkap'),
      tanggal_lahir: lahir['hari'] ? lahirOf(lahir, today).tanggal_lahir : null,
      kode_desa: said('tempat', 'kode_desa'),
    },
    pembuat: {
      nama_lengkap: said('pelapor', 'nama_pelapor'),
      telepon: said('pelapor', 'telepon') || null,
    },
    cerita: [
      said('cerita'),
      alamat && formatText('id', 'kantor.lihat_sanggahan.alamat', { alamat }),
      formatPartialBirth(lahir, today),
    ]
      .filter(Boolean)
      .join('\n'),
  }
}

/** A month or year of birth helps the officer to find the person. Only a whole date has a field of its own. */
function formatPartialBirth(lahir: GivenAnswer, today: string): string {
  const { tanggal_lahir, presisi_tanggal } = lahirOf(lahir, today)
  if (tanggal_lahir === null || presisi_tanggal === 'hari') return ''
  return formatText('id', 'kantor.lihat_sanggahan.perkiraan_lahir', {
    lahir: sayBirth('id', { tanggal_lahir, presisi_tanggal }),
  })
}
