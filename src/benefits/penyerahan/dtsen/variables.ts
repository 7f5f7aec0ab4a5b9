import { CODE_WORDS } from '../../../core/penduduk/cells/code-tables.ts'
import {
  COUNTED_GOODS,
  DTSEN_PERSON_CODES,
  FLAT_TELEVISION,
  listSkippedByAge,
  NO_ANSWERS,
  NOT_WORKING,
} from '../../../core/penduduk/dtsen-codes.ts'
import { ASSETS, type Coded, tellDwelling, TERNAK } from '../../../core/penduduk/hunian/rumah.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import type { DtsenAnswers } from '../../verifikasi/public.ts'

/** One line of the sheet. `kode` is '' where the answer has no code. */
export interface DtsenLine {
  teks: string
  kode: string
  jawaban: string
}

export interface DtsenHome {
  kode_desa: string
  alamat: string | null
  no_kk: string | null
  nama_kepala: string | null
  titik: string | null
  /** The dwelling's columns, and the visit's answers for DTSEN. */
  facts: Readonly<Record<string, DtsenAnswers[string] | boolean | readonly string[] | null>>
}

export interface DtsenPerson {
  fakta: IndividuFakta
  years: number | null
  no_kk: string | null
  hubungan_keluarga: number | null
  answers: DtsenAnswers
}

type Answer = readonly [kode: string | number, jawaban: string]

const UNKNOWN: Answer = ['', 'Belum diketahui']
const SKIPPED: Answer = ['', 'Tidak berlaku']
const WITHHELD: Answer = ['', 'Tidak ditampilkan kepada desa']
const NO_TOILET = 6
const SQUARE_METRES_IN_HECTARE = 10_000
/** The upper limits of Regsosek's sizes of a connection, in VA. */
const POWERS = [450, 900, 1300, 2200, Number.POSITIVE_INFINITY]
/** Regsosek's code for each of the family card's. */
const RELATIONS = [1, 2, 2, 3, 4, 5, 6, 6, 8, 7, 8]
const RELATION_WORDS = [
  'Kepala keluarga',
  'Istri/suami',
  'Anak',
  'Menantu',
  'Cucu',
  'Orang tua/mertua',
  'Pembantu',
  'Lainnya',
]

const line = (teks: string, [kode, jawaban]: Answer): DtsenLine => ({ teks, kode: String(kode), jawaban })
const yesNo = (isYes: boolean): Answer => (isYes ? [1, 'Ya'] : [2, 'Tidak'])

function plain(value: unknown): Answer {
  if (typeof value !== 'string' && typeof value !== 'number') return UNKNOWN
  return ['', Object.hasOwn(NO_ANSWERS, value) ? (NO_ANSWERS[value] ?? '') : String(value)]
}

function coded(value: unknown, words: readonly string[]): Answer {
  return typeof value === 'number' ? [value, words[value - 1] ?? ''] : plain(value)
}

/** Where the family lives. `isForVillage`: without the position. */
export function listPlaceLines(home: DtsenHome, isForVillage = false): DtsenLine[] {
  const regions = { Provinsi: 2, 'Kabupaten/kota': 4, Kecamatan: 6, 'Desa/kelurahan': 10 }
  return [
    ...Object.entries(regions).map(([teks, digits]) => {
      const kode = home.kode_desa.slice(0, digits)
      return line(teks, [kode, loadWilayah().nama(kode)])
    }),
    line('Alamat', plain(home.alamat)),
    line('Lintang dan bujur', isForVillage ? WITHHELD : plain(home.titik)),
    line('Nama kepala keluarga', plain(home.nama_kepala)),
    line('Nomor KK', plain(home.no_kk)),
  ]
}

export function listHouseLines({ facts }: DtsenHome): DtsenLine[] {
  const of = (nama: Coded): Answer => {
    const value = facts[nama]
    return typeof value === 'number' ? [value, tellDwelling(nama, value)] : UNKNOWN
  }
  const { daya } = facts
  const hasMeter = (facts['penerangan'] ?? 1) === 1
  const power: Answer =
    typeof daya === 'number'
      ? [POWERS.findIndex((most) => daya <= most) + 1, daya > 2200 ? 'Di atas 2200 VA' : `${daya} VA`]
      : UNKNOWN
  const answers: Record<string, Answer> = {
    'Jumlah keluarga di rumah ini': plain(facts['keluarga_serumah']),
    'Status rumah': of('kepemilikan'),
    Lantai: of('lantai'),
    Dinding: of('dinding'),
    Atap: of('atap'),
    'Air minum': of('air'),
    Penerangan: of('penerangan'),
    'Daya terpasang': hasMeter ? power : SKIPPED,
    'Nomor pelanggan atau meteran PLN': hasMeter ? plain(facts['meteran']) : SKIPPED,
    'Bahan bakar memasak': of('bahan_bakar'),
    Jamban: of('jamban'),
    Kloset: facts['jamban'] === NO_TOILET ? SKIPPED : of('kloset'),
    'Pembuangan tinja': of('pembuangan'),
  }
  const isHomeless = facts['tanpa_tempat_tinggal'] === true
  return Object.entries(answers).map(([teks, answer]) => line(teks, isHomeless ? SKIPPED : answer))
}

