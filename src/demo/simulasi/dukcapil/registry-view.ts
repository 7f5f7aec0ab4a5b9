import type { Random } from '../random.ts'
import {
  blurIbu,
  blurTanggal,
  fromOldSpelling,
  misspell,
  toOldSpelling,
} from '../population/typing-errors.ts'
import type { DukcapilRow, SyntheticIndividu, StatusDukcapil } from '../population/make-family.ts'
import type { Orang } from '../population/make-person.ts'

export interface ViewInput {
  nik: string
  no_kk: string
  /** The number of an older family card. */
  no_kk_lain: string
  meninggal: string | null
  individu: SyntheticIndividu
}

/**
 * The civil registry's row of a person, and its error or special status ('' when none). It is made from the true data
 * and not from the register. It has its own errors, with the types and approximate shares that Kemensos, KPK and
 * Dukcapil reported.
 */
export function createDukcapilRow(
  random: Random,
  orang: Orang,
  input: ViewInput,
): { baris: DukcapilRow | null; galat: string } {
  const status = drawStatus(random, orang, input.meninggal)
  const galat = status === 'aktif' ? drawFault(random, orang) : ''
  if (galat === 'nik_tidak_ditemukan') return { baris: null, galat }
  const baris = writeBaris(random, orang, input, galat, status)
  const wrongly = status === 'meninggal' && input.meninggal === null
  return { baris, galat: wrongly ? 'meninggal_keliru' : status === 'aktif' ? galat : status }
}

function drawStatus(random: Random, { umur }: Orang, meninggal: string | null): StatusDukcapil {
  if (meninggal !== null) return random.chance(0.55) ? 'meninggal' : 'aktif'
  if (umur >= 17 && random.chance(umur < 21 ? 0.06 : umur < 70 ? 0.004 : 0.015)) return 'belum_rekam'
  return random.weighted(BOBOT_STATUS)
}

const BOBOT_STATUS: readonly (readonly [StatusDukcapil, number])[] = [
  ['aktif', 990.7],
  ['nonaktif', 4.2],
  ['ganda', 2.2],
  ['meninggal', 1.5],
  ['pindah_ln', 1.4],
]

const ERRORS: readonly (readonly [string, number])[] = [
  ['', 86.3],
  ['nama', 4.6],
  ['ejaan', 3],
  ['tanggal', 1.1],
  ['ibu', 3.2],
  ['no_kk', 2.6],
  ['jenis_kelamin', 0.1],
  ['nama_lain', 0.15],
  ['nik_tidak_ditemukan', 0.75],
]

/** Old people more often have a placeholder date. The old spelling occurs only when it changes the name. */
function drawFault(random: Random, { umur, nama_lahir }: Orang): string {
  if (umur >= 60 && random.chance(0.035)) return 'tanggal_awal_tahun'
  const galat = random.weighted(ERRORS)
  if (galat !== 'ejaan') return galat
  return umur >= 55 &&
    (toOldSpelling(nama_lahir) !== nama_lahir || fromOldSpelling(nama_lahir) !== nama_lahir)
    ? 'ejaan'
    : ''
}

function writeBaris(
  random: Random,
  orang: Orang,
  { nik, no_kk, no_kk_lain, individu }: ViewInput,
  galat: string,
  STATUS: StatusDukcapil,
): DukcapilRow {
  const sex = orang.jenis_kelamin === 'L' ? 1 : 2
  const { kode_desa } = individu
  return {
    TABEL: random.chance(0.0003) ? 'BIODATA_WNA' : 'BIODATA_WNI',
    STATUS,
    NIK: nik,
    NO_KK: galat === 'no_kk' ? no_kk_lain : no_kk,
    NAMA_LGKP: namaOf(random, orang, galat).toUpperCase(),
    TMPT_LHR: orang.tempat_lahir.toUpperCase(),
    TGL_LHR: tanggalOf(random, orang, galat),
    JENIS_KLMIN: galat === 'jenis_kelamin' ? (sex === 1 ? 2 : 1) : sex,
    STATUS_KAWIN: orang.status_kawin,
    STAT_HBKEL: individu.hubungan_keluarga,
    PDDK_AKH: orang.pendidikan,
    JENIS_PKRJN: orang.pekerjaan,
    NAMA_LGKP_IBU: (galat === 'ibu'
      ? blurIbu(random, orang.nama_ibu_kandung)
      : orang.nama_ibu_kandung
    ).toUpperCase(),
    ALAMAT: (individu.alamat ?? '').toUpperCase(),
    NO_RT: individu.rt,
    NO_RW: individu.rw,
    NO_PROP: kode_desa.slice(0, 2),
    NO_KAB: kode_desa.slice(2, 4),
    NO_KEC: kode_desa.slice(4, 6),
    NO_KEL: kode_desa.slice(6),
  }
}

function namaOf(
  random: Random,
  { nama_lahir, nama_lengkap, nama_ibu_kandung }: Orang,
  galat: string,
): string {
  if (galat === 'nama') return misspell(random, nama_lahir)
  if (galat === 'nama_lain') return `${nama_ibu_kandung} ${nama_lahir.slice(0, 2)}`
  if (galat === 'ejaan') {
    const now = fromOldSpelling(nama_lahir)
    return now === nama_lahir ? toOldSpelling(nama_lahir) : now
  }
  return random.chance(0.3) ? nama_lengkap : nama_lahir
}

function tanggalOf(random: Random, { tanggal_lahir }: Orang, galat: string): string {
  if (galat === 'tanggal_awal_tahun')
    return `${tanggal_lahir.slice(0, 4)}-${random.pick(['01-01', '07-01', '12-31'])}`
  return galat === 'tanggal' ? blurTanggal(random, tanggal_lahir) : tanggal_lahir
}
