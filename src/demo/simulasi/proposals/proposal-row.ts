import type { Column } from '../../../core/table/vocabulary/header.ts'
import { Random, hashText } from '../random.ts'
import type { SyntheticIndividu, SyntheticKeluarga } from '../population/make-family.ts'
import { AGED, WIDOWED } from '../population/population-plan.ts'

/** One row of a file of proposals, as text. */
export type BarisUsulan = Record<Column, string>

/** The style of a village's clerk: the same for all rows of the village. */
interface Hand {
  tanggal: number
  isCapital: boolean
  kata: boolean
  kelamin: readonly [string, string]
  points: boolean
}

const KELAMIN: readonly (readonly [string, string])[] = [
  ['L', 'P'],
  ['Laki-laki', 'Perempuan'],
  ['LAKI-LAKI', 'PEREMPUAN'],
  ['1', '2'],
  ['Lk', 'Pr'],
]

function handOf(kode_desa: string): Hand {
  const random = new Random(hashText(kode_desa))
  return {
    tanggal: random.int(4),
    isCapital: random.chance(0.6),
    kata: random.chance(0.7),
    kelamin: random.pick(KELAMIN),
    points: random.chance(0.4),
  }
}

const HUBUNGAN =
  'kepala keluarga;suami;istri;anak;menantu;cucu;orang tua;mertua;famili lain;pembantu;lainnya'.split(';')
const MARRIED = 'belum kawin;kawin;cerai hidup;cerai mati'.split(';')
const PENDIDIKAN = 'tidak/belum sekolah;belum tamat SD;tamat SD;SLTP;SLTA;D1/D2;D3/akademi;D4/S1;S2;S3'.split(
  ';',
)
const PEKERJAAN: Readonly<Record<number, string>> = {
  1: 'belum/tidak bekerja',
  2: 'mengurus rumah tangga',
  3: 'pelajar/mahasiswa',
  4: 'pensiunan',
  5: 'PNS',
  9: 'petani/pekebun',
  11: 'nelayan/perikanan',
  15: 'karyawan swasta',
  18: 'honorer',
  19: 'buruh harian lepas',
  20: 'buruh tani/perkebunan',
  65: 'guru',
  81: 'sopir',
  84: 'pedagang',
  88: 'wiraswasta',
}
const DOMAINS: Readonly<Record<string, string>> = {
  melihat: 'netra',
  mendengar: 'rungu',
  bicara: 'wicara',
  berjalan: 'fisik',
  tangan: 'fisik',
  merawat_diri: 'fisik',
  belajar: 'intelektual',
  mengingat: 'lainnya',
  perilaku: 'mental',
}
const OUT_OF_WORK = 1
const PUPIL = 3
const DAY_LABOURER = 19
/** Farmers, fishers, labourers, drivers and traders. */
const WITHOUT_WAGE = [9, 11, DAY_LABOURER, 20, 81, 84, 88]

/** A family as the village's clerk writes it, one row per person. */
export function createBarisUsulan(random: Random, keluarga: SyntheticKeluarga): BarisUsulan[] {
  const tangan = handOf(keluarga.kode_desa)
  const bersama = {
    no_kk: keluarga.no_kk ?? '',
    kode_desa: tangan.points ? keluarga.kode_desa.replace(/^(..)(..)(..)/, '$1.$2.$3.') : keluarga.kode_desa,
    program_usulan: random.chance(0.7) ? 'BPNT' : '',
    alasan: random.pick(listReasons(keluarga)),
    sumber_usulan: random.chance(0.06) ? 'warga' : 'musdes',
  }
  return keluarga.anggota.map((anggota) => ({ ...writeOrang(random, anggota, tangan), ...bersama }))
}

/** The reasons that are true of this family. A clerk may also give none. */
function listReasons({ anggota: [head, ...others], hunian }: SyntheticKeluarga): string[] {
  const isAged = (head?.tanggal_lahir ?? AGED) < AGED
  const work = head?.pekerjaan ?? 0
  const isWidow = head?.jenis_kelamin === 'P' && head.status_kawin === WIDOWED
  const reasons = {
    'rumah tidak layak, lantai tanah': hunian.lantai_tanah === true,
    'kepala keluarga tidak bekerja': work === OUT_OF_WORK,
    'janda dengan anak sekolah': isWidow && others.some(isPupilChild),
    'lansia tinggal sendiri': isAged && others.length === 0,
    'penghasilan tidak tetap': WITHOUT_WAGE.includes(work),
    'korban PHK': !isAged && [OUT_OF_WORK, DAY_LABOURER].includes(work),
    'penghasilan tidak cukup': true,
  }
  return [...Object.entries(reasons).flatMap(([reason, isTrue]) => (isTrue ? reason : [])), '']
}

function isPupilChild({ hubungan_keluarga, pekerjaan }: SyntheticIndividu): boolean {
  return HUBUNGAN[hubungan_keluarga - 1] === 'anak' && pekerjaan === PUPIL
}

function writeOrang(
  random: Random,
  orang: SyntheticIndividu,
  tangan: Hand,
): Omit<BarisUsulan, 'no_kk' | 'kode_desa' | 'program_usulan' | 'alasan' | 'sumber_usulan'> {
  const { disabilitas, hubungan_keluarga, jenis_kelamin, pekerjaan, pendidikan, status_kawin } = orang
  const text = (nama: string | null) => (tangan.isCapital ? (nama ?? '').toUpperCase() : (nama ?? ''))
  const word = (list: readonly string[], n: number | null) =>
    (tangan.kata ? list[(n ?? 0) - 1] : String(n)) ?? ''
  return {
    nik: random.chance(0.02) && orang.nik !== null ? `'${orang.nik}` : (orang.nik ?? ''),
    nama_lengkap: random.chance(0.02) ? ` ${text(orang.nama_lengkap)} ` : text(orang.nama_lengkap),
    tempat_lahir: text(orang.tempat_lahir),
    tanggal_lahir: writeTanggal(orang, tangan.tanggal),
    jenis_kelamin: tangan.kelamin[jenis_kelamin === 'L' ? 0 : 1],
    nama_ibu_kandung: text(orang.nama_ibu_kandung),
    hubungan_keluarga: word(HUBUNGAN, hubungan_keluarga),
    status_kawin: word(MARRIED, status_kawin),
    pendidikan: word(PENDIDIKAN, pendidikan),
    pekerjaan: (tangan.kata && PEKERJAAN[pekerjaan ?? 0]) || String(pekerjaan),
    alamat: orang.alamat ?? '',
    rt: orang.rt,
    rw: orang.rw,
    disabilitas: disabilitas
      ? [...new Set(disabilitas.map((domain) => DOMAINS[domain] ?? 'lainnya'))].join(', ')
      : '',
    hamil: orang.hamil_sampai ? random.pick(['ya', 'Y', '1', 'hamil']) : '',
    telepon: orang.telepon ?? '',
  }
}

/** A date of which only the year is known is written as a year. */
function writeTanggal({ tanggal_lahir, presisi_tanggal }: SyntheticIndividu, style: number): string {
  const [year = '', month = '', day = ''] = (tanggal_lahir ?? '').split('-')
  if (presisi_tanggal === 'tahun') return year
  if (style === 0) return `${year}-${month}-${day}`
  if (style === 1) return `${day}-${month}-${year}`
  return style === 2 ? `${day}/${month}/${year}` : `${Number(day)}.${Number(month)}.${year}`
}