export function listGoodsLines({ facts }: DtsenHome): DtsenLine[] {
  const { aset, luas_sawah } = facts
  const owned: readonly unknown[] | null = Array.isArray(aset) ? aset : null
  const count = (nama: string, counted: string): Answer => {
    if (owned === null) return UNKNOWN
    return owned.includes(nama) ? plain(facts[counted] ?? 'Ada, jumlahnya belum diketahui') : plain(0)
  }
  const hectares =
    typeof luas_sawah === 'number' && String(luas_sawah / SQUARE_METRES_IN_HECTARE).replace('.', ',')
  return [
    ...COUNTED_GOODS.flatMap((nama) =>
      nama === 'televisi'
        ? [
            line(FLAT_TELEVISION, count(nama, 'unit_televisi')),
            line('Perhiasan emas (gram)', plain(facts['gram_emas'])),
          ]
        : line(ASSETS[nama] ?? nama, count(nama, `unit_${nama}`)),
    ),
    line('Sawah atau kebun (hektare)', plain(hectares)),
    ...['lahan', 'rumah_lain'].map((nama) =>
      line(ASSETS[nama] ?? nama, owned ? yesNo(owned.includes(nama)) : UNKNOWN),
    ),
    ...TERNAK.map((nama) => line(ASSETS[nama] ?? nama, count(nama, `jumlah_${nama}`))),
  ]
}

/** `isForVillage`: without health. */
export function listPersonLines(person: DtsenPerson, isForVillage = false): DtsenLine[] {
  const { fakta, hubungan_keluarga } = person
  const { jenis_kelamin, tanggal_lahir, disabilitas, sakit_menahun, pendidikan } = fakta
  const asked = (nama: keyof typeof DTSEN_PERSON_CODES, known: number | null = null): Answer => {
    const value = person.answers[nama] ?? known
    const isSkipped = value === null && listSkippedByAge(person.years).includes(nama)
    return isSkipped ? SKIPPED : coded(value, DTSEN_PERSON_CODES[nama])
  }
  const born =
    fakta.presisi_tanggal === 'hari' ? tanggal_lahir : tanggal_lahir && `Sekitar ${tanggal_lahir.slice(0, 4)}`
  const health = (answer: string | null): Answer => (isForVillage ? WITHHELD : plain(answer))
  return Object.entries({
    Nama: plain(fakta.nama_lengkap),
    NIK: plain(fakta.nik),
    'Nomor KK': plain(person.no_kk),
    Alamat: plain(fakta.alamat),
    'Jenis kelamin': coded(jenis_kelamin && (jenis_kelamin === 'L' ? 1 : 2), ['Laki-laki', 'Perempuan']),
    'Tanggal lahir': plain(born),
    'Status kawin': asked('status_kawin', fakta.status_kawin),
    'Hubungan dengan kepala keluarga': coded(RELATIONS[(hubungan_keluarga ?? 0) - 1], RELATION_WORDS),
    Sekolah: asked('sekolah'),
    'Pendidikan terakhir': plain(CODE_WORDS.pendidikan[(pendidikan ?? 0) - 1]),
    ...describeWork(person, asked),
    Disabilitas: health(disabilitas && (disabilitas.join(', ').replaceAll('_', ' ') || 'Tidak ada')),
    'Sakit menahun': health(typeof sakit_menahun === 'boolean' ? yesNo(sakit_menahun)[1] : null),
  }).map(([teks, answer]) => line(teks, answer))
}

/** An older answer to a question that the newest one skips no longer holds. */
function describeWork(
  { answers: { kedudukan, jumlah_usaha } }: DtsenPerson,
  asked: (nama: 'kedudukan' | 'bidang_kerja' | 'bidang_usaha') => Answer,
): Record<string, Answer> {
  const isSaid = typeof kedudukan === 'number'
  const ifWorking = (answer: Answer): Answer => {
    if (!isSaid) return asked('kedudukan')
    return kedudukan === NOT_WORKING ? SKIPPED : answer
  }
  const sector =
    jumlah_usaha === 0
      ? SKIPPED
      : typeof jumlah_usaha === 'number'
        ? asked('bidang_usaha')
        : plain(jumlah_usaha)
  return {
    Bekerja: isSaid ? yesNo(kedudukan !== NOT_WORKING) : asked('kedudukan'),
    'Bidang pekerjaan': ifWorking(asked('bidang_kerja')),
    'Kedudukan dalam pekerjaan': ifWorking(asked('kedudukan')),
    'Jumlah usaha': ifWorking(plain(jumlah_usaha)),
    'Bidang usaha utama': ifWorking(sector),
  }
}
