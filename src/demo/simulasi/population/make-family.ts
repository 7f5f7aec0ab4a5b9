import type { NewIndividu } from '../../../core/penduduk/individu.ts'
import type { NewDesil, NewHunian, NewKeluarga } from '../../../core/penduduk/keluarga/keluarga.ts'

/** A generated person as the register has them: the columns of `individu`, and the other fields of the family card. */
export type SyntheticIndividu = NewIndividu & {
  keluarga_id: string
  /** SIAK. */
  hubungan_keluarga: number
  rt: string
  rw: string
  /** The month (periode) since which the ministry lists them; null when it doesn't. */
  terdaftar_sejak: string | null
}

/** The true data, whatever the register and the civil registry say. */
export interface Truth {
  individu_id: string
  /** The real person: two rows of one person have the same id. */
  orang_id: string
  /** The row in the register that this row duplicates. */
  duplikat_dari: string | null
  nik: string | null
  nama_lengkap: string
  tanggal_lahir: string
  meninggal: string | null
  /** 1 to 10 from the hidden score, without the error of the external decile. */
  desil: number
  adat: boolean
  /** The error in the register's row and in the civil registry's row; '' when none. */
  galat_register: string
  galat_dukcapil: string
}

export type StatusDukcapil = 'aktif' | 'belum_rekam' | 'nonaktif' | 'ganda' | 'meninggal' | 'pindah_ln'

/** A row of the civil registry, with its own field names. Dates YYYY-MM-DD, codes SIAK. */
export interface DukcapilRow {
  TABEL: 'BIODATA_WNI' | 'BIODATA_WNA'
  STATUS: StatusDukcapil
  NIK: string
  NO_KK: string
  NAMA_LGKP: string
  TMPT_LHR: string
  TGL_LHR: string
  JENIS_KLMIN: 1 | 2
  STATUS_KAWIN: number
  STAT_HBKEL: number
  PDDK_AKH: number
  JENIS_PKRJN: number
  NAMA_LGKP_IBU: string
  ALAMAT: string
  NO_RT: string
  NO_RW: string
  NO_PROP: string
  NO_KAB: string
  NO_KEC: string
  NO_KEL: string
}

/** One family with its data in all sources. `anggota`: head first. Columns as in `keluarga`. */
export interface SyntheticKeluarga extends NewKeluarga {
  kode_kabkota: string
  anggota: SyntheticIndividu[]
  hunian: NewHunian
  desil: NewDesil
  kebenaran: Truth[]
  dukcapil: DukcapilRow[]
}
